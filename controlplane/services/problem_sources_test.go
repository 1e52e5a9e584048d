package services_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

var problemOwner = model.Owned{Account: servicetest.Account, Region: servicetest.Region}

// either returns a field's value in a broken or in a repaired resource.
func either[T any](broken bool, bad, good T) T {
	if broken {
		return bad
	}
	return good
}

// faults has a function for each kind of problem. It writes the rows of a resource that has the problem, or that has recovered.
var faults = map[string]func(tx *store.Tx, broken bool) error{
	"instance-stopped": func(tx *store.Tx, broken bool) error {
		return store.Instances.Put(tx, &model.Instance{
			ID: "i-1", Owned: problemOwner, Desired: model.WantStopped, Reason: model.ReasonFor("Server.HostLost", "its host was lost"),
			DesiredAt: tx.Now().Add(-either(broken, time.Hour, problem.FailureAge)),
		})
	},
	"instance-unreachable": func(tx *store.Tx, broken bool) error {
		return putGuest(tx, !broken, model.Boot{})
	},
	"instance-paused": func(tx *store.Tx, broken bool) error {
		return putGuest(tx, true, model.Boot{Impaired: either(broken, "the guest is paused", "")})
	},
	"instance-impaired": func(tx *store.Tx, broken bool) error {
		return putGuest(tx, true, model.Boot{Impaired: either(broken, "a volume is missing", "")})
	},
	"instance-fails-check": func(tx *store.Tx, broken bool) error {
		return putGuest(tx, true, model.Boot{StatusCheck: model.StatusCheck{Status: either(broken, model.StatusImpaired, model.StatusOK)}})
	},
	"snapshot-failed": func(tx *store.Tx, broken bool) error {
		return errors.Join(
			store.Volumes.Put(tx, &model.Volume{ID: "vol-1", Owned: problemOwner}),
			store.Snapshots.Put(tx, &model.Snapshot{
				ID: either(broken, "snap-1", "snap-2"), Owned: problemOwner, Volume: "vol-1", Created: tx.Now(),
				State: either(broken, model.SnapshotError, model.SnapshotCompleted),
			}),
		)
	},
	"migration-failed": func(tx *store.Tx, broken bool) error {
		return errors.Join(
			putGuest(tx, true, model.Boot{}),
			store.Jobs.Put(tx, &model.Job{
				ID: either(broken, "job-1", "job-2"), Owned: problemOwner, Kind: "migration", Subject: "i-1", Ended: tx.Now(),
				State: either(broken, model.JobFailed, model.JobSucceeded),
			}),
		)
	},
	"job-failed": func(tx *store.Tx, broken bool) error {
		return store.Jobs.Put(tx, &model.Job{
			ID: "job-1", Owned: problemOwner, Kind: "resize", State: model.JobFailed, Ended: tx.Now(),
			Error: either(broken, "no capacity", model.JobCanceled),
		})
	},
	"stack-failed": func(tx *store.Tx, broken bool) error {
		return store.Stacks.Put(tx, &model.Stack{
			ID: "stack", Owned: problemOwner, Status: model.StackReverted, Updated: tx.Now(),
			Operation: model.StackOperation{Action: either(broken, "UpdateStack", "CancelUpdateStack")},
		})
	},
	"fleet-failing": func(tx *store.Tx, broken bool) error {
		failure := model.Reason{Message: either(broken, "no capacity", "")}
		return store.Fleets.Put(tx, &model.Fleet{ID: "fleet-1", Owned: problemOwner, Created: tx.Now(), Failure: failure})
	},
	"spot-fleet-failing": func(tx *store.Tx, broken bool) error {
		return store.SpotFleets.Put(tx, &model.Fleet{
			ID: "sfr-1", Owned: problemOwner, Request: []byte(`{"Type": "maintain"}`),
			ActsFor: model.Delegation{Principal: either(broken, "a deleted user", "")},
		})
	},
	"association-failed": func(tx *store.Tx, broken bool) error {
		return errors.Join(
			store.SSMAssociations.Put(tx, &model.SSMAssociation{ID: "a", Owned: problemOwner}),
			store.AssociationResults.Put(tx, &model.AssociationResult{
				ID: store.Key("a", "i-1"), Association: "a", Instance: "i-1", At: tx.Now(),
				Status: either(broken, model.RunFailed, model.RunCancelled),
			}),
		)
	},
	"lifecycle-policy-failed": func(tx *store.Tx, broken bool) error {
		return putLifecyclePolicy(tx, either(broken, "too many snapshots", ""))
	},
	"lifecycle-policy-matches-nothing": func(tx *store.Tx, broken bool) error {
		tags := model.Tags{"env": either(broken, "Prod", "prod")}
		return errors.Join(
			putLifecyclePolicy(tx, ""),
			store.Volumes.Put(tx, &model.Volume{ID: "vol-1", Owned: problemOwner, State: model.VolumeAvailable, Tags: tags}),
		)
	},
	"lifecycle-copy-late": func(tx *store.Tx, broken bool) error {
		details := `{"Schedules": [{"Name": "daily", "CrossRegionCopyRules": [{"Target": "eu-west-1"}]}]}`
		tags := model.Tags{dlm.TagPolicy: "policy-1", dlm.TagSchedule: "daily", dlm.TagAwaitedCopies: "eu-west-1"}
		return errors.Join(
			store.LifecyclePolicies.Put(tx, &model.LifecyclePolicy{ID: "policy-1", Owned: problemOwner, Enabled: true, Details: []byte(details)}),
			store.Snapshots.Put(tx, &model.Snapshot{ID: "snap-1", Owned: problemOwner, State: model.SnapshotCompleted, Repository: "r", Tags: tags}),
			store.Hosts.Put(tx, &model.Host{ID: "host-1", Up: !broken, Repository: "r"}),
		)
	},
	"geolocation-records-never-answer": func(tx *store.Tx, broken bool) error {
		area := model.RecordLocation{Country: either(broken, "FR", "DE")}
		return errors.Join(
			store.HostedZones.Put(tx, &model.HostedZone{ID: "Z1", Account: problemOwner.Account, Name: "example.org."}),
			store.RecordSets.Put(tx, &model.RecordSet{ID: "set", Zone: "Z1", Name: "example.org.", Policy: model.RoutingGeolocation, Location: area}),
			store.GeoData.Put(tx, &model.GeoData{ID: model.GeoDataID, Areas: []string{"/DE"}}),
		)
	},
	"scaling-failed": func(tx *store.Tx, broken bool) error {
		return errors.Join(
			store.ScalingGroups.Put(tx, &model.ScalingGroup{ID: "g", Owned: problemOwner, Name: "web"}),
			store.ScalingActivities.Put(tx, &model.ScalingActivity{
				ID: either(broken, "a", "b"), Owned: problemOwner, Group: "g", Ended: tx.Now(), Failure: either(broken, "no capacity", ""),
			}),
		)
	},
	"certificate-expiring": func(tx *store.Tx, broken bool) error {
		return putCertificate(tx, tx.Now().AddDate(0, 0, either(broken, 29, 31)))
	},
	"certificate-request-failed": func(tx *store.Tx, broken bool) error {
		return errors.Join(
			store.Certificates.Put(tx, &model.Certificate{ID: "cert", Owned: problemOwner}),
			store.CertificateRequests.Put(tx, &model.CertificateRequest{
				ID: "cert", Owned: problemOwner, Names: []string{"example.org"}, Ended: "FAILED",
				Updated: tx.Now().Add(-either(broken, time.Hour, problem.FailureAge)),
			}),
		)
	},
	"targets-unhealthy": func(tx *store.Tx, broken bool) error {
		forward := model.ListenerAction{Type: "forward", Groups: []model.WeightedGroup{{Group: "group", Weight: 1}}}
		seen := map[string]model.TargetSeen{"node": {State: either(broken, "unhealthy", "healthy")}}
		return errors.Join(
			store.LoadBalancers.Put(tx, &model.LoadBalancer{ID: "balancer", Owned: problemOwner}),
			store.BalancerNodes.Put(tx, &model.NetworkNode{ID: "node", Balancer: "balancer", Host: "host-1"}),
			store.Listeners.Put(tx, &model.Listener{ID: "listener", Owned: problemOwner, Balancer: "balancer", Actions: []model.ListenerAction{forward}}),
			store.TargetGroups.Put(tx, &model.TargetGroup{ID: "group", Owned: problemOwner, Type: "ip"}),
			store.Targets.Put(tx, &model.Target{ID: "target", Owned: problemOwner, Group: "group", Seen: seen}),
		)
	},
	"bucket-replication-failing": func(tx *store.Tx, broken bool) error {
		b := &model.Bucket{ID: "b-1", Name: "data", Owned: problemOwner}
		b.Replication.Rules = []model.ReplicationRule{{Enabled: true}}
		return errors.Join(
			store.Buckets.Put(tx, b),
			store.PendingReplicas.Put(tx, &model.PendingReplica{ID: "p", Owned: problemOwner, StableID: b.StableID(), Error: either(broken, "denied", "")}),
		)
	},
	"scaling-group-cannot-act": func(tx *store.Tx, broken bool) error {
		who := model.Delegation{Service: "autoscaling.amazonaws.com", Principal: "a deleted user"}
		if !broken {
			return store.ScalingGroups.Delete(tx, "g")
		}
		return store.ScalingGroups.Put(tx, &model.ScalingGroup{ID: "g", Owned: problemOwner, Name: "web", ActsFor: who})
	},
}

func putGuest(tx *store.Tx, hostIsUp bool, b model.Boot) error {
	b.ID, b.Instance, b.Epoch = model.BootID("i-1", 1), "i-1", 1
	b.Host, b.Phase = "host-1", model.PhaseRunning
	return errors.Join(
		store.Hosts.Put(tx, &model.Host{ID: b.Host, Up: hostIsUp}),
		store.Instances.Put(tx, &model.Instance{ID: b.Instance, Owned: problemOwner, Desired: model.WantRunning, Epoch: b.Epoch}),
		store.Boots.Put(tx, &b),
	)
}

func putLifecyclePolicy(tx *store.Tx, failure string) error {
	return store.LifecyclePolicies.Put(tx, &model.LifecyclePolicy{
		ID: "policy-1", Owned: problemOwner, Enabled: true, Message: failure,
		Details: []byte(`{"ResourceTypes": ["VOLUME"], "TargetTags": [{"Key": "env", "Value": "prod"}]}`),
		ActsFor: model.Delegation{Service: "dlm.amazonaws.com"},
	})
}

func putCertificate(tx *store.Tx, expires time.Time) error {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{DNSNames: []string{"example.org"}, NotAfter: expires}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return err
	}

	leaf := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	return store.Certificates.Put(tx, &model.Certificate{ID: "cert", Owned: problemOwner, Leaf: string(leaf)})
}

func TestProblemsBeginAndEnd(t *testing.T) {
	sources := servicetest.NewCaller(t, "ssm").Env.Problems()
	for kind, write := range faults {
		t.Run(kind, func(t *testing.T) {
			db := store.NewMemory()
			for _, broken := range []bool{true, false} {
				require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error { return write(tx, broken) }))

				all := problem.Collect(db.Stale(), problem.Scope{Account: problemOwner.Account}, sources)
				if found := slices.ContainsFunc(all, func(p problem.Problem) bool { return p.Kind == kind }); found != broken {
					t.Errorf("with broken=%v, the problems are %+v", broken, all)
				}
			}
		})
	}
}
