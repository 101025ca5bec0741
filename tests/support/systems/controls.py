"""A model with control characters in a value, a message, a violation and its descriptions."""

from seatrial import Process, System, may, require, scenario

CONTROLS = "\x1b[2J\x07\x7f\x9b\u202e\u2066\u200f\u061c\u2028evil"


class Box(Process):
    text = ""

    def put(self, text):
        self.text = text


class Sender(Process):
    box: Box
    sent = False

    @may
    def send_it(self):
        require(not self.sent)
        self.sent = True
        self.box.put(CONTROLS)


@scenario
def controls():
    """A box \u202e\x1b."""  # noqa: D301  # the characters themselves
    return System(box=Box(), sender=Sender())


@controls.always
def empty(box):
    """It is empty \u202e\x1b."""  # noqa: D301  # the characters themselves
    return not box.text or f"the box has {box.text}"
