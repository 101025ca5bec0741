"""Extract translatable messages and merge them into the catalogue. See seatrial/locale/README.md."""

import ast
import json
import re
import sys
from collections.abc import Iterator
from difflib import get_close_matches
from io import BytesIO
from pathlib import Path

from attrs import Factory, define
from babel.messages.catalog import Catalog
from babel.messages.extract import extract
from babel.messages.pofile import read_po, write_po
from jinja2 import Environment, nodes

import seatrial
from seatrial.article.claim import Count, Search
from seatrial.article.claims import CLAIMS
from seatrial.article.evidence import subjects
from seatrial.article.questions import QUESTIONS
from seatrial.article.subject import Subject
from seatrial.checker.proof.formula import SymbolicState
from seatrial.checker.proof.induction import symbolic_transition
from seatrial.checker.trace.library import SHIPPED, traces_in
from seatrial.core.property import instances_in
from seatrial.core.rule import rules_of
from seatrial.registry.catalogue import inductions, scenarios

PACKAGE = Path(seatrial.__file__).parent
CATALOGUE = PACKAGE / "locale" / "zh_TW.po"

KEYWORDS = frozenset({"say", "Text", "both", "to_bilingual", "formatter", "full_sentence", "legend"})
"""Python functions and Jinja macros whose first argument is a message."""

KEEP_COMMENTS = frozenset({"computed", "released"})
"""Translator comments that keep an entry although its message is not in the source."""

HEADER = r"""# Traditional Chinese (Taiwan). See seatrial/locale/README.md.
msgid ""
msgstr ""
"Project-Id-Version: seatrial\n"
"Language: zh_TW\n"
"Plural-Forms: nplurals=1; plural=0;\n"
"MIME-Version: 1.0\n"
"Content-Type: text/plain; charset=utf-8\n"
"Content-Transfer-Encoding: 8bit\n"

"""
"""Replaces Babel's header, which has timestamps and placeholder addresses."""


@define
class Strings:
    """The strings of a package.

    Attributes:
        messages: Strings that need a translation.
        literals: All string literals and docstring summaries. Some are translated indirectly, for example as
            the headings of a table.
    """

    messages: set[str] = Factory(set)
    literals: set[str] = Factory(set)


def scan(directory: Path) -> Strings:
    """Collect the strings of all Python, Jinja and JavaScript files under a directory."""
    strings = Strings()
    for path in directory.rglob("*.py"):
        if path.parent.name != "cli":  # help and error messages are English only
            _scan_python(path.read_text(encoding="utf-8"), strings)
    for path in directory.rglob("*.jinja"):
        _scan_jinja(path.read_text(encoding="utf-8"), strings)
    for path in directory.rglob("*.js"):
        options = {"parse_template_string": True}
        calls = extract("javascript", BytesIO(path.read_bytes()), {"gettext": None}, options=options)
        strings.messages.update(str(message) for _, message, _, _ in calls)
    return strings


def _scan_python(source: str, strings: Strings) -> None:
    # Babel's extractor would concatenate the branches of `say("{} step" if n == 1 else "{} steps", n)`.
    def branches(node: ast.expr) -> list[str]:
        if isinstance(node, ast.IfExp):
            return branches(node.body) + branches(node.orelse)
        return [node.value] if isinstance(node, ast.Constant) and isinstance(node.value, str) else []

    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.Call(func=ast.Name(id=name), args=[first, *_]) if name in KEYWORDS:
                strings.messages.update(branches(first))
            case ast.Call(ast.Name("partial"), [ast.Name(name), first, *_]) if name in KEYWORDS:
                strings.messages.update(branches(first))
            case ast.Expr(value=ast.Constant(value=str(docstring))):
                strings.literals.add(_summary(docstring))
            case ast.Constant(value=str(text)):
                strings.literals.add(text)


def _summary(docstring: str) -> str:
    """Return the first paragraph of a docstring on one line."""
    return " ".join(docstring.split("\n\n", maxsplit=1)[0].split())


def _scan_jinja(source: str, strings: Strings) -> None:
    def branches(node: nodes.Expr | None) -> list[str]:
        if isinstance(node, nodes.CondExpr):
            return branches(node.expr1) + branches(node.expr2)
        return [node.value] if isinstance(node, nodes.Const) and isinstance(node.value, str) else []

    tree = Environment(autoescape=True).parse(source)
    for call in tree.find_all(nodes.Call):
        if isinstance(call.node, nodes.Name) and call.node.name in KEYWORDS and call.args:
            strings.messages.update(branches(call.args[0]))
    strings.literals.update(text for node in tree.find_all(nodes.Const) for text in branches(node))


def _model_messages() -> Iterator[str]:
    """Yield the names and descriptions in the built-in scenarios and proofs."""
    for scenario in scenarios():
        yield scenario.summary
        for parameter in scenario.parameters:
            yield from (parameter.name, parameter.description)
        failure_model = scenario.failure_model()
        goals = failure_model.goals.values() if failure_model else ()
        for prop in (*scenario.all_properties, *goals):
            yield from (prop.name, prop.description)
        for mutant in (test.mutant for test in scenario.mutation_tests):
            yield from (mutant.description, rules_of(mutant.protocol)[mutant.rule].description)
            # The gallery lists a mutant under the docstring of its module.
            yield _summary(sys.modules[mutant.protocol.__module__].__doc__ or "").rstrip(".")
    for proof in inductions():
        for step in proof.steps:
            yield from (step.template, *symbolic_transition(step, SymbolicState(proof)).conditions)


def _article_messages() -> Iterator[str | None]:
    """Yield the texts of the claims, the questions and their evidence."""
    evidence = [item for claim in CLAIMS for item in claim.evidence]
    for claim in CLAIMS:
        yield from (claim.statement, claim.reason, claim.correction, claim.quoted)
    for question in QUESTIONS:
        yield from (question.question, question.documented, question.background, question.limitations)
        yield from (text for line in (*question.short, *question.more) for text in (line.yes, line.no))
        evidence += question.evidence
    for subject in instances_in((subjects,), Subject):
        yield from (event.name for event in subject.events)
    for item in evidence:
        if isinstance(item, Search):
            yield from (item.scenario.summary, item.prop.name, item.prop.description)
        else:
            yield item.description
        if isinstance(item, Count):
            yield item.bounds


def _trace_messages() -> Iterator[str | None]:
    """Yield the titles and captions of the built-in traces."""
    for path in SHIPPED.glob("*/*.json"):
        for trace in traces_in(path):
            yield trace.get("title")
            yield from (caption["text"] for caption in trace.get("captions", ()))


def package_strings() -> Strings:
    """Collect the strings of seatrial, from its source and from its built-in objects."""
    strings = scan(PACKAGE)
    strings.messages.update(filter(None, (*_model_messages(), *_article_messages(), *_trace_messages())))
    return strings


def update(catalogue: Catalog, strings: Strings) -> None:
    """Merge strings into a catalogue, in place.

    A new message gets an empty entry, a reworded one gets its old translation marked as fuzzy, and the entry
    of a deleted one becomes obsolete.
    """
    for entry in catalogue.obsolete.values():  # its message may be back
        if entry.id not in catalogue:
            catalogue[entry.id] = entry
    catalogue.obsolete.clear()

    existing = {str(entry.id): entry for entry in catalogue if entry.id}
    wanted = {message for message in strings.messages if _has_words(message) or message in existing}
    wanted |= existing.keys() & strings.literals
    wanted |= {message for message, entry in existing.items() if KEEP_COMMENTS & set(entry.user_comments)}
    for message in existing.keys() - wanted:
        # Nothing marks an indirectly translated literal, so follow its rewording by similarity.
        wanted.update(get_close_matches(message, (strings.literals | wanted) - existing.keys(), n=1))

    template = Catalog()
    for message in sorted(wanted):
        template.add(message)
    catalogue.update(template)
    for entry in catalogue:
        entry.flags &= {"fuzzy"}  # Babel takes the "99 % of" in a sentence for a printf format


def _has_words(message: str) -> bool:
    """Return whether a message has more than placeholders and punctuation."""
    return re.search("[A-Za-z]{2}", re.sub(r"\{\w*\}", "", message)) is not None


def load(path: Path = CATALOGUE) -> Catalog:
    """Read a catalogue."""
    with path.open("rb") as file:
        return read_po(file, abort_invalid=True)


def dumps(catalogue: Catalog) -> str:
    """Format a catalogue, with one line for each text and no source locations."""
    buffer = BytesIO()
    write_po(buffer, catalogue, width=0, no_location=True, omit_header=True)
    return HEADER + buffer.getvalue().decode().rstrip("\n") + "\n"


def compiled(catalogue: Catalog) -> str:
    """Format the finished translations as JSON, which seatrial reads without Babel."""
    # The standard library can look a message up in a .mo file, but cannot list the messages.
    finished = {
        entry.id: entry.string for entry in catalogue if entry.id and entry.string and not entry.fuzzy
    }
    return json.dumps(finished, ensure_ascii=False, indent=0, sort_keys=True) + "\n"


def save(catalogue: Catalog, path: Path = CATALOGUE) -> None:
    """Write a catalogue, and its compiled form beside it."""
    for file, text in ((path, dumps(catalogue)), (path.with_suffix(".json"), compiled(catalogue))):
        file.write_text(text, encoding="utf-8", newline="\n")


def unfinished(catalogue: Catalog) -> dict[str, list[str]]:
    """Return the messages whose entries are missing, fuzzy or obsolete, under those three keys."""
    entries = [entry for entry in catalogue if entry.id]
    return {
        "missing": [str(entry.id) for entry in entries if not entry.string],
        "fuzzy": [str(entry.id) for entry in entries if entry.fuzzy],
        "obsolete": [str(message) for message in catalogue.obsolete],
    }


def main() -> None:
    """Update the catalogue and list the entries that need attention."""
    catalogue = load()
    update(catalogue, package_strings())
    save(catalogue)
    for status, messages in unfinished(catalogue).items():
        for message in messages:
            print(f"{status}: {message}")
    print(f"{CATALOGUE.name}: {len(catalogue)} messages")


if __name__ == "__main__":
    main()
