package autoscaling

import (
	"encoding/json"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/internal/ptr"
)

func (a *API) registerConfigurations(r *registry) {
	create := writes("CreateLaunchConfiguration", configurationResource)
	create.Partial = "not from an instance, no Spot nor ClassicLink"
	wire.Handle(r, create, createConfiguration)
	wire.Handle(r, reads("DescribeLaunchConfigurations", configurationResource), describeConfigurations)
	wire.Handle(r, writes("DeleteLaunchConfiguration", configurationResource), deleteConfiguration)
}

func configurationNamed(r store.Reader, of model.Owned, name string) *model.LaunchConfiguration {
	return store.LaunchConfigurations.First(r, "name", store.Key(of.Account, of.Region, name))
}

func createConfiguration(c *action.Call, in *autoscaling.CreateLaunchConfigurationType) (*autoscaling.CreateLaunchConfigurationResult, error) {
	switch {
	case configurationNamed(c, c.Owner(), *in.LaunchConfigurationName) != nil:
		return nil, apierr.New("AlreadyExists", "Launch Configuration by this name already exists - A launch configuration already exists with the name %s", apierr.Clip(*in.LaunchConfigurationName))
	case store.LaunchConfigurations.Count(c, "name", store.Key(c.Account, c.Region, "")) >= maxConfigurations:
		return nil, apierr.New("LimitExceeded", "The account has %d launch configurations, which is the most that it may have.", maxConfigurations)
	case in.InstanceId != nil:
		return nil, invalid("A launch configuration cannot be made from an instance here. Make a launch template from it by GetLaunchTemplateData.")
	case ptr.Val(in.ClassicLinkVPCId) != "" || len(in.ClassicLinkVPCSecurityGroups) > 0:
		return nil, invalid("ClassicLink is not supported.")
	case ptr.Val(in.SpotPrice) != "" && !c.Knows(5):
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
	all := store.LaunchConfigurations.Prefix(c, "name", store.Key(c.Account, c.Region, ""))
	rows, next, err := kit.Page(c, pager, in.MaxRecords, in.NextToken, kit.Listing[*model.LaunchConfiguration]{
		Name: "DescribeLaunchConfigurations", Rows: all, Key: func(l *model.LaunchConfiguration) string { return l.Name },
		Match: func(l *model.LaunchConfiguration) bool { return wanted(in.LaunchConfigurationNames, l.Name) },
	})
	if err != nil {
		return nil, err
	}
	out := &autoscaling.LaunchConfigurationsType{LaunchConfigurations: []*autoscaling.LaunchConfiguration{}, NextToken: next}
	for _, l := range rows {
		shown := &autoscaling.LaunchConfiguration{ // what has no value is shown as empty
			KeyName: new(""), UserData: new(""), KernelId: new(""), RamdiskId: new(""), SecurityGroups: []string{}, ClassicLinkVPCSecurityGroups: []string{},
			BlockDeviceMappings: []*autoscaling.BlockDeviceMapping{}, InstanceMonitoring: &autoscaling.InstanceMonitoring{Enabled: new(true)}, EbsOptimized: new(false),
		}
		var said autoscaling.CreateLaunchConfigurationType
		if err := json.Unmarshal(l.Parameters, &said); err != nil {
			return nil, err
		}
		shown.LaunchConfigurationName, shown.LaunchConfigurationARN, shown.CreatedTime = &l.Name, new(configurationARN(l)), &l.Created
		shown.ImageId, shown.InstanceType, shown.IamInstanceProfile = said.ImageId, said.InstanceType, said.IamInstanceProfile
		shown.AssociatePublicIpAddress, shown.PlacementTenancy, shown.MetadataOptions = said.AssociatePublicIpAddress, said.PlacementTenancy, said.MetadataOptions
		for _, x := range []struct{ to, from **string }{{&shown.KeyName, &said.KeyName}, {&shown.UserData, &said.UserData}, {&shown.KernelId, &said.KernelId}, {&shown.RamdiskId, &said.RamdiskId}} {
			if *x.from != nil {
				*x.to = *x.from
			}
		}
		if said.SecurityGroups != nil {
			shown.SecurityGroups = said.SecurityGroups
		}
		if said.BlockDeviceMappings != nil {
			shown.BlockDeviceMappings = said.BlockDeviceMappings
		}
		if said.InstanceMonitoring != nil {
			shown.InstanceMonitoring = said.InstanceMonitoring
		}
		if said.EbsOptimized != nil {
			shown.EbsOptimized = said.EbsOptimized
		}
		out.LaunchConfigurations = append(out.LaunchConfigurations, shown)
	}
	return out, nil
}

func deleteConfiguration(c *action.Call, in *autoscaling.LaunchConfigurationNameType) (*autoscaling.DeleteLaunchConfigurationResult, error) {
	l := configurationNamed(c, c.Owner(), *in.LaunchConfigurationName)
	if l == nil {
		return nil, invalid("Launch configuration name not found - Launch configuration %s not found", apierr.Clip(*in.LaunchConfigurationName))
	}
	for g := range store.ScalingGroups.Prefix(c, "name", store.Key(c.Account, c.Region, "")) {
		if g.Launch.Configuration == l.Name {
			return nil, apierr.New("ResourceInUse", "Cannot delete launch configuration %s because it is attached to AutoScalingGroup %s", l.Name, g.Name)
		}
	}
	return &autoscaling.DeleteLaunchConfigurationResult{}, store.LaunchConfigurations.Delete(c.Tx, l.ID)
}
