"""A model with a lossy ordered link, whose messages release 34ba862 numbered."""

from typing import Literal

from seatrial import Process, System, may, require, scenario


class Listener(Process):
    heard = ""

    def hear(self, letter):
        self.heard += letter


class Speaker(Process):
    listener: Listener
    said = ""

    @may
    def say(self, letter: Literal["a", "b"]):
        require(len(self.said) < 4)
        self.said += letter
        self.listener.hear(letter)


@scenario
def words(losses=1, strict=0):
    del strict  # only the property reads it
    return System(speaker=Speaker(), listener=Listener(), ordered=True, losses=losses, limits={"messages": 2})


@words.always
def is_heard(speaker, listener, strict):
    return not strict or (speaker.said, listener.heard) != ("abab", "aab")
