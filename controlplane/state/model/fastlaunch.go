package model

import "time"

// The states of a FastLaunch, as EC2 names them.
const (
	FastLaunchEnabling = "enabling"
	FastLaunchEnabled  = "enabled" // at least one host has the template
	FastLaunchFailed   = "enabling-failed"
)

// FastLaunch has the hosts of a region keep a booted guest of an image. The account's launches of that
// image, type and root size continue from it.
type FastLaunch struct {
	ID string // of the hosts' templates: new each time that fast launch is enabled
	Owned
	Image      string
	Type       string
	VCPUs      int
	MemoryMiB  int
	Interfaces int // at most
	RootGiB    int
	Firmware   []string
	Threads    int `since:"6"` // per core; 0 is DefaultThreads

	// The launch template that the type and the root's size came from, if any.
	LaunchTemplate, LaunchTemplateVersion string
	// Kept and shown. One template serves any number of launches.
	TargetCount, MaxParallel int64

	State   string
	Reason  string
	Changed time.Time
}
