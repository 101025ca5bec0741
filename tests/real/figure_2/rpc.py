"""A Raft with exactly the state and the RPCs of Figure 2, which reports nothing optional.

A response has only a term and a result, and the transport pairs it with its call. The leader has a matchIndex
for itself and keeps the array when it steps down. It sends entries and commits only when its timer fires.
An event that does not apply is ignored.
"""

import json


class Node:
    def __init__(self, me, size):
        self.me = me
        self.size = size
        self.term = 0
        self.voted_for = 0
        self.log = [{"term": 0, "value": ""}]
        self.restart()

    def restart(self):
        self.role = "follower"
        self.commit = 0
        self.voters = []
        self.next = [0] * (self.size + 1)
        self.match = [0] * (self.size + 1)

    def crash(self):
        self.restart()
        self.role = ""

    def others(self):
        return [to for to in range(1, self.size + 1) if to != self.me]

    def campaign(self):
        self.role = "candidate"
        self.term += 1
        self.voted_for = self.me
        self.voters = [self.me]
        last = {"index": len(self.log) - 1, "logTerm": self.log[-1]["term"]}
        return [{"type": "MsgVote", "to": to, **last} for to in self.others()]

    def propose(self, value):
        self.log.append({"term": self.term, "value": value})
        self.match[self.me] = len(self.log) - 1

    def beat(self):
        for index in range(self.commit + 1, len(self.log)):
            copies = sum(match >= index for match in self.match)
            if 2 * copies > self.size and self.log[index]["term"] == self.term:
                self.commit = index
        return [self.append_entries_for(to) for to in self.others()]

    def append_entries_for(self, to):
        first = self.next[to]
        previous = {"index": first - 1, "logTerm": self.log[first - 1]["term"]}
        return {"type": "MsgApp", "to": to, **previous, "entries": self.log[first:], "commit": self.commit}

    def request_vote(self, call):
        is_free = self.voted_for in (0, call["from"])
        is_up_to_date = (call["logTerm"], call["index"]) >= (self.log[-1]["term"], len(self.log) - 1)
        if is_free and is_up_to_date:
            self.voted_for = call["from"]
        return is_free and is_up_to_date

    def append_entries(self, call):
        self.role = "follower"
        index = call["index"]
        if index >= len(self.log) or self.log[index]["term"] != call["logTerm"]:
            return False
        for entry in call["entries"]:
            index += 1
            if index == len(self.log) or self.log[index]["term"] != entry["term"]:
                self.log[index:] = [entry]
        self.commit = max(self.commit, min(call["commit"], index))
        return True

    def receive(self, message):
        sender = message["from"]
        if message["term"] > self.term:
            self.term = message["term"]
            self.voted_for = 0
            self.role = "follower"
        if handler := {"MsgVote": self.request_vote, "MsgApp": self.append_entries}.get(message["type"]):
            success = message["term"] == self.term and handler(message)
            call = {"term": message["term"], "index": message["index"] + len(message.get("entries", ()))}
            return [{"type": message["type"] + "Resp", "to": sender, "reject": not success, "call": call}]
        if message["call"]["term"] == self.term:
            self.returned(sender, message)
        return []

    def returned(self, sender, response):
        match response["type"], self.role, response["reject"]:
            case "MsgVoteResp", "candidate", False:
                self.voters = sorted({*self.voters, sender})
                if 2 * len(self.voters) > self.size:
                    self.role = "leader"
                    self.next = [len(self.log)] * (self.size + 1)
                    self.match = [0] * (self.size + 1)
                    self.match[self.me] = len(self.log) - 1
            case "MsgAppResp", "leader", False:
                self.match[sender] = max(self.match[sender], response["call"]["index"])
                self.next[sender] = self.match[sender] + 1
            case "MsgAppResp", "leader", True:
                self.next[sender] = max(1, self.next[sender] - 1)

    def handle(self, request):
        match request["do"], self.role:
            case "restart", "":
                self.restart()
            case "crash", _:
                self.crash()
            case "campaign", "follower" | "candidate":
                return self.campaign()
            case "propose", "leader":
                self.propose(request["value"])
            case "beat", "leader":
                return self.beat()
            case "receive", role if role:
                return self.receive(request["message"])
        return []


def respond(request):
    node = Node(request["id"], request["peers"])
    vars(node).update(json.loads(request["state"] or "{}"))
    sends = [{"from": node.me, "term": node.term, **message} for message in node.handle(request)]
    view = {
        "up": bool(node.role),
        "role": node.role,
        "term": node.term,
        "vote": node.voted_for,
        "commit": node.commit,
        "log": node.log[1:],
        "peers": [{"id": peer, "match": node.match[peer]} for peer in range(1, node.size + 1)],
    }
    return {"state": json.dumps(vars(node)), "view": view, "sends": sends}
