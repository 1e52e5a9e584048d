package settings

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// AddressRecord is what `mica cluster readdress` keeps in the data directory. One write of it completes a move.
type AddressRecord struct {
	Replaced []Replacement `json:",omitempty"`
	Pending  AddressMove   `json:",omitzero"`
}

// Replacement overrides one value of a setting, whatever its source. It has no effect once the operator has changed that value.
type Replacement struct{ Setting, Old, New string }

// AddressMove is a change of the address at which other members reach a server.
type AddressMove struct {
	From  string // HOST:PORT
	To    netip.AddrPort
	Force bool // move even if hosts cannot connect
}

func (c *Common) addressFile() string { return filepath.Join(c.DataDir, "address.json") }

// ReadAddress returns the stored record, which is empty if the address has never changed.
func (c *Common) ReadAddress() (r AddressRecord, err error) {
	text, err := os.ReadFile(c.addressFile())
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) { // tools also run as other users
		return r, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &r)
	}
	if err != nil {
		return r, fmt.Errorf("%s: %w", c.addressFile(), err)
	}
	return r, nil
}

// loadAddress applies the recorded replacements to the settings.
func (c *Config) loadAddress() error {
	r, err := c.ReadAddress()
	c.Replace(r.Replaced)
	return err
}

// AppliedAddress returns the record without the replacements of values that the operator has changed.
func (c *Config) AppliedAddress() (AddressRecord, error) {
	r, err := c.ReadAddress()
	r.Replaced = slices.DeleteFunc(r.Replaced, func(x Replacement) bool { return c.origins[x.Setting] != c.addressFile() })
	return r, err
}

// SavePending replaces the pending move.
func (c *Common) SavePending(m AddressMove) error {
	r, err := c.ReadAddress()
	if err != nil {
		return err
	}
	return c.SaveAddress(AddressRecord{r.Replaced, m})
}

// SaveAddress replaces the stored record.
func (c *Common) SaveAddress(r AddressRecord) error {
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	if old, _ := os.ReadFile(c.addressFile()); cmp.Or(string(old), "{}") == string(text) {
		return nil
	}
	return atomicfile.Write(c.addressFile(), text, 0o600)
}

// addressSettings returns the values that can name this machine's address, by setting.
func (c *Config) addressSettings() map[string][]*string {
	all := map[string][]*string{
		"cluster-listen": {&c.ClusterListen}, "cluster-advertise": {&c.ClusterAdvertise}, "underlay": {&c.Underlay},
		"listen": {&c.Listen}, "listen-http": {&c.ListenHTTP}, "listen-dns": {&c.ListenDNS}, "listen-metrics": {&c.ListenMetrics},
		"serial-console-listen": {&c.SerialListen}, "public-url": {&c.PublicURL},
	}
	for n := range c.ServerName {
		all["server-name"] = append(all["server-name"], &c.ServerName[n])
	}
	return all
}

// Replace changes the settings, and returns the replacements that had an effect.
func (c *Config) Replace(all []Replacement) (applied []Replacement) {
	settings := c.addressSettings()
	for _, r := range all {
		if r.Old == "" && !IsWildcard(HostPart(c.ClusterListen)) {
			continue // cluster-advertise was added for a cluster-listen without an address
		}
		for _, value := range settings[r.Setting] {
			if *value == r.Old {
				*value, applied = r.New, append(applied, r)
				c.origins[r.Setting] = c.addressFile()
			}
		}
	}
	return applied
}

// HostPart returns the host of a URL, of HOST:PORT, or of a bare host.
func HostPart(value string) string {
	if u, err := url.Parse(value); err == nil && u.Host != "" {
		return u.Hostname()
	}
	if host, _, err := net.SplitHostPort(value); err == nil {
		return host
	}
	return value
}

// OldIP returns the address that a move leaves. It is invalid if the server is known only by a name.
func (c *Server) OldIP(m AddressMove) netip.Addr {
	ip, err := netip.ParseAddr(HostPart(c.ClusterListen))
	if err != nil || ip.IsUnspecified() {
		ip, _ = netip.ParseAddr(HostPart(m.From))
	}
	return ip
}

// ReplacementsFor returns the changes of the settings for a move.
func (c *Config) ReplacementsFor(m AddressMove) (all []Replacement) {
	old, ip, listenHost := c.OldIP(m), m.To.Addr().String(), HostPart(c.ClusterListen)
	settings := c.addressSettings()
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		for _, value := range settings[name] {
			next := *value
			switch {
			case name == "cluster-listen" && IsWildcard(listenHost):
				next = net.JoinHostPort(listenHost, strconv.Itoa(int(m.To.Port())))
			case name == "cluster-listen":
				next = m.To.String()
			case name == "cluster-advertise" && (next != "" || IsWildcard(listenHost)):
				next = ip
			case old.Is4() && !old.IsLoopback() && HostPart(next) == old.String(): // a private listener must stay private
				next = strings.Replace(next, old.String(), ip, 1)
			}
			if next != *value {
				all = append(all, Replacement{name, *value, next})
			}
		}
	}
	return all
}

// CompleteMove changes the settings, and records the changes for all later starts.
func (c *Config) CompleteMove(m AddressMove) error {
	record, err := c.AppliedAddress()
	if err != nil {
		return err
	}

	all := record.Replaced
	for _, r := range c.Replace(c.ReplacementsFor(m)) {
		if n := slices.IndexFunc(all, func(earlier Replacement) bool { return earlier.Setting == r.Setting && earlier.New == r.Old }); n >= 0 {
			all[n].New = r.New
		} else {
			all = append(all, r)
		}
	}

	return c.SaveAddress(AddressRecord{Replaced: slices.DeleteFunc(all, func(r Replacement) bool { return r.Old == r.New })})
}
