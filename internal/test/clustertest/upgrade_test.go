package clustertest

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// releases are the commits that this version must be compatible with: the last commit of each store schema.
var releases = []string{"6e42b96", "7102490", "3d48f03", "25f7b98", "01fc78b", "e861f64", "87561ed", "ccdd89f", "25cf248", "6986443", "68648e0", "9240f03", "47684b0", "d9b6b57", "d32cf04", "19f6dab", "f52441d", "00949f2", "4cd4df6", "1d02cea", "bf29f07", "a8b884d", "b1e7be7", "85c22dc", "a76feb4", "fa9dc43"}

// tooOld matches what any release logs when it reads a newer schema.
var tooOld = regexp.MustCompile(`a newer schema than this (program knows|release supports); upgrade`)

// released returns the program of a release, built once into the cache of test guests.
func released(t *testing.T, commit string) string {
	t.Helper()
	bin, err := harness.Released(t.Context(), commit)
	if errors.Is(err, harness.ErrNoHistory) {
		testkit.Skip(t, err.Error())
	}
	require.NoError(t, err)
	return bin
}

func TestUpgradeFromSchema1(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 1) }
func TestUpgradeFromSchema2(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 2) }
func TestUpgradeFromSchema3(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 3) }
func TestUpgradeFromSchema4(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 4) }
func TestUpgradeFromSchema5(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 5) }
func TestUpgradeFromSchema6(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 6) }
func TestUpgradeFromSchema7(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 7) }
func TestUpgradeFromSchema8(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 8) }
func TestUpgradeFromSchema9(t *testing.T)  { upgradeFrom(t, testkit.GroupUpgrade, 9) }
func TestUpgradeFromSchema10(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 10) }
func TestUpgradeFromSchema11(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 11) }
func TestUpgradeFromSchema12(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 12) }
func TestUpgradeFromSchema13(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 13) }
func TestUpgradeFromSchema14(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 14) }
func TestUpgradeFromSchema15(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 15) }
func TestUpgradeFromSchema16(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 16) }
func TestUpgradeFromSchema17(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 17) }
func TestUpgradeFromSchema18(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 18) }
func TestUpgradeFromSchema19(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 19) }
func TestUpgradeFromSchema20(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 20) }
func TestUpgradeFromSchema21(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 21) }
func TestUpgradeFromSchema22(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 22) }
func TestUpgradeFromSchema23(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 23) }
func TestUpgradeFromSchema24(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 24) }
func TestUpgradeFromSchema25(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 25) }
func TestUpgradeFromSchema26(t *testing.T) { upgradeFrom(t, testkit.GroupUpgrade, 26) }

func TestEverySchemaHasAnUpgradeTest(t *testing.T) {
	source, err := os.ReadFile("upgrade_test.go")
	require.NoError(t, err)
	for schema := 1; schema < store.Schema; schema++ {
		if schema > len(releases) || !strings.Contains(string(source), fmt.Sprintf("func TestUpgradeFromSchema%d(", schema)) {
			t.Errorf("schema %d needs its last commit in releases, and a test", schema)
		}
	}
}

// upgradeFrom upgrades the servers and hosts of a release one by one, in the worst order: today's program leads the old ones.
// Nothing may fail or be lost, and guests keep running. The old program can return until the operator finishes the upgrade,
// and afterwards it explains why it cannot.
func upgradeFrom(t *testing.T, group testkit.Group, schema int) {
	testkit.Long(t, group)
	old := released(t, releases[schema-1])
	today, err := harness.Shared()
	require.NoError(t, err)
	c := startWith(t, old, 3, 2)
	first := c.launch()
	l := c.load(4)
	image := func(by *Process) string { return harness.Member(by.Must("DescribeImages"), "imageId") }
	launch := func(by *Process, token string) string {
		t.Helper()
		id := by.Launch(image(by), "ClientToken", token)[0]
		c.running(id)
		return id
	}
	swap := func(p *Process, bin string) {
		t.Helper()
		p.Stop()
		p.bin = bin
		p.Up()
	}
	upgrade := func(p *Process) { t.Helper(); swap(p, today) }
	ids := []string{first}
	for i, s := range c.Servers {
		l.passes(20)
		upgrade(s)
		s.Ready()
		c.Settled()
		for range 20 { // until today's program leads the others
			leader, _ := c.Leader()
			if leader.bin == today {
				break
			}
			leader.Stop()
			leader.Up()
			leader.Ready()
			c.Settled()
		}
		if leader, _ := c.Leader(); leader.bin != today {
			t.Fatal("an old server leads again and again")
		}
		ids = append(ids, launch(s, fmt.Sprint("server-", i)))
		if i < len(c.Agents) {
			upgrade(c.Agents[i])
			c.Wait("the host to be back", func(o *cluster.Overview) bool { return o.Up == 2 })
			ids = append(ids, launch(s, fmt.Sprint("host-", i)))
		}
	}
	back := c.Servers[0]
	for _, p := range []*Process{back, c.Agents[0]} {
		swap(p, old)
	}
	back.Ready()
	c.Wait("the old program to be back", func(o *cluster.Overview) bool { return o.Answer == 3 && o.Up == 2 })
	ids = append(ids, launch(back, "back"))
	if out, err := c.Servers[1].CLI("cluster", "upgrade", "--finish"); err == nil && schema < store.Schema {
		t.Errorf("an upgrade is finished though an old server takes part: %s", out)
	}
	upgrade(back)
	upgrade(c.Agents[0])
	back.Ready()
	c.Wait("all to be back", func(o *cluster.Overview) bool { return o.Answer == 3 && o.Up == 2 })
	ami := image(back)
	if schema < store.Schema {
		finishUpgrade(t, back, schema, ami)
	}
	ids = append(ids, launch(c.Servers[0], "after"))
	c.running(back.Launch(ami, cpuOptions...)[0])
	l.passes(20)
	l.check()
	swap(back, old)
	if schema < store.Schema {
		testkit.Wait(t, patience, "the old program to say that it is too old", func() bool {
			return tooOld.MatchString(back.LogTail(1 << 20))
		})
		back.Ended()
		back.bin = today
		back.Up()
	}
	back.Ready()
	for _, id := range ids {
		c.running(id)
		if out := c.live().MustCLI("explain", "instance", id); strings.Contains(out, "Boot 2 ") {
			t.Errorf("the upgrade touched a guest: %s", out)
		}
	}
	for _, s := range c.Servers {
		log := s.LogTail(1 << 20)
		for _, fatal := range []string{"server cannot go on", "server cannot continue"} { // the old release's wording, and today's
			if at := strings.Index(log, fatal); s != back && at >= 0 {
				t.Errorf("%s went down: %s", s.Name, log[max(0, at-300):min(len(log), at+300)])
			}
		}
	}
}

var cpuOptions = []string{"CpuOptions.CoreCount", "1", "CpuOptions.ThreadsPerCore", "1"}

// finishUpgrade raises the schema of a cluster that runs only today's program.
func finishUpgrade(t *testing.T, server *Process, schema int, image string) {
	// A server responds before its row has its supported schema.
	testkit.Wait(t, patience, "the word that the old program can still come back", func() bool {
		out, err := server.CLI("cluster", "upgrade")
		return err == nil && strings.Contains(out, "You can roll back until")
	})

	// Older servers would drop CPU options, so they are refused while those servers can come back.
	if schema < 6 {
		var f error
		testkit.Wait(t, patience, "a definite answer", func() bool {
			_, f = harness.Launch(t.Context(), server.API(), image, cpuOptions...)
			return f == nil || certain(f)
		})
		if harness.Code(f) != "UnsupportedOperation" {
			t.Errorf("a launch with CPU options before the upgrade is finished: %v", f)
		}
	}
	testkit.Wait(t, patience, "the upgrade to be finished", func() bool {
		out, err := server.CLI("cluster", "upgrade", "--finish")
		return err == nil && strings.Contains(out, "finished: schema")
	})
}
