package vpc

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
)

// maxServicePermissions is how many allowed principals a service can have.
const maxServicePermissions = 200

// principalForm matches the ARN of an account's root, a user or a role. The principal need not exist, because the answer
// would reveal the identities of other accounts.
var principalForm = lazy.Regexp(`^arn:aws:iam::\d{12}:(root|(user|role)/[\w+=,.@/-]{1,576})$`)

func principalType(principal string) string {
	a, _ := arn.Parse(principal)
	switch kind, _ := a.Split(); {
	case principal == "*":
		return "All"
	case kind == model.IAMUser:
		return "User"
	case kind == model.IAMRole:
		return "Role"
	}
	return "Account"
}

// mayUseService reports whether the caller may see a service and create endpoints for it.
func mayUseService(c *action.Call, s *model.VPCEndpointService) bool {
	if s.Region != c.Region {
		return false
	}
	names := []string{"*", arn.Root(c.Account)}
	if i := callerIdentity(c); i != nil {
		names = append(names, i.ARN())
	}
	return s.Account == c.Account ||
		slices.ContainsFunc(s.Permissions, func(p model.ServicePermission) bool { return slices.Contains(names, p.Principal) })
}

// callerIdentity returns the role or the user that makes a call, or nil.
func callerIdentity(c *action.Call) *model.Identity {
	switch session := c.Identity.Session; {
	case session != nil && session.Role != "":
		return store.Identities.Get(c, session.Role)
	case c.Identity.IsRoot(), session != nil && session.Federated != "":
		return nil
	}
	return store.IdentitiesByName.First(c, store.IAMName(c.Account, model.IAMUser, c.Identity.User))
}

// OfferedService returns the PrivateLink service with a name, or nil if it does not exist or the caller may not use it.
func OfferedService(c *action.Call, name string) *model.VPCEndpointService {
	s := store.VPCEndpointServices.Get(c, name[strings.LastIndexByte(name, '.')+1:])
	if s == nil || s.ServiceName() != name || !mayUseService(c, s) {
		return nil
	}
	return s
}

// modifyServicePermissions does not affect the endpoints that exist, as on EC2.
func modifyServicePermissions(c *action.Call, in *gen.ModifyVpcEndpointServicePermissionsRequest,
) (*gen.ModifyVpcEndpointServicePermissionsResult, error) {
	old, err := resource.EndpointServices.Require(c, *in.ServiceId)
	if err != nil {
		return nil, err
	}
	s := *old
	s.Permissions = slices.DeleteFunc(slices.Clone(s.Permissions), func(p model.ServicePermission) bool {
		return slices.Contains(in.RemoveAllowedPrincipals, p.Principal)
	})
	out := &gen.ModifyVpcEndpointServicePermissionsResult{ReturnValue: new(true), AddedPrincipals: []*gen.AddedPrincipal{}}
	for _, principal := range in.AddAllowedPrincipals {
		switch {
		case principal != "*" && !principalForm.MatchString(principal):
			return nil, apierr.New("InvalidPrincipal",
				"Invalid Principal: '%s'. Specify * or the ARN of an account's root, a user or a role.", apierr.Clip(principal))
		case slices.ContainsFunc(s.Permissions, func(p model.ServicePermission) bool { return p.Principal == principal }):
			continue
		case len(s.Permissions) == maxServicePermissions:
			return nil, apierr.New("ResourceLimitExceeded", "An endpoint service can have at most %d allowed principals.", maxServicePermissions)
		}
		p := model.ServicePermission{ID: ids.New(ids.ServicePermission), Principal: principal}
		s.Permissions = append(s.Permissions, p)
		out.AddedPrincipals = append(out.AddedPrincipals, &gen.AddedPrincipal{
			Principal: &p.Principal, PrincipalType: new(principalType(principal)), ServicePermissionId: &p.ID, ServiceId: &s.ID,
		})
	}
	slices.SortFunc(s.Permissions, func(x, y model.ServicePermission) int { return strings.Compare(x.ID, y.ID) })
	return out, store.VPCEndpointServices.Put(c.Tx, &s)
}

var permissionFilters = wire.FilterTable[model.ServicePermission]{
	Fields: resource.Fields[model.ServicePermission]{
		"principal":      func(p model.ServicePermission) []string { return resource.StringValue(p.Principal) },
		"principal-type": func(p model.ServicePermission) []string { return resource.StringValue(principalType(p.Principal)) },
	},
}

func describeServicePermissions(c *action.Call, in *gen.DescribeVpcEndpointServicePermissionsRequest,
) (*gen.DescribeVpcEndpointServicePermissionsResult, error) {
	match, err := permissionFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	scope := store.Key("DescribeVpcEndpointServicePermissions", c.Account, c.Region)
	page, err := wire.PageLimits{Min: 1, Max: 1000}.Page(scope, 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	s, err := resource.EndpointServices.Require(c, *in.ServiceId)
	if err != nil {
		return nil, err
	}
	rows, next := wire.Take(page, slices.Values(s.Permissions), func(p model.ServicePermission) string { return p.ID }, match)
	to := func(p model.ServicePermission) *gen.AllowedPrincipal {
		return &gen.AllowedPrincipal{
			Principal: &p.Principal, PrincipalType: new(principalType(p.Principal)), ServicePermissionId: &p.ID, ServiceId: &s.ID, Tags: []*gen.Tag{},
		}
	}
	return &gen.DescribeVpcEndpointServicePermissionsResult{AllowedPrincipals: kit.Map(rows, to), NextToken: next}, nil
}
