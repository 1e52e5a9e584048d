package ec2

import (
	"encoding/base64"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/uefivars"
)

func (a *API) registerUefiData(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "GetInstanceUefiData", Resource: "instance", Hosts: true}, a.getInstanceUefiData)
}

// uefiData parses the initial UEFI variables for an image's instances.
func uefiData(c *action.Call, encoded *string, bootMode string) ([]byte, error) {
	if ptr.Val(encoded) == "" {
		return nil, nil
	}
	invalid := func(why string, args ...any) error {
		return apierr.New("InvalidParameterValue", "The value of the parameter uefiData is invalid: "+why, args...)
	}
	switch {
	case bootMode == bootBIOS:
		return nil, apierr.New("InvalidParameterCombination", "UefiData can be used only with the boot mode uefi or uefi-preferred")
	case !c.Knows(schema.ImageTasks):
		return nil, store.ErrUpgrading
	}
	data, err := base64.StdEncoding.DecodeString(*encoded)
	if err != nil {
		return nil, invalid("it is not valid base64")
	}
	if _, err := uefivars.Unpack(data); err != nil {
		return nil, invalid("%v", err)
	}
	return data, nil
}

// getInstanceUefiData returns the variables of a guest's firmware as they are now.
func (a *API) getInstanceUefiData(c *action.Call, in *gen.GetInstanceUefiDataRequest) (*gen.GetInstanceUefiDataResult, error) {
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	switch {
	case currentBootMode(i.Instance) != bootUEFI:
		return nil, apierr.New("UnsupportedOperation", "The instance '%s' does not boot with UEFI and has no UEFI variables.", i.ID)
	case i.boot == nil || i.state == model.StateTerminated:
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is not in a state from which its UEFI variables can be read.", i.ID)
	case a.deps.Variables == nil:
		return nil, apierr.New("UnsupportedOperation", "This server cannot send requests to the hosts.")
	}
	data, err := a.deps.Variables(c, i.boot.Host, i.ID)
	if err != nil {
		return nil, apierr.WithStatus(503, "Unavailable", "The UEFI variables of instance '%s' cannot be read: %v", i.ID, err)
	}
	return &gen.GetInstanceUefiDataResult{InstanceId: &i.ID, UefiData: new(base64.StdEncoding.EncodeToString(data))}, nil
}
