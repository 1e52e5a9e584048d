// Package recovery describes a cloud's instances for another site, and creates them there.
//
// The sender writes a Description from its rows. The receiver never reads the sender's state: it treats the description as a
// user's input, and turns it into calls of EC2's API. See ../DESIGN.md.
package recovery

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/klauspost/compress/zstd"

	"github.com/micacloud/mica/controlplane/state/model"
)

const (
	// format is the newest format that this code reads. Raise it only for a change that an older reader would get wrong,
	// because the other site may be upgraded later. Unknown members and settings are harmless.
	format = 1
	// maxDescription is the size of the largest description in bytes, without compression.
	maxDescription = 64 << 20
	// MaxInstances is the most instances in a description.
	MaxInstances = 5000
	// maxNotes and maxNoteLength bound the sender's texts.
	maxNotes, maxNoteLength = 50, 300
)

// Description has everything that a recovery needs besides the blocks of the disks.
type Description struct {
	Format    int        `json:"format"`
	VPCs      []VPC      `json:"vpcs,omitempty"`
	Instances []Instance `json:"instances,omitempty"`
	// Omitted says what the sender has that no recovery brings back.
	Omitted []string `json:"omitted,omitempty"`
}

// Resource is what all described resources have.
type Resource struct {
	ID string `json:"id"` // at the sender
	// Origin is the ID that the resource has at the receiver, if the sender has once recovered it from there.
	Origin string     `json:"origin,omitempty"`
	Tags   model.Tags `json:"tags,omitempty"`
}

// Settings are parameters of the EC2 action that creates a resource, as a client sends them.
type Settings map[string]string

// VPC is a network with all its parts.
type VPC struct {
	Resource
	CIDRs        []netip.Prefix      `json:"cidrs"`
	IPv6         bool                `json:"ipv6,omitempty"`
	DNSSupport   bool                `json:"dns_support,omitempty"`
	DNSHostnames bool                `json:"dns_hostnames,omitempty"`
	DHCP         map[string][]string `json:"dhcp,omitempty"`
	Gateway      string              `json:"gateway,omitempty"` // the ID of its internet gateway
	Subnets      []Subnet            `json:"subnets,omitempty"`
	NATs         []NAT               `json:"nats,omitempty"`
	Tables       []Table             `json:"tables,omitempty"`
	ACLs         []ACL               `json:"acls,omitempty"`
	Groups       []Group             `json:"groups,omitempty"`
	Omitted      []string            `json:"omitted,omitempty"`
}

// Subnet is a subnet of a VPC.
type Subnet struct {
	Resource
	Zone        string       `json:"zone"`
	CIDR        netip.Prefix `json:"cidr,omitzero"` // not set in an IPv6-only subnet
	IPv6        netip.Prefix `json:"ipv6,omitzero"`
	MapPublicIP bool         `json:"map_public_ip,omitempty"`
}

// NAT is a public NAT gateway.
type NAT struct {
	Resource
	Subnet  string     `json:"subnet"`
	Address netip.Addr `json:"address,omitzero"` // the private one
}

// Table is a route table.
type Table struct {
	Resource
	Main    bool     `json:"main,omitempty"`
	Subnets []string `json:"subnets,omitempty"`
	Routes  []Route  `json:"routes,omitempty"`
}

// Route leads to the VPC's gateway, one of its NAT gateways, or an interface of a described instance.
type Route struct {
	To     netip.Prefix `json:"to"`
	Target string       `json:"target"`
}

// ACL is a network ACL.
type ACL struct {
	Resource
	Default bool       `json:"default,omitempty"`
	Subnets []string   `json:"subnets,omitempty"`
	Entries []ACLEntry `json:"entries,omitempty"`
}

// ACLEntry is a rule of a network ACL. For ICMP, From and To are the type and the code.
type ACLEntry struct {
	Number   int          `json:"number"`
	Egress   bool         `json:"egress,omitempty"`
	Allow    bool         `json:"allow,omitempty"`
	Protocol string       `json:"protocol"`
	From     int          `json:"from"`
	To       int          `json:"to"`
	CIDR     netip.Prefix `json:"cidr"`
}

// Group is a security group.
type Group struct {
	Resource
	Name        string `json:"name"`
	Description string `json:"description"`
	Rules       []Rule `json:"rules,omitempty"`
}

// Rule is a rule of a security group. It has a CIDR, or a group of the same VPC.
type Rule struct {
	Egress      bool         `json:"egress,omitempty"`
	Protocol    string       `json:"protocol"`
	From        int          `json:"from"`
	To          int          `json:"to"`
	CIDR        netip.Prefix `json:"cidr,omitzero"`
	Group       string       `json:"group,omitempty"`
	Description string       `json:"description,omitempty"`
}

// Instance is an instance with its disks.
type Instance struct {
	Resource
	Account string `json:"account"` // the name of its account at the sender
	Region  string `json:"region"`
	Running bool   `json:"running,omitempty"`
	// Saved is when its disks were captured.
	Saved time.Time `json:"saved"`

	Type string `json:"type"`
	// VCPUs and MemoryMiB are for a receiver that lacks the type.
	VCPUs        int      `json:"vcpus,omitempty"`
	MemoryMiB    int      `json:"memory_mib,omitempty"`
	Arch         string   `json:"arch"`
	Windows      bool     `json:"windows,omitempty"`
	Firmware     []string `json:"firmware,omitempty"`
	Requirements string   `json:"requirements,omitempty"`
	KeyName      string   `json:"key_name,omitempty"`
	PublicKey    string   `json:"public_key,omitempty"`
	Settings     Settings `json:"settings,omitempty"`

	VPC        string      `json:"vpc"`
	Interfaces []Interface `json:"interfaces"` // the primary one first
	Disks      []Disk      `json:"disks"`      // the root volume first
	Omitted    []string    `json:"omitted,omitempty"`
}

// Name returns the instance's Name tag, or else its ID. It is safe to print.
func (i *Instance) Name() string {
	if name := Printable(i.Tags["Name"]); name != "" {
		return name
	}
	return i.ID
}

// Interface is a network interface.
type Interface struct {
	Resource
	Index       int          `json:"index"`
	Subnet      string       `json:"subnet"`
	MAC         string       `json:"mac"`
	Addresses   []netip.Addr `json:"addresses,omitempty"` // the private IPv4 addresses, the primary one first
	IPv6        int          `json:"ipv6,omitempty"`      // the number of its addresses
	Groups      []string     `json:"groups,omitempty"`
	Description string       `json:"description,omitempty"`
	Router      bool         `json:"router,omitempty"` // its source and destination are not checked
	// Public says that it has a public address, and Elastic that this is an Elastic IP.
	Public  bool `json:"public,omitempty"`
	Elastic bool `json:"elastic,omitempty"`
}

// Disk is a volume with the snapshot that has its data.
type Disk struct {
	Resource
	Device              string `json:"device"`
	SizeGiB             int    `json:"size_gib"`
	Type                string `json:"type"`
	IOPS                int64  `json:"iops,omitempty"`
	Throughput          int64  `json:"throughput,omitempty"`
	DeleteOnTermination bool   `json:"delete_on_termination,omitempty"`
	Encrypted           bool   `json:"encrypted,omitempty"`
	// Snapshot is a folder in the copy, and Key decrypts it.
	Snapshot string `json:"snapshot"`
	Key      []byte `json:"key"`
}

// FindVPC returns the VPC with an ID, or nil.
func (d *Description) FindVPC(id string) *VPC {
	if n := slices.IndexFunc(d.VPCs, func(v VPC) bool { return v.ID == id }); n >= 0 {
		return &d.VPCs[n]
	}
	return nil
}

// FindInstance returns the instance with an ID, or nil.
func (d *Description) FindInstance(id string) *Instance {
	if n := slices.IndexFunc(d.Instances, func(i Instance) bool { return i.ID == id }); n >= 0 {
		return &d.Instances[n]
	}
	return nil
}

// sealedAs is authenticated with a description, so that no other blob can pass for one.
const sealedAs = "mica site description"

func aeadOf(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// Seal compresses and encrypts a description with a key of 32 bytes.
func (d *Description) Seal(key []byte) ([]byte, error) {
	d.Format = format
	text, err := json.Marshal(d)
	if err != nil {
		return nil, err
	}
	if len(text) > maxDescription {
		return nil, fmt.Errorf("the description of the instances has %d MiB, and the limit is %d MiB", len(text)>>20, maxDescription>>20)
	}

	aead, err := aeadOf(key)
	if err != nil {
		return nil, err
	}
	z, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1))
	if err != nil {
		return nil, err
	}
	return aead.Seal(nil, nil, z.EncodeAll(text, nil), []byte(sealedAs)), nil
}

// ErrKey says that a description was sealed with another key.
var ErrKey = errors.New("the key does not open this copy")

// Open reverses Seal for a description that another cloud has written. It checks what the API cannot check: the references
// within the description, and the texts that are shown.
func Open(sealed, key []byte) (*Description, error) {
	aead, err := aeadOf(key)
	if err != nil {
		return nil, ErrKey
	}
	packed, err := aead.Open(nil, nil, sealed, []byte(sealedAs))
	if err != nil {
		return nil, ErrKey
	}

	z, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxDescription))
	if err != nil {
		return nil, err
	}
	defer z.Close()
	text, err := z.DecodeAll(packed, nil)
	if err != nil {
		return nil, fmt.Errorf("the copy's description is invalid or larger than %d MiB: %w", maxDescription>>20, err)
	}
	return decode(text)
}

// maxValues bounds the memory of a decoded description. An empty JSON object takes three bytes, but its struct takes hundreds.
const maxValues = 1 << 20

func decode(text []byte) (*Description, error) {
	var head struct{ Format int }
	if err := json.Unmarshal(text, &head); err == nil && head.Format > format {
		return nil, errors.New("a newer release of Mica has written this copy; upgrade this cloud")
	}
	if countValues(text) > maxValues {
		return nil, errors.New("the copy's description has too many parts")
	}

	d := new(Description)
	if err := json.Unmarshal(text, d); err != nil {
		return nil, fmt.Errorf("the copy's description is invalid: %s", Printable(err.Error()))
	}
	if err := d.check(); err != nil {
		return nil, fmt.Errorf("the copy's description is invalid: %w", err)
	}
	return d, nil
}

// countValues returns an upper bound for the number of values in a JSON text.
func countValues(text []byte) (n int) {
	for _, c := range text {
		if c == ',' || c == '[' || c == '{' {
			n++
		}
	}
	return n
}

var resourceID = regexp.MustCompile(`^[a-z]{1,8}-[0-9a-f]{8,17}$`)

// check validates the IDs, and makes the texts safe to print.
func (d *Description) check() error {
	if len(d.Instances) > MaxInstances {
		return fmt.Errorf("it has more than %d instances", MaxInstances)
	}
	d.Omitted = PrintableNotes(d.Omitted)

	var all []Resource
	for n := range d.VPCs {
		v := &d.VPCs[n]
		if len(v.CIDRs) == 0 {
			return errors.New("a VPC has no addresses")
		}
		v.Omitted = PrintableNotes(v.Omitted)
		all = append(all, v.parts()...)
	}
	for n := range d.Instances {
		i := &d.Instances[n]
		if err := i.check(d); err != nil {
			return err
		}
		all = append(all, i.Resource)
		for _, nic := range i.Interfaces {
			all = append(all, nic.Resource)
		}
	}

	seen := map[string]bool{}
	for _, r := range all {
		if !resourceID.MatchString(r.ID) || seen[r.ID] || (r.Origin != "" && !resourceID.MatchString(r.Origin)) {
			return fmt.Errorf("the ID %.40q is malformed or repeated", r.ID)
		}
		seen[r.ID] = true
	}
	return nil
}

// parts returns the VPC and everything in it.
func (v *VPC) parts() []Resource {
	all := []Resource{v.Resource}
	for _, s := range v.Subnets {
		all = append(all, s.Resource)
	}
	for _, n := range v.NATs {
		all = append(all, n.Resource)
	}
	for _, t := range v.Tables {
		all = append(all, t.Resource)
	}
	for _, a := range v.ACLs {
		all = append(all, a.Resource)
	}
	for _, g := range v.Groups {
		all = append(all, g.Resource)
	}
	return all
}

// The limits of an instance. They are far above what EC2's API accepts, and only bound the work before it is asked.
const maxDisks, maxInterfaces, maxPublicKey = 128, 64, 16 << 10

func (i *Instance) check(d *Description) error {
	switch {
	case d.FindVPC(i.VPC) == nil:
		return fmt.Errorf("%.40q has no VPC", i.ID)
	case len(i.Disks) == 0 || len(i.Disks) > maxDisks || len(i.Interfaces) == 0 || len(i.Interfaces) > maxInterfaces:
		return fmt.Errorf("%.40q has %d disks and %d interfaces", i.ID, len(i.Disks), len(i.Interfaces))
	case len(i.PublicKey) > maxPublicKey:
		return fmt.Errorf("the public key of %.40q is too long", i.ID)
	}
	for _, disk := range i.Disks {
		if !resourceID.MatchString(disk.ID) || !resourceID.MatchString(disk.Snapshot) || !strings.HasPrefix(disk.Snapshot, "snap-") || len(disk.Key) != 32 {
			return fmt.Errorf("%.40q has a disk without a valid snapshot", i.ID)
		}
	}

	i.Account, i.Type, i.KeyName = Printable(i.Account), Printable(i.Type), Printable(i.KeyName)
	i.Omitted = PrintableNotes(i.Omitted)
	return nil
}

// Printable returns the beginning of another cloud's text, without characters that control a terminal.
func Printable(text string) string {
	var out []rune
	for _, r := range text {
		if len(out) == maxNoteLength {
			break
		}
		if !unicode.IsPrint(r) {
			r = ' '
		}
		out = append(out, r)
	}
	return strings.TrimSpace(string(out))
}

// PrintableNotes is Printable for a list, which it shortens too.
func PrintableNotes(notes []string) (out []string) {
	for _, note := range notes[:min(len(notes), maxNotes)] {
		out = append(out, Printable(note))
	}
	if len(notes) > maxNotes {
		out[maxNotes-1] = fmt.Sprintf("and %d more", len(notes)-maxNotes+1)
	}
	return out
}
