"""The interactive playground: its JavaScript engine must agree with the Python model."""

import json
import os
import re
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
from prerequisites import required_program

from seatrial.checker.case import Case, make_case
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.trace.replay import replay
from seatrial.cli.main import main
from seatrial.cli.play import trace_from_link
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import no_failure
from seatrial.core.system import GlobalState
from seatrial.render.templating import read
from seatrial.teaching.play import LivePage, build_page_data, play_html, with_correct_variant
from seatrial.teaching.server import PageServer
from seatrial.teaching.transition_table import transition_table

WALK = """
const [address, steps, depth] = process.argv.slice(1);
const readAll = () => JSON.parse(require("fs").readFileSync(0, "utf8"));
let seed = 7;
const randomBelow = (limit) => { seed = (seed * 48271) % 2147483647; return seed % limit; };
const walk = async (model) => {
  const visited = [];
  let before = null;
  let state = model.start;
  for (let index = 0, length = 0; index < steps; index += 1) {
    await model.load([state]);
    const all = model.steps(state);
    const open = all.filter((item) => model.fetchStates || !item.exceeds);
    const chosen = open.length && length < depth ? open[randomBelow(open.length)] : null;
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
  const receive = ({ growths: deltas, texts }) => {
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


def random_walks(page: Any, address: str = "", steps: int = STEPS) -> Any:
    """Run the page's engine in Node.js. Return one random walk per model, the actions and the texts."""
    node = required_program("node", "apt-get install nodejs")
    program = [node, "-e", read("engine.js") + WALK, address, str(steps), str(DEPTH)]
    return json.loads(
        subprocess.run(program, input=json.dumps(page), capture_output=True, text=True, check=True).stdout
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scenario", "mutant", "parameters"),
    [
        ("raft", "vote-twice", {}),
        ("raft-faults", None, {}),
        ("seatrial.examples.work_queue:work_queue", None, {}),
    ],
)
def test_javascript_engine_matches_model(
    scenario: str, mutant: str | None, parameters: Mapping[str, int]
) -> None:
    """On random walks, the engine and the model agree on enabled actions and property results."""
    case = make_case(scenario, parameters, mutant)
    page = build_page_data(case)
    walks, actions, texts = random_walks(page)
    violations = 0
    for variant, walk, model_actions, model in zip(
        with_correct_variant(case), walks, actions, page["models"], strict=True
    ):
        table = transition_table(variant.system, variant.scenario.properties)
        assert table is not None
        bounds = table.bounds
        local_states, messages = table.locals, table.messages
        violations += assert_walk_matches_model(
            variant, walk, (model_actions, model, texts, bounds), (local_states, messages)
        )
    assert (violations > 0) == (mutant is not None), (
        "the walk finds a violation if and only if there is a mutant"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scenario", "mutant"),
    [
        ("raft", "vote-twice"),
        ("raft-split-votes", None),
        ("kubernetes-one-control-plane", None),
        ("seatrial.examples.work_queue:work_queue", None),
    ],
)
def test_served_engine_matches_model_beyond_bounds(scenario: str, mutant: str | None) -> None:
    """A served page fetches the transitions that it lacks from the server."""
    case = make_case(scenario, {}, mutant)
    page = LivePage(case)
    with PageServer(page.html, page.respond) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        walks, actions, texts = random_walks(page.data(), server.address, steps=100)
        server.shutdown()
    if ":" not in scenario:
        assert [text for text in texts if None in text] == []
    for variant, walk, model_actions, model, table in zip(
        with_correct_variant(case), walks, actions, page.data()["models"], page.tables, strict=True
    ):
        values = [local for _, local in table.local_numbers], [*table.message_numbers]
        assert_walk_matches_model(variant, walk, (model_actions, model, texts, table.bounds), values)
        assert any(step["exceeds"] for state in walk for step in state["all"]) or variant.system.quotient


def assert_walk_matches_model(case: Case, walk: list[Any], page: Any, values: Any) -> int:
    """Compare each state of a walk with the model, and return the number of violating states."""
    inspector = Inspector((*case.scenario.properties, no_failure))
    (actions, model, texts, bounds), (local_states, messages), system = page, values, case.system

    def decode_state(state: Any) -> GlobalState:
        return GlobalState(
            tuple(local_states[number] for number in state["locals"]),
            tuple(messages[number] for number in state["messages"]),
        )

    current, before, violations = system.initial(), None, 0
    for visit in walk:
        assert decode_state(visit["state"]) == current
        results = [*inspector.of_state(current), *(inspector.of_step(before, current) if before else ())]
        page_results = [
            (model["properties"][index]["name"], texts[text][0]) for index, text in visit["results"]
        ]
        assert {(result.prop.name, result.message) for result in results} == set(page_results)
        violations += any(result.is_violation for result in results)
        steps = [*system.actions(current)]
        expected = [
            (
                case.scenario.description.reword(str(action)),
                after,
                0 if system.quotient else sum(bounds[name] for name in {*exceeds}),
            )
            for action, after, exceeds in steps
        ]
        assert expected == [
            (texts[actions[step["action"]]["description"]][0], decode_state(step), step["exceeds"])
            for step in visit["all"]
        ]
        chosen = visit["chosen"]
        before, current = (current, steps[chosen][1]) if chosen >= 0 else (None, system.initial())
    return violations


@pytest.mark.slow
def test_all_model_text_is_translated() -> None:
    page = build_page_data(make_case("raft", {}, "vote-twice"))
    assert [text for text in page["texts"] if None in text] == []


@pytest.mark.slow
def test_play_command_writes_small_self_contained_page(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit) as exit_info:
        main(["play", "raft", "--mutant", "vote-twice", "-o", str(tmp_path / "page.html")])
    assert (exit_info.value.code or 0, capsys.readouterr().out) == (
        0,
        f"Wrote the page to {tmp_path / 'page.html'}\n",
    )
    page = (tmp_path / "page.html").read_text("utf-8")
    assert len(page) < 250_000
    assert re.findall(r"https?://(?!www.w3.org/2000/svg)|\bsrc=|<link", page) == []


@pytest.mark.parametrize(
    ("scenario", "parameters", "message"),
    [
        ("raft", {"servers": 5, "in-flight": None}, "more than 1,000 states"),
        ("raft-split-votes", {}, "its counters are unbounded"),
    ],
)
def test_oversized_or_infinite_model_is_rejected(
    scenario: str, parameters: dict[str, int | None], message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("seatrial.teaching.transition_table.MAX_REACTIONS", 1_000)
    with pytest.raises(WrongUsage, match=rf"{scenario} does not fit in a file: .*{message}.* [Oo]mit -o"):
        play_html(make_case(scenario, parameters), max_states=1_000)


def test_server_validates_path_host_and_body() -> None:

    def answer(request: Any) -> Any:
        if request == "wrong":
            raise WrongUsage("usage error")
        return {"echo": request["states"]}

    with PageServer(lambda: "the page", answer) as server:
        Thread(target=server.serve_forever, daemon=True).start()

        def send(body: str | None = None, path: str = server.path, **headers: str) -> tuple[int, str]:
            connection = HTTPConnection(server.host)
            connection.request("GET" if body is None else "POST", path, body, headers)
            response = connection.getresponse()
            return response.status, response.read().decode()

        assert send() == (200, "the page")
        assert send('{"states": 3}') == (200, '{"echo": 3}')
        assert send('"wrong"') == (409, "usage error")
        assert {send("{}")[0], send("no JSON")[0]} == {400}
        server.add_page("story", str, answer)
        for path in server.responders:
            assert {send("[" * 200_000, path)[0], send('{"states":' * 200_000, path)[0]} == {400}
        assert {send(path="/")[0], send("{}", path="/")[0], send(Host="elsewhere.example")[0]} == {404}
        assert 403 == send('{"states": 3}', Origin="https://elsewhere.example")[0]
        assert 200 == send('{"states": 3}', Origin=f"http://{server.host}")[0]
        server.shutdown()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("args", "fragment"),
    [
        ("play raft-split-votes", ""),
        (f"replay {ROOT / 'seatrial/traces/zoo/vote-twice.json'} --play", "#0/0.0.1.4.1.1"),
    ],
)
def test_ctrl_c_stops_server_with_exit_code_zero(args: str, fragment: str) -> None:
    program = [sys.executable, "-m", "seatrial", *args.split()]
    env = os.environ | {"BROWSER": "true"}
    with subprocess.Popen(
        program,
        stdout=subprocess.PIPE,
        text=True,
        env=env,
        # Background jobs inherit an ignored SIGINT from the shell.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509  # no threads yet
    ) as process:
        assert process.stdout is not None
        address = process.stdout.readline().split()[-1]
        assert address.endswith(f"/{fragment}")
        assert "Ctrl-C" in process.stdout.readline()
        with urlopen(address) as page:  # noqa: S310  # a loopback address
            assert b"data-live" in page.read()
        process.send_signal(signal.SIGINT)
        try:
            assert process.wait() == 0
        finally:
            process.kill()


def test_playground_link_converts_to_replayable_trace(tmp_path: Path) -> None:
    """The sixth step elects a second leader. After five steps, only the double vote has happened."""
    case = make_case("raft", {}, "vote-twice")
    trace = trace_from_link("file:///page.html#0/0.0.1.4.1.1", case)
    assert (trace.property, trace.finding) == ("election-safety", "n1 and n3 were both elected in term 1")
    assert replay(trace).finding == trace.finding
    assert trace_from_link("#0/0.0.1.4.1", case).property == "one-vote-per-term"
    with pytest.raises(WrongUsage, match="Was the page made with --mutant"):
        trace_from_link("#0/0", make_case("raft", {}))


@pytest.mark.parametrize(
    ("link", "message"),
    [
        ("page.html", "Copy the link from the play page"),
        ("#0/0.z", "step 2 is not possible"),
        ("#0/0.2", "step 2 exceeds the bound on terms"),
        ("#1/0", "the last step must violate a property"),
    ],
)
def test_invalid_playground_link_is_rejected(link: str, message: str) -> None:
    with pytest.raises(WrongUsage, match=f"invalid --run: .*{message}"):
        trace_from_link(link, make_case("raft", {}, "vote-twice"))
