"""A played run survives a reload of its page, and a restart of ``play``."""

import shlex

import pytest
from browser_tabs import blank_tab, make_moves, served
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from console import assert_usage_error

from seatrial.checker.case import make_case

OLD_SERVER = "http://127.0.0.1:1/old-secret/"


@pytest.fixture
def tab(browser, tmp_path):
    with blank_tab(browser, tmp_path) as tab:
        yield tab


@pytest.fixture
def play(monkeypatch, run):
    """Return a function that runs a command, and visits its page. The server stops after the visit."""

    def play(words, visit):
        def browse(address):
            visit(address)
            raise KeyboardInterrupt

        monkeypatch.setattr("webbrowser.open", browse)
        return run(*words)

    return play


@pytest.mark.parametrize(
    "end", ["#0/0.0.1", "story#story/elect:n1", "live#v1/time=5", "live#v1/trace=ST-2PAWDJDPDQ"]
)
def test_an_address_opens_under_a_new_secret(play, end):
    opened = []
    play(["play", "raft", "--run", OLD_SERVER + end], opened.append)
    (address,) = opened
    assert address.endswith(f"/{end}")
    assert "old-secret" not in address


@pytest.mark.parametrize(
    ("end", "reason"),
    [("live#v1/time=5", "another scenario"), ("story#v3/check=00000000/model=2", "damaged")],
)
def test_an_address_that_cannot_open_is_refused(play, end, reason):
    assert_usage_error(play(["play", "kubernetes-writes", "--run", OLD_SERVER + end], pytest.fail), reason)


@pytest.mark.slow
def test_the_running_page_of_a_trace_offers_a_command_that_opens_a_new_run_too(play, tab):
    play(["replay", "ST-2PAWDJDPDQ", "--play"], tab.load)
    _, *words = shlex.split(tab.page.get_attribute("body", "data-command"))
    assert ["play", "raft"] == words
    opened = []
    play([*words, "--run", f"{OLD_SERVER}live#v1/time=5"], opened.append)
    assert 1 == len(opened)


@pytest.mark.slow
def test_the_stopped_page_shows_a_command_that_opens_its_run(play, tab):
    def crash(address):
        make_moves(tab.load(address), "crash w1")
        tab.page.route("**/story", lambda route: route.abort(), times=1)
        tab.page.get_by_role("button", name="crash cp1").click()
        tab.page.wait_for_selector("#stopped")

    play(["play", "kubernetes-stacked", "--control-planes", "1", "--run", f"{OLD_SERVER}story"], crash)
    _, *words = shlex.split(tab.page.inner_text("#stopped pre"))
    address = tab.page.evaluate("location.href")
    assert ["play", "kubernetes-stacked", "--control-planes", "1", "--run", address] == words
    moves = []
    play(words, lambda address: moves.extend(tab.load(address).locator("#moves li").all_inner_texts()))
    assert ["crash w1"] == moves


@pytest.mark.slow
def test_a_reload_keeps_the_moves_that_were_undone(tab):
    with served(tab, make_case("kubernetes-stacked", {"control-planes": 1})) as page:
        make_moves(page, "crash w1", "crash cp1", "restart w1")
        for position in ("2 / 3", "1 / 3"):
            page.keyboard.press("ArrowLeft")
            page.get_by_text(position).wait_for()
        page.reload()
        page.get_by_text("1 / 3").wait_for()
        page.keyboard.press("End")
        page.get_by_text("3 / 3").wait_for()
        assert ["crash w1", "crash cp1", "restart w1"] == page.locator("#moves li").all_inner_texts()


@pytest.mark.slow
def test_a_reload_keeps_the_single_steps_that_were_undone(tab):
    with served(tab, make_case("raft", {}), "#0/0.0.1") as page:
        page.keyboard.press("ArrowLeft")
        page.get_by_text("2 / 3").wait_for()
        page.reload()
        page.get_by_text("2 / 3").wait_for()
        assert "#0/0.0" == tab.fragment
