"""The modules and packages of `seatrial.aio` form layers, even with imports for type checkers."""

from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest
from prerequisites import required_module

from seatrial import aio

grimp = required_module("grimp")


def find_cycle(graph):
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    try:
        TopologicalSorter(imports).prepare()
    except CycleError as error:
        return set(error.args[1])
    return set()


@pytest.fixture
def package(tmp_path, monkeypatch):
    """Copy it to the top level, or grimp would read all of seatrial."""
    source = Path(aio.__file__).parent
    target = tmp_path / "aio_copy"
    for file in source.rglob("*.py"):
        copy = target / file.relative_to(source)
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(file.read_bytes().replace(b"seatrial.aio", b"aio_copy"))
    monkeypatch.syspath_prepend(tmp_path)
    return target


def read_imports(package):
    return grimp.build_graph(package.name, exclude_type_checking_imports=False, cache_dir=None)


def test_no_module_or_package_is_part_of_a_cycle(package):
    graph = read_imports(package)
    assert not find_cycle(graph)
    for child in graph.find_children(package.name):
        graph.squash_module(child)
    assert not find_cycle(graph)


def test_a_cycle_through_an_import_for_type_checkers_is_found(package):
    (package / "plan.py").write_text("if TYPE_CHECKING:\n    import aio_copy.definition\n")
    assert {"aio_copy.definition", "aio_copy.plan"} == find_cycle(read_imports(package))
