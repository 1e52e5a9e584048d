// Package boot runs the life cycle of a guest (a virtual machine) on its host: start, reboot, hot plug, live migration
// and stop.
//
// A boot is one run of an instance, from a start to the next stop. Its number is the epoch, which grows with each start
// and migration. The control plane sends the host an assignment (agentpb.Boot), which is the desired state of the boot.
//
// PlanBoot is a pure function that compares the assignment with the observed state, and returns the remaining steps.
// Executor observes, plans, runs the first step and returns. The next call observes again, so the host agent can crash
// between any two steps. See DESIGN.md for the invariants.
package boot
