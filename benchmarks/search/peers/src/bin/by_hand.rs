//! A performance baseline: a breadth-first checker specialized to Ongaro.tla, without symmetry reduction.
//!
//! It exploits facts that a general checker cannot: field widths, a single value, at most one message in
//! flight, and the approximate number of states. It compares full states, not hashes.

const SERVERS: u32 = 3;
const TERMS: u32 = 2;
const ENTRIES: u32 = 1;
/// The table never grows: it ends a little under half full.
const SLOTS: usize = 1 << 22;
/// How many successors are gathered before any is looked up.
const BATCH: usize = 256;
const _: () = assert!(SERVERS <= 3 && TERMS <= 3 && ENTRIES <= 2, "the fields are too narrow");

/// A word for each server, and one for the message in flight, which is 0 if there is none.
type State = [Word; NETWORK + 1];
const NETWORK: usize = SERVERS as usize;

#[derive(Clone, Copy, Debug, PartialEq)]
struct Word(u32);
/// The lowest bit and the width.
type Field = (u32, u32);

// A server. NEXT, MATCHED and LOG are rows of two-bit items; an entry is its term, which is never 0.
const TERM: Field = (0, 2);
const VOTED: Field = (2, 2);
const ROLE: Field = (4, 2);
const COMMIT: Field = (6, 2);
const ANSWERED: Field = (8, 3);
const GRANTED: Field = (11, 3);
const NEXT: Field = (14, 6);
const MATCHED: Field = (20, 6);
const LOG: Field = (26, 2 * ENTRIES);
const FOLLOWER: u32 = 0;
const CANDIDATE: u32 = 1;
const LEADER: u32 = 2;
const NOBODY: u32 = 3;
const ONE_EACH: u32 = 0b01_01_01;

// A message, which has TERM and COMMIT too. Its kind is in the top two bits.
const FROM: Field = (2, 2);
const TO: Field = (4, 2);
const INDEX: Field = (8, 2);
const INDEX_TERM: Field = (10, 2);
const ENTRY: Field = (12, 2);
const YES: Field = (14, 1);
const KIND: u32 = 3 << 30;
const ASK: Word = Word(0);
const VOTE: Word = Word(1 << 30);
const APPEND: Word = Word(2 << 30);
const APPENDED: Word = Word(3 << 30);
const NOTHING: Word = Word(0);

fn item(row: Field, position: u32) -> Field {
    (row.0 + 2 * position, 2)
}

impl Word {
    fn get(self, (low, width): Field) -> u32 {
        self.0 >> low & ((1 << width) - 1)
    }
    fn set(self, (low, width): Field, value: u32) -> Word {
        debug_assert!(value < 1 << width);
        Word(self.0 & !(((1 << width) - 1) << low) | value << low)
    }
    fn leads(self) -> bool {
        self.get(ROLE) == LEADER
    }
    fn len(self) -> u32 {
        (0..ENTRIES).filter(|&position| self.get(item(LOG, position)) != 0).count() as u32
    }
    fn prefix(self, len: u32) -> u32 {
        self.get((LOG.0, 2 * len))
    }
    /// Entries count from 1; where there is none, the term is 0.
    fn term_at(self, index: u32) -> u32 {
        self.get(LOG) << 2 >> (2 * index) & 3
    }
    fn restart(self) -> Word {
        let server = self.set(ROLE, FOLLOWER).set(COMMIT, 0).set(ANSWERED, 0).set(GRANTED, 0);
        server.set(NEXT, ONE_EACH).set(MATCHED, 0)
    }
}

/// Returns the receiver's next state and the message then in flight, which may be the same message.
fn receive(server: Word, message: Word) -> Option<(Word, Word)> {
    let (from, term, index) = (message.get(FROM), server.get(TERM), message.get(INDEX));
    if message.get(TERM) > term {
        return Some((server.set(TERM, message.get(TERM)).set(ROLE, FOLLOWER).set(VOTED, NOBODY), message));
    }
    let (is_current, len, next) = (message.get(TERM) == term, server.len(), item(NEXT, from));
    let reply = |kind: Word| kind.set(FROM, message.get(TO)).set(TO, from).set(TERM, term);
    Some(match Word(message.0 & KIND) {
        ASK => {
            let may_vote = [NOBODY, from].contains(&server.get(VOTED));
            let yes =
                is_current && may_vote && (message.get(INDEX_TERM), index) >= (server.term_at(len), len);
            (if yes { server.set(VOTED, from) } else { server }, reply(VOTE).set(YES, yes.into()))
        }
        VOTE | APPENDED if !is_current => (server, NOTHING),
        VOTE => {
            let granted = server.get(GRANTED) | message.get(YES) << from;
            (server.set(ANSWERED, server.get(ANSWERED) | 1 << from).set(GRANTED, granted), NOTHING)
        }
        APPENDED if message.get(YES) == 0 => (server.set(next, 1.max(server.get(next) - 1)), NOTHING),
        APPENDED => (server.set(next, index + 1).set(item(MATCHED, from), index), NOTHING),
        _ if !is_current => (server, reply(APPENDED)),
        _ if server.leads() => return None,
        _ if server.get(ROLE) == CANDIDATE => (server.set(ROLE, FOLLOWER), message),
        _ if index > len || server.term_at(index) != message.get(INDEX_TERM) => (server, reply(APPENDED)),
        _ => match (message.get(ENTRY), server.term_at(index + 1)) {
            (entry @ 1.., 0) => (server.set(item(LOG, len), entry), message),
            (entry @ 1.., mine) if entry != mine => (server.set(item(LOG, len - 1), 0), message),
            (entry, _) => {
                let answer = reply(APPENDED).set(YES, 1).set(INDEX, index + u32::from(entry != 0));
                (server.set(COMMIT, message.get(COMMIT)), answer)
            }
        },
    })
}

/// Calls `step` for each transition with the affected server's id, its next state and the message in flight.
fn each_step(state: &State, mut step: impl FnMut(u32, Word, Word)) {
    let message = state[NETWORK];
    for (me, &server) in (0..SERVERS).zip(state) {
        let (term, len) = (server.get(TERM), server.len());
        let peers = (0..SERVERS).filter(|_| message == NOTHING);
        let send = |kind: Word, to, index| {
            let addressed = kind.set(FROM, me).set(TO, to).set(TERM, term);
            addressed.set(INDEX, index).set(INDEX_TERM, server.term_at(index))
        };
        step(me, server.restart(), message);
        if !server.leads() && term < TERMS {
            let candidate = server.set(ROLE, CANDIDATE).set(TERM, term + 1).set(VOTED, NOBODY);
            step(me, candidate.set(ANSWERED, 0).set(GRANTED, 0), message);
        }
        if server.get(ROLE) == CANDIDATE {
            if 2 * server.get(GRANTED).count_ones() > SERVERS {
                step(me, server.set(ROLE, LEADER).set(NEXT, (len + 1) * ONE_EACH).set(MATCHED, 0), message);
            }
            for peer in peers.filter(|peer| server.get(ANSWERED) & 1 << peer == 0) {
                step(me, server, send(ASK, peer, len));
            }
        } else if server.leads() {
            if len < ENTRIES {
                step(me, server.set(item(LOG, len), term), message);
            }
            let agree = |n| (0..SERVERS).filter(|&id| id == me || server.get(item(MATCHED, id)) >= n).count();
            let most = (1..=len).rev().find(|&index| 2 * agree(index) as u32 > SERVERS).unwrap_or(0);
            step(me, if server.term_at(most) == term { server.set(COMMIT, most) } else { server }, message);
            for peer in peers.filter(|&peer| peer != me) {
                let next = server.get(item(NEXT, peer));
                let append = send(APPEND, peer, next - 1).set(ENTRY, server.term_at(next));
                step(me, server, append.set(COMMIT, len.min(next).min(server.get(COMMIT))));
            }
        }
    }
    if message != NOTHING {
        let to = message.get(TO);
        if let Some((server, left)) = receive(state[to as usize], message) {
            step(to, server, left);
        }
        step(to, state[to as usize], NOTHING); // The message is lost.
    }
}

/// Checks the five invariants. `main` checks the transition property.
fn check(state: &State) -> Result<(), &'static str> {
    let must = |name, holds: bool| holds.then_some(()).ok_or(name);
    for (id, a) in state[..NETWORK].iter().enumerate() {
        let (term, commit) = (a.get(TERM), a.get(COMMIT));
        must("commit index within log", commit <= a.len())?;
        for b in (1..NETWORK).map(|offset| state[(id + offset) % NETWORK]) {
            let agree = |len| a.prefix(len) == b.prefix(len);
            let share = |index| a.term_at(index) != 0 && a.term_at(index) == b.term_at(index);
            must("election safety", !(a.leads() & b.leads() & (term == b.get(TERM))))?;
            must("log matching", (0..ENTRIES).all(|n| !share(n + 1) || agree(n)))?;
            must("state machine safety", agree(commit.min(b.get(COMMIT))))?;
            must("leader completeness", !b.leads() | (b.get(TERM) < term) | agree(commit))?;
        }
    }
    Ok(())
}

fn fail(property: &str, last: State, parent: usize, states: &[(State, u32)]) -> ! {
    eprintln!("Violated: {property}. The trace, last state first:\n{last:08x?}");
    let trace = std::iter::successors(Some(parent), |&at| (at > 0).then(|| states[at].1 as usize));
    trace.for_each(|at| eprintln!("{:08x?}", states[at].0));
    std::process::exit(1)
}

fn hash(state: &State) -> u32 {
    let mix = |sum: u64, word: &Word| (sum ^ u64::from(word.0)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    (state.iter().fold(0, mix) >> 32) as u32
}

fn main() {
    let mut first = [Word(0).set(TERM, 1).set(VOTED, NOBODY).restart(); NETWORK + 1];
    first[NETWORK] = NOTHING;
    check(&first).expect("violated in the first state");
    // Each state with its parent's index, in discovery order. This also serves as the queue.
    let mut states: Vec<(State, u32)> = Vec::with_capacity(SLOTS / 2);
    // A slot holds an index into `states`. Its high bits hold part of the hash, to skip most comparisons.
    // Empty is not 0, because memory that is first read and then written faults twice.
    const EMPTY: u32 = u32::MAX;
    let mut table = vec![EMPTY; SLOTS];
    let mut batch = vec![(first, 0, hash(&first))];
    let (mut at, mut transitions) = (0, 0u64);
    while !batch.is_empty() {
        // Reading every slot in a tight loop first lets the cache misses overlap.
        std::hint::black_box(batch.iter().fold(0, |sum, &(.., hash)| sum ^ table[hash as usize % SLOTS]));
        'batch: for (state, parent, hash) in batch.drain(..) {
            let (mut slot, tag) = (hash as usize % SLOTS, hash & !(SLOTS as u32 - 1));
            while table[slot] != EMPTY {
                let position = (table[slot] ^ tag) as usize;
                if position < SLOTS && states[position].0 == state {
                    continue 'batch;
                }
                slot = (slot + 1) % SLOTS;
            }
            check(&state).unwrap_or_else(|property| fail(property, state, parent as usize, &states));
            assert!(states.len() < SLOTS / 8 * 7, "the table is too small");
            table[slot] = tag | states.len() as u32;
            states.push((state, parent));
        }
        while at < states.len() && batch.len() < BATCH {
            let state = states[at].0;
            each_step(
                &state,
                #[inline(always)]
                |id, after, message| {
                    let before = state[id as usize];
                    transitions += 1;
                    if (after, message) == (before, state[NETWORK]) {
                        return;
                    }
                    let mut next: State =
                        std::array::from_fn(|n| if n == id as usize { after } else { state[n] });
                    next[NETWORK] = message;
                    let still_leads = before.leads() && after.leads() && before.get(TERM) == after.get(TERM);
                    if still_leads && after.prefix(before.len()) != before.get(LOG) {
                        fail("leader append only", next, at, &states);
                    }
                    batch.push((next, at as u32, hash(&next)));
                },
            );
            at += 1;
        }
    }
    println!("{{\"states\": {}, \"transitions\": {transitions}}}", states.len());
}
