package imds

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/micacloud/mica/proto/agentpb"
)

// versions are the API versions that EC2 lists as the first element of a path. They all have the same content. "latest"
// must be last.
var versions = []string{
	"1.0", "2007-01-19", "2007-03-01", "2007-08-29", "2007-10-10", "2007-12-15", "2008-02-01", "2008-09-01",
	"2009-04-04", "2011-01-01", "2011-05-01", "2012-01-12", "2014-02-25", "2014-11-05", "2015-10-20", "2016-04-19",
	"2016-06-30", "2016-09-02", "2018-03-28", "2018-08-17", "2018-09-24", "2019-10-01", "2020-10-27", "2021-01-03",
	"2021-03-23", "2021-07-15", "2022-09-24", "2024-04-11", "latest",
}

// versionList is the response to a request for the root path.
var versionList = []byte(strings.Join(versions, "\n"))

// tree is the metadata that one guest can read. Directory listings are computed from the entries, so that every listed
// name exists. That matters because cloud-init, the program that configures a guest at boot, discards all metadata if a
// listed name is missing.
type tree struct {
	boot     *agentpb.Boot                     // describes the guest in its current run
	bodies   map[string][]byte                 // the response for each path, without the leading API version
	lazy     map[string]func() ([]byte, error) // like bodies, for responses that are computed on demand
	modified []string                          // the value of the Last-Modified header
}

// newTree builds a guest's metadata. The keys in own sign its identity document if the control plane has not.
func newTree(boot *agentpb.Boot, own *hostKeys) *tree {
	m := boot.GetMetadata()
	at := time.Unix(0, m.GetPendingUnixNano())
	t := &tree{
		boot: boot, bodies: map[string][]byte{}, lazy: map[string]func() ([]byte, error){},
		modified: []string{at.UTC().Format(http.TimeFormat)},
	}

	t.addInstance(m)
	t.addBlockDevices(m)
	t.addInterfaces(m)
	t.addDefaults(m)
	t.addProfile(m)
	t.addTags(m)
	t.addIdentity(own)
	t.addListings()
	t.addAliases(m)
	return t
}

// read returns the body and content type for a path that has no leading or trailing slash. The content type is nil if
// the path does not exist.
func (t *tree) read(path string) (body []byte, kind []string, err error) {
	if path == "" {
		return versionList, plainText, nil
	}
	if path == devicesPath {
		return deviceTable(t.boot), plainText, nil
	}

	version, rest, _ := strings.Cut(path, "/")
	if !isVersion(version) {
		return nil, nil, nil
	}
	if rest == "user-data" {
		if u := t.boot.GetMetadata().GetUserData(); len(u) > 0 {
			return u, octetStream, nil
		}
		return nil, nil, nil
	}

	if f := t.lazy[rest]; f != nil {
		body, err = f()
		return body, plainText, err
	}
	if body, ok := t.bodies[rest]; ok {
		return body, plainText, nil
	}
	return nil, nil, nil
}

// set adds an entry below meta-data/. It skips an empty value, because EC2 omits entries that do not apply.
func (t *tree) set(path, value string) {
	if value != "" {
		t.bodies["meta-data/"+path] = []byte(value)
	}
}

// addInstance adds the entries that describe the instance as a whole.
func (t *tree) addInstance(m *agentpb.Metadata) {
	t.set("ami-id", m.GetAmiId())
	t.set("ami-launch-index", strconv.Itoa(int(m.GetLaunchIndex())))
	t.set("ami-manifest-path", "(unknown)")
	t.set("ancestor-ami-ids", m.GetImageAncestor())
	t.set("hostname", m.GetHostname())
	t.set("instance-id", t.boot.GetInstanceId())
	t.set("instance-type", m.GetInstanceType())
	t.set("local-hostname", m.GetHostname())
	t.set("placement/availability-zone", m.GetZone())
	t.set("placement/availability-zone-id", m.GetZoneId())
	t.set("placement/region", m.GetRegion())
	if m.GetPublicKey() != "" {
		t.set("public-keys/0/openssh-key", strings.TrimRight(m.GetPublicKey(), "\n")+"\n")
	}
	t.set("reservation-id", m.GetReservationId())
	t.set("security-groups", strings.Join(m.GetSecurityGroups(), "\n"))
	t.set("services/domain", m.GetDomain())
	t.set("services/partition", m.GetPartition())
}

// addInterfaces adds the network interfaces. The first is the primary interface.
func (t *tree) addInterfaces(m *agentpb.Metadata) {
	for i, n := range m.GetInterfaces() {
		mac := strings.ToLower(n.GetMac()) // cloud-init compares it with the lower-case address of the guest's device
		hostname, public := n.GetHostname(), n.GetPublicHostname()
		if i == 0 {
			hostname, public = cmp.Or(m.GetHostname(), hostname), cmp.Or(m.GetPublicHostname(), public)
			if !n.IPv6Only() {
				t.set("local-ipv4", n.GetPrivateIp())
			}
			t.set("mac", mac)
			if all := n.GetIpv6Addresses(); len(all) > 0 && !n.GetLocal() {
				t.set("ipv6", all[0])
			}
			t.set("public-ipv4", n.GetPublicIp())
			if n.GetPublicIp() != "" {
				t.set("public-hostname", public)
			}
		}

		at := "network/interfaces/macs/" + mac + "/"
		t.set(at+"device-number", strconv.Itoa(int(n.GetDeviceIndex())))
		t.set(at+"interface-id", n.GetId())
		t.set(at+"mac", mac)
		t.set(at+"owner-id", cmp.Or(n.GetOwner(), m.GetAccount()))
		if n.GetLocal() {
			// It is on a physical LAN and uses that LAN's DHCP; cloud-init would add routes for any VPC addresses
			// listed here.
			continue
		}

		t.set(at+"local-hostname", hostname)
		t.set(at+"security-group-ids", strings.Join(n.GetGroupIds(), "\n"))
		t.set(at+"security-groups", strings.Join(n.GetGroupNames(), "\n"))
		t.set(at+"subnet-id", n.GetSubnetId())
		t.set(at+"vpc-id", n.GetVpcId())
		if c := n.GetVpcCidrs(); len(c) > 0 {
			t.set(at+"vpc-ipv4-cidr-block", c[0])
			t.set(at+"vpc-ipv4-cidr-blocks", strings.Join(c, "\n"))
		}
		if n.GetPublicIp() != "" {
			t.set(at+"public-hostname", public)
		}
		if !n.IPv6Only() {
			t.set(at+"subnet-ipv4-cidr-block", n.GetSubnetCidr())
			t.addAddresses(at, n)
		}
		t.addIPv6(at, n)
	}
}

// addAddresses adds an interface's IPv4 addresses to the directory at, starting with the primary address. DHCP provides
// only the primary address, and cloud-init configures the others from this list.
func (t *tree) addAddresses(at string, n *agentpb.InterfaceMeta) {
	all := append([]*agentpb.AddressMeta{{PrivateIp: n.GetPrivateIp(), PublicIp: n.GetPublicIp()}}, n.GetSecondary()...)
	var privates, publics []string
	of := map[string][]string{}
	for _, a := range all {
		privates = append(privates, a.GetPrivateIp())
		if p := a.GetPublicIp(); p != "" {
			publics = append(publics, p)
			of[p] = append(of[p], a.GetPrivateIp())
		}
	}

	t.set(at+"local-ipv4s", strings.Join(privates, "\n"))
	t.set(at+"public-ipv4s", strings.Join(publics, "\n"))
	for p, ips := range of {
		t.set(at+"ipv4-associations/"+p, strings.Join(ips, "\n"))
	}
}

// addDefaults adds the entries that are the same for every instance. It then adds the ready-made entries from the
// control plane (Notices), which can replace those defaults.
func (t *tree) addDefaults(m *agentpb.Metadata) {
	t.set("events/maintenance/history", "[]")
	t.set("events/maintenance/scheduled", "[]")
	t.set("instance-action", "none")
	t.set("instance-life-cycle", "on-demand")
	t.set("metrics/vhostmd", `<?xml version="1.0" encoding="UTF-8"?>`)
	t.set("profile", "default-hvm")
	t.set("system", "nitro")
	for at, text := range m.GetNotices() {
		t.set(at, text)
	}
}

// addProfile adds iam/info, if the instance has an IAM role. The role's credentials are not in the tree: getRole serves
// them.
func (t *tree) addProfile(m *agentpb.Metadata) {
	if p := m.GetProfile(); p != nil {
		t.bodies["meta-data/iam/info"] = profileDocument(p)
	}
}

// tagChars are the characters that a tag key may contain to appear in the metadata.
const tagChars = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+-=.,_:@"

// addTags adds the instance's tags, if its metadata options allow that. It omits keys that are not valid in a metadata
// path by EC2's rules.
func (t *tree) addTags(m *agentpb.Metadata) {
	if m.GetInstanceTags() != "enabled" {
		return
	}
	for k, v := range m.GetTags() {
		if strings.Trim(k, tagChars) == "" && !slices.Contains([]string{"", ".", "..", "_index"}, k) {
			t.bodies["meta-data/tags/instance/"+k] = []byte(v)
		}
	}
}

// addAliases adds paths that no listing shows, but that cloud-init requests and must find. When a listing has a name
// "N=name", cloud-init takes it for SSH key number N and requests N/openssh-key, even among the tags. When an SSH key's
// name ends in a slash, cloud-init requests that name as a directory.
func (t *tree) addAliases(m *agentpb.Metadata) {
	for k, v := range m.GetTags() {
		head, _, ok := strings.Cut(k, "=")
		n, err := strconv.Atoi(strings.ReplaceAll(head, "_", "")) // cloud-init is written in Python, which reads 1_0 as 10
		if _, listed := t.bodies["meta-data/tags/instance/"+k]; ok && err == nil && listed {
			t.bodies["meta-data/tags/instance/"+strconv.Itoa(n)+"/openssh-key"] = []byte(v)
		}
	}

	if key, ok := t.bodies["meta-data/public-keys/0/openssh-key"]; ok {
		at := cleanPath("meta-data/public-keys/" + keyLine(m))
		t.bodies[at] = []byte("openssh-key")
		t.bodies[at+"/openssh-key"] = key
	}
}

// keyLine returns the SSH key's line in the public-keys listing. It replaces control characters, which could split the
// line.
func keyLine(m *agentpb.Metadata) string {
	return "0=" + strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return '_'
		}
		return r
	}, m.GetKeyName())
}

// addListings adds a listing for each directory, with one name per line. As on EC2, the names of subdirectories end in
// a slash, except in the top directory, such as /latest.
func (t *tree) addListings() {
	names := map[string]map[string]bool{}
	add := func(dir, name string) {
		if names[dir] == nil {
			names[dir] = map[string]bool{}
		}
		names[dir][name] = true
	}
	// leaf adds each element of a path to the listing of the directory above that element.
	leaf := func(path string) {
		for slash := ""; path != ""; slash = "/" {
			dir, name := "", path
			if i := strings.LastIndexByte(path, '/'); i >= 0 {
				dir, name = path[:i], path[i+1:]
			} else {
				slash = ""
			}
			add(dir, name+slash)
			path = dir
		}
	}

	for p := range t.bodies {
		leaf(p)
	}
	for p := range t.lazy {
		leaf(p)
	}

	m := t.boot.GetMetadata()
	if m.GetProfile() != nil {
		leaf(credentialsPath + "/")
	}
	if len(m.GetUserData()) > 0 {
		add("", "user-data")
	}

	for dir, set := range names {
		sorted := make([]string, 0, len(set))
		for n := range set {
			sorted = append(sorted, n)
		}
		slices.Sort(sorted)
		t.bodies[dir] = []byte(strings.Join(sorted, "\n"))
	}
	if m.GetPublicKey() != "" {
		t.bodies["meta-data/public-keys"] = []byte(keyLine(m))
	}
}
