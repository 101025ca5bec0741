//! The `ongaro` scenario for Stateright. It mirrors Ongaro.tla and uses the same names.

use std::array::from_fn;

use stateright::{Model, Property};

use crate::small_set::SmallSet;

type Id = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Role {
    Follower,
    Candidate,
    Leader,
}

/// `answered` and `granted` are bit sets of servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server<const N: usize> {
    term: u8,
    vote: Option<Id>,
    log: Vec<u8>,
    role: Role,
    commit: usize,
    answered: u8,
    granted: u8,
    next: [usize; N],
    matched: [usize; N],
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Content {
    RequestVote { last: (u8, usize) },
    Vote { granted: bool },
    Append { index: usize, previous: u8, entries: Vec<u8>, commit: usize },
    Appended { success: bool, matched: usize },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    from: Id,
    to: Id,
    term: u8,
    content: Content,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State<const N: usize> {
    servers: [Server<N>; N],
    messages: SmallSet<Message>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Restart(Id),
    TimeOut(Id),
    RequestVote(Id, Id),
    BecomeLeader(Id),
    ClientRequest(Id),
    SendEntries(Id, Id),
    AdvanceCommit(Id),
    Receive(Message),
    Lose(Message),
}

pub struct Ongaro<const N: usize> {
    pub terms: u8,
    pub entries: u8,
    pub in_flight: u8,
}

fn term_at(log: &[u8], index: usize) -> u8 {
    index.checked_sub(1).map_or(0, |position| log[position])
}

impl<const N: usize> Server<N> {
    fn restart(&mut self) {
        (self.role, self.commit, self.answered, self.granted) = (Role::Follower, 0, 0, 0);
        (self.next, self.matched) = ([1; N], [0; N]);
    }

    /// The term and the index of the last entry.
    fn last(&self) -> (u8, usize) {
        (term_at(&self.log, self.log.len()), self.log.len())
    }

    fn advance_commit(&mut self, me: Id) {
        let agree = |index: usize| (0..N).filter(|&peer| peer == me || self.matched[peer] >= index).count();
        let most = (1..=self.log.len()).rev().find(|&index| 2 * agree(index) > N).unwrap_or(0);
        if term_at(&self.log, most) == self.term {
            self.commit = most;
        }
    }

    fn entries_for(&self, peer: Id) -> Content {
        let index = self.next[peer] - 1;
        let last = self.log.len().min(index + 1);
        let entries = self.log[index..last].to_vec();
        Content::Append { index, previous: term_at(&self.log, index), entries, commit: last.min(self.commit) }
    }
}

impl<const N: usize> State<N> {
    fn with(&self, id: Id, change: impl FnOnce(&mut Server<N>)) -> Option<Self> {
        let mut next = self.clone();
        change(&mut next.servers[id]);
        Some(next)
    }

    fn without(&self, message: &Message) -> Self {
        State { servers: self.servers.clone(), messages: self.messages.without(message) }
    }

    fn send(&self, from: Id, to: Id, content: Content) -> Option<Self> {
        let mut next = self.clone();
        let term = self.servers[from].term;
        next.messages.insert(Message { from, to, term, content }).then_some(next)
    }

    fn receive(&self, message: &Message) -> Option<Self> {
        let Message { from, to: me, term, ref content } = *message;
        let server = &self.servers[me];
        if term > server.term {
            return self
                .with(me, |server| (server.term, server.role, server.vote) = (term, Role::Follower, None));
        }
        let is_current = term == server.term;
        let rest = self.without(message);
        match *content {
            Content::RequestVote { last } => {
                let may_vote = server.vote.is_none_or(|vote| vote == from);
                let granted = is_current && may_vote && last >= server.last();
                let next = rest.send(me, from, Content::Vote { granted })?;
                next.with(me, |server| server.vote = if granted { Some(from) } else { server.vote })
            }
            Content::Vote { .. } | Content::Appended { .. } if !is_current => Some(rest),
            Content::Vote { granted } => rest.with(me, |server| {
                server.answered |= 1 << from;
                server.granted |= u8::from(granted) << from;
            }),
            Content::Appended { success: true, matched } => {
                rest.with(me, |server| (server.next[from], server.matched[from]) = (matched + 1, matched))
            }
            Content::Appended { .. } => {
                rest.with(me, |server| server.next[from] = 1.max(server.next[from] - 1))
            }
            Content::Append { index, previous, ref entries, commit } => {
                let matches = index <= server.log.len() && term_at(&server.log, index) == previous;
                if !is_current || (server.role == Role::Follower && !matches) {
                    return rest.send(me, from, Content::Appended { success: false, matched: 0 });
                }
                match (server.role, entries.first(), server.log.get(index)) {
                    (Role::Leader, ..) => None,
                    (Role::Candidate, ..) => self.with(me, |server| server.role = Role::Follower),
                    (_, Some(&entry), None) => self.with(me, |server| server.log.push(entry)),
                    (_, Some(entry), Some(mine)) if entry != mine => self.with(me, |server| {
                        server.log.pop();
                    }),
                    _ => {
                        let answer = Content::Appended { success: true, matched: index + entries.len() };
                        rest.send(me, from, answer)?.with(me, |server| server.commit = commit)
                    }
                }
            }
        }
    }
}

impl<const N: usize> Model for Ongaro<N> {
    type State = State<N>;
    type Action = Action;

    fn init_states(&self) -> Vec<State<N>> {
        let (role, log) = (Role::Follower, vec![]);
        let (next, matched) = ([1; N], [0; N]);
        let server =
            Server { term: 1, vote: None, log, role, commit: 0, answered: 0, granted: 0, next, matched };
        vec![State { servers: from_fn(|_| server.clone()), messages: SmallSet::new() }]
    }

    fn actions(&self, state: &State<N>, actions: &mut Vec<Action>) {
        let may_send = state.messages.len() < self.in_flight.into();
        for (id, server) in state.servers.iter().enumerate() {
            actions.push(Action::Restart(id));
            if server.role != Role::Leader && server.term < self.terms {
                actions.push(Action::TimeOut(id));
            }
            if server.role == Role::Candidate {
                if 2 * server.granted.count_ones() > N as u32 {
                    actions.push(Action::BecomeLeader(id));
                }
                let silent = (0..N).filter(|&peer| may_send && server.answered & 1 << peer == 0);
                actions.extend(silent.map(|peer| Action::RequestVote(id, peer)));
            }
            if server.role == Role::Leader {
                if server.log.len() < self.entries.into() {
                    actions.push(Action::ClientRequest(id));
                }
                actions.push(Action::AdvanceCommit(id));
                let peers = (0..N).filter(|&peer| may_send && peer != id);
                actions.extend(peers.map(|peer| Action::SendEntries(id, peer)));
            }
        }
        for message in state.messages.iter() {
            actions.extend([Action::Receive(message.clone()), Action::Lose(message.clone())]);
        }
    }

    fn next_state(&self, state: &State<N>, action: Action) -> Option<State<N>> {
        let next = match action {
            Action::Restart(id) => state.with(id, Server::restart),
            Action::TimeOut(id) => state.with(id, |server| {
                (server.role, server.term, server.vote) = (Role::Candidate, server.term + 1, None);
                (server.answered, server.granted) = (0, 0);
            }),
            Action::RequestVote(id, peer) => {
                state.send(id, peer, Content::RequestVote { last: state.servers[id].last() })
            }
            Action::BecomeLeader(id) => state.with(id, |server| {
                server.role = Role::Leader;
                (server.next, server.matched) = ([server.log.len() + 1; N], [0; N]);
            }),
            Action::ClientRequest(id) => state.with(id, |server| server.log.push(server.term)),
            Action::SendEntries(id, peer) => state.send(id, peer, state.servers[id].entries_for(peer)),
            Action::AdvanceCommit(id) => state.with(id, |server| server.advance_commit(id)),
            Action::Receive(message) => state.receive(&message),
            Action::Lose(message) => Some(state.without(&message)),
        }?;
        // Stateright has no transition properties, so assert LeaderAppendOnly here.
        for (before, after) in state.servers.iter().zip(&next.servers) {
            let still_leads = (before.role, after.role) == (Role::Leader, Role::Leader);
            assert!(!still_leads || before.term != after.term || after.log.starts_with(&before.log));
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("election safety", |_, state| {
                all_pairs(state, |a, b| a.role != Role::Leader || b.role != Role::Leader || a.term != b.term)
            }),
            Property::always("log matching", |_, state| {
                all_pairs(state, |a, b| {
                    let mut both = 0..a.log.len().min(b.log.len());
                    both.all(|n| a.log[n] != b.log[n] || a.log[..n] == b.log[..n])
                })
            }),
            Property::always("commit index within log", |_, state: &State<N>| {
                state.servers.iter().all(|server| server.commit <= server.log.len())
            }),
            Property::always("state machine safety", |_, state| {
                all_pairs(state, |a, b| {
                    let both = a.commit.min(b.commit);
                    a.log[..both] == b.log[..both]
                })
            }),
            Property::always("leader completeness", |_, state| {
                all_pairs(state, |a, b| {
                    b.role != Role::Leader || b.term < a.term || b.log.starts_with(&a.log[..a.commit])
                })
            }),
        ]
    }
}

fn all_pairs<const N: usize>(state: &State<N>, holds: fn(&Server<N>, &Server<N>) -> bool) -> bool {
    let servers = &state.servers;
    (0..N).all(|a| (0..N).all(|b| a == b || holds(&servers[a], &servers[b])))
}
