package sitevpn

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/strongswan/govici/vici"

	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// The files of charon, strongSwan's daemon. It sees the tunnel's directory as /run. Debian's AppArmor profile allows
// /run/charon.*, so the profile needs no change, and charon cannot reach the host's other sockets.
const (
	charonConfig = "charon.conf"
	charonSocket = "charon.vici"
	charonLog    = "charon.log"
)

// charonCapabilities are what charon needs until it has opened its sockets and changed its user.
const charonCapabilities = "+net_admin,+net_bind_service,+chown,+setuid,+setgid,+setpcap"

// userSpaceDevice is the tun device that charon creates if it encrypts packets itself.
const userSpaceDevice = "ipsec0"

// commandTimeout is how long charon may take to answer.
const commandTimeout = 10 * time.Second

// PluginDir is where Debian and Ubuntu install strongSwan's plugins, which they divide among several packages.
const PluginDir = "/usr/lib/ipsec/plugins"

// RequiredPlugins returns the paths of the optional plugins that IPsec tunnels need on this host.
func RequiredPlugins() []string {
	plugins := []string{PluginDir + "/libstrongswan-openssl.so"}
	if !kernel.HasIPsec() {
		plugins = append(plugins, PluginDir+"/libstrongswan-kernel-libipsec.so")
	}
	return plugins
}

// HasStrongSwan reports whether this host can run IPsec tunnels.
func HasStrongSwan() bool {
	if _, err := exec.LookPath("charon-systemd"); err != nil {
		return false
	}

	missing := func(path string) bool {
		_, err := os.Stat(path)
		return err != nil
	}
	return missing(PluginDir) || !slices.ContainsFunc(RequiredPlugins(), missing)
}

// strongSwan is the engine of an IPsec tunnel. Each tunnel has its own charon, which knows only that tunnel's key.
type strongSwan struct {
	*tunnel
	spec *agentpb.VPNTunnel
}

func (s strongSwan) settings() string {
	inKernel := kernel.HasIPsec()
	connection, _ := connectionMessage(s.spec, inKernel) // start reports the error
	return fmt.Sprintf("%s\n%v\n%x", daemonConfig(s.spec.GetIpsec(), inKernel, ""), connection, s.spec.GetIpsec().PresharedKey)
}

func (s strongSwan) needsProcess() bool { return true }

func (s strongSwan) start(ctx context.Context) error {
	if !HasStrongSwan() {
		return errors.New("strongSwan or one of its plugins is not installed; `mica doctor` on the host names the packages")
	}

	inKernel := kernel.HasIPsec()
	err := s.inOwnNamespace(func() error {
		if inKernel {
			return kernel.FlushIPsec()
		}
		return kernel.DeleteDevice(userSpaceDevice)
	})
	if err != nil {
		return fmt.Errorf("remove the state of an earlier strongSwan: %w", err)
	}

	if err := s.launchCharon(ctx, inKernel); err != nil {
		return err
	}
	if err := s.createDevice(inKernel); err != nil {
		return err
	}
	return s.load(ctx, inKernel)
}

// launchCharon starts charon without any connection. It changes to the user nobody, and keeps only the capability to
// install keys in the kernel.
func (s strongSwan) launchCharon(ctx context.Context, inKernel bool) error {
	_, group, err := nobody()
	if err != nil {
		return err
	}
	if err := os.WriteFile(s.Path(charonConfig), []byte(daemonConfig(s.spec.GetIpsec(), inKernel, group)), 0o600); err != nil {
		return err
	}

	// The log is opened again under its new path, because AppArmor also checks the files that a program inherits.
	const replaceRun = `mount --no-mtab --bind . /run && exec "$@" >> /run/` + charonLog + ` 2>&1`
	answers := func() bool { return s.PID() != 0 && s.call(ctx, "version", nil) == nil }

	return s.launch(ctx, answers,
		"unshare", "--mount", "--propagation", "slave", "sh", "-c", replaceRun, "sh",
		"setpriv", "--no-new-privs", "--inh-caps=-all", "--bounding-set=-all,"+charonCapabilities,
		"env", "STRONGSWAN_CONF=/run/"+charonConfig, "charon-systemd")
}

// createDevice gives the router box a device that leads into the tunnel.
func (s strongSwan) createDevice(inKernel bool) error {
	if inKernel {
		if err := s.inOwnNamespace(func() error { return kernel.CreateXFRMDevice(s.device) }); err != nil {
			return fmt.Errorf("create an XFRM interface: %w", err)
		}
		return s.kernel.MoveTunnelDevice(s.id, s.device)
	}

	if err := s.kernel.MoveTunnelDevice(s.id, userSpaceDevice); err != nil {
		return err
	}

	// In user space, charon gives up a tunnel unless it can add a route through a device with that name, from an address
	// of the cloud's side. It gets a placeholder for both. Nothing uses the route.
	var addresses []netip.Addr
	for _, text := range append([]string{s.spec.CloudBlock}, s.spec.CloudNetworks...) {
		if block, err := netip.ParsePrefix(text); err == nil && block.Addr().IsGlobalUnicast() && !block.IsSingleIP() {
			addresses = append(addresses, block.Addr())
		}
	}
	return s.inOwnNamespace(func() error { return kernel.CreatePlaceholder(userSpaceDevice, addresses) })
}

// load sends the key and the connection to charon. The key is never written to a file.
func (s strongSwan) load(ctx context.Context, inKernel bool) error {
	key, err := vici.MarshalMessage(map[string]string{"type": "IKE", "data": string(s.spec.GetIpsec().PresharedKey)})
	if err != nil {
		return err
	}
	connection, err := connectionMessage(s.spec, inKernel)
	if err != nil {
		return err
	}

	if err := s.call(ctx, "load-shared", key); err != nil {
		return err
	}
	return s.call(ctx, "load-conn", connection)
}

// securityAssociation is the part of charon's description of a session that Mica reads. The session (IKE SA) negotiates
// the keys for packets (child SAs).
type securityAssociation struct {
	State    string `vici:"state"`
	Children map[string]struct {
		State string `vici:"state"`
	} `vici:"child-sas"`
}

func (s strongSwan) observe(ctx context.Context) (tunnelState, error) {
	sessions, err := s.sessions(ctx)
	if err != nil {
		return tunnelState{}, fmt.Errorf("ask strongSwan for its state: %w", err)
	}

	connecting := false
	for _, session := range sessions {
		connecting = connecting || session.State == "CONNECTING"
		for _, child := range session.Children {
			if slices.Contains([]string{"INSTALLED", "UPDATING", "REKEYING", "REKEYED"}, child.State) {
				return tunnelState{connected: true}, nil
			}
		}
	}

	// charon keeps trying while the peer is silent, but stops if the peer refuses. That peer may have been fixed since.
	if s.spec.GetIpsec().Initiates && !connecting && time.Since(s.initiated) > retryDelay {
		s.initiated = time.Now()
		err = s.initiate(ctx)
	}
	return tunnelState{detail: explainLog(s.logTail())}, err
}

// maxSessions is how many of charon's sessions are read. A tunnel has one, and a few more while keys are renewed, but
// anybody can leave half-open ones.
const maxSessions = 1000

// sessions lists charon's sessions. Each arrives as an event before the command's response. The library's CallStreaming
// is not used, because it loses the events if the response has arrived too.
func (s strongSwan) sessions(ctx context.Context) ([]securityAssociation, error) {
	events := make(chan vici.Event, maxSessions)
	err := s.withSession(ctx, func(ctx context.Context, session *vici.Session) error {
		session.NotifyEvents(events)
		defer session.StopEvents(events)

		if err := session.Subscribe("list-sa"); err != nil {
			return err
		}
		_, err := session.Call(ctx, "list-sas", nil)
		return err
	})
	if err != nil {
		return nil, err
	}

	var all []securityAssociation
	for len(events) > 0 {
		description, ok := (<-events).Message.Get(connectionName).(*vici.Message)
		if !ok {
			continue // a peer that has not been identified yet
		}

		var session securityAssociation
		if err := vici.UnmarshalMessage(description, &session); err != nil {
			return nil, err
		}
		all = append(all, session)
	}
	return all, nil
}

// initiate makes charon open the tunnel. A negative timeout means that the command does not wait for the result.
func (s strongSwan) initiate(ctx context.Context) error {
	request, err := vici.MarshalMessage(map[string]string{"child": connectionName, "timeout": "-1"})
	if err != nil {
		return err
	}
	return s.call(ctx, "initiate", request)
}

// call sends a command to charon.
func (s strongSwan) call(ctx context.Context, command string, request *vici.Message) error {
	return s.withSession(ctx, func(ctx context.Context, session *vici.Session) error {
		if _, err := session.Call(ctx, command, request); err != nil {
			return fmt.Errorf("strongSwan: %s: %w", command, err)
		}
		return nil
	})
}

// withSession calls fn with a connection to charon's control socket.
func (s strongSwan) withSession(ctx context.Context, fn func(context.Context, *vici.Session) error) error {
	dial := func(context.Context, string, string) (net.Conn, error) { return s.Dial(charonSocket) }
	session, err := vici.NewSession(vici.WithDialContext(dial))
	if err != nil {
		return err
	}
	defer session.Close()

	ctx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()
	return fn(ctx, session)
}

// logHints translate lines of charon's log for the connection's owner, who cannot read that log.
var logHints = []struct {
	phrases []string
	hint    string
}{
	{[]string{"MAC mismatched", "AUTHENTICATION_FAILED", "decryption failed"}, "Authentication has failed. Check the pre-shared key at both ends."},
	{[]string{"NO_PROPOSAL_CHOSEN", "N(NO_PROP)"}, "The two ends have no IKE version or algorithms in common."},
	{[]string{"TS_UNACCEPTABLE", "N(TS_UNACCEPT)"}, "The two ends do not agree on the networks that use the tunnel."},
	{[]string{"retransmit 1 of", "giving up after"}, "The peer does not answer."},
	{[]string{"received DELETE for"}, "The peer has closed the tunnel."},
	{[]string{"established with SPIs"}, ""},
}

// explainLog returns the hint for the newest line of a log that has one.
func explainLog(log string) string {
	for _, line := range slices.Backward(strings.Split(log, "\n")) {
		for _, h := range logHints {
			if slices.ContainsFunc(h.phrases, func(phrase string) bool { return strings.Contains(line, phrase) }) {
				return h.hint
			}
		}
	}
	return ""
}
