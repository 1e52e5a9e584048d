package ec2

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/agentpb"
)

// fetchedTPM is a host's answer about the TPM state beside a root volume, after the boot of an epoch.
type fetchedTPM struct {
	epoch int64
	state []byte
	err   error
}

const fetchTPMTimeout = 10 * time.Second

// fetchTPM prepares DetachVolume. A TPM belongs to its instance, but its state is in a file beside the root volume.
func (a *API) fetchTPM(ctx context.Context, in *gen.DetachVolumeRequest) (any, error) {
	c, none := action.Of(ctx), &fetchedTPM{err: errors.New("the instance changed during the request")}
	v, err := resource.Volumes.Require(c, ptr.Val(in.VolumeId))
	if err != nil { // detachVolume reports it
		return none, nil
	}
	i := store.Instances.Get(c, v.Instance)
	if i == nil || i.RootVolume != v.ID || lifecycle.State(c, i) != model.StateStopped {
		return none, nil
	}
	host := lifecycle.TPMHost(c.Tx, i)
	if host == nil {
		return none, nil
	}

	ctx, cancel := context.WithTimeout(ctx, fetchTPMTimeout)
	defer cancel()
	reply, err := a.env.Command(ctx, host.ID, &agentpb.Command{Kind: &agentpb.Command_ReadTpm{ReadTpm: &agentpb.ReadTPM{VolumeId: v.ID}}})
	return &fetchedTPM{i.Epoch, reply.GetData(), err}, nil
}

// keepTPM stores what fetchTPM has read. A rollback calls DetachVolume without it, because its new volume already has the TPM.
func keepTPM(c *action.Call, i *model.Instance, v *model.Volume, force bool) error {
	fetched, prepared := c.Prepared.(*fetchedTPM)
	if !prepared || i.RootVolume != v.ID {
		return nil
	}
	if !force && len(fetched.state) == 0 && lifecycle.TPMAwaitsRestore(c, i) {
		return apierr.New("IncorrectState", "The TPM of instance '%s' is still in the snapshot from which volume '%s' is being restored. "+
			"Try again when that has finished. With Force, the volume is detached and takes the TPM with it.", i.ID, v.ID)
	}
	if lifecycle.TPMHost(c.Tx, i) == nil {
		return nil
	}

	why := fetched.err
	if why == nil && fetched.epoch != i.Epoch {
		why = errors.New("the instance was started during the request")
	}
	switch {
	case why == nil:
		return lifecycle.SaveTPM(c.Tx, i.ID, fetched.state)
	case force:
		return nil
	}
	return apierr.New("IncorrectState", "The TPM of instance '%s' is stored with volume '%s', and cannot be read: %v. Try again when the "+
		"host is up. With Force, the volume is detached and takes the TPM with it.", i.ID, v.ID, why)
}
