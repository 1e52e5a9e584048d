package agent

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// dataKeys caches the keys of encrypted volumes and snapshots that this process has received. They are kept only in
// memory, so the agent requests them again after a restart.
type dataKeys struct {
	mu   sync.Mutex
	byID map[string][]byte // by the ID of the volume or snapshot
}

func (k *dataKeys) get(id string) []byte {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.byID[id]
}

// put caches a key. A nil key deletes the entry.
func (k *dataKeys) put(id string, key []byte) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.byID == nil {
		k.byID = map[string][]byte{}
	}
	k.byID[id] = key
	if key == nil {
		delete(k.byID, id)
	}
}

// errKeyGone means that a volume or snapshot can never be read again, because the KMS (Key Management Service) key that
// encrypts its data key was deleted.
var errKeyGone = errors.New("its KMS key was deleted")

// dataKey asks the servers for the encryption key of a volume or a snapshot. The servers refuse while the KMS key that
// protects it is disabled or deleted. A cached key is used only if no server answers, or for a guest that still runs
// here although the servers have no record of that guest.
func (a *Agent) dataKey(ctx context.Context, id string) ([]byte, error) {
	err := errNoServer
	if conn := a.controlConn.Load(); conn != nil {
		var got *agentpb.DataKey
		if got, err = agentpb.NewControlClient(conn).Key(ctx, &agentpb.KeyRequest{HostId: a.cfg.HostID, Id: id}); err == nil {
			a.dataKeys.put(id, got.Key)
			return got.Key, nil
		}
	}

	switch code := status.Code(err); code {
	case codes.FailedPrecondition, codes.NotFound:
		a.dataKeys.put(id, nil)
		failure := &boot.Failure{Code: "Client.InvalidKMSKey.InvalidState", Message: "The KMS key provided is in an incorrect state: " + status.Convert(err).Message()}
		if code == codes.NotFound {
			return nil, errors.Join(errKeyGone, failure)
		}
		return nil, failure
	case codes.PermissionDenied, codes.Unimplemented:
		if key := a.dataKeys.get(id); key != nil && a.keptGuestNeeds(id) { // the servers know neither the guest nor its key
			return key, nil
		}
		a.dataKeys.put(id, nil)
		return nil, fmt.Errorf("data key of %s: %w", id, err)
	}

	// No server has answered.
	if key := a.dataKeys.get(id); key != nil {
		return key, nil
	}
	return nil, errors.Join(boot.ErrNotYet, fmt.Errorf("data key of %s: %w", id, err))
}

// passphrase returns the passphrase of a volume's file, or "" if the volume is not encrypted.
func (a *Agent) passphrase(ctx context.Context, want *agentpb.Volume) (hypervisor.Passphrase, error) {
	if !want.GetEncrypted() || a.cfg.Images == nil {
		return "", nil
	}
	key, err := a.dataKey(ctx, want.Id)
	return hypervisor.Passphrase(key), err
}

// snapshotKey returns the key that encrypts a snapshot's blocks. assignedKey is the key that the servers sent along
// with the task. If it is empty, the key is requested from the servers.
func (a *Agent) snapshotKey(ctx context.Context, snapshot string, assignedKey []byte) ([]byte, error) {
	if len(assignedKey) > 0 {
		return assignedKey, nil
	}
	return a.dataKey(ctx, snapshot)
}
