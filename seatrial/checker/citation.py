"""Cite a trace by its id and the command that reproduces it, after verifying the whole file by replay."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from urllib.parse import quote

from attrs import evolve, frozen

from seatrial.checker.description.describer import Describer
from seatrial.checker.reproduction import command_and_files, options_of, reproducing_command, search_command
from seatrial.checker.search.checkpoint import version
from seatrial.checker.sequences.command import event_command
from seatrial.checker.stepping.short_link import shortest_field
from seatrial.checker.trace.file import SCRIPTED, Trace
from seatrial.checker.trace.library import find_trace, is_shipped
from seatrial.checker.trace.link import encode_link, is_link
from seatrial.checker.trace.replay import (
    MISMATCH_HINT,
    Replay,
    describe_no_violation,
    describe_outcome,
    differences,
    has_same_values,
    mismatches,
    replay,
    steps_on,
    without_timeout_location,
)
from seatrial.checker.trace.step import Step
from seatrial.checker.trace.trust import trust_options
from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import is_from_plugin
from seatrial.stored.history import history_of
from seatrial.stored.migrations import is_former_wording
from seatrial.support.printable import printable
from seatrial.support.text import Identifier, Text, as_typed, clauses, joined, say

__all__ = ["Citation", "command_of", "make_citation", "options_of", "reproducing_command", "search_command"]

AUTHOR = say("The seatrial authors")

YEAR = 2027
"""The release year from CHANGELOG.md. It is fixed so that citations do not change over time."""


MAX_FAULTS, MAX_FAULT_LENGTH = 3, 60
"""The number and the length of the faults that a title names."""

MAX_PRINTED_LINK = 100

MAX_WORD = 24
"""The longest word of a command that is kept on one line, which may be as narrow as a column."""


@frozen
class Citation:
    """A trace's id, the command that reproduces it, and its citation as plain text and BibTeX.

    If it was made with a URL, it has a `link` that plays the trace there, or the reason why it has none.
    Its readers need the `files` to run the command.
    """

    id: str
    command: str
    text: str
    bibtex: str
    link: str | None = None
    why_no_link: str | None = None
    files: tuple[str, ...] = ()

    def __str__(self) -> str:
        heading = "\n".join(f"  {line}" for line in (self.command, self.link) if line)
        return f"{self.id}\n\n{heading}\n\n{self.text}\n\n{self.bibtex}"


def make_citation(trace: Trace, path: Path, url: str | None = None) -> Citation:
    """Return the citation of a trace, with the `url` at which readers find it or seatrial.

    Raises WrongUsage if a replay does not match the file, or if the URL is malformed.
    """
    address = None if url is None else _encoded_url(url)
    replayed = replay(trace)
    contradictions = tuple(differences(trace, replayed))
    if replayed.finding is None and not contradictions:
        reason = replayed.why_gone or describe_no_violation(trace.property, replayed.kind)
        raise WrongUsage(f"{path} cannot be cited: with the current model, {reason}")
    steps_differ = tuple(_step_mismatches(replayed.scenario, trace.steps, replayed.trace.steps))
    if not trace.steps and (
        is_link(str(path)) or (is_shipped(trace.id) and not find_trace(trace.id)["steps"])
    ):
        steps_differ = ()  # links and long built-in traces store only their actions
    released = (
        steps_on(lambda scenario: history_of(scenario).with_released_states(), trace)
        if steps_differ
        else None
    )
    if released is not None and not any(_step_mismatches(replayed.scenario, trace.steps, released)):
        steps_differ = ()  # the same actions had other effects before the model was corrected
    for difference in (*steps_differ, *contradictions):
        raise WrongUsage(f"{path} cannot be cited: {difference}; {MISMATCH_HINT}")
    return cite_replay(replayed, path, address)


def cite_replay(replayed: Replay, path: Path | None, address: str | None = None) -> Citation:
    """Return the citation of a replay that reproduces its trace. Its `text` can be translated."""
    trace = replayed.trace
    title = _title(trace, replayed)
    command, files = command_and_files(replayed, path, event_command)
    needs = say("Readers need {}. ", [*map(Identifier, files)]) if files else ""
    is_story = trace.property == SCRIPTED or trace.title is not None
    has_user_code = bool(trust_options(trace.scenario, trace.mutant, trace.property_source))
    is_ours = not has_user_code and (is_shipped(trace.id) or not (is_story or is_from_plugin(trace.scenario)))
    author = AUTHOR if is_ours else None  # a trace does not name its author
    credit = say("{} ({}). ", author, YEAR) if author else ""
    source = f"seatrial {version()} <{address}>" if address else f"seatrial {version()}"
    link, why_no_link = None, None
    try:
        link = None if address is None else _link(trace, address)
    except WrongUsage as error:
        why_no_link = str(error)
    played = say("Play it at <{}>. ", link) if link else ""
    origin = say("Trace {} of {}; reproduce with: {}", trace.id, Identifier(source), Identifier(command))
    text = joined("", (credit, say("{}. ", title), played, needs, origin))
    note = f"{_tex(needs)}Reproduce with {_breakable(command)}"
    if link:
        note = f"Play it at {_tex_link(link)}. {note}"
    bibtex = _bibtex(trace.id, author, title, note, address)
    return Citation(trace.id, printable(command), printable(text), bibtex, link, why_no_link, tuple(files))


def _link(trace: Trace, address: str) -> str:
    """Return the link that plays a trace on a site. Raises WrongUsage with the reason if there is none."""
    if "#" in address:
        raise WrongUsage("the URL already has a part after #; remove that")
    if is_from_plugin(trace.scenario) or trust_options(trace.scenario, trace.mutant, trace.property_source):
        raise WrongUsage(
            "the trace needs your own code; to hand it out as one page, use seatrial replay TRACE --play -o "
            "page.html if it can be animated, or else seatrial show TRACE -o page.html"
        )
    return address + encode_link({"trace": shortest_field(trace)})


def _title(trace: Trace, replayed: Replay) -> str:
    """Name the model and the outcome. Module paths are left to the command."""
    model, separator, implementation = trace.scenario.partition("@")
    subject: Text = Identifier(f"{_short_name(model)}{separator}{implementation}")
    if trace.mutant:
        subject = say("{} with the mutant {}", subject, Identifier(_short_name(trace.mutant)))
    steps = say("{} step" if len(trace.actions) == 1 else "{} steps", f"{len(trace.actions):,}")
    if trace.property == SCRIPTED:
        name = as_typed(trace.title) if trace.title else say("A scripted run")
        title = say("{} ({})", name, clauses(subject, steps))
        has_ending = trace.captions and not trace.title
        return say("{}: {}", title, as_typed(trace.captions[-1].text)) if has_ending else title
    if replayed.is_witness:
        title = say("A run of {} in {}: {}", subject, steps, replayed.finding)
    else:
        outcome = describe_outcome(trace.property, replayed.kind, trace.loop)
        title = say("{} {} in {}{}: {}", subject, outcome, steps, _faults(replayed), replayed.finding)
        if initial := Describer(replayed.scenario).initial_faults(replayed.system):
            title = say("{} ({})", title, initial)
    return say("{}: {}", as_typed(trace.title), title) if trace.title else title


def _faults(replayed: Replay) -> str:
    """Return a clause with the first faults of a run, such as ", after the zone a is lost"."""
    describer = Describer(replayed.scenario)
    faults = [describer.reword(str(action)) for action in replayed.run if replayed.system.is_fault(action)]
    named = [fault for fault in faults if len(fault) <= MAX_FAULT_LENGTH][:MAX_FAULTS]
    if others := len(faults) - len(named):
        named.append(say("{} other fault occurs" if others == 1 else "{} other faults occur", f"{others:,}"))
    return say(", after {}", named) if others < len(faults) else ""


def _short_name(reference: str) -> str:
    module, _, name = reference.rpartition(":")
    if name == "scenario":  # the module's name says more
        name = module.rpartition(".")[2]
    return name.replace("_", " ")


def _encoded_url(url: str) -> str:
    """Percent-encode braces, backslashes and the like, since BibTeX takes a URL verbatim."""
    if not (url.isprintable() and re.fullmatch(r"https?://([^\s/?#[]|\[[^\s/]+\])\S*", url, re.IGNORECASE)):
        raise WrongUsage(
            f"invalid URL {url!r}; give an address without spaces that begins with https:// or http://"
        )
    return quote(url, safe=":/?#[]@!$&'()*+,;=%")


def _step_mismatches(scenario: Scenario, stored: Sequence[Step], replayed: Sequence[Step]) -> Iterator[str]:
    """Yield the differences between the stored and the replayed steps."""
    yield from mismatches("number of steps", len(stored), len(replayed))
    for number, (old, new) in enumerate(zip(stored, replayed, strict=False), start=1):
        if history_of(scenario).is_stable_text(old.sentence) and not has_same_values(
            old.sentence, new.sentence
        ):
            yield from mismatches(f"step {number}", old.sentence, new.sentence)
        for field, expected, actual in (("changes", old.changes, new.changes), ("sent", old.sent, new.sent)):
            text = _comparable(expected)
            if history_of(scenario).is_stable_text(text) and not is_former_wording(text, _comparable(actual)):
                yield from mismatches(f"step {number}, {field}", text, _comparable(actual))


def _comparable(items: Sequence[object]) -> str:
    return without_timeout_location("; ".join(map(str, items)))


def command_of(trace: Trace, scenario: Scenario) -> str:
    """Return the command that reproduces a trace of a scenario."""
    return reproducing_command(evolve(replay(trace), scenario=scenario))


def _bibtex(identifier: str, author: str | None, title: str, note: str, url: str | None) -> str:
    # BibTeX changes the case of letters in braces that start with a command.
    title = re.sub(r"^(?=\\)", "{}", _tex(title))
    fields = {
        **({"author": f"{{{_tex(author)}}}"} if author else {"key": identifier}),
        "title": f"{{{title}}}",
        "year": str(YEAR),
        "howpublished": f"Trace {identifier} of seatrial {_tex(version())}",
        "note": note,
    }
    if url:
        fields["url"] = url
    lines = (f"  {name:12} = {{{value}}}," for name, value in fields.items())
    return "\n".join([f"@misc{{{identifier},", *lines, "}"])


def _hidden_from_biber(command: str) -> str:
    """Spell a command so that biber does not replace it with its character, which TeX prints as another."""
    return rf"\csname {command}\endcsname{{}}"


_TEX_ESCAPES = {
    "\\": r"\textbackslash{}",
    "~": r"\textasciitilde{}",
    "^": r"\textasciicircum{}",
    "→": r"$\rightarrow$",
    "{": r"\textbraceleft{}",  # BibTeX counts a brace even after a backslash
    "}": r"\textbraceright{}",
    "<": _hidden_from_biber("textless"),
    ">": _hidden_from_biber("textgreater"),
    "|": _hidden_from_biber("textbar"),
    "`": _hidden_from_biber("textasciigrave"),
    '"': r"\symbol{34}",  # babel makes it a command in many languages
    "\n": " ",
    **{char: f"\\{char}" for char in "&%$#_"},
}


def _tex_link(link: str) -> str:
    """Return a link that can be clicked if the document uses hyperref, and is printed in full otherwise."""
    target = re.sub(r"[#%&]", r"\\\g<0>", link)
    label = _breakable(link) if len(link) <= MAX_PRINTED_LINK else "this link"
    return f"\\ifdefined\\href\\href{{{target}}}{{{label}}}\\else{_breakable(link)}\\fi"


def _breakable(text: str) -> str:
    """Return text in a typewriter font. TeX may end a line within any long word, without a hyphen."""
    words = []
    for word in text.split(" "):
        pieces = re.findall(r".{1,9}[./=]|.{1,8}", word) if len(word) > MAX_WORD else [word]
        words.append(r"\allowbreak{}".join(map(_tex, pieces)))
    # A command must survive copying from the PDF, where \_ may be a rule and an apostrophe is curly.
    typed = " ".join(words).replace(r"\_", r"\symbol{95}").replace("'", _hidden_from_biber("textquotesingle"))
    return f"\\texttt{{{typed}}}"


def _tex(text: str) -> str:
    """Escape text for TeX, and keep two hyphens, commas or apostrophes from becoming one sign."""
    escaped = "".join(_TEX_ESCAPES.get(char, char) for char in printable(text))
    return re.sub(r"([-,'])(?=\1)", r"\1{}", escaped)
