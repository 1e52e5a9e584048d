package ec2

import "github.com/micacloud/mica/controlplane/state/model"

// checkSimulateTag validates an instance's model.TagSimulate. With a mistyped value, the guest would simply stay healthy.
func checkSimulateTag(tags model.Tags) error {
	if value, ok := tags[model.TagSimulate]; ok && value != model.SimulateHang {
		return invalidTag(model.TagSimulate, value, "Expecting hang. To let the guest answer again, delete the tag.")
	}
	return nil
}
