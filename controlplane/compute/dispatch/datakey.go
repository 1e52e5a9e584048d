package dispatch

import (
	"context"
	"errors"
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/proto/agentpb"
)

// The keys of volumes and snapshots that are encrypted with KMS (the key management service) are never part of a host's
// assignments, the messages that tell it what to run, because hosts save those messages to disk. A host requests such a
// key when it needs the key.

// keyUnlessKMS returns a snapshot's key if the key may be sent in an assignment. It returns nil for a KMS-encrypted
// snapshot, whose key the host must request.
func keyUnlessKMS(s *model.Snapshot) []byte {
	if s.KMSKey != "" {
		return nil
	}
	return s.Key
}

// Key implements agentpb.ControlServer. It returns the key that decrypts a volume or a snapshot. A host gets a key only
// if the database shows that the host uses that volume or snapshot, and only while the KMS key that protects it is
// usable.
func (s *Server) Key(ctx context.Context, in *agentpb.KeyRequest) (*agentpb.DataKey, error) {
	if err := s.authenticateHost(ctx, in.HostId); err != nil {
		return nil, err
	}
	if s.Keys == nil {
		return nil, status.Error(codes.Unimplemented, "this server does not provide data keys")
	}

	if s.ConfirmLeadership != nil {
		if err := s.ConfirmLeadership(ctx); err != nil { // a former leader may not know that the KMS key was disabled
			return nil, status.Error(codes.Unavailable, err.Error())
		}
	}

	key, err := dataKey(s.DB.Stale(), s.Keys, in.HostId, in.Id)
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		return nil, status.Error(codes.FailedPrecondition, e.Message)
	} else if errors.Is(err, seal.ErrNoKey) {
		return nil, status.Error(codes.Unavailable, err.Error())
	} else if errors.Is(err, envelope.ErrKeyGone) {
		return nil, status.Error(codes.NotFound, err.Error())
	} else if err != nil {
		return nil, err
	}
	return &agentpb.DataKey{Key: key}, nil
}

var errKeyDenied = status.Error(codes.PermissionDenied, "this host is not authorized to use the requested data key")

// dataKey returns the passphrase of a volume or the key of a snapshot, if the host is authorized to have it.
func dataKey(r store.View, keys *seal.Keyring, host, id string) ([]byte, error) {
	if isHostRemoved(r, host) {
		return nil, errKeyDenied
	}

	if ids.Valid(ids.Volume, id) {
		v := store.Volumes.Get(r, id)
		if v == nil {
			v = heldDiskVolume(r, host, id)
		}
		if v == nil || v.KMSKey == "" || (!slices.Contains(v.Hosts(), host) && !hasBootOnHost(r, v, host)) {
			return nil, errKeyDenied
		}

		key, err := envelope.DataKey(r, keys, v.DataKey)
		if err != nil {
			return nil, err
		}
		phrase, err := envelope.Passphrase(key, v.PassphraseID())
		return []byte(phrase), err
	}

	s := store.Snapshots.Get(r, id)
	if s == nil || !needsSnapshotKey(r, s, host) {
		return nil, errKeyDenied
	}

	switch {
	case s.KMSKey == "":
		return s.Key, nil
	case s.State == model.SnapshotDeleted:
		return envelope.DataKeyToRemove(r, keys, s.Key)
	}
	return envelope.DataKey(r, keys, s.Key)
}

// heldDiskVolume returns an unsaved volume row with the encryption keys of a held disk, or nil if the host has no held
// disk with that ID. A held disk is the old file of a volume that has moved to another host. The old host keeps the
// file until it has converted the file into a snapshot.
func heldDiskVolume(r store.View, host, id string) *model.Volume {
	for s := range store.SnapshotsByBusy.All(r, host) {
		if s.IsHeld() && s.Held.File == id {
			return &model.Volume{ID: id, Host: s.Host, KMSKey: s.KMSKey, DataKey: s.Key, EncryptedAs: s.Held.EncryptedAs}
		}
	}
	return nil
}

// hasBootOnHost reports whether a volume's instance has a boot (one run of the instance) on host, and host has not
// cleaned up after that boot yet. That is true, for example, while the instance migrates to host.
func hasBootOnHost(r store.View, v *model.Volume, host string) bool {
	for b := range store.BootsByInstance.All(r, v.Instance) {
		if b.Host == host && b.Phase < model.PhaseReleased {
			return true
		}
	}
	return false
}

// needsSnapshotKey reports whether a host needs a snapshot's key. It does if it creates, copies or deletes the
// snapshot, works on another snapshot that shares its blocks (the same Line), or has a volume that was created from the
// snapshot.
func needsSnapshotKey(r store.View, s *model.Snapshot, host string) bool {
	if s.Busy() && s.Host == host {
		return true
	}
	for x := range store.SnapshotsByBusy.All(r, host) {
		if x.Source == s.ID || x.Line == s.Line {
			return true
		}
	}
	for v := range store.VolumesByHost.All(r, host) {
		if v.SnapshotID == s.ID || v.Base == s.ID {
			return true
		}
	}

	// The destination of a live migration can build the volume from this snapshot (its Base), and receive only the
	// later changes.
	v := store.Volumes.Get(r, s.Volume)
	return v != nil && v.Base == s.ID && hasBootOnHost(r, v, host)
}
