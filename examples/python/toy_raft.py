"""A minimal Raft and its driver. The leader always sends its whole log, so it needs no next index."""

import json
import sys

MEMORY = {"up": True, "role": "follower", "lead": 0, "commit": 0, "votes": {}, "peers": []}
NEW = {**MEMORY, "term": 0, "vote": 0, "log": []}


def react(node, me, others, event):
    """Apply an event to the node. Return the messages to send, or None if the event is not enabled."""
    leads = node["role"] == "leader"
    match event["do"], node["up"]:
        case "look", _:
            return []
        case "crash", True:
            node.update(MEMORY, up=False, role="")
            return []
        case "restart", False:
            node.update(MEMORY)
            return []
        case "campaign", True if not leads:
            follow(node, node["term"] + 1)
            node.update(role="candidate", vote=me, votes={str(me): True})
            return [{"type": "MsgVote", "to": to, **last(node["log"])} for to in others]
        case "propose", True if leads:
            node["log"].append({"term": node["term"], "value": event["value"]})
            return appends(node, others)
        case "beat", True if leads:
            return appends(node, others)
        case "receive", True:
            return receive(node, others, event["message"])


def receive(node, others, message):
    sender, log = message["from"], node["log"]
    if message["term"] > node["term"]:
        follow(node, message["term"])
    elif message["term"] < node["term"]:
        is_request = message["type"] in {"MsgVote", "MsgApp"}
        return [{"type": message["type"] + "Resp", "to": sender, "reject": True}] if is_request else []
    match message["type"], node["role"]:
        case "MsgVote", _:
            mine = last(log)
            is_current = (message["logTerm"], message["index"]) >= (mine["logTerm"], mine["index"])
            if is_current and node["vote"] in (0, sender):
                node["vote"] = sender
            return [{"type": "MsgVoteResp", "to": sender, "reject": node["vote"] != sender}]
        case "MsgVoteResp", "candidate":
            node["votes"].setdefault(str(sender), not message["reject"])
            granted, half = sum(node["votes"].values()), (len(others) + 1) // 2
            if granted > half:
                peers = [{"id": to, "match": 0, "next": 1} for to in others]
                node.update(role="leader", votes={}, peers=peers)
                return appends(node, others)
            if len(others) + 1 - (len(node["votes"]) - granted) <= half:
                node.update(role="follower", votes={})
        case "MsgApp", _:
            entries = message["entries"]
            if log[: len(entries)] != entries:
                node["log"] = entries
            commit = max(node["commit"], message["commit"])
            node.update(role="follower", votes={}, commit=commit)
            return [{"type": "MsgAppResp", "to": sender, "index": len(entries)}]
        case "MsgAppResp", "leader" if not message.get("reject"):
            for peer in node["peers"]:
                if peer["id"] == sender:
                    peer["match"] = max(peer["match"], message["index"])
            stored = sorted([len(log), *(peer["match"] for peer in node["peers"])])[len(others) // 2]
            if stored > node["commit"] and log[stored - 1]["term"] == node["term"]:
                node["commit"] = stored
    return []


def follow(node, term):
    node.update(MEMORY, commit=node["commit"], term=term, vote=0)


def last(log):
    return {"index": len(log), "logTerm": log[-1]["term"] if log else 0}


def appends(node, others):
    whole = {"index": 0, "logTerm": 0, "entries": node["log"], "commit": node["commit"]}
    return [{"type": "MsgApp", "to": to, **whole} for to in others]


for line in sys.stdin:
    asked = json.loads(line)
    node = json.loads(asked["state"] or json.dumps(NEW))
    me, others = asked["id"], [to for to in range(1, asked["peers"] + 1) if to != asked["id"]]
    sends = react(node, me, others, asked)
    if sends is None:
        answer = {"not": True}
    else:
        sends = [{"from": me, "term": node["term"], **message} for message in sends]
        answer = {"state": json.dumps(node), "view": node, "sends": sends}
    print(json.dumps(answer), flush=True)
