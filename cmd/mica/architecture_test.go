package main

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestLaunchChoosesTheArchitecture(t *testing.T) {
	const operator = servicetest.Operator
	arm := imageOf(operator, "demo-1-0123abcd", nil)
	arm.Arch = "arm64"
	cloud := imageCloud(t, imageOf(operator, "demo-1", nil), arm, imageOf(operator, "demo-2", nil), imageOf(operator, "web", nil))
	api := clientOf(t, cloud)
	cmd := &cobra.Command{}
	cmd.Flags().String("run-dir", t.TempDir(), "") // no server runs on this machine
	cmd.SetContext(t.Context())
	cmd.SetErr(importingHost{t, cloud})
	want := func(image string, spec launchSpec, arch string) {
		t.Helper()
		l := &launch{launchSpec: spec, cmd: cmd, api: api}
		if got, err := l.chooseImage(t.Context(), image); err != nil || *got.Architecture != arch {
			t.Errorf("%s with %+v: got %+v, %v; want %s", image, spec, got, err, arch)
		}
	}
	want("demo/1", launchSpec{}, "x86_64")
	want("demo/1", launchSpec{arch: "arm64"}, "arm64")
	want("demo/1", launchSpec{instanceType: "m8g.large"}, "arm64")
	want("demo/1", launchSpec{instanceType: "customg.3cpu-1gib"}, "arm64")
	want("demo/2", launchSpec{arch: "arm64"}, "arm64") // from the catalog, although the name exists for x86_64
	l := &launch{launchSpec: launchSpec{arch: "arm64"}, cmd: cmd, api: api}
	if _, err := l.chooseImage(t.Context(), "web"); err == nil || !strings.Contains(err.Error(), "is for x86_64, not for arm64") {
		t.Errorf("an image that exists only for x86_64: %v", err)
	}

	err := cloud.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Arch = "arm64"
		return store.Hosts.Put(tx, &h)
	})
	if err != nil {
		t.Fatal(err)
	}
	want("demo/1", launchSpec{}, "arm64")
	if got, err := api.typeOfSize(t.Context(), 2, 1024, "arm64", "uefi"); err != nil || got != "t4g.micro" {
		t.Errorf("the type is %q, %v", got, err)
	}
}
