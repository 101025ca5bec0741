"""A Raft of Figure 2 whose JSON is like Go's: zeros are omitted from messages, and empty lists are null.

It knows its leader, sends one entry at a time, addresses its peers in reverse order, and puts a hint in a
rejection. Its `votes` are always empty, since it keeps them in a bit mask.
"""

import json

RESET = {"role": "follower", "leader": 0, "ballots": 0, "progress": {}}


def term_of(state, index):
    return [0, *(term for term, _ in state["entries"])][index]


def replicate(state, to):
    previous = state["progress"][str(to)]["next"] - 1
    batch = [{"term": term, "value": value} for term, value in state["entries"][previous : previous + 1]]
    content = {"logTerm": term_of(state, previous), "entries": batch or None, "commit": state["commit"]}
    return {"type": "MsgApp", "to": to, "index": previous, **content}


def on_vote(state, message, peers):
    mine = (term_of(state, -1), len(state["entries"]))
    is_free = state["vote"] in (0, message["from"])
    is_up_to_date = (message["logTerm"], message["index"]) >= mine
    if message["term"] < state["term"] or not is_free or not is_up_to_date:
        return [{"type": "MsgVoteResp", "to": message["from"], "reject": True}]
    state["vote"] = message["from"]
    return [{"type": "MsgVoteResp", "to": message["from"]}]


def on_vote_response(state, message, peers):
    if state["role"] != "candidate" or message["term"] < state["term"] or message["reject"]:
        return []
    state["ballots"] |= 1 << message["from"]
    if 2 * (state["ballots"].bit_count() + 1) <= len(peers) + 1:
        return []
    progress = {str(to): {"next": len(state["entries"]) + 1, "match": 0} for to in peers}
    state.update(RESET, role="leader", progress=progress)
    return [replicate(state, to) for to in peers]


def on_append(state, message, peers):
    entries = state["entries"]
    last = message["index"]
    reply = {"type": "MsgAppResp", "to": message["from"]}
    if message["term"] < state["term"]:
        return [{**reply, "reject": True}]
    state.update(RESET, leader=message["from"])
    if last > len(entries) or term_of(state, last) != message["logTerm"]:
        return [{**reply, "reject": True, "index": min(last - 1, len(entries)), "logTerm": -1}]
    for entry in message["entries"] or ():
        last += 1
        if last > len(entries) or term_of(state, last) != entry["term"]:
            entries[last - 1 :] = [[entry["term"], entry["value"]]]
    state["commit"] = max(state["commit"], min(message["commit"], last))
    return [{**reply, "index": last}]


def on_append_response(state, message, peers):
    if state["role"] != "leader" or message["term"] < state["term"]:
        return []
    progress = state["progress"][str(message["from"])]
    if message["reject"]:
        progress["next"] = max(progress["match"], message["index"]) + 1
        return []
    progress["match"] = max(progress["match"], message["index"])
    progress["next"] = progress["match"] + 1
    copies = 1 + sum(other["match"] >= progress["match"] for other in state["progress"].values())
    if 2 * copies > len(peers) + 1 and term_of(state, progress["match"]) == state["term"]:
        state["commit"] = max(state["commit"], progress["match"])
    return []


HANDLERS = {
    "MsgVote": on_vote,
    "MsgVoteResp": on_vote_response,
    "MsgApp": on_append,
    "MsgAppResp": on_append_response,
}


def handle(state, request, peers):
    match request["do"], state["role"]:
        case "look", _:
            return []
        case "restart", "":
            state.update(RESET)
            return []
        case "crash", role if role:
            state.update(RESET, role="", commit=0)
            return []
        case "campaign", "follower" | "candidate":
            state.update(RESET, role="candidate", term=state["term"] + 1, vote=request["id"])
            last = {"index": len(state["entries"]), "logTerm": term_of(state, -1)}
            return [{"type": "MsgVote", "to": to, **last} for to in peers]
        case "propose" | "beat", "leader":
            if request["do"] == "propose":
                state["entries"].append([state["term"], request["value"]])
            return [replicate(state, to) for to in peers]
        case "receive", role if role:
            message = {"index": 0, "logTerm": 0, "commit": 0, "reject": False, **request["message"]}
            if message["term"] > state["term"]:
                state.update(RESET, term=message["term"], vote=0)
            return HANDLERS[message["type"]](state, message, peers)


def respond(request):
    state = {
        **RESET,
        "term": 0,
        "vote": 0,
        "commit": 0,
        "entries": [],
        **json.loads(request["state"] or "{}"),
    }
    sends = handle(state, request, [to for to in range(request["peers"], 0, -1) if to != request["id"]])
    if sends is None:
        return {"not": True}
    header = {"from": request["id"], "term": state["term"]}
    sends = [header | {key: value for key, value in message.items() if value != 0} for message in sends]
    view = {
        **{key: state[key] for key in ("role", "term", "vote", "commit")},
        "up": bool(state["role"]),
        "lead": state["leader"],
        "log": [{"term": term, "value": value} for term, value in state["entries"]],
        "votes": {},
        "peers": [{"id": int(peer), **progress} for peer, progress in state["progress"].items()] or None,
    }
    return {"state": json.dumps(state), "view": view, "sends": sends or None}
