package gateway

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func TestBucketsAreMeasuredForTheLedger(t *testing.T) {
	c := newCloud(t)
	wantSize := func(want int64) {
		t.Helper()
		c.runLoop("bucket-size", 0)
		if got := ptr.Val(store.BucketSizes.Get(c.api.DB.Stale(), "data")).Bytes; got != want {
			t.Errorf("the bucket has %d bytes, want %d", got, want)
		}
	}
	c.ok("PUT /data/a", strings.Repeat("x", 10_000))
	wantSize(10_000)
	c.ok("DELETE /data/a", "")
	c.ok("DELETE /data", "")
	wantSize(0)
}
