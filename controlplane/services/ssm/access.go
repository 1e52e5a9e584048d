package ssm

import (
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// parameter returns what policies see of a name, an ARN or a path. A version or label does not change the resource.
func parameter(c *action.Call, reference string) wire.Resource {
	name, _ := split(c, reference)
	if strings.HasPrefix(name+"/", publicRoot) {
		return wire.Resource{ARN: parameterARN("", c.Region, name)}
	}
	res := wire.Resource{ARN: parameterARN(c.Account, c.Region, name)}
	if p := find(c, name); p != nil && twin(c, p.Name) != nil { // the ARN is ambiguous, so tagsOf cannot answer
		res.Keys = map[string][]string{}
		for key, value := range p.Tags {
			res.Keys["aws:ResourceTag/"+key], res.Keys[tagKey+"/"+key] = []string{value}, []string{value}
		}
	}
	return res
}

const tagKey = "ssm:resourceTag"

// tagsOf implements kit.Service.Tags.
func tagsOf(c *action.Call, a arn.ARN) model.Tags {
	name, _ := split(c, a.String())
	if p := find(c, name); p != nil && twin(c, p.Name) == nil {
		return p.Tags
	}
	return nil
}

// resources returns the resources of a request.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	switch in := in.(type) {
	case *ssm.PutParameterRequest:
		return putResources(c, in)
	case *ssm.GetParametersByPathRequest: // as at AWS, only the path is authorized, not the parameters below it
		return []wire.Resource{parameter(c, *in.Path).With("ssm:Recursive", strconv.FormatBool(ptr.Val(in.Recursive)))}
	}
	return kit.Map(kit.Members(in, "Name", "Names", "ResourceId"), func(reference string) wire.Resource { return parameter(c, reference) })
}

func putResources(c *action.Call, in *ssm.PutParameterRequest) []wire.Resource {
	res := parameter(c, *in.Name)
	out := []wire.Resource{
		res.With("ssm:Overwrite", strconv.FormatBool(ptr.Val(in.Overwrite))).With("ssm:Policies", strconv.FormatBool(hasPolicies(in))),
	}
	if len(in.Tags) > 0 {
		res.Action = "ssm:AddTagsToResource"
		out = append(out, res)
	}
	name, _ := split(c, *in.Name)
	was, operation := "", "Encrypt"
	if p := find(c, name); p != nil {
		was = ptr.Val(store.ParameterVersions.Get(c, versionID(p, p.Newest))).Tier
	}
	if t, _ := tier(ptr.Val(in.Tier), was, len(ptr.Val(in.Value))); t == ssm.ParameterTierAdvanced {
		operation = "GenerateDataKey" // AWS uses a data key in this tier, and policies are written for that
	}
	return append(out, useKey(c, ptr.Val(in.KeyId), name, operation)...)
}
