"""A pytest plugin that records in ``costs.json`` which tests are slow. See ``tests/README.md``."""

import json
from collections import Counter, defaultdict
from hashlib import sha256
from statistics import mean
from time import perf_counter

import pytest

FILE = "tests/support/costs.json"

QUICK_SECONDS = 0.02
"""A test whose cases cost more on average is `slow`, except for those that are marked `quick`."""

CHEAP_SECONDS = 0.15
"""If they cost more than this, each case is in only one of the samples."""


class Costs:
    """For each test file, its slow tests, and the digest that it had when all its tests passed."""

    def __init__(self, root):
        self._root = root
        self._path = root / FILE
        self._files = json.loads(self._path.read_bytes()) if self._path.exists() else {}

    def is_slow(self, item):
        """Return whether a case's test is recorded as slow. A new test is not, so that it always runs."""
        return self._is_listed(item, "cheap") or self.is_expensive(item)

    def is_expensive(self, item):
        return self._is_listed(item, "expensive")

    def has_changed(self, file):
        return self._files.get(file, {}).get("digest") != self._digest(file)

    def record(self, file, seconds):
        """Sort the tests of a file by the mean of their cases, given the seconds of each case."""
        costs = defaultdict(list)
        for case, cost in seconds.items():
            costs[without_parameters(case)].append(cost)
        means = {test: mean(costs[test]) for test in sorted(costs)}
        self._files[file] = {
            "digest": self._digest(file),
            "cheap": [test for test, cost in means.items() if QUICK_SECONDS < cost <= CHEAP_SECONDS],
            "expensive": [test for test, cost in means.items() if cost > CHEAP_SECONDS],
        }

    def save(self):
        files = {file: entry for file, entry in self._files.items() if (self._root / file).exists()}
        self._path.write_text(json.dumps(files, indent=0, sort_keys=True) + "\n", encoding="utf-8")

    def _is_listed(self, item, kind):
        return without_parameters(name_of(item)) in self._files.get(file_of(item), {}).get(kind, ())

    def _digest(self, file):
        return sha256((self._root / file).read_text(encoding="utf-8").encode()).hexdigest()[:12]


def file_of(item):
    return item.nodeid.partition("::")[0]


def name_of(item):
    """Return the name of a case within its file, without the group that pytest-xdist appends to its id."""
    return "::".join(node.name for node in item.listchain() if "::" in node.nodeid)


def without_parameters(case):
    return case.partition("[")[0]


def pytest_addoption(parser):
    parser.addoption(
        "--record-costs", action="store_true", help="measure the named test files, or else the changed ones"
    )


def pytest_configure(config):
    if not config.getoption("record_costs"):
        return
    selects_cases = any(
        config.getoption(name, None) for name in ("keyword", "markexpr", "deselect", "lf", "setuponly")
    )
    if selects_cases or config.getoption("sample") is not None or any("::" in path for path in config.args):
        raise pytest.UsageError("--record-costs measures whole files; select only files or directories")
    config.pluginmanager.register(Stopwatch())
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(Recorder())


class Stopwatch:
    """Adds to each report the time that it has spent on fixtures which several cases share."""

    def __init__(self):
        self._shared = Counter()

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef):
        start = perf_counter()
        result = yield
        if fixturedef.scope != "function":
            self._shared[fixturedef.argname] += perf_counter() - start
        return result

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item):
        report = yield
        report.case = name_of(item)
        report.fixtures = [*getattr(item, "fixturenames", ()), *self._shared]
        report.shared = dict(self._shared)
        self._shared.clear()
        return report


class Recorder:
    """Saves the costs of each file in which nothing has failed."""

    def __init__(self):
        self._reports = defaultdict(list)

    def pytest_runtest_logreport(self, report):
        self._reports[file_of(report)].append(report)

    def pytest_sessionfinish(self, session, exitstatus):
        if exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:  # no file has changed
            session.exitstatus = pytest.ExitCode.OK
        if session.shouldfail or session.exitstatus not in {pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED}:
            return
        costs = Costs(session.config.rootpath)
        for file, reports in self._reports.items():
            if not any(report.failed for report in reports):
                costs.record(file, seconds_by_case(reports))
        costs.save()


def seconds_by_case(reports):
    """Add up the reports of one file. The cost of a shared fixture is divided among the cases that use it."""
    seconds = Counter()
    for report in reports:
        seconds[report.case] += report.duration
        for fixture, cost in report.shared.items():
            seconds[report.case] -= cost
            users = {other.case for other in reports if fixture in other.fixtures}
            for user in users:
                seconds[user] += cost / len(users)
    return seconds
