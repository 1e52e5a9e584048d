package autoscaling

import (
	"cmp"
	"encoding/json"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerConfigurations(r *registry) {
	create := writes("CreateLaunchConfiguration", configurationResource)
	create.Partial = "no InstanceId or ClassicLink"
	wire.Handle(r, create, createConfiguration)
	wire.Handle(r, reads("DescribeLaunchConfigurations", configurationResource), describeConfigurations)
	wire.Handle(r, writes("DeleteLaunchConfiguration", configurationResource), deleteConfiguration)
}

func configurationNamed(r store.Reader, of model.Owned, name string) *model.LaunchConfiguration {
	return store.LaunchConfigurationsByName.First(r, store.Key(of.Account, of.Region, name))
}

func createConfiguration(c *action.Call, in *autoscaling.CreateLaunchConfigurationType) (*autoscaling.CreateLaunchConfigurationResult, error) {
	switch {
	case configurationNamed(c, c.Owner(), *in.LaunchConfigurationName) != nil:
		return nil, apierr.New("AlreadyExists", "Launch Configuration by this name already exists - A launch configuration already exists with the name %s", apierr.Clip(*in.LaunchConfigurationName))
	case store.LaunchConfigurationsByName.Count(c, store.Key(c.Account, c.Region, "")) >= maxConfigurations:
		return nil, apierr.New("LimitExceeded", "The account already has %d launch configurations, the maximum allowed.", maxConfigurations)
	case in.InstanceId != nil:
		return nil, invalid("Creating a launch configuration from an instance is not supported. " +
			"Use GetLaunchTemplateData to create a launch template instead.")
	case ptr.Val(in.SpotPrice) != "" && !c.Knows(schema.Spot):
		return nil, store.ErrUpgrading
	case ptr.Val(in.ImageId) == "" || ptr.Val(in.InstanceType) == "":
		return nil, invalid("Valid requests must contain either the InstanceID parameter or both the ImageId and InstanceType parameters.")
	}
	l := &model.LaunchConfiguration{ID: ids.UUID(), Owned: c.Owner(), Name: *in.LaunchConfigurationName, Created: c.Now()}
	var err error
	if l.Parameters, err = json.Marshal(in); err != nil {
		return nil, err
	}
	return &autoscaling.CreateLaunchConfigurationResult{}, store.LaunchConfigurations.Put(c.Tx, l)
}

func describeConfigurations(c *action.Call, in *autoscaling.LaunchConfigurationNamesType) (*autoscaling.LaunchConfigurationsType, error) {
	all := store.LaunchConfigurationsByName.Prefix(c, store.Key(c.Account, c.Region, ""))
	rows, next, err := kit.Page(c, pager, in.MaxRecords, in.NextToken, kit.Listing[*model.LaunchConfiguration]{
		Name: "DescribeLaunchConfigurations", Rows: all, Key: func(l *model.LaunchConfiguration) string { return l.Name },
		Match: func(l *model.LaunchConfiguration) bool { return wanted(in.LaunchConfigurationNames, l.Name) },
	})
	if err != nil {
		return nil, err
	}
	out := &autoscaling.LaunchConfigurationsType{LaunchConfigurations: []*autoscaling.LaunchConfiguration{}, NextToken: next}
	for _, l := range rows {
		var stored autoscaling.CreateLaunchConfigurationType
		if err := json.Unmarshal(l.Parameters, &stored); err != nil {
			return nil, err
		}
		out.LaunchConfigurations = append(out.LaunchConfigurations, toConfiguration(l, &stored))
	}
	return out, nil
}

// toConfiguration shows a launch configuration. As at AWS, some members that the request left out are shown as empty.
func toConfiguration(l *model.LaunchConfiguration, in *autoscaling.CreateLaunchConfigurationType) *autoscaling.LaunchConfiguration {
	return &autoscaling.LaunchConfiguration{
		LaunchConfigurationName: &l.Name, LaunchConfigurationARN: new(configurationARN(l)), CreatedTime: &l.Created,
		ImageId: in.ImageId, InstanceType: in.InstanceType, IamInstanceProfile: in.IamInstanceProfile, MetadataOptions: in.MetadataOptions,
		AssociatePublicIpAddress: in.AssociatePublicIpAddress, PlacementTenancy: in.PlacementTenancy, EbsOptimized: new(ptr.Val(in.EbsOptimized)),
		KeyName: new(ptr.Val(in.KeyName)), UserData: new(ptr.Val(in.UserData)), SpotPrice: in.SpotPrice,
		KernelId: new(ptr.Val(in.KernelId)), RamdiskId: new(ptr.Val(in.RamdiskId)),
		SecurityGroups: append([]string{}, in.SecurityGroups...), ClassicLinkVPCSecurityGroups: []string{},
		BlockDeviceMappings: append([]*autoscaling.BlockDeviceMapping{}, in.BlockDeviceMappings...),
		InstanceMonitoring:  cmp.Or(in.InstanceMonitoring, &autoscaling.InstanceMonitoring{Enabled: new(true)}),
	}
}

func deleteConfiguration(c *action.Call, in *autoscaling.LaunchConfigurationNameType) (*autoscaling.DeleteLaunchConfigurationResult, error) {
	l := configurationNamed(c, c.Owner(), *in.LaunchConfigurationName)
	if l == nil {
		return nil, invalid("Launch configuration name not found - Launch configuration %s not found", apierr.Clip(*in.LaunchConfigurationName))
	}
	for g := range ownGroups(c) {
		if g.Launch.Configuration == l.Name {
			return nil, apierr.New("ResourceInUse", "Cannot delete launch configuration %s because it is attached to AutoScalingGroup %s", l.Name, g.Name)
		}
	}
	return &autoscaling.DeleteLaunchConfigurationResult{}, store.LaunchConfigurations.Delete(c.Tx, l.ID)
}
