package flowlog

import (
	"cmp"
	"fmt"
	"net/netip"
	"strconv"
	"strings"
	"time"
)

// DefaultFormat is EC2's default record format (Amazon VPC user guide, "Flow log records", version 2).
const DefaultFormat = "${version} ${account-id} ${interface-id} ${srcaddr} ${dstaddr} ${srcport} ${dstport} ${protocol} ${packets} ${bytes} ${start} ${end} ${action} ${log-status}"

// Interface is a network interface whose flows are logged.
type Interface struct {
	// The interface's ID, and the IDs of what it belongs to. ZoneID is that of its Availability Zone.
	ID, Account, VPC, Subnet, Instance, Region, ZoneID string

	Primary   netip.Addr     // the primary private IPv4 address
	Addresses []netip.Addr   // all private IPv4 addresses and IPv6 addresses
	Prefixes  []netip.Prefix // whole IPv6 ranges that are assigned to the interface, each a /80
	VPCBlocks []netip.Prefix // the CIDR blocks of the interface's VPC
	Routes    []Route        // those of its subnet
}

// Route says which way the packets for a block leave.
type Route struct {
	To   netip.Prefix
	Path string
}

// The values of the field "traffic-path", as on EC2.
const (
	PathInVPC      = "1" // to a resource in the VPC, which includes the interface of a NAT gateway or a transit gateway
	PathVPNGateway = "3"
	PathPeering    = "4"
	PathInternet   = "8"
)

// The values of the fields "action" and "log-status", as on EC2.
const (
	Accept   = "ACCEPT"   // the firewall allowed the traffic
	Reject   = "REJECT"   // the firewall dropped the traffic
	statusOK = "OK"       // the record describes traffic
	noData   = "NODATA"   // the interface had no traffic in the interval
	skipData = "SKIPDATA" // some of the interval's traffic is missing from the log
)

// recordKey identifies the packets that are aggregated into one record.
type recordKey struct {
	Src, Dst netip.AddrPort
	Protocol uint8  // the IP protocol number
	Action   string // Accept or Reject
	Egress   bool   // the traffic leaves the interface
}

// recordTotals is the aggregated traffic of one record.
type recordTotals struct {
	Packets, Bytes uint64
	Start, End     time.Time // when the traffic was first and last observed
	Flags          uint8     // the TCP flags of all packets, ORed together
}

// fieldVersions is the format version that introduced each field. Fields that are not listed are from version 2.
var fieldVersions = map[string]int{
	"vpc-id": 3, "subnet-id": 3, "instance-id": 3, "tcp-flags": 3, "type": 3, "pkt-srcaddr": 3, "pkt-dstaddr": 3,
	"region": 4, "az-id": 4, "sublocation-type": 4, "sublocation-id": 4,
	"pkt-src-aws-service": 5, "pkt-dst-aws-service": 5, "flow-direction": 5, "traffic-path": 5,
}

// fieldNames splits a format such as "${srcaddr} ${dstaddr}" into the names of its fields. An empty format means
// DefaultFormat.
func fieldNames(format string) []string {
	var out []string
	for _, f := range strings.Fields(cmp.Or(format, DefaultFormat)) {
		out = append(out, strings.TrimSuffix(strings.TrimPrefix(f, "${"), "}"))
	}
	return out
}

// formatRecord renders one record with the named fields. An unknown value is "-", which EC2 writes for fields that do
// not apply.
func formatRecord(names []string, i *Interface, k recordKey, s recordTotals, status string) string {
	version := 2
	for _, n := range names {
		version = max(version, fieldVersions[n])
	}
	out := make([]string, len(names))
	for n, name := range names {
		out[n] = cmp.Or(interfaceField(name, version, i), timeOrStatusField(name, s, status), "-")
		if out[n] == "-" && status == statusOK {
			out[n] = cmp.Or(flowField(name, i, k, s), "-")
		}
	}
	return strings.Join(out, " ")
}

// interfaceField returns a field that describes the interface, or "" for other fields.
func interfaceField(name string, version int, i *Interface) string {
	switch name {
	case "version":
		return strconv.Itoa(version)
	case "account-id":
		return i.Account
	case "interface-id":
		return i.ID
	case "vpc-id":
		return i.VPC
	case "subnet-id":
		return i.Subnet
	case "instance-id":
		return i.Instance
	case "region":
		return i.Region
	case "az-id":
		return i.ZoneID
	}
	return ""
}

// timeOrStatusField returns a record's time or status field, or "" for other fields.
func timeOrStatusField(name string, s recordTotals, status string) string {
	switch name {
	case "start":
		return strconv.FormatInt(s.Start.Unix(), 10)
	case "end":
		return strconv.FormatInt(s.End.Unix(), 10)
	case "log-status":
		return status
	}
	return ""
}

// flowField returns a field that describes the traffic, or "" for other fields.
func flowField(name string, i *Interface, k recordKey, s recordTotals) string {
	switch name {
	case "srcaddr":
		return i.recordedAddress(k.Src.Addr()).String()
	case "dstaddr":
		return i.recordedAddress(k.Dst.Addr()).String()
	case "pkt-srcaddr":
		return k.Src.Addr().String()
	case "pkt-dstaddr":
		return k.Dst.Addr().String()
	case "srcport":
		return strconv.Itoa(int(k.Src.Port()))
	case "dstport":
		return strconv.Itoa(int(k.Dst.Port()))
	case "protocol":
		return strconv.Itoa(int(k.Protocol))
	case "packets":
		return strconv.FormatUint(s.Packets, 10)
	case "bytes":
		return strconv.FormatUint(s.Bytes, 10)
	case "action":
		return k.Action
	case "type":
		if k.Src.Addr().Is6() {
			return "IPv6"
		}
		return "IPv4"
	case "flow-direction":
		if k.Egress {
			return "egress"
		}
		return "ingress"
	case "traffic-path":
		return i.trafficPath(k)
	case "tcp-flags":
		if k.Action == Reject { // flags are known only for rejected packets, because accepted traffic is read from counters
			return strconv.Itoa(int(s.Flags & 0b10111)) // EC2 reports only FIN, SYN, RST and the ACK of a SYN-ACK
		}
	}
	return ""
}

// recordedAddress returns an address as the fields srcaddr and dstaddr show it. As on EC2, all of the interface's own
// IPv4 addresses appear as its primary address.
func (i *Interface) recordedAddress(a netip.Addr) netip.Addr {
	if a.Is4() && i.hasAddress(a) {
		return i.Primary
	}
	return a
}

func (i *Interface) hasAddress(a netip.Addr) bool {
	for _, own := range i.Addresses {
		if own == a {
			return true
		}
	}
	return a == i.Primary
}

// trafficPath returns the field "traffic-path" of outgoing traffic.
func (i *Interface) trafficPath(k recordKey) string {
	if !k.Egress {
		return ""
	}
	for _, p := range i.VPCBlocks {
		if p.Contains(k.Dst.Addr()) {
			return PathInVPC
		}
	}

	best := Route{Path: PathInternet}
	for _, r := range i.Routes {
		if r.To.Contains(k.Dst.Addr()) && r.To.Bits() > best.To.Bits() {
			best = r
		}
	}
	return best.Path
}

// String formats the key for people to read.
func (k recordKey) String() string {
	return fmt.Sprintf("%s %d %s -> %s", k.Action, k.Protocol, k.Src, k.Dst)
}
