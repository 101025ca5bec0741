"""Watching the rule of a mutant: what it is asked, what it returns, and what the correct rule returns.

A mutant overrides one method of its protocol. A subclass of the mutant calls both methods with the same
arguments, and notes where they differ.

Engines remember answers, so a rule must be a function of its arguments alone. What shows that it is not: two
answers to one question. So each question is put twice when it is new, again whenever it is asked again, and
once more in the end (`RuleWatch.confirm`).
"""

import inspect
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from attrs import frozen

from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.trace.answer import Tally, WrongAnswer, apart, in_a_row, mismatch, return_type, told
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import guarded, raised
from seatrial.core.rule import Mutant, rules_of
from seatrial.core.scenario import Scenario
from seatrial.core.system import System

OFTEN = 1_000
"""In the end, so many questions are put at least: what is drawn at random seldom shows in few."""

TWICE = "expected what can be read twice, as a tuple can"

PURE = "a rule must be a function of its arguments alone, as engines remember its answers"


@frozen
class Question:
    """The arguments that a rule is called with; `rules` is the protocol that is asked."""

    rules: Any
    given: tuple[Any, ...]
    named: Mapping[str, Any]

    @property
    def key(self) -> object:
        """What two equal questions have in common."""
        key = (self.rules, self.given, tuple(sorted(self.named.items())))
        try:
            hash(key)
        except TypeError:  # a list, say
            return str(self)
        return key

    def __str__(self) -> str:
        return ", ".join(map(repr, (*self.given, *self.named.values())))


@frozen
class _Answer:
    """What the mutated rule returned, and the correct one; or how that `fails`."""

    question: Question
    mutated: Any
    correct: Any
    fails: str | None
    is_wrong: bool


class RuleWatch:
    """A mutant under watch: `protocol` is to be built, `taken` returns the wrong answers since its last call.

    Where the rule returns what the correct rule never could, or two answers to one question, whoever runs the
    protocol gets a WrongUsage.
    """

    def __init__(self, mutant: Mutant) -> None:
        self._answers: dict[object, _Answer] = {}
        self._noted: dict[object, _Answer] = {}
        self._raised: dict[object, WrongAnswer] = {}
        self._asking = False
        self.stopped_by: str | None = None
        """The limit that interrupted `confirm`, if any."""
        self._mutant = mutant
        self._owner = next(base for base in mutant.protocol.__mro__[1:] if mutant.rule in vars(base))
        self._correct_method = vars(self._owner)[mutant.rule]
        self._expected = return_type(self._correct_method, self._owner)
        self.protocol = self._watched()

    def taken(self) -> tuple[WrongAnswer, ...]:
        """Return the wrong answers, each once, and forget them."""
        noted = tuple(dict.fromkeys([*map(self._in_words, self._noted.values()), *self._raised.values()]))
        self._noted.clear()
        return noted

    def tally(self) -> Tally:
        """Return how often the rule was asked, and how often it was wrong, since the watch began."""
        wrong = [answer for answer in self._answers.values() if answer.is_wrong]
        said = [*map(self._in_words, wrong[:1]), *self._raised.values()]
        asked, otherwise = (len(one) + len(self._raised) for one in (self._answers, wrong))
        return Tally(self._mutant.rule, asked, otherwise, said[0] if said else None)

    def confirm(self) -> None:
        """Put every question once more, few of them often. Raises WrongUsage if an answer differs."""

        def repeat() -> None:
            for _ in range(max(1, OFTEN // max(1, len(self._answers)))):
                for answer in self._answers.values():
                    self._hold_against(answer.question, answer.mutated, self._ask(answer.question))

        self._asking = True
        try:
            Budget().call(repeat)
        except LimitReached as error:
            self.stopped_by = f"{error}, while checking that the mutated rule is deterministic"
        finally:
            self._asking = False

    @contextmanager
    def confirming(self) -> Iterator[None]:
        """Confirm the answers in the end; and where something failed, as that may be the cause."""
        try:
            yield
        except WrongUsage:
            raise
        except Exception:
            self.confirm()
            raise
        self.confirm()

    def _watched(self) -> type:
        def ask(rules: Any, *given: Any, **named: Any) -> Any:
            question = Question(rules, given, named)
            if self._asking:  # what either rule asks of other rules is no question of the run
                return self._ask(question)
            self._asking = True
            try:
                return self._answered(question)
            finally:
                self._asking = False

        # A watched class has the name and the module of the one that it stands for.
        mutated = self._mutant.protocol
        same = {name: getattr(mutated, name) for name in ("__module__", "__doc__", "__qualname__")}
        return type(mutated.__name__, (mutated,), {self._mutant.rule: ask, **same})

    def _answered(self, question: Question) -> Any:
        key = question.key
        known = self._answers.get(key)
        if known is None:
            known = self._answers[key] = self._first_answer(question)
        answer = self._ask(question)
        self._hold_against(question, known.mutated, answer)
        if known.is_wrong:
            self._noted[key] = known
        return answer

    def _first_answer(self, question: Question) -> _Answer:
        """Return both answers to a new question. Raises WrongUsage where the mutated one cannot be used."""
        before = str(question)
        if any(isinstance(one, Iterator) for one in (*question.given, *question.named.values())):
            raise WrongUsage(f"{self._name} was called with an iterator, {before}; {TWICE}")
        try:
            mutated = self._ask(question)
        except WrongUsage:
            raise
        except Exception as error:  # it is a counterexample, found by whoever runs the protocol
            said = f"an exception ({type(error).__name__})"
            arguments = tuple(self._arguments(question))
            try:
                expected = told(self._ask_correct(question))
            except Exception:  # noqa: BLE001  # as above
                expected = "none"
            self._raised[question.key] = WrongAnswer(self._mutant.rule, arguments, said, expected)
            raise
        if isinstance(mutated, Iterator):
            raise WrongUsage(f"{self._name} returned an iterator{self._called_with(question)}; {TWICE}")
        if str(question) != before:
            raise WrongUsage(f"{self._name} changed its arguments, {before}; {PURE}")
        correct, fails = None, None
        try:
            correct = self._ask_correct(question)
        except Exception as error:  # noqa: BLE001  # a state that the correct protocol never comes to
            fails = f"none: it fails ({type(error).__name__})"
        if fails is not None or mismatch(correct, self._expected) is None:
            self._check(question, mismatch(mutated, self._expected))
        if isinstance(correct, bool):
            self._check(question, mismatch(mutated, bool))
        return _Answer(question, mutated, correct, fails, fails is not None or bool(mutated != correct))

    def _ask_correct(self, question: Question) -> Any:
        rule = getattr(super(self._mutant.protocol, question.rules), self._mutant.rule)
        return rule(*question.given, **question.named)

    def _ask(self, question: Question) -> Any:
        try:
            rule = getattr(super(self.protocol, question.rules), self._mutant.rule)
            return rule(*question.given, **question.named)
        except SystemExit as error:
            raise WrongUsage(f"{self._name} raised SystemExit: it ends the program") from error

    def _check(self, question: Question, found: str | None) -> None:
        if found is not None:
            raise WrongUsage(f"{self._name} returned {found}{self._called_with(question)}")

    def _hold_against(self, question: Question, before: Any, now: Any) -> None:
        """Raise WrongUsage if the same question was answered in two ways."""
        compares: object = type(before).__eq__
        if before != now and (type(before) is not type(now) or compares is not object.__eq__):
            first, second = apart(before, now)
            twice = f"{first} and then {second} to the same question"
            raise WrongUsage(f"{self._name} returned {twice}{self._called_with(question)}; {PURE}")

    @property
    def _name(self) -> str:
        return f"{self._mutant.rule} of the mutant {self._mutant.name}"

    def _called_with(self, question: Question) -> str:
        arguments = in_a_row(self._arguments(question))
        return f" (called with {arguments})" if arguments else ""

    def _in_words(self, answer: _Answer) -> WrongAnswer:
        if answer.fails is None:
            mutated, correct = apart(answer.mutated, answer.correct)
        else:
            mutated, correct = told(answer.mutated), answer.fails
        return WrongAnswer(self._mutant.rule, tuple(self._arguments(answer.question)), mutated, correct)

    def _arguments(self, question: Question) -> Iterator[tuple[str, str]]:
        """Yield the arguments by their names, all but the rules themselves."""
        signature = inspect.signature(self._correct_method)
        bound = signature.bind(question.rules, *question.given, **question.named)
        (_, *arguments) = bound.arguments.items()
        for name, value in arguments:
            yield name, told(value).removeprefix(f"{name} ")  # not "node node w1"


def built(
    scenario: Scenario,
    parameters: Mapping[str, Any],
    mutant: Mutant | None,
    correct: type | None = None,
) -> tuple[System, RuleWatch | None]:
    """Build a scenario's system, with the rule of the mutant under watch; no message may go astray in it.

    Without a mutant, it follows the `correct` protocol, or what `build` itself chooses.
    """
    is_watched = mutant is not None and mutant.rule in rules_of(mutant.protocol)
    watch = RuleWatch(mutant) if mutant is not None and is_watched else None
    protocol = watch.protocol if watch else mutant.protocol if mutant else correct
    try:
        system: object = scenario.build(parameters, protocol)
    except WrongUsage:
        raise
    except Exception as error:
        raise WrongUsage(f"{scenario.name} cannot be built: {raised(error)}") from error
    if not isinstance(system, System):
        raise WrongUsage(f"build of {scenario.name} returned {system!r} (expected a System)")
    return guarded(system, mutant), watch
