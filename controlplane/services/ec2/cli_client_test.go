package ec2_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/servicetest/resources"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestEveryActionByCLI runs the AWS CLI commands in testdata/cli.txt and checks the responses. It fails unless every
// EC2 action is called successfully, so each new action needs a command there.
func TestEveryActionByCLI(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	t.Parallel()
	c, address := serveCloud(t)
	c.fleet(6)
	c.update(func(tx *store.Tx) (err error) {
		for h := range store.Hosts.List(tx) {
			by := *h
			by.Firmware = []string{model.FirmwareUEFI, model.FirmwareVariables}
			by.Features = append([]string{model.FeatureMirroring, model.FeatureVPNIPsec}, h.Features...)
			err = errors.Join(err, store.Hosts.Put(tx, &by))
		}
		return err
	})
	c.imports()
	c.profiles("web", "db")
	c.retains(model.RetainSnapshots, "keep")
	c.retains(model.RetainImages, "keep")
	c.retains(model.RetainVolumes, "keep")
	key := filepath.Join(t.TempDir(), "key.pub")
	require.NoError(t, os.WriteFile(key, []byte("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ3o5c9QdVY0rVqGQ0yk1sW6a0h0o0cP1kXhXl4m7Z2b me@here"), 0o600))
	own := model.Owned{Account: me, Region: region}
	balancer := &model.LoadBalancer{ID: own.ARNOf("elasticloadbalancing", "loadbalancer/net/offered/0123456789abcdef"), Owned: own, Type: model.BalancerNetwork}
	c.update(func(tx *store.Tx) error { return store.LoadBalancers.Put(tx, balancer) })
	offering := &model.Offering{
		Purchase: model.PurchaseReserved, Region: region, InstanceType: "t3.micro", VCPUs: 2, MemoryMiB: 1024, Term: time.Hour, Discount: 50,
	}
	c.update(func(tx *store.Tx) error { return commitment.Offer(tx, offering) })
	values := append(c.clientVPNValues(t), "balancer="+balancer.ID, "image="+c.image, "account="+me, "other="+other, "region="+region, "key_file="+key)
	wantCalled := testkit.CLIScript(t, clientEnv(t), address, c.scriptWithResources(t), values...)
	for i := range store.Instances.List(c.db.Stale()) {
		if i.RebootCount != 1 {
			t.Errorf("%s was rebooted %d times", i.ID, i.RebootCount) // no answer shows it
		}
	}
	for a := range c.reg.Actions() {
		if a.Service == "ec2" { // internal/test/e2e has the other services
			wantCalled(a.Service, a.Name)
		}
	}
}

// scriptWithResources returns a file with testdata/cli.txt and the commands of package resources, and sets their quotas.
func (c *cloud) scriptWithResources(t *testing.T) string {
	for _, line := range resources.Section("quotas") {
		var q quota.Quota
		var limit int
		if _, err := fmt.Sscan(line, &q.Name, &limit); err != nil {
			t.Fatalf("%q: %v", line, err)
		}
		c.update(func(tx *store.Tx) error { return quota.Grant(tx, me, region, &q, limit) })
	}

	file := filepath.Join(t.TempDir(), "cli.txt")
	script, err := os.ReadFile("testdata/cli.txt")
	if err == nil {
		err = os.WriteFile(file, append(script, strings.Join(resources.Section("cli"), "\n")...), 0o600)
	}
	require.NoError(t, err)
	return file
}
