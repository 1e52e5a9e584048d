package recipe

import (
	"context"
	"crypto/rand"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
)

// enableFastLaunch makes later launches with a request's image, type and root volume resume from a saved guest.
// EC2 takes those settings only from a launch template, which is not needed afterwards.
func enableFastLaunch(r *run, like *gen.RunInstancesRequest) {
	data := &gen.RequestLaunchTemplateData{InstanceType: like.InstanceType}
	for _, m := range like.BlockDeviceMappings {
		if m != nil && m.Ebs != nil {
			ebs := &gen.LaunchTemplateEbsBlockDeviceRequest{VolumeSize: m.Ebs.VolumeSize}
			data.BlockDeviceMappings = append(data.BlockDeviceMappings, &gen.LaunchTemplateBlockDeviceMappingRequest{DeviceName: m.DeviceName, Ebs: ebs})
		}
	}

	name := "fast-launch-" + strings.ToLower(rand.Text()[:8])
	step(r, &gen.CreateLaunchTemplateRequest{LaunchTemplateName: &name, LaunchTemplateData: data})
	if r.err != nil {
		return
	}

	template := &gen.FastLaunchLaunchTemplateSpecificationRequest{LaunchTemplateName: &name, Version: new("1")}
	step(r, &gen.EnableFastLaunchRequest{ImageId: like.ImageId, LaunchTemplate: template})
	if r.err == nil {
		r.say("Fast launch is enabled. Launches like this one resume from a saved guest, once the hosts have booted one.")
	}

	if err := client.Call(context.WithoutCancel(r.ctx), r.api, &gen.DeleteLaunchTemplateRequest{LaunchTemplateName: &name}); err != nil {
		r.say("The launch template %s was not removed: %v", name, err)
	}
}
