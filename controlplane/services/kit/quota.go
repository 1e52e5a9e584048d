package kit

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// CheckQuota returns an error if one more resource would exceed the caller's quota.
func CheckQuota(c *action.Call, limits quota.Limits, q *quota.Quota, have int) error {
	if limit := limits.Of(c, c.Account, c.Region, q); have >= limit {
		return apierr.New(q.Error, "You have reached the limit of %d %s in %s. Ask the operator to raise the quota %s.", limit, q.Noun, c.Region, q.Name)
	}
	return nil
}
