package cephnode

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/ceph"
)

// settings are the initial settings of a new cluster. The operator can change them.
const settings = `[global]
osd_pool_default_size = 3
osd_pool_default_min_size = 2
auth_allow_insecure_global_id_reclaim = false
mon_data_avail_warn = 10
[mds]
mds_cache_memory_limit = 268435456
mds_reconnect_timeout = 20
[client]
rgw_thread_pool_size = 128
`

const newMonitorDir = dataDir + "/tmp/mica-monitor"

func (n *Node) startMonitor(ctx context.Context, l ceph.Layout) error {
	m := n.member()
	monitor := daemon{"mon", m.ID()}
	if !exists(monitor.dir()) {
		if err := createMonitor(ctx, l, m, monitor.dir()); err != nil {
			return err
		}
	}
	if err := n.start(ctx, monitor); err != nil {
		return err
	}
	err := await(ctx, monitor, func(ctx context.Context) bool {
		r, err := report(ctx)
		return err == nil && r.Monitors[m.ID()]
	})
	if err == nil && !l.Founded {
		_, err = run(ctx, settings, "ceph", "config", "assimilate-conf", "-i", "-")
	}
	if err != nil {
		return err
	}

	if err := n.startWithKey(ctx, daemon{"mgr", m.ID()}, "mon", "allow profile mgr", "osd", "allow *", "mds", "allow *"); err != nil {
		return err
	}
	return n.edit(func(s *state) { s.Monitor = true })
}

// createMonitor creates a monitor's directory, which appears complete or not at all. A further monitor adds itself to the cluster
// when it starts.
func createMonitor(ctx context.Context, l ceph.Layout, m ceph.Member, dir string) error {
	keys, err := monitorKeyring(ctx, l)
	if err != nil {
		return err
	}

	keyring, monmap, data := newMonitorDir+"/keyring", newMonitorDir+"/monmap", newMonitorDir+"/data"
	defer os.RemoveAll(newMonitorDir)
	err = errors.Join(os.RemoveAll(newMonitorDir), os.MkdirAll(data, 0o750), os.MkdirAll(filepath.Dir(dir), 0o755), write(keyring, keys, 0o600))

	getMap := []string{"ceph", "mon", "getmap", "-o", monmap}
	if !l.Founded {
		getMap = []string{"monmaptool", "--create", "--fsid", l.FSID, "--addv", m.ID(), monitorAddress(m), monmap}
	}
	mkfs := []string{"ceph-mon", "--mkfs", "-i", m.ID(), "--mon-data", data, "--monmap", monmap, "--keyring", keyring, "--log-file=/dev/null"}
	for _, command := range [][]string{getMap, mkfs} {
		if err == nil {
			err = do(ctx, command...)
		}
	}
	if err != nil {
		return err
	}
	return errors.Join(os.Rename(data, dir), atomicfile.SyncDir(filepath.Dir(dir)))
}

// monitorKeyring returns the keyring of a new monitor. The first monitor creates the users from it. A further monitor needs only the
// key that the others have now, which the operator may have rotated.
func monitorKeyring(ctx context.Context, l ceph.Layout) (string, error) {
	if !l.Founded {
		return keyring(l, append(usersOf(l.Keys.Generation), monitorUser)...), nil
	}

	text, err := run(ctx, "", "ceph", "auth", "get", ceph.MonitorEntity)
	return text + "\n", err
}

// startWithKey gives a daemon a directory and a key with some capabilities, and starts it.
func (n *Node) startWithKey(ctx context.Context, d daemon, caps ...string) error {
	keyring, err := run(ctx, "", append([]string{"ceph", "auth", "get-or-create", d.entity()}, caps...)...)
	if err != nil {
		return err
	}
	if err := errors.Join(os.MkdirAll(d.dir(), 0o755), write(d.dir()+"/keyring", keyring+"\n", 0o600)); err != nil {
		return err
	}
	return n.start(ctx, d)
}

// pools has each pool's least number of placement groups. With Ceph's default of 32, three OSDs would have too many.
// radosgw-admin creates .rgw.root, because Ceph 18 ignores a command for a name with a leading dot.
var pools = []struct {
	name, application string
	groups            int
}{
	{ceph.Pool, "rbd", 32}, {"mica-fs-data", "cephfs", 8}, {"mica-fs-metadata", "cephfs", 4},
	{"default.rgw.buckets.data", "rgw", 16}, {"default.rgw.buckets.index", "rgw", 4}, {"default.rgw.buckets.non-ec", "rgw", 1},
	{"default.rgw.control", "rgw", 1}, {"default.rgw.meta", "rgw", 1}, {"default.rgw.log", "rgw", 1},
}

// gatewayUser is given as input, because other users of the machine can read a command's arguments.
const gatewayUser = `{"key": "user:mica", "ver": {"tag": "mica", "ver": 1}, "mtime": "2020-01-01T00:00:00.000000Z", "data": {
"user_id": "mica", "display_name": "Mica", "max_buckets": 0, "op_mask": "read, write, delete", "type": "rgw",
"keys": [{"user": "mica", "access_key": %q, "secret_key": %q}]}}`

func createPools(ctx context.Context, l ceph.Layout) error {
	var lines []string
	for _, p := range pools {
		lines = append(lines, fmt.Sprintf("osd pool create %s %d --pg_num_min=%[2]d", p.name, p.groups))
		if p.application != "cephfs" {
			lines = append(lines, "osd pool application enable "+p.name+" "+p.application)
		}
	}
	// A recovered guest may need a file that the lost host has open, so its session expires as early as Ceph allows.
	if err := commands(ctx, append(lines, "fs new mica mica-fs-metadata mica-fs-data", "fs set mica session_timeout 30")...); err != nil {
		return err
	}

	g, _, err := l.Gateways()
	if err == nil {
		_, err = run(ctx, fmt.Sprintf(gatewayUser, g.AccessKey, g.Secret), "radosgw-admin", "metadata", "put", "user:mica")
	}
	return errors.Join(err, do(ctx, "rbd", "pool", "init", ceph.Pool))
}

func gateway(m ceph.Member) daemon { return daemon{"radosgw", "rgw." + m.ID()} }

func certificateFile(m ceph.Member) string { return gateway(m).dir() + "/tls.pem" }

func (n *Node) startServices(ctx context.Context, l ceph.Layout) error {
	m := n.member()
	g, key, err := l.Gateways()
	if err := errors.Join(err, os.MkdirAll(gateway(m).dir(), 0o755), write(certificateFile(m), string(key)+string(g.Certificate), 0o600)); err != nil {
		return err
	}
	err = errors.Join(
		n.startWithKey(ctx, daemon{"mds", m.ID()}, "mon", "profile mds", "mgr", "profile mds", "osd", "allow rw tag cephfs *=*", "mds", "allow"),
		n.startWithKey(ctx, gateway(m), "mon", "allow rw", "osd", "allow rwx tag rgw *=*"))
	if err != nil {
		return err
	}

	err = await(ctx, gateway(m), func(ctx context.Context) bool {
		c, err := (&tls.Dialer{Config: g.TLS()}).DialContext(ctx, "tcp", netip.AddrPortFrom(m.Address, ceph.GatewayPort).String())
		return err == nil && c.Close() == nil
	})
	if err != nil {
		return err
	}
	return n.edit(func(s *state) { s.Services = true })
}
