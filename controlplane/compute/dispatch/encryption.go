package dispatch

import (
	"encoding/base64"
	"net/netip"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// tunnelKeysName identifies the item (a message that the server sends to hosts) with the encryption settings of the
// tunnels between hosts, and all hosts' public keys.
const tunnelKeysName = "encryption all"

// encryptionItem builds the item with the tunnels' encryption settings and the hosts' public keys. It returns nil if
// encryption was never enabled in the cluster.
func (a *assigner) encryptionItem() *agentpb.Item {
	s := store.TunnelEncryption.Get(a.r, model.TunnelEncryptionID)
	if s == nil {
		return nil
	}

	// Keys are replaced in numbered generations, and generation 0 means no encryption. Hosts send with the generation
	// Send, and accept those in Accept. Before they switch to Next, they test it with a handshake (Probe).
	out := &agentpb.Encryption{Step: s.Step, Send: s.Send, Accept: s.Accept}
	item := &agentpb.Item{Key: sharedItemKey(tunnelKeysName), Value: &agentpb.Item_Encryption{Encryption: out}}
	if s.Next != s.Send {
		out.Probe = s.Next
	}

	// Hosts send unencrypted traffic and accept no second generation, so encryption is off and no keys are needed.
	if s.Send == 0 && len(s.Accept) < 2 {
		return item
	}

	// A reinstalled machine joins as a new host with the same address. For each address, use only the newest host.
	owner := map[netip.Addr]*model.Host{}
	for h := range store.Hosts.List(a.r) {
		if other := owner[h.Underlay]; h.Underlay.IsValid() && (other == nil || h.Registered.After(other.Registered)) {
			owner[h.Underlay] = h
		}
	}

	for h := range store.Hosts.List(a.r) {
		if o := owner[h.Underlay]; o == nil || o.ID != h.ID {
			continue
		}
		peer := &agentpb.Encryption_Peer{HostId: h.ID, Underlay: h.Underlay.String(), TunnelPort: int32(h.TunnelPort)}
		for _, k := range h.Encryption.Keys {
			peer.Keys = append(peer.Keys, &agentpb.TunnelKey{Generation: k.Generation, PublicKey: k.Public, Port: int32(k.Port)})
		}
		out.Peers = append(out.Peers, peer)
	}
	return item
}

// fromEncryptionStatus converts a host's report about the encryption of its tunnels. It drops invalid keys, and limits
// the length of the lists.
func fromEncryptionStatus(s *agentpb.EncryptionStatus) model.HostEncryption {
	const mostKeys, mostSilent, keySize = 2, 32, 32
	out := model.HostEncryption{Step: s.GetStep(), Waiting: int(s.GetWaiting()), Problem: s.GetProblem(), Userspace: s.GetUserspace()}
	out.Silent = s.GetSilent()[:min(len(s.GetSilent()), mostSilent)]
	for _, k := range s.GetKeys() {
		key, err := base64.StdEncoding.DecodeString(k.PublicKey)
		if err == nil && len(key) == keySize && k.Port > 0 && k.Port < 1<<16 && len(out.Keys) < mostKeys {
			out.Keys = append(out.Keys, model.TunnelKey{Generation: k.Generation, Public: k.PublicKey, Port: int(k.Port)})
		}
	}
	return out
}
