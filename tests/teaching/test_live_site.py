"""The site of ``gallery --live``: its files, and its pages in a browser, from a plain static server."""

import gzip
import json
import shutil
import subprocess
import sys
from pathlib import Path
from threading import Thread

import pytest
from browser_tabs import blank_tab, make_moves, run_saved_test
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from console import assert_usage_error, run_in_process
from live_sites import build_live_site, shares_bundle, static_server, withhold_python

from seatrial import Cluster, replay
from seatrial.checker.case import make_case
from seatrial.checker.citation import make_citation
from seatrial.checker.trace.library import SHIPPED, traces_in
from seatrial.cli.play import make_server
from seatrial.teaching.gallery import OUTAGE
from seatrial.teaching.live import pyodide
from seatrial.teaching.live.bundle import installed_files
from seatrial.teaching.play import LivePage
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.setup import Setup
from seatrial.teaching.story_page import LiveStory

pytestmark = [pytest.mark.slow, shares_bundle]

VOTE_TWICE = "ST-2PAWDJDPDQ"


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    root = tmp_path_factory.mktemp("live")
    (root / "traces").mkdir()
    shutil.copy(SHIPPED / "zoo" / "vote-twice.json", root / "traces")
    directory = root / "www" / "some where" / "site"
    directory.parent.mkdir(parents=True)
    build_live_site(directory, "--traces", root / "traces")
    return directory


@pytest.fixture(scope="module")
def url(site):
    with static_server(site.parents[1]) as root:
        yield f"{root}some%20where/site/"


@pytest.fixture
def tab(browser, tmp_path):
    with blank_tab(browser, tmp_path, height=720) as tab:
        yield tab
    own = ("external request: http://127.0.0.1:", "external request: blob:http://127.0.0.1:")
    assert [] == [error for error in tab.errors if not error.startswith(own) and "404" not in error]


@pytest.fixture
def page(tab):
    return tab.page


def test_cited_link_shows_the_violation_and_the_viewer_takes_over(page, url):
    page.goto(make_citation(replay(VOTE_TWICE).trace, Path(VOTE_TWICE), url).link)
    page.select_option("#speed", "16")
    page.get_by_role("button", name="Play").click()
    page.locator("#said .violated", has_text="n1 and n3 were both elected in term 1").wait_for()
    assert 2 == page.locator('[data-role="leader"]').count()
    page.click('[data-server="n1"]')
    page.locator('[data-server="n1"][data-role="down"]').wait_for()
    with page.expect_download() as download:
        page.click("#save-trace")
    saved = replay(download.value.path())
    assert ("election-safety", "n1 crashes") == (saved.trace.property, str(saved.run[-1]))
    page.wait_for_url(lambda address: "/moves=" in address)


def test_recording_plays_before_python_has_loaded(page, url):
    withhold_python(page)
    page.goto(f"{url}vote-twice.html#step-5")
    page.click("#try")
    page.get_by_text("5 / 6").wait_for()
    assert page.locator("#loading progress").is_visible()


def test_outage_is_shown_before_python_has_loaded(page, url):
    withhold_python(page)
    page.goto(f"{url}#v1/trace={OUTAGE}")
    page.get_by_text("The cluster is healthy").wait_for()
    page.keyboard.press("End")
    page.locator("#stage .refuses").wait_for()
    assert page.locator("#loading progress").is_visible()


def test_site_needs_no_media_type_that_nginx_lacks(site):
    assert {file.suffix for file in site.rglob("*.*")} <= {".html", ".js", ".json", ".wasm", ".bin"}


@pytest.fixture(params=["server", "site"])
def player(request, tab):
    """The address that opens links: on the server of ``play``, or on the static site."""
    if request.param == "site":
        yield request.getfixturevalue("url")
        return
    case = make_case("raft", {})
    with make_server(LivePage(case), LiveStory(case), running=RunningPage(Setup({"servers": 5}))) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"{server.address}live"
        tab.leave()
        server.shutdown()


site_only_in_deep = pytest.mark.parametrize(
    "player", ["server", pytest.param("site", marks=pytest.mark.deep)], indirect=True
)
"""Each page of a site loads Python again. Other tests load it once for each kind of player."""

SMALLEST_TEXT = """() => Math.min(...Array.from(document.querySelectorAll("body *"))
    .filter((item) => item.checkVisibility() && [...item.childNodes].some((node) => node.data?.trim()))
    .map((item) => parseFloat(getComputedStyle(item).fontSize)))"""


@site_only_in_deep
def test_a_lecture_on_an_outage(page, player):
    page.goto(f"{player}#v1/trace={OUTAGE}")
    page.get_by_text("The cluster is healthy").wait_for()
    assert page.inner_text("h1").startswith("After the zone a is lost, etcd has no quorum")
    assert 0 == page.locator("#stage :is(.alarming, .down, .refuses)").count()
    assert ["1", "2", "3", "4", "4"] == page.locator("#stage .badge").all_text_contents()
    picture = page.locator("#stage .rows").bounding_box()
    assert picture["width"] * picture["height"] > 1280 * 720 * 0.45
    assert page.evaluate(SMALLEST_TEXT) >= 16

    page.keyboard.press("ArrowRight")
    page.locator("#said h2", has_text="The zone a is lost").wait_for()
    make_moves(page, "Create a pod")
    assert "No pod is created, because etcd has no quorum" in page.inner_text("#said")
    assert "etcd" in page.inner_text("#stage .refuses")
    make_moves(page, "restart cp1", "Let time pass", "Create a pod")
    assert 0 == page.locator("#stage .refuses").count()
    assert "assert cluster.outage is None" in run_saved_test(page)

    page.select_option("#control-planes", "4")
    page.get_by_role("button", name="crash cp4").wait_for()
    page.set_viewport_size({"width": 390, "height": 800})
    page.wait_for_function("() => stage.scrollWidth <= stage.clientWidth")  # it is redrawn in the next frame
    page.get_by_role("button", name="繁體中文").click()
    page.evaluate(f"location.hash = '#v1/trace={OUTAGE}/step=999'")
    page.get_by_text("這次執行只有 117 步").wait_for()


@site_only_in_deep
def test_a_short_link_opens_at_its_step(page, player, tmp_path):
    cluster = Cluster("kubernetes-stacked")
    cluster.settle()
    cluster.crash("w2")
    trace = cluster.save(tmp_path / "trace.json", title="<i>w2</i> fails")
    page.goto(make_citation(trace, tmp_path / "trace.json", player).link + "/step=5")
    page.get_by_text("step 5 of").wait_for()
    assert "<i>w2</i> fails" == page.inner_text("h1")


@site_only_in_deep
def test_a_link_of_another_model_opens_at_its_step(page, player):
    page.goto(f"{player}#v1/trace=ST-INCHUDUPM3/step=5")
    page.frame_locator("iframe").get_by_text("5 / 14").wait_for()


def check_rule(page, body):
    editor = page.locator("textarea:visible")
    editor.fill(f"{editor.input_value().splitlines()[0]}\n    {body}")
    page.click("#check")


def test_student_sees_a_counterexample_and_repairs_the_rule(page, url):
    page.goto(url)
    page.get_by_role("link", name="Edit a rule").click()
    page.wait_for_url("**/exercises.html")
    page.click("#check")
    player = page.frame_locator("iframe")
    player.locator("#end").click()
    player.locator("#said .violated", has_text="n1 and n2 were both elected in term 1").wait_for()
    assert 4 == player.locator("[data-server]").count()
    check_rule(page, "return len(self.servers) /// 2")
    page.get_by_text("Line 2: SyntaxError").wait_for()
    check_rule(page, "return len(self.servers) // 2 + 1")
    page.get_by_text("Your rule holds within these bounds.").wait_for()
    page.locator("textarea:visible").press("0")
    assert "" == page.inner_text("#result")

    page.get_by_role("link", name="The commit rule").click()
    page.locator('[data-exercise="commit"] textarea').wait_for()
    assert f"{url}live/exercises.html#commit" == page.evaluate("location.href")
    check_rule(page, "while True: pass")
    page.click("#cancel")
    page.get_by_text("The check was cancelled.").wait_for()
    page.go_back()
    page.locator('[data-exercise="majority"] textarea').wait_for()
    check_rule(page, "return 99")
    page.get_by_text("Your rule is too strict.").wait_for()
    page.click('[data-speak="zh-Hant"]')
    page.get_by_text("你的規則太嚴格。").wait_for()


def test_students_code_survives_a_reload_and_a_restore(page, url):
    withhold_python(page)
    page.goto(f"{url}live/exercises.html#commit")
    editor = page.locator("textarea:visible")
    first = editor.input_value()
    check_rule(page, "return '</textarea>'")
    page.get_by_text("The check begins when Python has loaded.").wait_for()
    edited = editor.input_value()
    page.reload()
    assert (edited, "") == (editor.input_value(), page.inner_text("#result"))
    page.click("#restore")
    assert first == editor.input_value()
    editor.press("ControlOrMeta+z")
    assert edited == editor.input_value()


def test_a_page_downloads_at_most_ten_megabytes(site):
    files = [file for file in (site / "live").iterdir() if not file.name.startswith(("ST-", "kubernetes"))]
    assert sum(len(gzip.compress(file.read_bytes(), 6)) for file in files) <= 10_000_000


def answers_without_other_libraries(directory, requests):
    """Answer requests as in a browser, with nothing but the files of the bundle: no NumPy and no Z3."""
    for name, content in installed_files().items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_bytes(content)
    program = (
        "import json, sys\n"
        "from seatrial.support import platform\n"
        "platform.BROWSER = True\n"
        "from seatrial.teaching.live.worker import respond\n"
        "for scenario, request in json.load(sys.stdin): print(respond(scenario, json.dumps(request)))"
    )
    command = [sys.executable, "-E", "-S", "-X", "utf8", "-c", program]
    result = subprocess.run(
        command, input=json.dumps(requests), cwd=directory, capture_output=True, encoding="utf-8", check=False
    )
    assert 0 == result.returncode, result.stderr
    answers = [json.loads(line)["answer"] for line in result.stdout.split("\n") if line]
    assert [] == [answer["refusal"] for answer in answers if answer.get("refusal")]
    return answers


def opening(identifier):
    return ["raft", {"wants": "open", "link": f"#v1/trace={identifier}"}]


def test_stories_need_neither_numpy_nor_z3(tmp_path):
    claim = traces_in(SHIPPED / "claims.jsonl")[0]["id"]
    requests = [
        ["raft", {"wants": "open", "link": ""}],
        *(["raft", {"wants": wants, "run": 1, "time": 500_000}] for wants in ("frames", "trace", "test")),
        *map(opening, (VOTE_TWICE, claim, replay("three-members").trace.id)),
        ["kubernetes-external", {"moves": ["crash:w1", "settle"], "wants": "trace"}],
    ]
    assert len(requests) == len(answers_without_other_libraries(tmp_path, requests))


@pytest.mark.deep
def test_every_built_in_trace_opens_without_other_libraries(tmp_path):
    files = [*SHIPPED.glob("*/*.json"), *SHIPPED.glob("*.jsonl")]
    requests = [opening(trace["id"]) for file in files for trace in traces_in(file)]
    assert len(requests) == len(answers_without_other_libraries(tmp_path, requests))


@pytest.mark.parametrize(
    ("manifest", "reason"),
    [(None, "cannot be read"), ("{}", "states no version"), ('{"version": "0.26.0"}', "has version 0.26.0")],
)
def test_wrong_directory_for_pyodide_is_refused_before_anything_is_written(
    capsys, tmp_path, manifest, reason
):
    if manifest is not None:
        (tmp_path / "package.json").write_text(manifest)
    result = run_in_process(capsys, "gallery", tmp_path / "site", "--live", "--pyodide", tmp_path)
    assert_usage_error(result, reason)
    assert not (tmp_path / "site").exists()


def test_download_with_another_hash_is_refused(capsys, tmp_path, monkeypatch):
    monkeypatch.setattr(pyodide, "cache", lambda: tmp_path)
    monkeypatch.setattr(pyodide, "_download", lambda _: b"another package")
    assert_usage_error(run_in_process(capsys, "gallery", tmp_path / "site", "--live"), "another hash")
    assert [] == [*tmp_path.iterdir()]


def test_users_own_directory_is_not_overwritten(capsys, site, tmp_path):
    (tmp_path / "live").mkdir()
    (tmp_path / "live" / "worker.js").write_text("mine")
    traces = site.parents[2] / "traces"
    assert_usage_error(
        run_in_process(capsys, "gallery", tmp_path, "--live", "--traces", traces), "did not write"
    )
    assert "mine" == (tmp_path / "live" / "worker.js").read_text()
