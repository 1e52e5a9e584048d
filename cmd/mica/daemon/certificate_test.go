package daemon

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func certificatePair(t *testing.T, name string) (cert, key string) {
	both := string(testkit.Certificate(t, name))
	at := strings.Index(both, "-----BEGIN PRIVATE")
	return both[:at], both[at:]
}

func TestCertificateFilesAreReloaded(t *testing.T) {
	dir, log := t.TempDir(), new(bytes.Buffer)
	cfg := &settings.Config{Server: settings.Server{TLSCert: filepath.Join(dir, "cert.pem"), TLSKey: filepath.Join(dir, "key.pem")}}
	firstCert, firstKey := certificatePair(t, "first.example")
	nextCert, nextKey := certificatePair(t, "next.example")
	link := func(target string) {
		_ = os.Remove(cfg.TLSCert)
		require.NoError(t, os.Symlink(target, cfg.TLSCert))
	}
	link(writeSettings(t, filepath.Join(dir, "1.pem"), "\ufeff"+strings.ReplaceAll(firstCert, "\n", "\r\n")))
	writeSettings(t, cfg.TLSKey, firstKey)
	certs, err := openCertificates(cfg, slog.New(slog.NewTextHandler(log, nil)))
	require.NoError(t, err)
	for _, bad := range []struct{ text, reason string }{{nextCert[:200], "cert.pem"}, {"", "no certificate"}, {nextCert, "does not match"}} {
		log.Reset()
		link(writeSettings(t, filepath.Join(dir, "2.pem"), bad.text))
		if certs.forName("first.example") == nil || certs.forName("next.example") != nil || strings.Count(log.String(), "\n") != 1 ||
			!strings.Contains(log.String(), bad.reason) {
			t.Errorf("%s: the first certificate must stay, with one line in the log:\n%s", bad.reason, log)
		}
		if checks := certs.checks(time.Now()); len(checks) != 2 || checks[1].Status != doctor.Warn {
			t.Errorf("%s: doctor reports %+v", bad.reason, checks)
		}
	}
	writeSettings(t, cfg.TLSKey, nextKey)
	if certs.forName("NEXT.example.") == nil || certs.forName("first.example") != nil {
		t.Errorf("the complete pair is not in use:\n%s", log)
	}
	for after, want := range map[time.Duration]doctor.Status{0: doctor.Pass, 20 * time.Hour: doctor.Warn, 25 * time.Hour: doctor.Fail} {
		if checks := certs.checks(time.Now().Add(after)); len(checks) != 1 || checks[0].Status != want {
			t.Errorf("after %v of 24 hours, doctor reports %+v", after, checks)
		}
	}
}

func TestRemoteSettingsAreChecked(t *testing.T) {
	for flags, want := range map[string]string{
		"--tls-key=k.pem":           "requires tls-cert",
		"--tls-cert=/dev/null":      "no certificate",
		"--acme-name=*.example.org": "wildcard",
		"--acme-name=a.example":     "acme-directory",
		"--acme-name=a.example --acme-directory=https://ca.example": "terms of service",
		"--public-url=a.example":                                    "public-url",
		"--trusted-proxy=nginx":                                     "trusted-proxy",
	} {
		cfg, err := loadUnchecked(t, strings.Fields(flags)...)
		if err == nil {
			err = Validate(cfg)
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", flags, err, want)
		}
	}
}
