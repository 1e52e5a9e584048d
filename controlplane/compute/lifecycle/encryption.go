package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// UnreadyNoTunnelKey is the message that explains why a host accepts no guests while it lacks the current key for the
// encrypted tunnels between hosts. Without the key, its guests could not reach those on other hosts.
const UnreadyNoTunnelKey = "tunnels between hosts are encrypted, and this host has no key; see `mica encryption status`"

// HasTunnelKey reports whether a host has reported a tunnel key of the given generation. Each key rotation starts a new
// generation.
func HasTunnelKey(e model.HostEncryption, generation int64) bool {
	return slices.ContainsFunc(e.Keys, func(k model.TunnelKey) bool { return k.Generation == generation })
}

// reportEncryption copies a host's reported tunnel keys into its row. A host without the key generation that is in use
// is marked as not ready.
func reportEncryption(tx *store.Tx, h *model.Host, e model.HostEncryption) {
	s := store.TunnelEncryption.Get(tx, model.TunnelEncryptionID)
	if s == nil {
		return
	}
	e.Problem = clip(e.Problem)
	h.Encryption = e
	if s.Send != 0 && h.Underlay.IsValid() && !HasTunnelKey(e, s.Send) {
		h.Unready = cmp.Or(h.Unready, UnreadyNoTunnelKey)
	}
}
