// Package ids makes and recognises EC2's resource ids: a prefix, a dash and 17
// hexadecimal digits.
package ids

import (
	"crypto/rand"
	"encoding/hex"
	"strings"
)

// Prefixes of the ids that Mica gives out, as EC2's.
const (
	Instance          = "i"
	Reservation       = "r"
	Image             = "ami"
	KeyPair           = "key"
	SecurityGroup     = "sg"
	SecurityRule      = "sgr"
	VPC               = "vpc"
	Subnet            = "subnet"
	RouteTable        = "rtb"
	RouteTableAssoc   = "rtbassoc"
	InternetGateway   = "igw"
	VPNGateway        = "vgw"
	VPNConnection     = "vpn"
	TransitGateway    = "tgw"
	TransitAttachment = "tgw-attach"
	TransitTable      = "tgw-rtb"
	ClientVPN         = "cvpn-endpoint"
	ClientVPNAssoc    = "cvpn-assoc"
	LAN               = "op" // an Outpost
	LocalGateway      = "lgw"
	PublicExclusion   = "vpcbpa-exclude"
	Interface         = "eni"
	Attachment        = "eni-attach"
	Volume            = "vol"
	VolumeAttach      = "vol-attach" // Mica only
	Snapshot          = "snap"
	RootTask          = "replacevol"
	DHCPOptions       = "dopt"
	NetworkACL        = "acl"
	NetworkACLAssoc   = "aclassoc"
	VPCCIDRAssoc      = "vpc-cidr-assoc"
	SubnetCIDRAssoc   = "subnet-cidr-assoc"
	IPv6Pool          = "ipv6pool-ec2"
	NATGateway        = "nat"
	ConnectEndpoint   = "eice"
	SpotRequest       = "sir"
	Fleet             = "fleet" // a UUID follows
	SpotFleet         = "sfr"   // likewise
	BalancerNode      = "lbn"
	CIDRReservation   = "scr"
	Peering           = "pcx"
	PrefixList        = "pl"
	VPCEndpoint       = "vpce"
	EndpointNode      = "vpcen" // Mica only
	FileSystem        = "fs"
	MountTarget       = "fsmt"
	EndpointService   = "vpce-svc"
	ServicePermission = "vpce-svc-perm"
	ProfileAssoc      = "iip-assoc"
	FlowLog           = "fl"
	MirrorTarget      = "tmt"
	MirrorFilter      = "tmf"
	MirrorRule        = "tmfr"
	MirrorSession     = "tms"
	EgressOnly        = "eigw"
	InsightsPath      = "nip"
	InsightsResult    = "nia"
	Address           = "eipalloc"
	AddressAssoc      = "eipassoc"
	Host              = "host"
	DedicatedHost     = "h"
	PlacementGroup    = "pg"
	CapacityReserve   = "cr"
	LaunchTemplate    = "lt"
	ImportImage       = "import-ami"
	ImportSnapshot    = "import-snap"
	ExportImage       = "export-ami"
	Template          = "template" // of a fast launch
	Server            = "server"
	Backup            = "backup"
	Job               = "job"
	Cloud             = "cloud" // the owner of a repository
)

// digits is the number of hexadecimal digits after the dash. shared is how many of them Beside copies from the other
// ID.
const (
	digits = 17
	shared = 8
)

// New returns a fresh random id. Replicated code calls it only inside an update's
// closure, which runs once.
func New(prefix string) string {
	var b [9]byte
	_, _ = rand.Read(b[:]) // crypto/rand.Read never fails: it ends the program instead
	return prefix + "-" + hex.EncodeToString(b[:])[:digits]
}

// Beside returns a new random ID whose first digits are those of another resource's ID. Tables are sorted by ID, so a
// scan of one table then reads the related rows of the other table in order. IDs derived from the same ID differ in 36
// random bits. If id is not a full-length ID, Beside is the same as New.
func Beside(prefix, id string) string {
	fresh := New(prefix)
	_, rest, _ := strings.Cut(id, "-")
	if len(rest) != digits {
		return fresh
	}
	return prefix + "-" + rest[:shared] + fresh[len(prefix)+1+shared:]
}

// Valid reports whether s is well formed under prefix: 17 hexadecimal digits, or
// the 8 of EC2's older ids.
func Valid(prefix, s string) bool {
	rest, ok := strings.CutPrefix(s, prefix+"-")
	if ok && (prefix == Fleet || prefix == SpotFleet) && len(rest) == 36 {
		rest = strings.ReplaceAll(rest, "-", "")
	} else if !ok || (len(rest) != digits && len(rest) != 8) {
		return false
	}
	for _, c := range rest {
		if (c < '0' || c > '9') && (c < 'a' || c > 'f') {
			return false
		}
	}
	return true
}

// UUID returns a random UUID, which services other than EC2 use as IDs.
func UUID() string {
	b := make([]byte, 16)
	_, _ = rand.Read(b) // crypto/rand.Read never fails: it ends the program instead
	b[6], b[8] = b[6]&0x0f|0x40, b[8]&0x3f|0x80
	h := hex.EncodeToString(b)
	return h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:]
}
