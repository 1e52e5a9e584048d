package vpc

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// These are the actions of VPC Block Public Access. Package dispatch enforces the settings.

const exclusionType = "vpc-block-public-access-exclusion"

func (a *API) registerPublicAccess(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeVpcBlockPublicAccessOptions"}, a.describePublicAccessOptions)
	wire.Handle(r, wire.Spec{Name: "ModifyVpcBlockPublicAccessOptions", Resource: "account", Mutates: true}, a.modifyPublicAccessOptions)
	wire.Handle(r, wire.Spec{Name: "CreateVpcBlockPublicAccessExclusion", Resource: "+vpc-block-public-access-exclusion vpc subnet", Mutates: true}, a.createExclusion)
	wire.Check(r, "CreateVpcBlockPublicAccessExclusion", checkCreateExclusion)
	wire.Handle(r, wire.Spec{Name: "DescribeVpcBlockPublicAccessExclusions"}, a.describeExclusions)
	wire.Handle(r, wire.Spec{Name: "ModifyVpcBlockPublicAccessExclusion", Resource: "vpc-block-public-access-exclusion", Mutates: true}, a.modifyExclusion)
	wire.Handle(r, wire.Spec{Name: "DeleteVpcBlockPublicAccessExclusion", Resource: "vpc-block-public-access-exclusion", Mutates: true}, a.deleteExclusion)
}

func (a *API) describePublicAccessOptions(
	c *action.Call, _ *gen.DescribeVpcBlockPublicAccessOptionsRequest,
) (*gen.DescribeVpcBlockPublicAccessOptionsResult, error) {
	o := store.PublicAccessOptions.Get(c, store.Key(c.Account, c.Region))
	if o == nil {
		o = &model.PublicAccessOptions{Owned: c.Owner(), Mode: model.BlockOff}
	}
	return &gen.DescribeVpcBlockPublicAccessOptionsResult{VpcBlockPublicAccessOptions: toPublicAccessOptions(o)}, nil
}

func (a *API) modifyPublicAccessOptions(
	c *action.Call, in *gen.ModifyVpcBlockPublicAccessOptionsRequest,
) (*gen.ModifyVpcBlockPublicAccessOptionsResult, error) {
	o := &model.PublicAccessOptions{
		ID: store.Key(c.Account, c.Region), Owned: c.Owner(), Mode: model.BlockMode(*in.InternetGatewayBlockMode), Updated: c.Now(),
	}
	out := &gen.ModifyVpcBlockPublicAccessOptionsResult{VpcBlockPublicAccessOptions: toPublicAccessOptions(o)}
	return out, store.PublicAccessOptions.Put(c.Tx, o)
}

func toPublicAccessOptions(o *model.PublicAccessOptions) *gen.VpcBlockPublicAccessOptions {
	state := "update-complete"
	if o.Updated.IsZero() {
		state = "default-state"
	}
	return &gen.VpcBlockPublicAccessOptions{
		AwsAccountId: &o.Account, AwsRegion: &o.Region, State: &state, InternetGatewayBlockMode: new(string(o.Mode)),
		LastUpdateTimestamp: resource.NonZeroTime(o.Updated), ManagedBy: new("account"), ExclusionsAllowed: new("allowed"),
	}
}

// toBlockStates shows the mode of a VPC, or of a subnet and its VPC, after their exclusions.
func toBlockStates(r store.Reader, owner model.Owned, resources ...string) *gen.BlockPublicAccessStates {
	return &gen.BlockPublicAccessStates{InternetGatewayBlockMode: new(string(store.BlockModeOf(r, owner, resources...)))}
}

func checkCreateExclusion(in *gen.CreateVpcBlockPublicAccessExclusionRequest) error {
	switch {
	case in.VpcId == nil && in.SubnetId == nil:
		return resource.MissingParameter("VpcId or SubnetId")
	case in.VpcId != nil && in.SubnetId != nil:
		return apierr.New("InvalidParameterCombination", "Specify either VpcId or SubnetId, not both.")
	}
	return resource.CheckTagSpecs(in.TagSpecifications, exclusionType)
}

func (a *API) createExclusion(
	c *action.Call, in *gen.CreateVpcBlockPublicAccessExclusionRequest,
) (*gen.CreateVpcBlockPublicAccessExclusionResult, error) {
	err := checkCreateExclusion(in)
	if err != nil {
		return nil, err
	}
	excluded := *cmp.Or(in.VpcId, in.SubnetId)
	if in.VpcId != nil {
		_, err = resource.VPCs.Require(c, excluded)
	} else {
		_, err = resource.Subnets.Require(c, excluded)
	}
	if err != nil {
		return nil, err
	}
	if old := store.PublicAccessExclusionsByResource.First(c, excluded); old != nil {
		return nil, apierr.New("InvalidParameterValue", "%s already has the exclusion %s. Modify that exclusion instead.", excluded, old.ID)
	}
	if err := a.cloud.CheckQuota(c, quotaExclusions, resource.PublicAccessExclusions.Count(c), 1); err != nil {
		return nil, err
	}
	e := &model.PublicAccessExclusion{
		ID: ids.New(ids.PublicExclusion), Owned: c.Owner(), Resource: excluded, Mode: *in.InternetGatewayExclusionMode, Created: c.Now(),
		Tags: resource.NewTags(in.TagSpecifications, exclusionType),
	}
	out := &gen.CreateVpcBlockPublicAccessExclusionResult{VpcBlockPublicAccessExclusion: toExclusion(e)}
	return out, store.PublicAccessExclusions.Put(c.Tx, e)
}

var exclusionListing = resource.PublicAccessExclusions.Listing("DescribeVpcBlockPublicAccessExclusions", wire.PageLimits{Min: 5, Max: 1000},
	resource.Fields[*model.PublicAccessExclusion]{
		"internet-gateway-exclusion-mode": func(e *model.PublicAccessExclusion) []string { return resource.StringValue(e.Mode) },
		"resource-arn":                    func(e *model.PublicAccessExclusion) []string { return resource.StringValue(excludedARN(e)) },
		"state":                           func(e *model.PublicAccessExclusion) []string { return resource.StringValue(exclusionState(e)) },
	})

func (a *API) describeExclusions(
	c *action.Call, in *gen.DescribeVpcBlockPublicAccessExclusionsRequest,
) (*gen.DescribeVpcBlockPublicAccessExclusionsResult, error) {
	listing := exclusionListing.WithDeleted(c, resource.Deleted[*model.PublicAccessExclusion]{
		Row: resource.PublicAccessExclusions.DeletedRow, Filter: "state", State: exclusionDeleted,
	})
	to := func(row *model.PublicAccessExclusion) *gen.VpcBlockPublicAccessExclusion {
		out := toExclusion(row)
		if resource.PublicAccessExclusions.IsDeleted(c, row) {
			out.State, out.DeletionTimestamp = new(exclusionDeleted), &store.DeletedResources.Get(c, row.ID).Deleted
		}
		return out
	}

	rows, next, err := listing.Page(c, in.ExclusionIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeVpcBlockPublicAccessExclusionsResult{VpcBlockPublicAccessExclusions: kit.Map(rows, to), NextToken: next}, err
}

func excludedARN(e *model.PublicAccessExclusion) string {
	if ids.Valid(ids.VPC, e.Resource) {
		return e.ARNOf("ec2", "vpc/"+e.Resource)
	}
	return e.ARNOf("ec2", "subnet/"+e.Resource)
}

const exclusionDeleted = "delete-complete"

func exclusionState(e *model.PublicAccessExclusion) string {
	if e.Updated.IsZero() {
		return "create-complete"
	}
	return "update-complete"
}

func toExclusion(e *model.PublicAccessExclusion) *gen.VpcBlockPublicAccessExclusion {
	return &gen.VpcBlockPublicAccessExclusion{
		ExclusionId: &e.ID, InternetGatewayExclusionMode: &e.Mode, ResourceArn: new(excludedARN(e)), State: new(exclusionState(e)),
		CreationTimestamp: &e.Created, LastUpdateTimestamp: cmp.Or(resource.NonZeroTime(e.Updated), &e.Created), Tags: resource.TagsOrEmpty(e.Tags),
	}
}

func (a *API) modifyExclusion(
	c *action.Call, in *gen.ModifyVpcBlockPublicAccessExclusionRequest,
) (*gen.ModifyVpcBlockPublicAccessExclusionResult, error) {
	e, err := resource.PublicAccessExclusions.Require(c, *in.ExclusionId)
	if err != nil {
		return nil, err
	}
	next := *e
	next.Mode, next.Updated = *in.InternetGatewayExclusionMode, c.Now()
	out := &gen.ModifyVpcBlockPublicAccessExclusionResult{VpcBlockPublicAccessExclusion: toExclusion(&next)}
	return out, store.PublicAccessExclusions.Put(c.Tx, &next)
}

func (a *API) deleteExclusion(
	c *action.Call, in *gen.DeleteVpcBlockPublicAccessExclusionRequest,
) (*gen.DeleteVpcBlockPublicAccessExclusionResult, error) {
	e, err := resource.PublicAccessExclusions.Require(c, *in.ExclusionId)
	if err != nil {
		return nil, err
	}
	deleted := toExclusion(e)
	deleted.State, deleted.DeletionTimestamp = new(exclusionDeleted), new(c.Now())
	out := &gen.DeleteVpcBlockPublicAccessExclusionResult{VpcBlockPublicAccessExclusion: deleted}
	return out, resource.PublicAccessExclusions.Delete(c, e)
}

// deleteExclusionOf deletes the exclusion of a VPC or a subnet, if it has one.
func deleteExclusionOf(c *action.Call, id string) error {
	if e := store.PublicAccessExclusionsByResource.First(c, id); e != nil {
		return resource.PublicAccessExclusions.Delete(c, e)
	}
	return nil
}
