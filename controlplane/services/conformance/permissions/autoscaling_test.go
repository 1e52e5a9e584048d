package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func init() {
	fixtures["autoscaling"] = func(w *world) {
		name, instance := new("fixture"), "i-0123456789abcdef0"
		do[gen.CreateLaunchTemplateResult](w, "ec2:CreateLaunchTemplate", &gen.CreateLaunchTemplateRequest{
			LaunchTemplateName: name, LaunchTemplateData: &gen.RequestLaunchTemplateData{ImageId: new(servicetest.Image), InstanceType: new("t3.nano")},
		})
		do[autoscaling.CreateAutoScalingGroupResult](w, "autoscaling:CreateAutoScalingGroup", &autoscaling.CreateAutoScalingGroupType{
			AutoScalingGroupName: name, MinSize: new(int64(0)), MaxSize: new(int64(1)), AvailabilityZones: []string{zone},
			LaunchTemplate: &autoscaling.LaunchTemplateSpecification{LaunchTemplateName: name},
			Tags:           []*autoscaling.Tag{{Key: new("team"), Value: new("a")}},
		})
		w.update(func(tx *store.Tx) error {
			g := store.ScalingGroupsByName.First(tx, store.Key(account, region, *name))
			return store.ScalingInstances.Put(tx, &model.ScalingInstance{ID: instance, Owned: g.Owned, Group: g.ID})
		})
		w.set(map[string]string{
			"AutoScalingGroupName": *name, "ResourceId": *name, "InstanceId": instance,
			"LaunchTemplateName": *name, "LaunchTemplateId": "", "Version": "1",
			"WeightedCapacity": "1", "InstanceRequirements": "", "InstancesDistribution": "",
		})
	}
}
