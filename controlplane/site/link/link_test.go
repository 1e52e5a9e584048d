package link

import (
	"crypto/tls"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/time/rate"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestATokenSurvivesAMail(t *testing.T) {
	token := NewToken("https://office.example.org:8443", testkit.Certificate(t, ownName))
	text := token.String()
	for _, pasted := range []string{text, "\ufeff" + text + "\r\n", "> " + text[:70] + "\r\n> " + text[70:], `"` + text + `"`} {
		if got, err := ParseToken(pasted); err != nil || got.String() != text {
			t.Errorf("%.30q: %v", pasted, err)
		}
	}
	for _, pasted := range []string{"", text[:len(text)/2], strings.TrimPrefix(text, tokenMark), NewToken("http://plain", nil).String()} {
		if _, err := ParseToken(pasted); err == nil {
			t.Errorf("%.30q was accepted", pasted)
		}
	}
}

func FuzzParseToken(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) { _, _ = ParseToken(text) }, NewToken("office", nil).String())
}

func TestBothKeysGiveTheRecoveryKey(t *testing.T) {
	backup := backupkey.New()
	want := backup.RecoveryKey()
	for _, text := range []string{backup.Text(), RecoveryKeyText(want), " " + strings.ToLower(RecoveryKeyText(want)) + "\r\n"} {
		if got, err := ParseRecoveryKey(text); err != nil || got != want || got == backup {
			t.Errorf("%q gives another key: %v", text, err)
		}
	}
}

// serve returns the address of a server with a certificate.
func serve(t *testing.T, certificate []byte, h http.HandlerFunc) string {
	pair, err := tls.X509KeyPair(certificate, certificate)
	require.NoError(t, err)
	server := httptest.NewUnstartedServer(h)
	server.TLS, server.Config.ErrorLog = &tls.Config{Certificates: []tls.Certificate{pair}}, log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	return server.URL
}

func TestTheSecretGoesOnlyToTheInvitingCloud(t *testing.T) {
	own, other, ofAHost := testkit.Certificate(t, ownName), testkit.Certificate(t, ownName), testkit.Certificate(t, "host-1")
	stranger := func(http.ResponseWriter, *http.Request) { t.Error("a stranger has got the secret") }
	redirect := func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, serve(t, own, stranger), http.StatusTemporaryRedirect)
	}

	for _, c := range []struct {
		url  string
		ca   []byte
		want string
	}{
		{serve(t, own, func(http.ResponseWriter, *http.Request) {}), own, ""},
		{serve(t, other, stranger), own, "must invite this one again"},
		{serve(t, ofAHost, stranger), ofAHost, "must invite this one again"},
		{serve(t, own, redirect), own, "HTTP status 307"},
	} {
		client := &Client{URL: c.url, Secret: "secret", Transport: NewTransport(c.ca, 0)}
		if err := client.Verify(t.Context()); (err == nil) != (c.want == "") || (err != nil && !strings.Contains(err.Error(), c.want)) {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
}

func TestConnectionsShareTheRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const bytesPerSecond, size, connections = 100_000, 1_000_000, 3
		d := &dialer{up: rate.NewLimiter(bytesPerSecond, 2*chunk), down: rate.NewLimiter(bytesPerSecond, 2*chunk)}
		began, done := time.Now(), make(chan struct{})
		for range connections {
			near, far := net.Pipe()
			go func() { _, _ = io.Copy(io.Discard, far) }()
			go func() {
				_, _ = limitedConn{Conn: near, dialer: d}.Write(make([]byte, size))
				near.Close()
				done <- struct{}{}
			}()
		}
		for range connections {
			<-done
		}

		if got := time.Since(began).Round(time.Second); got != connections*size/bytesPerSecond*time.Second {
			t.Errorf("the transfer took %v of simulated time", got)
		}
	})
}
