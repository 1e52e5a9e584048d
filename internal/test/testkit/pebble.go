package testkit

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// Pebble is Let's Encrypt's ACME server for tests, on the loopback address.
type Pebble struct {
	Directory string       // the URL of its directory
	CAFile    string       // the certificate of its own HTTPS server
	Client    *http.Client // trusts CAFile
	Roots     *x509.CertPool
}

// StartPebble runs Pebble until the test ends. It asks only the given DNS server, and refuses names under blocked.test.
func StartPebble(t testing.TB, dnsServer string) *Pebble {
	t.Helper()
	NeedProgram(t, "pebble")
	dir, own := t.TempDir(), Certificate(t, "localhost")
	ports := []int{FreePort(t), FreePort(t)}
	p := &Pebble{Directory: fmt.Sprintf("https://localhost:%d/dir", ports[0]), CAFile: filepath.Join(dir, "pebble.pem"), Roots: x509.NewCertPool()}
	config := fmt.Sprintf(`{"pebble": {"listenAddress": "127.0.0.1:%d", "managementListenAddress": "127.0.0.1:%d",
		"certificate": %q, "privateKey": %[3]q, "domainBlocklist": ["blocked.test"]}}`, ports[0], ports[1], p.CAFile)
	for name, content := range map[string][]byte{"pebble.pem": own, "pebble.json": []byte(config)} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}
	server := exec.CommandContext(t.Context(), "pebble", "-config", filepath.Join(dir, "pebble.json"), "-dnsserver", dnsServer)
	server.Env = append(os.Environ(), "PEBBLE_VA_NOSLEEP=1")
	require.NoError(t, server.Start())
	t.Cleanup(func() { _ = server.Wait() }) // the end of the test's context has killed it
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(own)
	p.Client = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: trusted}}}
	get := func(url string) []byte {
		resp, err := p.Client.Get(url)
		if err != nil {
			return nil
		}
		defer resp.Body.Close()
		body, _ := io.ReadAll(resp.Body)
		return body
	}
	Wait(t, 2*time.Minute, "pebble to start", func() bool {
		return get(p.Directory) != nil && p.Roots.AppendCertsFromPEM(get(fmt.Sprintf("https://localhost:%d/roots/0", ports[1])))
	})
	return p
}
