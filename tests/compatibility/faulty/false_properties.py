"""Properties of a whole cluster that are false within the bounds of their check.

`CASES` maps a stable id to the arguments of `check`: the scenario, its parameters and the property.
"""

from itertools import product

STACKED = "kubernetes-stacked"
EXTERNAL = "kubernetes-external"


def some_api_server_runs():
    def claim(cluster):
        return any(host.runs("apiserver") for host in cluster.control_planes)

    return claim


def one_is_up(*names):
    def claim(cluster):
        return any(cluster[name].is_up for name in names)

    return claim


def fewer_are_down_than(count):
    def claim(cluster):
        return sum(not host.is_up for host in cluster.hosts) < count

    return claim


def fewer_are_cut_off_than(count):
    def claim(cluster):
        return sum(host.is_cut_off for host in cluster.hosts) < count

    return claim


def one_link_or_host_works(host, *peers):
    def claim(cluster):
        return cluster[host].is_up or any(pair not in cluster.cut_links for pair in peers)

    return claim


def term_stays_below(term):
    def claim(cluster):
        return all(member.term < term for member in cluster.etcd.members)

    return claim


def no_member_leads_after(term, name):
    def claim(cluster):
        leader = cluster.etcd.leader
        return leader is None or leader.name != name or leader.term <= term

    return claim


def fewer_nodes_are_unready_than(count):
    def claim(cluster):
        return sum(not node.is_ready for node in cluster.nodes) < count

    return claim


def a_worker_is_ready_while_down(name):
    def claim(cluster):
        return cluster[name].is_up or any(worker.node.is_ready for worker in cluster.workers)

    return claim


def some_pod_runs():
    def claim(cluster):
        return bool(cluster.running)

    return claim


def the_balancer_has_a_backend():
    def claim(cluster):
        return bool(cluster.balancer)

    return claim


def fewer_objects_than(count):
    def claim(cluster):
        return len(cluster.objects) < count

    return claim


def fewer_pods_than(count):
    def claim(cluster):
        return len(cluster.pods) < count

    return claim


def _rows():
    for scenario, parameters in [(STACKED, {}), (STACKED, {"zones": 3}), (EXTERNAL, {"cuts": 0})]:
        yield scenario, parameters, some_api_server_runs, ()
    for names in [("w1", "w2", "w3"), ("cp1", "w1", "w3"), ("cp2", "cp3", "w2", "w3")]:
        yield STACKED, {"cuts": 0}, one_is_up, names
    yield EXTERNAL, {"cuts": 0}, one_is_up, ("cp3", "db2", "db3", "w3")
    for template, count in product([fewer_are_down_than, fewer_are_cut_off_than], [3, 4]):
        yield STACKED, {}, template, (count,)
    yield STACKED, {}, one_link_or_host_works, ("w3", ("cp3", "w2"), ("cp2", "w1"))
    for term in [3, 6, 12]:
        yield STACKED, {}, term_stays_below, (term,)
    yield STACKED, {}, no_member_leads_after, (6, "cp3")
    for count in [2, 3]:
        yield STACKED, {}, fewer_nodes_are_unready_than, (count,)
    yield STACKED, {"cuts": 0}, a_worker_is_ready_while_down, ("cp3",)
    yield STACKED, {}, some_pod_runs, ()
    yield STACKED, {}, the_balancer_has_a_backend, ()
    yield STACKED, {}, fewer_objects_than, (3,)
    yield STACKED, {}, fewer_pods_than, (4,)


def _cases():
    for scenario, parameters, template, arguments in _rows():
        settings = [f"{name}={value}" for name, value in parameters.items()]
        values = ["+".join(value) if isinstance(value, tuple) else str(value) for value in arguments]
        name = "-".join([scenario.removeprefix("kubernetes-"), *settings, template.__name__, *values])
        yield name, (scenario, parameters, template(*arguments))


CASES = dict(_cases())
