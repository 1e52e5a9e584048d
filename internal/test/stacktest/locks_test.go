package stacktest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

var inRegion = Map{"CreateBucketConfiguration": Map{"LocationConstraint": Region}}

func TestAResetKnowsOfLockedBuckets(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		account := c.Identity.Account
		c.Do("s3:CreateBucket", inRegion.With(Map{"Bucket": "notes"}))
		require.NoError(t, accounts.CheckNoLocks(c.DB.Stale(), account))

		c.Do("s3:CreateBucket", inRegion.With(Map{"Bucket": "thesis", "ObjectLockEnabledForBucket": true}))
		if err := accounts.CheckNoLocks(c.DB.Stale(), account); !strings.Contains(fmt.Sprint(err), "in the bucket thesis,") {
			t.Errorf("got %v", err)
		}
		counts := accounts.Inventory(c.DB.Stale(), account).Resources
		if !slices.ContainsFunc(counts, func(n accounts.Count) bool { return n.Count == 1 && strings.Contains(n.Kind, "Object Lock") }) {
			t.Errorf("the preview mentions no lock: %v", counts)
		}
	})
}

func TestServicesCannotUseTheBucketOfASuspendedAccount(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.PutObject("templates", "t.json", "{}")
		c.Write(func(tx *store.Tx) error { return accounts.Suspend(tx, c.Identity.Account, "") })

		b := c.Env().Bucket(c.DB.Stale(), "templates")
		_, readErr := b.Get(t.Context(), "t.json", "")
		writeErr := b.Put(t.Context(), "u.json", nil, strings.NewReader("{}"), 2)
		if !apierr.Is(readErr, "AllAccessDisabled") || !apierr.Is(writeErr, "AllAccessDisabled") {
			t.Errorf("reading gives %v, and writing %v", readErr, writeErr)
		}
	})
}
