"""The page to play with: its engine is the model, and what it says is said in both languages."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Mapping
from http.client import HTTPConnection
from pathlib import Path
from threading import Thread
from typing import Any
from urllib.request import urlopen

import pytest
from console import ROOT

from seatrial.checker.case import Case, make_case
from seatrial.checker.cli.main import main
from seatrial.checker.cli.play import trace_at
from seatrial.checker.cli.server import PageServer
from seatrial.checker.render.html.page import read
from seatrial.checker.render.html.play import LivePage, cases_of, play_html, playable
from seatrial.checker.search.compiled.transitions import transition_table
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import no_failure
from seatrial.core.system import World

WALK = """
const [address, steps, depth] = process.argv.slice(1);
const readAll = () => JSON.parse(require("fs").readFileSync(0, "utf8"));
let seed = 7;
const below = (limit) => { seed = (seed * 48271) % 2147483647; return seed % limit; };
const walk = async (model) => {
  const visited = [];
  let before = null;
  let state = model.start;
  for (let at = 0, length = 0; at < steps; at += 1) {
    await model.load([state]);
    const all = model.steps(state);
    const open = all.filter((item) => model.fetchStates || !item.exceeds);
    const chosen = open.length && length < depth ? open[below(open.length)] : null;
    visited.push({ state, all, results: model.evaluate(state, before), chosen: all.indexOf(chosen) });
    before = chosen && state;
    state = chosen || model.start;
    length = chosen ? length + 1 : 0;
  }
  return visited;
};
(async () => {
  const page = readAll();
  let deltaCount = 0;
  const receive = ({ deltas, texts }) => {
    deltaCount += deltas.length;
    deltas.forEach(([model, delta]) => models[model].applyDelta(delta));
    return texts;
  };
  const fetchStates = async (model, states) => {
    const wanted = states.map((item) => [item.locals, item.messages]);
    const request = { model: models.indexOf(model), states: wanted, has: [deltaCount, page.texts.length] };
    const response = await fetch(address, { method: "POST", body: JSON.stringify(request) });
    page.texts.push(...receive(await response.json()));
  };
  const models = page.models.map((model) => new Model(model, address ? fetchStates : null));
  receive(page);
  const walks = [];
  for (const model of models) walks.push(await walk(model));
  process.stdout.write(JSON.stringify([walks, models.map(({ actions }) => actions), page.texts]));
})();
"""

STEPS, DEPTH = 700, 40

needs_node = pytest.mark.skipif(
    shutil.which("node") is None, reason="there is no node: apt-get install nodejs"
)


def walks(page: Any, address: str = "", steps: int = STEPS) -> Any:
    """Return random walks in the engine of a page, one a model; then its actions, and its texts."""
    node = shutil.which("node")
    assert node is not None
    program = [node, "-e", read("engine.js") + WALK, address, str(steps), str(DEPTH)]
    return json.loads(
        subprocess.run(program, input=json.dumps(page), capture_output=True, text=True, check=True).stdout
    )


@needs_node
@pytest.mark.parametrize(
    ("scenario", "mutant", "given"),
    [
        ("raft", "vote-twice", {}),
        ("raft-faults", None, {}),
        ("seatrial.examples.work_queue:work_queue", None, {}),
    ],
)
def test_engine_is_the_model(scenario: str, mutant: str | None, given: Mapping[str, int]) -> None:
    """Random walks in the page's engine: everywhere the same is possible as in the model, and said of it."""
    case = make_case(scenario, given, mutant)
    page = playable(case)
    told, actions, texts = walks(page)
    violations = 0
    for one, walk, shown, model in zip(cases_of(case), told, actions, page["models"], strict=True):
        table = transition_table(one.system, one.scenario.properties)
        assert table is not None
        bounds = table.bounds
        local_states, messages = table.locals, table.messages
        violations += walked_the_same(one, walk, (shown, model, texts, bounds), (local_states, messages))
    assert (violations > 0) == (mutant is not None), "a mistake is met on the way, and only with a mutant"


@needs_node
@pytest.mark.parametrize(
    ("scenario", "mutant"),
    [
        ("raft", "vote-twice"),
        ("raft-split-votes", None),
        ("kubernetes-writes", None),
        ("kubernetes-one-control-plane", None),
        ("seatrial.examples.work_queue:work_queue", None),
    ],
)
def test_a_served_page_is_the_model(scenario: str, mutant: str | None) -> None:
    """The same, beyond every bound: what the page lacks it asks of the program, and then has it."""
    case = make_case(scenario, {}, mutant)
    page = LivePage(case)
    with PageServer(page.html, page.answer) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        told, actions, texts = walks(page.data(), server.address, steps=100)
        server.shutdown()
    if ":" not in scenario:
        assert [text for text in texts if None in text] == []
    for one, walk, shown, model, table in zip(
        cases_of(case), told, actions, page.data()["models"], page.tables, strict=True
    ):
        values = [local for _, local in table.local_numbers], [*table.message_numbers]
        walked_the_same(one, walk, (shown, model, texts, table.bounds), values)
        assert any(step["exceeds"] for state in walk for step in state["all"]) or one.system.quotient


def walked_the_same(case: Case, told: list[Any], page: Any, values: Any) -> int:
    """Compare each state of a walk with the model; return in how many something is violated."""
    inspector = Inspector((*case.scenario.properties, no_failure))
    (actions, model, texts, bounds), (local_states, messages), system = page, values, case.system

    def world_of(state: Any) -> World:
        return World(
            tuple(local_states[number] for number in state["locals"]),
            tuple(messages[number] for number in state["messages"]),
        )

    world, before, violations = system.initial(), None, 0
    for one in told:
        assert world_of(one["state"]) == world
        said = [*inspector.of_world(world), *(inspector.of_step(before, world) if before else ())]
        findings = [(model["properties"][place]["name"], texts[text][0]) for place, text in one["results"]]
        assert {(found.stated.name, found.finding) for found in said} == set(findings)
        violations += any(found.is_violation for found in said)
        steps = [*system.actions(world)]
        expected = [
            (str(action), after, 0 if system.quotient else sum(bounds[name] for name in {*exceeds}))
            for action, after, exceeds in steps
        ]
        assert expected == [
            (texts[actions[step["action"]]["description"]][0], world_of(step), step["exceeds"])
            for step in one["all"]
        ]
        chosen = one["chosen"]
        before, world = (world, steps[chosen][1]) if chosen >= 0 else (None, system.initial())
    return violations


def test_everything_is_said_in_chinese() -> None:
    """A page has no text of the model that is English only."""
    page = playable(make_case("raft", {}, "vote-twice"))
    assert [text for text in page["texts"] if None in text] == []


def test_command(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """The page is one file that needs no other, and small."""
    with pytest.raises(SystemExit) as ended:
        main(["play", "raft", "--mutant", "vote-twice", "-o", str(tmp_path / "page.html")])
    assert (ended.value.code or 0, capsys.readouterr().out) == (0, f"The page: {tmp_path / 'page.html'}\n")
    page = (tmp_path / "page.html").read_text("utf-8")
    assert len(page) < 120_000
    assert re.findall(r"https?://(?!www.w3.org/2000/svg)|\bsrc=|<link", page) == []


@pytest.mark.parametrize(
    ("scenario", "given", "why"),
    [
        ("raft", {"servers": 5, "in-flight": None}, "more than 1,000 states"),
        ("raft-split-votes", {}, "grow without end"),
    ],
)
def test_what_cannot_be_played(
    scenario: str, given: dict[str, int | None], why: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """What is too large, or has no end, is refused in a sentence that says what would help."""
    monkeypatch.setattr("seatrial.checker.search.compiled.transitions.MOST_ASKED", 1_000)
    with pytest.raises(WrongUsage, match=rf"{scenario} does not fit a file: .*{why}.* \(expected"):
        play_html(make_case(scenario, given), most=1_000)


def test_who_is_served() -> None:
    """Only who knows the address is served, by the machine's own name; what cannot be asked is told."""

    def answer(asked: Any) -> Any:
        if asked == "wrong":
            raise WrongUsage("one sentence")
        return {"asked": asked["states"]}

    with PageServer(lambda: "the page", answer) as server:
        Thread(target=server.serve_forever, daemon=True).start()

        def ask(body: str | None = None, path: str = server.path, **headers: str) -> tuple[int, str]:
            there = HTTPConnection(server.host)
            there.request("GET" if body is None else "POST", path, body, headers)
            answered = there.getresponse()
            return answered.status, answered.read().decode()

        assert ask() == (200, "the page")
        assert ask('{"states": 3}') == (200, '{"asked": 3}')
        assert ask('"wrong"') == (409, "one sentence")
        assert {ask("{}")[0], ask("no JSON")[0]} == {400}
        assert {ask(path="/")[0], ask("{}", path="/")[0], ask(Host="elsewhere.example")[0]} == {404}
        server.shutdown()


@pytest.mark.parametrize(
    ("words", "run"),
    [
        ("play raft-split-votes", ""),
        (f"replay {ROOT / 'traces/zoo/vote-twice.json'} --play", "#0/0.0.1.4.1.1"),
    ],
)
def test_ctrl_c_ends_the_program(words: str, run: str) -> None:
    """The page is served until the program is interrupted, which then ends as after any success."""
    program = [sys.executable, "-m", "seatrial", *words.split()]
    quiet = os.environ | {"BROWSER": "true"}
    with subprocess.Popen(
        program,
        stdout=subprocess.PIPE,
        text=True,
        env=quiet,
        # A shell that starts tests in the background lets them ignore it.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509  # no threads yet
    ) as served:
        assert served.stdout is not None
        address = served.stdout.readline().split()[-1]
        assert address.endswith(f"/{run}")
        assert "Ctrl-C" in served.stdout.readline()
        with urlopen(address) as page:  # noqa: S310  # the address of this machine
            assert b"data-live" in page.read()
        served.send_signal(signal.SIGINT)
        try:
            assert served.wait() == 0
        finally:
            served.kill()


def test_a_link_becomes_a_trace(tmp_path: Path) -> None:
    """What a reader found on the page replays: the sixth step makes two leaders, and the fifth does not."""
    case = make_case("raft", {}, "vote-twice")
    trace = trace_at("file:///page.html#0/0.0.1.4.1.1", case)
    assert (trace.property, trace.finding) == ("election-safety", "n1 and n3 were both elected in term 1")
    assert replay(trace).finding == trace.finding
    assert trace_at("#0/0.0.1.4.1", case).property == "one-vote-per-term"
    with pytest.raises(WrongUsage, match="was the page made with --mutant"):
        trace_at("#0/0", make_case("raft", {}))


@pytest.mark.parametrize(
    ("link", "why"),
    [
        ("page.html", "expected the address"),
        ("#0/0.z", "step 2 is not possible"),
        ("#0/0.2", "step 2 exceeds the bound on terms"),
        ("#1/0", "nothing is violated"),
    ],
)
def test_links_that_lead_nowhere(link: str, why: str) -> None:
    """A link that shows nothing is refused in a sentence."""
    with pytest.raises(WrongUsage, match=f"invalid --run: .*{why}"):
        trace_at(link, make_case("raft", {}, "vote-twice"))
