"""A Raft server and its test, which ``seatrial new NAME --like asyncio-raft`` copies."""
