package imagebuilder

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (s *service) createInfrastructure(
	c *action.Call, in *api.CreateInfrastructureConfigurationRequest,
) (*api.CreateInfrastructureConfigurationResponse, error) {
	r, err := s.draft(c, infrastructures, *in.Name, nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	return &api.CreateInfrastructureConfigurationResponse{InfrastructureConfigurationArn: &r.ID}, s.saveInfrastructure(c, r, in)
}

func (s *service) updateInfrastructure(
	c *action.Call, in *api.UpdateInfrastructureConfigurationRequest,
) (*api.UpdateInfrastructureConfigurationResponse, error) {
	r, err := infrastructures.find(c, *in.InfrastructureConfigurationArn)
	if err != nil {
		return nil, err
	}
	return &api.UpdateInfrastructureConfigurationResponse{InfrastructureConfigurationArn: &r.ID}, s.saveInfrastructure(c, r, in)
}

func profileOf(c *action.Call, in *api.InfrastructureConfiguration) *model.InstanceProfile {
	return store.InstanceProfilesByName.First(c, store.IAMName(c.Account, "instance-profile", *in.InstanceProfileName))
}

func (s *service) saveInfrastructure(c *action.Call, r *model.BuilderResource, request wire.Input) error {
	in := kit.Alike[api.InfrastructureConfiguration](request)
	in.TerminateInstanceOnFailure = cmp.Or(in.TerminateInstanceOnFailure, new(true))
	switch topic := ptr.Val(in.SnsTopicArn); {
	case profileOf(c, in) == nil:
		return invalid("There is no instance profile named '%s'.", apierr.Clip(*in.InstanceProfileName))
	case len(in.InstanceTypes) > 20:
		return invalid("A configuration can have at most 20 instance types.")
	case topic != "" && ptr.Val(store.Topics.Get(c, topic)).Owned != c.Owner():
		return invalid("This account has no topic '%.300s' in this region.", topic)
	}
	if err := s.checkInstanceSettings(c, in); err != nil {
		return err
	}
	if err := checkTags(in.ResourceTags); err != nil {
		return err
	}
	if err := save(c, r, in); err != nil {
		return err
	}
	return s.takeOverPipelines(c, r)
}

// checkInstanceSettings refuses the mistakes that would otherwise show only in the next build.
func (s *service) checkInstanceSettings(c *action.Call, in *api.InfrastructureConfiguration) (err error) {
	need := func(what, name string, exists bool) {
		if name != "" && !exists && err == nil {
			err = invalid("The %s '%s' does not exist in %s.", what, apierr.Clip(name), c.Region)
		}
	}
	for _, name := range in.InstanceTypes {
		need("instance type", name, s.env.Types.Weight(name, "vcpu") > 0)
	}
	for _, id := range in.SecurityGroupIds {
		need("security group", id, ptr.Val(store.SecurityGroups.Get(c, id)).Owned == c.Owner())
	}
	subnet, key := ptr.Val(in.SubnetId), ptr.Val(in.KeyPair)
	need("subnet", subnet, ptr.Val(store.Subnets.Get(c, subnet)).Owned == c.Owner())
	need("key pair", key, store.KeyPairsByName.Has(c, store.Key(c.Account, c.Region, key)))
	return err
}

func (s *service) createDistribution(
	c *action.Call, in *api.CreateDistributionConfigurationRequest,
) (*api.CreateDistributionConfigurationResponse, error) {
	r, err := s.draft(c, distributions, *in.Name, nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	return &api.CreateDistributionConfigurationResponse{DistributionConfigurationArn: &r.ID}, s.saveDistribution(c, r, in.Description, in.Distributions)
}

func (s *service) updateDistribution(
	c *action.Call, in *api.UpdateDistributionConfigurationRequest,
) (*api.UpdateDistributionConfigurationResponse, error) {
	r, err := distributions.find(c, *in.DistributionConfigurationArn)
	if err != nil {
		return nil, err
	}
	return &api.UpdateDistributionConfigurationResponse{DistributionConfigurationArn: &r.ID}, s.saveDistribution(c, r, in.Description, in.Distributions)
}

func (s *service) saveDistribution(c *action.Call, r *model.BuilderResource, description *string, list []*api.Distribution) error {
	var regions []string
	for _, d := range list {
		if !slices.Contains(s.regions, *d.Region) || slices.Contains(regions, *d.Region) {
			return invalid("Each distribution must have a different region of this cloud: %s.", strings.Join(s.regions, ", "))
		}
		if err := checkDistribution(c, d); err != nil {
			return err
		}
		regions = append(regions, *d.Region)
	}

	settings := value.Map{"Description": description, "Distributions": list, "Regions": regions, "TimeoutMinutes": imageLimit.Minutes()}
	if err := save(c, r, settings); err != nil {
		return err
	}
	return s.takeOverPipelines(c, r)
}

var (
	parameterName = regexp.MustCompile(`^([\w.-]+|(/[\w.-]+)+)$`)
	grantee       = regexp.MustCompile(`^(\d{12}|all|arn:aws:organizations::\d{12}:(organization|ou)/o-.+)$`)
)

// checkDistribution refuses mistakes that would otherwise fail a build in its last step.
func checkDistribution(c *action.Call, d *api.Distribution) error {
	ami := ptr.Val(d.AmiDistributionConfiguration)
	accounts := slices.Clone(ami.TargetAccountIds)
	for _, t := range d.LaunchTemplateConfigurations {
		if ptr.Val(store.LaunchTemplates.Get(c, *t.LaunchTemplateId)).Owned != (model.Owned{Account: c.Account, Region: *d.Region}) {
			return invalid("This account has no launch template '%s' in %s.", apierr.Clip(*t.LaunchTemplateId), *d.Region)
		}
		accounts = append(accounts, ptr.Val(t.AccountId))
	}
	for _, p := range d.SsmParameterConfigurations {
		if !parameterName.MatchString(*p.ParameterName) {
			return invalid("'%s' is not the name of a parameter, such as /images/base.", apierr.Clip(*p.ParameterName))
		}
		accounts = append(accounts, ptr.Val(p.AmiAccountId))
	}
	to := ptr.Val(ami.LaunchPermission)
	for _, name := range slices.Concat(to.UserIds, to.UserGroups, to.OrganizationArns, to.OrganizationalUnitArns) {
		if !grantee.MatchString(name) {
			return invalid("Cannot share with '%s'. Use an account ID, the group all, or the ARN of the organization or a unit.", apierr.Clip(name))
		}
	}

	switch {
	case slices.ContainsFunc(accounts, func(id string) bool { return id != "" && id != c.Account }):
		return invalid("An image cannot be copied into another account. Share it with launchPermission.")
	case ami.Name != nil && !buildDate.MatchString(*ami.Name):
		return invalid("The name of the AMI must contain {{ imagebuilder:buildDate }}, because each build needs a new name.")
	case len(d.SsmParameterConfigurations) > 100:
		return invalid("A distribution can have at most 100 parameters.")
	}
	return checkTags(ami.AmiTags)
}

// takeOverPipelines makes the pipelines that use a configuration act for the caller, who could otherwise borrow their permissions.
func (s *service) takeOverPipelines(c *action.Call, configuration *model.BuilderResource) (err error) {
	for _, p := range slices.Collect(store.BuilderResourcesByUse.All(c, configuration.ID)) {
		next := *p
		if next.ActsFor, err = s.delegate(c, kit.Unpack[api.ImagePipeline](p.Spec), p.ID); err != nil {
			return err
		}
		if err := store.BuilderResources.Put(c.Tx, &next); err != nil {
			return err
		}
	}
	return nil
}

func getInfrastructure(c *action.Call, in *api.GetInfrastructureConfigurationRequest) (*api.GetInfrastructureConfigurationResponse, error) {
	found, err := load[api.InfrastructureConfiguration](c, infrastructures, *in.InfrastructureConfigurationArn)
	return &api.GetInfrastructureConfigurationResponse{InfrastructureConfiguration: found}, err
}

func listInfrastructures(c *action.Call, in *api.ListInfrastructureConfigurationsRequest) (*api.ListInfrastructureConfigurationsResponse, error) {
	list, next, err := infrastructures.list(c, in, nil)
	return &api.ListInfrastructureConfigurationsResponse{
		InfrastructureConfigurationSummaryList: as[api.InfrastructureConfigurationSummary](list), NextToken: next,
	}, err
}

func deleteInfrastructure(c *action.Call, in *api.DeleteInfrastructureConfigurationRequest) (*api.DeleteInfrastructureConfigurationResponse, error) {
	return kit.Alike[api.DeleteInfrastructureConfigurationResponse](in), infrastructures.remove(c, *in.InfrastructureConfigurationArn)
}

func getDistribution(c *action.Call, in *api.GetDistributionConfigurationRequest) (*api.GetDistributionConfigurationResponse, error) {
	found, err := load[api.DistributionConfiguration](c, distributions, *in.DistributionConfigurationArn)
	return &api.GetDistributionConfigurationResponse{DistributionConfiguration: found}, err
}

func listDistributions(c *action.Call, in *api.ListDistributionConfigurationsRequest) (*api.ListDistributionConfigurationsResponse, error) {
	list, next, err := distributions.list(c, in, nil)
	return &api.ListDistributionConfigurationsResponse{
		DistributionConfigurationSummaryList: as[api.DistributionConfigurationSummary](list), NextToken: next,
	}, err
}

func deleteDistribution(c *action.Call, in *api.DeleteDistributionConfigurationRequest) (*api.DeleteDistributionConfigurationResponse, error) {
	return kit.Alike[api.DeleteDistributionConfigurationResponse](in), distributions.remove(c, *in.DistributionConfigurationArn)
}
