package labtest

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// site raises a cloud with one server, local disks, no image and no guests. It ends with the test.
func site(t *testing.T, hosts int, change ...func(*lab.Spec)) *cluster {
	t.Helper()
	need(t)

	c := new(cluster)
	t.Cleanup(func() {
		if err := c.end(); err != nil {
			t.Errorf("the lab does not end: %v", err)
		}
	})
	c.logsOf(t)

	small := func(s *lab.Spec) { s.Servers, s.DiskMiB, s.Shared = 1, 0, false }
	require.NoError(t, c.raiseEmpty(t, hosts, time.Minute, append([]func(*lab.Spec){small}, change...)...))
	return c
}

// twoSites raises two clouds with one host each. The home is behind NAT, so the office cannot open a connection to it.
func twoSites(t *testing.T, change ...func(*lab.Spec)) (home, office *cluster) {
	t.Helper()
	home = site(t, 1, change...)
	office = site(t, 1, change...)
	require.NoError(t, home.LinkTo(office.Lab))
	return home, office
}

// reaches reports whether a host of this lab can connect to the first server of another lab.
func (c *cluster) reaches(t *testing.T, other *cluster) bool {
	t.Helper()
	address := strings.TrimPrefix(other.Spec.Endpoint(other.Spec.Nodes()[0]), "http://")
	connect, err := c.Command(t.Context(), "h1", "timeout", "2", "bash", "-c", "exec 3<>/dev/tcp/"+strings.Replace(address, ":", "/", 1))
	require.NoError(t, err)
	return connect.Run() == nil
}

//testrun:takes 1m
//testrun:covers deploy/lab/wan.go
func TestLinkedLabs(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	home, office := twoSites(t)
	connects := func() bool { return home.reaches(t, office) }

	testkit.Wait(t, deadline, "the home to reach the office", connects)
	if sent, received, err := home.WANBytes(); err != nil || sent == 0 || received == 0 {
		t.Errorf("the link has carried %d and %d bytes: %v", sent, received, err)
	}
	if office.reaches(t, home) {
		t.Error("the office has connected to the home, which is behind NAT")
	}

	require.NoError(t, home.CutWAN())
	if connects() {
		t.Error("the home has reached the office through a cut link")
	}
	require.NoError(t, home.Heal())
	testkit.Wait(t, deadline, "the healed link to work", connects)

	// A node keeps its route after a power cut, so its packets cannot go around the cut link.
	require.NoError(t, home.PowerOff(t.Context(), "h1"))
	require.NoError(t, home.PowerOn(t.Context(), "h1"))
	testkit.Wait(t, deadline, "the restarted host to reach the office", connects)
	require.NoError(t, office.CutWAN())
	if connects() {
		t.Error("the restarted host has reached the office through a cut link")
	}
}
