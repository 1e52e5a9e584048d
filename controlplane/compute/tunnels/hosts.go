package tunnels

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// awaited returns the hosts that must confirm each step. A host that is down counts while it has guests, because they
// may still be running.
func awaited(r store.Reader, s model.TunnelEncryption) (hosts []*model.Host) {
	for h := range store.Hosts.List(r) {
		if h.Underlay.IsValid() && (h.Up || (!s.IgnoreDown && hasGuests(r, h))) {
			hosts = append(hosts, h)
		}
	}
	return hosts
}

func hasGuests(r store.Reader, h *model.Host) bool {
	for b := range store.BootsByHost.All(r, h.ID) {
		if b.Phase < model.PhaseReleased {
			return true
		}
	}
	return false
}

// Obstacles says, by host ID, why hosts are not in the state of the current step.
func Obstacles(r store.Reader, s model.TunnelEncryption) map[string]string {
	if s.Send == 0 && !Changing(s) {
		return nil
	}
	hosts, names := awaited(r, s), map[string]string{}
	for _, h := range hosts {
		names[h.ID] = h.Name
	}
	out := map[string]string{}
	for _, h := range hosts {
		if why := obstacle(h, s, names); why != "" {
			out[h.ID] = why
		}
	}
	return out
}

// obstacle says why a host is not in the state of the current step, or returns "". names has the names of the awaited
// hosts.
func obstacle(h *model.Host, s model.TunnelEncryption, names map[string]string) string {
	e := h.Encryption
	switch able := slices.Contains(h.Features, model.FeatureEncryptedTunnels); {
	case !able && s.Next == 0:
		return "" // it only ever sent in the clear
	case !able:
		return "it runs a release that cannot encrypt; upgrade it"
	case !h.Up && Changing(s):
		return "it is down and has guests; --ignore-down goes on without it"
	case e.Problem != "" && s.Next != 0:
		return e.Problem
	case e.Step != s.Step:
		return "it has not confirmed the current step"
	case s.Next == 0:
		return ""
	case !lifecycle.HasTunnelKey(e, s.Next):
		return "it has not reported its key"
	}
	var silent []string
	for _, id := range e.Silent {
		if name, awaited := names[id]; awaited {
			silent = append(silent, name)
		}
	}
	if unnamed := e.Waiting - len(e.Silent); unnamed > 0 {
		silent = append(silent, fmt.Sprintf("%d other hosts", unnamed))
	}
	if len(silent) == 0 {
		return ""
	}
	port := e.Keys[slices.IndexFunc(e.Keys, func(k model.TunnelKey) bool { return k.Generation == s.Next })].Port
	return fmt.Sprintf("no handshake with %s; check that firewalls pass UDP port %d", strings.Join(silent, ", "), port)
}

// readmitHosts lets hosts that cannot encrypt take guests again once encryption is off.
func readmitHosts(tx *store.Tx, s model.TunnelEncryption) error {
	if s.Send != 0 {
		return nil
	}
	for _, h := range slices.Collect(store.Hosts.List(tx)) {
		if h.Unready == lifecycle.UnreadyNoTunnelKey {
			next := *h
			next.Unready = ""
			if err := store.Hosts.Put(tx, &next); err != nil {
				return err
			}
		}
	}
	return nil
}
