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

// readTPM returns the current state of the virtual TPM (a security chip) that is stored with a root volume, or nil. The
// state contains the guest's secrets, such as disk encryption keys.
func (a *Agent) readTPM(volume string) ([]byte, error) {
	want := a.assignments.Volume(volume)
	tpms, ok := a.cfg.Hypervisor.(hypervisor.TPMReader)
	if len(want.GetTpm()) > 0 || !ok || a.cfg.Images == nil {
		return want.GetTpm(), nil
	}

	instance := want.GetInstanceId()
	if a.assignments.Boot(instance).GetRootVolume() != volume {
		instance = ""
	}
	path, err := a.cfg.Images.TPMPath(volume)
	if err != nil {
		return nil, err
	}
	return tpms.TPMState(instance, path)
}

// tpmForDetach returns the TPM state of a root volume that is being detached, so that the servers can keep it. If it
// finds no state and the volume's file is missing too, it returns an error, so that unavailable storage is not mistaken
// for a guest without a TPM.
func (a *Agent) tpmForDetach(ctx context.Context, volume string) ([]byte, error) {
	state, err := a.readTPM(volume)
	if want := a.assignments.Volume(volume); err == nil && state == nil && want.GetExists() && a.cfg.Images != nil {
		_, err = a.describeVolume(ctx, want)
	}
	return state, err
}

// inheritTPM gives a root volume its instance's TPM state. It uses the state that the servers sent in want, if there is
// any. Failing that, a volume without TPM state gets the state of the instance's previous root volume.
func (a *Agent) inheritTPM(want *agentpb.Volume) error {
	if want.GetIncoming() || (want.GetReplaces() == "" && len(want.GetTpm()) == 0) {
		return nil
	}

	state := want.Tpm
	if len(state) == 0 {
		path, err := a.cfg.Images.TPMPath(want.Id)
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
