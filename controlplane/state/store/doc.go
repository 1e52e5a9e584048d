// Package store holds the control plane's rows, and encodes and decodes changes to them. It provides tables,
// transactions, change sets and snapshots.
//
// An update is a closure that receives a transaction. It runs once, on the leader (Line). The rows that it wrote are
// replicated (Entry), and every replica applies them (Replica). Package consensus connects the leader to the replicas
// with a Raft log. Memory, which is for tests, connects them directly. DESIGN.md in this folder explains the rules.
//
// Rows are kept encoded, in the trees of package tree.
package store
