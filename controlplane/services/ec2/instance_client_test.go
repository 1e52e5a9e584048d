package ec2_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// serveCloud serves a cloud's API over HTTP, with simulated hosts that act immediately.
func serveCloud(t *testing.T) (c *cloud, address string) {
	t.Helper()
	c = dualStackCloud(t, "2001:db8::/48", nil)
	c.console = func(string, string, bool) ([]byte, time.Time, error) { return []byte("login: "), time.Now(), nil }
	c.update(func(tx *store.Tx) error {
		if err := store.Accounts.Put(tx, &model.Account{ID: me}); err != nil {
			return err
		}
		return store.AccessKeys.Put(tx, &model.AccessKey{ID: "AKIAEXAMPLE", Secret: "secret", Account: me, User: "root"})
	})
	cfg := server.Config{Regions: []string{region}, Log: slog.New(slog.NewTextHandler(io.Discard, nil))}
	s, err := server.New(cfg, c.db, c.reg, server.Signed(&auth.Verifier{Lookup: auth.FromStore(c.db)}))
	require.NoError(t, err)
	front := httptest.NewServer(s)
	t.Cleanup(front.Close)
	ctx, stop := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	t.Cleanup(func() { stop(); wg.Wait() })
	wg.Go(func() { c.play(ctx) })
	return c, front.URL
}

// play simulates all hosts. It brings boots and volumes to their desired state.
func (c *cloud) play(ctx context.Context) {
	for {
		changed := c.db.Changed()
		err := c.db.Update(ctx, store.Meta{Action: "Report"}, func(tx *store.Tx) error {
			for b := range store.Boots.List(tx) {
				if err := playBoot(tx, b); err != nil {
					return err
				}
			}
			if err := playNATs(tx); err != nil {
				return err
			}
			return errors.Join(playEndpoints(tx), playVolumes(tx), playSnapshots(tx))
		})
		if err != nil && ctx.Err() == nil {
			c.t.Errorf("hosts: %v", err)
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

// playVolumes simulates the deletion, copying and resizing of volume files.
func playVolumes(tx *store.Tx) error {
	for v := range store.Volumes.List(tx) {
		for _, host := range v.Hosts() {
			r := lifecycle.VolumeReport{ID: v.ID, State: lifecycle.VolumeCreated, SizeGiB: v.SizeGiB, Arrived: v.Moves}
			switch {
			case v.State == model.VolumeDeleting || slices.Contains(v.Leftovers, host):
				r.State = lifecycle.VolumeDeleted
			case host != v.Host || (v.From == "" && !v.Change.Running()):
				continue
			}
			if err := lifecycle.ReportVolume(tx, host, r); err != nil {
				return err
			}
		}
	}
	return nil
}

// playSnapshots stores snapshots, and deletes what is left of them.
func playSnapshots(tx *store.Tx) error {
	for _, s := range slices.Collect(store.Snapshots.List(tx)) {
		if s.Import.Object != "" && s.State == model.SnapshotPending {
			continue // it is to be cancelled
		}
		r := lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted, Begun: true}
		if s.State == model.SnapshotDeleted {
			r.State = model.SnapshotDeleted
		}
		if err := lifecycle.ReportSnapshot(tx, s.Host, r); err != nil {
			return err
		}
	}
	return nil
}

func playBoot(tx *store.Tx, b *model.Boot) error {
	i := store.Instances.Get(tx, b.Instance)
	if i == nil || b.Epoch != i.Epoch || b.Phase == model.PhaseReleased {
		return nil
	}
	st := lifecycle.BootReport{Instance: b.Instance, Epoch: b.Epoch, Phase: model.PhaseRunning}
	switch want := lifecycle.WantOf(tx, i, b); {
	case want != lifecycle.Run || b.Phase >= model.PhaseEnded:
		st.Phase, st.Cause = model.PhaseReleased, model.EndAsked
	default:
		st.Attachments = attachmentsNow(tx, i)
	}
	return lifecycle.ReportBoot(tx, b.Host, st)
}

// TestInstancesWithBoto3 runs typical instance operations with boto3, including every waiter.
func TestInstancesWithBoto3(t *testing.T) {
	c, address := serveCloud(t)
	c.host("host-b1", zoneB, 64, 65536)
	cmd := exec.Command(python(t), filepath.Join("testdata", "instances.py"), address, c.image)
	cmd.Env = append(clientEnv(t), "AWS_MAX_ATTEMPTS=1")
	out, err := cmd.CombinedOutput()
	if err != nil || strings.TrimSpace(string(out)) != "fine" {
		t.Fatalf("%v\n%s", err, out)
	}
}

// TestVolumesWithBoto3 does the same for volumes.
func TestVolumesWithBoto3(t *testing.T) {
	c, address := serveCloud(t)
	cmd := exec.Command(python(t), filepath.Join("testdata", "volumes.py"), address, c.image)
	cmd.Env = append(clientEnv(t), "AWS_MAX_ATTEMPTS=1")
	out, err := cmd.CombinedOutput()
	if err != nil || strings.TrimSpace(string(out)) != "fine" {
		t.Fatalf("%v\n%s", err, out)
	}
}

// TestPlacementWithBoto3 does the same for hosts, placement groups and reserved capacity.
func TestPlacementWithBoto3(t *testing.T) {
	c, address := serveCloud(t)
	c.fleet(6)
	cmd := exec.Command(python(t), filepath.Join("testdata", "placement.py"), address, c.image)
	cmd.Env = append(clientEnv(t), "AWS_MAX_ATTEMPTS=1")
	out, err := cmd.CombinedOutput()
	if err != nil || strings.TrimSpace(string(out)) != "fine" {
		t.Fatalf("%v\n%s", err, out)
	}
}
