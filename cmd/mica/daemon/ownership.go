package daemon

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/netplane/kernel"
)

// holdings are the guests and networks that have one name prefix on this host.
type holdings struct {
	prefix        string
	guests        []hypervisor.Guest
	namespaces    []string
	networksOwner hypervisor.Owner
}

// findHoldings lists the guests and networks of a prefix. Without libvirt, it finds no guests.
func findHoldings(ctx context.Context, prefix string, driver hypervisor.Hypervisor) (holdings, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()

	guests, err := driver.Observe(ctx, "")
	if err != nil && !errors.Is(err, hypervisor.ErrUnavailable) {
		return holdings{}, err
	}
	namespaces, owner, err := kernel.Networks(prefix)
	if err != nil {
		return holdings{}, err
	}
	return holdings{prefix: prefix, guests: guests, namespaces: namespaces, networksOwner: hypervisor.Owner(owner)}, nil
}

// hostIDIn returns the host's ID in a data directory, or "" if no host has run there.
func hostIDIn(dataDir string) string {
	id, _ := os.ReadFile(filepath.Join(dataDir, "agent", hostIDFile))
	return strings.TrimSpace(string(id))
}

// sameDirectory reports whether two paths lead to one existing directory.
func sameDirectory(a, b string) bool {
	first, err := os.Stat(a)
	if err != nil {
		return false
	}
	second, err := os.Stat(b)
	return err == nil && os.SameFile(first, second)
}

// isAt reports whether a data directory is the one that an owner names. The path is not enough, because the directory may have
// been emptied. The ID is not enough, because a copy of the directory has it too.
func isAt(owner hypervisor.Owner, dataDir string) bool {
	return sameDirectory(owner.DataDir, dataDir) && owner.HostID == hostIDIn(dataDir)
}

// ownsGuest reports whether a guest belongs to the cloud in a data directory.
func ownsGuest(dataDir string, g hypervisor.Guest) bool {
	if isAt(g.Owner, dataDir) {
		return true
	}
	if g.Owner.DataDir != "" && !sameDirectory(g.Owner.DataDir, dataDir) {
		return false
	}

	// An earlier release recorded no owner, or the host has joined again with a new ID.
	return exists(filepath.Join(dataDir, "instances", g.Instance))
}

// split divides the holdings into those of the cloud in a data directory, and those of other clouds.
func (h holdings) split(dataDir string) (own, foreign holdings) {
	own = holdings{prefix: h.prefix}
	foreign = holdings{prefix: h.prefix}
	for _, g := range h.guests {
		if ownsGuest(dataDir, g) {
			own.guests = append(own.guests, g)
		} else {
			foreign.guests = append(foreign.guests, g)
		}
	}

	ownsNetworks := isAt(h.networksOwner, dataDir)
	if h.networksOwner == (hypervisor.Owner{}) { // an earlier release built them, so the guests are the best evidence
		ownsNetworks = hostIDIn(dataDir) != "" && len(foreign.guests) == 0
	}
	holder := &foreign
	if ownsNetworks {
		holder = &own
	}
	holder.namespaces = h.namespaces
	holder.networksOwner = h.networksOwner
	return own, foreign
}

// inUse reports whether the holdings have a network, or a guest that has not ended.
func (h holdings) inUse() bool {
	return len(h.namespaces) > 0 || slices.ContainsFunc(h.guests, isAlive)
}

func isAlive(g hypervisor.Guest) bool { return g.State != hypervisor.Ended }

// String has one line for each guest and network, with its owner.
func (h holdings) String() string {
	var lines []string
	for _, g := range h.guests {
		lines = append(lines, fmt.Sprintf("  guest %s-%s (%s), %s", h.prefix, g.Instance, g.State, describeOwner(g.Owner)))
	}
	for _, name := range h.namespaces {
		lines = append(lines, fmt.Sprintf("  network %s, %s", name, describeOwner(h.networksOwner)))
	}
	return strings.Join(lines, "\n")
}

func describeOwner(owner hypervisor.Owner) string {
	switch {
	case owner.DataDir == "":
		return "from an earlier release, which did not record its data directory"
	case isAt(owner, owner.DataDir):
		return "of the cloud in " + owner.DataDir
	default:
		return "of the cloud that was in " + owner.DataDir
	}
}

// refuseOtherCloud fails if another cloud's guests or networks have the prefix. An agent would mistake those networks
// for leftovers, and remove them.
//
// A host that has lost its data, and is being restored or joins again, takes the place of its predecessor. A new cloud does not,
// because an empty data directory can be a disk that is not mounted.
func refuseOtherCloud(ctx context.Context, c *settings.Config) error {
	namespaces, recorded, err := kernel.Networks(c.NamePrefix)
	if err != nil {
		return err
	}
	owner := hypervisor.Owner(recorded)
	ownerIsElsewhere := isAt(owner, owner.DataDir) && !sameDirectory(owner.DataDir, c.DataDir)
	isNewCloud := IsUnused(c) && len(c.Join) == 0
	if !ownerIsElsewhere && !isNewCloud {
		return nil
	}

	driver := newDriver(c, slog.New(slog.DiscardHandler))
	defer driver.Close()
	all, err := findHoldings(ctx, c.NamePrefix, driver)
	if err != nil { // the agent reports what is wrong with libvirt
		all = holdings{prefix: c.NamePrefix, namespaces: namespaces, networksOwner: owner}
	}
	_, foreign := all.split(c.DataDir)

	switch {
	case ownerIsElsewhere && foreign.inUse():
		return fmt.Errorf("another cloud uses the name prefix %q on this host:\n%s\n"+
			"Use a different --name-prefix, or power off that cloud with `mica down --data-dir %s --name-prefix %[1]s`",
			c.NamePrefix, foreign, owner.DataDir)
	case slices.ContainsFunc(foreign.guests, isAlive):
		return fmt.Errorf("%s has no cloud, but guests with the name prefix %q are running:\n%s\n"+
			"Check that their data directory is mounted. If it is lost, power them off with `mica down --other-clouds`",
			c.DataDir, c.NamePrefix, foreign)
	}
	return nil
}
