"""Reports print citations as they are written, so each must name the work that it refers to."""

import re

from seatrial.article.claim import Search
from seatrial.article.claims import CLAIMS
from seatrial.core.rule import rules_of
from seatrial.registry.catalogue import lemmas, scenarios


def test_section_numbers_come_with_the_name_of_the_work():
    cited = [*lemmas()]
    searched = [item.scenario for claim in CLAIMS for item in claim.evidence if isinstance(item, Search)]
    for scenario in (*scenarios(), *searched):
        cited += [*scenario.all_properties, *(test.mutant for test in scenario.mutation_tests)]
        cited += rules_of(scenario.protocol).values() if scenario.protocol else ()
    citations = {item.cites for item in cited}
    parts = {
        part for citation in citations for part in citation.split("; ") if re.search(r"§|Figure \d", part)
    }
    assert len(parts) > 50
    assert [
        part for part in parts if not re.match(r"Raft paper|.*of the Raft paper|[^§]*dissertation", part)
    ] == []
    assert [
        text for text in citations if "dissertation" in text and "Ongaro's dissertation" not in text
    ] == []
