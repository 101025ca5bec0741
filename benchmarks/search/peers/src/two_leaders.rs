//! The `kubernetes-two-leaders` scenario for Stateright. It mirrors TwoLeaders.tla and uses the same names.

use stateright::{Model, Property};

use crate::small_set::SmallSet;

const NODES: usize = 2;
const PODS: usize = 2;
const SCHEDULERS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lease {
    holder: usize,
    renewals: u8,
    transitions: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Stored<T> {
    value: Option<T>,
    at: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct List {
    lease: Stored<Lease>,
    nodes: [Option<usize>; PODS],
}

/// `assumed` holds the bindings that the scheduler has requested but not yet seen in a list response.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Scheduler {
    list: Option<List>,
    leads: bool,
    seen: Option<Lease>,
    assumed: [Option<usize>; PODS],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    Update { client: usize, lease: Lease, at: u8 },
    Bind { client: usize, pod: usize, node: usize },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    revision: u8,
    lease: Stored<Lease>,
    pods: [Stored<usize>; PODS],
    schedulers: [Scheduler; SCHEDULERS],
    requests: SmallSet<Request>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    List(usize),
    Receive(usize),
    Admit(Request),
}

pub struct TwoLeaders {
    pub revisions: u8,
}

fn campaign(me: usize, held: Stored<Lease>, seen: Option<Lease>) -> Option<Request> {
    let lease = match held.value {
        Some(lease) if lease.holder == me => Lease { renewals: lease.renewals + 1, ..lease },
        Some(lease) if seen != Some(lease) => return None,
        free => Lease { holder: me, renewals: 0, transitions: free.map_or(0, |lease| lease.transitions + 1) },
    };
    // Stateright has no transition properties, so assert LeaseIsTakenWhenExpired here.
    assert!(held.value.is_none_or(|lease| lease.holder == me || seen == Some(lease)));
    Some(Request::Update { client: me, lease, at: held.at })
}

impl State {
    fn receive(&self, me: usize, list: List) -> State {
        let mut next = self.clone();
        let scheduler = &mut next.schedulers[me];
        let requested = campaign(me, list.lease, scheduler.seen);
        requested.map(|request| next.requests.insert(request));

        scheduler.list = None;
        scheduler.seen = list.lease.value;
        scheduler.leads = list.lease.value.is_some_and(|lease| lease.holder == me);
        if !scheduler.leads {
            return next;
        }
        for pod in 0..PODS {
            scheduler.assumed[pod] = scheduler.assumed[pod].filter(|_| list.nodes[pod].is_none());
        }
        let assumed = scheduler.assumed;
        let is_pending = |pod: &usize| list.nodes[*pod].is_none() && assumed[*pod].is_none();
        let is_free = |node: &usize| !list.nodes.contains(&Some(*node)) && !assumed.contains(&Some(*node));
        let first = if me == 0 { (0..PODS).find(is_pending) } else { (0..PODS).rev().find(is_pending) };
        if let (Some(pod), Some(node)) = (first, (0..NODES).find(is_free)) {
            scheduler.assumed[pod] = Some(node);
            next.requests.insert(Request::Bind { client: me, pod, node });
        }
        next
    }

    /// Update the lease only if its revision is unchanged, and bind only unbound pods.
    fn admit(&self, request: &Request) -> State {
        let mut next = State { requests: self.requests.without(request), ..self.clone() };
        let at = self.revision + 1;
        match *request {
            Request::Update { lease, at: seen, .. } if seen == self.lease.at => {
                (next.revision, next.lease) = (at, Stored { value: Some(lease), at });
            }
            Request::Bind { pod, node, .. } if self.pods[pod].value.is_none() => {
                (next.revision, next.pods[pod]) = (at, Stored { value: Some(node), at });
            }
            _ => {}
        }
        next
    }

    /// Check the transition properties: a pod is bound once, and no update of the lease is lost.
    fn check_step(&self, next: &State) {
        for (before, after) in self.pods.iter().zip(&next.pods) {
            assert!(before.value.is_none() || before.value == after.value);
        }
        if let (Some(before), Some(after)) = (self.lease.value, next.lease.value) {
            let is_renewed = after == Lease { renewals: before.renewals + 1, ..before };
            let is_taken = (after.renewals, after.transitions) == (0, before.transitions + 1);
            assert!(after == before || is_renewed || is_taken);
        }
    }
}

impl Model for TwoLeaders {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let scheduler = Scheduler { list: None, leads: false, seen: None, assumed: [None; PODS] };
        vec![State {
            revision: (NODES + PODS) as u8,
            lease: Stored { value: None, at: 0 },
            pods: std::array::from_fn(|pod| Stored { value: None, at: (NODES + pod + 1) as u8 }),
            schedulers: std::array::from_fn(|_| scheduler.clone()),
            requests: SmallSet::new(),
        }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        for (me, scheduler) in state.schedulers.iter().enumerate() {
            actions.push(if scheduler.list.is_none() { Action::List(me) } else { Action::Receive(me) });
        }
        actions.extend(state.requests.iter().copied().map(Action::Admit));
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        let next = match action {
            Action::List(me) => {
                let mut next = state.clone();
                let nodes = state.pods.map(|pod| pod.value);
                next.schedulers[me].list = Some(List { lease: state.lease, nodes });
                next
            }
            Action::Receive(me) => state.receive(me, state.schedulers[me].list?),
            Action::Admit(request) => state.admit(&request),
        };
        state.check_step(&next);
        (next.revision <= self.revisions).then_some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("leads by the lease", |_, state: &State| {
            let is_holder = |me, seen: Option<Lease>| seen.is_some_and(|lease| lease.holder == me);
            state.schedulers.iter().enumerate().all(|(me, s)| !s.leads || is_holder(me, s.seen))
        })]
    }
}
