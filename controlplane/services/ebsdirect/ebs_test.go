package ebsdirect_test

import (
	"context"
	"errors"
	"log/slog"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	me     = "111111111111"
	region = "eu-central-1"
	host   = "host-1"
)

// agent is a fake host agent with a real repository.
type agent struct{ *snapshot.Place }

func (a agent) command(ctx context.Context, at string, c *agentpb.Command) (*agentpb.Reply, error) {
	if at != host {
		return nil, errors.New("no such host")
	}
	out := &agentpb.Reply{}
	var err error
	switch k := c.Kind.(type) {
	case *agentpb.Command_ListBlocks:
		var list *agentpb.BlockList
		if list, err = a.ListBlocks(ctx, k.ListBlocks); err == nil {
			out.Data, err = proto.Marshal(list)
		}
	case *agentpb.Command_GetBlock:
		out.Data, err = a.GetBlock(ctx, k.GetBlock)
	case *agentpb.Command_PutBlock:
		err = a.PutBlock(ctx, k.PutBlock)
	}
	return out, err
}

// finish turns the uploaded blocks into snapshots, as their assigned host would.
func (a agent) finish(ctx context.Context, db store.DB) error {
	for s := range store.SnapshotsByBusy.All(db.Stale(), host) {
		if !s.Upload.Sent {
			continue
		}
		report := lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted}
		stored, err := a.Finish(ctx, &agentpb.Snapshot{Id: s.ID, Parent: s.Parent, Key: s.Key, Upload: &agentpb.Upload{SizeGib: int64(s.SizeGiB), Blocks: s.Upload.Blocks, Checksum: s.Upload.Checksum}}, func(int) {})
		report.Stored = stored
		if err != nil {
			report.State, report.Message = model.SnapshotError, err.Error()
		}
		if err := db.Update(ctx, store.Meta{}, func(tx *store.Tx) error { return lifecycle.ReportSnapshot(tx, host, report) }); err != nil {
			return err
		}
	}
	return nil
}

// TestBlocksWithBoto3 writes snapshots and reads them with Amazon's own client.
func TestBlocksWithBoto3(t *testing.T) {
	python := ""
	for _, name := range []string{"python3", "/usr/bin/python3"} {
		if python == "" && exec.Command(name, "-c", "import boto3").Run() == nil {
			python = name
		}
	}
	if python == "" {
		testkit.Skip(t, "needs python3 with boto3")
	}
	dir := t.TempDir()
	a := agent{&snapshot.Place{Location: filepath.Join(dir, "repository"), Known: filepath.Join(dir, "known")}}
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(store.AccessKeys.Put(tx, &model.AccessKey{ID: "AKME", Secret: "secret", Account: me, User: "root"}),
			store.Hosts.Put(tx, &model.Host{ID: host, Region: region, Zone: region + "a", Up: true, Repository: "repo-1"}))
	})
	require.NoError(t, err)
	registry := services.New(services.Config{
		EC2: ec2.Deps{Regions: []ec2.Region{{Name: region, Zones: []ec2.Zone{{Name: region + "a", ID: "euc1-az1"}}}}}, Env: kit.Env{Command: a.command},
	}).Registry
	s, err := server.New(server.Config{Regions: []string{region}, Log: slog.New(slog.DiscardHandler)}, db, registry, server.Signed(&auth.Verifier{Lookup: auth.FromStore(db)}))
	require.NoError(t, err)
	web := httptest.NewServer(s)
	defer web.Close()
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() {
		for {
			changed := db.Changed()
			if err := a.finish(ctx, db); err != nil {
				ended <- err
				return
			}
			select {
			case <-changed:
			case <-ctx.Done():
				ended <- nil
				return
			}
		}
	}()
	cmd := exec.CommandContext(t.Context(), python, filepath.Join("testdata", "blocks.py"), web.URL)
	cmd.Env = append(os.Environ(), "AWS_EC2_METADATA_DISABLED=true", "AWS_CONFIG_FILE="+filepath.Join(dir, "none"))
	out, err := cmd.CombinedOutput()
	stop()
	if end := <-ended; end != nil {
		t.Error(end)
	}
	if err != nil || !strings.HasSuffix(strings.TrimSpace(string(out)), "fine") {
		t.Fatalf("%v\n%s", err, out)
	}
}

// A snapshot that stops receiving blocks is abandoned. A snapshot whose host is lost continues on another host.
func TestAbandonedUploads(t *testing.T) {
	db := store.NewMemory()
	var id string
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		for _, h := range []string{host, "host-2"} {
			if err := store.Hosts.Put(tx, &model.Host{ID: h, Name: h, Region: region, Up: true, Repository: "repo-1"}); err != nil {
				return err
			}
		}
		s, err := lifecycle.OpenSnapshot(tx, nil, model.Snapshot{Owned: model.Owned{Account: me, Region: region}, SizeGiB: 1, Upload: model.SnapshotUpload{Patience: time.Hour}})
		if err != nil {
			return err
		}
		id = s.ID
		report := lifecycle.SnapshotReport{ID: id, State: model.SnapshotPending, Written: tx.Now().Add(time.Minute)}
		return errors.Join(lifecycle.ReportSnapshot(tx, host, report), lifecycle.AbandonUpload(tx, id, tx.Now().Add(59*time.Minute)))
	})
	require.NoError(t, err)
	if s := store.Snapshots.Get(db.Stale(), id); !s.Open() {
		t.Errorf("it is given up too early: %+v", s)
	}
	err = db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return lifecycle.AbandonUpload(tx, id, tx.Now().Add(2*time.Hour))
	})
	require.NoError(t, err)
	if s := store.Snapshots.Get(db.Stale(), id); s.State != model.SnapshotError || !strings.Contains(s.Message, "no blocks") {
		t.Errorf("it is not given up: %+v", s)
	}
	if open := slices.Collect(store.SnapshotsByOpen.All(db.Stale(), "open")); len(open) > 0 {
		t.Errorf("%d are open", len(open))
	}
}
