package stacktest

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

const ubuntuInventory = `@ ubuntu:24.04 6.8.0-31-generic 6.8.0-31.31
free 1.0-1 amd64 free
paid 1.0-1 amd64 paid
linux-image-6.8.0-31-generic 6.8.0-31.31 amd64 linux-signed
`

// Patching never clears a finding whose fix needs a subscription that the instance lacks.
func TestAFixInUbuntuProNeedsASubscription(t *testing.T) {
	files := fstest.MapFS{}
	for n, x := range [][3]string{
		{"free", "1.0-1ubuntu0.1", "No subscription required"},
		{"paid", "1.0-1ubuntu0.1~esm1", "Available with Ubuntu Pro: https://ubuntu.com/pro"},
	} {
		files[x[0]+".json"] = &fstest.MapFile{Data: []byte(value.JSON(Map{
			"id": fmt.Sprint("UBUNTU-CVE-2000-", n), "modified": "2000-01-01T00:00:00Z", "affected": []Map{{
				"package":            Map{"ecosystem": "Ubuntu:Pro:24.04:LTS", "name": x[0]},
				"ecosystem_specific": Map{"availability": x[2]},
				"ranges":             []Map{{"type": "ECOSYSTEM", "events": []Map{{"introduced": "0"}, {"fixed": x[1]}}}},
			}},
		}))}
	}

	var inventory atomic.Pointer[string]
	inventory.Store(new(ubuntuInventory))
	guests := func(config *services.Config) {
		config.Command = func(context.Context, string, *agentpb.Command) (*agentpb.Reply, error) {
			return &agentpb.Reply{Data: []byte(*inventory.Load())}, nil
		}
	}

	Run(t, func(t *testing.T, c *Cloud) {
		data, err := osv.Read(t.Context(), files, "ubuntu:24.04")
		require.NoError(t, err)
		c.Write(func(tx *store.Tx) error { return osv.Save(tx, model.AdvisoryFeed{Release: "ubuntu:24.04"}, data) })

		c.managedProfile()
		c.Do("inspector2:Enable", Map{"ResourceTypes": "EC2"})
		c.Do("ec2:RunInstances", Map{"ImageId": Image, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1, "IamInstanceProfile": Map{"Name": "managed"}})

		const free, paid = "CVE-2000-0 - free", "CVE-2000-1 - paid"
		withFix := func(available string) Map {
			return Map{"FilterCriteria": Map{"FixAvailable": Map{"Comparison": "EQUALS", "Value": available}}}
		}
		c.wantFindings(withFix("YES"), free)
		c.wantFindings(withFix("NO"), paid)
		if advice := c.Do("inspector2:ListFindings", withFix("NO")).Text("Findings.0.Remediation.Recommendation.Text"); !strings.Contains(advice, "Ubuntu Pro") {
			t.Errorf("the advice is %q", advice)
		}

		inventory.Store(new(ubuntuInventory + "subscribed 2.0-1+esm3 amd64 subscribed\n"))
		c.Pass(35 * time.Minute)
		c.wantFindings(withFix("YES"), free, paid)
	}, guests)
}
