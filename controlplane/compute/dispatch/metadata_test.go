package dispatch

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/guestidentity"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

const otherHost = "host-0000000000000000b"

// realWorld is world with two hosts that run real guests. The instance is running.
func realWorld(t *testing.T) store.DB {
	db := store.NewMemory()
	world(t, db)

	update(t, db, func(tx *store.Tx) error {
		for _, id := range []string{hostA, otherHost} {
			h := *store.Hosts.Get(tx, hostA)
			h.ID, h.Name, h.Hypervisor, h.Migration = id, id, "libvirt", id+":1"
			require.NoError(t, store.Hosts.Put(tx, &h))
		}
		return lifecycle.ReportBoot(tx, hostA, lifecycle.BootReport{Instance: instance, Epoch: 1, Phase: model.PhaseRunning})
	})
	return db
}

// signAll runs the identity's loops once, and returns the number of keys that had work.
func signAll(t *testing.T, db store.DB) (worked int) {
	for _, loop := range []reconcile.Loop{guestidentity.KeyLoop(), guestidentity.SignLoop()} {
		for _, key := range slices.Collect(loop.Keys(db.Stale())) {
			_, err := loop.Do(t.Context(), db, key, time.Now())
			require.NoError(t, err)
			worked++
		}
	}
	return worked
}

func metadataOn(db store.DB, host string) *agentpb.Metadata {
	return Assignments(db.Stale(), host)["boot/"+instance].GetBoot().GetMetadata()
}

func changeInstance(t *testing.T, db store.DB, change func(*store.Tx, *model.Instance)) {
	update(t, db, func(tx *store.Tx) error {
		i := *store.Instances.Get(tx, instance)
		change(tx, &i)
		return store.Instances.Put(tx, &i)
	})
}

// The whole message is compared, so a field that is added later is covered too.
func TestAMigrationChangesNoMetadata(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := realWorld(t)
		changeInstance(t, db, func(tx *store.Tx, i *model.Instance) {
			i.Profile = model.ProfileAssociation{ID: "iip-assoc-1", Profile: "AIPA1", Since: tx.Now()}
		})
		signAll(t, db)
		before := metadataOn(db, hostA)
		if len(before.GetIdentity().GetPkcs7()) == 0 {
			t.Fatal("the document is not signed")
		}
		if metadataOn(db, otherHost) != nil {
			t.Error("a host has the identity of another host's instance")
		}

		time.Sleep(time.Hour)
		update(t, db, func(tx *store.Tx) error {
			_, err := lifecycle.Migrate(tx, instance, otherHost, "test", scheduler.Policy{})
			return err
		})
		update(t, db, func(tx *store.Tx) error {
			moved := lifecycle.BootReport{Instance: instance, Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndMoved}
			return lifecycle.ReportBoot(tx, hostA, moved)
		})

		if after := metadataOn(db, otherHost); !proto.Equal(before, after) {
			t.Errorf("before the migration: %v\nafter it: %v", before, after)
		}
		if n := signAll(t, db); n != 0 {
			t.Errorf("the loops have %d things to do after a migration", n)
		}
	})
}

func TestTheRegionSignsEachStart(t *testing.T) {
	db := realWorld(t)
	if metadataOn(db, hostA).Identity != nil {
		t.Error("an identity without a key")
	}
	signAll(t, db)

	block, _ := pem.Decode(guestidentity.CertificatePEM(db.Stale(), owner.Region))
	certificate, err := x509.ParseCertificate(block.Bytes)
	require.NoError(t, err)
	first := metadataOn(db, hostA).Identity
	require.NoError(t, certificate.CheckSignature(x509.SHA256WithRSA, first.Document, first.Signature))

	changeInstance(t, db, func(_ *store.Tx, i *model.Instance) { i.Type = "m5.large" })
	if stale := metadataOn(db, hostA).Identity; stale.Signature != nil || !bytes.Equal(stale.TokenKey, first.TokenKey) {
		t.Errorf("before the new document is signed, the host gets %v", stale)
	}

	signAll(t, db)
	second := metadataOn(db, hostA).Identity
	require.NoError(t, certificate.CheckSignature(x509.SHA256WithRSA, second.Document, second.Signature))
	if !bytes.Contains(second.Document, []byte("m5.large")) || !bytes.Contains(second.Document, []byte("10.0.1.5")) {
		t.Errorf("the document is %s", second.Document)
	}
}

func TestNoHostGetsTheRegionsSecrets(t *testing.T) {
	db := realWorld(t)
	signAll(t, db)
	key := slices.Collect(store.IdentityKeys.List(db.Stale()))[0]

	for name, item := range Assignments(db.Stale(), hostA) {
		sent, err := proto.Marshal(item)
		require.NoError(t, err)
		if bytes.Contains(sent, key.Key) || bytes.Contains(sent, key.TokenSecret) {
			t.Errorf("%s contains a secret of the region", name)
		}
	}

	other := guestidentity.Of(db.Stale(), &model.Instance{ID: "i-00000000000000002", Owned: owner})
	if bytes.Equal(other.TokenKey, metadataOn(db, hostA).Identity.TokenKey) {
		t.Error("two instances have the same token key")
	}
}

func TestSimulatedGuestsCostNoKey(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	if n := signAll(t, db); n != 0 {
		t.Errorf("the loops have %d things to do", n)
	}
}

func TestTheBlockDeviceMappingIsThatOfTheStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := realWorld(t)
		attach := func(id, device string) {
			time.Sleep(time.Minute)
			update(t, db, func(tx *store.Tx) error {
				_, err := lifecycle.AttachVolume(tx, &model.Volume{ID: id, Owned: owner, SizeGiB: 1}, store.Instances.Get(tx, instance), device)
				return err
			})
		}

		attach("vol-2", "/dev/sdg")
		attach("vol-3", "/dev/sr0")
		changeInstance(t, db, func(tx *store.Tx, i *model.Instance) { i.LaunchTime = tx.Now() })
		attach("vol-4", "/dev/sdf")

		notices := metadataOn(db, hostA).Notices
		if notices["block-device-mapping/ebs1"] != "sdg" || notices["block-device-mapping/ebs2"] != "" {
			t.Errorf("the mapping is %v", notices)
		}
	})
}
