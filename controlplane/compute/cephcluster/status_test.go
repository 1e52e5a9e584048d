package cephcluster

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
)

func TestOutagesReachTheVolumes(t *testing.T) {
	c := newCloud(t)
	check := func(want string) {
		t.Helper()
		s := c.settle()
		if storage, reason := lifecycle.CephOutage(c.db.Stale()); storage != s.Storage || reason != want {
			t.Errorf("%q has the outage %q, want %q", storage, reason, want)
		}
	}

	check("")
	c.world.Report.Clean--
	check("")
	c.world.Report.Active--
	check("some of Ceph's data is unavailable")
	c.world.Report = nil
	check("Ceph's monitors do not respond")
}
