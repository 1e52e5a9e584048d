package backup

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestRestoredInstancesKeepTheirRequirements(t *testing.T) {
	for reason, test := range map[string]struct{ tag, want string }{
		"the image's":                 {"", "cpu=x86-64-v1 memory=256M disk=1G usb-drivers=none"},
		"the tag overrides one":       {"usb-drivers=included", "cpu=x86-64-v1 memory=256M disk=1G usb-drivers=included"},
		"the original has too little": {"memory=2G disk=50G", "cpu=x86-64-v1 memory=2048M disk=50G usb-drivers=none"},
	} {
		t.Run(reason, func(t *testing.T) {
			simulated(t, func(t *testing.T, c *cloud) {
				check := func(what string, c *cloud, id string) {
					if got := lifecycle.Requirements(store.Instances.Get(c.db.Stale(), id)).String(); got != test.want {
						t.Errorf("%s needs %q, want %q", what, got, test.want)
					}
				}
				c.addDefaultVPC()
				id, _, _ := c.addInstance(c.firstHost().ID)
				c.change(func(tx *store.Tx) error {
					return edit(tx, store.Instances, id, func(i *model.Instance) {
						i.Type, i.Tags = "t3.nano", model.Tags{model.TagRequirements: test.tag}
						i.ImageRequirements = "cpu=x86-64-v1 memory=256M disk=1G usb-drivers=none"
					})
				})
				backup := c.on(Settings{})

				out, err := c.restore(Request{ID: id})
				c.must(err)
				check("a copy", c, out.Instance)

				c.stopInstance(id)
				_, err = c.restore(Request{ID: id, From: backup.ID, InPlace: true})
				c.must(err)
				check("the instance that was restored in place", c, id)

				c.stop()
				restored, _ := c.restored(c.source(), RestoreOptions{})
				check("the instance in a restored cloud", restored, id)
			})
		})
	}
}
