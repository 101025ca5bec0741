"""Ordered links as queues: their order, limits and losses, and fair loss."""

from itertools import combinations
from math import inf

import pytest
from outcomes import counts, search, steps, text_of

from seatrial import InFlight, Process, System, WrongUsage, choose, initially, may, require, will

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


class Listener(Process):
    heard = ""

    def hear(self, letter):
        self.heard += letter


class Speaker(Process):
    listener: Listener
    word = ""

    @initially
    def speak(self):
        for letter in self.word:
            self.listener.hear(letter)


def spoken(*words, **options):
    return lambda: System(
        listener=Listener(), speakers=[Speaker(word=word) for word in words], ordered=True, **options
    )


def test_each_link_keeps_its_order_and_links_interleave():
    report = search(spoken("ab", "c"), always=lambda listener: "ba" not in listener.heard.replace("c", ""))
    assert ("holds", (1 + 2 + 3 + 3, 8)) == (report.verdict, counts(report))


@pytest.mark.parametrize("word", ["aab", "aba", "abab"])
def test_any_message_can_be_lost(word):
    """A state is a subsequence of the word, split into the letters heard and those in flight."""
    kept = {letters for size in range(len(word) + 1) for letters in combinations(word, size)}
    assert sum(len(letters) + 1 for letters in kept) == search(spoken(word, losses=inf)).result.states


def test_the_trace_says_which_copy_is_lost():
    def is_not_ab(messages: list[InFlight], listener):
        return listener.heard != "" or [message.arguments["letter"] for message in messages] != ["a", "b"]

    report = search(spoken("aba", losses=1), always=is_not_ab)
    assert ["hear(a) from speaker1 to listener is lost, at position 3 of its link"] == steps(report)
    assert "position 3" in text_of(report)


def test_a_duplicate_stays_first_on_its_link():
    prefixes = {"", "a", "aa", "ab", "aab", "abb"}
    report = search(spoken("ab", duplicates=1), always=lambda listener: listener.heard in prefixes)
    assert "holds" == report.verdict


def test_a_disabled_handler_blocks_its_link():
    class Picky(Listener):
        def hear(self, letter):
            require(letter != "a")
            self.heard += letter

    report = search(lambda: System(listener=Picky(), speaker=Speaker(word="ab"), ordered=True))
    assert (1, 0) == counts(report)


def test_a_crash_leaves_the_queues_alone():
    build = spoken("ab", crashes={"speakers": 1})
    report = search(build, eventually=lambda listener: listener.heard == "ab")
    assert ("holds", (6, 7)) == (report.verdict, counts(report))


class Sink(Process):
    def put(self, bit):
        pass


class Source(Process):
    sinks: list[Sink]

    @may
    def emit(self):
        choose(self.sinks).put(choose([0, 1]))


@pytest.mark.parametrize(
    ("options", "states"),
    [
        ({"limits": {"link": 0}}, 1),
        ({"limits": {"link": 1}}, 3**2),
        ({"limits": {"link": 2}}, 7**2),
        ({"limits": {"messages": 2}}, 1 + 2 * 2 + 3 * 4),
        ({"limits": {"link": 1, "messages": 1}}, 1 + 2 * 2),
        ({"limits": {"copies": 1}}, 5**2),
        ({"merge_messages": True}, 5**2),
    ],
    ids=str,
)
def test_limits_on_two_queues_of_bits(options, states):
    report = search(lambda: System(source=Source(), sinks=[Sink(), Sink()], ordered=True, **options))
    assert states == report.result.states


class Receiver(Process):
    got = frozenset()

    def put(self, letter):
        self.got |= {letter}


class Repeater(Process):
    receiver: Receiver
    is_odd = False

    @will
    def repeat(self):
        self.receiver.put("ab"[self.is_odd])
        self.is_odd = not self.is_odd


@pytest.mark.parametrize(
    ("ordered", "fair_loss", "letters", "verdict"),
    [
        (False, False, 1, "violated"),
        (True, False, 1, "violated"),
        (False, True, 2, "holds"),
        (True, True, 1, "holds"),
        (True, True, 2, "violated"),  # the link is fair as a whole, so it may lose each b
    ],
)
def test_fair_loss(ordered, fair_loss, letters, verdict):
    def build():
        options = {"ordered": ordered, "fair_loss": fair_loss, "merge_messages": True}
        return System(repeater=Repeater(), receiver=Receiver(), losses=inf, **options)

    assert verdict == search(build, eventually=lambda receiver: len(receiver.got) >= letters).verdict


def test_fair_loss_does_not_save_a_message_that_is_sent_once():
    report = search(
        spoken("a", losses=inf, fair_loss=True), eventually=lambda listener: listener.heard == "a"
    )
    assert ["hear(a) from speaker1 to listener is lost"] == steps(report)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"limits": {"link": 1}}, "the limit on link needs ordered=True"),
        ({"ordered": True, "limits": {"link": -1}}, "use an integer of at least 0"),
        ({"ordered": True, "limits": {"link": 1.5}}, "use an integer of at least 0"),
        ({"ordered": True, "limits": {"links": 1}}, "did you mean link"),
        ({"fair_loss": "yes"}, "pass True or False"),
        ({"fair_losses": True}, "did you mean fair_loss"),
    ],
    ids=str,
)
def test_misuse_is_refused(options, message):
    with pytest.raises(WrongUsage, match=message):
        search(lambda: System(source=Source(), sink=Sink(), **options))
