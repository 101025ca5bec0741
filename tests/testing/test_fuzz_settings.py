"""A setting of `Fuzz` or `FuzzAsyncio` is honoured or refused, however it is set."""

import os
import re
import subprocess
import sys
from contextlib import suppress
from typing import ClassVar

import hypothesis.stateful
import pytest
from hypothesis import settings
from hypothesis.stateful import invariant

from seatrial import Cluster, Fuzz, FuzzAsyncio, WrongUsage, operation
from seatrial.aio.fuzz import define
from seatrial.checker import hypothesis_internals
from seatrial.core.errors import ModelWarning
from seatrial.model.raft.mutants.votes import VoteTwice
from seatrial.testing import progress

pytestmark = [pytest.mark.slow, pytest.mark.stages("examples")]


class Quick(Fuzz):
    scenario = "raft-election"
    parameters: ClassVar = {"servers": 2}
    settings = settings(max_examples=2, stateful_step_count=3, derandomize=True)


class Program(FuzzAsyncio):
    async def boot(self, host):
        pass

    @operation
    async def read(self, host):
        pass


@pytest.fixture(autouse=True)
def _in_a_temporary_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def on_instance(base, members):
    test = type("TestMine", (base,), {})()
    vars(test).update(members)
    return test


def in_base_class(base, members):
    return type("TestMine", (type("Base", (base,), members),), {})()


def in_later_mixin(base, members):
    return type("TestMine", (base, type("Mixin", (), members)), {})()


def as_property(base, members):
    ((name, value),) = members.items()
    return type("TestMine", (base,), {name: property(lambda _: value)})()


each_way = pytest.mark.parametrize("configure", [on_instance, in_base_class, in_later_mixin, as_property])


@each_way
@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("mutant", "nonsense", "no mutant 'nonsense'"),
        ("never", ["nonsense"], "nonsense"),
        ("reaches", ["nonsense"], "no witness 'nonsense'"),
        ("weights", {"nonsense": 1}, "no action kind 'nonsense'"),
        ("recovery_steps", -1, "invalid recovery_steps"),
        pytest.param("traces", __file__, "traces must be a directory", id="traces-file"),
        ("mutants", "quorum-half", "did you mean mutant"),
        ("params", {}, "did you mean parameters"),
        ("servers", 5, 'servers has no effect; write parameters = {"servers"'),
        ("in_flight", None, "in_flight has no effect"),
    ],
)
def test_a_wrong_attribute_is_noticed(configure, name, value, message):
    with pytest.raises(WrongUsage, match=message):
        configure(Quick, {name: value}).test_keeps_its_properties()


@pytest.mark.parametrize(("name", "value"), [("scenario", "nonsense"), ("parameters", {"nonsense": 1})])
def test_the_instance_overrides_the_class(name, value):
    with pytest.raises(WrongUsage, match="nonsense"):
        on_instance(Quick, {name: value}).test_keeps_its_properties()


@each_way
def test_asyncio_settings(configure):
    assert len(define(configure(Program, {"hosts": 5})).hosts) == 5
    with pytest.raises(WrongUsage, match="no setting 'nodes'; did you mean hosts"):
        define(configure(Program, {"nodes": 5}))


def test_before_run_is_too_late_for_a_setting():
    class Late(Program):
        def before_run(self):
            self.hosts = 5

    with pytest.raises(WrongUsage, match="before_run sets hosts after the settings are read"):
        define(Late())


def test_a_setup_method_that_pytest_does_not_run_is_refused():
    class Nose(Quick):
        def setup(self):
            self.mutant = "quorum-half"

    with pytest.raises(WrongUsage, match="setup sets mutant, but pytest does not run it"):
        Nose().test_keeps_its_properties()


def test_an_attribute_that_something_reads_is_allowed():
    class Reads(Quick):
        servers = 2
        crashes = 1
        parameters: ClassVar = {"servers": crashes + 1}
        terms = 99

        @invariant()
        def terms_are_low(self):
            assert all(server.term < self.terms for server in self.cluster.servers)

    Reads().test_keeps_its_properties()
    assert Reads.fuzzed["runs"] == 2


def test_reading_the_clusters_servers_is_not_reading_the_attribute():
    class Stray(Quick):
        servers = 5

        @invariant()
        def has_servers(self):
            assert self.cluster.servers

    with pytest.raises(WrongUsage, match="servers has no effect"):
        Stray().test_keeps_its_properties()


PLANTED = """
import pytest, seatrial
class TestFunction(seatrial.Fuzz):
    scenario = "raft"
    @pytest.fixture(autouse=True)
    def plant(self):
        self.mutant = "quorum-half"
class TestClass(seatrial.Fuzz):
    scenario = "raft"
    @pytest.fixture(autouse=True, scope="class")
    def plant(self):
        self.mutant = "quorum-half"
"""


def test_a_fixture_plants_a_bug(run_pytest_here):
    output = run_pytest_here(PLANTED, code=1)
    assert 2 == len(re.findall(r"(?m)^E +\S*Violated: election-safety", output))


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("traces", [], "traces has no effect, because"),
        ("settings", {"debug": True}, "settings has no effect, because"),
        ("weights", [1, 2], "weights has no effect, because"),
        ("server", 5, '{"servers": 5}'),
        ("crash", 2, '{"crashes": 2}'),
        ("crashs", 2, '{"crashes": 2}'),
    ],
)
def test_an_unread_attribute_of_the_instance_is_refused(name, value, message):
    with pytest.raises(WrongUsage, match=message):
        on_instance(Quick, {name: value}).test_keeps_its_properties()


@each_way
@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("reach", ["leader-elected"]),
        ("weight", {"crash": 2}),
        ("recovery_step", 50),
        ("stict", True),
        ("deadlock", True),
        ("max_examples", 5),
        ("seed", 1),
    ],
)
def test_a_setting_that_does_not_exist_is_refused(configure, name, value):
    with pytest.raises(WrongUsage, match=name):
        configure(Quick, {name: value}).test_keeps_its_properties()


@pytest.mark.parametrize("name", ["SERVERS", "num_servers"])
def test_an_attribute_that_may_be_a_constant_gets_a_warning(name):
    test = on_instance(Quick, {name: 5})
    with pytest.warns(ModelWarning, match='{"servers": 5}'):
        test.test_keeps_its_properties()
    assert test.fuzzed["runs"] == 2


@pytest.mark.filterwarnings("error")
def test_a_similar_name_with_another_type_is_allowed():
    members = {"protocol": "raft", "servers": [], "server": "n1", "bounds": (1, 2), "database": "sqlite"}
    in_base_class(Quick, members).test_keeps_its_properties()
    assert len(define(on_instance(Program, {"nodes": {}, "trace": []})).hosts) == 3


@pytest.mark.parametrize(
    ("members", "message"),
    [({"traces": []}, "invalid traces"), ({"scenario": "raft", "protocol": "vote-twice"}, "mean mutant")],
)
def test_a_wrong_class_attribute_is_refused(members, message):
    with pytest.raises(WrongUsage, match=message):
        in_base_class(Quick, members).test_keeps_its_properties()


@pytest.mark.parametrize(
    ("make_test", "message"),
    [
        (lambda: on_instance(Quick, {"strict": "yes"}), "strict has no effect, because"),
        (lambda: in_later_mixin(Quick, {"weights": [1]}), "weights has no effect, because"),
        (lambda: on_instance(Quick, {"mutants": ["vote-twice"]}), "did you mean mutant"),
        (lambda: on_instance(Quick, {"protocol": VoteTwice}), "did you mean mutant"),
        (lambda: on_instance(Quick, {"starts_from": Cluster("raft-election")}), "did you mean start_from"),
    ],
    ids=["strict", "mixin", "list", "class", "run"],
)
def test_a_value_that_is_meant_as_a_setting_is_not_ignored(make_test, message):
    with pytest.raises(WrongUsage, match=message):
        make_test().test_keeps_its_properties()


def test_an_attribute_with_a_settings_name_may_serve_another_purpose():
    class Counts(Quick):
        @invariant()
        def is_counting(self):
            assert self.never == 5

    test = on_instance(Counts, {"never": 5})
    test.test_keeps_its_properties()
    assert 2 == test.fuzzed["runs"]


def test_an_attribute_that_only_a_sibling_reads_is_allowed():
    class Base(Quick):
        losses = 5

    class Reads(Base):
        def setup_method(self):
            self.parameters = {"losses": self.losses}

    class Ignores(Base):
        pass

    Ignores().test_keeps_its_properties()


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("parameters", {"servers": 3}),
        ("parameters", "{'servers': N}"),
        ("mutant", "vote-twice"),
        ("servers", 5),
    ],
)
def test_a_colon_for_an_equals_sign_is_refused(name, value):
    with pytest.raises(WrongUsage, match=f"{name} .*has no effect"):
        in_base_class(Quick, {"__annotations__": {name: value}}).test_keeps_its_properties()


@pytest.mark.filterwarnings("error")
def test_type_annotations_are_allowed():
    annotations = {"parameters": dict[str, int], "mutant": type, "scenario": "str", "start_from": "Cluster"}
    in_base_class(Quick, {"__annotations__": annotations}).test_keeps_its_properties()


def test_a_subclass_may_give_an_annotated_setting_its_value():
    class Base(Quick):
        mutant: Program

    type("TestMine", (Base,), {"mutant": None})().test_keeps_its_properties()


@pytest.mark.parametrize(("base", "name"), [(Fuzz, "parameters"), (Fuzz, "weights"), (Program, "weights")])
def test_classes_do_not_share_a_default(base, name):
    changed = type("Changed", (base,), {})
    getattr(changed(), name)["crashes"] = 1
    assert getattr(type("Child", (changed,), {}), name) == {"crashes": 1}
    assert getattr(type("Other", (base,), {}), name) == {}


IN_PLACE = """
import pytest, seatrial
class Base(seatrial.Fuzz):
    parameters = {"servers": 2}
    never = []
class TestChanges(Base):
    @classmethod
    def setup_class(cls):
        cls.parameters["terms"] = 1
    @pytest.fixture(autouse=True, params=["cuts", "losses"])
    def fault(self, request):
        self.parameters[request.param] = 1
        return request.param
    def setup_method(self):
        self.never.append("crash")
    def test_keeps_its_properties(self, fault):
        assert (self.parameters, self.never) == ({"servers": 2, "terms": 1, fault: 1}, ["crash"])
class TestLater(Base):
    def test_keeps_its_properties(self):
        assert (self.parameters, self.never) == ({"servers": 2}, [])
"""


def test_a_change_in_place_ends_with_its_scope(run_pytest_here):
    assert "3 passed" in run_pytest_here(IN_PLACE)


# Hypothesis's private names


@pytest.mark.parametrize("base", [Quick, Program])
@pytest.mark.parametrize("marker", ["INVARIANT", "PRECONDITIONS", "RULE", "INITIALIZE_RULE"])
def test_a_renamed_marker_fails_the_test(base, marker, monkeypatch):
    monkeypatch.setattr(hypothesis.stateful, f"{marker}_MARKER", "renamed")
    with pytest.raises(WrongUsage, match=f"has changed hypothesis_stateful_{marker.lower()}.*pip install"):
        base().test_keeps_its_properties()


@pytest.mark.parametrize("name", ["SEED", "REPRODUCE_FAILURE", "IS_TEST", "CONTROL_MODULE"])
def test_every_other_private_name_is_probed(name, monkeypatch):
    monkeypatch.setattr(hypothesis_internals, name, "outdated")
    with pytest.raises(WrongUsage, match="has changed outdated, so"):
        hypothesis_internals.check_internals()


# Progress


def test_progress_waits_and_is_erased(monkeypatch):
    monkeypatch.setattr(progress, "monotonic", iter([0, 1, 3, 3.1]).__next__)
    written = []
    line = progress.ProgressLine(written.append)
    for text in ("early", "due", "too soon"):
        line.update(text)
    line.clear()
    assert written == ["\x1b7\x1b[K\x1b[?7l due, 3 s\x1b[?7h\x1b8", "\x1b[K"]


INTERRUPTED = """
from hypothesis import settings
from seatrial.testing import fuzz, progress

progress.DELAY = progress.INTERVAL = 0

def interrupt(text):
    progress.show_progress(text)
    if text.startswith("run 2 of"):
        raise KeyboardInterrupt

fuzz.show_progress = interrupt

class TestIt(fuzz.Fuzz):
    scenario = "raft"
    settings = settings(stateful_step_count=2)
"""


def test_a_terminal_shows_progress_and_statistics_after_an_interrupt(tmp_path):
    pty = pytest.importorskip("pty", reason="needs a pseudo-terminal")
    (tmp_path / "test_it.py").write_text(INTERRUPTED)
    reader, writer = pty.openpty()
    output = b""
    with subprocess.Popen(
        [sys.executable, "-m", "pytest"], stdout=writer, env=os.environ | {"TERM": "xterm"}
    ):
        os.close(writer)
        with suppress(OSError):  # how Linux reports the end
            while chunk := os.read(reader, 4096):
                output += chunk
    os.close(reader)
    assert b"\x1b[?7l run 2 of " in output
    assert re.search(rb"\nTest\w+ +2 ", output)
    assert b"KeyboardInterrupt" in output


FIXTURES = """
import pytest
from hypothesis import settings
from seatrial import Fuzz

class Base(Fuzz):
    scenario = "raft-election"
    settings = settings(max_examples=1, database=None, derandomize=True)

    def teardown_method(self):
        print(type(self).__name__, self.parameters)

class TestClass(Base):
    @pytest.fixture(scope="class", autouse=True, params=[{"losses": 1}, {"crashes": 1}])
    @classmethod
    def configure(cls, request):
        cls.parameters.update(request.param)

class Shared(Base):
    pass

@pytest.fixture(scope="module", params=[1, 2])
def crashes(request):
    Shared.parameters["crashes"] = request.param

@pytest.mark.usefixtures("crashes")
class TestModule(Shared):
    pass

class TestList(Base):
    def setup_method(self):
        self.mutant = ["vote-twice"]

class TestFixture(Base):
    @pytest.fixture
    def properties(self):
        return []
"""


def test_each_case_of_a_fixture_has_its_own_settings(run_pytest_here):
    output = run_pytest_here(FIXTURES, "-s", code=1)
    assert "TestClass {'crashes': 1}" in output
    assert "TestModule {'crashes': 2}" in output
    assert "the mutant is an instance of list" in output
    assert "TestFixture.properties is a fixture" in output


@pytest.mark.parametrize(
    ("members", "message"),
    [
        ({"weights": ["crash"]}, "use a dictionary from action kinds to numbers"),
        (
            {"mutant": pytest.fixture(lambda _: "vote-twice")},
            "mutant is a fixture, whose result the test does not get",
        ),
    ],
)
def test_a_setting_of_the_wrong_kind_is_refused(members, message):
    with pytest.raises(WrongUsage, match=message):
        in_base_class(Quick, members).test_keeps_its_properties()
