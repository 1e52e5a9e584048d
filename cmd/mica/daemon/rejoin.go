package daemon

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/agent/serverlink"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// A removed server can never vote under its old ID again, so its machine rejoins as a new server. Only the files of the
// membership are replaced. The volumes, buckets and images in the same directory stay.

// invitationLimit is how long a starting server waits to learn whether its token is new.
const invitationLimit = 3 * time.Second

// rejoinDir has the new membership until it is complete.
func rejoinDir(c *settings.Config) string { return filepath.Join(c.DataDir, "rejoin") }

// inquire asks the servers that Join names about a member of this machine. self is the certificate of its server.
func inquire(ctx context.Context, c *settings.Config, self *pki.Member, id string) (join.Standing, error) {
	token, addresses, err := c.ParseJoin()
	if err != nil {
		return join.Standing{}, err
	}

	// Another CA is either a later one of this cloud, or another cloud's. Only this cloud knows the server's key.
	in := join.Inquiry{ID: id, Token: token.ID, Secret: token.Secret}
	if id == self.Identity().ID && !slices.Contains(self.Authorities(), token.Digest) {
		in.Key = self.Identity().Key
	}

	ctx, cancel := context.WithTimeout(ctx, invitationLimit)
	defer cancel()
	return join.Inquire(ctx, addresses, token.Digest, func(pki.Identity) error { return nil }, in)
}

// CheckRejoin returns an error unless the settings join and token bring back this machine's removed server or host.
func CheckRejoin(ctx context.Context, c *settings.Config) error {
	const otherCloud = "this machine already has its own cloud in %s, so it cannot join another. Run the command on a new machine"
	self, err := pki.OpenMember(c.PKIDir())
	if err != nil {
		return err
	} else if self == nil {
		return fmt.Errorf(otherCloud, c.DataDir)
	}

	standing, err := inquire(ctx, c, self, self.Identity().ID)
	if err != nil {
		return fmt.Errorf("cannot ask the cluster whether this machine was removed from it: %w", err)
	}
	token, _, _ := c.ParseJoin() // inquire has read it
	if !standing.Removed && !slices.Contains(self.Authorities(), token.Digest) {
		return fmt.Errorf(otherCloud+". If it is the same cloud with a new CA, first run `mica cluster remove %s` there", c.DataDir, self.Identity().ID)
	}

	for _, host := range hostIDs(c) {
		if standing.Removed || c.Witness {
			break
		}
		if standing, err = inquire(ctx, c, self, host); err != nil {
			return fmt.Errorf("cannot ask the cluster whether this machine's host was removed from it: %w", err)
		}
	}
	switch {
	case !standing.Removed:
		return fmt.Errorf("this machine's server %s is still a member of that cluster; start Mica as usual", self.Identity().ID)
	case !standing.Invited:
		return errors.New("the token is unknown, or was created before this machine was removed; run `mica token create --role server` again")
	}
	return nil
}

// hostIDs returns the IDs of the data directory's host, or of its simulated hosts.
func hostIDs(c *settings.Config) (all []string) {
	simulated, _ := filepath.Glob(filepath.Join(c.DataDir, "sim", "*")) // a directory that is no valid pattern has none
	for _, dir := range append(simulated, c.DataDir) {
		if id := readID(dir); id != "" {
			all = append(all, id)
		}
	}
	return all
}

// readID returns the ID of the host with a data directory, or "" if it has none.
func readID(dataDir string) string {
	if !exists(filepath.Join(dataDir, "agent", hostIDFile)) {
		return ""
	}
	id, _ := hostID(dataDir) // an unreadable ID stops the agent, which reports it
	return id
}

// rejoinIfInvited makes a removed server a new member, if its token was created after the removal. If the cluster refuses, it
// logs why and changes nothing.
func rejoinIfInvited(ctx context.Context, c *settings.Config) error {
	if err := installMembership(c); err != nil {
		return err
	}
	if len(c.Join) == 0 || c.ClusterListen == "" {
		return nil
	}
	self, err := pki.OpenMember(c.PKIDir())
	if err != nil || self == nil {
		return err
	}
	if standing, _ := inquire(ctx, c, self, self.Identity().ID); !standing.Invited { // most starts have an old token, or none
		return nil
	}

	log, err := newLogger(&c.Common)
	if err != nil {
		return err
	}
	staged := *c
	staged.DataDir = rejoinDir(c)
	if err := joinServer(ctx, &staged); err != nil {
		log.Error("this server was removed from the cluster, and cannot rejoin with its token", "err", err)
		return nil
	}

	log.Info("this server was removed from the cluster, and has rejoined as a new server", "was", self.Identity().ID)
	return installMembership(c)
}

// installMembership replaces the server's membership with a complete one in rejoinDir. It can be repeated after a crash, because the
// new certificate is moved last.
func installMembership(c *settings.Config) error {
	staged := settings.Common{DataDir: rejoinDir(c)}
	next, err := pki.OpenMember(staged.PKIDir())
	if err != nil {
		return err
	}
	if next == nil {
		if !exists(staged.PKIDir()) { // otherwise it has the key of a request that may have been granted
			return os.RemoveAll(staged.DataDir)
		}
		return nil
	}

	if err := prepareNewMembership(c, staged.JoinedAsWitness()); err != nil {
		return err
	}

	// The old log may have changes that the cluster never got, so it is kept.
	former := filepath.Join(c.DataDir, "before-"+next.Identity().ID)
	if err := os.MkdirAll(former, 0o700); err != nil {
		return err
	}
	if err := setLogAside(c.RaftDir(), former); err != nil {
		return err
	}
	if err := cluster.ForgetAlone(c.DataDir); err != nil {
		return err
	}
	for _, name := range slices.Concat(cluster.MemberFiles, []string{"server-id", "pki"}) {
		if err := replaceFile(name, staged.DataDir, c.DataDir, former); err != nil {
			return err
		}
	}
	return os.RemoveAll(staged.DataDir)
}

// prepareNewMembership records the new server's role, and lets the hosts use that server.
func prepareNewMembership(c *settings.Config, witness bool) error {
	var role any
	if witness {
		role = true
	}
	if err := c.Store(settings.WitnessSetting, role); err != nil {
		return err
	}

	for _, dir := range hostDirs(c) {
		if err := serverlink.Attach(filepath.Join(dir, "agent")); err != nil {
			return err
		}
	}
	return followNext(c)
}

// replaceFile moves a file or directory from staged to dir, and its predecessor to former. It does nothing if staged lacks it.
func replaceFile(name, staged, dir, former string) error {
	if !exists(filepath.Join(staged, name)) {
		return nil
	}
	if err := moveIfExists(filepath.Join(dir, name), filepath.Join(former, name)); err != nil {
		return err
	}
	return moveIfExists(filepath.Join(staged, name), filepath.Join(dir, name))
}

// setLogAside moves a log's directory into another directory. A log on its own file system moves into a folder there instead.
func setLogAside(logDir, former string) error {
	err := moveIfExists(logDir, filepath.Join(former, filepath.Base(logDir)))
	if !errors.Is(err, syscall.EBUSY) {
		return err
	}

	inside := filepath.Join(logDir, filepath.Base(former))
	entries, err := os.ReadDir(logDir)
	if err == nil {
		err = os.MkdirAll(inside, 0o700)
	}
	for _, e := range entries {
		if err == nil && e.Name() != filepath.Base(inside) {
			err = moveIfExists(filepath.Join(logDir, e.Name()), filepath.Join(inside, e.Name()))
		}
	}
	return err
}

// moveIfExists renames a file, and syncs both directories so that the renames reach the disk in their order.
func moveIfExists(from, to string) error {
	if err := os.Rename(from, to); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	return errors.Join(atomicfile.SyncDir(filepath.Dir(to)), atomicfile.SyncDir(filepath.Dir(from)))
}
