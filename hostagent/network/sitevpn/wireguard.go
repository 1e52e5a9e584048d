package sitevpn

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os/exec"
	"time"

	"golang.zx2c4.com/wireguard/wgctrl"
	"golang.zx2c4.com/wireguard/wgctrl/wgtypes"

	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// keepalive keeps the mappings of NAT routers open. It also makes WireGuard repeat its handshake every two minutes
	// on an idle tunnel, which is the only sign that the peer is alive.
	keepalive = 25 * time.Second
	// sessionLifetime is how long the keys of a handshake are valid: Reject-After-Time in WireGuard's paper.
	sessionLifetime = 180 * time.Second
)

// HasWireGuard reports whether this host can run WireGuard tunnels.
func HasWireGuard() bool {
	_, err := exec.LookPath("wireguard-go")
	return err == nil || kernel.HasWireGuard()
}

// wireGuard is the engine of a WireGuard tunnel. It uses the kernel's WireGuard, or else the program wireguard-go.
type wireGuard struct {
	*tunnel
	spec *agentpb.VPNTunnel
}

func (w wireGuard) settings() string {
	s := w.spec.GetWireguard()
	return fmt.Sprintf("wireguard %x %x %x %s %d", s.PrivateKey, s.PresharedKey, s.PeerKey, w.spec.PeerAddress, s.PeerPort)
}

func (w wireGuard) needsProcess() bool { return !kernel.HasWireGuard() }

func (w wireGuard) start(ctx context.Context) error {
	config, err := w.config()
	if err != nil {
		return err
	}

	if err := w.createDevice(ctx); err != nil {
		return err
	}
	if err := w.kernel.MoveTunnelDevice(w.id, w.device); err != nil {
		return err
	}
	return w.control(func(c *wgctrl.Client) error { return c.ConfigureDevice(w.device, config) })
}

// createDevice creates the device in the tunnel's namespace, where its UDP socket stays.
func (w wireGuard) createDevice(ctx context.Context) error {
	if kernel.HasWireGuard() {
		return w.inOwnNamespace(func() error { return kernel.CreateWireGuardDevice(w.device) })
	}
	if !HasWireGuard() {
		return errors.New("the host's kernel has no WireGuard module; install the package wireguard-go")
	}

	answers := func() bool {
		_, err := w.read()
		return err == nil
	}
	return w.launch(ctx, answers,
		"setpriv", "--no-new-privs", "--inh-caps=-all", "--bounding-set=-all,+net_admin",
		"wireguard-go", "--foreground", w.device)
}

// config returns the device's configuration. The peer may use every address, because the box's firewall checks sources.
// A change of routes therefore does not interrupt the tunnel.
func (w wireGuard) config() (wgtypes.Config, error) {
	s := w.spec.GetWireguard()
	private, err1 := wgtypes.NewKey(s.PrivateKey)
	preshared, err2 := wgtypes.NewKey(s.PresharedKey)
	public, err3 := wgtypes.NewKey(s.PeerKey)
	if err := errors.Join(err1, err2, err3); err != nil {
		return wgtypes.Config{}, fmt.Errorf("the tunnel has an invalid key: %w", err)
	}

	peer := wgtypes.PeerConfig{
		PublicKey:                   public,
		PresharedKey:                &preshared,
		PersistentKeepaliveInterval: new(keepalive),
		AllowedIPs:                  []net.IPNet{{IP: net.IPv4zero.To4(), Mask: net.CIDRMask(0, 32)}},
	}

	// Without an address, WireGuard waits for the peer, and answers wherever its packets come from.
	if address, err := netip.ParseAddr(w.spec.PeerAddress); err == nil {
		peer.Endpoint = &net.UDPAddr{IP: address.AsSlice(), Port: int(s.PeerPort)}
	}
	return wgtypes.Config{PrivateKey: &private, ListenPort: new(plan.SiteWireGuardPort), Peers: []wgtypes.PeerConfig{peer}}, nil
}

func (w wireGuard) observe(context.Context) (tunnelState, error) {
	device, err := w.read()
	if err != nil {
		return tunnelState{}, fmt.Errorf("read the WireGuard device: %w", err)
	}
	if len(device.Peers) != 1 {
		return tunnelState{}, fmt.Errorf("the WireGuard device has %d peers instead of one", len(device.Peers))
	}

	// WireGuard never answers a wrong key, so that looks like a peer that is unreachable.
	switch handshake := device.Peers[0].LastHandshakeTime; {
	case handshake.Unix() <= 0:
		return tunnelState{detail: "No handshake has succeeded. Check the keys at both ends, and that UDP reaches the tunnel."}, nil
	case time.Since(handshake) > sessionLifetime:
		return tunnelState{detail: "The peer has stopped answering."}, nil
	}
	return tunnelState{connected: true}, nil
}

func (w wireGuard) read() (device *wgtypes.Device, err error) {
	err = w.control(func(c *wgctrl.Client) (err error) {
		device, err = c.Device(w.device)
		return err
	})
	return device, err
}

// control calls fn with a client for the WireGuard devices in the router box.
func (w wireGuard) control(fn func(*wgctrl.Client) error) error {
	return w.kernel.InBoxNamespace(w.box, func() error {
		client, err := wgctrl.New()
		if err != nil {
			return err
		}
		defer client.Close()
		return fn(client)
	})
}
