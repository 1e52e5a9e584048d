package model

import "time"

// The states of a FastLaunch, as EC2 names them.
const (
	FastLaunchEnabling = "enabling"
	FastLaunchEnabled  = "enabled" // at least one host has the template
	FastLaunchFailed   = "enabling-failed"
)

// FastLaunch makes the hosts of a region keep a template: a saved, already booted guest of an image. The account's
// launches with the same image, instance type and root volume size resume from the template.
type FastLaunch struct {
	ID string // the ID of the hosts' templates; it changes each time fast launch is enabled
	Owned
	Image      string
	Type       string
	VCPUs      int
	MemoryMiB  int
	Interfaces int // the maximum number of network interfaces
	RootGiB    int
	Firmware   []string
	Threads    int `since:"6,optional"` // per core; 0 is DefaultThreads

	// LaunchTemplate and LaunchTemplateVersion name the source of Type and RootGiB, if there was one.
	LaunchTemplate, LaunchTemplateVersion string
	// TargetCount and MaxParallel are only stored and displayed. One template serves any number of launches.
	TargetCount, MaxParallel int64

	State   string
	Reason  string
	Changed time.Time
}
