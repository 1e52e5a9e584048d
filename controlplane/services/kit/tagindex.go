package kit

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
)

// TagIndex lists a service's taggable resources, and changes their tags by ARN.
type TagIndex struct {
	// List adds each taggable resource of the call's account that is in the call's region or is global, with or without tags.
	List func(c *action.Call, all Tagged)
	// Tag and Untag change one resource that List has added. They must check the service's own permission, which
	// TagTarget.Run does. If they are nil, the service's actions TagResource and UntagResource get the ARN.
	Tag   func(t TagTarget, tags model.Tags) error
	Untag func(t TagTarget, keys []string) error
}

// Tagged has the tags of resources by ARN. The tags belong to the rows, so they must not be changed.
type Tagged map[string]model.Tags

// TagTarget is a resource whose tags a caller wants to change.
type TagTarget struct {
	Env  *Env
	Call *action.Call
	ARN  string
}

// Run authorizes and runs an action, such as "sns:TagResource", for the caller.
func (t TagTarget) Run(name string, in wire.Input) error {
	_, err := t.Env.Run(t.Call, name, in)
	return err
}

// Parsed returns the parts of the ARN.
func (t TagTarget) Parsed() arn.ARN {
	a, _ := arn.Parse(t.ARN)
	return a
}

// Tagged returns the caller's taggable resources in the given services, which have their names in ARNs. Without
// names, it covers all services.
func (e *Env) Tagged(c *action.Call, services ...string) Tagged {
	all := Tagged{}
	for _, s := range e.Services {
		if s.TagIndex.List != nil && (len(services) == 0 || slices.Contains(services, s.API.Policy)) {
			s.TagIndex.List(c, all)
		}
	}
	return all
}
