package accounts_test

import (
	"crypto/elliptic"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/internal/test/require"
)

func TestMain(m *testing.M) {
	objectstest.Main()
	os.Exit(m.Run())
}

// cloud has all services and a real object store. The test simulates the hosts.
type cloud struct {
	*servicetest.Caller
	t       *testing.T
	db      store.DB // with the ledger and the events, as in a server
	config  services.Config
	objects string // the store's directory
	// do runs a request of a script.
	do func(a tenant, request string) servicetest.Answer
}

func newCloud(t *testing.T) *cloud {
	t.Parallel()
	c := &cloud{t: t, objects: t.TempDir()}
	c.do = func(a tenant, request string) servicetest.Answer { return a.Do("%s", request) }
	c.Caller = servicetest.NewCaller(t, "ec2", func(cfg *services.Config) {
		cfg.Objects, cfg.CheckTarget = objectstest.New(t, objects.Location{Dir: c.objects}), func(string, string) error { return nil }
		cfg.EC2.ImageBuckets = map[string]string{"disks": t.TempDir()}
		cfg.ACM.Directory = "http://127.0.0.1/unused" // the loop that orders certificates does not run
		c.config = *cfg
	})
	c.db = eventbus.Wrap(ledger.Wrap(c.DB))
	c.update(func(tx *store.Tx) (err error) {
		h := *store.Hosts.Get(tx, "host-1")
		h.Repository, h.Transfers, h.Features = "repository", true, []string{
			model.FeatureFileSystems, model.FeatureBalancer, model.FeaturePrivateLink, model.FeatureVPCEndpoints, model.FeatureClientVPN, model.FeatureMirroring,
			model.FeatureHostedZones, model.FeatureIPv6, model.FeatureSavedMemory, model.FeatureGuestAgent, model.FeatureGuestExec,
			model.FeatureInstanceStore, model.FeatureRouterBoxes, model.FeatureVPNIPsec,
		}
		for n := range 30 { // enough to leave empty ones for Dedicated Hosts
			h.ID = fmt.Sprintf("host-%d", n+1)
			h.Name = h.ID
			err = errors.Join(err, store.Hosts.Put(tx, &h), lifecycle.UpdateIndex(tx, c.config.EC2.Placement, h.ID))
		}
		return err
	})
	return c
}

func (c *cloud) must(err error) {
	c.t.Helper()
	require.NoError(c.t, err)
}

func (c *cloud) try(fn func(*store.Tx) error) error {
	return c.db.Update(c.t.Context(), store.Meta{}, fn)
}

func (c *cloud) update(fn func(*store.Tx) error) {
	c.t.Helper()
	c.must(c.try(fn))
}

// tenant is the root user of an account. Its Vars have the IDs of its resources.
type tenant struct {
	*servicetest.Caller
	id string
}

// newTenant creates the account with a number from 3 to 9, as the operator's API does.
func (c *cloud) newTenant(n int) tenant {
	id := strings.Repeat(strconv.Itoa(n), 12)
	admin, err := iam.NewAdministrator(c.t.Context(), "admin", false)
	c.must(err)
	c.update(func(tx *store.Tx) error {
		return errors.Join(
			store.Accounts.Put(tx, &model.Account{ID: id, Name: fmt.Sprint("team-", n), Created: tx.Now()}),
			store.AccessKeys.Put(tx, &model.AccessKey{ID: "AK" + id, Account: id, User: "root"}),
			admin.AddTo(c.t.Context(), tx, id), services.Remover(c.config).EnsureAccount(tx, id))
	})
	leaf, key := servicetest.Certificate(c.t, elliptic.P256(), x509.Certificate{
		IsCA: true, BasicConstraintsValid: true, DNSNames: []string{"vpn.example"}, NotAfter: time.Now().Add(time.Hour),
		KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	})
	a := tenant{c.Root(id, servicetest.Region), id}
	a.Vars = map[string]string{
		"account": id, "region": servicetest.Region, "zone": servicetest.Zone, "debian": servicetest.Image, "net": fmt.Sprint("10.", n),
		"pem": string(leaf), "leaf": base64.StdEncoding.EncodeToString(leaf), "leafKey": base64.StdEncoding.EncodeToString(key),
		"one":     `"ImageId":"` + servicetest.Image + `","InstanceType":"t3.nano","MinCount":1,"MaxCount":1`,
		"configs": `"LaunchTemplateConfigs":[{"LaunchTemplateSpecification":{"LaunchTemplateName":"web","Version":"1"}}]`,
		"week":    `"RetentionPeriod":{"RetentionPeriodValue":7,"RetentionPeriodUnit":"DAYS"}`,
		"allow":   strconv.Quote(`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"*","Resource":"*"}}`),
		"trust": strconv.Quote(`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":
			["ec2.amazonaws.com","dlm.amazonaws.com","spotfleet.amazonaws.com","fis.amazonaws.com"]}}}`),
	}
	return a
}

// run runs a file of testdata. A line is a request of servicetest.Caller, and continues on indented lines. After "->",
// NAME=PATH stores a part of the answer in a variable. The lines "settle" and "background" call those methods.
func (c *cloud) run(a tenant, file string) {
	text, err := os.ReadFile("testdata/" + file)
	c.must(err)
	c.runLines(a, strings.Split(strings.ReplaceAll(string(text), "\n ", ""), "\n"))
}

func (c *cloud) runLines(a tenant, lines []string) {
	for _, line := range lines {
		request, results, _ := strings.Cut(line, " -> ")
		switch {
		case line == "" || line[0] == '#':
		case line == "settle":
			c.settle()
		case line == "background":
			c.background(a)
		default:
			answer := c.do(a, request)
			for result := range strings.FieldsSeq(results) {
				name, path, _ := strings.Cut(result, "=")
				a.Vars[name] = answer.Get(path)
			}
		}
	}
}

// settle lets the hosts and the loops that launch instances work until they are idle.
func (c *cloud) settle() {
	c.t.Helper()
	for range 50 {
		before := c.db.Stale().Version()
		for _, l := range c.Env.Loops() {
			if !slices.Contains([]string{"scaling group", "market", "experiment"}, l.Name) {
				continue
			}
			for key := range l.Keys(c.db.Stale()) {
				if key != servicetest.Region { // Spot prices stay as they are
					_, err := l.Do(c.t.Context(), c.db, key, time.Now())
					c.must(err)
				}
			}
		}
		for h := range store.Hosts.List(c.db.Stale()) {
			if h.Up {
				c.update(func(tx *store.Tx) error {
					return errors.Join(reportGuests(tx, h.ID), reportDisks(tx, h.ID), lifecycle.UpdateIndex(tx, c.config.EC2.Placement, h.ID))
				})
			}
		}
		if c.db.Stale().Version() == before {
			return
		}
	}
	c.t.Fatal("the cloud does not become idle")
}

func reportGuests(tx *store.Tx, host string) (err error) {
	for b := range store.BootsByHost.All(tx, host) {
		i, r := store.Instances.Get(tx, b.Instance), lifecycle.BootReport{Instance: b.Instance, Epoch: b.Epoch, Phase: model.PhaseRunning}
		if lifecycle.WantOf(tx, i, b) != lifecycle.Run {
			r.Phase, r.Cause = model.PhaseReleased, model.EndAsked
		}
		if b.Epoch == i.Epoch && b.Phase < r.Phase {
			err = errors.Join(err, lifecycle.ReportBoot(tx, host, r))
		}
	}
	for _, byHost := range lifecycle.NodesByHost {
		for n := range byHost.All(tx, host) {
			err = errors.Join(err, lifecycle.ReportNetworkNode(tx, host, n.ID, n.State == model.NATDeleting))
		}
	}
	return err
}

func reportDisks(tx *store.Tx, host string) (err error) {
	for v := range store.VolumesByHost.All(tx, host) {
		r := lifecycle.VolumeReport{ID: v.ID, State: lifecycle.VolumeCreated}
		if v.State == model.VolumeDeleting {
			r.State = lifecycle.VolumeDeleted
		}
		err = errors.Join(err, lifecycle.ReportVolume(tx, host, r))
	}
	for s := range store.SnapshotsByBusy.All(tx, host) {
		r := lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted}
		if s.State == model.SnapshotDeleted && !lifecycle.HasDependents(tx, s) && !isParent(tx, s) {
			r.State = model.SnapshotDeleted
		}
		err = errors.Join(err, lifecycle.ReportSnapshot(tx, host, r))
	}
	return err
}

// isParent reports whether a live snapshot needs the blocks of another snapshot.
func isParent(r store.Reader, s *model.Snapshot) bool {
	for x := range store.SnapshotsByLine.All(r, s.Line) {
		if x.Parent == s.ID && x.State == model.SnapshotCompleted {
			return true
		}
	}
	return false
}

// rowID identifies a row of any table.
type rowID struct{ table, key string }

// dump returns all rows as JSON.
func (c *cloud) dump() map[rowID]string {
	v, all := c.db.Stale(), map[rowID]string{}
	for _, table := range store.Tables() {
		for key, row := range store.Rows(v, table) {
			if z, ok := row.(*model.HostedZone); ok { // the serial only grows
				z = new(*z)
				z.Serial, row = 0, z
			}
			text, err := json.Marshal(row)
			c.must(err)
			all[rowID{table, key}] = string(text)
		}
	}
	return all
}
