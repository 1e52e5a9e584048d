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

// maxSilentPeers limits how many hosts an EncryptionStatus lists as not having completed the WireGuard handshake.
const maxSilentPeers = 32

// assignedEncryption returns the control plane's settings for encrypting traffic between hosts, or nil.
func assignedEncryption(set *assigned.Set) *agentpb.Encryption {
	return set.Item("encryption/all").GetEncryption()
}

// encryptionInput converts the encryption settings from the control plane, which may be nil, to the form from which the
// kernel's tunnels are configured.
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
	recheck bool // apply the settings again even if they are unchanged; guarded by Network.applying

	mu    sync.Mutex
	tried *agentpb.Encryption // the settings of the last attempt
	err   error               // the error of that attempt
	step  int64               // the control plane changes encryption in numbered steps; this is the last that tunnels and firewall both applied
	mtu   int                 // the largest guest packet that fits an encrypted tunnel; 0 without encryption
}

// applyEncryption sets up the WireGuard tunnels if want has changed or a recheck is due. It runs before the rest of the
// host's network is configured, so that traffic to a new host is never sent unencrypted.
func (n *Network) applyEncryption(ctx context.Context, want *agentpb.Encryption) {
	s := &n.encryption
	if want == s.tried && !s.recheck { // reading tried needs no lock, because only this goroutine writes it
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
		// Report after a second, when the WireGuard handshakes should be complete.
		time.AfterFunc(time.Second, n.cfg.StatusChanged)
	}
	s.tried, s.err, s.mtu = want, err, mtu
}

// confirmEncryption tells the control plane that this host has completed the current step of an encryption change,
// unless setting up the tunnels failed. It is called once the host's firewall also matches that step.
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
	// The public keys are read from the WireGuard devices, so a restarted agent reports them before it has applied
	// anything.
	state, readErr := n.kernel.EncryptionState(n.cfg.encryptionInput(want))
	out := &agentpb.EncryptionStatus{
		Step: step, Silent: state.Unanswered[:min(len(state.Unanswered), maxSilentPeers)], Waiting: int32(len(state.Unanswered)), Userspace: state.Userspace,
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

// Encryption reports the assigned encryption settings as applied, with made-up keys, because a simulated host has no
// tunnels.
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
