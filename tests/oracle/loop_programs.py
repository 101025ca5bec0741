"""Function bodies that loop over the set `pods`. Plain Python decides whether each depends on the order."""

POOL = [("a", 0, "x"), ("b", 1, "y"), ("c", 1, "x"), ("d", 2, "y")]

# Lines are separated by "|". None of these needs a second order.
SIMPLE = [
    "n = 0|for name, cpu, node in pods:| n += cpu|return n",
    "n = m = 0|for pod in pods:| if pod[1]:|  n += 1| else:|  m -= 2|  n += True|return n, m",
    "names = []|for pod in pods:| names.append(pod[0])|return 'b' in names, len(names), sorted(names)",
    "nodes = set()|for pod in pods:| nodes.add(pod[2])|return nodes",
    "load = {n: 0 for n in 'xz'}|for pod in pods:| if pod[2] in load:|  load[pod[2]] += pod[1]|return load",
    "load = Counter()|for pod in pods:| load[pod[2]] += 1|return load['x'], load['z'], load.total()",
    "load = defaultdict(int)|for pod in pods:| load[pod[2]] += pod[1]|return load.get('y'), sorted(load)",
    "cpus = {}|for name, cpu, _ in pods:| cpus[name] = -cpu|return cpus.get('b'), 'a' in cpus",
    "cpus = {name: cpu for name, cpu, _ in pods}|return cpus.get('b'), len(cpus)",
    "load = Counter(pod[2] for pod in pods)|return sum(load[node] > 1 for node in 'xy')",
    "for pod in pods:| require(pod[1] != 1)|return len(pods)",
    "n = 0|for pod in pods:| require(pod[0] != 'c')| n += pod[1]|return n",
    "for pod in pods:| if pod[1] == 1:|  return True|return False",
    "for pod in pods:| if pod[0] == 'a':|  return 7| if pod[1] == 1 or pod[0] == 'z':|  return 7|return 0",
    "return next((pod for pod in pods if pod[0] == 'c'), None)",
    "return next((pod[1] for pod in pods if pod[1] == 1), 5)",
    "return max([pod for pod in pods], key=lambda pod: pod[0], default=None)",
    "return sorted([pod for pod in pods if pod[1]], key=itemgetter(0), reverse=True)",
    "return min((pod for pod in pods if pod[0] != 'c'), key=lambda pod: pod[1], default=0)",
    "return sum([pod[1] for pod in pods])",
    "cpus = {}|for pod in pods:| cpus[pod[0]] = pod[1]|return tuple(cpus[name] for name in sorted(cpus))",
    "n = 0|for pod in pods:| n += pod[1]|return (lambda: n)()",
    "require(len(pods) > 2 and Tree(0, frozenset(Tree(pod[1], ()) for pod in pods)).lacks_one)",
]

# These resemble them. Most depend on the order, for some subsets of the pool.
SIMILAR = [
    "text = ''|for pod in pods:| text += pod[0]|return text",
    "n = 0|for pod in pods:| n += (1e16, 1.0, -1e16)[pod[1]]|return n",
    "n = 0|for pod in pods:| n += n + pod[1]|return n",
    "n = 0|for pod in pods:| if n < 2:|  n += pod[1]|return n",
    "n = 1|for pod in pods:| if pod[1] == 2:|  n *= 3| else:|  n += 1|return n",
    "n = m = 0|for pod in pods:| n += 1| m += n * pod[1]|return m",
    "n = 0|for pod in pods:| n += pod[1]| if pod[0] == 'c':|  break|return n",
    "n = 0|for pod in pods:| n += pod[1]| if pod[0] == 'c':|  return n|return 9",
    "n = m = 0|get = lambda: n|for pod in pods:| n += 1| m += get() * pod[1]|return m",
    "n = 0|try:| for pod in pods:|  n += 2 // (2 - pod[1])|except ZeroDivisionError:| pass|return n",
    "get = lambda: n|for _ in 'ab':| n = m = 0| for pod in pods:|  n += 1|  m += get() * pod[1]|return m",
    "f = int|for _ in 'ab':| n = 0| for pod in pods:|  n += f() + pod[1]| f = lambda: n|return n",
    "names = []|for pod in pods:| names.append(pod[0])|return (lambda: names[:1])()",
    "names = []|for pod in pods:| names.append(pod[0])|return names",
    "names = []|[names.append(pod[0]) for pod in pods]|return names[:1]",
    "seen = set()|return sorted([pod for pod in pods if not (pod[2] in seen or seen.add(pod[2]))])",
    "names = []|for pod in pods:| names.append(pod[1])|return names[:1]",
    "names = ['z']|for pod in pods:| names.append(pod[0])|return names[0]",
    "names = []|for pod in pods:| if pod[1] not in names:|  names.append(pod[1])|return sorted(names)",
    "names = []|for pod in pods:| names += [pod[0]]|return names[-1:]",
    "names = other = []|for pod in pods:| names.append(pod[0])|return other[:1]",
    "other = names = []|for pod in pods:| names.append(pod[0])|return other[:1]",
    "names = []|other = names|for pod in pods:| names.append(pod[0])|return other[:1]",
    "other = []|names = other if pods else []|for pod in pods:| names.append(pod[0])|return other[:1]",
    "other = []|names, _ = other, []|for pod in pods:| names.append(pod[0])|return other[:1]",
    "other = []|for names in [*[other]]:| for pod in pods:|  names.append(pod[0])|return other[:1]",
    "other = []|names = [other][0]|for pod in pods:| names.append(pod[0])|return other[:1]",
    "other = names = []|[0 for names in 'a']|for pod in pods:| names.append(pod[0])|return other[:1]",
    "seen = set()|n = 0|for pod in pods:| if pod[2] not in seen:|  n += pod[1]| seen.add(pod[2])|return n",
    "seen = set()|for pod in pods:| seen.add(pod[1] if pod[0] < 'c' else True)|return repr(sorted(seen))",
    "seen = set()|for pod in pods:| seen.add(8 * pod[1])|return list(seen)[:1]",
    "last = {}|for name, _, node in pods:| last[node] = name|return last.get('x')",
    "last = {}|for name, _, node in pods:| if node not in last:|  last[node] = name|return last.get('y')",
    "last = {}|for name, cpu, _ in pods:| if 'c' not in last:|  last[name] = cpu|return len(last)",
    "last = {node: name for name, _, node in pods}|return last.get('x')",
    "return next(iter({name: 0 for name, *_ in pods}), None)",
    "load = {'z': 0}|for pod in pods:| load[pod[0]] = 1|return list(load)[-1]",
    "load = Counter()|for pod in pods:| load[pod[2]] += 1|return load.most_common(1)",
    "load = Counter()|for pod in pods:| load[pod[2]] += 1|return max(load, key=load.get, default=0)",
    "load = Counter()|for pod in pods:| load[pod[2]] += 1|return sorted(load.items())",
    "load = Counter()|for pod in pods:| load[pod[2]] += load['x'] + 1|return load['y']",
    "load = Counter()|for pod in pods:| load[pod[1] if pod[0] < 'c' else True] += 1|return str(sorted(load))",
    "load = defaultdict(list)|for pod in pods:| load[pod[2]].append(pod[0])|return load['x']",
    "load = defaultdict(int)|for pod in pods:| load[pod[2]] += 1|load['z']|return list(load)[-1]",
    "return Counter(pod[2] for pod in pods).most_common(1)",
    "return list(Counter(node for node in 'xy' for pod in pods if pod[2] == node))",
    "return [*Counter(p[2] for p in pods)][:1] == [*Counter(p[2] for p in pods if p[0] != 'a')][:1]",
    "for pod in pods:| require(pod[0] != 'a')| 1 // (2 - pod[1]) if len(pods) == 4 else 0|return 0",
    "for pod in pods:| require(pod[1])| 1 // pod[1]|return 0",
    "for pod in pods:| require(pod[0] != 'a')| if pod[0] == 'd':|  return True|return False",
    "for pod in pods:| if pod[0] == 'a':|  return 1| if pod[0] == 'd':|  return 2|return 0",
    "for pod in pods:| if pod[0] == 'a':|  return 1| if pod[0] == 'd':|  return True|return 0",
    "for pod in pods:| if pod[1] == 1:|  return pod[0]|return 0",
    "for pod in pods:| if pod[0] == 'a':|  return 1| 1 // (2 - pod[1]) if len(pods) == 4 else 0|return 0",
    "for node in 'xy':| for pod in pods:|  if pod[2] == node:|   return True|return False",
    "for pod in pods:| for other in pods:|  if pod[1] > other[1]:|   return True|return False",
    "try:| for pod in pods:|  if pod[1] == 1:|   return True|except KeyError:| pass|return False",
    "for pod in pods:| if pod[1] == 1:|  break|else:| return 3",
    "return next((pod[0] for pod in pods if pod[1] == 1), None)",
    "return next((pod[1] if pod[0] < 'c' else True for pod in pods if pod[1] == 1), None)",
    "return next(n for n in count() if all(pod[1] != n for pod in pods))",
    "return next((pod[1] for n in range(3) for pod in pods if pod[1] == n), None)",
    "return min([pod for pod in pods], key=lambda pod: pod[1], default=0)",
    "return max((pod for pod in pods), key=itemgetter(1), default=0)",
    "return sorted([pod for pod in pods], key=lambda pod: pod[1])",
    "return min([pod for pod in pods], key=lambda pod: {pod[1]}, default=0)",
    "numbers = count()|return max([pod for pod in pods], key=lambda _: next(numbers), default=0)",
    "seen = []|require(max((n for n in (1, 2) if not seen), key=lambda n: seen.append(n) or n) == 1)",
    "d = {}|for p in pods:| if p[0] == 'a' and 'b' in d or p[0] == 'b':|  d[p[0]] = 1|return len(d)",
]

# These do not depend on the order, but only other orders can show that.
COMPARED = [
    "a = []|b = []|for pod in pods:| a.append(pod[0])| b.append(pod[1])|return sorted(zip(a, b))",
    "cpus = {pod[0]: pod[1] for pod in pods}|return sorted(zip(pods, cpus))",
    "return sorted(zip(Counter(pod[0] for pod in pods), pods))",
    "seen = set()|for pod in pods:| seen.add(10 + pod[1])|return list(seen)",
    "n = 0|for pod in pods:| if pod[1] == 1:|  break| n += 0|while n:| pass",
    "n = 0|for pod in pods:| if pod[1] == 1:|  break| n += 0|while n != 0:| pass",
]

PROGRAM = """
from collections import Counter, defaultdict
from itertools import count
from operator import itemgetter
from typing import NamedTuple

from seatrial import Process, System, choose, may, require, scenario

class Tree(NamedTuple):
    size: int
    children: frozenset

    @property
    def lacks_one(self):
        for child in self.children:
            if child.lacks_one and child.size == 1:
                return False
        return True

def compute(pods):
{body}

class Cluster(Process):
    def __init__(self):
        self.pods = set()
        self.result = None

    @may
    def add(self):
        self.pods.add(choose({pool}))

    @may
    def record(self):
        require(self.result is None)
        self.result = [compute(self.pods)]

@scenario
def model():
    return System(cluster=Cluster())

@model.always
def anything(cluster):
    return len(cluster.pods) < 9
"""


def loop_program(body):
    """Return a model that applies a function body to each subset of the pool, and stores the result."""
    return PROGRAM.format(body="\n".join(f" {line}" for line in body.split("|")), pool=POOL)
