// Package cluster joins servers into a cluster. It provides the cluster port and its TLS, joining with a token,
// forwarding from followers to the leader, and membership management. DESIGN.md in this folder lists its guarantees.
package cluster
