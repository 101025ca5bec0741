//! A driver for tikv's Raft library: the protocol is in docs/guides/real-code.md.
//!
//! `seatrial driver check examples/raft-rs/target/release/raft-rs-driver`

use protobuf::Message as _;
use raft::prelude::{ConfState, Entry, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, GetEntriesContext, RawNode, StateRole, Storage};
use serde_json::{json, Value};
use std::collections::{BTreeMap, HashMap};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{stdin, BufRead};
use std::panic::{catch_unwind, AssertUnwindSafe};

/// A member of a group: its disk, and the library's node while it is up.
struct Node {
    id: u64,
    peers: u64,
    disk: MemStorage,
    raw: Option<RawNode<MemStorage>>,
}

impl Node {
    fn new(id: u64, peers: u64) -> Node {
        let members = ConfState::from(((1..=peers).collect::<Vec<_>>(), vec![]));
        let mut node = Node { id, peers, disk: MemStorage::new_with_conf_state(members), raw: None };
        node.start();
        node
    }

    fn start(&mut self) {
        // Elections start only on a campaign event, never on a tick.
        let config = Config { id: self.id, election_tick: 1 << 30, heartbeat_tick: 1, ..Config::default() };
        let silent = slog::Logger::root(slog::Discard, slog::o!());
        self.raw = Some(RawNode::new(&config, self.disk.clone(), &silent).expect("a valid configuration"));
    }

    /// Applies an event. Returns the messages to send, or None if the event is not enabled.
    fn apply(&mut self, event: &Value) -> Option<Vec<Message>> {
        let leads = self.raw.as_ref().is_some_and(|node| node.raft.state == StateRole::Leader);
        match (event["do"].as_str()?, self.raw.as_mut()) {
            ("look", _) => return Some(vec![]),
            ("restart", None) => self.start(),
            ("crash", Some(_)) => self.raw = None,
            ("campaign", Some(node)) if !leads => node.campaign().expect("a follower may campaign"),
            ("beat", Some(node)) if leads => drop(node.tick()),
            // Ignore errors: a rejected call, such as a proposal without a leader, changes nothing.
            ("propose", Some(node)) if leads => drop(node.propose(vec![], event["value"].as_str()?.into())),
            ("receive", Some(node)) => {
                let raw: Vec<u8> = serde_json::from_value(event["message"]["raw"].clone()).ok()?;
                drop(node.step(Message::parse_from_bytes(&raw).ok()?));
            }
            _ => return None,
        }
        Some(self.process_ready())
    }

    /// Processes every pending Ready, as an application must: persist, send, apply.
    fn process_ready(&mut self) -> Vec<Message> {
        let mut sends = vec![];
        while let Some(node) = self.raw.as_mut().filter(|node| node.has_ready()) {
            let mut ready = node.ready();
            sends.extend(ready.take_messages());
            let mut disk = self.disk.wl();
            disk.append(ready.entries()).expect("entries that follow those on disk");
            if let Some(hard) = ready.hs() {
                disk.set_hardstate(hard.clone());
            }
            drop(disk);
            sends.extend(ready.take_persisted_messages());
            let mut light = node.advance(ready);
            if let Some(commit) = light.commit_index() {
                self.disk.wl().mut_hard_state().commit = commit;
            }
            sends.extend(light.take_messages());
            node.advance_apply();
        }
        sends
    }

    fn view(&self) -> Value {
        let hard = self.disk.initial_state().expect("a state on disk").hard_state;
        let log = match self.disk.last_index().expect("a log on disk") {
            0 => vec![], // the library panics if it is asked for no entries
            last => self.disk.entries(1, last + 1, None, GetEntriesContext::empty(false)).expect("entries"),
        };
        let mut view = json!({"up": false, "role": "", "term": hard.term, "vote": hard.vote, "lead": 0,
            "commit": hard.commit, "log": encode_entries(&log), "votes": {}, "peers": []});
        if let Some(raft) = self.raw.as_ref().map(|node| &node.raft) {
            view["up"] = json!(true);
            view["role"] = json!(format!("{:?}", raft.state).to_lowercase());
            view["lead"] = json!(raft.leader_id);
            view["commit"] = json!(raft.raft_log.committed);
            view["votes"] = json!(raft.prs().votes().iter().collect::<BTreeMap<_, _>>());
            if raft.state == StateRole::Leader {
                let others = (1..=self.peers).filter(|id| *id != self.id);
                let peers = others.filter_map(|id| Some((id, raft.prs().get(id)?)));
                view["peers"] = peers.map(|(id, p)| json!({"id": id, "match": p.matched, "next": p.next_idx})).collect();
            }
        }
        view
    }

    /// Hashes all the node state that can affect a later event.
    fn fingerprint(&self) -> String {
        let mut state = format!("{} {}", self.id, self.view());
        if let Some(raft) = self.raw.as_ref().map(|node| &node.raft) {
            state += &format!("{:?} {} {}", raft.raft_log.unstable, raft.raft_log.applied, raft.raft_log.persisted);
            for id in 1..=self.peers {
                let mut progress = raft.prs().get(id).expect("a member").clone();
                progress.recent_active = false; // read with check_quorum only
                state += &format!("{progress:?}");
            }
        }
        let mut hash = DefaultHasher::new();
        state.hash(&mut hash);
        format!("{:016x}", hash.finish())
    }
}

fn encode_entries(entries: &[Entry]) -> Value {
    entries.iter().map(|e| json!({"term": e.term, "value": String::from_utf8_lossy(&e.data)})).collect()
}

/// Encodes a message: its visible fields under etcd's names, and the raw bytes to deliver.
fn wire(m: &Message) -> Value {
    let kind = match m.get_msg_type() {
        MessageType::MsgAppend => "MsgApp".into(),
        MessageType::MsgAppendResponse => "MsgAppResp".into(),
        MessageType::MsgRequestVote => "MsgVote".into(),
        MessageType::MsgRequestVoteResponse => "MsgVoteResp".into(),
        MessageType::MsgHeartbeatResponse => "MsgHeartbeatResp".into(),
        other => format!("{other:?}"),
    };
    json!({"type": kind, "from": m.from, "to": m.to, "term": m.term, "index": m.index, "logTerm": m.log_term,
        "commit": m.commit, "reject": m.reject, "entries": encode_entries(&m.entries), "raw": m.write_to_bytes().expect("bytes")})
}

/// Rebuilds a state by replaying the events that first reached it. Each event names the previous state.
fn replay(reached: &HashMap<String, Value>, request: &Value) -> Node {
    let (mut past, mut first) = (vec![], request);
    while let Some(before) = first["state"].as_str().and_then(|state| reached.get(state)) {
        past.push(before);
        first = before;
    }
    let mut node = Node::new(first["id"].as_u64().expect("an id"), first["peers"].as_u64().expect("peers"));
    for event in past.iter().rev() {
        node.apply(event);
    }
    node
}

fn main() {
    let mut reached = HashMap::new();
    for line in stdin().lock().lines() {
        let request: Value = serde_json::from_str(&line.expect("a line")).expect("JSON");
        if request["do"] == "about" {
            println!("{}", json!({"about": "raft-rs 0.7.0"}));
            continue;
        }
        let mut node = replay(&reached, &request);
        let response = match catch_unwind(AssertUnwindSafe(|| node.apply(&request))) {
            Err(panic) => json!({"panic": panic.downcast_ref::<String>().map_or("no reason", String::as_str)}),
            Ok(None) => json!({"not": true}),
            Ok(Some(sends)) => {
                let sends: Vec<_> = sends.iter().map(wire).collect();
                json!({"state": node.fingerprint(), "view": node.view(), "sends": sends})
            }
        };
        if let Some(state) = response["state"].as_str() {
            reached.entry(state.to_string()).or_insert(request);
        }
        println!("{response}");
    }
}
