package ami

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/test/require"
)

// imageCloud returns a cloud whose catalog has demo/1, demo/2 and broken. The images are given oldest first.
func imageCloud(t *testing.T, images ...model.Image) *servicetest.Cloud {
	file := filepath.Join(t.TempDir(), "images.yaml")
	text := "replace: true\nimages:\n"
	for _, name := range []string{"demo/1", "demo/2", "broken"} {
		text += "- {name: " + name + ", user: demo, url: 'http://127.0.0.1:1/" + name + "', checksums: SUMS}\n"
	}
	t.Setenv("MICA_CATALOG", file)
	cloud := servicetest.New(t, func(cfg *services.Config, _ *server.Config) {
		cfg.Env.Operator, cfg.EC2.Catalog = servicetest.Operator, func() (catalog.Catalog, error) {
			return catalog.Open(file)
		}
	})
	err := cloud.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Transfers, h.Repository, h.Features = true, "repository", []string{model.FeatureVerifiedImports}
		err := store.Hosts.Put(tx, &h)
		for n, i := range images {
			i.ID, i.Region, i.Created = testImageID(n), servicetest.Region,
				time.Date(2026, 1, 1+n, 0, 0, 0, 0, time.UTC)
			i.State, i.Public, i.Arch, i.RootDevice, i.VirtualBytes = "available", true, cmp.Or(i.Arch, "x86_64"),
				"/dev/xvda", 1<<30
			err = errors.Join(err, store.Images.Put(tx, &i))
		}
		return err
	})
	require.NoError(t, errors.Join(err, os.WriteFile(file, []byte(text), 0o600)))
	return cloud
}

// clientOf returns a client of the root user of servicetest.Account.
func clientOf(t *testing.T, cloud *servicetest.Cloud) *cli.API {
	access := operator.Access{
		Endpoint: cloud.URL, Region: servicetest.Region, AccessKey: "AK" + servicetest.Account, SecretKey: "secret",
	}
	api, err := cli.Profile{Access: access}.Connect()
	require.NoError(t, err)
	return api
}

func testImageID(n int) string { return fmt.Sprintf("ami-%017d", n) }

func imageOf(account, name string, tags model.Tags) model.Image {
	return model.Image{Owned: model.Owned{Account: account}, Name: name, Tags: tags}
}

// importingHost ends the cloud's imports whenever the command reports progress. The image "broken" fails.
type importingHost struct {
	t     *testing.T
	cloud *servicetest.Cloud
}

func (h importingHost) Write(b []byte) (int, error) {
	return len(b), h.cloud.DB.Update(h.t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		for s := range store.Snapshots.List(h.cloud.DB.Stale()) {
			report := lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted, SizeGiB: 1}
			if strings.HasSuffix(s.Import.URL, "broken") {
				report.State, report.Message = model.SnapshotError, "ClientError: wrong checksum"
			}
			err = errors.Join(err, lifecycle.ReportSnapshot(tx, "host-1", report))
		}
		return err
	})
}

func TestResolveImage(t *testing.T) {
	const me, operator, stranger = servicetest.Account, servicetest.Operator, "333333333333"
	cloud := imageCloud(t,
		imageOf(operator, "demo-1", nil), imageOf(operator, "demo-1-0123abcd", nil),
		imageOf(operator, "demo-1-minimal", nil), imageOf(stranger, "demo-1", nil),
		imageOf(me, "web", nil), imageOf(me, "web-0123abcd", model.Tags{"mica:snapshot-of": "i-1"}),
		imageOf(operator, "web", nil),
		imageOf(stranger, "theirs", nil), imageOf(stranger, "demo-2", nil), imageOf(me, "web-20260101", nil))
	api := clientOf(t, cloud)
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	cmd.SetErr(importingHost{t, cloud})
	for name, want := range map[string]int{
		"demo/1": 1, "demo": 1, "demo-1": 1, "web": 4, "theirs": 7, testImageID(3): 3,
	} {
		if got, err := resolveImage(cmd, api, Query{Name: name}); err != nil || *got.ImageId != testImageID(want) ||
			len(got.BlockDeviceMappings) != 1 {
			t.Errorf("%s: %+v, %v; want image %d", name, got, err, want)
		}
	}
	for _, name := range []string{"demo-2", "demo/2"} {
		got, err := resolveImage(cmd, api, Query{Name: name})
		if err != nil || client.Tag(got.Tags, model.TagLoginUser) != "demo" ||
			store.SnapshotsByOwner.Count(cloud.DB.Stale(), store.Key(me, servicetest.Region)) != 1 {
			t.Errorf("a missing image should be imported once: %+v, %v", got, err)
		}
	}
	for name, want := range map[string]string{
		"broken": ": wrong checksum", "demo/3": "only demo/1, demo/2", "w*": `no image is named "w*"`,
	} {
		if _, err := resolveImage(cmd, api, Query{Name: name}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
}

// The client's catalog may differ from the server's, so a failed import does not prove that a name is free for any
// account.
func TestResolveImageDoesNotTrustAStranger(t *testing.T) {
	cloud := imageCloud(t, imageOf("333333333333", "demo-2", nil))
	t.Setenv("MICA_CATALOG", "")
	err := cloud.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Up = false
		return store.Hosts.Put(tx, &h)
	})
	require.NoError(t, err)
	api := clientOf(t, cloud)
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	if got, err := resolveImage(cmd, api, Query{Name: "demo/2"}); err == nil ||
		!strings.Contains(err.Error(), "use the ID "+testImageID(0)) {
		t.Errorf("got %+v, %v", got, err)
	}
}

func TestImageDeleteAsksFirst(t *testing.T) {
	cloud := imageCloud(t, imageOf(servicetest.Account, "web", nil))
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID": "AK" + servicetest.Account, "AWS_SECRET_ACCESS_KEY": "secret", "HOME": t.TempDir(),
	} {
		t.Setenv(name, value)
	}
	for _, step := range []struct{ image, answer, state, refusal string }{
		{"debian", "yes", "available", "your account has no image"}, {"web", "", "available", "was not deleted"},
		{"web", "yes", "deregistered", ""},
	} {
		r := DeleteCommand()
		r.SetIn(strings.NewReader(step.answer + "\n"))
		r.SetOut(io.Discard)
		r.SetErr(io.Discard)
		r.SetArgs([]string{step.image, "--endpoint-url", cloud.URL, "--region", servicetest.Region})
		err := r.ExecuteContext(t.Context())
		state := store.Images.Get(cloud.DB.Stale(), testImageID(0)).State
		if state != step.state || (err == nil) != (step.refusal == "") ||
			(err != nil && !strings.Contains(err.Error(), step.refusal)) {
			t.Errorf("%+v: the image is %s: %v", step, state, err)
		}
	}
}

func TestNameOfFile(t *testing.T) {
	for file, want := range map[string]string{
		"/a/debian-12.qcow2": "debian-12", "noble-server-cloudimg-amd64.img": "noble-server-cloudimg-amd64",
		"FreeBSD-14.3-RELEASE.raw.xz": "FreeBSD-14.3-RELEASE",
		"box.tar.gz":                  "box", "Box.OVA": "Box", "disk.dat": "disk", "disk": "disk", ".img": ".img", ".": "ami",
	} {
		if got := NameOfFile(file); got != want {
			t.Errorf("%s: got %q, want %q", file, got, want)
		}
	}
}

func TestLaunchChoosesTheArchitecture(t *testing.T) {
	const operator = servicetest.Operator
	arm := imageOf(operator, "demo-1-0123abcd", nil)
	arm.Arch = "arm64"
	cloud := imageCloud(t, imageOf(operator, "demo-1", nil), arm, imageOf(operator, "demo-2", nil),
		imageOf(operator, "web", nil))
	api := clientOf(t, cloud)
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	cmd.SetErr(importingHost{t, cloud})
	want := func(q Query, arch string) {
		t.Helper()
		if got, err := Choose(cmd, api, q); err != nil || *got.Architecture != arch {
			t.Errorf("%+v: got %+v, %v; want %s", q, got, err, arch)
		}
	}
	want(Query{Name: "demo/1"}, "x86_64")
	want(Query{Name: "demo/1", Arch: "arm64"}, "arm64")
	want(Query{Name: "demo/1", InstanceType: "m8g.large"}, "arm64")
	want(Query{Name: "demo/1", InstanceType: "customg.3cpu-1gib"}, "arm64")
	want(Query{Name: "demo/2", Arch: "arm64"}, "arm64") // from the catalog, although the name exists for x86_64
	if _, err := Choose(cmd, api, Query{Name: "web", Arch: "arm64"}); err == nil ||
		!strings.Contains(err.Error(), "is for x86_64, not for arm64") {
		t.Errorf("an image that exists only for x86_64: %v", err)
	}

	err := cloud.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Arch = "arm64"
		return store.Hosts.Put(tx, &h)
	})
	require.NoError(t, err)
	want(Query{Name: "demo/1"}, "arm64")
	if got, err := TypesOfSize(t.Context(), api, 2, 1024, "arm64", "uefi"); err != nil || strings.Join(got, " ") != "customg.2cpu-1gib t4g.micro" {
		t.Errorf("the types are %q, %v", got, err)
	}
}
