package services

import (
	"context"
	"encoding/json"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/awsbackup"
	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/services/fis"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/selector"
	"github.com/micacloud/mica/controlplane/services/ssm/nodes"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// selectorKind is a kind of work whose selector can be previewed.
type selectorKind struct {
	// needs has the permissions to list the resources that a preview can name.
	needs    []string
	evaluate func(*kit.Env, *action.Call, json.RawMessage) (selector.Selection, error)
}

var selectorKinds = map[string]selectorKind{
	"backup":           {[]string{"ec2:DescribeInstances", "ec2:DescribeVolumes", "elasticfilesystem:DescribeFileSystems"}, awsbackup.Select},
	"lifecycle-policy": {[]string{"ec2:DescribeInstances", "ec2:DescribeVolumes"}, dlm.Select},
	"command":          {[]string{"ec2:DescribeInstances"}, nodes.SelectForCommand},
	"window-command":   {[]string{"ec2:DescribeInstances"}, nodes.SelectForWindowCommand},
	"automation":       {[]string{"ec2:DescribeInstances"}, nodes.SelectForAutomation},
	"experiment":       {nil, fis.Select}, // it calls EC2's Describe actions as the user
}

// Selectors previews selectors.
type Selectors struct {
	Env *kit.Env
}

// Preview returns what a selector matches in a user's account and region.
func (s Selectors) Preview(ctx context.Context, v store.View, who action.Identity, q selector.Query) (selector.Preview, error) {
	kind, ok := selectorKinds[q.Kind]
	if !ok {
		return selector.Preview{}, selector.Invalid("%q is not a kind of selector.", apierr.Clip(q.Kind))
	}
	if len(q.Tags) > selector.MaxTags {
		return selector.Preview{}, selector.Invalid("A preview can have at most %d tags.", selector.MaxTags)
	}

	c := &action.Call{Tx: v.ReadOnly(), Context: ctx, Account: who.Account, Region: who.Region, Actor: who.ARN(), Identity: who}
	for _, permission := range kind.needs {
		if err := s.Env.Require(c, wire.Resource{ARN: "*", Action: permission}); err != nil {
			return selector.Preview{}, err
		}
	}

	selection, err := kind.evaluate(s.Env, c, q.Selector)
	if err != nil {
		return selector.Preview{}, err
	}
	return selection.Preview(q.Tags), nil
}
