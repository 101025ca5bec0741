"""The Traditional Chinese catalogue, and the tool that maintains it."""

import json
import re
import sys
import tomllib
from collections.abc import Iterable, Iterator
from importlib import import_module
from pathlib import Path
from random import Random
from string import Formatter

import pytest
from narratives import STORED, shares_narratives, stored_narrative, stored_replay
from page_languages import FUNCTION_WORDS
from pages import TRACES
from prerequisites import required_module

from seatrial.checker.description.describer import Describer
from seatrial.checker.proof.formula import SymbolicState
from seatrial.checker.proof.induction import symbolic_transition
from seatrial.checker.trace.file import SCRIPTED
from seatrial.checker.trace.replay import replay
from seatrial.core.scenario import Scenario
from seatrial.locale import translated
from seatrial.locale.zh_tw import CHINESE
from seatrial.registry.catalogue import find_scenario, inductions, phrases, scenarios
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.narrator import narrate
from seatrial.render.narration.nonconformance import with_nonconformance
from seatrial.support.text import say

pytestmark = pytest.mark.slow

sys.path.insert(0, str(Path(__file__).parents[2] / "tools"))

FINISHED = {"missing": [], "fuzzy": [], "obsolete": []}


def tool():
    """Return ``tools/translations.py``, or end the test without Babel."""
    required_module("babel")
    return import_module("translations")


# The catalogue


def test_catalogue_is_current() -> None:
    catalogue = tool().load()
    tool().update(catalogue, tool().package_strings())
    assert FINISHED == tool().unfinished(catalogue), "run make translations"
    is_unchanged = tool().CATALOGUE.read_text(encoding="utf-8") == tool().dumps(catalogue)
    assert is_unchanged, "run make translations"


def test_compiled_catalogue_is_current() -> None:
    is_current = json.loads(tool().compiled(tool().load())) == CHINESE
    assert is_current, "zh_TW.json is stale: run make translations"


def test_only_finished_translations_are_compiled(tmp_path: Path) -> None:
    catalogue = tool().Catalog()
    catalogue.add("finished", "完成")
    catalogue.add("reworded", "改寫", flags=["fuzzy"])
    catalogue.add("new")
    tool().save(catalogue, tmp_path / "zh_TW.po")
    assert 3 == len(tool().load(tmp_path / "zh_TW.po"))
    assert {"finished": "完成"} == json.loads((tmp_path / "zh_TW.json").read_bytes())


def test_catalogue_has_no_duplicate_entries() -> None:
    """Babel would silently keep only the first translation."""
    lines = re.findall(r"^msgid .*", tool().CATALOGUE.read_text(encoding="utf-8"), re.MULTILINE)
    assert sorted(set(lines)) == sorted(lines)


def placeholders(template: str) -> set[str]:
    """Return the field names of a format string, numbering the automatic fields."""
    names = [name for _, name, _, _ in Formatter().parse(template) if name is not None]
    return {name or str(index) for index, name in enumerate(names)}


OMITTED_PLACEHOLDERS = {"{} has committed {}, and of the followers {} {}: {}, not {}": {"3"}}
"""Arguments that only English grammar needs, such as “has” or “have”."""


def test_placeholders_match() -> None:
    for message, translation in phrases("zh-TW").items():
        expected = placeholders(message) - OMITTED_PLACEHOLDERS.get(message, set())
        assert expected == placeholders(translation), message


def test_script_messages_do_not_number_their_placeholders(tmp_path: Path) -> None:
    """The JavaScript `gettext` fills in ``{}`` from left to right."""
    source = "\n".join(path.read_text(encoding="utf-8") for path in tool().PACKAGE.rglob("*.js"))
    messages = scan(tmp_path, source, "all.js").messages
    assert messages
    assert [] == [message for message in messages if re.search(r"\{\w+\}", phrases("zh-TW")[message])]


def test_translations_contain_no_english_prose() -> None:
    for message, translation in phrases("zh-TW").items():
        assert not FUNCTION_WORDS.search(re.sub(r"\{\w*\}", "", translation)), message


MAINLAND_TERMS = (
    "網絡 信息 數據 服務器 默認 超時 集群 內存 硬盤 文件夾 代碼 軟件 硬件 接口 線程 進程 隊列 緩存 字符串"
    " 調試 運行 創建 響應 日誌 數組 客戶端 宕機 心跳包 選主 協議 端口 缺省 打印 屏幕 搜索 模塊 視頻"
)
"""Terms for which Taiwan uses 網路, 訊息, 資料, 伺服器, 預設, 逾時, 叢集, 記憶體, 磁碟, 資料夾, …"""

SIMPLIFIED_CHARACTERS = "说发这与节务现个为会从数据组过还连运执调关开应无领选举时态软络经让规则错误轮转机动设"


def test_translations_follow_taiwanese_usage() -> None:
    """Check vocabulary, characters, full-width punctuation, and spaces only between Chinese and Latin."""
    for text in phrases("zh-TW").values():
        assert [] == [term for term in MAINLAND_TERMS.split() if term in text], text
        assert set() == set(text) & set(SIMPLIFIED_CHARACTERS), text
        assert not re.search("[\u3400-\u9fff][,;!?]|[,;!?][\u3400-\u9fff]", text), text
        assert not re.search("[\u3400-\u9fff][A-Za-z0-9]|[A-Za-z0-9][\u3400-\u9fff]", text), text
        assert not re.search("[\u3400-\u9fff\uff01-\uff5e\u3001-\u3011] [\u3400-\u9fff]", text), text


def avoided_terms(texts: Iterable[str]) -> dict[str, list[str]]:
    """Map each text to its words from the last column of the table of terms."""
    guide = (Path(__file__).parents[2] / "seatrial/locale/README.md").read_text(encoding="utf-8")
    table = guide.partition("| Avoid |\n|---|---|---|\n")[2].partition("\n\n")[0]
    terms = [term for row in table.splitlines() for term in row.split("|")[3].strip().split(", ")]
    pattern = "|".join(rf"(?<![a-z_./-]){term}(?![a-z_.-])" if term.isascii() else term for term in terms)
    prose = (re.sub(r"`[^`]*`|\{\w*\}|（[A-Za-z ]+）", "", text) for text in texts)
    return {text: found for text in prose if (found := re.findall(pattern, text))}


def chinese_texts(content: object) -> Iterator[str]:
    """Yield the Chinese texts of a parsed course file."""
    if isinstance(content, dict):
        if "chinese" in content:
            yield content["chinese"]
        content = list(content.values())
    if isinstance(content, list):
        for item in content:
            yield from chinese_texts(item)


def test_avoided_terms_are_found() -> None:
    texts = ["重啟 Cluster", "叢集（cluster）的 kube-apiserver"]
    assert {"重啟 Cluster": ["重啟", "Cluster"]} == avoided_terms(texts)


def test_catalogue_uses_one_term_for_each_concept() -> None:
    assert {} == avoided_terms(phrases("zh-TW").values())


@pytest.mark.parametrize("name", ["course.toml", "kubernetes.course.toml"])
def test_courses_use_the_terms_of_the_catalogue(name: str) -> None:
    texts = list(chinese_texts(tomllib.loads((TRACES / name).read_text(encoding="utf-8"))))
    assert texts
    assert {} == avoided_terms(texts)


# Extraction and merging


def scan(directory: Path, source: str, name: str = "module.py"):
    """Extract the strings of a single source file."""
    (directory / name).write_text(source, encoding="utf-8")
    return tool().scan(directory)


def merge(directory: Path, catalogue, source: str):
    """Update a catalogue from a Python module, and check that a second update changes nothing."""
    path, strings = directory / "test.po", scan(directory, source)
    tool().update(catalogue, strings)
    path.write_text(tool().dumps(catalogue), encoding="utf-8")
    reloaded = tool().load(path)
    tool().update(reloaded, strings)
    assert path.read_text(encoding="utf-8") == tool().dumps(reloaded)
    return reloaded


def catalogue_with(message: str, *comments: str):
    catalogue = tool().Catalog()
    catalogue.add(message, "譯文", user_comments=comments)
    return catalogue


@pytest.mark.parametrize(
    ("name", "source"),
    [
        ("module.py", 'print("ignored", say("{} step" if n == 1 else "{} steps", n))'),
        ("page.jinja", '<p class="ignored">{{ say("{} step" if n == 1 else "{} steps", n) }}</p>'),
        ("script.js", 'log("ignored", gettext("{} step", 1), `${gettext("{} steps", n)}`);'),
    ],
    ids=["python", "jinja", "javascript"],
)
def test_extraction(tmp_path: Path, name: str, source: str) -> None:
    assert {"{} step", "{} steps"} == scan(tmp_path, source, name).messages


def test_new_message_is_missing(tmp_path: Path) -> None:
    catalogue = merge(tmp_path, tool().Catalog(), 'say("{} crashes", name), say("{}: {}", name, value)')
    assert {**FINISHED, "missing": ["{} crashes"]} == tool().unfinished(catalogue)


@pytest.mark.parametrize(
    "source",
    [
        'say("The leader steps down.")',
        'HEADINGS = ["The leader steps down."]',
        '"""The leader\nsteps down."""',
    ],
    ids=["call", "table", "docstring"],
)
def test_reworded_message_keeps_its_translation_as_fuzzy(tmp_path: Path, source: str) -> None:
    catalogue = merge(tmp_path, catalogue_with("A leader stands down."), source)
    assert {**FINISHED, "fuzzy": ["The leader steps down."]} == tool().unfinished(catalogue)
    assert "譯文" == catalogue["The leader steps down."].string


def test_deleted_message_is_obsolete_until_it_returns(tmp_path: Path) -> None:
    catalogue = merge(tmp_path, catalogue_with("{} crashes"), "")
    assert {**FINISHED, "obsolete": ["{} crashes"]} == tool().unfinished(catalogue)
    catalogue = merge(tmp_path, catalogue, 'say("{} crashes", name)')
    assert FINISHED == tool().unfinished(catalogue)
    assert "譯文" == catalogue["{} crashes"].string


@pytest.mark.parametrize("comment", ["computed", "released"])
def test_comment_preserves_an_entry(tmp_path: Path, comment: str) -> None:
    catalogue = merge(tmp_path, catalogue_with("commit_index", comment), "")
    assert FINISHED == tool().unfinished(catalogue)
    assert "譯文" == catalogue["commit_index"].string


# Messages at run time

ENGLISH_TERMS = {
    *("apiserver", "balancer", "client", "cluster", "container", "endpoints", "etcd", "kubelet", "proxy"),
    *("scheduler", "revision", "serializable", "linearizable", "static", "taint", "topology"),
    *("id", "uid", "web", "no-op", "session", "controller-manager", "kubectl", "watch"),
    *("server", "controller", "kube-proxy", "apply"),
    *("get", "put", "append", "ok"),  # the operations of the key-value store, and a result
}
"""Technical terms and identifiers that stay in English."""

STORED_VALUE = re.compile(r"(?<=[='“「])[a-f]+\b")
"""A value of the key-value store, such as ``x=ab``."""

LOWERCASE_WORD = re.compile(r"(?<![\w/.-])[a-z][a-z-]+(?![\w/.-]*[\dA-Z])")


DANGLING = re.compile(r"(?:[給向由到在是有去]無|轉送給 ?|指向 ?)(?=$|[，；。）])")
"""The end of a clause whose object was an empty list."""


def untranslated(texts: Iterable[str | None]) -> dict[str, str]:
    """Map each text that is still partly English, or is no sentence, to the text that is displayed."""
    displayed = {text: translated(text, "zh-TW") or text for text in texts if text}
    return {
        text: result
        for text, result in displayed.items()
        if set(LOWERCASE_WORD.findall(STORED_VALUE.sub("", result))) - ENGLISH_TERMS
        or DANGLING.search(result)
    }


def page_messages(narrative: Narrative) -> Iterator[str | None]:
    """Yield the messages on a trace's page, including those of the correct protocol's run."""
    divergence = narrative.divergence
    yield from (narrative.message, narrative.title, *(caption.text for caption in narrative.captions))
    yield from (narrative.explanation, narrative.bug, narrative.rule_description)
    yield from (narrative.property_description, narrative.scenario_summary, narrative.returns)
    yield divergence.reason if divergence else None
    for moment in (*narrative.moments[1:], *(divergence.moments if divergence else ())):
        yield from (moment.description, moment.kind.replace("-", " "))
        yield from (headline.text for headline in moment.headlines or ())
        yield from (status.message for status in moment.statuses)
    for flight in (*narrative.flights, *(divergence.flights if divergence else ())):
        yield from (flight.text, flight.label)


def page_values(narrative: Narrative) -> Iterator[str]:
    """Yield the process states on a trace's page, and the mutated rule's arguments and results."""
    for moment in (*narrative.moments, *(narrative.divergence.moments if narrative.divergence else ())):
        for state in moment.states:
            yield state.summary
            yield from (text for field in state.fields for text in (field.name, field.value))
        for call in moment.deviations:
            yield from (call.mutated, call.correct, *(value for _, value in call.arguments))


def narrative_with_texts(name: str) -> Narrative:
    """Other tests share the narratives of the zoo. The rest are long, and need no pictures here."""
    if name.startswith("zoo/"):
        return stored_narrative(name)
    replayed = stored_replay(name)
    is_safe = replayed.trace.property == SCRIPTED and replayed.trace.mutant is None
    return narrate(replayed, has_pictures=False, is_safe=is_safe)


@shares_narratives
def test_bundled_traces_are_translated() -> None:
    narratives = [narrative_with_texts(name) for name in STORED]
    messages = {text for narrative in narratives for text in page_messages(narrative)}
    values = {text for narrative in narratives for text in page_values(narrative)}
    assert len(messages) > 900
    assert {} == untranslated(messages | values)


def random_walk_messages(scenario: Scenario, steps: int) -> Iterator[str]:
    """Yield the texts of a seeded random walk in which all action kinds are equally likely."""
    describer, rng = Describer(scenario), Random(7)  # noqa: S311  # not used for security
    names = {parameter.name for parameter in scenario.parameters}
    faults = {name: 1 for name in ("crashes", "losses", "duplicates", "cuts") if name in names}
    system = scenario.build(scenario.complete(faults), None)
    state = system.initial()
    for _ in range(steps):
        enabled = [(action, successor) for action, successor, pruned in system.actions(state) if not pruned]
        if not enabled:
            return
        kind = rng.choice(sorted({action.kind for action, _ in enabled}))
        action, successor = rng.choice([pair for pair in enabled if pair[0].kind == kind])
        yield from (str(action), action.kind.replace("-", " "))
        if action.message is not None:
            yield from (str(action.message), describer.label(action.message))
        for process, new, old in zip(system.processes, successor.locals, state.locals, strict=True):
            description = describer.state(process, new, old)
            yield description.summary
            yield from (text for field in description.fields for text in (field.name, field.value))
        state = successor


@pytest.mark.parametrize("name", sorted(scenario.name for scenario in scenarios()))
def test_random_walks_are_translated(name: str) -> None:
    """Cover actions that occur in no bundled trace."""
    assert {} == untranslated(random_walk_messages(find_scenario(name), 12))


def test_scenarios_are_translated() -> None:
    for scenario in scenarios():
        descriptions = [prop.description for prop in scenario.all_properties]
        descriptions += [test.mutant.description for test in scenario.mutation_tests]
        names = [item.name for item in (*scenario.parameters, *scenario.properties, *scenario.liveness)]
        assert {} == untranslated((scenario.summary, *descriptions, *names))


def test_proof_steps_are_translated() -> None:
    """A mutant's page names the step at which the correct protocol's proof stops applying."""
    arguments = {name: index for index, name in enumerate("nmotuvwijkc")}
    for proof in inductions():
        for step in proof.steps:
            conditions = symbolic_transition(step, SymbolicState(proof)).conditions
            assert {} == untranslated(say(template, **arguments) for template in (step.template, *conditions))
    replayed = replay(TRACES / "zoo" / "vote-not-persisted.json")
    departures = [
        moment.nonconformance for moment in with_nonconformance(narrate(replayed), replayed).moments
    ]
    assert [5] == [number for number, departure in enumerate(departures) if departure]
    assert {} == untranslated(departures)
