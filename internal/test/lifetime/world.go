// Package lifetime checks that instances keep their data through any sequence of operations and failures. A script is a
// list of things that an owner does or suffers. A small model knows what every disk must contain. See DESIGN.md.
package lifetime

import (
	"context"
	"net/http"
	"time"

	"github.com/micacloud/mica/internal/sitecopy"
)

// World is a cloud that scripts run in.
type World interface {
	API
	Guests
	Machines
}

// API is how the owner reaches the cloud.
type API interface {
	// Send is the client.Transport for all services. Only a world with BucketStores must support S3 here.
	Send(r *http.Request, service string, body []byte) (*http.Response, error)
	// Admin calls a route of the operator's API, such as "GET /v1/hosts". In and out are JSON, and may be nil.
	Admin(ctx context.Context, route string, in, out any) error
	// S3 sends a request for a bucket or an object.
	S3(ctx context.Context, method, path, body string) (status int, answer string, err error)
	// Version changes whenever the answers of the API may have changed. It is empty if the world cannot tell.
	Version() string
	// Image returns an image that boots, with or without UEFI and a TPM. Its slots are empty.
	Image(uefi bool) string
}

// Slots is how many places of each disk a script writes to. Each is in a different block of a snapshot.
const Slots = 2

// Content is the text in each slot of a disk.
type Content [Slots]string

// Guests acts inside running guests.
type Guests interface {
	// Write writes a slot of a volume, and flushes it.
	Write(instance, volume string, slot int, text string) error
	// Read returns a volume's content and size. It fails if a root volume lacks its image.
	Read(instance, volume string, isRoot bool) (c Content, sizeGiB int, err error)
	// SetVariable sets a UEFI variable.
	SetVariable(instance, value string) error
	// Firmware returns what a guest has besides its disks.
	Firmware(instance string) (Firmware, error)
}

// Firmware is a guest's state outside its disks. TPM and Variable are empty without UEFI.
type Firmware struct {
	TPM      string // identifies the TPM
	Variable string // as SetVariable wrote it
	Memory   string // identifies the boot, across migrations and hibernation
}

// Machines causes failures. Hosts are named h1, h2 and so on.
type Machines interface {
	// Begin starts a fault on a host, or on the machine "server", and returns the function that ends it.
	Begin(f Fault, machine string) (end func())
	// Wipe turns a host off and erases its disks.
	Wipe(host string)
	// Install starts a wiped host. It joins with its old ID, or as a new host.
	Install(host string, sameID bool)
	// Readdress gives a running host, or the server, another address.
	Readdress(machine string)
	// RestoreServer erases the only server, and runs `mica backup restore` on it. It returns when the restored state was saved.
	// The source is a host's peer copies, or the backups if peer is empty.
	RestoreServer(key, peer string, keepHosts bool) (saved time.Time)
	// Rejoin joins a host that is off, or whose guests were ended, as a new host. It keeps its disks.
	Rejoin(host string)
	// HasSetAside reports whether a host has renamed an old file of a volume.
	HasSetAside(volume string) bool
	// BackupPlace returns a directory that all hosts have, and that survives them.
	BackupPlace() string
	// Stores reports whether any repository that still exists has a snapshot.
	Stores(snapshot string) bool
	// MostRepeated returns the warning that any machine has logged most often in one minute since the last call.
	MostRepeated() (message string, times int)
}

// Cluster is a World with three servers. A fault of the machine "server" strikes all of them.
type Cluster interface {
	// Servers returns the servers' IDs.
	Servers() []string
	// WipeServer turns a server off and erases its disks, unless that was done already.
	WipeServer(id string)
	// JoinServer starts the wiped server as a new one, and waits until it votes.
	JoinServer()
}

// BucketStores is a World whose server has two directories for buckets. Only such a world has the vault.
type BucketStores interface {
	BucketStores() (first, second string)
}

// SecondDisks is a World whose hosts each have a second disk. Wipe erases it too.
type SecondDisks interface {
	// SecondDisk returns where a host's second disk is mounted.
	SecondDisk(host string) string
	// HideSecondDisk leaves an empty directory in the disk's place, and returns the function that mounts the disk again.
	HideSecondDisk(host string) (mount func())
	// Files counts the disks of a volume on all hosts, without those that were set aside.
	Files(volume string) int
}

// SharedFolders is a World whose hosts can share a folder of their own disks.
type SharedFolders interface {
	// SharedFolder returns the path at which all hosts have a host's folder. Wipe erases it.
	SharedFolder(host string) string
}

// OtherSite is a World with a second cloud, which the first can connect to. Its faults strike the machines Link and Office.
type OtherSite interface {
	// Office returns the second cloud, which has the hosts h1 and h2. The first call installs it.
	Office() World
	// ReplaceBackups erases the backups, and writes a copy that the office keeps in their place.
	ReplaceBackups(site string, root sitecopy.Digest) error
}

// The machines of an OtherSite. Any fault cuts the link, and cuts the power of all of the office's machines.
const (
	Link   = "link"
	Office = "office"
)

// Guardians is a World in which failover can be automatic.
type Guardians interface {
	// RunGuardians runs a guardian on each host from now on.
	RunGuardians()
}

// Recoverable is a World whose server can begin a new log with its present state.
type Recoverable interface {
	// RecoverServer does what `mica cluster recover` does.
	RecoverServer()
}

// Upgradable is a World that begins with an earlier release.
type Upgradable interface {
	// RollBackAsBefore runs that release's `mica rollback`, and reports false once the world is upgraded.
	RollBackAsBefore(instance, snapshot string) (done bool, err error)
	// Upgrade replaces the program on all machines, and finishes the upgrade.
	Upgrade()
}

// Fault is a failure that ends.
type Fault string

// The faults.
const (
	Power        Fault = "power"         // the machine is off
	Kill         Fault = "kill"          // its agent or server is killed
	Cut          Fault = "cut"           // it reaches no other machine
	Full         Fault = "full"          // its disk is full, also for root
	NoRepository Fault = "no-repository" // the disk with its snapshots is not mounted
)

// Server is the name of the server's machine.
const Server = "server"
