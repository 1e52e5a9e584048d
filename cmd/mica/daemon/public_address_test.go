package daemon

import (
	"log/slog"
	"path/filepath"
	"slices"
	"testing"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestConsoleAddress(t *testing.T) {
	ca, err := pki.Open(t.TempDir())
	require.NoError(t, err)
	file := writeSettings(t, filepath.Join(t.TempDir(), "cert.pem"), string(testkit.Certificate(t, "cloud.example")))
	for _, c := range []struct {
		cfg  settings.Config
		want operator.ConsoleAddress
	}{
		{settings.Config{Server: settings.Server{Listen: "127.0.0.1:8443"}}, operator.ConsoleAddress{URL: "https://127.0.0.1:8443", Loopback: "127.0.0.1:8443", CA: ca.File()}},
		{settings.Config{Server: settings.Server{ListenHTTP: "[::1]:8080"}}, operator.ConsoleAddress{URL: "http://[::1]:8080", Loopback: "[::1]:8080"}},
		{settings.Config{Server: settings.Server{Listen: ":8443"}}, operator.ConsoleAddress{URL: "https://192.88.99.7:8443", CA: ca.File()}},
		{settings.Config{Server: settings.Server{Listen: ":8443", ServerName: []string{"box"}}}, operator.ConsoleAddress{URL: "https://box:8443", CA: ca.File()}},
		{settings.Config{Server: settings.Server{Listen: ":443", ServerName: []string{"box"}, TLSCert: file}}, operator.ConsoleAddress{URL: "https://cloud.example"}},
		{settings.Config{Server: settings.Server{Listen: ":8443", PublicURL: "https://router.example:9"}}, operator.ConsoleAddress{URL: "https://router.example:9", CA: ca.File()}},
	} {
		s := &serverProcess{cfg: &c.cfg, ca: ca, mainAddress: "192.88.99.7"}
		if s.certs, err = openCertificates(&c.cfg, slog.Default()); err != nil {
			t.Fatal(err)
		}
		if got := s.consoleAddress(); got != c.want || !slices.Contains(s.certNames(), s.mainAddress) {
			t.Errorf("got %+v with the names %v, want %+v", got, s.certNames(), c.want)
		}
	}
}
