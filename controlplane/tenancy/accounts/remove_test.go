package accounts_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
)

// notOfAccounts lists, by reason, the tables in which no row belongs to an account.
var notOfAccounts = map[string]string{
	"the cluster's members and keys": "servers memberships join_tokens authorities seal_keys session_keys identity_keys",
	"hosts":                          "hosts host_usage host_devices removed_hosts spot_prices ceph transfer_meters",
	"the operator's settings": "tunnel_encryption cloud_settings cpu_settings rebalance_settings cloud_domains ipv6_ranges " +
		"classes organizations single_sign_on usage_settings price_lists offerings replication_settings api_addresses advisory_feeds advisory_sets",
	"the operator's locations of IP addresses":               "geo_data geo_parts geo_regions",
	"backups keep a deleted account until they expire":       "backup_plans backups",
	"the operator's, and they end when their bucket is gone": "bucket_jobs",
	"the operator's notifications about problems":            "problem_targets seen_problems",
	"the operator's, and they end when their data is gone":   "peer_copies",
	"the operator's, see TestDeletionRevokesHardware":        "lans devices",
	"the leader deletes them when their store is reachable":  "kept_buckets",
	"the operator's; a pair ends with its resource":          "sites site_pairs",
	"only hosts remove these, see TestDeletionWaitsForHost":  "strays",
}

var ledgerTables = []string{store.UsageDays.Name(), store.OpenUsage.Name(), store.UsageMarks.Name()}

// crashing loses one update in three before its commit, and the acknowledgement of another.
type crashing struct {
	store.DB
	random  *rand.Rand
	largest int // the most rows that one update wrote
}

func (db *crashing) Update(ctx context.Context, m store.Meta, fn func(*store.Tx) error) error {
	fate := db.random.IntN(3)
	err := db.DB.Update(ctx, m, func(tx *store.Tx) error {
		err := fn(tx)
		db.largest = max(db.largest, len(tx.Changes()))
		if err == nil && fate == 0 {
			return store.ErrNotLeader
		}
		return err
	})
	if err == nil && fate == 1 {
		return store.ErrUnknownOutcome
	}
	return err
}

// step runs one batch with a new Remover, as after a restart, and lets the rest of the cloud react.
func (c *cloud) step(db store.DB, a tenant, batch int) {
	c.t.Helper()
	r := services.Remover(c.config)
	r.Batch = batch
	_, err := r.Step(c.t.Context(), db, a.id, time.Now())
	if !errors.Is(err, store.ErrNotLeader) && !errors.Is(err, store.ErrUnknownOutcome) {
		c.must(err)
	}
	c.settle()
	c.Env.Findings(c.t.Context(), db.Stale()) // follows references, so it panics on a missing row
	c.update(func(tx *store.Tx) (err error) { // the leader does this for all accounts every ten seconds
		if store.Accounts.Get(tx, a.id) != nil {
			err = r.EnsureAccount(tx, a.id)
		}
		return err
	})
}

func (c *cloud) begin(a tenant, begin func(*store.Tx, string) error) {
	c.t.Helper()
	c.update(func(tx *store.Tx) error { return begin(tx, a.id) })
}

func (c *cloud) finish(db store.DB, a tenant, batch int) {
	c.t.Helper()
	for n := 0; store.Accounts.Get(db.Stale(), a.id).Removing(); n++ {
		c.step(db, a, batch)
		if n > 2000 {
			c.t.Fatalf("the removal does not end: %q", accounts.Waiting(db.Stale(), a.id))
		}
	}
}

// checkNoMention fails for each row or object file that has one of the texts.
func (c *cloud) checkNoMention(texts ...string) {
	c.t.Helper()
	all := c.dump()
	c.must(filepath.WalkDir(c.objects, func(path string, _ fs.DirEntry, err error) error {
		all[rowID{"files", path}] = ""
		return err
	}))
	for id, row := range all {
		// A quantity such as 0.00152444444444444 can contain the digits of an account ID.
		row = fraction.ReplaceAllString(row, "$1")
		if at := slices.IndexFunc(texts, func(text string) bool { return strings.Contains(id.key+row, text) }); at >= 0 {
			c.t.Errorf("%q still mentions %s: %s", id, texts[at], row)
		}
	}
}

// fraction matches the decimal places of a number in JSON.
var fraction = regexp.MustCompile(`(":-?\d+)\.\d+`)

// TestDeletionCoversEveryTable deletes an account one resource at a time, with a restart after each. The state must then be
// as it was before the account existed.
func TestDeletionCoversEveryTable(t *testing.T) {
	c := newCloud(t)
	other := c.filled(3)
	before := c.dump()
	a := c.filled(4)

	filled, traces := map[string]bool{}, []string{a.id}
	for id := range c.dump() {
		if before[id] == "" {
			filled[id.table], traces = true, append(traces, id.key)
		}
	}
	declared := strings.Fields(strings.Join(slices.Collect(maps.Values(notOfAccounts)), " "))
	for _, table := range store.Tables() {
		if filled[table] == slices.Contains(declared, table) {
			t.Errorf("table %s: fill it in its service's testdata/conformance.txt and declare its removal, "+
				"or list it in notOfAccounts", table)
		}
	}

	c.connect(a, other)
	c.begin(a, accounts.BeginDelete)
	db := &crashing{DB: c.db, random: rand.New(rand.NewPCG(1, 2))}
	c.finish(db, a, 1)
	if db.largest > 10 {
		t.Errorf("a batch of one resource wrote %d rows", db.largest)
	}

	c.checkNoMention(traces...)
	after := c.dump()
	all := maps.Clone(before)
	maps.Copy(all, after)
	for id := range all {
		// The other account was charged for its endpoint, whose service is gone.
		if before[id] != after[id] && !slices.Contains(ledgerTables, id.table) {
			t.Errorf("%q changed\nfrom %s\n  to %s", id, before[id], after[id])
		}
	}
	_, err := c.Env.Bucket(c.db.Stale(), "data-"+other.id).ObjectTags(t.Context(), "ca.pem", "")
	c.must(errors.Join(err, c.db.Stale().CheckIndexes()))
}

func TestResetLeavesANewAccount(t *testing.T) {
	c := newCloud(t)
	fresh, a := c.newTenant(3), c.filled(4)
	before := c.dump()
	c.begin(a, accounts.BeginReset)
	a.Refused("Blocked: is being reset", "DescribeVpcs {}")
	c.finish(c.db, a, 0)

	extra := map[string]int{}
	for id, row := range c.dump() {
		if strings.Contains(id.key+row, fresh.id) {
			extra[id.table]--
		} else if strings.Contains(id.key+row, a.id) {
			extra[id.table]++
			isOld := before[id] == row
			if (id.table == "vpcs" && isOld) || ((id.table == "logins" || id.table == "access_keys" || id.table == "usage_days") && !isOld) {
				t.Errorf("%q is %s, and was %s", id, row, before[id])
			}
		}
	}
	maps.DeleteFunc(extra, func(_ string, n int) bool { return n == 0 })
	const kept = "budgets class_members commitments console_sessions control_policies course_steps open_usage org_nodes " +
		"quotas run_limits usage_days usage_marks"
	if got := strings.Join(slices.Sorted(maps.Keys(extra)), " "); got != kept || extra["budgets"] != 1 {
		t.Errorf("the account differs from a new one by %v, want the tables %s", extra, kept)
	}
	if plan := store.CommitmentsByAccount.First(c.db.Stale(), a.id); plan.End.After(time.Now()) {
		t.Errorf("the account still pays for %+v", plan)
	}
	a.Do(`iam:GetUser {"UserName":"admin"}`).Want("User.PermissionsBoundary", "")
	a.Do(`iam:ListGroupsForUser {"UserName":"admin"}`).Want("Groups.#", "0")
	a.Do(`RunInstances {$one}`)
}

func TestOtherAccountsKeepWhatTheyCreated(t *testing.T) {
	c := newCloud(t)
	other, a := c.filled(3), c.filled(4)
	c.connect(a, other)
	instance := other.Do(`RunInstances {"ImageId":"${peer.image}","InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`).
		Get("Instances.0.InstanceId")
	other.Do(`CreateVolume {"SnapshotId":"${peer.snapshot}","AvailabilityZone":"$zone"}`)
	table := store.RouteTablesByVPC.First(c.db.Stale(), other.Vars["vpc"]).ID
	other.Do(`CreateRoute {"RouteTableId":%q,"DestinationCidrBlock":"10.4.0.0/16","VpcPeeringConnectionId":%q}`, table, a.Vars["peering"])
	c.settle()

	contents := accounts.Inventory(c.db.Stale(), a.id)
	for _, name := range []string{"image", "snapshot", "peering", "group", "service", "privateZone", "key"} {
		if !slices.ContainsFunc(contents.Losses, func(l accounts.Loss) bool {
			return strings.HasSuffix(a.Vars[name], l.Resource) && slices.Equal(l.Accounts, []string{"team-3"})
		}) {
			t.Errorf("the losses lack the %s: %v", name, contents.Losses)
		}
	}
	if !slices.Contains(contents.Resources, accounts.Count{Kind: "Instances", Count: 8}) {
		t.Errorf("the inventory lacks 8 instances: %v", contents.Resources)
	}

	c.begin(a, accounts.BeginDelete)
	c.finish(c.db, a, 0)
	c.checkNoMention(a.id)
	if store.Snapshots.Get(c.db.Stale(), a.Vars["snapshot"]) == nil {
		t.Error("the snapshot is gone, although a volume has not loaded it yet")
	}
	other.Do(`DescribeRouteTables {"Filter":[{"Name":"route.state","Value":["blackhole"]}]}`).Want("RouteTables.0.RouteTableId", table)
	for _, action := range []string{"StopInstances", "StartInstances"} {
		other.Do(`%s {"InstanceId":[%q]}`, action, instance)
		c.settle()
	}
	other.Do(`DescribeInstances {"InstanceId":[%q]}`, instance).Want("Reservations.0.Instances.0.State.Name", "running")
}

// unreachable is an object store that is down.
type unreachable struct{ servicetest.EmptyStore }

func (unreachable) Send(string, *http.Request) (*http.Response, error) {
	return nil, errors.New("down")
}

func TestDeletionWaitsForHost(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	a.Do(`s3:CreateBucket {"Bucket":"data"}`)
	instance := a.Do(`RunInstances {$one}`).Get("Instances.0.InstanceId")
	c.settle()
	host := *store.Hosts.Get(c.db.Stale(), store.BootsByInstance.First(c.db.Stale(), instance).Host)
	host.Up = false
	stray := &model.Stray{ID: "host-30/i-1", Host: "host-30", Owned: model.Owned{Account: a.id}}
	c.update(func(tx *store.Tx) error {
		return errors.Join(store.Hosts.Put(tx, &host), lifecycle.RecordStray(tx, stray))
	})
	waitsFor := func(text string, want bool) {
		t.Helper()
		if got := strings.Join(accounts.Waiting(c.db.Stale(), a.id), " "); strings.Contains(got, text) != want {
			t.Errorf("the status is %q; want %q in it: %v", got, text, want)
		}
	}

	c.begin(a, accounts.BeginDelete)
	if _, err := (&accounts.Remover{Objects: unreachable{}}).Step(t.Context(), c.db, a.id, time.Now()); err == nil {
		t.Error("a store that is down causes no error")
	}
	waitsFor("delete the bucket data", true)
	c.step(c.db, a, 0)
	waitsFor("bucket", false)
	waitsFor("Host "+host.Name+" is down, and still has 1 instance", true)
	idle := c.db.Stale().Version()
	c.step(c.db, a, 0)
	if c.db.Stale().Version() != idle {
		t.Error("a deletion that waits writes to the log")
	}

	c.update(func(tx *store.Tx) error { return lifecycle.AbandonHost(tx, host.ID) })
	c.step(c.db, a, 0)
	waitsFor("is down", false)
	waitsFor("1 unknown guest", true)
	c.update(func(tx *store.Tx) error { return lifecycle.ForgetStray(tx, stray.ID) })
	c.finish(c.db, a, 0)
	c.checkNoMention(a.id, instance)
}

func TestDeletionRevokesHardware(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	c.update(func(tx *store.Tx) error {
		return errors.Join(
			store.LANs.Put(tx, &model.LAN{ID: "op-1", Accounts: []string{servicetest.Account, a.id}}),
			store.Devices.Put(tx, &model.Device{ID: model.DeviceID("host-1", "stick"), Host: "host-1", Class: "stick", Grant: a.id}),
			store.Devices.Put(tx, &model.Device{ID: model.DeviceID("host-1", "gpu"), Host: "host-1", Class: "gpu", UsedBy: a.id}))
	})
	c.begin(a, accounts.BeginDelete)
	c.finish(c.db, a, 0)
	c.checkNoMention(a.id)
	if gpu := store.DevicesByClass.First(c.db.Stale(), "gpu"); gpu.Pool().Account == "" {
		t.Error("any account can have the device before it was wiped")
	}
	if lan := store.LANs.Get(c.db.Stale(), "op-1"); len(lan.Accounts) != 1 {
		t.Errorf("the LAN has the accounts %v", lan.Accounts)
	}
}

// TestDeletionKeepsBackups also has more snapshots than hosts remove at one time.
func TestDeletionKeepsBackups(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	c.update(func(tx *store.Tx) (err error) {
		s := model.Snapshot{Owned: model.Owned{Account: a.id}, State: model.SnapshotCompleted, Repository: "repository", Backup: "backup"}
		for n := range 1100 {
			s.ID = fmt.Sprint("snap-", n)
			err = errors.Join(err, store.Snapshots.Put(tx, &s))
			s.Backup = ""
		}
		return err
	})
	c.begin(a, accounts.BeginDelete)
	c.finish(c.db, a, 0)
	c.checkNoMention(a.id)
	if left := slices.Collect(store.Snapshots.List(c.db.Stale())); len(left) != 1 || left[0].Backup == "" || !left[0].Usable() {
		t.Errorf("%d snapshots are left, want only the backup's", len(left))
	}
}

func TestRemovalDoesNotWaitForABackupToExpire(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	c.update(func(tx *store.Tx) error {
		host := slices.Collect(store.Hosts.List(tx))[0]
		own := model.Snapshot{
			ID: "snap-own", Line: "snap-own", Owned: model.Owned{Account: a.id}, State: model.SnapshotCompleted,
			Host: host.ID, Repository: host.Repository, Created: tx.Now(),
		}
		later := own
		later.ID, later.Parent, later.Backup, later.Created = "snap-later", own.ID, "backup", own.Created.Add(time.Hour)
		return errors.Join(store.Snapshots.Put(tx, &own), store.Snapshots.Put(tx, &later))
	})

	c.begin(a, accounts.BeginDelete)
	c.finish(c.db, a, 0)
	c.checkNoMention(a.id)
	if own := store.Snapshots.Get(c.db.Stale(), "snap-own"); own == nil || own.State != model.SnapshotDeleted {
		t.Errorf("the blocks that the backup shares must stay, without an owner: %+v", own)
	}
}
