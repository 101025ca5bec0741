"""`seatrial new` copies an example and its test under a new name, and never overwrites a file."""

from pathlib import Path

import pytest
from console import run_in_process

from seatrial import check
from seatrial.registry.catalogue import examples, find_scenario

pytestmark = pytest.mark.slow

Capsys = pytest.CaptureFixture[str]


@pytest.fixture(autouse=True)
def _working_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Change to an empty directory, and put it on `sys.path`."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)


@pytest.mark.parametrize("example", examples())
def test_every_example_can_be_copied(capsys: Capsys, example: str) -> None:
    """The copy has the new name and the same mutants, and its test imports both."""
    name = f"my_{example.replace('-', '_')}"
    result = run_in_process(capsys, "new", f"my-{example}", "--like", example)
    assert (0, "") == (result.code, result.err)
    assert f"seatrial check {name}:{name}" in result.out
    copied, original = find_scenario(f"{name}:{name}"), find_scenario(example)
    assert (f"my-{example}", example) == (copied.name, original.name)
    assert copied.mutation_tests
    assert [hunt.killed_by for hunt in original.mutation_tests] == [
        hunt.killed_by for hunt in copied.mutation_tests
    ]
    assert f"from {name} import MUTANTS, {name}\n" in Path(f"test_{name}.py").read_text(encoding="utf-8")


def test_example_mutant_is_found_by_name(capsys: Capsys) -> None:
    """The name works in the CLI and the API, and the trace replays without --import."""
    result = run_in_process(capsys, "check", "lease-lock", "--mutant", "trusting", "-o", "trace.json")
    assert (12, True) == (result.code, "lease-lock with the mutant trusting: VIOLATED" in result.out)
    assert 12 == run_in_process(capsys, "replay", "trace.json").code
    with pytest.raises(AssertionError, match="with the mutant trusting: VIOLATED: no-stale-write"):
        check("lease-lock", mutant="trusting")


def test_mutants_declared_in_a_module(capsys: Capsys) -> None:
    """MUTANTS takes a property or its name, and rejects a mutant that overrides nothing."""
    text = "from seatrial.examples.lease_lock import *\n\nclass Idle(Store):\n    pass\n\n"
    Path("named.py").write_text(f"{text}MUTANTS = {{Trusting: 'no-stale-write'}}", encoding="utf-8")
    Path("idle.py").write_text(f"{text}MUTANTS = {{Idle: no_stale_write}}", encoding="utf-8")
    assert ["trusting"] == [hunt.mutant.name for hunt in find_scenario("named:lease_lock").mutation_tests]
    result = run_in_process(capsys, "check", "idle:lease_lock")
    assert (2, True) == (result.code, "idle:lease_lock: idle in MUTANTS: it overrides nothing" in result.err)


def test_misspelled_scenario_suggests_an_example(capsys: Capsys) -> None:
    assert "did you mean lease-lock?" in run_in_process(capsys, "check", "lease_lock").err


def test_nothing_is_overwritten(capsys: Capsys) -> None:
    """If either file exists, neither is written."""
    Path("test_untouched.py").write_text("mine", encoding="utf-8")
    result = run_in_process(capsys, "new", "untouched", "--like", "saga")
    assert (2, True) == (result.code, "test_untouched.py already exists" in result.err)
    assert [Path("test_untouched.py")] == list(Path().iterdir())
    assert "mine" == Path("test_untouched.py").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("name", "like", "message"),
    [
        ("random", "saga", "a module named random already exists"),
        ("Store", "lease-lock", "the example already uses the name Store"),
        ("check", "lease-lock", "the example already uses the name check"),
        ("a/b", "lease-lock", "invalid NAME: 'a/b'; use a Python identifier"),
        ("class", "lease-lock", "invalid NAME: 'class'"),
        ("mine", "leaselock", "there is no example 'leaselock'; did you mean lease-lock"),
    ],
)
def test_invalid_name_is_rejected_without_writing(capsys: Capsys, name: str, like: str, message: str) -> None:
    result = run_in_process(capsys, "new", name, "--like", like)
    assert (2, True) == (result.code, message in result.err)
    assert [] == list(Path().iterdir())


def test_examples_appear_in_help_and_list(capsys: Capsys) -> None:
    help_text = run_in_process(capsys, "new", "--help").out
    listing = run_in_process(capsys, "list", "--all").out
    for name in examples():
        assert f"\n  {name} " in help_text
        assert name in listing


def test_the_name_selects_the_example(capsys: Capsys) -> None:
    assert 0 == run_in_process(capsys, "new", "primary-backup").code
    copied, original = (
        find_scenario("primary_backup:primary_backup"),
        find_scenario("seatrial.examples.primary_backup:primary_backup"),
    )
    assert [prop.name for prop in original.properties] == [prop.name for prop in copied.properties]
