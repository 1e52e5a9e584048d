// Package model has the rows of the replicated state, their validation, and the
// functions that derive what users see from them. It imports the standard library
// only, so that everything may import it.
//
// Every field has one writer. Unless a comment says otherwise that is the API
// action that made the row or changes it on the user's word. Rows are never changed
// in place: copy, change, put.
package model

import (
	"maps"
	"net/netip"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/aws/arn"
)

// Owned is what every row of a user carries from the start.
type Owned struct {
	Account string // 12 digits
	Region  string
}

// OwnedBy reports whether a row is an account's, in a region.
func (o Owned) OwnedBy(account, region string) bool {
	return o.Account == account && o.Region == region
}

// ARNOf returns the ARN of one of the owner's resources.
func (o Owned) ARNOf(service, resource string) string {
	return arn.Of(service, o.Region, o.Account, resource)
}

// Tags are a resource's own, by key.
type Tags map[string]string

// Clone returns a copy that may be changed.
func (t Tags) Clone() Tags {
	if t == nil {
		return Tags{}
	}
	return maps.Clone(t)
}

// Reason explains a state: EC2's StateReason.
type Reason struct {
	Code    string // such as Server.InternalError or Client.UserInitiatedShutdown
	Message string // "Code: text"; of a Boot, the host's text alone
}

// ReasonFor returns a reason as EC2 shows it: the message begins with the code, once, also
// where the text has it already.
func ReasonFor(code, text string) Reason {
	head := code + ": "
	for strings.HasPrefix(text, head) {
		text = text[len(head):]
	}
	return Reason{code, head + text}
}

// Account is a tenant.
type Account struct {
	ID      string // 12 digits
	Name    string
	Created time.Time
	// Metadata has, by region, what new instances take of the metadata service's settings.
	Metadata map[string]MetadataDefaults `since:"2"`
	// EBS has, by region, how new volumes are encrypted.
	EBS map[string]EBSDefaults `since:"2"`
	// Alias is the account's name in IAM; no two accounts have the same.
	Alias string `since:"2"`
	// Passwords says what passwords of its users have to be; without a Length it is IAM's default.
	Passwords PasswordPolicy `since:"2"`
	// Limited says that quotas of the hosts' own capacity hold for it. Those that were made before
	// there were any are not, nor is the operator's.
	Limited bool `since:"2"`
	// QuotaSchema is the newest schema whose quotas apply to the account. See quota.Quota.Since.
	QuotaSchema int `since:"15"`
	// Serial has, by region, whether the serial console of instances may be used; see SerialConsole.
	Serial map[string]bool `since:"2"`
	// SnapshotSharing has, by region, what of sharing snapshots with all is blocked, in EC2's words.
	SnapshotSharing map[string]string `since:"2"`
	// AllowedImages has, by region, which images of other accounts it uses.
	AllowedImages map[string]AllowedImages `since:"4"`

	// Package accounts writes the remaining fields. See State.
	Suspension Suspension     `since:"12"`
	Removal    AccountRemoval `since:"12"`
	// LastReset is when the last reset finished. Older metrics and audit events are no longer the account's.
	LastReset time.Time `since:"12"`
}

// SerialConsole reports whether the serial console of the account's instances in a region may be used: unless somebody
// forbade it.
func (a *Account) SerialConsole(region string) bool {
	if a == nil {
		return true
	}
	on, said := a.Serial[region]
	return on || !said
}

// MetadataDefaults are an account's MetadataOptions for new instances; what is zero is no
// preference.
type MetadataDefaults struct {
	HTTPTokens   string
	HopLimit     int
	HTTPEndpoint string
	InstanceTags string
}

// AccessKey lets its holder sign requests for an account.
type AccessKey struct {
	ID      string // the access key id
	Secret  string `sealed:"own"`
	Account string
	User    string // "root", or a user's name
	Created time.Time
	// Inactive keys sign nothing.
	Inactive bool `since:"2"`
	// Ended is an account's own key that was deleted. The row stays, as the server's configuration
	// may still name the key, and would bring it back.
	Ended bool `since:"2"`
	// Used is when it last signed something, to the hour.
	Used LastUse `since:"2"`
	// Until is when it stops signing, if another took its place; zero is never.
	Until time.Time `since:"2"`
}

// Good reports whether the key signs requests at a time.
func (k *AccessKey) Good(now time.Time) bool { return !k.Inactive && !k.Ended && !k.Over(now) }

// Over reports whether the key is gone for good.
func (k *AccessKey) Over(now time.Time) bool {
	return k.Ended || !k.Until.IsZero() && !now.Before(k.Until)
}

// LastUse is when a key or a role was last used, and for what.
type LastUse struct {
	At      time.Time
	Service string // as signatures name it
	Region  string
}

// Host is a hypervisor host as it registered.
type Host struct {
	ID         string
	Region     string
	Zone       string
	Name       string
	Arch       string // of its guests: x86_64 or arm64
	VCPUs      int
	MemoryMiB  int
	Hypervisor string     // libvirt or sim
	Accel      string     // kvm, tcg or sim
	Underlay   netip.Addr // its address among the hosts, for tunnels between them
	Storage    string     // of its volumes; hosts with the same name share it. Empty: its own
	Migration  string     // where its agent takes guests from other hosts; empty: it does not
	Registered time.Time
	// Up is written by dispatch: only changes between up and down are logged.
	Up        bool
	UpChanged time.Time

	// What follows is written by the operator's commands.
	Rack          string // which hosts fail together; empty is not known
	VCPURatio     int    // vCPUs given out for each processor; 0 is the cluster's setting
	MemoryPercent int    // of the memory given out; 0 is the cluster's setting
	Cordoned      bool   // takes no new boots
	Draining      bool   // and lets go of those that it has
	Retiring      bool   `since:"13"` // and its volumes and snapshots move to other hosts
	RetireProblem string `since:"13"` // why that does not advance

	// What follows is what the host last said of itself, rounded: see agent.proto's HostStatus.
	DiskMiB   int      `since:"2"` // of the storage of its volumes; 0 is not known
	FreeMiB   int      `since:"2"`
	GrowthMiB int      `since:"2"` // by which its volumes can still grow
	Unready   string   `since:"2"` // why no boot can begin there
	Machines  []string `since:"2"` // machine types that guests can have; none is not known
	CPU       string   `since:"2"` // guests that see it move to hosts with the same; empty is not known
	Firmware  []string `since:"2"` // what guests can have there beside a BIOS, such as FirmwareUEFI
	// Repository is the id of the one where it keeps snapshots; empty: it has none. RepositoryPlace
	// says where that is, or why there is none.
	Repository      string `since:"2"`
	RepositoryPlace string `since:"2"`
	// LastRepository is the latest Repository that was not empty. It differs while the repository is not mounted.
	LastRepository string `since:"13"`
	// LANs says which of the operator's LANs guests can join there.
	LANs HostLANs `since:"10"`
	// Edge has its BGP sessions and its way out for IPv6.
	Edge HostEdge `since:"11"`
	// Encryption is the state of its encrypted tunnels.
	Encryption HostEncryption `since:"11"`

	// Nodes is its topology as it registered. VCPUs and MemoryMiB exclude the dedicated cores and all huge pages.
	// CoresProblem says why a part of its setting dedicated-cpus has no effect.
	Nodes        []NUMANode `since:"10"`
	CoresProblem string     `since:"10"`

	// Machine is what new guests are started with, so that they can move to all hosts of the
	// zone. It is written by the control loops, and Failing by the lifecycle package.
	Machine string  `since:"2"`
	Failing Failing `since:"2"`

	// Processor is what the host last reported. CPUModel is what its new guests get, so that they can migrate to the
	// zone's other hosts, and CPUModelNested is added for guests with nested virtualization. Package cpumodel writes both.
	Processor      Processor `since:"10"`
	CPUModel       CPUModel  `since:"10"`
	CPUModelNested Words     `since:"10"`

	// What follows is as the host registered.
	TunnelPort int          `since:"2"` // UDP port where tunnels reach it; 0 is not known: VXLAN's own
	Addresses  []netip.Addr `since:"2"` // all that it has
	Claimed    Claims       `since:"2"` // its word, where the operator has fixed another; see lifecycle.Claim
	Changed    string       `since:"2"` // what it said last that was new, and when; for people
	Disks      int          `since:"2"` // that a guest can have there, its root included; 0: the root alone
	Transfers  bool         `since:"3"` // it imports and exports disks
	Features   []string     `since:"4"` // such as FeatureSavedMemory
}

// Failing records the launches that failed on a host.
type Failing struct {
	Launches int    // in a row, that failed there and not for their own fault
	Why      Reason // of the last one
	// Until is when the host is to be tried again; no boot is placed there before. It is zero
	// when the time has come: then boots are placed there one at a time, and Trial is the last.
	Until time.Time
	Trial string
}

// Reservation groups the instances of one RunInstances.
type Reservation struct {
	ID string
	Owned
	Created time.Time
}

// KeyPair is a public key. Private keys are never stored.
type KeyPair struct {
	ID string
	Owned
	Name        string
	Type        string // rsa or ed25519
	Fingerprint string
	PublicKey   string // OpenSSH authorized_keys form
	Created     time.Time
	Tags        Tags
}

// Image is a machine image: an AMI.
type Image struct {
	ID string
	Owned
	Name         string
	Description  string
	Digest       string // sha256 of the qcow2, in hex: its name in the image store
	SizeBytes    int64  // of the file
	VirtualBytes int64
	Arch         string
	RootDevice   string // /dev/xvda
	Platform     string `since:"10"` // PlatformWindows or empty
	SnapshotID   string // stands for the root volume's content
	BootMode     string // legacy-bios, uefi or uefi-preferred
	SecureBoot   bool   `since:"2"` // its guests start only what is signed
	// ISO says that Digest, SnapshotID and VirtualBytes describe a CD. Its instances get that CD and an empty root volume.
	ISO bool `since:"10"`
	// Hardware is HardwareCompatible, or empty for virtio. The tag TagHardware overrides it: see HardwareSet.
	Hardware     string `since:"10"`
	TPM          string `since:"2"` // v2.0 or empty
	ENASupport   bool
	IMDSSupport  string // "v2.0" or empty
	Public       bool
	LaunchUsers  []string // accounts with launch permission, sorted
	State        string   // available, deregistered
	Created      time.Time
	Deregistered time.Time
	Tags         Tags
	// Devices are what its instances have of volumes besides the root.
	Devices []ImageDevice `since:"2"`
	// Encrypted says that its root's snapshot is.
	Encrypted bool   `since:"2"`
	Source    string `since:"2"` // digest of the file that was imported, such as sha256:...; empty is not known
	// Deprecated is when others' lists begin to pass it over; zero is never.
	Deprecated time.Time `since:"2"`
	// Protection keeps it from being deregistered, in EC2's words; empty is none, but until then.
	Protection     string    `since:"2"`
	ProtectedUntil time.Time `since:"2"`
	// Bin is set of a deregistered one that can be restored.
	Bin Bin `since:"2"`
	// UefiData is what the variables of its guests' firmware begin as, in EC2's form; empty: as the host's package has them.
	UefiData []byte `since:"3"`
	// OfImage is what it was copied from, in OfRegion; OfInstance is the instance that it was made of. At most one is there.
	OfImage    string `since:"3"`
	OfRegion   string `since:"3"`
	OfInstance string `since:"3"`
	// Root is what RegisterImage said of the root volume. Without a Device it is gp3, as large as the snapshot, and deleted with its instance.
	Root ImageDevice `since:"4"`
}

// ImageDevice is a volume that the instances of an image get, besides their root.
type ImageDevice struct {
	Device              string
	Shape               VolumeShape
	SnapshotID          string // empty: it begins empty
	DeleteOnTermination bool
	Encrypted           bool
	KMSKey              string // as the image's maker named it; empty: the snapshot's, or the default
}

// ClientToken remembers what a token was first used for, so that asking again gives
// the first answer.
type ClientToken struct {
	ID         string // account/region/action/token; the action may have a scope, as ec2:RunInstances.eu-central-1a
	Parameters string // a digest of the request's parameters
	Resource   string // the id of what was made, such as a reservation's
	Response   []byte `sealed:"own"` // the encoded answer
	At         time.Time
}
