package importrun

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/pem"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Keys has what the user needs to let this server and a source trust each other.
type Keys struct {
	// ServerKey is the line to add to the source's authorized_keys.
	ServerKey string `json:"server_key"`
	// HostKey is the key that the source has presented. Nothing has verified it.
	HostKey     string `json:"host_key"`
	Fingerprint string `json:"fingerprint"`
}

const connectLimit = 15 * time.Second

// Keys asks a source for its host key, without logging in.
func (s *Service) Keys(ctx context.Context, source Source) (Keys, error) {
	u, err := source.remote()
	if err != nil {
		return Keys{}, err
	}
	if u == nil {
		return Keys{}, invalid("this source needs no SSH keys")
	}

	own, err := s.publicKey()
	if err != nil {
		return Keys{}, err
	}

	address := net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "22"))
	key, err := readHostKey(ctx, address)
	if err != nil {
		return Keys{}, apierr.New("SourceUnreachable", "cannot reach SSH at %s: %v", address, err)
	}
	return Keys{ServerKey: keyLine(own) + " mica-import", HostKey: keyLine(key), Fingerprint: ssh.FingerprintSHA256(key)}, nil
}

func keyLine(key ssh.PublicKey) string {
	return strings.TrimSpace(string(ssh.MarshalAuthorizedKey(key)))
}

func readHostKey(ctx context.Context, address string) (key ssh.PublicKey, _ error) {
	ctx, cancel := context.WithTimeout(ctx, connectLimit)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })

	// The callback's error ends the handshake before the login.
	_, _, _, err = ssh.NewClientConn(conn, address, &ssh.ClientConfig{
		HostKeyAlgorithms: []string{ssh.KeyAlgoED25519, ssh.KeyAlgoECDSA256, ssh.KeyAlgoRSASHA512, ssh.KeyAlgoRSASHA256},
		HostKeyCallback: func(_ string, _ net.Addr, presented ssh.PublicKey) error {
			key = presented
			return errors.New("only the host key was wanted")
		},
	})
	if key == nil {
		return nil, err
	}
	return key, nil
}

func (s *Service) keyFile() string { return filepath.Join(s.Dir, "id_ed25519") }

// publicKey returns this server's key for imports, which it creates on first use.
func (s *Service) publicKey() (ssh.PublicKey, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	text, err := os.ReadFile(s.keyFile())
	if errors.Is(err, fs.ErrNotExist) {
		text, err = s.createKey()
	}
	if err != nil {
		return nil, err
	}

	signer, err := ssh.ParsePrivateKey(text)
	if err != nil {
		return nil, err
	}
	return signer.PublicKey(), nil
}

func (s *Service) createKey() ([]byte, error) {
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	block, err := ssh.MarshalPrivateKey(key, "")
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(s.Dir, 0o700); err != nil {
		return nil, err
	}

	text := pem.EncodeToMemory(block)
	return text, atomicfile.Write(s.keyFile(), text, 0o600)
}

// hostAlias is the name under which ssh looks the confirmed key up, whatever the source's name and port are.
const hostAlias = "mica-import-source"

// sshFlags returns the flags with which `mica import` never prompts, and accepts only the confirmed host key.
func (s *Service) sshFlags(source Source) ([]string, error) {
	u, err := source.remote()
	if err != nil || u == nil {
		return nil, err
	}
	key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(source.HostKey))
	if err != nil {
		return nil, invalid("the request lacks the source's host key; connect to the source again, and confirm its fingerprint")
	}

	// The file is named after its one key, so all runs for a source share it.
	name := strings.NewReplacer("SHA256:", "", "/", "_").Replace(ssh.FingerprintSHA256(key))
	knownHosts := filepath.Join(s.Dir, "hosts", name)
	if err := os.MkdirAll(filepath.Dir(knownHosts), 0o700); err != nil {
		return nil, err
	}
	if err := atomicfile.Write(knownHosts, []byte(hostAlias+" "+keyLine(key)+"\n"), 0o600); err != nil {
		return nil, err
	}

	var flags []string
	for _, option := range []string{
		"BatchMode=yes",
		"ConnectTimeout=15",
		"IdentityFile=" + quotePath(s.keyFile()),
		"IdentitiesOnly=yes",
		"IdentityAgent=none",
		"StrictHostKeyChecking=yes",
		"HostKeyAlias=" + hostAlias,
		"UserKnownHostsFile=" + quotePath(knownHosts),
		"GlobalKnownHostsFile=/dev/null",
		"UpdateHostKeys=no",
		"CheckHostIP=no",
	} {
		flags = append(flags, "--ssh-option="+option)
	}
	return flags, nil
}

// quotePath keeps ssh from splitting a path at spaces, and from expanding its percent signs.
func quotePath(path string) string {
	return `"` + strings.ReplaceAll(path, "%", "%%") + `"`
}
