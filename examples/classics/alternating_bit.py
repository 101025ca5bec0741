"""The alternating bit protocol, after ``MCAlternatingBit`` in Leslie Lamport's *Specifying Systems*.

The sender repeats a value with a bit until the receiver echoes that bit, over FIFO channels that lose any
number of messages. There are two scenarios with the same states:

- `over_links` uses seatrial's links. Their limit prunes retransmissions that fairness demands, so whether
  values arrive is undetermined.
- `over_buffers` uses shared queues. A full queue blocks the sender, which is part of the model and not a
  limit of the search, so liveness is decided.
"""

from math import inf
from typing import NamedTuple

from seatrial import Process, Shared, System, choose, initially, may, require, scenario, will

VALUES = ("a", "b")


class Handshake(Shared):
    """Passes the first bit from the sender to the receiver. It is empty in every state."""

    bits = []


class Sender(Process):
    receiver: "Receiver"
    handshake: Handshake
    bit = 0
    acknowledged = 0
    value = None

    # The sender starts with any bit and value, and has nothing to send.
    @initially
    def start(self):
        self.bit = self.acknowledged = choose((0, 1))
        self.value = choose(VALUES)
        self.handshake.bits.append(self.bit)

    # Once its bit is acknowledged, the sender flips it and sends another value.
    @may
    def send_new_value(self):
        require(self.bit == self.acknowledged)
        self.bit, self.value = 1 - self.bit, choose(VALUES)
        self._transmit()

    # The sender repeats a value until it is acknowledged.
    @will
    def resend(self):
        require(self.bit != self.acknowledged)
        self._transmit()

    # The sender notes the receiver's bit.
    def on_acknowledgement(self, bit):
        self.acknowledged = bit

    def _transmit(self):
        self.receiver.on_value(self.bit, self.value)


class Receiver(Process):
    sender: Sender
    handshake: Handshake
    bit = 0
    value = None

    # The receiver starts with the sender's bit and any value.
    @initially
    def start(self):
        self.bit, self.value = self.handshake.bits.pop(), choose(VALUES)

    # The receiver keeps the latest bit and value.
    def on_value(self, bit, value):
        self.bit, self.value = bit, value

    # The receiver sends its bit again and again.
    @will
    def acknowledge(self):
        self.sender.on_acknowledgement(self.bit)


@scenario
def over_links(capacity=2):
    """The protocol runs over lossy FIFO links."""
    return System(
        handshake=Handshake(),
        sender=Sender(),
        receiver=Receiver(),
        ordered=True,
        losses=inf,
        fair_loss=True,
        limits={"link": capacity},
    )


class Buffers(Shared):
    capacity: int
    values = []
    acknowledgements = []

    def put(self, queue, message):
        require(len(queue) < self.capacity)
        queue.append(message)

    def take(self, queue):
        require(queue)
        return queue.pop(0)

    def lose(self, queue):
        del queue[choose(range(len(queue)))]


class BufferedSender(Sender):
    buffers: Buffers

    def _transmit(self):
        self.buffers.put(self.buffers.values, (self.bit, self.value))

    # If acknowledgements are sent again and again, one eventually arrives.
    @will(strong=True)
    def take_acknowledgement(self):
        self.on_acknowledgement(self.buffers.take(self.buffers.acknowledgements))

    # Any value in transit is lost.
    @may
    def lose_value(self):
        self.buffers.lose(self.buffers.values)


class BufferedReceiver(Receiver):
    buffers: Buffers

    # The receiver sends its bit whenever there is room.
    def acknowledge(self):
        self.buffers.put(self.buffers.acknowledgements, self.bit)

    # If values are sent again and again, one eventually arrives.
    @will(strong=True)
    def take_value(self):
        self.on_value(*self.buffers.take(self.buffers.values))

    # Any acknowledgement in transit is lost.
    @may
    def lose_acknowledgement(self):
        self.buffers.lose(self.buffers.acknowledgements)


@scenario
def over_buffers(capacity=2):
    """The protocol runs over lossy FIFO buffers of a fixed size."""
    return System(
        handshake=Handshake(), buffers=Buffers(capacity), sender=BufferedSender(), receiver=BufferedReceiver()
    )


over_buffers.never = ["deliver"]  # the subclasses replace every call of another process


class Abstract(NamedTuple):
    """A state of ``ABCorrectness``, the specification without channels."""

    sent_bit: int
    sent: str
    received_bit: int
    received: str
    acknowledged: int

    @classmethod
    def of(cls, system):
        sender, receiver = system.sender, system.receiver
        return cls(sender.bit, sender.value, receiver.bit, receiver.value, sender.acknowledged)

    def successors(self):
        if self.acknowledged == self.sent_bit:
            yield from (self._replace(sent_bit=1 - self.sent_bit, sent=value) for value in VALUES)
        if self.received_bit != self.sent_bit:
            yield self._replace(received_bit=self.sent_bit, received=self.sent)
        if self.acknowledged != self.received_bit:
            yield self._replace(acknowledged=self.received_bit)


@over_links.each_step
@over_buffers.each_step
def refines_reliable_transfer(before: System, after: System):
    """Each step sends, receives or acknowledges one value in turn, or changes only the channels."""
    state = Abstract.of(before)
    return Abstract.of(after) in {state, *state.successors()}


def is_unacknowledged(sender):
    return sender.bit != sender.acknowledged


@over_links.eventually(after=is_unacknowledged)
@over_buffers.eventually(after=is_unacknowledged)
def value_is_transferred(sender, receiver):
    """Every value is eventually received and acknowledged."""
    return sender.bit == sender.acknowledged and receiver.value == sender.value


class Impatient(Sender):
    """The sender does not wait for the acknowledgement."""

    def send_new_value(self):
        self.bit, self.value = 1 - self.bit, choose(VALUES)
        self._transmit()


class Silent(Sender):
    """The sender never repeats a value."""

    resend = None


MUTANTS = {Impatient: refines_reliable_transfer, Silent: value_is_transferred}
