--------------------------- MODULE BitOverBuffers ----------------------------
(* examples/classics/alternating_bit.py in TLA+: the protocol over lossy FIFO buffers of a fixed size.      *)
EXTENDS Naturals, Sequences

CONSTANT Capacity  \* the size of a buffer

VARIABLES
    sent,          \* the sender's bit and value
    received,      \* the receiver's
    acknowledged,  \* the latest bit that the sender got back
    values,        \* the buffer from the sender to the receiver
    acks           \* the buffer in the other direction
ends == <<sent, received, acknowledged>>
vars == <<sent, received, acknowledged, values, acks>>

Packets(bit) == [bit : {bit}, value : {"a", "b"}]
Put(buffer, message) == Len(buffer) < Capacity /\ buffer' = Append(buffer, message)
Take(buffer) == buffer # <<>> /\ buffer' = Tail(buffer)
Lose(buffer) == \E i \in DOMAIN buffer : buffer' = SubSeq(buffer, 1, i - 1) \o SubSeq(buffer, i + 1, Len(buffer))

Init ==
    /\ acknowledged \in {0, 1}
    /\ sent \in Packets(acknowledged)
    /\ received \in Packets(acknowledged)
    /\ values = <<>>
    /\ acks = <<>>

\* Once its bit is acknowledged, the sender flips it and picks another value.
PickValue == sent.bit = acknowledged /\ sent' \in Packets(1 - sent.bit) /\ UNCHANGED <<received, acknowledged>>
SendNewValue == PickValue /\ Put(values, sent') /\ UNCHANGED acks

\* The sender repeats a value until it is acknowledged.
Resend == sent.bit # acknowledged /\ Put(values, sent) /\ UNCHANGED <<ends, acks>>

\* The receiver keeps the latest bit and value.
TakeValue == Take(values) /\ received' = Head(values) /\ UNCHANGED <<sent, acknowledged, acks>>

\* The receiver sends its bit whenever there is room.
Acknowledge == Put(acks, received.bit) /\ UNCHANGED <<ends, values>>

\* The sender notes the receiver's bit.
TakeAck == Take(acks) /\ acknowledged' = Head(acks) /\ UNCHANGED <<sent, received, values>>

\* Any message in transit is lost.
LoseValue == Lose(values) /\ UNCHANGED <<ends, acks>>
LoseAck == Lose(acks) /\ UNCHANGED <<ends, values>>

Next == SendNewValue \/ Resend \/ TakeValue \/ Acknowledge \/ TakeAck \/ LoseValue \/ LoseAck

Fairness == WF_vars(Resend) /\ WF_vars(Acknowledge) /\ SF_vars(TakeValue) /\ SF_vars(TakeAck)

Spec == Init /\ [][Next]_vars /\ Fairness

Transfer == received.bit # sent.bit /\ received' = sent /\ UNCHANGED <<sent, acknowledged>>
Confirm == acknowledged' = received.bit /\ UNCHANGED <<sent, received>>
RefinesReliableTransfer == [][PickValue \/ Transfer \/ Confirm]_ends

ValueIsTransferred == sent.bit # acknowledged ~> (sent.bit = acknowledged /\ received.value = sent.value)
==============================================================================
