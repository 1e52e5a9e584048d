package daemon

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
	"syscall"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// addressRecord is what `mica cluster readdress` keeps in the data directory. One write of it completes a move.
type addressRecord struct {
	Replaced []Replacement `json:",omitempty"`
	Pending  addressMove   `json:",omitzero"`
}

// Replacement overrides one value of a setting, whatever its source. It has no effect once the operator has changed that value.
type Replacement struct{ Setting, Old, New string }

// addressMove is a change of the address at which other members reach a server.
type addressMove struct {
	From  string // HOST:PORT
	To    netip.AddrPort
	Force bool // move even if hosts cannot connect
}

func (c *Config) addressFile() string { return filepath.Join(c.DataDir, "address.json") }

func (c *Config) readAddress() (r addressRecord, err error) {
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
	r, err := c.readAddress()
	c.replace(r.Replaced)
	return err
}

// appliedAddress returns the record without the replacements of values that the operator has changed.
func (c *Config) appliedAddress() (addressRecord, error) {
	r, err := c.readAddress()
	r.Replaced = slices.DeleteFunc(r.Replaced, func(x Replacement) bool { return c.origins[x.Setting] != c.addressFile() })
	return r, err
}

// savePending replaces the pending move.
func (c *Config) savePending(m addressMove) error {
	r, err := c.readAddress()
	if err != nil {
		return err
	}
	return c.saveAddress(addressRecord{r.Replaced, m})
}

func (c *Config) saveAddress(r addressRecord) error {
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

// replace changes the settings, and returns the replacements that had an effect.
func (c *Config) replace(all []Replacement) (applied []Replacement) {
	settings := c.addressSettings()
	for _, r := range all {
		if r.Old == "" && !isWildcard(hostPart(c.ClusterListen)) {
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

// hostPart returns the host of a URL, of HOST:PORT, or of a bare host.
func hostPart(value string) string {
	if u, err := url.Parse(value); err == nil && u.Host != "" {
		return u.Hostname()
	}
	if host, _, err := net.SplitHostPort(value); err == nil {
		return host
	}
	return value
}

// oldIP returns the address that a move leaves. It is invalid if the server is known only by a name.
func (c *Config) oldIP(m addressMove) netip.Addr {
	ip, err := netip.ParseAddr(hostPart(c.ClusterListen))
	if err != nil || ip.IsUnspecified() {
		ip, _ = netip.ParseAddr(hostPart(m.From))
	}
	return ip
}

// renumbered reports whether the machine has lost the address that a move leaves.
func (c *Config) renumbered(m addressMove) bool { return c.oldIP(m).IsValid() && !hasIP(c.oldIP(m)) }

func hasIP(ip netip.Addr) bool {
	_, err := linkWith(ip)
	return err == nil || ip.IsLoopback()
}

// replacementsFor returns the changes of the settings for a move.
func (c *Config) replacementsFor(m addressMove) (all []Replacement) {
	old, ip, listenHost := c.oldIP(m), m.To.Addr().String(), hostPart(c.ClusterListen)
	settings := c.addressSettings()
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		for _, value := range settings[name] {
			next := *value
			switch {
			case name == "cluster-listen" && isWildcard(listenHost):
				next = net.JoinHostPort(listenHost, strconv.Itoa(int(m.To.Port())))
			case name == "cluster-listen":
				next = m.To.String()
			case name == "cluster-advertise" && (next != "" || isWildcard(listenHost)):
				next = ip
			case old.Is4() && !old.IsLoopback() && hostPart(next) == old.String(): // a private listener must stay private
				next = strings.Replace(next, old.String(), ip, 1)
			}
			if next != *value {
				all = append(all, Replacement{name, *value, next})
			}
		}
	}
	return all
}

// completeMove changes the settings, and records the changes for all later starts.
func (c *Config) completeMove(m addressMove) error {
	record, err := c.appliedAddress()
	if err != nil {
		return err
	}

	all := record.Replaced
	for _, r := range c.replace(c.replacementsFor(m)) {
		if n := slices.IndexFunc(all, func(earlier Replacement) bool { return earlier.Setting == r.Setting && earlier.New == r.Old }); n >= 0 {
			all[n].New = r.New
		} else {
			all = append(all, r)
		}
	}

	return c.saveAddress(addressRecord{Replaced: slices.DeleteFunc(all, func(r Replacement) bool { return r.Old == r.New })})
}

// settleAddress prepares the start of a server. If the machine was renumbered while the server was stopped, it completes the
// pending move. It also forgets the replacements of values that the operator has changed.
func (c *Config) settleAddress() error {
	r, err := c.appliedAddress()
	if err != nil {
		return err
	}
	if m := r.Pending; m.To.IsValid() && c.renumbered(m) && hasIP(m.To.Addr()) {
		return c.completeMove(m)
	}
	return c.saveAddress(r)
}

// explainLostAddress adds advice to the error of a server that has failed to start without its address.
func (c *Config) explainLostAddress(err error) error {
	if !errors.Is(err, syscall.EADDRNOTAVAIL) || c.ClusterListen == "" || !c.HasCloud() {
		return err
	}
	return fmt.Errorf("%w. If this machine has a new address, run `mica cluster readdress NEW_ADDRESS`", err)
}
