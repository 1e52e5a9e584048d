package lifetime

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// betweenScripts plays a script, then something that scripts cannot say, and then another script.
func betweenScripts(t *testing.T, before string, between func(*Owner, *cloud), after string) {
	testkit.NeedRoot(t)
	first, err := Parse(before)
	require.NoError(t, err)
	second, err := Parse(after)
	require.NoError(t, err)

	out := simulate(t, 1, 1, func(o *Owner) (err error) {
		if err := o.PlayWhole(first); err != nil {
			return err
		}
		defer o.catch(&err)
		o.Played, o.stepBegan = nil, time.Now()
		between(o, o.w.(*cloud))
		return o.PlayWhole(second)
	})
	if out.err != nil {
		out.report(t, 1)
	}
}

func TestTheFirstCopyTravelsOnADisk(t *testing.T) {
	betweenScripts(t, "launch a uefi data\nwrite a", func(o *Owner, c *cloud) {
		o.needsOffice()
		heal := c.link.cut()
		o.backUp(nil)()
		disk := site.Disk{Dir: filepath.Join(c.dir, "usb"), Host: "h1"}
		o.must(os.Mkdir(disk.Dir, 0o700))
		o.must(c.Admin(o.ctx, "POST "+officePath+"/seed", disk, nil))
		heal()

		time.Sleep(5 * time.Minute)
		if kept := get[site.Status](o.office, "GET "+homePath).Keeps.Storage; kept.Copies > 0 {
			o.fail(Usable, "the copy was sent although its disk is on the way: %+v", kept)
		}
		o.must(c.office.Admin(o.ctx, "POST "+homePath+"/import", disk, nil))
		uploaded := c.link.blobs.Load()
		o.awaitSiteCopy()
		if more := c.link.blobs.Load() - uploaded; more > 2 { // the root and the description
			o.fail(Usable, "%d blobs were sent after the import", more)
		}
	}, "recover-at-site")
}

func TestTheOfficeLosesTheHostOfTheCopies(t *testing.T) {
	betweenScripts(t, "launch a\nwrite a\ncopy-to-site", func(o *Owner, c *cloud) {
		office := o.office
		holder := get[site.Status](office, "GET "+homePath).Keeps.Host
		other := map[string]string{"h1": "h2", "h2": "h1"}[holder]
		office.must(office.admin("POST /v1/hosts/" + holder + "/cordon"))
		if err := office.admin("DELETE /v1/hosts/" + holder); err == nil || !strings.Contains(err.Error(), "copies of the site home") {
			o.fail(NamesFirst, "the removal of the host with the copies: %v", err)
		}

		c.office.Wipe(holder)
		office.awaitHost(holder, "down", func(h adminapi.HostDetail) bool { return !h.Up })
		office.accept("GET /v1/hosts/"+holder+"/removal?lost=true", "DELETE /v1/hosts/"+holder+"?lost=true")
		o.await(func() string {
			if problems := get[site.Status](o, "GET "+officePath).Problems; !strings.Contains(strings.Join(problems, ""), "was removed") {
				return "the home has not heard of the loss"
			}
			return ""
		})

		office.must(c.office.Admin(o.ctx, "PATCH "+homePath, site.Settings{Host: other}, nil))
		o.await(func() string {
			if get[site.Status](office, "GET "+homePath).Keeps.Storage.Copies == 0 {
				return "the copy was not sent again"
			}
			return ""
		})
		o.stepBegan = time.Time{}
		time.Sleep(5 * time.Second)
		o.awaitSiteCopy()
	}, "recover-at-site")
}
