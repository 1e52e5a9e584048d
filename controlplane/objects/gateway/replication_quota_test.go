package gateway

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestReplicasWaitForTheStorageQuota(t *testing.T) {
	c := newCloud(t).withReplicator()
	setQuota := func(gib int) {
		c.api.Update(func(tx *store.Tx) error {
			return quota.Grant(tx, servicetest.Account, servicetest.Region, &quota.Quota{Name: "bucket-storage"}, gib)
		})
	}
	c.ok("PUT /data?replication", replication(replicateTo("copy", "<Filter/>")))
	version := c.ok("PUT /data/a", "content").version()

	// The quota counts GiB, so lowering it is faster than filling it.
	setQuota(0)
	c.replicate(1)
	c.replicate(1)
	c.fails("NoSuchKey", "GET /copy/a", "")
	for _, want := range []string{"arn:aws:s3:::data", `"a" to copy`, "bucket-storage"} {
		if got := c.s3Findings(); !strings.Contains(got, want) {
			t.Errorf("the findings are %s, want %s", got, want)
		}
	}

	setQuota(1)
	c.replicate(0)
	c.has("/copy/a?versionId="+version, "content")
	c.equal(c.s3Findings(), "[]")
}
