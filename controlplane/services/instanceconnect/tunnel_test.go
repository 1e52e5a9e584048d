package instanceconnect_test

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"
	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/instanceconnect"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// echo returns a connection to a fake guest that echoes its input.
func echo() net.Conn {
	ours, theirs := net.Pipe()
	go func() { _, _ = io.Copy(theirs, theirs); theirs.Close() }()
	return ours
}

// TestTunnel checks that a presigned URL, like that of `aws ec2-instance-connect open-tunnel`, connects to a guest. A
// URL that is not the caller's, or was signed for another request, is refused.
func TestTunnel(t *testing.T) {
	var asked string
	c := servicetest.New(t, func(_ *services.Config, cfg *server.Config) {
		cfg.Tunnel = func(_ context.Context, endpoint string, to netip.AddrPort) (io.ReadWriteCloser, error) {
			if to.Port() == 23 {
				return nil, errors.New("nobody answers")
			}
			asked = endpoint + " " + to.String()
			return echo(), nil
		}
	})
	subnet := c.CLI(servicetest.Account, "ec2", "describe-subnets", "--query", "Subnets[0].SubnetId", "--output", "text")
	endpoint := c.CLI(servicetest.Account, "ec2", "create-instance-connect-endpoint", "--subnet-id", subnet, "--query", "InstanceConnectEndpoint.InstanceConnectEndpointId", "--output", "text")
	dial := func(account, service, query string) (*websocket.Conn, *http.Response, error) {
		t.Helper()
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, c.URL+"/openTunnel?"+query, nil)
		require.NoError(t, err)
		signer := auth.Signer{AccessKey: "AK" + account, Secret: "secret", Region: servicetest.Region, Service: service}
		require.NoError(t, signer.Presign(r, time.Now(), time.Minute))
		return websocket.Dial(t.Context(), strings.Replace(r.URL.String(), "http", "ws", 1), nil) //nolint:bodyclose // the library closes it
	}
	const signs, to = "ec2-instance-connect", "&remotePort=22&privateIpAddress=10.0.0.5"
	ws, _, err := dial(servicetest.Account, signs, "instanceConnectEndpointId="+endpoint+to+"&maxTunnelDuration=60")
	require.NoError(t, err)
	require.NoError(t, ws.Write(t.Context(), websocket.MessageBinary, []byte("SSH-2.0")))
	if _, got, err := ws.Read(t.Context()); err != nil || string(got) != "SSH-2.0" || asked != endpoint+" 10.0.0.5:22" {
		t.Errorf("%q, %v, asked for %s", got, err, asked)
	}
	_ = ws.Close(websocket.StatusNormalClosure, "")
	for _, tt := range []struct {
		account, service, query string
		status                  int
	}{
		{servicetest.Operator, signs, "instanceConnectEndpointId=" + endpoint + to, http.StatusNotFound},
		{servicetest.Account, "ec2", "instanceConnectEndpointId=" + endpoint + to, http.StatusForbidden},
		{servicetest.Account, signs, "instanceConnectEndpointId=" + endpoint + "&remotePort=0&privateIpAddress=10.0.0.5", http.StatusBadRequest},
		{servicetest.Account, signs, "instanceConnectEndpointId=" + endpoint + to + "&maxTunnelDuration=3601", http.StatusBadRequest},
		{servicetest.Account, signs, "instanceConnectEndpointId=" + endpoint + "&remotePort=23&privateIpAddress=10.0.0.5", http.StatusBadGateway},
	} {
		_, resp, err := dial(tt.account, tt.service, tt.query)
		if err == nil || resp == nil || resp.StatusCode != tt.status {
			t.Errorf("%+v: %v, %v", tt, resp, err)
		}
	}
}

// TestSerialConsole checks that only a key sent to the serial console opens it over SSH, for one session at a time.
func TestSerialConsole(t *testing.T) {
	c := servicetest.New(t, nil)
	id := running(t, c)
	keyOf := func(seed byte) ssh.Signer {
		s, err := ssh.NewSignerFromKey(ed25519.NewKeyFromSeed(append(make([]byte, 31), seed)))
		require.NoError(t, err)
		return s
	}
	c.CLI(servicetest.Account, "ec2-instance-connect", "send-serial-console-ssh-public-key", "--instance-id", id, "--ssh-public-key", string(ssh.MarshalAuthorizedKey(keyOf(1).PublicKey())))
	now := time.Now()
	serial := &instanceconnect.SerialConsole{DB: store.DB(c.DB), HostKey: keyOf(0), Now: func() time.Time { return now }, Log: slog.New(slog.DiscardHandler),
		Open: func(context.Context, string) (io.ReadWriteCloser, error) { return echo(), nil }}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- serial.Serve(ctx, l) }()
	defer func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}()
	dial := func(user string, key ssh.Signer) (*ssh.Client, error) {
		return ssh.Dial("tcp", l.Addr().String(), &ssh.ClientConfig{User: user, Auth: []ssh.AuthMethod{ssh.PublicKeys(key)}, HostKeyCallback: ssh.FixedHostKey(keyOf(0).PublicKey())})
	}
	client, err := dial(id+".port0", keyOf(1))
	require.NoError(t, err)
	defer client.Close()
	session, err := client.NewSession()
	require.NoError(t, err)
	in, _ := session.StdinPipe()
	out, _ := session.StdoutPipe()
	require.NoError(t, errors.Join(session.RequestPty("xterm", 24, 80, nil), session.Shell()))
	got := make([]byte, 6)
	if _, err := io.WriteString(in, "login:"); err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadFull(out, got); err != nil || string(got) != "login:" {
		t.Errorf("%q, %v", got, err)
	}
	second, err := dial(id+".port0", keyOf(1))
	require.NoError(t, err)
	defer second.Close()
	other, err := second.NewSession()
	require.NoError(t, err)
	var says strings.Builder
	other.Stderr = &says
	require.NoError(t, other.Shell())
	_ = other.Wait()
	if !strings.Contains(says.String(), "another session") {
		t.Errorf("a second visitor hears %q", says.String())
	}
	for user, key := range map[string]ssh.Signer{id + ".port0": keyOf(2), id: keyOf(1), "i-0123456789abcdef0.port0": keyOf(1)} {
		if _, err := dial(user, key); err == nil {
			t.Errorf("%s came in", user)
		}
	}
	c.CLI(servicetest.Account, "ec2", "disable-serial-console-access")
	if _, err := dial(id+".port0", keyOf(1)); err == nil {
		t.Error("the account forbids it, and somebody came in")
	}
	c.CLI(servicetest.Account, "ec2", "enable-serial-console-access")
	now = now.Add(instanceconnect.Life)
	if _, err := dial(id+".port0", keyOf(1)); err == nil {
		t.Error("somebody came in after the minute")
	}
}
