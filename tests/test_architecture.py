"""Purity and portability: what a model may call, and where protocol and platform knowledge may be.

Each rule is one test, and names every file that breaks it. ``make lint`` checks the layers.
"""

import ast
import re
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from prerequisites import required_module

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[1]
FILES = sorted(path.relative_to(ROOT).as_posix() for path in (ROOT / "seatrial").rglob("*.py"))

PURE = {
    *("abc", "bisect", "collections", "enum", "fractions", "functools", "heapq", "inspect", "itertools"),
    *("math", "copy", "operator", "string", "types", "typing"),
}
"""Standard library modules without clocks, randomness or I/O."""

IMPURE_FUNCTIONS = {
    *("breakpoint", "compile", "eval", "exec", "input", "open", "print", "setattr", "delattr"),
    *("globals", "locals", "vars", "id", "hash", "__import__"),
}
"""Built-ins that have side effects or vary between interpreter runs."""

IMPORTED_AS = {"attrs": {"attr", "attrs"}, "pyyaml": {"yaml"}, "z3-solver": {"z3"}}
"""Import names that differ from the distribution's name."""

Violations = dict[str, list[str]]


@pytest.fixture(scope="module", autouse=True)
def _forget_the_trees() -> Iterator[None]:
    """A million nodes would slow down each later test that searches the heap."""
    yield
    parse.cache_clear()
    nodes_of.cache_clear()


def files_in(package: str) -> list[str]:
    return [path for path in FILES if path.startswith(f"seatrial/{package}/")]


@cache
def parse(path: str) -> ast.Module:
    return ast.parse((ROOT / path).read_text(encoding="utf-8"))


@cache
def nodes_of(tree: ast.Module) -> list[ast.AST]:
    return [*ast.walk(tree)]


def imports_of(tree: ast.Module) -> Iterator[str]:
    """Yield the qualified name of every import, including those inside functions."""
    for node in nodes_of(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            assert node.level == 0, "use absolute imports"
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def packages_of(path: str) -> set[str]:
    return {module.split(".")[0] for module in imports_of(parse(path))}


def names_called(tree: ast.Module) -> set[str]:
    return {
        node.func.id
        for node in nodes_of(tree)
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name)
    }


def violations(found: Iterator[tuple[str, set[str]]]) -> Violations:
    """Map each offending file to its offending names."""
    return {path: sorted(names) for path, names in found if names}


def test_nested_imports_are_detected() -> None:
    """The other tests cannot be evaded by importing inside a function."""
    hidden = ast.parse("def f():\n    from os import path\n    import time, seatrial.core\n")
    assert list(imports_of(hidden)) == ["os.path", "time", "seatrial.core"]


def test_imports_are_declared_dependencies() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    names = [re.split("[^a-z0-9-]", item)[0] for item in project["dependencies"]]
    # pytest and mypy load the plugins, and Ray is an extra. annotationlib comes with Python 3.14.
    known = {
        *sys.stdlib_module_names,
        "annotationlib",
        "seatrial",
        "_seatrial_hypothesis",
        "_seatrial_pytest",
        "mypy",
        "pytest",
        "ray",
    }.union(*(IMPORTED_AS.get(name, {name}) for name in names))
    assert {} == violations((path, packages_of(path) - known) for path in FILES)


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
    for node in nodes_of(tree):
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
    others = [path for path in FILES if path != "seatrial/support/platform.py"]
    assert {} == violations((path, platform_specific(parse(path))) for path in others)


def private_imports(path: str, tree: ast.Module) -> set[str]:
    """Return the modules with an underscore that a file imports from outside their package."""
    modules = (re.match(r"(seatrial(?:\.[a-z]\w*)*)\._[a-z]\w*", name) for name in imports_of(tree))
    return {found[0] for found in modules if found and not path.startswith(f"{found[1].replace('.', '/')}/")}


def test_private_imports_are_seen() -> None:
    tree = ast.parse("from seatrial.cli._review import review; from seatrial.cli import _bibliography, main")
    assert {"seatrial.cli._review", "seatrial.cli._bibliography"} == private_imports(
        "seatrial/aio/a.py", tree
    )
    assert set() == private_imports("seatrial/cli/article/a.py", tree)


def test_only_its_own_package_imports_a_module_with_an_underscore() -> None:
    assert {} == violations((path, private_imports(path, parse(path))) for path in FILES)


def test_models_import_only_pure_modules() -> None:
    """Models may import attrs and pure standard library modules."""
    allowed = {*PURE, "attrs", "seatrial"}
    assert {} == violations((path, packages_of(path) - allowed) for path in files_in("model"))


def test_only_lemmas_import_z3() -> None:
    """The catalogue imports lemmas lazily."""
    more = {
        "properties/lemmas": {"z3"},
        "properties/raft/proof/membership/joint.py": {"z3"},
        "scenarios/kubernetes": {"contextlib", "re", "shlex"},
        "scenarios/kubernetes/whole/own_workloads.py": {"os"},
        "scenarios/kubernetes/whole/parameters.py": {"json", "warnings"},
        "scenarios/kubernetes/whole/typed_zones.py": {"json", "unicodedata"},
        "scenarios/raft/raft_scenario.py": {"warnings"},
        "scenarios/raft/term_search/quantifiers.py": {"ast"},
    }

    def allowed(path):
        own = (names for start, names in more.items() if path.startswith(f"seatrial/{start}"))
        return {*PURE, "attrs", "seatrial"}.union(*own)

    files = [*files_in("properties"), *files_in("scenarios")]
    assert {} == violations((path, packages_of(path) - allowed(path)) for path in files)


def test_models_call_nothing_impure() -> None:
    """Models do no I/O, and do not depend on object addresses or hashes."""
    assert {} == violations(
        (path, names_called(parse(path)) & IMPURE_FUNCTIONS) for path in files_in("model")
    )


def test_models_rebind_no_globals() -> None:
    """No function of a model rebinds a variable of its module or of the function around it."""
    rebinding = (
        (path, [node for node in nodes_of(parse(path)) if isinstance(node, ast.Global | ast.Nonlocal)])
        for path in files_in("model")
    )
    assert {} == violations(
        (path, {name for node in nodes for name in node.names}) for path, nodes in rebinding
    )


def test_values_of_models_are_frozen() -> None:
    """Every record of a model is frozen: attrs' other decorators are not used."""
    changing = {"attrs.define", "attrs.mutable"}
    assert {} == violations((path, changing & set(imports_of(parse(path)))) for path in files_in("model"))


PROTOCOL_WORDS = {
    *("apiserver", "ballot", "elect", "elected", "election", "etcd", "follower", "heartbeat"),
    *("kube", "kubectl", "kubelet", "kubernetes", "leader", "leadership", "master", "paxos", "pod", "quorum"),
    *("raft", "replica", "stacked", "vote", "voted", "voter"),
}
"""Words of Raft and of Kubernetes, in the singular."""

EXEMPT_WORDS = {
    "seatrial/scripting/cluster.py": {"elect", "follower", "kubernetes", "leader", "raft", "voted"},
}
"""Words in the examples of docstrings."""


def words_of(text: str) -> set[str]:
    """Return the lower-case words of a text, splitting identifiers and adding singular forms."""
    words = {word.lower() for word in re.findall(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])", text)}
    return words | {word.removesuffix("s") for word in words}


def texts_of(tree: ast.Module) -> Iterator[str]:
    """Yield every string and every name of a file."""
    for node in nodes_of(tree):
        for _, value in ast.iter_fields(node):
            if isinstance(value, str):
                yield value
            elif isinstance(value, list):
                yield from (item for item in value if isinstance(item, str))


def test_protocol_words_are_detected() -> None:
    """Whole words match in identifiers, strings and plurals."""
    hidden = ast.parse("def theLeader(): x.old_votes('n1 and Raft', f'{n} replicas', determine=PODS)")
    found = set().union(*map(words_of, texts_of(hidden))) & PROTOCOL_WORDS
    assert found == {"leader", "vote", "raft", "replica", "pod"}


def test_checker_is_protocol_independent() -> None:
    """The checker mentions no Raft or Kubernetes term."""
    words = {
        path: set().union(*map(words_of, texts_of(parse(path))), words_of(path))
        for package in ("checker", "histories", "render/narration", "scripting")
        for path in files_in(package)
    }
    assert {} == violations(
        (path, found & PROTOCOL_WORDS - EXEMPT_WORDS.get(path, set())) for path, found in words.items()
    )


MAY_MENTION_MUTANTS = ("/mutants/", "/variants/", "/rules.py", "/cluster.py", "/memory.py", "/__init__.py")


def test_handlers_do_not_detect_mutants() -> None:
    """Handlers call the rules without inspecting their class."""
    mentioning = [path for path in files_in("model") if "mutant" in (ROOT / path).read_text("utf-8").lower()]
    assert [path for path in mentioning if not any(part in path for part in MAY_MENTION_MUTANTS)] == []
    for module in ("handlers", "elections", "replication"):
        called = names_called(parse(f"seatrial/model/raft/{module}.py"))
        assert set() == called & {"isinstance", "issubclass", "hasattr", "getattr"}


def test_properties_define_no_scenario() -> None:
    """Scenarios, their parameters and their wording belong in `seatrial.scenarios`."""
    definitions = {"Scenario", "Parameter", "Description", "mutation_test"}

    def used(path):
        classes = (node for node in nodes_of(parse(path)) if isinstance(node, ast.ClassDef))
        return names_called(parse(path)) | {ast.unparse(base) for node in classes for base in node.bases}

    assert "mutation_test" in used("seatrial/scenarios/raft/mutation_tests.py")
    assert {} == violations((path, used(path) & definitions) for path in files_in("properties"))


@pytest.mark.parametrize("package", ["model", "properties", "checker", "scenarios"])
def test_a_guide_names_three_files_that_exist(package: str) -> None:
    guide = ast.get_docstring(parse(f"seatrial/{package}/__init__.py"))
    named = {f"seatrial/{package}/{name}" for name in re.findall(r"^\d\. ``(.*?)``", guide, re.MULTILINE)}
    assert 3 == len(named & {*FILES})


def test_the_contract_on_protocols_reaches_all_of_teaching() -> None:
    """It names a few modules, and follows their imports. Only folders and two modules may know Raft."""
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["tool"]["importlinter"]
    contract = next(item for item in settings["contracts"] if item["name"] == "The tools know no protocol")
    modules = {f"seatrial.teaching.{path.stem}" for path in (ROOT / "seatrial/teaching").glob("[a-z]*.py")}
    reached = sorted(modules & {*contract["source_modules"]})
    for module in reached:
        imported = {name.rpartition(".")[0] for name in imports_of(parse(f"{module.replace('.', '/')}.py"))}
        reached.extend(sorted(imported & modules - {*reached}))
    assert modules - {"seatrial.teaching.raft_slides", "seatrial.teaching.rebuild"} == {*reached}


def test_rules_do_not_read_history() -> None:
    """History variables are for properties only."""
    tree = parse("seatrial/model/raft/rules.py")
    names = {node.id for node in nodes_of(tree) if isinstance(node, ast.Name)}
    fields = {node.attr for node in nodes_of(tree) if isinstance(node, ast.Attribute)}
    assert set() == names & {"History", "Server", "Committed"}
    assert "history" not in fields


def test_import_contracts_count_imports_by_string(tmp_path) -> None:
    """A lower layer cannot evade ``make lint`` by naming a higher one in a string.

    The same run shows that a model may not import `stored`.
    """
    required_module("importlinter")
    for path in FILES:  # the contracts need the modules, but not their content
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).touch()
    shutil.copytree(ROOT / "tools", tmp_path / "tools")
    settings = (ROOT / "pyproject.toml").read_text(encoding="utf-8")
    without_exceptions = re.sub(r"(?ms)^ignored_imports = \[.*?\]", "", settings)  # each must match an import
    (tmp_path / "pyproject.toml").write_text(without_exceptions, encoding="utf-8")
    (tmp_path / "seatrial/core/lazy.py").write_text('RENDERER = "seatrial.render.formats:FORMATS"\n')
    (tmp_path / "seatrial/model/old.py").write_text("import seatrial.stored.names\n")
    program = "from importlinter.cli import lint_imports_command as lint; lint(['--no-cache'])"
    done = subprocess.run(
        [sys.executable, "-X", "utf8", "-c", program],
        cwd=tmp_path,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    assert done.returncode == 1
    assert "seatrial.core.lazy -> seatrial.render.formats" in done.stdout
    assert "seatrial.model.old -> seatrial.stored.names" in done.stdout


def test_no_literal_can_become_a_fuzzing_seed() -> None:
    """Hypothesis draws literals from imported local modules, so importing one would change the seeded runs.

    That applies to seatrial in an editable installation, and the seed of a rule has eight bytes.
    """
    found = [
        f"{path}:{node.lineno}"
        for path in FILES
        for node in nodes_of(parse(path))
        if isinstance(node, ast.Constant) and isinstance(node.value, bytes) and len(node.value) == 8
    ]
    assert [] == found
