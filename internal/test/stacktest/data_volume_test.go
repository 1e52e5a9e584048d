package stacktest

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestStacksLeaveNoDataVolumes(t *testing.T) {
	const mappings = "BlockDeviceMappings: [{DeviceName: /dev/sdf, Ebs: {VolumeSize: 1}}]"
	template := serverTemplate("t3.micro, "+mappings) + `
  Launch: {Type: "AWS::AutoScaling::LaunchConfiguration", Properties: {ImageId: ` + Image + `, InstanceType: t3.micro, ` + mappings + `}}
  Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties: {LaunchConfigurationName: !Ref Launch, MinSize: 1, MaxSize: 1, AvailabilityZones: [eu-central-1a]}
`

	Run(t, func(t *testing.T, c *Cloud) {
		require.NoError(t, c.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			return store.CloudSettings.Put(tx, &model.CloudSetting{Name: model.OptionDataVolumes.Name, Value: model.DataVolumesDelete})
		}))

		s := c.Create("web", template).Want(model.StackCreated)
		const flags = "Volumes.*.Attachments.0.DeleteOnTermination"
		wantTexts(t, c.Do("ec2:DescribeVolumes", Map{}), flags, "[true,true,true,true]")

		s.Delete().Want(model.StackDeleted)
		for v := range store.Volumes.List(c.DB.Stale()) {
			if v.State != model.VolumeDeleting {
				t.Errorf("%s is left in the state %s", v.ID, v.State)
			}
		}
	})
}
