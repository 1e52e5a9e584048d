package recipe

import (
	"context"
	"crypto/rand"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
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
	before, _ := client.Do(r.ctx, r.api, &gen.DescribeFastLaunchImagesRequest{ImageIds: []string{ptr.Val(like.ImageId)}}) // only for the message
	now := step(r, &gen.EnableFastLaunchRequest{ImageId: like.ImageId, LaunchTemplate: template})
	if r.err == nil && ptr.Val(now.State) != "enabled" {
		announceTemplate(r, before.FastLaunchImages)
	}

	if err := client.Call(context.WithoutCancel(r.ctx), r.api, &gen.DeleteLaunchTemplateRequest{LaunchTemplateName: &name}); err != nil {
		r.say("The launch template %s was not removed: %v", name, err)
	}
}

// announceTemplate says that the hosts are preparing a saved guest, and what has become of the previous one.
func announceTemplate(r *run, previous []*gen.DescribeFastLaunchImagesSuccessItem) {
	for _, p := range previous {
		switch ptr.Val(p.State) {
		case "enabled":
			r.say("The saved guest of another size is discarded, because an image has only one.")
		case "enabling-failed":
			r.say("Fast launch has failed for this image before: %s", ptr.Val(p.StateTransitionReason))
		}
	}
	r.say("The hosts are preparing a saved guest for later launches. `aws ec2 describe-fast-launch-images` shows whether that works.")
}
