package testkit

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// Ceph prepares a cluster of one monitor and one OSD at an address of this machine. It has the pool "volumes", which
// the user "mica" may use for RBD. It returns the path of its ceph.conf, and a function that runs the cluster until the
// test ends.
func Ceph(t testing.TB, address string) (config string, start func()) {
	t.Helper()
	NeedProgram(t, "ceph", "ceph-mon", "ceph-osd", "rbd")

	return CephInRoot(t, "", address)
}

// CephInRoot is Ceph with the programs of another root file system. See InRoot.
func CephInRoot(t testing.TB, root, address string) (config string, start func()) {
	t.Helper()
	NeedRoot(t)
	dir, err := os.MkdirTemp("/var/tmp", "mt-ceph")
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	const fsid, osd = "7f1c6f0e-5b0a-4c57-9d3e-000000000001", "7f1c6f0e-5b0a-4c57-9d3e-000000000002"
	config, monitor := filepath.Join(dir, "ceph.conf"), fmt.Sprintf("[v2:%s:%d]", address, FreePort(t))
	require.NoError(t, os.WriteFile(config, fmt.Appendf(nil, cephConf, dir, fsid, monitor, address), 0o644))
	sh := func(script string) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
		defer cancel()
		argv := InRoot(root, "sh", "-ec", script)
		c := exec.CommandContext(ctx, argv[0], argv[1:]...)
		c.Dir, c.Env, c.WaitDelay = dir, append(os.Environ(), "CEPH_CONF="+config), time.Second
		if out, err := c.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
	}
	daemon := func(name, id string) {
		argv := InRoot(root, name, "-f", "-c", config, "-i", id)
		c := exec.Command(argv[0], argv[1:]...)
		c.Dir = "/" // since Debian 13, the default of osd_class_dir is a relative path
		c.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
		require.NoError(t, c.Start())
		t.Cleanup(func() { end(c, syscall.SIGKILL) })
	}
	sh(`chmod 711 .; mkdir mon osd
		ceph-authtool -C keyring --gen-key -n mon. --cap mon 'allow *'
		ceph-authtool keyring --gen-key -n client.admin --cap mon 'allow *' --cap osd 'allow *'
		ceph-authtool keyring --gen-key -n client.mica --cap mon 'profile rbd' --cap osd 'profile rbd pool=volumes'
		ceph-authtool keyring --gen-key -n osd.0 --cap mon 'allow profile osd' --cap osd 'allow *'
		monmaptool --create --fsid ` + fsid + ` --addv a '` + monitor + `' monmap
		ceph-mon --mkfs -i a --monmap monmap --keyring keyring`)
	return config, func() {
		daemon("ceph-mon", "a")
		sh("ceph osd new " + osd + "; ceph-osd -i 0 --mkfs --osd-uuid " + osd)
		daemon("ceph-osd", "0")
		sh("ceph osd pool create volumes 8; rbd pool init volumes")
	}
}

const cephConf = `[global]
fsid = %[2]s
mon_host = %[3]s
keyring = %[1]s/keyring
run_dir = %[1]s
crash_dir = %[1]s
log_to_file = false
mon_cluster_log_to_file = false
mon_data = %[1]s/mon
mon_data_avail_crit = 1
paxos_propose_interval = 0.1
osd_data = %[1]s/osd
osd_pool_default_size = 1
osd_crush_chooseleaf_type = 0
osd_op_queue = wpq
bluestore_block_size = 8589934592
[osd]
public_addr = %[4]s
cluster_addr = %[4]s
`
