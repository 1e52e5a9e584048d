package hostnet

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// maxSilentPeers limits how many unresponsive hosts an EncryptionStatus lists.
const maxSilentPeers = 32

func assignedEncryption(set *assigned.Set) *agentpb.Encryption {
	return set.Item("encryption/all").GetEncryption()
}

// encryptionInput converts the encryption settings from the control plane, which may be nil, to their form in the
// network plan.
func (c *Config) encryptionInput(e *agentpb.Encryption) plan.Encryption {
	out := plan.Encryption{Underlay: c.Underlay, Port: c.WireGuardPort, Send: e.GetSend(), Accept: e.GetAccept(), Probe: e.GetProbe()}
	for _, p := range e.GetPeers() {
		underlay, err := netip.ParseAddr(p.Underlay)
		if err != nil || !underlay.Is4() || underlay == c.Underlay || p.HostId == c.HostID {
			continue
		}

		peer := plan.EncryptedPeer{ID: p.HostId, Underlay: underlay, TunnelPort: int(p.TunnelPort), Keys: map[int64]plan.PeerKey{}}
		for _, k := range p.Keys {
			peer.Keys[k.Generation] = plan.PeerKey{Public: k.PublicKey, Port: int(k.Port)}
		}
		out.Peers = append(out.Peers, peer)
	}
	return out
}

// encryptionState is the outcome of the last attempt to set up the WireGuard tunnels between hosts.
type encryptionState struct {
	recheck bool // a full check is due; guarded by Network.applying

	mu    sync.Mutex
	tried *agentpb.Encryption // the settings of the last attempt
	err   error
	step  int64 // the last rollout step that both the tunnels and the host's firewall have applied
	mtu   int   // the guests' MTU; 0 without encryption
}

// applyEncryption applies the assigned encryption if it has changed, or during a full check. It runs before the network
// plan is applied, so a new tunnel never sends unencrypted traffic.
func (n *Network) applyEncryption(ctx context.Context, want *agentpb.Encryption) {
	s := &n.encryption
	if want == s.tried && !s.recheck { // only this goroutine writes tried
		return
	}

	s.recheck = false
	err := n.kernel.ApplyEncryption(ctx, n.cfg.encryptionInput(want))
	if err != nil && ctx.Err() == nil {
		n.cfg.Log.Error("cannot set up encrypted tunnels", "host_id", n.cfg.HostID, "err", err)
	}

	mtu := 0
	if want.GetSend() != 0 {
		if underlay, err := kernel.UnderlayMTU(n.cfg.Underlay); err == nil {
			mtu = plan.EncryptedMTU(underlay)
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if want != s.tried {
		time.AfterFunc(time.Second, n.cfg.StatusChanged) // by then the handshakes are complete
	}
	s.tried, s.err, s.mtu = want, err, mtu
}

// confirmEncryption reports the current rollout step as complete. It is called once the host's firewall matches the
// applied encryption settings.
func (n *Network) confirmEncryption() {
	s := &n.encryption
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err == nil && s.step != s.tried.GetStep() {
		s.step = s.tried.GetStep()
		n.cfg.StatusChanged()
	}
}

// encryptedMTU is the largest guest MTU that crosses an encrypted tunnel without fragmentation, or 0 without
// encryption.
func (n *Network) encryptedMTU() int {
	n.encryption.mu.Lock()
	defer n.encryption.mu.Unlock()
	return n.encryption.mtu
}

// Encryption reports the state of the host's encrypted tunnels, or nil if it was never asked to encrypt.
func (n *Network) Encryption() *agentpb.EncryptionStatus {
	want := assignedEncryption(n.cfg.Set)
	if want == nil {
		return nil
	}

	n.encryption.mu.Lock()
	step, err := n.encryption.step, n.encryption.err
	n.encryption.mu.Unlock()
	// The keys are read from the devices, so a restarted agent reports them before it has applied anything.
	state, readErr := n.kernel.EncryptionState(n.cfg.encryptionInput(want))
	out := &agentpb.EncryptionStatus{
		Step: step, Silent: state.Silent[:min(len(state.Silent), maxSilentPeers)], Waiting: int32(len(state.Silent)), Userspace: state.Userspace,
	}
	for _, generation := range slices.Sorted(maps.Keys(state.Keys)) {
		k := state.Keys[generation]
		out.Keys = append(out.Keys, &agentpb.TunnelKey{Generation: generation, PublicKey: k.Public, Port: int32(k.Port)})
	}

	if err != nil {
		out.Problem = err.Error()
	} else if readErr != nil {
		out.Problem = "cannot read the WireGuard devices: " + readErr.Error()
	}
	return out
}

// Encryption reports that a simulated host, which has no tunnels, has applied what it was assigned.
func (n *Simulated) Encryption() *agentpb.EncryptionStatus {
	want := assignedEncryption(n.cfg.Set)
	if want == nil {
		return nil
	}
	e, out := n.cfg.encryptionInput(want), &agentpb.EncryptionStatus{Step: want.Step}
	for _, generation := range e.Generations() {
		key := sha256.Sum256(fmt.Append(nil, n.cfg.HostID, generation))
		out.Keys = append(out.Keys, &agentpb.TunnelKey{
			Generation: generation, PublicKey: base64.StdEncoding.EncodeToString(key[:]), Port: int32(e.PortOf(generation)),
		})
	}
	return out
}
