// Package nemesis tests the whole control plane and its hosts in synctest bubbles. Raft, the store, actions, dispatch,
// control loops and agents are real. Disks, hypervisors, clocks and the network are simulated. Faults come from a seed
// or from readable scenarios. The package contains only tests, which DESIGN.md describes.
package nemesis
