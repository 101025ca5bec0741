//! Checks one model with Stateright and prints its state counts in TLC's format.
//!
//! Usage: `peers THREADS SYSTEM LIMIT…`, where the limits are the TLA+ module's constants, in order.

use std::fmt::Debug;
use std::hash::Hash;

use stateright::{Checker, Model};

mod lease_lock;
mod ongaro;
mod small_set;
mod two_leaders;

fn search<M>(threads: u8, model: M)
where
    M: Model + Send + Sync + 'static,
    M::State: Clone + Debug + Hash + PartialEq + Send + Sync,
    M::Action: Clone + Debug + PartialEq + Send + Sync,
{
    let checker = model.checker().threads(threads.into()).spawn_bfs().join();
    checker.assert_properties();
    println!("{} states generated, {} distinct", checker.state_count(), checker.unique_state_count());
}

fn main() {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let numbers: Vec<u8> = args.iter().filter_map(|arg| arg.parse().ok()).collect();
    match (args[1].as_str(), &numbers[..]) {
        ("Ongaro", &[threads, 2, terms, entries, in_flight]) => {
            search(threads, ongaro::Ongaro::<2> { terms, entries, in_flight });
        }
        ("Ongaro", &[threads, 3, terms, entries, in_flight]) => {
            search(threads, ongaro::Ongaro::<3> { terms, entries, in_flight });
        }
        ("TwoLeaders", &[threads, revisions]) => {
            search(threads, two_leaders::TwoLeaders { revisions });
        }
        ("LeaseLock", &[threads, leases, writes]) => {
            search(threads, lease_lock::LeaseLock { leases, writes });
        }
        _ => panic!("expected the number of threads, a system and its limits, not {args:?}"),
    }
}
