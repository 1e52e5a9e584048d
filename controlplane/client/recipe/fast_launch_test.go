package recipe

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestLaunchEnablesFastLaunchForItsSize(t *testing.T) {
	c := newCloud(t)
	o := launchOptions(1)
	o.Group, o.Fast = nil, true
	o.Request.BlockDeviceMappings = []*gen.BlockDeviceMapping{{DeviceName: new("/dev/xvda"), Ebs: &gen.EbsBlockDevice{VolumeSize: new(int64(40))}}}

	var ids []string
	for range 2 {
		_, err := Launch(t.Context(), c.api, o, nil)
		require.NoError(t, err)

		all := slices.Collect(store.FastLaunches.List(c.DB.Stale()))
		if len(all) != 1 || all[0].Type != "t3.nano" || all[0].RootGiB != 40 {
			t.Fatalf("the fast launches: %+v", all)
		}
		ids = append(ids, all[0].ID)
	}
	if ids[0] != ids[1] {
		t.Error("the second launch has replaced the saved guests")
	}

	o.Request.InstanceType = new("m5.4xlarge")
	if _, err := Launch(t.Context(), c.api, o, nil); err == nil || !strings.Contains(err.Error(), "cannot enable fast launch") {
		t.Errorf("a type that is too large: %v", err)
	}
	if left := describe(c, &gen.DescribeLaunchTemplatesRequest{}).LaunchTemplates; len(left) > 0 {
		t.Errorf("%d launch templates are left", len(left))
	}
}
