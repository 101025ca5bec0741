"""The properties of Raft with clients (`seatrial.model.raft.service`).

The main property is `properties.linearizable`, which reads only the operations that the clients have
recorded. It would hold trivially if no operation saw another's effect, so the witnesses require observed
writes, committed retries and reads at followers and deposed leaders.
"""
