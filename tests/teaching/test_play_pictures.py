"""The play page's links and cluster pictures."""

import json
import random
import re
import subprocess
from threading import Thread
from xml.etree.ElementTree import fromstring

import pytest
from browser_tabs import BROWSER
from numpy import base_repr
from picture_files import picture_svg
from prerequisites import required_program

from seatrial.checker.case import make_case
from seatrial.render.templating import read
from seatrial.teaching.play import LivePage, build_page_data, play_html
from seatrial.teaching.server import PageServer

NO_QUORUM = ("kubernetes-topology", {"dead": "cp1,cp2"})
NO_PICTURES = "too many states to include their pictures"

FOLLOW = """
const [page, runs] = JSON.parse(require("fs").readFileSync(0, "utf8"));
const model = new Model(page.models[0]);
page.growths.forEach(([, delta]) => model.applyDelta(delta));
const network = new Network(model);
const names = (lists) => lists.map((list) => list.map((process) => model.processes[process][0]));
process.stdout.write(JSON.stringify(runs.map((run) => {
  const state = run.reduce((current, index) => model.steps(current)[index], model.start);
  const picture = model.pictures && lookUpPicture(model.pictures, state);
  return { cuts: names(network.cuts(state)).sort(), groups: names(network.groups(state)), picture };
})));
"""


def follow(case, runs):
    """Return the cuts, groups and picture that a static page computes at the end of each run."""
    node = required_program("node", "apt-get install nodejs")
    program = [node, "-e", "".join(map(read, ("engine.js", "network.js", "pictures.js"))) + FOLLOW]
    page = json.dumps([build_page_data(case), runs])
    return json.loads(subprocess.run(program, input=page, capture_output=True, text=True, check=True).stdout)


def random_runs(case, count=40):
    """Return seeded runs within the bounds, as indices among the enabled actions, and their last states."""
    generator, runs, states = random.Random(1), [], []  # noqa: S311  # not cryptographic
    for length in range(count):
        run, state = [], case.system.initial()
        for _ in range(length):
            steps = [(index, step[1]) for index, step in enumerate(case.system.actions(state)) if not step[2]]
            if steps:
                index, state = generator.choice(steps)
                run.append(index)
        runs.append(run)
        states.append(state)
    return runs, states


def texts_of(svg):
    """Return the labels of a picture, with their colours."""
    return [(item.text, item.get("fill")) for item in fromstring(svg).findall(".//{*}text")]  # noqa: S314  # our own output


def run_of(case, *texts):
    """Return the run whose steps contain these texts."""
    run, state = [], case.system.initial()
    for text in texts:
        steps = enumerate(case.system.actions(state))
        index, state = next((index, step[1]) for index, step in steps if text in str(step[0]))
        run.append(index)
    return run


@pytest.fixture
def visit(tmp_path):
    """Return a function that gives the body of a page, without scripts, after Chromium has replayed a run."""
    browser = BROWSER or required_program("chromium", "apt-get install chromium, or set SEATRIAL_BROWSER")

    def load(url, run):
        options = ["--headless", "--no-sandbox", "--disable-background-networking", "--dump-dom"]
        options += [f"--user-data-dir={tmp_path / 'profile'}", "--virtual-time-budget=60000"]
        link = f"{url}#0/{'.'.join(base_repr(index, 36).lower() for index in run)}"
        result = subprocess.run([browser, *options, link], capture_output=True, text=True, check=True)
        return result.stdout.partition("<main>")[2].partition("</main>")[0]

    def visit(page, run=()):
        if isinstance(page, str):
            (tmp_path / "page.html").write_text(page, encoding="utf-8")
            return load((tmp_path / "page.html").as_uri(), run)
        with PageServer(lambda: page.html("en"), page.respond) as server:
            Thread(target=server.serve_forever, daemon=True).start()
            body = load(server.address, run)
            server.shutdown()
        return body

    return visit


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scenario", "parameters"),
    [
        ("kubernetes-topology", {"members": 3, "dead": "cp1,db1"}),
        ("kubernetes-balancer", {}),
        ("kubernetes-one-control-plane", {"revisions": 3}),
    ],
)
def test_static_page_has_the_picture_of_each_state(scenario, parameters):
    case = make_case(scenario, parameters)
    runs, states = random_runs(case)
    pictures = [case.scenario.description.picture(state.locals) for state in states]
    assert len(set(pictures)) > 2
    expected = [
        [texts_of(picture_svg(picture, None, language, has_legend=True)) for language in ("en", "zh-TW")]
        for picture in pictures
    ]
    assert expected == [[*map(texts_of, found["picture"])] for found in follow(case, runs)]


def test_served_page_draws_initial_faults():
    page = LivePage(make_case(*NO_QUORUM))
    english, chinese = page.respond({"model": 0, "picture": page.data()["models"][0]["first"]})["picture"]
    assert english.count(">DOWN<") == 2
    assert "1 of 3 up, quorum 2" in english
    assert texts_of(english) != texts_of(chinese)


@pytest.mark.slow
def test_page_agrees_with_model_on_cuts_and_partitions():
    case = make_case("raft-partition", {"cuts": 2, "terms": 1, "requests": 0, "entries": 0})
    runs, states = random_runs(case)
    expected = [sorted(map(sorted, case.scenario.description.cuts(state.locals))) for state in states]
    assert any(expected)
    cuts = ("n1 and n2 is cut", "n2 and n3 is cut")
    *found, one, two = follow(case, [*runs, run_of(case, cuts[0]), run_of(case, *cuts)])
    assert expected == [item["cuts"] for item in found]
    assert ([["n1", "n2", "n3"]], [["n1", "n3"], ["n2"]]) == (one["groups"], two["groups"])


@pytest.mark.slow
@pytest.mark.parametrize(("servers", "others"), [(3, "n2, n3"), (4, "n2, n3, n4")])
def test_partition_and_crash_are_drawn(visit, servers, others):
    """Three servers form a triangle of cards, and any other number has a separate diagram of its links."""
    case = make_case("raft-partition", {"servers": servers, "crashes": 1})
    cuts = [f"n1 and {peer} is cut" for peer in others.split(", ")]
    body = visit(LivePage(case), run_of(case, "n2 and n3 is cut", "n2 and n3 is healed", *cuts, "n3 crashes"))
    stage, _, timeline = body.partition('id="past"')
    assert f"Partition: {{n1}} | {{{others}}}" in stage
    assert len(cuts) == stage.count('severed"')
    assert ["n3"] == re.findall(r'class="[^"]*\bdown[^>]*><(?:h2|th)[^>]*>(\w+)', stage)
    assert re.search('title="the link between n2 and n3 is cut"[^>]*>(cut )?n2\u2013n3<', stage)
    assert ["cut", "heal", *["cut"] * len(cuts)] == re.findall("<b>(.*?)</b>", timeline)


@pytest.mark.slow
def test_permanently_cut_link_is_drawn(visit):
    body = visit(LivePage(make_case("raft-partial", {})))
    assert ["n1\u2013n2"] == re.findall(r"✕ (\S+) is cut", body)


@pytest.mark.slow
@pytest.mark.parametrize("make_page", [LivePage, lambda case: play_html(case, "en")], ids=["live", "static"])
def test_picture_marks_what_the_step_changed(visit, make_page):
    case = make_case(*NO_QUORUM)
    body = visit(make_page(case), [0])
    assert body.count(">DOWN<") == 2
    (changed,) = re.findall(r'class="altered".*?<text[^>]*>(.*?)<', body, re.DOTALL)
    assert changed.startswith("kubectl")
    assert NO_PICTURES not in body


@pytest.mark.slow
def test_page_with_too_many_pictures_says_so_and_keeps_its_cards(visit, monkeypatch):
    monkeypatch.setattr("seatrial.teaching.picture_table.MAX_PICTURES", 1)
    body = visit(play_html(make_case(*NO_QUORUM), "en"))
    assert NO_PICTURES in body
    assert ["cp1", "cp2"] == re.findall(r'class="process[^"]* down[^>]*><h2>(\w+)', body)


def test_pictures_are_dropped_before_a_page_is_refused_for_its_size(monkeypatch):
    case = make_case(*NO_QUORUM)
    size = len(play_html(case))
    monkeypatch.setattr("seatrial.teaching.play.MAX_BYTES", size - 1)
    assert len(play_html(case)) < size
