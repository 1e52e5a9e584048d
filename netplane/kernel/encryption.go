package kernel

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
	"golang.zx2c4.com/wireguard/wgctrl"
	"golang.zx2c4.com/wireguard/wgctrl/wgtypes"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// probeKeepalive is the keepalive interval of a WireGuard device whose new keys are being tested before use. Keepalives
// make WireGuard complete its handshakes although the device carries no traffic yet.
const probeKeepalive = 5 * time.Second

// ApplyEncryption makes the host's WireGuard devices and their routes match e. The devices encrypt the VXLAN tunnels
// that carry guests' packets between hosts. Keys are replaced in numbered generations. Each generation has its own
// device, so old and new keys work side by side, and no packet is lost.
//
// If a device cannot be created, the packets that it should carry are rejected, never sent unencrypted.
func (k *Kernel) ApplyEncryption(ctx context.Context, e plan.Encryption) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.steps = nil

	have, err := k.wireGuardLinks()
	if err != nil {
		return err
	}

	var errs []error
	for generation, link := range have { // delete old devices first, because a new device may need the same UDP port
		if !slices.Contains(e.Accept, generation) {
			errs = append(errs, k.runStep("delete link "+link.Attrs().Name, func() error { return netlink.LinkDel(link) }))
		}
	}

	var sender netlink.Link
	for _, generation := range e.Generations() {
		link, err := k.applyWireGuard(ctx, e, generation, have[generation])
		errs = append(errs, err)
		if generation == e.Send {
			sender = link
		}
	}

	return errors.Join(append(errs, k.routeTunnels(e, sender))...)
}

// wireGuardLinks returns Mica's WireGuard devices, by key generation.
func (k *Kernel) wireGuardLinks() (map[int64]netlink.Link, error) {
	links, err := nlmsg.Retry(netlink.LinkList)
	found := map[int64]netlink.Link{}
	for _, l := range links {
		digits, ours := strings.CutPrefix(l.Attrs().Name, plan.WireGuardPattern(k.cfg.Prefix))
		if generation, err := strconv.ParseInt(digits, 10, 64); ours && err == nil {
			found[generation] = l
		}
	}
	return found, err
}

// applyWireGuard creates and configures the device of one key generation. link is the existing device, or nil. The
// returned link is nil if the device is not up.
func (k *Kernel) applyWireGuard(ctx context.Context, e plan.Encryption, generation int64, link netlink.Link) (netlink.Link, error) {
	name := plan.WireGuardName(k.cfg.Prefix, generation)
	// Give the device the full MTU of the physical network between the hosts, without subtracting WireGuard's overhead.
	// Guests that still use the larger MTU of unencrypted tunnels then keep working: their packets are fragmented after
	// encryption instead of being dropped.
	mtu, err := UnderlayMTU(e.Underlay)
	if err != nil {
		return link, err
	}

	if link == nil {
		if err := k.runStep("create link "+name, func() error { return k.createWireGuard(ctx, name) }); err != nil {
			return nil, err
		}
		if link, err = netlink.LinkByName(name); err != nil {
			return nil, fmt.Errorf("find the new link %s: %w", name, err)
		}
	}

	if err = k.loosenReversePath(link); err == nil {
		err = k.configureWireGuard(name, e, generation)
	}
	if err == nil {
		err = k.applyLink(link, nil, mtu, "")
	}
	if errors.Is(err, unix.EADDRINUSE) {
		err = fmt.Errorf("%w: another program uses UDP port %d; choose another --wireguard-port for this host", err, e.PortOf(generation))
	}

	if err != nil && link.Attrs().Flags&net.FlagUp == 0 {
		return nil, err
	}
	return link, err
}

// loosenReversePath sets a device's reverse path filter, the kernel's check against forged sources, to loose mode.
// Strict mode accepts a packet only if the normal route back to its sender uses the same device, which is not so for
// the other hosts' packets. Even loose mode drops those packets on a device without an address, so the device gets an
// address that the host never sends from.
func (k *Kernel) loosenReversePath(link netlink.Link) error {
	name := link.Attrs().Name
	err := netlink.AddrAdd(link, &netlink.Addr{IPNet: ipnet(netip.MustParsePrefix("169.254.0.3/32")), Scope: unix.RT_SCOPE_HOST})
	if err != nil && !errors.Is(err, unix.EEXIST) {
		return fmt.Errorf("add an address to %s: %w", name, err)
	}
	return k.applySysctls([]plan.Sysctl{
		{Path: "net/ipv4/conf/" + name + "/rp_filter", Value: "2"},
		{Path: "net/ipv6/conf/" + name + "/disable_ipv6", Value: "1", Optional: true},
	}, "")
}

// createWireGuard creates a WireGuard device. If the kernel lacks WireGuard, it falls back to the userspace program
// wireguard-go.
func (k *Kernel) createWireGuard(ctx context.Context, name string) error {
	loadModule("wireguard")
	err := netlink.LinkAdd(&netlink.Wireguard{LinkAttrs: netlink.LinkAttrs{Name: name, TxQLen: -1}})
	if !errors.Is(err, unix.EOPNOTSUPP) {
		return err
	}

	if _, err := exec.LookPath("wireguard-go"); err != nil {
		return errors.New("the kernel has no WireGuard module; Debian's and Ubuntu's own kernels have it")
	}
	_, err = k.runCommand(ctx, "", "wireguard-go", name)
	return err
}

// configureWireGuard sets a device's key, its UDP port and its peers, which are the other hosts. The private key is
// generated here, and is stored only in the device.
func (k *Kernel) configureWireGuard(name string, e plan.Encryption, generation int64) error {
	client, err := wgctrl.New()
	if err != nil {
		return fmt.Errorf("open the WireGuard control interface: %w", err)
	}
	defer client.Close()

	device, err := client.Device(name)
	if err != nil {
		return fmt.Errorf("read %s: %w", name, err)
	}

	change := wgtypes.Config{Peers: peerChanges(device.Peers, wantedPeers(e, generation))}
	if device.PrivateKey == (wgtypes.Key{}) {
		key, err := wgtypes.GeneratePrivateKey()
		if err != nil {
			return err
		}
		change.PrivateKey = &key
	}
	if port := e.PortOf(generation); device.ListenPort != port {
		change.ListenPort = &port
	}

	if change.PrivateKey == nil && change.ListenPort == nil && len(change.Peers) == 0 {
		return nil
	}
	return k.runStep("configure "+name, func() error { return client.ConfigureDevice(name, change) })
}

// wantedPeers returns the configuration of the other hosts for one key generation, by public key.
func wantedPeers(e plan.Encryption, generation int64) map[wgtypes.Key]wgtypes.PeerConfig {
	var keepalive time.Duration
	if generation == e.Probe {
		keepalive = probeKeepalive
	}
	peers := map[wgtypes.Key]wgtypes.PeerConfig{}
	for _, p := range e.Peers {
		if key, err := wgtypes.ParseKey(p.Keys[generation].Public); err == nil { // skip a host that has not published a key yet
			peers[key] = wgtypes.PeerConfig{
				PublicKey: key, Endpoint: &net.UDPAddr{IP: p.Underlay.AsSlice(), Port: p.Keys[generation].Port},
				ReplaceAllowedIPs: true, AllowedIPs: []net.IPNet{*ipnet(netip.PrefixFrom(p.Underlay, 32))}, PersistentKeepaliveInterval: &keepalive,
			}
		}
	}
	return peers
}

// peerChanges returns the changes that turn have into want. It omits unchanged peers, so that their sessions continue.
// It modifies want.
func peerChanges(have []wgtypes.Peer, want map[wgtypes.Key]wgtypes.PeerConfig) (changes []wgtypes.PeerConfig) {
	for _, p := range have {
		w, wanted := want[p.PublicKey]
		switch {
		case !wanted:
			changes = append(changes, wgtypes.PeerConfig{PublicKey: p.PublicKey, Remove: true})
		case p.Endpoint.String() == w.Endpoint.String() && p.PersistentKeepaliveInterval == *w.PersistentKeepaliveInterval &&
			len(p.AllowedIPs) == 1 && p.AllowedIPs[0].String() == w.AllowedIPs[0].String():
			delete(want, p.PublicKey)
		}
	}

	for _, w := range want {
		changes = append(changes, w)
	}
	return changes
}

// EncryptionState is what the host's WireGuard devices report.
type EncryptionState struct {
	Keys       map[int64]plan.PeerKey // this host's public keys and ports, by generation
	Unanswered []string               // the IDs of the hosts that have not completed a handshake with the generation that is being tested
	Userspace  bool                   // a device is run by wireguard-go instead of the kernel
}

// EncryptionState reads the state of the WireGuard devices for the key generations in e. A device that is missing or
// has no key is left out.
func (k *Kernel) EncryptionState(e plan.Encryption) (EncryptionState, error) {
	state := EncryptionState{Keys: map[int64]plan.PeerKey{}}
	client, err := wgctrl.New()
	if err != nil {
		return state, fmt.Errorf("open the WireGuard control interface: %w", err)
	}
	defer client.Close()

	heard := map[string]bool{}
	for _, generation := range e.Generations() {
		device, err := client.Device(plan.WireGuardName(k.cfg.Prefix, generation))
		if err != nil || device.PrivateKey == (wgtypes.Key{}) {
			continue
		}
		state.Keys[generation] = plan.PeerKey{Public: device.PublicKey.String(), Port: cmp.Or(device.ListenPort, e.PortOf(generation))}
		state.Userspace = state.Userspace || device.Type == wgtypes.Userspace
		for _, p := range device.Peers {
			heard[p.PublicKey.String()] = p.LastHandshakeTime.Unix() > 0
		}
	}

	for _, p := range e.Peers {
		if e.Probe != 0 && !heard[p.Keys[e.Probe].Public] {
			state.Unanswered = append(state.Unanswered, p.ID)
		}
	}
	return state, nil
}

// UnderlayMTU returns the MTU of the device that has the host's underlay address, which is its address in the physical
// network between the hosts.
func UnderlayMTU(underlay netip.Addr) (int, error) {
	addresses, err := nlmsg.Retry(func() ([]netlink.Addr, error) { return netlink.AddrList(nil, netlink.FAMILY_V4) })
	if err != nil {
		return 0, fmt.Errorf("list the host's addresses: %w", err)
	}
	i := slices.IndexFunc(addresses, func(a netlink.Addr) bool { return a.IP.Equal(underlay.AsSlice()) })
	if i < 0 {
		return 0, fmt.Errorf("no network interface has the underlay address %s", underlay)
	}

	link, err := netlink.LinkByIndex(addresses[i].LinkIndex)
	if err != nil {
		return 0, fmt.Errorf("find the device with the address %s: %w", underlay, err)
	}
	return link.Attrs().MTU, nil
}
