package ec2

import (
	"iter"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInstanceProfiles(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "AssociateIamInstanceProfile", Resource: "instance", Mutates: true}, associateProfile)
	wire.Handle(r, wire.Spec{Name: "ReplaceIamInstanceProfileAssociation", Resource: "instance", Mutates: true}, replaceProfile)
	wire.Handle(r, wire.Spec{Name: "DisassociateIamInstanceProfile", Resource: "instance", Mutates: true}, disassociateProfile)
	wire.Handle(r, wire.Spec{Name: "DescribeIamInstanceProfileAssociations"}, describeProfiles)
}

// askedProfile returns the instance profile that a request names, or nil if it names none. The profile must have a
// role, because the guest would otherwise get no credentials.
func askedProfile(r store.Reader, account string, spec *gen.IamInstanceProfileSpecification) (*model.InstanceProfile, error) {
	if spec == nil || (ptr.Val(spec.Name) == "" && ptr.Val(spec.Arn) == "") {
		return nil, nil
	}
	name, arn := ptr.Val(spec.Name), ptr.Val(spec.Arn)
	if name != "" && arn != "" && !strings.HasSuffix(arn, "/"+name) {
		return nil, apierr.New("InvalidParameterCombination",
			"The parameters 'iamInstanceProfile.name' and 'iamInstanceProfile.arn' name different instance profiles.")
	}
	if arn != "" {
		name = arn[strings.LastIndexByte(arn, '/')+1:]
	}
	p := store.InstanceProfilesByName.First(r, store.IAMName(account, "instance-profile", name))
	switch {
	case arn != "" && (p == nil || p.ARN() != arn):
		return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter iamInstanceProfile.arn is invalid. Invalid IAM Instance Profile ARN", apierr.Clip(arn))
	case p == nil:
		return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter iamInstanceProfile.name is invalid. Invalid IAM Instance Profile name", apierr.Clip(name))
	case p.Role == "":
		return nil, apierr.New("InvalidParameterValue", "IAM Instance Profile \"%s\" has no associated IAM Roles", p.ARN())
	}
	return p, nil
}

// withProfile returns a new association of an instance with a profile.
func withProfile(c *action.Call, p *model.InstanceProfile) model.ProfileAssociation {
	if p == nil {
		return model.ProfileAssociation{}
	}
	return model.ProfileAssociation{ID: ids.New(ids.ProfileAssoc), Profile: p.ID, ARN: p.ARN(), Since: c.Now()}
}

// changeProfile gives an instance another association.
func changeProfile(c *action.Call, i *instanceRow, spec *gen.IamInstanceProfileSpecification) (*gen.IamInstanceProfileAssociation, error) {
	p, err := askedProfile(c, c.Account, spec)
	if err != nil {
		return nil, err
	}
	if p == nil {
		return nil, resource.MissingParameter("IamInstanceProfile")
	}
	row := *i.Instance
	row.Profile = withProfile(c, p)
	return toProfileAssociation(&row, gen.IamInstanceProfileAssociationStateAssociating), store.Instances.Put(c.Tx, &row)
}

func associateProfile(c *action.Call, in *gen.AssociateIamInstanceProfileRequest) (*gen.AssociateIamInstanceProfileResult, error) {
	i, err := getInstance(c, in.InstanceId)
	switch {
	case err != nil:
		return nil, err
	case i.Effective() == model.WantTerminated:
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is not in a valid state to be associated with an instance profile.", i.ID)
	case i.Profile.ID != "":
		return nil, apierr.New("IncorrectState", "There is an existing association for instance %s", i.ID)
	}
	out, err := changeProfile(c, i, in.IamInstanceProfile)
	return &gen.AssociateIamInstanceProfileResult{IamInstanceProfileAssociation: out}, err
}

func replaceProfile(c *action.Call, in *gen.ReplaceIamInstanceProfileAssociationRequest) (*gen.ReplaceIamInstanceProfileAssociationResult, error) {
	i, err := profileListing.One(c, ptr.Val(in.AssociationId))
	if err != nil {
		return nil, err
	}
	out, err := changeProfile(c, i, in.IamInstanceProfile)
	return &gen.ReplaceIamInstanceProfileAssociationResult{IamInstanceProfileAssociation: out}, err
}

func disassociateProfile(c *action.Call, in *gen.DisassociateIamInstanceProfileRequest) (*gen.DisassociateIamInstanceProfileResult, error) {
	i, err := profileListing.One(c, ptr.Val(in.AssociationId))
	if err != nil {
		return nil, err
	}
	out := toProfileAssociation(i.Instance, gen.IamInstanceProfileAssociationStateDisassociating)
	row := *i.Instance
	row.Profile = model.ProfileAssociation{}
	return &gen.DisassociateIamInstanceProfileResult{IamInstanceProfileAssociation: out}, store.Instances.Put(c.Tx, &row)
}

// profileListing has the instances with a profile, by their associations.
var profileListing = &resource.Listing[*instanceRow]{
	Action: "DescribeIamInstanceProfileAssociations",
	Kind:   resource.ProfileAssociationKind,
	Rows: func(c *action.Call) iter.Seq[*instanceRow] {
		return func(yield func(*instanceRow) bool) {
			for i := range store.InstancesByProfile.Prefix(c, store.Key(c.Account, c.Region, "")) {
				if row := newInstanceRow(c, i); row.state != model.StateTerminated && !yield(row) {
					return
				}
			}
		}
	},
	Get: func(c *action.Call, id string) (*instanceRow, bool) {
		i := store.InstancesByProfile.First(c, store.Key(c.Account, c.Region, id))
		if i == nil {
			return nil, false
		}
		row := newInstanceRow(c, i)
		return row, row.state != model.StateTerminated
	},
	ID: func(i *instanceRow) string { return i.Profile.ID },
	Filters: wire.FilterTable[*instanceRow]{Fields: map[string]func(*instanceRow) []string{
		"instance-id": func(i *instanceRow) []string { return resource.StringValue(i.ID) },
		"state":       resource.ConstantValue[*instanceRow](gen.IamInstanceProfileAssociationStateAssociated),
	}},
	Limits: wire.PageLimits{Min: 5, Max: 1000},
}

func describeProfiles(c *action.Call, in *gen.DescribeIamInstanceProfileAssociationsRequest) (*gen.DescribeIamInstanceProfileAssociationsResult, error) {
	rows, next, err := profileListing.Page(c, in.AssociationIds, in.Filters, in.MaxResults, in.NextToken)
	to := func(i *instanceRow) *gen.IamInstanceProfileAssociation {
		return toProfileAssociation(i.Instance, gen.IamInstanceProfileAssociationStateAssociated)
	}
	return &gen.DescribeIamInstanceProfileAssociationsResult{NextToken: next, IamInstanceProfileAssociations: kit.Map(rows, to)}, err
}

func toProfileAssociation(i *model.Instance, state string) *gen.IamInstanceProfileAssociation {
	return &gen.IamInstanceProfileAssociation{AssociationId: &i.Profile.ID, InstanceId: &i.ID, IamInstanceProfile: toProfile(i), State: &state, Timestamp: &i.Profile.Since}
}

// toProfile describes the instance's profile, or returns nil if it has none.
func toProfile(i *model.Instance) *gen.IamInstanceProfile {
	if i.Profile.ID == "" {
		return nil
	}
	return &gen.IamInstanceProfile{Arn: &i.Profile.ARN, Id: &i.Profile.Profile}
}
