package ec2_test

import (
	"fmt"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Metadata options that a launch omits come from the account's defaults, and then from the image. Defaults are per
// account and region.
func TestMetadataDefaults(t *testing.T) {
	c := newCloud(t)
	c.update(func(tx *store.Tx) error { return store.Accounts.Put(tx, &model.Account{ID: me}) })
	launched := func(params ...string) string {
		t.Helper()
		o := c.reserve(params...).Instances[0].MetadataOptions
		return fmt.Sprintf("%s %d %s %s", *o.HttpTokens, *o.HttpPutResponseHopLimit, *o.HttpEndpoint, *o.InstanceMetadataTags)
	}
	modify := func(params ...string) {
		t.Helper()
		ok[gen.ModifyInstanceMetadataDefaultsResult](c, "ModifyInstanceMetadataDefaults", params...)
	}
	mark := func(support string) {
		t.Helper()
		c.update(func(tx *store.Tx) error {
			i := *store.Images.Get(tx, c.image)
			i.IMDSSupport = support
			return store.Images.Put(tx, &i)
		})
	}
	expect := func(reason, want string, params ...string) {
		t.Helper()
		if got := launched(params...); got != want {
			t.Errorf("%s: %s, want %s", reason, got, want)
		}
	}
	if got := ok[gen.GetInstanceMetadataDefaultsResult](c, "GetInstanceMetadataDefaults").AccountLevel; *got != (gen.InstanceMetadataDefaultsResponse{}) {
		t.Errorf("an account that prefers nothing: %+v", got)
	}
	expect("nobody says anything", "optional 1 enabled disabled")
	modify("HttpTokens", "required", "InstanceMetadataTags", "enabled", "HttpPutResponseHopLimit", "3")
	expect("the account's", "required 3 enabled enabled")
	expect("the launch has the last word", "optional 3 enabled enabled", "MetadataOptions.HttpTokens", "optional")
	modify("HttpTokens", "optional", "HttpPutResponseHopLimit", "-1")
	mark("v2.0")
	expect("the account's comes before the image's", "optional 2 enabled enabled")
	if got := ok[gen.GetInstanceMetadataDefaultsResult](c, "GetInstanceMetadataDefaults").AccountLevel; got.HttpPutResponseHopLimit != nil || *got.HttpTokens != "optional" || got.HttpEndpoint != nil {
		t.Errorf("%+v", got)
	}
	modify("HttpTokens", "no-preference", "InstanceMetadataTags", "no-preference")
	expect("the image's", "required 2 enabled disabled")
	if a := store.Accounts.Get(c.db.Stale(), me); len(a.Metadata) != 0 {
		t.Errorf("kept of no preference: %+v", a.Metadata)
	}
	modify("HttpEndpoint", "disabled")
	if a := store.Accounts.Get(c.db.Stale(), me); a.Metadata["us-east-1"] != (model.MetadataDefaults{}) || a.Metadata[region].HTTPEndpoint != "disabled" {
		t.Errorf("another region has it: %+v", a.Metadata)
	}
	for _, bad := range [][]string{{"HttpTokens", "v2"}, {"HttpPutResponseHopLimit", "0"}, {"HttpPutResponseHopLimit", "65"}} {
		c.fails("InvalidParameterValue", "", "ModifyInstanceMetadataDefaults", bad...)
	}
}
