//! Building B-trees with less code.

/// Collects by inserting. A B-tree's own `collect` sorts first, which adds a sort to the page's download for each type of
/// item.
pub fn inserted<C: Default + Extend<T>, T>(items: impl IntoIterator<Item = T>) -> C {
    let mut collection = C::default();
    collection.extend(items);
    collection
}
