package ec2

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// newDataVolume returns what a mapping of a new device starts from, in a launch or in a new image. EC2 deletes such a
// volume with its instance. Earlier releases kept it, so the operator of an upgraded cloud decides when that changes.
func newDataVolume(r store.Reader, device string) volumeSpec {
	return volumeSpec{
		device:              device,
		shape:               model.VolumeShape{Type: oldVolumeType},
		deleteOnTermination: store.CloudSetting(r, model.OptionDataVolumes) == model.DataVolumesDelete,
	}
}
