package lifetime

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestImageOutlivesItsRegion copies an image to a second region, and launches it there after the first has lost its only host.
func TestImageOutlivesItsRegion(t *testing.T) {
	testkit.NeedRoot(t)
	for _, launch := range []string{"launch a", "launch a encrypted"} {
		script, err := Parse(launch + "\nwrite a\nimage a s")
		require.NoError(t, err)
		out := simulate(t, 1, 1, func(o *Owner) error {
			if err := o.PlayWhole(script); err != nil {
				return err
			}
			return launchInOtherRegion(o, o.snapshots["s"])
		})
		if out.err != nil {
			out.report(t, 1)
		}
	}
}

func launchInOtherRegion(o *Owner, s *snapshot) (err error) {
	defer o.catch(&err)
	c := o.w.(*cloud)
	c.hosts["far"] = &host{c: c, name: "far", region: otherRegion}
	c.Install("far", false)
	o.awaitHost("far", "ready", o.isReady)
	o.must(c.server.process().node.Update(o.ctx, store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return ec2.EnsureAccountNetwork(tx, account, otherRegion, []string{otherRegion + "a"})
	}))

	api := &client.Client{Send: func(r *http.Request, service string, body []byte) (*http.Response, error) {
		r.Header.Set(headerRegion, otherRegion)
		return c.Send(r, service, body)
	}}
	call := func(member, action string, params ...string) string {
		out, err := harness.Call(o.ctx, api, action, params...)
		o.must(err)
		return harness.Member(out, member)
	}

	image := call("imageId", "CopyImage", "SourceRegion", region, "SourceImageId", s.id, "Name", "far")
	o.await(func() string {
		return strings.TrimPrefix(call("imageState", "DescribeImages", "ImageId.1", image), "available")
	})
	c.Wipe("h1")

	id := call("instanceId", "RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1")
	o.await(func() string {
		got, _, err := c.Read(id, call("volumeId", "DescribeInstances", "InstanceId.1", id), true)
		if want := s.disks[rootDevice].Content; err != nil || got != want {
			return fmt.Sprintf("the guest has %q instead of %q (%v)", got, want, err)
		}
		return ""
	})
	return nil
}
