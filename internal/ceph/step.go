package ceph

import (
	"cmp"
	"strings"
	"time"
)

// Op is a request to a host. Each can be repeated after a crash.
type Op string

// The questions. Inspect, MakeKeys and ReadReport store no layout.
const (
	Inspect    Op = "inspect"     // checks that the host can be a member, and describes a disk
	Look       Op = "look"        // returns the Node
	MakeKeys   Op = "make-keys"   // returns Layout.NextKeys with new secrets
	ReadReport Op = "read-report" // returns the Report
	OKToStop   Op = "ok-to-stop"  // fails unless the member's OSDs can stop
)

// The changes. Step.String says what they do.
const (
	StartMonitor  Op = "start-monitor"
	RemoveMonitor Op = "remove-monitor"
	CreateOSD     Op = "create-osd"
	DrainOSD      Op = "drain-osd"
	PurgeOSD      Op = "purge-osd"
	ReleaseDisk   Op = "release-disk"
	CreatePools   Op = "create-pools"
	StartServices Op = "start-services"
	SetNoOut      Op = "set-noout"
	UnsetNoOut    Op = "unset-noout"
	Serve         Op = "serve"
	StopServing   Op = "stop-serving"
	Leave         Op = "leave"

	ImportKeys     Op = "import-keys"
	RotateKey      Op = "rotate-key"
	UpgradeTickets Op = "upgrade-tickets"
	Remount        Op = "remount"
	RemoveOldKeys  Op = "remove-old-keys"
)

var descriptions = map[Op]string{
	StartMonitor:  "start a monitor and a manager on HOST",
	RemoveMonitor: "remove the monitor of HOST",
	CreateOSD:     "set up an OSD on DISK of HOST",
	DrainOSD:      "move the data off DISK of HOST",
	PurgeOSD:      "remove the OSD on DISK of HOST",
	ReleaseDisk:   "release DISK of HOST",
	CreatePools:   "create the pools for volumes, the shared directory and buckets",
	StartServices: "start a metadata server and an S3 gateway on HOST",
	SetNoOut:      "set noout for HOST",
	UnsetNoOut:    "unset noout for HOST",
	Serve:         "store the new volumes of HOST in Ceph",
	StopServing:   "store the new volumes of HOST on its own disk",
	Leave:         "remove Ceph's daemons and configuration from HOST",

	ImportKeys:     "add new keys for volumes and CephFS, and replace the administrator's key",
	RotateKey:      "restart DAEMON on HOST with a new key",
	UpgradeTickets: "switch Ceph's tickets to the key type aes256k",
	Remount:        "mount CephFS on HOST with the new key",
	RemoveOldKeys:  "remove the old keys for volumes and CephFS",
}

// Step is an Op with its arguments.
type Step struct {
	Op     Op
	On     string // the name of the member that performs it
	Member string // the name of the member that it concerns
	Disk   Disk
	Force  bool // PurgeOSD does not ask whether all data has three other copies

	Daemon     string     `json:",omitzero"` // the entity whose key RotateKey replaces
	Generation Generation `json:",omitzero"` // of the keys of ImportKeys and RotateKey
}

// String describes a change to the operator.
func (s Step) String() string {
	return strings.NewReplacer("HOST", s.Member, "DISK", s.Disk.Node, "DAEMON", s.Daemon).Replace(descriptions[s.Op])
}

// Request is the body of a command to an agent.
type Request struct {
	Step
	Layout Layout
	Limit  time.Duration // after which the server stops waiting
}

// Response is the body of the reply.
type Response struct {
	Node   Node
	Report *Report
	Device Device
	Keys   Keys `json:",omitzero"`
	// Devices are the IDs under which the operator could have offered that disk to guests.
	Devices []string
	// Layout is the host's copy, and Name is the host's name in it. Inspect returns them, and so does Look if that copy is newer.
	Layout *Layout
	Name   string
}

// Node is what a member has set up.
type Node struct {
	Version           string // of its packages, such as 18.2.7
	Configured        bool
	Monitor, Services bool
	Disks             map[string]bool   // the disks that it has begun to erase, by UUID: whether the OSD was started
	Devices           map[string]string // the present names of its disks, by UUID
	Serving           bool              // its volumes are in Ceph
	Problem           string            // with its mount
	Keys              NodeKeys
}

// DeviceOf returns a disk's present name, or the name that a missing disk had when it was added.
func (n Node) DeviceOf(d Disk) string { return cmp.Or(n.Devices[d.UUID], d.Node) }

// Major returns the first number of a version.
func Major(version string) string {
	major, _, _ := strings.Cut(version, ".")
	return major
}
