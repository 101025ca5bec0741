"""Layering and purity: which packages may import which, and what a model may call.

Each rule is one test, and names every file that breaks it.
"""

import ast
import re
import sys
import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

import seatrial

ROOT = Path(__file__).parents[1]
FILES = sorted(path.relative_to(ROOT).as_posix() for path in (ROOT / "seatrial").rglob("*.py"))
ROOMS = ("core", "locale", "objects", "examples", "model", "properties", "real", "checker", "article")

MAY_IMPORT = {
    "core": {"core"},
    "locale": {"core", "locale"},
    "objects": {"core", "objects"},
    "examples": set(seatrial.__all__),  # as a user does
    "model": {"core", "model"},
    "properties": {"core", "locale", "model", "properties"},
    "real": {"core", "model", "properties", "real"},
    "checker": {"core", "locale", "checker"},
    "article": set(ROOMS),
}
"""Which rooms a room may import. The article is a guest: nothing imports it."""

PURE = {
    *("abc", "bisect", "collections", "enum", "fractions", "functools", "heapq", "inspect", "itertools"),
    *("math", "operator", "string", "types", "typing"),
}
"""The standard library's modules that compute: no clock, no random number, no input or output."""

IMPURE_FUNCTIONS = {
    *("breakpoint", "compile", "eval", "exec", "input", "open", "print", "setattr", "delattr"),
    *("globals", "locals", "vars", "id", "hash", "__import__"),
}
"""What reaches outside, changes a value, or differs from one run of Python to the next."""

IMPORTED_AS = {"attrs": {"attr", "attrs"}, "z3-solver": {"z3"}}
"""The libraries whose packages have other names."""

Broken = dict[str, list[str]]


def files_in(room: str) -> list[str]:
    return [path for path in FILES if path.startswith(f"seatrial/{room}/")]


@cache
def tree_of(path: str) -> ast.Module:
    return ast.parse((ROOT / path).read_text(encoding="utf-8"))


def imports_of(tree: ast.Module) -> Iterator[str]:
    """Yield the modules that a file imports, at its head or within a function, in full."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            assert node.level == 0, "an import is absolute, so that one can see where it leads"
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def packages_of(path: str) -> set[str]:
    return {module.split(".")[0] for module in imports_of(tree_of(path))}


def names_called(tree: ast.Module) -> set[str]:
    return {
        node.func.id
        for node in ast.walk(tree)
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name)
    }


def broken(found: Iterator[tuple[str, set[str]]]) -> Broken:
    """Return the files that break a rule, each with what breaks it."""
    return {path: sorted(what) for path, what in found if what}


def test_imports_are_seen() -> None:
    """An import that hides in a function is an import, too; so is a module named by its package."""
    hidden = ast.parse("def f():\n    from os import path\n    import time, seatrial.core\n")
    assert list(imports_of(hidden)) == ["os.path", "time", "seatrial.core"]


@pytest.mark.parametrize("room", ROOMS)
def test_directions(room: str) -> None:
    """A room imports only those that it stands on: core ← model ← properties, core ← checker."""
    assert files_in(room), "there is something to look at"
    rooms = (
        (
            path,
            {module.split(".")[1] for module in imports_of(tree_of(path)) if module.startswith("seatrial.")},
        )
        for path in files_in(room)
    )
    assert {} == broken((path, met - MAY_IMPORT[room]) for path, met in rooms)


def test_traces_need_no_renderer() -> None:
    """A trace is replayed and cited without what shows it: renderers import traces, never the reverse."""
    traces = files_in("checker/trace")
    assert traces, "there is something to look at"
    rendered = "seatrial.checker.render"
    assert [
        path for path in traces if any(one.startswith(rendered) for one in imports_of(tree_of(path)))
    ] == []


def test_libraries() -> None:
    """What is imported is of the standard library, of this project, or a declared library.

    What is an extra has one file that knows it.
    """
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    names = [re.split("[^a-z0-9-]", one)[0] for one in project["dependencies"]]
    # pytest itself loads the plugin. annotationlib is in the standard library since Python 3.14.
    known = {*sys.stdlib_module_names, "annotationlib", "seatrial", "pytest"}.union(
        *(IMPORTED_AS.get(name, {name}) for name in names)
    )
    unknown = broken((path, packages_of(path) - known) for path in FILES)
    assert {"seatrial/checker/search/cluster/on_ray.py": ["ray"]} == unknown


PLATFORM_SPECIFIC = re.compile(
    r"(fcntl|grp|msvcrt|platform|psutil|pty|pwd|resource|select|termios|tty|winreg)(\.\w+)?"
    r"|sys\.(platform|getwindowsversion)"
    r"|os\.(name|uname|sysconf|fork|register_at_fork|kill(pg)?|gete?[ug]id|setsid|nice|getloadavg|statvfs"
    r"|fdatasync|pread|pwrite|mkfifo|sched_\w+|posix_\w+|O_(TMPFILE|DIRECTORY|NOFOLLOW|NONBLOCK|BINARY))"
    r"|signal\.(alarm|pause|[gs]etitimer|ITIMER_\w+|pthread_\w+|SIG(?!INT|TERM|_)\w+)"
    r"|time\.(clock_\w+|pthread_\w+)|/(proc|sys|dev|tmp)(/.*)?"
)


def platform_specific(tree: ast.Module) -> set[str]:
    """Return the imports, attributes and paths of a module that are not the same on every platform."""
    names = set(imports_of(tree))
    for node in ast.walk(tree):
        match node:
            case ast.Attribute(value=ast.Name(id="os" | "signal" | "sys" | "time" as module)):
                names.add(f"{module}.{node.attr}")
            case ast.Constant(value=str(text)) if text.startswith("/"):
                names.add(text)
    return set(filter(PLATFORM_SPECIFIC.fullmatch, names))


def test_platform_code_is_seen() -> None:
    tree = ast.parse("import fcntl; from os import sysconf; signal.SIGALRM, signal.SIGINT, f'/proc/{pid}'")
    assert platform_specific(tree) == {"fcntl", "os.sysconf", "signal.SIGALRM", "/proc/"}


def test_platform_code_is_in_one_module() -> None:
    others = [path for path in FILES if path != "seatrial/core/platform.py"]
    assert {} == broken((path, platform_specific(tree_of(path))) for path in others)


def test_only_kernels_import_the_compiler() -> None:
    """Anywhere else, a broken Numba would have no fallback."""
    others = [path for path in FILES if "/kernels/" not in path]
    assert {} == broken((path, packages_of(path) & {"numba", "llvmlite"}) for path in others)


def test_models_only_compute() -> None:
    """Core and models know attrs and those parts of the standard library that only compute."""
    allowed = {*PURE, "attrs", "seatrial"}
    assert {} == broken((path, packages_of(path) - allowed) for path in files_in("model"))


def test_only_lemmas_know_z3() -> None:
    """Only lemmas know Z3; the catalogue loads them when they are asked for."""
    more = {"lemmas": {"z3"}, "catalogue.py": {"importlib"}}
    assert {} == broken(
        (path, packages_of(path) - {*PURE, "attrs", "seatrial"} - more.get(path.split("/")[2], set()))
        for path in files_in("properties")
    )


def test_models_call_nothing_impure() -> None:
    """A model prints nothing, opens nothing, changes nothing, and asks for no address and no hash."""
    assert {} == broken((path, names_called(tree_of(path)) & IMPURE_FUNCTIONS) for path in files_in("model"))


def test_models_have_no_global_that_changes() -> None:
    """No function of a model rebinds a variable of its module or of the function around it."""
    rebinding = (
        (path, [node for node in ast.walk(tree_of(path)) if isinstance(node, ast.Global | ast.Nonlocal)])
        for path in files_in("model")
    )
    assert {} == broken((path, {name for node in nodes for name in node.names}) for path, nodes in rebinding)


def test_values_of_models_are_frozen() -> None:
    """Every record of a model is frozen: attrs' other decorators are not used."""
    changing = {"attrs.define", "attrs.mutable"}
    assert {} == broken((path, changing & set(imports_of(tree_of(path)))) for path in files_in("model"))


PROTOCOL_WORDS = {
    *("apiserver", "ballot", "candidate", "elect", "elected", "election", "etcd", "follower", "heartbeat"),
    *("kube", "kubectl", "kubelet", "kubernetes", "leader", "leadership", "master", "paxos", "pod", "quorum"),
    *("raft", "replica", "stacked", "term", "vote", "voted", "voter"),
}
"""Words of Raft and of Kubernetes, in the singular."""

ORDINARY = {"candidates"}
"""What means something else here: the actions that may be enabled in a state."""

SAYS_WHAT_IT_DOES_NOT_KNOW = {"seatrial/checker/__init__.py": {"raft", "kubernetes"}}


def words_of(text: str) -> set[str]:
    """Return the words of a text, those within a name too, in lower case; of a plural the singular, too."""
    words = {word.lower() for word in re.findall(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])", text)} - ORDINARY
    return words | {word.removesuffix("s") for word in words}


def texts_of(tree: ast.Module) -> Iterator[str]:
    """Yield every string and every name of a file."""
    for node in ast.walk(tree):
        for _, value in ast.iter_fields(node):
            if isinstance(value, str):
                yield value
            elif isinstance(value, list):
                yield from (one for one in value if isinstance(one, str))


def test_words_are_seen() -> None:
    """A word is found wherever it hides: in a name, in a string, in the plural; another word is not."""
    hidden = ast.parse("def theLeader(): x.old_votes('n1 and Raft', f'{n} terms', determine=PODS)")
    found = set().union(*map(words_of, texts_of(hidden))) & PROTOCOL_WORDS
    assert found == {"leader", "vote", "raft", "term", "pod"}


def test_checker_knows_no_word_of_the_protocols() -> None:
    """What is said of Raft and of Kubernetes, properties say: the checker has no word of either."""
    code = (
        (path, set().union(*map(words_of, texts_of(tree_of(path))), words_of(path)))
        for path in files_in("checker")
    )
    pages = [
        (path.relative_to(ROOT).as_posix(), words_of(path.read_text(encoding="utf-8")))
        for path in (ROOT / "seatrial" / "checker" / "render" / "html" / "templates").glob("*.*")
    ]
    assert pages, "there is something to look at"
    assert {} == broken(
        (path, found & PROTOCOL_WORDS - SAYS_WHAT_IT_DOES_NOT_KNOW.get(path, set()))
        for path, found in [*code, *pages]
    )


def test_every_module_says_what_it_is() -> None:
    """Every module begins with a docstring, and its first sentence stands alone."""
    heads = {path: (ast.get_docstring(tree_of(path)) or "").split("\n\n")[0].rstrip() for path in FILES}
    assert [path for path, head in heads.items() if not head.endswith((".", ":", '"', "?"))] == []


MAY_SPEAK_OF_MUTANTS = ("/mutants/", "/variants/", "/rules.py", "/cluster.py", "/__init__.py")


def test_handlers_know_no_mutant() -> None:
    """Handlers ask the rules, and never whether the rules are wrong ones."""
    speaking = [path for path in files_in("model") if "mutant" in (ROOT / path).read_text("utf-8").lower()]
    assert [path for path in speaking if not any(part in path for part in MAY_SPEAK_OF_MUTANTS)] == []
    for noun in ("handlers", "elections", "replication"):
        asked = names_called(tree_of(f"seatrial/model/raft/{noun}.py"))
        assert set() == asked & {"isinstance", "issubclass", "hasattr", "getattr"}


def test_rules_know_no_history() -> None:
    """The history is the observer's: the rules do not so much as import it."""
    tree = tree_of("seatrial/model/raft/rules.py")
    names = {node.id for node in ast.walk(tree) if isinstance(node, ast.Name)}
    fields = {node.attr for node in ast.walk(tree) if isinstance(node, ast.Attribute)}
    assert set() == names & {"History", "Server", "Committed"}
    assert "history" not in fields
