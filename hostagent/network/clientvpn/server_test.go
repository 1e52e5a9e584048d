package clientvpn

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/crypto/vpnca"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/proto/agentpb"
)

// described returns a server on the loopback address, and the profile of a client that configures no device.
func described(t *testing.T) (*agentpb.ClientVPN, string) {
	ca, err := vpnca.New("test")
	require.NoError(t, err)
	server, err := ca.Server("server")
	require.NoError(t, err)
	client, err := ca.Client("a\tlaptop")
	require.NoError(t, err)
	return &agentpb.ClientVPN{
		Id: "cvpn-endpoint-1", Address: "127.0.0.1", Protocol: "tcp", Port: 443, Clients: "10.240.0.0/12", DnsServers: []string{"10.0.0.2"},
		Certificate: server.PEM, Key: server.Key, ClientAuthorities: ca.PEM,
	}, vpnca.Profile("client\ndev tun1\nproto tcp\nremote 127.0.0.1 443\nifconfig-noexec\nroute-noexec\nverb 3\n<ca>\n"+string(ca.PEM)+"</ca>\n", client)
}

func TestBannerStaysText(t *testing.T) {
	v, _ := described(t)
	v.Banner = "\"\nup /bin/sh\\\n,route 1.2.3.4 " + strings.Repeat("😀", 1300)
	f, err := configure(v, account{"nobody", "nogroup"})
	require.NoError(t, err)
	for line := range strings.Lines(string(f[configFile])) {
		text, isBanner := strings.CutPrefix(line, `push "echo msg-n `)
		if len(line) > 255 || strings.HasPrefix(line, "up") || (isBanner && strings.ContainsAny(strings.TrimSuffix(text, "\"\n"), "\"\\, ")) {
			t.Errorf("the line %q", line)
		}
	}
}

func TestAuthorizationRulesRestartNothing(t *testing.T) {
	v, _ := described(t)
	before, err := configure(v, account{})
	require.NoError(t, err)
	v.Authorized, v.LogConnections = []string{"10.0.0.0/8"}, true
	if after, _ := configure(v, account{}); after.version() != before.version() {
		t.Error("a rule changes OpenVPN's files")
	}
	v.Revocations = []byte("a list")
	if after, _ := configure(v, account{}); after.version() == before.version() {
		t.Error("a revocation list does not change OpenVPN's files")
	}
}

func TestHistory(t *testing.T) {
	h, now := history{serverID: "a"}, time.Unix(1000, 0)
	brief, staying := client{clientID: 1, connectedUnix: 1000}, client{clientID: 2, connectedUnix: 1000}
	if began, ended := h.update([]client{brief, staying}, []client{staying}, now); len(began) != 2 || len(ended) != 1 || ended[0].Id != h.idOf(brief) {
		t.Errorf("began %v, ended %v", began, ended)
	}
	if began, ended := h.update(nil, []client{staying}, now.Add(2*endedRetention)); len(began)+len(ended) != 0 || len(h.all) != 1 {
		t.Errorf("after two hours: began %v, ended %v, known %v", began, ended, h.all)
	}
}

// TestSessionOverTCP runs a real server and client in one namespace. TestClientVPN in internal/test/labtest sends packets.
func TestSessionOverTCP(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "openvpn", "setpriv", "ip")
	namespace, run := fmt.Sprint("mica-test-vpn-", os.Getpid()), t.TempDir()
	require.NoError(t, netns.Create(namespace))
	t.Cleanup(func() { require.NoError(t, netns.Delete(namespace)) })
	require.NoError(t, exec.Command("ip", "netns", "exec", namespace, "sh", "-ec", "ip link set lo up; ip tuntap add tun0 mode tun user 0").Run())

	v, profile := described(t)
	v.SessionSeconds, v.DisconnectOnTimeout, v.Banner = 5, true, "Hello, "+strings.Repeat("ü", 1390)
	var wanted atomic.Pointer[agentpb.ClientVPN]
	wanted.Store(v)
	reports := make(chan string, 100)
	s := New(Config{
		ID: "cvpn-assoc-1", Dir: Dir(run, "eni-1"), Wanted: wanted.Load, Log: slog.New(slog.DiscardHandler),
		InNamespace: func(fn func() error) error { return netns.In(namespace, fn) },
		Report:      func(s *agentpb.NodeStatus) { reports <- s.Failure },
	})
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	done := make(chan error)
	go func() { done <- s.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		require.NoError(t, <-done)
		require.NoError(t, Sweep(run, func(string) bool { return false }))
	})
	if failure := <-reports; failure != "" {
		t.Fatal(failure)
	}

	file := filepath.Join(run, "client.ovpn")
	require.NoError(t, os.WriteFile(file, []byte(profile), 0o600))
	out, _ := exec.CommandContext(ctx, "ip", "netns", "exec", namespace, "openvpn", "--config", file).CombinedOutput() // the log says why it ended
	for _, want := range []string{"redirect-gateway def1", "dhcp-option DNS 10.0.0.2", "msg-n Hello%2C%20", "Initialization Sequence Completed", "server-pushed-halt"} {
		if !strings.Contains(string(out), want) {
			t.Errorf("the client's log lacks %q:\n%s", want, out)
		}
	}
	list, err := s.Connections(nil)
	if c := list.GetConnections(); err != nil || len(c) != 1 || c[0].CommonName != "a_laptop" || c[0].ClientIp != "10.240.0.2" {
		t.Errorf("the connections: %v, %v", c, err)
	}

	broken := proto.CloneOf(v)
	broken.Key = []byte("not a key")
	wanted.Store(broken)
	if failure := <-reports; !strings.Contains(failure, "openvpn") || s.process.PID() != 0 {
		t.Errorf("with a broken key: %q, process %d", failure, s.process.PID())
	}
}
