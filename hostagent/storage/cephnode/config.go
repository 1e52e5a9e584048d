package cephnode

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/ceph"
)

// configText has only what differs between hosts, or is needed before a monitor answers. It overrides `ceph config set`.
const configText = `# Mica writes this file. Change Ceph's settings with: ceph config set
[global]
fsid = %[1]s
mon_host = %[2]s
ms_bind_msgr1 = false
[mon]
public_addr = v2:%[3]s:%[6]d
[mgr]
public_addr = %[3]s
[mds]
public_addr = %[3]s
[osd]
public_addr = %[3]s
cluster_addr = %[3]s
crush_location = root=default host=%[4]s
osd_memory_target = %[5]d
[client.rgw.%[4]s]
rgw_frontends = beast ssl_endpoint=%[3]s:%[7]d ssl_certificate=%[8]s
`

func monitorAddress(m ceph.Member) string {
	return fmt.Sprintf("[v2:%s:%d]", m.Address, ceph.MonitorPort)
}

// configure stores a request's layout, and writes the files that follow from it.
func (n *Node) configure(r ceph.Request) error {
	s, l, m := n.state.Load(), r.Layout, r.Layout.Member(r.On)
	switch {
	case m == nil:
		return errors.New("the layout lacks this host")
	case s.Name == "":
		if _, err := exec.LookPath("ceph"); err != nil {
			return errors.New("it lacks Ceph's packages; see docs/how-to/ceph.md")
		}
		if err := checkUnconfigured(); err != nil {
			return err
		}
	case s.Layout.FSID != l.FSID:
		return fmt.Errorf("this host belongs to another Ceph cluster, %s", s.Layout.FSID)
	case s.Layout.Generation > l.Generation:
		return errors.New("this host has a newer layout of Ceph than the server")
	}
	if err := n.edit(func(s *state) { s.Prefix, s.Name, s.Layout = n.prefix, m.Name, l }); err != nil {
		return err
	}

	var monitors []string
	for _, other := range l.Members {
		if other.Monitor {
			monitors = append(monitors, monitorAddress(other))
		}
	}
	err := write(Config, fmt.Sprintf(configText, l.FSID, strings.Join(monitors, ","), m.Address, m.ID(), int64(m.TargetMiB)<<20,
		ceph.MonitorPort, ceph.GatewayPort, certificateFile(*m)), 0o644)
	return errors.Join(err, n.installKeys(l))
}

// checkUnconfigured fails if this machine has any configuration or daemon of a Ceph cluster, also from cephadm.
func checkUnconfigured() error {
	for _, pattern := range []string{
		"/etc/ceph/*.conf", "/etc/ceph/*keyring*", stateFile, dataDir + "/*/ceph-*", dataDir + "/*/*.keyring", dataDir + "/*-*-*-*-*",
	} {
		if found, _ := filepath.Glob(pattern); len(found) > 0 {
			return fmt.Errorf("it has %s, and Mica does not change an existing Ceph; to use that cluster, see docs/how-to/ceph.md", found[0])
		}
	}
	return nil
}

// inspect answers ceph.Inspect. A host without a disk needs only the clients' packages.
func (n *Node) inspect(ctx context.Context, disk string) (out ceph.Response, err error) {
	if s := n.state.Load(); s.Name != "" {
		out.Layout, out.Name = &s.Layout, s.Name
	} else if err := checkUnconfigured(); err != nil {
		return out, err
	}
	out.Node.Version, out.Node.Keys.Types = version(ctx), keyTypes(ctx)

	packages := map[string]string{"rbd": "ceph-common", "ceph-fuse": "ceph-fuse"}
	if disk != "" {
		for _, name := range []string{"ceph-mon", "ceph-mgr", "ceph-osd", "ceph-mds", "radosgw"} {
			packages[name] = name
		}
		packages["lvcreate"], packages["ceph-volume"] = "lvm2", "ceph-volume"
		if release, _ := os.ReadFile("/etc/debian_version"); strings.HasPrefix(string(release), "12.") {
			packages["ceph-volume"] = "ceph-osd"
		}
	}
	var missing []string
	for program, name := range packages {
		if _, err := exec.LookPath(program); err != nil {
			missing = append(missing, name)
		}
	}
	if found, _ := filepath.Glob("/usr/lib/*/qemu/block-rbd.so"); len(found) == 0 {
		missing = append(missing, "qemu-block-extra")
	}
	slices.Sort(missing)
	if len(missing) > 0 {
		return out, fmt.Errorf("packages are missing; run there: apt-get install --no-install-recommends %s", strings.Join(slices.Compact(missing), " "))
	}

	if disk != "" {
		out.Device, err = describeDisk(ctx, disk)
	}
	return out, err
}

// leave removes everything that Mica has set up. The state goes last.
func (n *Node) leave(ctx context.Context) error {
	s, m := n.state.Load(), n.member()
	if s.Serving || !m.Leaving {
		return errors.New("this host still uses Ceph")
	}
	for _, d := range slices.Backward(s.Daemons) {
		if err := n.stop(ctx, d); err != nil {
			return err
		}
	}
	for uuid := range s.Claims {
		if err := n.releaseDisk(ctx, uuid); err != nil {
			return err
		}
	}

	paths := []string{Config, gateway(m).dir(), newMonitorDir, nextAdminKeyring}
	for _, kind := range []string{"mon", "mgr", "mds"} {
		paths = append(paths, daemon{kind, m.ID()}.dir())
	}
	for generation := range s.KeyGeneration + 1 {
		for _, u := range usersOf(generation) {
			paths = append(paths, keyringPath(u.name))
		}
	}
	for _, path := range append(paths, stateFile) {
		if err := os.RemoveAll(path); err != nil {
			return err
		}
	}
	n.state.Store(new(state))
	return nil
}
