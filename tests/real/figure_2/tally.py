"""A Raft of Figure 2 that reports the votes it was granted, and sends all missing entries at once."""

import json

VOLATILE = {"up": True, "role": "follower", "lead": 0, "commit": 0, "votes": {}, "peers": []}
NEW = {**VOLATILE, "term": 0, "vote": 0, "log": []}


def term_at(node, index):
    return node["log"][index - 1]["term"] if index > 0 else 0


def appends(node, peers):
    for peer in peers:
        index = peer["next"] - 1
        content = {"logTerm": term_at(node, index), "entries": node["log"][index:], "commit": node["commit"]}
        yield {"type": "MsgApp", "to": peer["id"], "index": index, **content}


def step(node, me, others, event):
    leads = node["role"] == "leader"
    size = len(node["log"])
    match event["do"], node["up"]:
        case "look", _:
            return []
        case ("crash", True) | ("restart", False):
            node.update(VOLATILE, up=not node["up"])
            return []
        case "campaign", True if not leads:
            node.update(role="candidate", term=node["term"] + 1, vote=me, votes={str(me): True})
            last = {"index": size, "logTerm": term_at(node, size)}
            return [{"type": "MsgVote", "to": to, **last} for to in others]
        case "propose" | "beat", True if leads:
            if event["do"] == "propose":
                node["log"].append({"term": node["term"], "value": event["value"]})
            return appends(node, node["peers"])
        case "receive", True:
            return receive(node, others, event["message"])


def receive(node, others, message):
    if message["term"] > node["term"]:
        node.update(role="follower", term=message["term"], vote=0, votes={}, peers=[])
    is_current = message["term"] == node["term"]
    reply = {"type": message["type"] + "Resp", "to": message["from"]}
    match message["type"], node["role"]:
        case "MsgVote", _:
            return [{**reply, "reject": not (is_current and vote(node, message))}]
        case "MsgApp", _ if is_current and append(node, message):
            return [{**reply, "reject": False, "index": message["index"] + len(message["entries"])}]
        case "MsgApp", _:
            return [{**reply, "reject": True, "index": message["index"]}]
        case "MsgVoteResp", "candidate" if is_current and not message["reject"]:
            return count(node, others, message["from"])
        case "MsgAppResp", "leader" if is_current:
            return acknowledge(node, message)
    return []


def vote(node, message):
    size = len(node["log"])
    is_free = node["vote"] in (0, message["from"])
    is_up_to_date = (message["logTerm"], message["index"]) >= (term_at(node, size), size)
    if is_free and is_up_to_date:
        node["vote"] = message["from"]
    return is_free and is_up_to_date


def append(node, message):
    node.update(role="follower", votes={})
    log = node["log"]
    if not 0 <= message["index"] <= len(log) or term_at(node, message["index"]) != message["logTerm"]:
        return False
    for position, entry in enumerate(message["entries"], message["index"]):
        if position == len(log) or log[position] != entry:
            log[position:] = [entry]
    node["commit"] = max(node["commit"], min(message["commit"], message["index"] + len(message["entries"])))
    return True


def count(node, others, voter):
    node["votes"][str(voter)] = True
    if 2 * len(node["votes"]) <= len(others) + 1:
        return []
    peers = [{"id": to, "match": 0, "next": len(node["log"]) + 1} for to in others]
    node.update(role="leader", votes={}, peers=peers)
    return appends(node, peers)


def acknowledge(node, message):
    (peer,) = (peer for peer in node["peers"] if peer["id"] == message["from"])
    if message["reject"]:
        peer["next"] = max(peer["match"] + 1, peer["next"] - 1)
        return appends(node, [peer])
    peer["match"] = max(peer["match"], message["index"])
    peer["next"] = peer["match"] + 1
    stored = sorted([len(node["log"]), *(peer["match"] for peer in node["peers"])])[len(node["peers"]) // 2]
    if stored > node["commit"] and term_at(node, stored) == node["term"]:
        node["commit"] = stored
    return []


def respond(request):
    node = json.loads(request["state"] or json.dumps(NEW))
    me = request["id"]
    sends = step(node, me, [to for to in range(1, request["peers"] + 1) if to != me], request)
    if sends is None:
        return {"not": True}
    sends = [{"from": me, "term": node["term"], **message} for message in sends]
    return {"state": json.dumps(node), "view": node, "sends": sends}
