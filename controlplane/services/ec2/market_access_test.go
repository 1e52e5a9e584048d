package ec2_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

const allOfEC2 = `{"Effect":"Allow","Action":"ec2:*","Resource":"*"}`

// runMarket gives a fleet or Spot request one turn, and returns how many instances exist afterwards.
func runMarket(t *testing.T, c *servicetest.Caller, id string) int {
	t.Helper()
	loops := c.Env.Loops()
	market := loops[slices.IndexFunc(loops, func(l reconcile.Loop) bool { return l.Name == "market" })]
	if _, err := market.Do(t.Context(), c.DB, id, time.Now()); err != nil {
		t.Fatal(err)
	}
	return len(slices.Collect(store.Instances.List(c.DB.Stale())))
}

func wantFleetFinding(t *testing.T, c *servicetest.Caller, want string) {
	t.Helper()
	got := c.Env.Findings(t.Context(), c.DB.Stale())
	if (want == "" && len(got) != 0) || (want != "" && (len(got) != 1 || !strings.Contains(got[0].Problem, want))) {
		t.Errorf("the findings are %q, want %q", got, want)
	}
}

func deleteAllUsers(c *servicetest.Caller) {
	c.Update(func(tx *store.Tx) (err error) {
		for user := range store.Identities.List(tx) {
			err = errors.Join(err, store.Identities.Delete(tx, user.ID))
		}
		return err
	})
}

func TestFleetLaunchesWithItsAuthorsPermissions(t *testing.T) {
	const configs = `"LaunchTemplateConfigs":[{"LaunchTemplateSpecification":{"LaunchTemplateName":"web","Version":"%s"}}]`
	root := servicetest.NewCaller(t, "ec2")
	root.Vars["Latest"] = "$Latest"
	user := root.User(allOfEC2, servicetest.DenyIf("StringEquals", "ec2:InstanceType", "t3.large"))
	user.Do(`CreateLaunchTemplate {"LaunchTemplateName":"web","LaunchTemplateData":{"ImageId":%q,"InstanceType":"t3.nano"}}`, servicetest.Image)
	id := user.Do(`CreateFleet {`+configs+`,"TargetCapacitySpecification":{"TotalTargetCapacity":1,"DefaultTargetCapacityType":"on-demand"}}`, "$Latest").
		Get("FleetId")
	user.Do(`CreateLaunchTemplateVersion {"LaunchTemplateName":"web","SourceVersion":"1","LaunchTemplateData":{"InstanceType":"t3.large"}}`)
	if n := runMarket(t, root, id); n != 0 {
		t.Fatalf("the fleet launched %d instances of a type that its author is denied", n)
	}
	wantFleetFinding(t, root, "ec2:RunInstances")

	deleteAllUsers(root)
	runMarket(t, root, id)
	wantFleetFinding(t, root, "was deleted")

	const modify = `ModifyFleet {"FleetId":%q,"LaunchTemplateConfig":[{"LaunchTemplateSpecification":{"LaunchTemplateName":"web","Version":"1"}}]}`
	root.User(allOfEC2).Do(modify, id)
	if n := runMarket(t, root, id); n != 1 {
		t.Errorf("with a new author the fleet has %d instances", n)
	}
	wantFleetFinding(t, root, "")

	root.Update(func(tx *store.Tx) error {
		old := *store.Fleets.Get(tx, id)
		old.ActsFor = model.Delegation{}
		return store.Fleets.Put(tx, &old)
	})
	wantFleetFinding(t, root, "as the account's root")
}

func TestSpotRequestLaunchesWithItsAuthorsPermissions(t *testing.T) {
	for _, deleted := range []bool{false, true} {
		root := servicetest.NewCaller(t, "ec2")
		id := root.User(`{"Effect":"Allow","Action":"ec2:RequestSpotInstances","Resource":"*"}`).
			Do(`RequestSpotInstances {"LaunchSpecification":{"ImageId":%q,"InstanceType":"t3.nano"}}`, servicetest.Image).
			Get("SpotInstanceRequests.0.SpotInstanceRequestId")
		if deleted {
			deleteAllUsers(root)
		}
		if n := runMarket(t, root, id); (n == 0) != deleted {
			t.Errorf("author deleted: %v, instances: %d, status: %s", deleted, n, store.SpotRequests.Get(root.DB.Stale(), id).Message)
		}
	}
}
