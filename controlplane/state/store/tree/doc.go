// Package tree is a sorted map from byte strings to byte strings that uses little more memory than the data itself. It
// is a B+tree in which each leaf is a single blob. A Tree is immutable and is copied by assignment. An Edit creates a
// new Tree that shares all unmodified parts with the original.
//
// A leaf stores the common prefix of its keys once. It stores its first value in full, and the other values as deltas
// from the first (delta.go), because the rows of a table are similar. A leaf is a string, so it is immutable and has no
// spare capacity.
//
// A Tree's content does not depend on the order of edits, but its leaf boundaries do. Pack chooses boundaries that
// depend only on the entries. It is used for snapshots, which must be identical on all replicas.
package tree
