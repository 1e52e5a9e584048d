package daemon

import (
	"cmp"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// certificateFiles is the owner's certificate. Each use reads the files again. That costs little beside a handshake, and
// it notices every way of replacing a file, including a changed symbolic link.
type certificateFiles struct {
	certFile, keyFile string
	log               *slog.Logger

	mu       sync.Mutex
	contents [2]string // of both files, when they were last parsed
	cert     *tls.Certificate
	problem  error // why the files on disk are not in use
}

// openCertificateFiles fails if the files do not contain a usable pair.
func openCertificateFiles(c *settings.Config, log *slog.Logger) (*certificateFiles, error) {
	f := &certificateFiles{certFile: c.TLSCert, keyFile: cmp.Or(c.TLSKey, c.TLSCert), log: log}
	_, err := f.current()
	return f, c.Named("tls-cert", err)
}

// current returns the last good certificate, and the reason if the files on disk are not usable.
func (f *certificateFiles) current() (*tls.Certificate, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	before := f.problem
	f.problem = f.reload()
	if f.problem != nil && f.cert != nil && (before == nil || before.Error() != f.problem.Error()) {
		f.log.Warn("cannot use the changed certificate files; the previous certificate stays in use", "err", f.problem)
	}
	return f.cert, f.problem
}

func (f *certificateFiles) reload() error {
	var contents [2]string
	for i, path := range []string{f.certFile, f.keyFile} {
		b, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		contents[i] = string(b)
	}
	if f.cert != nil && contents == f.contents {
		return nil
	}
	cert, err := f.parse(contents[0], contents[1])
	if err != nil {
		return err
	}
	if f.cert != nil {
		if now := time.Now(); now.After(cert.Leaf.NotAfter) || now.Before(cert.Leaf.NotBefore) {
			return fmt.Errorf("%s is valid only from %s to %s", f.certFile, formatTime(cert.Leaf.NotBefore), formatTime(cert.Leaf.NotAfter))
		}
		f.log.Info("reloaded the certificate", "file", f.certFile, "expires", cert.Leaf.NotAfter)
	}
	f.contents, f.cert = contents, cert
	return nil
}

// parse accepts the server's certificate at any position in the chain.
func (f *certificateFiles) parse(certText, keyText string) (*tls.Certificate, error) {
	chain, err := pemBlocks(f.certFile, certText, "CERTIFICATE")
	if err != nil {
		return nil, err
	}
	keys, err := pemBlocks(f.keyFile, keyText, "PRIVATE KEY")
	if strings.Contains(pasted.Text([]byte(keyText)), " ENCRYPTED ") || strings.Contains(keyText, ",ENCRYPTED") {
		return nil, fmt.Errorf("the key in %s is protected by a passphrase; remove the passphrase with `openssl pkey`", f.keyFile)
	}
	if err != nil {
		return nil, err
	}
	var first error
	for i := range chain {
		ordered := slices.Concat(chain[i:i+1], chain[:i], chain[i+1:])
		cert, err := tls.X509KeyPair(slices.Concat(ordered...), keys[0])
		if err == nil {
			if len(cert.Leaf.DNSNames)+len(cert.Leaf.IPAddresses) == 0 {
				return nil, errors.New(f.certFile + " has no subject alternative names, which clients require")
			}
			return &cert, nil
		}
		first = cmp.Or(first, err)
	}
	return nil, fmt.Errorf("%s and %s are not a certificate and its key: %w", f.certFile, f.keyFile, first)
}

// pemBlocks returns the encoded blocks whose type ends with kind. It fails if there are none.
func pemBlocks(path, text, kind string) (out [][]byte, err error) {
	blocks, err := pasted.PEM([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	for _, block := range blocks {
		if strings.HasSuffix(block.Type, kind) {
			out = append(out, pem.EncodeToMemory(block))
		}
	}
	if len(out) == 0 {
		return nil, fmt.Errorf("%s contains no %s in PEM format", path, strings.ToLower(kind))
	}
	return out, nil
}

// readCertificates returns the certificates of a file as clean PEM.
func readCertificates(path string) ([]byte, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	blocks, err := pemBlocks(path, string(b), "CERTIFICATE")
	return slices.Concat(blocks...), err
}

func formatTime(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
