"""The cost of a story grows linearly. ``benchmarks/commands/story_growth.py`` measures the time."""

import cProfile
import json
from itertools import product

import pytest
from attrs import evolve

from seatrial import Cluster, WrongUsage, replay
from seatrial.checker.abridging import format_abridged, format_in_full
from seatrial.checker.citation import make_citation
from seatrial.checker.trace.file import load, serialize
from seatrial.model.raft.state import Committed, Durable, Entry, History, Server
from seatrial.properties.raft.safety import committed_on_majority, state_machine_safety

pytestmark = pytest.mark.slow


def story(requests):
    cluster = Cluster("raft")
    cluster.elect("n1")
    for _ in range(requests):
        cluster.request()
        cluster.settle()
    return cluster


def cost(requests):
    profile = cProfile.Profile()
    cluster = profile.runcall(story, requests)
    return sum(entry.callcount for entry in profile.getstats()), len(serialize(cluster.trace))


def test_calls_and_bytes_grow_linearly():
    story(1)  # imports the model
    for short, long in zip(cost(15), cost(60), strict=True):
        assert long < 5 * short


def test_abridged_and_full_files_are_cited_alike(tmp_path):
    file = tmp_path / "story.json"
    trace = story(20).save(file)
    text = file.read_text(encoding="utf-8")
    assert 5 == json.loads(text)["format_version"]
    citation = make_citation(load(file), file)

    full = serialize(replay(evolve(trace, abridged=False)).trace)
    assert "…" not in full
    file.write_text(full, encoding="utf-8")
    assert citation == make_citation(load(file), file)

    file.write_text(text.replace("(… 16 …)", "(… 61 …)"), encoding="utf-8")
    with pytest.raises(WrongUsage, match=r"changes: the file has .* 61 …"):
        make_citation(load(file), file)


@pytest.mark.parametrize("convert", [tuple, list, str])
def test_abridging_keeps_every_difference(convert):
    numbers = list(range(40))
    appended = format_abridged(convert(numbers), convert([*numbers, 99]))[1]
    assert appended.endswith("39, 99]")
    assert len(appended) < 30
    replaced = format_abridged(convert(numbers), convert([*range(20), 99, *range(21, 40)]))
    assert ("[0, (… 18 …), 19, 20, 21, (… 17 …), 39]", "[0, (… 18 …), 19, 99, 21, (… 17 …), 39]") == replaced
    short = convert(numbers[:15]), convert(numbers[:16])
    assert format_in_full(*short) == format_abridged(*short)


def test_prefix_shortcuts_agree_with_the_definitions():
    entries = Entry(1, "v1"), Entry(1, "v2")
    commits = [Committed(index, entry, 1) for index in (1, 2) for entry in entries]
    histories = [History(committed=items) for size in range(3) for items in product(commits, repeat=size)]
    for a, b in product(histories, repeat=2):
        agree = all(x.entry == y.entry for x in a.committed for y in b.committed if x.index == y.index)
        assert agree == (state_machine_safety.check(Server("n1", history=a), Server("n2", history=b)) is None)
    logs = [log for size in range(3) for log in product(entries, repeat=size)]
    for history, log in product(histories, logs):
        stored = all((item.index, item.entry) in enumerate(log, start=1) for item in history.committed)
        server = Server("n1", Durable(log=log), history=history)
        assert stored == (committed_on_majority.check((server,)) is None)
