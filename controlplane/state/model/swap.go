package model

// HostSwap is all swap space of a host.
type HostSwap struct {
	Reported    bool // false for a simulated host, and for an agent of an earlier release
	MiB         int
	Unencrypted bool // some of it is on a disk without dm-crypt
	Compressed  bool // zswap or zram is in use
}
