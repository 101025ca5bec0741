"""The playground's engine agrees with Python on a model with choices, initial states and queues."""

from threading import Thread

import pytest
from test_play import assert_walk_matches_model, random_walks

from seatrial import check
from seatrial.checker.case import make_case
from seatrial.checker.trace.replay import replay
from seatrial.cli.play import trace_from_link
from seatrial.teaching.play import LivePage, build_page_data, encode_run, with_correct_variant
from seatrial.teaching.server import PageServer
from seatrial.teaching.transition_table import transition_table

pytestmark = pytest.mark.slow

REGISTER = "systems.registers:register"
MUTANTS = ["systems.registers:Stale", "systems.registers:Eager", "systems.registers:Forgetful"]


@pytest.mark.parametrize(
    ("mutant", "parameters"),
    [(MUTANTS[0], {"clients": 1}), *(pytest.param(name, {}, marks=pytest.mark.deep) for name in MUTANTS[1:])],
)
def test_static_page(mutant, parameters):
    case = make_case(REGISTER, parameters, mutant)
    page = build_page_data(case)
    walks, actions, texts = random_walks(page)
    violations = []
    for variant, walk, own, model in zip(
        with_correct_variant(case), walks, actions, page["models"], strict=True
    ):
        table = transition_table(variant.system, variant.scenario.properties)
        data, values = (own, model, texts, table.bounds), (table.locals, table.messages)
        violations.append(assert_walk_matches_model(variant, walk, data, values) > 0)
    assert [True, False] == violations


def test_served_page():
    case = make_case(REGISTER, {}, MUTANTS[2])
    page = LivePage(case)
    with PageServer(page.html, page.respond) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        walks, actions, texts = random_walks(page.data(), server.address, steps=60)
        server.shutdown()
    for variant, walk, own, model, table in zip(
        with_correct_variant(case), walks, actions, page.data()["models"], page.tables, strict=True
    ):
        values = [local for _, local in table.local_numbers], [*table.message_numbers]
        assert_walk_matches_model(variant, walk, (own, model, texts, table.bounds), values)


def test_a_link_keeps_the_choices():
    trace = check(REGISTER, mutant=MUTANTS[0], violates="linearizable", clients=1).trace
    case = make_case(REGISTER, {"clients": 1}, MUTANTS[0])
    assert trace.id == trace_from_link(f"#0/{encode_run(replay(trace))}", case).id
