package cephcluster

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/internal/test/require"
)

var (
	onlyAES   = []ceph.KeyType{ceph.AES}
	bothTypes = []ceph.KeyType{ceph.AES, ceph.AES256K}
)

// nodeWith returns a host with a version of Ceph. Without key types, its agent is of an earlier release.
func nodeWith(version string, types []ceph.KeyType) ceph.Node {
	return ceph.Node{Version: version, Keys: ceph.NodeKeys{Types: types}}
}

// upgrade installs Ceph's and Mica's packages on some hosts.
func (c *cloud) upgrade(version string, types []ceph.KeyType, names ...string) {
	for _, name := range names {
		node := c.world.Nodes[name]
		node.Version, node.Keys.Types = version, types
		c.world.Nodes[name] = node
	}
}

func (c *cloud) wantKeys(generation ceph.Generation, keyType ceph.KeyType) {
	c.t.Helper()

	l, err := Layout(c.db.Stale())
	require.NoError(c.t, err)

	if k := l.Keys; k.Generation != generation || k.Type != keyType || !k.AreStored() || l.Rotating || l.NextKeys.AreStored() {
		c.t.Errorf("want the finished generation %d of the type %s; the layout is %+v", generation, keyType, l)
	}
}

func TestUnknownVersionsAreRefusedInThePreview(t *testing.T) {
	for _, version := range []string{"15.2.17", "21.2.0", ""} {
		c := newCloudWithoutCeph(t, nodeWith(version, bothTypes))
		c.refuses(Change{Host: "h1", Add: true, NewDisk: "/dev/sdb"}, "sets up only Ceph 16 to 20")
	}
}

func TestNewClusterHasTheBestKeyType(t *testing.T) {
	c := newCloudWithoutCeph(t, nodeWith("20.2.4", bothTypes), nodeWith("20.2.3", onlyAES), nodeWith("20.2.4", nil))

	c.refuses(Change{Host: "h3", Add: true, NewDisk: "/dev/sdb"}, "finish the upgrade of Mica")

	c.change(Change{Host: "h1", Add: true, NewDisk: "/dev/sdb"})
	c.wantKeys(0, ceph.AES256K)

	c.refuses(Change{Host: "h2", Add: true, NewDisk: "/dev/sdb"}, "lacks this cluster's key type")
	c.refuses(Change{Host: "h3", Add: true}, "earlier release of Mica")
}

func TestRotationFollowsTheUpgrades(t *testing.T) {
	rotate := Change{RotateKeys: true}
	newCloudWithoutCeph(t).refuses(rotate, "has no Ceph")

	c := newCloud(t)
	c.upgrade("16.2.15", onlyAES, "h1", "h2")
	c.refuses(rotate, "h3 runs an earlier release of Mica")

	// One host lacks the newer type.
	c.upgrade("20.2.4", bothTypes, "h1", "h2")
	c.upgrade("20.2.3", onlyAES, "h3")
	c.change(rotate)
	c.wantKeys(1, ceph.AES)

	// The packages have it, but the monitors have not been restarted.
	c.upgrade("20.2.4", bothTypes, "h3")
	c.change(rotate)
	c.wantKeys(2, ceph.AES)

	c.world.Report.KeyTypes = bothTypes
	if s := c.settle(); !strings.Contains(strings.Join(s.Problems, "\n"), "rotate-keys") {
		t.Errorf("the status does not advise a rotation: %q", s.Problems)
	}

	c.world.Report.OSDVersions[1] = "20.2.3"
	c.refuses(rotate, "osd.1 runs Ceph 20.2.3")

	c.world.Report.OSDVersions[1] = "20.2.4"
	c.change(rotate)
	c.wantKeys(3, ceph.AES256K)

	c.upgrade("20.2.3", onlyAES, "h3")
	c.refuses(rotate, "which Ceph lacks on h3")
}
