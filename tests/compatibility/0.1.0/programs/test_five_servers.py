from seatrial import Fuzz


class TestFiveServers(Fuzz):
    scenario = "raft"
    parameters = {
        "servers": 5,
        "terms": 6,
        "entries": 3,
        "requests": 6,
        "crashes": 2,
        "cuts": 2,
        "in-flight": None,
    }
