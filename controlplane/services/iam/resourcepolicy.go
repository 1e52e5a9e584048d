package iam

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// withResourcePolicy adds a resource's policy, if it has one. In the owner's account, either that policy or the caller's
// policies must allow a request. From another account, both must.
func withResourcePolicy(r store.Reader, p *policy.Policies, about wire.Resource) (*policy.Policies, error) {
	if about.Policy == "" {
		return p, nil
	}
	holder := about.ARN
	if strings.HasPrefix(holder, model.BucketARN("")) { // an object has its bucket's policy
		holder, _, _ = strings.Cut(holder, "/")
	}
	own, err := stored.read(policy.Resource, "of "+holder, ShowPolicy(r, policy.Resource, about.Policy))
	if err != nil {
		return nil, err
	}
	out := p.Under(own)
	out.Required = false
	return out, nil
}

// limitsRoot reports whether a request of an account's root must be evaluated. The owner's root can always read, replace
// and delete a resource policy, so that a mistake in it cannot lock the account out. The policy of a topic or
// queue is one of its attributes.
func limitsRoot(c *action.Call, about wire.Resource) bool {
	if about.Owner == c.Identity.Account {
		return about.Policy != "" && !strings.HasSuffix(about.Action, "Policy") &&
			!strings.HasSuffix(about.Action, "TopicAttributes") && !strings.HasSuffix(about.Action, "QueueAttributes")
	}
	return about.Owner != ""
}

// IsResourcePolicy reports whether a stored text is a policy. Earlier releases stored any JSON for some resources.
func IsResourcePolicy(document string) bool {
	_, err := stored.read(policy.Resource, "", document)
	return err == nil
}
