// Package model defines the rows of the replicated state, their validation, and the functions that derive user-visible
// values from them. It imports only the standard library and package arn, so that any package can import it.
//
// Every field has one writer. Unless a comment says otherwise, the writer is the API action that creates the row or
// changes it at the user's request. Never modify a row in place: copy it, change the copy, and put the copy.
package model

import (
	"maps"
	"net/netip"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/aws/arn"
)

// Owned is the account and region that a user's row belongs to. It is set when the row is created.
type Owned struct {
	Account string // 12 digits
	Region  string
}

// OwnedBy reports whether the row belongs to the given account and region.
func (o Owned) OwnedBy(account, region string) bool {
	return o.Account == account && o.Region == region
}

// OwnerOf returns o. Generic code uses it to read the owner of any row that embeds Owned.
func (o Owned) OwnerOf() Owned { return o }

// ARNOf returns the ARN of one of the owner's resources.
func (o Owned) ARNOf(service, resource string) string {
	return arn.Of(service, o.Region, o.Account, resource)
}

// Tags are a resource's tag values, by key.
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
	Message string // "Code: text"; in a Boot, only the host's text
}

// ReasonFor returns a reason as EC2 shows it. The message begins with the code exactly once, even if text already
// begins with it.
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
	// Metadata has the default metadata options of new instances, by region.
	Metadata map[string]MetadataDefaults `since:"2"`
	// EBS has the default encryption settings of new volumes, by region.
	EBS map[string]EBSDefaults `since:"2"`
	// Alias is the IAM account alias. It is unique among all accounts.
	Alias string `since:"2"`
	// Passwords is the password policy for the account's users. If its Length is zero, IAM's default policy applies.
	Passwords PasswordPolicy `since:"2"`
	// Limited means that the quotas on host capacity apply to the account. It is false for the operator's account, and
	// for accounts that were created before those quotas existed.
	Limited bool `since:"2,optional"`
	// QuotaSchema is the newest schema whose quotas apply to the account. See quota.Quota.Since.
	QuotaSchema int `since:"15,optional"`
	// Serial records whether access to the serial console is enabled, by region. See SerialConsole.
	Serial map[string]bool `since:"2"`
	// SnapshotSharing has the state of block public access for snapshots, by region, with EC2's values.
	SnapshotSharing map[string]string `since:"2"`
	// AllowedImages restricts which images of other accounts the account can use, by region.
	AllowedImages map[string]AllowedImages `since:"4"`
	// Credits has the default credit options of burstable families, by CreditsKey. See DefaultCredits.
	Credits map[string]string `since:"23" json:",omitempty"`

	// TestedHost is set only in the temporary account of a self-test. Its instances launch and start on that host or
	// not at all, and they displace no Spot instance.
	TestedHost string `since:"23" json:",omitempty"`

	// Package accounts writes the remaining fields. See State.
	Suspension Suspension     `since:"12"`
	Removal    AccountRemoval `since:"12"`
	// LastReset is when the last reset finished. Older metrics and audit events are no longer the account's.
	LastReset time.Time `since:"12"`
}

// SerialConsole reports whether the account may use the serial console of its instances in a region. Access is enabled
// by default.
func (a *Account) SerialConsole(region string) bool {
	if a == nil {
		return true
	}
	on, said := a.Serial[region]
	return on || !said
}

// MetadataDefaults are an account's default MetadataOptions for new instances. A zero field means no preference.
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
	// Inactive keys cannot sign requests.
	Inactive bool `since:"2"`
	// Ended marks a deleted key of the account's root user. The row is kept, because the server's configuration may
	// still name the key and would otherwise create it again.
	Ended bool `since:"2"`
	// Used is when the key last signed a request, accurate to an hour.
	Used LastUse `since:"2"`
	// Until is when the key expires, if another key has replaced it. Zero means never.
	Until time.Time `since:"2"`
}

// Good reports whether the key can sign requests at the given time.
func (k *AccessKey) Good(now time.Time) bool { return !k.Inactive && !k.Ended && !k.Over(now) }

// Over reports whether the key is permanently invalid, because it was deleted or has expired.
func (k *AccessKey) Over(now time.Time) bool {
	return k.Ended || (!k.Until.IsZero() && !now.Before(k.Until))
}

// LastUse records when a key or a role was last used, and for which service and region.
type LastUse struct {
	At      time.Time
	Service string // the service's signing name
	Region  string
}

// Host is a registered hypervisor host.
type Host struct {
	ID         string
	Region     string
	Zone       string
	Name       string
	Arch       string // the architecture of its guests: x86_64 or arm64
	VCPUs      int
	MemoryMiB  int
	Hypervisor string     // libvirt or sim
	Accel      string     // kvm, tcg or sim
	Underlay   netip.Addr // its address for the tunnels between hosts
	Storage    string     // where its volumes are; hosts with the same value share storage, and empty means local
	Migration  string     // the address at which its agent accepts live migrations; empty if it accepts none
	Registered time.Time
	// Up is written by package dispatch. Only changes between up and down are written to the log.
	Up        bool
	UpChanged time.Time

	// The operator's commands write the following fields.
	Rack          string // hosts in one rack can fail together; empty means unknown
	VCPURatio     int    // vCPUs allocated per processor; 0 means the cluster's setting
	MemoryPercent int    // the allocatable share of memory; 0 means the cluster's setting
	Cordoned      bool   // accepts no new boots
	Draining      bool   // also moves its guests to other hosts
	Retiring      bool   `since:"13"` // also moves its volumes and snapshots to other hosts
	RetireProblem string `since:"13"` // why retiring makes no progress
	// Maintenance is when `mica host maintain` began to drain the host. Such a drain leaves the stops to the job. Uncordoning clears it.
	Maintenance time.Time `since:"19" json:",omitzero"`
	// Shutdown is the job of `mica cluster shutdown` that has turned the host off, until the host returns or the job ends.
	Shutdown string `since:"25" json:",omitempty"`

	// The following fields are from the host's last report, rounded. See HostStatus in agent.proto.
	DiskMiB   int      `since:"2,optional"` // the size of its volume storage; 0 means unknown
	FreeMiB   int      `since:"2,optional"`
	GrowthMiB int      `since:"2,optional"` // how much its volumes can still grow
	Unready   string   `since:"2,optional"` // why the host cannot start guests
	Machines  []string `since:"2,optional"` // the supported machine types; empty means unknown
	// CPU identifies the host's processor. A guest that sees this processor can migrate only to hosts with the same
	// value. Empty means unknown.
	CPU      string   `since:"2,optional"`
	Firmware []string `since:"2,optional"` // the supported firmware besides a BIOS, such as FirmwareUEFI
	// Repository is the ID of the repository in which the host stores snapshots, or empty if it has none.
	// RepositoryPlace is the repository's location, or the reason why there is no repository.
	Repository      string `since:"2,optional"`
	RepositoryPlace string `since:"2,optional"`
	// LastRepository is the latest Repository that was not empty. It differs while the repository is not mounted.
	LastRepository string `since:"13,optional"`
	// PeerCopies is the ID of its repository for copies of the servers' data. A host without one keeps no peer copies of any kind.
	PeerCopies string `since:"18,optional" json:",omitempty"`
	// Pools are its directories for volumes besides the default pool, which DiskMiB, FreeMiB and GrowthMiB describe.
	Pools  []StoragePool `since:"17,optional" json:",omitempty"`
	Drives []Drive       `since:"17,optional" json:",omitempty"`
	// PoolRepositories receive the replicas of other hosts. A host with local disks has one in each pool.
	PoolRepositories []PoolRepository `since:"23,optional" json:",omitempty"`
	// Guardian says that its guardian runs. Hosts with shared storage do not report that.
	Guardian bool `since:"17,optional" json:",omitempty"`
	// Restores is how often the state had been restored when the host last registered.
	Restores int64 `since:"23,optional" json:",omitempty"`
	// MemoryPressure says how the host is short of memory, or is empty. Such a host gets no new guests.
	MemoryPressure string   `since:"19,optional" json:",omitempty"`
	Swap           HostSwap `since:"27,optional" json:",omitzero"`
	// CephMiB is the memory that its Ceph daemons need. It is zero unless the host is a member of the Ceph that Mica has set up.
	CephMiB int `since:"18" json:",omitempty"`
	// LANs lists the operator's LANs that guests on this host can join.
	LANs HostLANs `since:"10,optional"`
	// Edge has the host's BGP sessions and its outbound IPv6 connectivity.
	Edge HostEdge `since:"11,optional"`
	// Encryption is the state of its encrypted tunnels.
	Encryption HostEncryption `since:"11,optional"`

	// Nodes is the NUMA topology that the host registered. VCPUs and MemoryMiB exclude the dedicated cores and all huge
	// pages. CoresProblem says why a part of its setting dedicated-cpus has no effect.
	Nodes        []NUMANode `since:"10,optional"`
	CoresProblem string     `since:"10,optional"`

	// Machine is the machine type of new guests, chosen so that they can migrate to all hosts in the zone. The control
	// loops write Machine, and the lifecycle package writes Failing.
	Machine string  `since:"2,optional"`
	Failing Failing `since:"2,optional"`

	// Processor is what the host last reported. CPUModel is what its new guests get, so that they can migrate to the
	// zone's other hosts, and CPUModelNested is added for guests with nested virtualization. Package cpumodel writes both.
	Processor      Processor `since:"10,optional"`
	CPUModel       CPUModel  `since:"10,optional"`
	CPUModelNested Words     `since:"10,optional"`

	// The following fields are set when the host registers.
	TunnelPort int          `since:"2,optional"` // its UDP port for tunnels; 0 means unknown, so VXLAN's default
	Addresses  []netip.Addr `since:"2,optional"` // all of its addresses
	Claimed    Claims       `since:"2,optional"` // what it reported, if that differs from the values in use; see lifecycle.Claim
	Changed    string       `since:"2,optional"` // a description of the last change of its Claims, with the time
	Disks      int          `since:"2,optional"` // the most disks for a guest, including the root; 0 means only the root
	Transfers  bool         `since:"3,optional"` // it imports and exports disks
	Features   []string     `since:"4,optional"` // such as FeatureSavedMemory
}

// Failing records the launches that failed on a host.
type Failing struct {
	Launches int    // consecutive launches that failed because of the host, not the instance
	Why      Reason // the reason for the last failure
	// Until is when the host is tried again. No boot is placed on the host before then. Until is reset to zero at that
	// time. Boots are then placed on the host one at a time, and Trial is the ID of the latest such boot.
	Until time.Time
	Trial string
}

// Reservation groups the instances of one RunInstances request.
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
	SizeBytes    int64  // the file's size
	VirtualBytes int64
	Arch         string
	RootDevice   string // /dev/xvda
	Platform     string `since:"10,optional"` // PlatformWindows or empty
	SnapshotID   string // represents the root volume's content
	BootMode     string // legacy-bios, uefi or uefi-preferred
	SecureBoot   bool   `since:"2"` // its guests boot only signed code
	// ISO says that Digest, SnapshotID and VirtualBytes describe a CD. Its instances get that CD and an empty root volume.
	ISO bool `since:"10,optional"`
	// Hardware is HardwareCompatible, HardwareSCSI, or empty for virtio. The tag TagHardware overrides it: see HardwareSet.
	Hardware     string `since:"10,optional"`
	TPM          string `since:"2"` // v2.0 or empty
	ENASupport   bool
	IMDSSupport  string // "v2.0" or empty
	Public       bool
	LaunchUsers  []string // accounts with launch permission, sorted
	LaunchUnits  []string `since:"22"` // the ARNs of the organization and units with launch permission, sorted
	State        string   // available, deregistered
	Created      time.Time
	Deregistered time.Time
	Tags         Tags
	// Devices are the volumes that its instances get in addition to the root volume.
	Devices []ImageDevice `since:"2"`
	// Encrypted means that the root volume's snapshot is encrypted.
	Encrypted bool   `since:"2"`
	Source    string `since:"2,optional"` // digest of the imported file, such as sha256:...; empty means unknown
	// Deprecated is when the image starts to be omitted from other accounts' listings. Zero means never.
	Deprecated time.Time `since:"2"`
	// Protection is the deregistration protection, with EC2's values. Empty means that protection is disabled, but the
	// image then stays protected until the cooldown ends at ProtectedUntil.
	Protection     string    `since:"2"`
	ProtectedUntil time.Time `since:"2"`
	// Bin is set while a deregistered image is in the Recycle Bin and can be restored.
	Bin Bin `since:"2"`
	// UefiData has the initial UEFI variables of its guests, in EC2's format. If it is empty, guests get the defaults
	// of the host's firmware package.
	UefiData []byte `since:"3,optional"`
	// OfImage is the image in OfRegion that this image was copied from. OfInstance is the instance that this image was
	// created from. At most one of the two is set.
	OfImage    string `since:"3,optional"`
	OfRegion   string `since:"3,optional"`
	OfInstance string `since:"3,optional"`
	// Root is the root volume's mapping from RegisterImage. If its Device is empty, the root volume is gp3, has the
	// snapshot's size, and is deleted with its instance.
	Root ImageDevice `since:"4,optional"`
	// Requirements are what its system needs, in the text form of package requirements. TagRequirements overrides them.
	Requirements string `since:"16,optional"`
}

// ImageDevice is a volume that the instances of an image get in addition to their root volume.
type ImageDevice struct {
	Device              string
	Shape               VolumeShape
	SnapshotID          string // empty for a blank volume
	DeleteOnTermination bool
	Encrypted           bool
	KMSKey              string // as the image's creator specified it; if empty, the snapshot's or the default key
}

// ClientToken records the first request that used an idempotency token, so that a retry gets the same response.
type ClientToken struct {
	ID         string // account/region/action/token; the action may be scoped, like ec2:RunInstances.eu-central-1a
	Parameters string // a digest of the request's parameters
	Resource   string // the ID of the created resource, such as a reservation
	Response   []byte `sealed:"own"` // the encoded response
	At         time.Time
}
