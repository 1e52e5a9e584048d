package agent

import (
	"context"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

var errSimulatedVolume = errors.New("a simulated volume has no data")

// measureVolumes returns the space that volumes take, as an encoded agentpb.VolumeSizes. It leaves out a volume that
// it cannot measure, such as one that is still being created.
func (a *Agent) measureVolumes(ctx context.Context, c *agentpb.MeasureVolumes) ([]byte, error) {
	if a.cfg.Images == nil {
		return nil, errSimulatedVolume
	}

	sizes := &agentpb.VolumeSizes{Bytes: map[string]int64{}}
	for _, id := range c.VolumeIds {
		if size, err := a.cfg.Images.StoredBytes(ctx, id); err == nil {
			sizes.Bytes[id] = size
		}
	}
	return proto.Marshal(sizes)
}

// trimVolume asks a guest to discard the free space of one volume. QEMU frees those blocks in the volume's file.
func (a *Agent) trimVolume(ctx context.Context, c *agentpb.TrimVolume) error {
	guest, err := a.guestAgent(ctx, &agentpb.GuestExec{InstanceId: c.InstanceId, Epoch: c.Epoch})
	if err != nil {
		return err
	}
	if err := guest.Trim(ctx, boot.Serial(c.VolumeId)); err != nil {
		return fmt.Errorf("instance %s: %w", c.InstanceId, err)
	}
	return nil
}
