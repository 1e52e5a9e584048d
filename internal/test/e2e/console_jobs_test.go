package e2e

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleJobs does an owner's everyday jobs by clicking, starting from an empty cloud. Each job builds on the earlier
// jobs. TestConsoleWithARealGuest repeats those that need a guest.
//
//testrun:takes 2m
//testrun:covers controlplane/services/jobs controlplane/client controlplane/client/instancesnapshot
func TestConsoleJobs(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	site := newImageSite(t)
	o := newOwner(t, Start(t, Options{Sim: true, Flags: append(site.Flags, "--sim-hosts", "3", "--event-reach", "127.0.0.1")}))
	for _, job := range []struct {
		name string
		run  func()
	}{
		{"get an image", func() { o.getImage(site) }},
		{"launch", o.launch},
		{"connect", o.connect},
		{"open a port", o.openPort},
		{"add a disk", o.addDisk},
		{"grow a disk", o.growDisk},
		{"snapshot", o.snapshotInstance},
		{"restore a disk", o.restoreDisk},
		{"roll back", o.rollBack},
		{"clone", o.cloneInstance},
		{"resize", o.resize},
		{"turn on backups", o.turnOnBackups},
		{"create a VPC and subnets", o.createVPC},
		{"create a load balancer and a scaling group", o.balanceAndScale},
		{"create an alarm that notifies", o.createAlarm},
		{"create a limited user", o.createLimitedUser},
		{"create a role", o.createRole},
		{"create 30 accounts with quotas", o.createAccounts},
		{"drain a host", o.drainHost},
		{"add a host", o.addHost},
		{"set a password and MFA", o.setOwnPassword},
	} {
		t.Log(job.name)
		job.run()
	}
}

// owner is someone who runs a cloud from the console. Each method is one job, done by clicking and typing only. A job
// uses the API only to check its result.
type owner struct {
	*Browser
	t *testing.T
}

// newOwner signs in to a cloud's console as the operator. The test fails if a page throws an exception.
func newOwner(t *testing.T, m *Mica) *owner {
	o := &owner{Browser: m.Browser(), t: t}
	t.Cleanup(func() {
		for _, s := range o.Trouble {
			t.Error(s)
		}
	})
	o.SignIn()
	return o
}

// openInstance opens the page of the instance with a name.
func (o *owner) openInstance(name string) {
	o.t.Helper()
	o.open("Instances")
	o.ClickInRow(name, name)
	o.until("the page of "+name, `(name) => document.querySelector("h1 .cut")?.textContent === name`, name)
}
