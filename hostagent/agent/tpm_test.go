package agent

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestTheTPMOfAMissingVolumeCannotBeRead(t *testing.T) {
	h := newStorageHost(t, "host-a", nil)
	h.assign(&agentpb.Volume{Exists: true})
	if _, err := h.tpmForDetach(t.Context(), testVolume); !errors.Is(err, imagestore.ErrNotFound) {
		t.Errorf("without the volume's file: %v", err)
	}

	h.assign(&agentpb.Volume{})
	h.qemuIO(t.Context(), "write 0 4k")
	h.assign(&agentpb.Volume{Exists: true})
	if state, err := h.tpmForDetach(t.Context(), testVolume); state != nil || err != nil {
		t.Errorf("with a file, but without a TPM: %q, %v", state, err)
	}
}
