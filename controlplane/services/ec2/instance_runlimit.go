package ec2

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
)

// checkRunLimitTags validates the tags that make a new instance expire or stop when idle.
func checkRunLimitTags(c *action.Call, tags model.Tags) error {
	if err := checkReplicationTag(c, tags); err != nil {
		return err
	}
	switch l, err := runlimit.FromTags(tags); {
	case err != nil || l == runlimit.Limits{}:
		return err
	case !c.Knows(schema.RunLimits):
		return store.ErrUpgrading
	case l.Expired(c.Now()):
		return invalidTag(model.TagExpiresAt, tags[model.TagExpiresAt],
			"Expecting a time in the future. It is now "+c.Now().UTC().Format(time.RFC3339)+".")
	}
	return nil
}

// checkNewRunLimits validates the next tags of a resource of any type. A limit stops or terminates an instance, so the
// caller needs the permission for that too.
func (a *API) checkNewRunLimits(c *action.Call, id string, tags model.Tags) error {
	i := store.Instances.Get(c, id)
	if i == nil {
		return nil
	}
	changed := model.Tags{}
	for key, value := range tags {
		if value != i.Tags[key] {
			changed[key] = value
		}
	}
	added, _ := runlimit.FromTags(changed)
	if added.Terminate { // an expiry time that has passed would terminate the instance at once
		changed[model.TagExpiresAt] = tags[model.TagExpiresAt]
	}
	if err := checkRunLimitTags(c, changed); err != nil {
		return err
	}
	next, _ := runlimit.FromTags(tags)
	if added.Terminate || (added.Expires() && next.Terminate) {
		if err := a.env.Check(c, "ec2:TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: []string{id}}); err != nil {
			return err
		}
	}
	if added.IdleStop > 0 || added.Expires() { // also with terminate, because that tag can be deleted
		return a.env.Check(c, "ec2:StopInstances", &gen.StopInstancesRequest{InstanceIds: []string{id}})
	}
	return nil
}

// checkNotExpired refuses to start an instance whose expiry time has passed.
func checkNotExpired(c *action.Call, i *model.Instance) error {
	if l, _ := runlimit.FromTags(i.Tags); l.Expired(c.Now()) && c.Knows(schema.RunLimits) {
		return apierr.New("IncorrectInstanceState", "The instance '%s' expired at %s. Change or delete its tag %s, and start it again.",
			i.ID, l.ExpiresAt.Format(time.RFC3339), model.TagExpiresAt)
	}
	return nil
}

// runLimitAttributes returns those of the operator's limits on the account that a request names. An attribute has no value
// if there is no limit.
func runLimitAttributes(c *action.Call, names []string) (out []*gen.AccountAttribute) {
	add := func(name string, d time.Duration) {
		values := []*gen.AccountAttributeValue{}
		if d > 0 {
			values = append(values, &gen.AccountAttributeValue{AttributeValue: new(units.FormatDuration(d))})
		}
		if slices.Contains(names, name) {
			out = append(out, &gen.AccountAttribute{AttributeName: &name, AttributeValues: values})
		}
	}
	l := runlimit.OfAccount(c, c.Account)
	add(model.TagMaxRunTime, l.MaxRunTime)
	add(model.TagIdleStop, l.IdleStop)
	return out
}
