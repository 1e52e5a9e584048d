package agent

import (
	"context"
	"errors"
	"io/fs"
	"os"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/proto/agentpb"
)

// readTPM returns the current state of the TPM that is stored with a volume, or nil.
func (a *Agent) readTPM(volume string) ([]byte, error) {
	want := a.set.Volume(volume)
	tpms, ok := a.cfg.Hypervisor.(hypervisor.TPMReader)
	if len(want.GetTpm()) > 0 || !ok || a.cfg.Images == nil {
		return want.GetTpm(), nil
	}

	instance := want.GetInstanceId()
	if a.set.Boot(instance).GetRootVolume() != volume {
		instance = ""
	}
	path, err := a.cfg.Images.TPM(volume)
	if err != nil {
		return nil, err
	}
	return tpms.TPMState(instance, path)
}

// tpmForDetach answers ReadTPM. If the volume's own file is missing too, the lack of a TPM's state proves nothing.
func (a *Agent) tpmForDetach(ctx context.Context, volume string) ([]byte, error) {
	state, err := a.readTPM(volume)
	if want := a.set.Volume(volume); err == nil && state == nil && want.GetExists() && a.cfg.Images != nil {
		_, err = a.describe(ctx, want)
	}
	return state, err
}

// inheritTPM gives a root volume its instance's TPM state. It uses the state that the servers have kept. Otherwise, if
// the volume has no TPM state yet, it uses the state of the volume that this volume replaces.
func (a *Agent) inheritTPM(want *agentpb.Volume) error {
	if want.GetIncoming() || (want.GetReplaces() == "" && len(want.GetTpm()) == 0) {
		return nil
	}

	state := want.Tpm
	if len(state) == 0 {
		path, err := a.cfg.Images.TPM(want.Id)
		if err == nil {
			_, err = os.Stat(path)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		if state, err = a.readTPM(want.Replaces); state == nil {
			return err
		}
	}
	return a.cfg.Images.RestoreFirmware(want.Id, map[string][]byte{imagestore.FileTPM: state})
}
