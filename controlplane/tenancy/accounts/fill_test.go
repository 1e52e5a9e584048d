package accounts_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/services/servicetest/fixtures"
	"github.com/micacloud/mica/controlplane/services/servicetest/resources"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
)

// filled creates an account that has rows in every table with account data.
func (c *cloud) filled(n int) tenant {
	a := c.newTenant(n)
	c.run(a, "fill.txt")
	c.runLines(a, fixtures.Lines("fill"))
	c.putRows(a, fixtures.Lines("rows"))
	for _, line := range resources.Section("create") {
		request, _, _ := strings.Cut(line, " -> ")
		c.do(a, "ec2:"+request)
	}
	c.update(func(tx *store.Tx) error {
		inv := store.InvocationsByOwner.First(tx, store.Key(a.id, servicetest.Region))
		return errors.Join(ledger.Close(tx, a.id, tx.Now()),
			store.PendingReplicas.Put(tx, &model.PendingReplica{ID: a.id, Owned: model.Owned{Account: a.id}, Next: tx.Now().AddDate(1, 0, 0)}),
			store.StepOutputs.Put(tx, &model.StepOutput{ID: store.Key(inv.ID, "greet"), Account: a.id, Blocks: 1}))
	})
	a.Do(`StopInstances {"InstanceId":["$plain"]}`) // leaves usage that is not closed
	c.settle()
	return a
}

// putRows stores rows that are written as "TABLE JSON". They can use the tenant's variables and $now.
func (c *cloud) putRows(a tenant, lines []string) {
	owner := fmt.Sprintf(`{"Account": %q, "Region": %q}`, a.id, servicetest.Region)
	a.Vars["now"] = c.db.Stale().Now().Format(time.RFC3339Nano)

	for _, line := range lines {
		name, fields, _ := strings.Cut(os.Expand(line, func(name string) string { return a.Vars[name] }), " ")
		table := store.TableNamed(name)
		if table == nil {
			c.t.Fatalf("the table %s does not exist", name)
		}

		row := store.NewRow(table)
		c.must(json.Unmarshal([]byte(owner), row))
		decoder := json.NewDecoder(strings.NewReader(fields))
		decoder.DisallowUnknownFields()
		c.must(decoder.Decode(row))
		c.update(func(tx *store.Tx) error { return table.Put(tx, row) })
	}
}

// background adds what no action's handler writes: objects, and the rows that come from guests, a CA, the front end and
// the operator.
func (c *cloud) background(a tenant) {
	for _, name := range []string{"data-", "versions-"} {
		b, ctx, pem := c.Env.Bucket(c.db.Stale(), name+a.id), c.t.Context(), a.Vars["pem"]
		for _, key := range []string{"ca.pem", "ca.pem", "dir/deleted"} {
			c.must(b.Put(ctx, key, nil, strings.NewReader(pem), int64(len(pem))))
		}
		_, deleteErr := b.Call(ctx, objects.ForVersion("DeleteObject", http.MethodDelete, "dir/deleted", ""), nil)
		_, uploadErr := b.Call(ctx, objects.ForVersion("CreateMultipartUpload", http.MethodPost, "large", ""), nil)
		c.must(errors.Join(deleteErr, uploadErr))
	}
	v, instance, owner := a.Vars, a.Vars["instance"], model.Owned{Account: a.id, Region: servicetest.Region}
	c.update(func(tx *store.Tx) error {
		return errors.Join(
			store.ManagedNodes.Put(tx, &model.ManagedNode{ID: instance, Owned: owner}),
			store.Inventories.Put(tx, &model.Inventory{ID: instance}),
			store.PatchStates.Put(tx, &model.PatchState{ID: instance}),
			store.AssociationResults.Put(tx, &model.AssociationResult{
				ID: store.Key(v["association"], instance), Association: v["association"], Instance: instance,
			}),
			store.DNSHealth.Put(tx, &model.DNSHealth{ID: v["check"]}),
			store.DNSChallenges.Put(tx, &model.DNSChallenge{ID: store.Key(v["requested"], "value"), Certificate: v["requested"]}),
			store.ACMEAccounts.Put(tx, &model.ACMEAccount{ID: store.Key(a.id, c.config.ACM.Directory), Account: a.id}),
			store.Inheritances.Put(tx, &model.Inheritance{ID: instance, TPM: []byte("state")}),
			store.Jobs.Put(tx, &model.Job{ID: "job-" + a.id, Owned: owner, Subject: instance, State: model.JobSucceeded, Ended: tx.Now()}),
			store.StackResources.Put(tx, &model.StackResource{ID: store.Key(a.id, "stack", "Queue"), Owned: owner}),
			store.RebalanceMoves.Put(tx, &model.RebalanceMove{ID: model.BootID(instance, 1), Instance: instance}),
			store.BucketSizes.Put(tx, &model.BucketSize{Name: "data-" + a.id, Owned: owner, Bytes: 1000}),

			store.ClientTokens.Put(tx, &model.ClientToken{ID: a.id + "/" + owner.Region + "/ec2:RunInstances/token"}),
			store.ConsoleSessions.Put(tx, &model.ConsoleSession{ID: "ASIA" + a.id, Account: a.id, User: "root", Ended: true}),

			store.Quotas.Put(tx, &model.Quota{ID: store.Key(a.id, owner.Region, "gib-sc1"), Owned: owner, Name: "gib-sc1"}),
			store.RunLimits.Put(tx, &model.RunLimit{Account: a.id, IdleStop: time.Hour}),
			store.Budgets.Put(tx, &model.Budget{Account: a.id, Name: model.OperatorBudget, Operator: true, TimeUnit: model.BudgetMonthly}),
			store.AccountLinks.Put(tx, &model.AccountLink{Account: a.id, Hash: "hash-" + a.id}),
			store.ClassMembers.Put(tx, &model.ClassMember{Account: a.id, Class: "class"}),
			store.OrgNodes.Put(tx, &model.OrgNode{ID: a.id}),
			store.ControlPolicies.Put(tx, &model.ControlPolicy{ID: "p-" + a.id, Teacher: a.id}),
			store.ImageAliases.Put(tx, &model.ImageAlias{ID: store.Key(v["image"], "web"), Image: v["image"]}),
			ledger.Commit(tx, &model.Commitment{
				ID: "plan-" + a.id, Owned: owner, Count: 1, Hourly: 1, Start: tx.Now(), End: tx.Now().Add(time.Hour),
				Offering: model.Offering{Purchase: model.PurchaseSavingsPlan, Term: time.Hour},
			}),
		)
	})
}

// connect makes two filled accounts use each other's resources.
func (c *cloud) connect(a, b tenant) {
	both := [][2]tenant{{a, b}, {b, a}}
	for _, pair := range both {
		for name, value := range maps.Clone(pair[1].Vars) {
			pair[0].Vars["peer."+name] = value
		}
	}
	peering := b.Do(`CreateVpcPeeringConnection {"VpcId":"$vpc","PeerVpcId":"${peer.vpc}","PeerOwnerId":"${peer.account}"}`)
	a.Vars["peering"] = peering.Get("VpcPeeringConnection.VpcPeeringConnectionId")
	a.Do(`AcceptVpcPeeringConnection {"VpcPeeringConnectionId":"$peering"}`)
	for _, pair := range both {
		c.run(pair[0], "share.txt")
		pair[1].Do(`route53:AssociateVPCWithHostedZone {"Id":"${peer.privateZone}","VPC":{"VPCId":"$vpc","VPCRegion":"$region"}}`)
		pair[1].Do(`CreateVpcEndpoint {"VpcId":"$vpc","VpcEndpointType":"Interface","ServiceName":"${peer.serviceName}",
			"SubnetId":["$subnet"],"PrivateDnsEnabled":false}`)
	}
	c.update(func(tx *store.Tx) (err error) { // the receipt of b's association is b's own history, which outlives any zone
		for change := range store.ZoneChangesByAge.Prefix(tx, b.id) {
			if strings.HasSuffix(a.Vars["privateZone"], change.Zone) {
				err = errors.Join(err, store.ZoneChanges.Delete(tx, change.ID))
			}
		}
		return err
	})
	c.settle()
}
