//! A small set stored as a sorted vector, because a BTreeSet allocates space for eleven values at once.

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SmallSet<T>(Vec<T>);

impl<T: Clone + Ord> SmallSet<T> {
    pub fn new() -> Self {
        SmallSet(vec![])
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn iter(&self) -> std::slice::Iter<'_, T> {
        self.0.iter()
    }

    /// Put a value into the set; return whether it is new.
    pub fn insert(&mut self, value: T) -> bool {
        let position = self.0.binary_search(&value);
        if let Err(position) = position {
            self.0.insert(position, value);
        }
        position.is_err()
    }

    pub fn without(&self, value: &T) -> Self {
        SmallSet(self.0.iter().filter(|other| *other != value).cloned().collect())
    }
}
