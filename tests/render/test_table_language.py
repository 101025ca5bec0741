"""``--lang`` translates the tables, and the commands without translations say so."""

import re

import pytest
from console import assert_usage_error, run_in_process

from seatrial.checker.table import Confirmation
from seatrial.registry.catalogue import tables
from seatrial.render.text.tables import render_table

TERMS = {"etcd", "External", "JSON", "Node", "Pod", "Stacked"}
"""The words that stay in English."""


def english_in(text):
    return set(re.findall(r"[A-Za-z]+", text)) - TERMS


@pytest.mark.slow
def test_topology(capsys):
    english, chinese = (run_in_process(capsys, "topology", "--lang", tag).out for tag in ("en", "zh-TW"))
    assert set() == english_in(chinese)
    assert re.findall(r"\d[\d.]*", english) == re.findall(r"\d[\d.]*", chinese)


def test_tables():
    for table in tables():
        rows = [Confirmation(row, None, row.searches, ()) for row in table.rows]
        assert set() == english_in(render_table(table, rows, "zh-TW")), table.name


@pytest.mark.parametrize("command", ["list", "cite"])
def test_other_commands_are_english_only(capsys, command):
    result = run_in_process(capsys, command, "--lang", "zh-TW")
    assert_usage_error(result, f"the output of seatrial {command} is in English only")


def test_a_language_before_the_command_is_only_misplaced(capsys):
    assert (
        "--lang belongs after the command" in run_in_process(capsys, "--lang", "zh-TW", "check", "raft").err
    )
