//! The `lease-lock` scenario for Stateright. It mirrors LeaseLock.tla and uses the same names.

use stateright::{Model, Property};

use crate::small_set::SmallSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Method {
    Acquire,
    Grant(u8),
    Write(u8),
    Release(u8),
}

/// A message from a client or to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    client: usize,
    method: Method,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Client {
    asked: bool,
    token: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    free: bool,
    leases: u8,
    writes: Vec<u8>,
    clients: [Client; 2],
    messages: SmallSet<Message>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Ask(usize),
    Write(usize),
    GiveBack(usize),
    Expire,
    Deliver(Message),
}

pub struct LeaseLock {
    pub leases: u8,
    pub writes: u8,
}

impl Model for LeaseLock {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let clients = [Client { asked: false, token: 0 }; 2];
        vec![State { free: true, leases: 0, writes: vec![], clients, messages: SmallSet::new() }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        for (me, client) in state.clients.iter().enumerate() {
            if !client.asked {
                actions.push(Action::Ask(me));
            }
            if client.token != 0 {
                actions.extend([Action::Write(me), Action::GiveBack(me)]);
            }
        }
        if !state.free {
            actions.push(Action::Expire);
        }
        actions.extend(state.messages.iter().copied().map(Action::Deliver));
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        let mut next = state.clone();
        let sent = match action {
            Action::Ask(client) => {
                next.clients[client].asked = true;
                Message { client, method: Method::Acquire }
            }
            Action::Write(client) => Message { client, method: Method::Write(state.clients[client].token) },
            Action::GiveBack(client) => {
                next.clients[client] = Client { asked: false, token: 0 };
                Message { client, method: Method::Release(state.clients[client].token) }
            }
            Action::Expire => {
                next.free = true;
                return Some(next);
            }
            Action::Deliver(message) => {
                next.messages = state.messages.without(&message);
                match message.method {
                    Method::Acquire if !state.free || state.leases == self.leases => return None,
                    Method::Acquire => {
                        (next.free, next.leases) = (false, state.leases + 1);
                        next.messages.insert(Message { method: Method::Grant(next.leases), ..message });
                    }
                    Method::Grant(token) => next.clients[message.client].token = token,
                    Method::Release(token) => next.free |= token == state.leases,
                    Method::Write(token) if state.writes.iter().any(|&write| token < write) => {}
                    Method::Write(_) if state.writes.len() == self.writes as usize => return None,
                    Method::Write(token) => next.writes.push(token),
                }
                return Some(next);
            }
        };
        next.messages.insert(sent).then_some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("no stale write", |_, state: &State| state.writes.is_sorted())]
    }
}
