package daemon

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/services/instanceconnect"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// toGuest connects to a guest through a path of the operator's socket. On any server, the socket forwards to the
// leader, which reaches the guest's host.
func (s *serverProcess) toGuest(ctx context.Context, path string) (io.ReadWriteCloser, error) {
	var d net.Dialer
	conn, err := d.DialContext(ctx, "unix", s.cfg.AdminSocket())
	if err != nil {
		return nil, err
	}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	return operator.Join(conn, path)
}

// openTunnel connects to a guest from an instance connect endpoint.
func (s *serverProcess) openTunnel(ctx context.Context, endpoint string, to netip.AddrPort) (io.ReadWriteCloser, error) {
	return s.toGuest(ctx, fmt.Sprintf("/v1/endpoints/%s/tunnel?to=%s", endpoint, to))
}

// openSession connects to the data channel of a Session Manager session, which the leader serves.
func (s *serverProcess) openSession(ctx context.Context, id string) (io.ReadWriteCloser, error) {
	return s.toGuest(ctx, "/v1/ssm-sessions/"+url.PathEscape(id)+"/channel")
}

// serveSerialConsoles lets users connect to serial consoles by SSH, if the operator has enabled that.
func (s *serverProcess) serveSerialConsoles(ctx context.Context) error {
	if s.cfg.SerialListen == "" {
		return nil
	}
	key, err := hostKey(filepath.Join(s.cfg.DataDir, "serial-console.key"))
	if err != nil {
		return err
	}
	l, err := net.Listen("tcp", s.cfg.SerialListen)
	if err != nil {
		return fmt.Errorf("%w; choose another address with --serial-console-listen", err)
	}
	serial := &instanceconnect.SerialConsole{DB: s.node, HostKey: key, Now: s.cloudNow, Log: s.log, Open: func(ctx context.Context, instance string) (io.ReadWriteCloser, error) {
		return s.toGuest(ctx, "/v1/instances/"+instance+"/console")
	}}
	s.fronts.wg.Go(func() { s.end(serial.Serve(ctx, l)) })
	return nil
}

// hostKey returns the SSH host key in a file, and creates the key if the file does not exist.
func hostKey(file string) (ssh.Signer, error) {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		_, key, err := ed25519.GenerateKey(rand.Reader)
		if err != nil {
			return nil, err
		}
		block, err := ssh.MarshalPrivateKey(key, "mica serial console")
		if err != nil {
			return nil, err
		}
		text = pem.EncodeToMemory(block)
		if err := atomicfile.Write(file, text, 0o600); err != nil {
			return nil, err
		}
	} else if err != nil {
		return nil, err
	}
	key, err := ssh.ParsePrivateKey(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w; delete the file to generate a new key", file, err)
	}
	return key, nil
}
