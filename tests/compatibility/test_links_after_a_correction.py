"""Released links give the same traces after the next correction of a rule, or of the order of ``settle``.

The fixture `corrected` changes the classes themselves, as a later release would. The fixture `registered`
then keeps the old behaviour in the way that ``docs/development/releasing.md`` describes.
"""

import json
from copy import copy
from pathlib import Path

import pytest
from attrs import evolve
from console import assert_usage_error, run_in_process
from seatrial import replay
from seatrial.checker.trace.link import decode_link
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole import servers
from seatrial.model.kubernetes.whole.events import IfPossible
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server
from seatrial.model.raft.variants.membership import Membership
from seatrial.scenarios.kubernetes.whole.scripting.routine import WholeRoutine
from seatrial.stored.corrections import CORRECTIONS, MODEL_OF_UNNUMBERED_LINKS, current_model
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.setup import Setup
from seatrial.teaching.story_page import LiveStory

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
CITED = json.loads((HERE / "0.7.0" / "links.json").read_text(encoding="utf-8"))
PLAYED = json.loads((HERE / "0.7.0" / "played-links.json").read_text(encoding="utf-8"))

ONLY_SETTLE_DIFFERS = "ST-4BM6YQSGV3"
PODS_SHARE_A_NODE = "ST-Y4I5EC6RYS"
MEMBER_IS_PROMOTED = "ST-FJPOGMJ3AQ"
WORKER_CRASHES = "ST-ZQ2FGHWOFM"

RELEASED_FITS = WholeCluster.fits
RELEASED_CONFIGURATION = Membership.configuration
RELEASED_CLIENTS = WholeRoutine._clients


@pytest.fixture
def corrected(monkeypatch):
    """Pods go only to empty nodes, only committed configurations count, and clients settle in reverse."""

    def fits(self, node, bound):
        return bound == 0 and RELEASED_FITS(self, node, bound)

    def configuration(self, log, commit_index):
        return RELEASED_CONFIGURATION(self, log[:commit_index], commit_index)

    monkeypatch.setattr(WholeCluster, "fits", fits)
    monkeypatch.setattr(Membership, "configuration", configuration)
    monkeypatch.setattr(WholeRoutine, "_clients", lambda self: reversed([*RELEASED_CLIENTS(self)]))


def overriding(base, **members):
    return type(base.__name__, (base,), {"__slots__": (), **members})


def with_rules(scenario, **rules):
    def build(values, protocol=None):
        return scenario.build(values, overriding(protocol or scenario.protocol, **rules))

    return evolve(scenario, build=build)


def with_released_etcd(scenario):
    """A whole cluster's protocol has only the rules of Kubernetes, so its Raft servers need their own."""

    def build(values, protocol=None):
        system = scenario.build(values, protocol)
        store = next(local for local in system.initial_locals if isinstance(local, ReplicatedStore))
        group = servers.Group(store.hosts, store.founders)
        today = group.rules()
        released = overriding(type(today), configuration=RELEASED_CONFIGURATION)
        rules = released(today.servers, servers.MAX_ENTRIES)

        def react(process, local, event):
            if isinstance(local, Server) and not isinstance(event, IfPossible | None):
                return servers.react(group, rules, local, event)
            return system.react(process, local, event)

        return evolve(system, react=react)

    return evolve(scenario, build=build)


def undo_correction(scenario):
    if issubclass(scenario.protocol, Membership):
        return with_rules(scenario, configuration=RELEASED_CONFIGURATION)
    if not issubclass(scenario.protocol, WholeCluster):
        return None
    description = copy(scenario.description)
    description.cluster_verbs = overriding(description.cluster_verbs, _clients=RELEASED_CLIENTS)
    return evolve(with_released_etcd(with_rules(scenario, fits=RELEASED_FITS)), description=description)


@pytest.fixture
def registered(corrected):
    CORRECTIONS.append(undo_correction)
    yield
    CORRECTIONS.remove(undo_correction)


def request_for(link):
    """Return the request that the cluster's page makes for the last state of a released link with moves."""
    fields = {"story": link.removeprefix("#story/")} if link.startswith("#story/") else decode_link(link)
    moves = fields.pop("story").split("/")
    return {**fields, "step": int(fields.get("step", 0)), "moves": moves, "model": MODEL_OF_UNNUMBERED_LINKS}


def saved_id(page, request):
    return json.loads(page.respond({**request, "wants": "trace"})["trace"])["id"]


@pytest.mark.parametrize("identifier", [ONLY_SETTLE_DIFFERS, PODS_SHARE_A_NODE])
def test_a_cited_link_is_refused_unless_the_correction_is_registered(identifier, corrected, capsys):
    assert_usage_error(run_in_process(capsys, "replay", CITED[identifier]), "another version of the model")


def test_an_earlier_model_keeps_its_own_rule_for_the_configuration(corrected):
    assert MEMBER_IS_PROMOTED == replay(CITED[MEMBER_IS_PROMOTED]).trace.id


@pytest.mark.parametrize(
    ("identifier", "needs_old_rules"),
    [(ONLY_SETTLE_DIFFERS, False), (PODS_SHARE_A_NODE, True), (MEMBER_IS_PROMOTED, True)],
)
def test_a_cited_link_replays_with_its_id(identifier, needs_old_rules, registered, capsys):
    report = run_in_process(capsys, "replay", CITED[identifier], "--format", "json").json
    assert (identifier, needs_old_rules) == (report["id"], "older_model" in report)


@pytest.mark.deep
@pytest.mark.parametrize("identifier", CITED)
def test_every_cited_link_replays_with_its_id(identifier, registered):
    assert identifier == replay(CITED[identifier]).trace.id


def test_the_clusters_page_plays_a_cited_link_and_the_viewer_takes_over(registered):
    page = LiveStory.of("kubernetes-stacked")
    request = {"trace": decode_link(CITED[PODS_SHARE_A_NODE])["trace"], "moves": []}
    about = page.respond({**request, "wants": "scene"})["about"]
    assert current_model() - 1 == about["model"]
    request["step"] = about["stops"][-1]
    assert PODS_SHARE_A_NODE == saved_id(page, request)
    continued = page.respond({**request, "moves": ["crash:w1", "settle"], "wants": "trace"})
    assert replay(json.loads(continued["trace"])).is_earlier_model


def test_the_running_raft_plays_a_cited_link(registered):
    page = RunningPage(Setup({"servers": 5}))
    opened = page.respond({"wants": "open", "link": CITED[MEMBER_IS_PROMOTED]})
    end = opened["script"]["steps"] * opened["script"]["stepTime"]
    saved = page.respond({"wants": "trace", "run": opened["run"], "time": end})
    assert f"{MEMBER_IS_PROMOTED}.json" == saved["name"]


def test_the_running_raft_repeats_a_run_on_the_rules_that_it_had(monkeypatch):
    def saved(link):
        page = RunningPage(Setup({"servers": 3}))
        opened = page.respond({"wants": "open", "link": link})
        return opened["link"], page.respond({"wants": "trace", "run": opened["run"], "time": 1_000_000})[
            "name"
        ]

    link, name = saved("#v1/seed=2")
    released = Raft.vote_quorum
    monkeypatch.setattr(Raft, "vote_quorum", lambda self: len(self.servers))
    CORRECTIONS.append(lambda scenario: with_rules(scenario, vote_quorum=released))
    try:
        new_link, new_name = saved("#v1/seed=2")
        assert name != new_name
        assert [name, new_name] == [saved(link)[1], saved(new_link)[1]]
    finally:
        CORRECTIONS.pop()


@pytest.mark.parametrize("identifier", PLAYED)
def test_the_clusters_page_repeats_the_moves_of_a_link(identifier, registered):
    assert identifier == saved_id(LiveStory.of("kubernetes-stacked"), request_for(PLAYED[identifier]))


def test_the_same_moves_give_another_trace_on_the_corrected_model(registered):
    request = {**request_for(PLAYED[WORKER_CRASHES]), "model": None}
    assert WORKER_CRASHES != saved_id(LiveStory.of("kubernetes-stacked"), request)


@pytest.mark.parametrize(
    "link",
    [
        "#story/crash:w1/settle/create_pod/settle",
        PLAYED[WORKER_CRASHES],
        "#v3/check=32572e8e/model=1/story=crash:w1%2Fsettle%2Fcreate_pod%2Fsettle",
    ],
    ids=["without a version", "version 2", "version 3"],
)
def test_play_repeats_the_moves_of_a_link(link, registered, capsys):
    result = run_in_process(capsys, "play", "kubernetes-stacked", "--control-planes", 1, "--run", link)
    assert WORKER_CRASHES == result.json["id"]


def test_a_trace_of_release_0_6_goes_back_through_both_corrections(registered):
    replayed = replay(HERE / "combined-faults" / "restarted-kubelet.json")
    assert (True, 0) == (replayed.is_earlier_model, replayed.model_number)
