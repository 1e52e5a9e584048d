package cephnode

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/ceph"
)

// describeKeys returns how far this host has followed the rotations.
func (n *Node) describeKeys(ctx context.Context) ceph.NodeKeys {
	s := n.state.Load()
	keys := ceph.NodeKeys{
		Types:       keyTypes(ctx),
		Generation:  s.KeyGeneration,
		Daemons:     map[string]ceph.Generation{},
		Interrupted: s.Interrupted,
		OldClients:  namesOf(s.OldClients),
	}

	for _, d := range s.Daemons {
		if !d.isMount() {
			keys.Daemons[d.entity()] = s.Rotated[d.entity()]
		}
	}

	needsMount := s.Serving || slices.ContainsFunc(s.Daemons, daemon.isMount)
	if needsMount && !slices.Contains(s.Daemons, mountOf(s.KeyGeneration)) {
		keys.OldMount, keys.MountUsers = true, namesOf(mountUsers())
	}

	return keys
}

// nextAdminKeyring lets importKeys use the next administrator's key without showing it in a command's arguments.
const nextAdminKeyring = "/etc/ceph/mica-next-admin.keyring"

// importKeys gives the monitors the next keys, all in one transaction.
func importKeys(ctx context.Context, l ceph.Layout) error {
	l.Keys = l.NextKeys
	users := usersOf(l.Keys.Generation)
	if l.Keys.Type == ceph.AES256K {
		users = append(users, monitorUser)
	}

	if err := write(nextAdminKeyring, keyring(l, users...), 0o600); err != nil {
		return err
	}
	defer os.Remove(nextAdminKeyring)

	importErr := do(ctx, "ceph", "auth", "import", "-i", nextAdminKeyring, "--connect-timeout=20")
	if importErr == nil {
		failpoint.Hit("ceph.imported")
	}

	// The import fails if an earlier attempt has replaced the key that it uses. So only the new key can tell whether it is done.
	if err := do(ctx, "ceph", "auth", "get", ceph.AdminEntity, "--keyring", nextAdminKeyring, "--connect-timeout=20"); err != nil {
		return errors.Join(importErr, err)
	}

	return nil
}

// rotateKey restarts a daemon with a new key. A repetition simply generates another key.
func (n *Node) rotateKey(ctx context.Context, entity string, keys ceph.Keys) error {
	s := n.state.Load()
	at := slices.IndexFunc(s.Daemons, func(d daemon) bool { return d.entity() == entity })
	if at < 0 {
		return fmt.Errorf("this host does not run %s", entity)
	}
	d := s.Daemons[at]

	if d.Kind == "osd" && s.Interrupted != entity {
		if err := commands(ctx, "osd ok-to-stop "+d.ID); err != nil {
			return err
		}
	}

	if err := n.edit(func(s *state) { s.Interrupted = entity }); err != nil {
		return err
	}
	if err := n.system.stop(ctx, d); err != nil {
		return err
	}

	key, text, err := replaceKey(ctx, d, keys.Type)
	if err != nil {
		return err
	}

	failpoint.Hit("ceph.rotated-" + d.Kind)
	if err := write(d.dir()+"/keyring", text+"\n", 0o600); err != nil {
		return err
	}
	if d.Kind == "osd" {
		if err := n.labelOSD(ctx, d, key); err != nil {
			return err
		}
	}

	if err := n.system.start(ctx, d); err != nil {
		return err
	}
	if err := await(ctx, d, func(ctx context.Context) bool { return isBack(ctx, d) }); err != nil {
		return err
	}

	return n.edit(func(s *state) { s.Rotated[entity], s.Interrupted = keys.Generation, "" })
}

var keyLine = regexp.MustCompile(`(?m)^\s*key = .*$`)

// replaceKey has the monitors accept only a new key for a daemon, and returns that key and its keyring. The monitors themselves
// share one key, which importKeys has replaced. `ceph auth rotate` would be shorter, but Ceph 16 and 18 lack it.
func replaceKey(ctx context.Context, d daemon, t ceph.KeyType) (key, text string, err error) {
	if d.Kind == "mon" {
		text, err = run(ctx, "", "ceph", "auth", "get", ceph.MonitorEntity)
		return "", text, err
	}

	if text, err = run(ctx, "", "ceph", "auth", "get", d.entity()); err != nil {
		return "", "", err
	}
	if key, err = generateKey(ctx, t); err != nil {
		return "", "", err
	}
	if !keyLine.MatchString(text) {
		return "", "", fmt.Errorf("`ceph auth get %s` has printed no key", d.entity())
	}

	text = keyLine.ReplaceAllLiteralString(text, "\tkey = "+key)
	_, err = run(ctx, text+"\n", "ceph", "auth", "import", "-i", "-")

	return key, text, err
}

// labelOSD stores a stopped OSD's key on its disk. At each boot, ceph-volume recreates the OSD's keyring from that label.
func (n *Node) labelOSD(ctx context.Context, osd daemon, key string) error {
	// An OSD that was killed stays up until its peers miss it.
	if err := commands(ctx, "osd down "+osd.ID); err != nil {
		return err
	}

	if err := do(ctx, "ceph-bluestore-tool", "set-label-key", "--dev", osd.dir()+"/block", "--key", "osd_key", "--value", key); err != nil {
		return err
	}

	for uuid, c := range n.state.Load().Claims {
		if c.OSD == osd.ID {
			return n.system.activate(ctx, osd, uuid)
		}
	}

	return nil
}

// isBack reports whether a daemon that was started with a new key works.
func isBack(ctx context.Context, d daemon) bool {
	if d.Kind == "mon" {
		var status struct{ State string }
		err := query(ctx, &status, "tell", d.entity(), "mon_status")
		return err == nil && (status.State == "leader" || status.State == "peon")
	}

	r, err := report(ctx)
	if err != nil {
		return false
	}
	if entities, err := connected(ctx, r); err != nil || !entities[d.entity()] {
		return false
	}

	switch d.Kind {
	case "osd":
		for _, osd := range r.OSDs {
			if fmt.Sprint(osd.ID) == d.ID {
				return osd.Up
			}
		}
	case "mds": // another MDS is taking over, and must not be restarted until it has finished
		return serverKeepsUp(ctx)
	}

	return true
}

// connected returns the entities that have a session with a monitor of the quorum.
func connected(ctx context.Context, r *ceph.Report) (map[string]bool, error) {
	entities := map[string]bool{}

	for id, inQuorum := range r.Monitors {
		if !inQuorum {
			continue
		}

		var sessions []struct {
			Entity string `json:"entity_name"`
		}
		if err := query(ctx, &sessions, "tell", "mon."+id, "sessions"); err != nil {
			return nil, err
		}
		for _, s := range sessions {
			entities[s.Entity] = true
		}
	}

	return entities, nil
}

// query runs a command of the program ceph, and decodes its output.
func query(ctx context.Context, out any, args ...string) error {
	text, err := run(ctx, "", slices.Concat([]string{"ceph"}, args, []string{"--format=json"})...)
	if err != nil {
		return err
	}

	return json.Unmarshal([]byte(text), out)
}

// entitiesWithAES returns the entities whose key has the old type. It needs monitors that know AES256K.
func entitiesWithAES(ctx context.Context) (entities []string, err error) {
	var dump struct {
		Data struct {
			Secrets []struct {
				Entity struct {
					Type string `json:"type_str"`
					ID   string
				}
				Auth struct {
					Key struct {
						Type ceph.KeyType `json:"type_str"`
					}
				}
			}
		}
	}
	if err := query(ctx, &dump, "auth", "dump-keys"); err != nil {
		return nil, err
	}
	if len(dump.Data.Secrets) == 0 {
		return nil, errors.New("`ceph auth dump-keys` has listed no key")
	}

	for _, s := range dump.Data.Secrets {
		if s.Auth.Key.Type != ceph.AES256K {
			entities = append(entities, s.Entity.Type+"."+s.Entity.ID)
		}
	}

	return entities, nil
}

// upgradeTickets has the monitors encrypt tickets with the newer type. That closes CVE-2025-30156, even while clients have old keys.
func upgradeTickets(ctx context.Context) error {
	old, err := entitiesWithAES(ctx)
	if err != nil {
		return err
	}

	// A daemon that Mica has not set up may run a version that could not read the new tickets.
	daemons := slices.DeleteFunc(old, func(entity string) bool { return strings.HasPrefix(entity, "client.") })
	if len(daemons) > 0 {
		return fmt.Errorf("these daemons still have keys of the type aes; rotate them as Ceph's manual says: %s", strings.Join(daemons, ", "))
	}

	return commands(ctx, "mon set auth_preferred_cipher aes256k", "mon set auth_service_cipher aes256k")
}

// removeOldKeys removes the previous generation's users, and stops accepting the old key type if no key has it any more.
func removeOldKeys(ctx context.Context, keys ceph.Keys) error {
	r, err := report(ctx)
	if err != nil {
		return err
	}
	inUse, err := connected(ctx, r)
	if err != nil {
		return err
	}

	for _, entity := range (keys.Generation - 1).OwnEntities() {
		// The members know only their own processes, and miss one that was starting while they installed the new keys.
		if inUse[entity] {
			return fmt.Errorf("a client is still connected as %s; `ceph tell 'mon.*' sessions` shows its address", entity)
		}
		if err := commands(ctx, "auth rm "+entity); err != nil {
			return err
		}
	}

	if keys.Type != ceph.AES256K {
		return nil
	}

	return refuseAES(ctx)
}

func refuseAES(ctx context.Context) error {
	old, err := entitiesWithAES(ctx)
	if err != nil {
		return err
	}

	ownersRemain := false
	for _, entity := range old {
		// The monitors have created these users for tools that Mica does not use. Any other user is the operator's.
		if !strings.HasPrefix(entity, "client.bootstrap-") {
			ownersRemain = true
			continue
		}
		if err := commands(ctx, "auth rotate --key-type=aes256k "+entity); err != nil {
			return err
		}
	}

	if ownersRemain { // Ceph's health warning names them
		return nil
	}

	return commands(ctx, "mon set auth_allowed_ciphers aes256k")
}
