package eventbus

import (
	"bytes"
	"crypto/tls"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http/httptest"
	"net/mail"
	"net/textproto"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// relay is a mail server for one session. Like Google's relay, it hangs up after EHLO localhost.
type relay struct {
	implicitTLS, startTLS bool
	auth                  string // the mechanisms that it offers
	refuse                string // a command that it answers with 550

	session session
}

// session is what a relay received.
type session struct {
	helo, password, data string
	encrypted            bool
}

func (r *relay) serve(conn net.Conn, config *tls.Config) {
	defer conn.Close()
	c, s := textproto.NewConn(conn), &r.session
	if r.implicitTLS {
		c, s.encrypted = textproto.NewConn(tls.Server(conn, config)), true
	}
	decode := func(text string) string { b, _ := base64.StdEncoding.DecodeString(text); return string(b) }
	ask := func(prompt string) string { c.PrintfLine("%s", prompt); line, _ := c.ReadLine(); return decode(line) }
	c.PrintfLine("220 relay")
	for line, err := c.ReadLine(); err == nil; line, err = c.ReadLine() {
		switch verb, rest, _ := strings.Cut(line, " "); {
		case verb == r.refuse:
			c.PrintfLine("550 5.7.1 not for you")
		case line == "EHLO localhost":
			return
		case verb == "EHLO":
			s.helo = rest
			c.PrintfLine("250-relay")
			if r.startTLS && !s.encrypted {
				c.PrintfLine("250-STARTTLS")
			}
			c.PrintfLine("250 AUTH %s", r.auth)
		case verb == "STARTTLS":
			c.PrintfLine("220 go on")
			c, s.encrypted = textproto.NewConn(tls.Server(conn, config)), true
		case line == "AUTH LOGIN":
			s.password = ask("334 VXNlcm5hbWU6") + ":" + ask("334 UGFzc3dvcmQ6")
			c.PrintfLine("235 ok")
		case verb == "AUTH" && strings.Contains(r.auth, "PLAIN"):
			s.password = strings.Join(strings.Split(decode(strings.TrimPrefix(rest, "PLAIN ")), "\x00")[1:], ":")
			c.PrintfLine("235 ok")
		case verb == "AUTH":
			c.PrintfLine("504 5.7.4 Unrecognized authentication type")
		case verb == "DATA":
			c.PrintfLine("354 go on")
			data, _ := c.ReadDotBytes()
			s.data = string(data)
			c.PrintfLine("250 ok")
		case verb == "QUIT":
			c.PrintfLine("221 bye")
		default:
			c.PrintfLine("250 ok")
		}
	}
}

// send sends one mail to the relay. In the URL, HOST stands for its address and CA for a file with its self-signed certificate.
func (r *relay) send(t *testing.T, url, subject, text string) error {
	t.Helper()
	web := httptest.NewTLSServer(nil) // for its certificate
	web.Close()
	ca := filepath.Join(t.TempDir(), "ca.pem")
	require.NoError(t, os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: web.Certificate().Raw}), 0o600))
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	done := make(chan struct{})
	defer func() { l.Close(); <-done }() // which also shows that the client closed its connection
	go func() {
		defer close(done)
		if conn, err := l.Accept(); err == nil {
			r.serve(conn, &tls.Config{Certificates: web.TLS.Certificates})
		}
	}()
	m, err := NewMailer(strings.NewReplacer("HOST", l.Addr().String(), "CA", ca).Replace(url), "Mica <mica@example.org>")
	require.NoError(t, err)
	return m.Send(t.Context(), "amy@example.org", subject, text)
}

func TestMailArrives(t *testing.T) {
	for name, c := range map[string]struct {
		relay     relay
		url       string
		password  string
		encrypted bool
	}{
		"no TLS":                  {relay{}, "smtp://HOST", "", false},
		"self-signed":             {relay{startTLS: true}, "smtp://HOST", "", true},
		"only LOGIN":              {relay{startTLS: true, auth: "LOGIN XOAUTH2"}, "smtp://me:p%40ss@HOST?ca=CA", "me:p@ss", true},
		"smtps":                   {relay{implicitTLS: true, auth: "CRAM-MD5 PLAIN"}, "smtps://me:pw@HOST?ca=CA", "me:pw", true},
		"unverified on request":   {relay{startTLS: true, auth: "PLAIN"}, "smtp://me:pw@HOST?tls=unverified", "me:pw", true},
		"unencrypted on request":  {relay{startTLS: true, auth: "LOGIN"}, "smtp://me:pw@HOST?tls=none", "me:pw", false},
		"password on localhost":   {relay{auth: "PLAIN"}, "smtp://me:pw@HOST", "me:pw", false},
		"a user with no password": {relay{auth: "PLAIN"}, "smtp://me@HOST", "", false},
	} {
		err := c.relay.send(t, c.url, "", "hello")
		if s := c.relay.session; err != nil || !strings.Contains(s.data, "hello") || s.password != c.password || s.encrypted != c.encrypted {
			t.Errorf("%s: %v; the relay received %+v", name, err, s)
		}
	}
}

// No failure sends the password or the mail, and only a refused recipient or message is final.
func TestMailFails(t *testing.T) {
	for name, c := range map[string]struct {
		relay     relay
		url, want string
		final     bool
	}{
		"password, self-signed":   {relay{startTLS: true, auth: "PLAIN LOGIN"}, "smtp://me:s3cret@HOST", "ca=FILE", false},
		"password, no TLS":        {relay{auth: "PLAIN LOGIN CRAM-MD5"}, "smtp://me:s3cret@HOST?tls=verify", "tls=none", false},
		"unverified, no TLS":      {relay{auth: "PLAIN"}, "smtp://me:s3cret@HOST?tls=unverified", "STARTTLS", false},
		"verify, self-signed":     {relay{startTLS: true}, "smtp://HOST?tls=verify", "certificate", false},
		"smtps, self-signed":      {relay{implicitTLS: true, auth: "PLAIN"}, "smtps://me:s3cret@HOST", "certificate", false},
		"smtps at a plain port":   {relay{startTLS: true}, "smtps://HOST", "use smtp://", false},
		"no login":                {relay{startTLS: true}, "smtp://me:s3cret@HOST?ca=CA", "offers no login", false},
		"an unsupported login":    {relay{startTLS: true, auth: "XOAUTH2"}, "smtp://me:s3cret@HOST?ca=CA", "XOAUTH2", false},
		"the login is refused":    {relay{startTLS: true, auth: "PLAIN", refuse: "AUTH"}, "smtp://me:s3cret@HOST?ca=CA", "not for you", false},
		"the sender is refused":   {relay{refuse: "MAIL"}, "smtp://HOST", "not for you", false},
		"the recipient is denied": {relay{refuse: "RCPT"}, "smtp://HOST", "not for you", true},
		"the message is refused":  {relay{refuse: "DATA"}, "smtp://HOST", "not for you", true},
	} {
		err := c.relay.send(t, c.url, "", "hello")
		if got := fmt.Sprint(err); !strings.Contains(got, c.want) || strings.Contains(got, "s3cret") || errors.Is(err, ErrFinal) != c.final {
			t.Errorf("%s: got %q, want %q and final=%t", name, got, c.want, c.final)
		}
		if s := c.relay.session; s.password != "" || s.data != "" {
			t.Errorf("%s: the relay received %+v", name, s)
		}
	}
}

func TestAPasswordForAnotherMachineNeedsTLS(t *testing.T) {
	if s, err := parseMailServer("smtp://me:pw@mail.example.org"); err != nil || s.tls != tlsVerify {
		t.Errorf("got %+v, %v; want tls=verify", s, err)
	}
}

func TestMailContent(t *testing.T) {
	const subject = "ALARM: Größe"
	r, text := new(relay), ".\nGröße "+strings.Repeat("x", 2000)+"\n"
	require.NoError(t, r.send(t, "smtp://HOST?helo=cloud.example.org", subject, text))
	m, err := mail.ReadMessage(strings.NewReader(r.session.data))
	require.NoError(t, err)
	body, _ := io.ReadAll(quotedprintable.NewReader(m.Body))
	gotSubject, _ := new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
	if _, err := m.Header.Date(); err != nil || string(body) != text || gotSubject != subject || r.session.helo != "cloud.example.org" ||
		m.Header.Get("Auto-Submitted") != "auto-generated" || !strings.HasSuffix(m.Header.Get("Message-ID"), "@example.org>") {
		t.Errorf("the relay received %+v", r.session)
	}
}

func TestHeloName(t *testing.T) {
	for _, c := range []struct{ hostname, domain, want string }{
		{"s1.example.net", "example.org", "s1.example.net"},
		{"s1", "example.org", "example.org"},
		{"localhost.localdomain", "example.org", "example.org"},
		{"localhost", "localhost", "mica.localdomain"},
	} {
		if got := heloName(c.hostname, c.domain); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestWrongMailServerURLs(t *testing.T) {
	for url, want := range map[string]string{
		"mail.example.org":           "smtp://",
		"smtp://me:s3cret#@h":        "percent-encoded",
		"smtp://h:70000":             "port",
		"smtp://h?tls=off":           "verify, unverified or none",
		"smtp://h?s3cret":            "tls, ca or helo",
		"smtp://h?tls=none&tls=none": "at most once",
		"smtps://h?tls=none":         "always uses TLS",
		"smtp://h?ca=/nonexistent":   "/nonexistent",
		"smtp://h?ca=" + os.DevNull:  "no PEM certificate",
		"smtp://h?helo=a%0D%0Ab":     "host name",
	} {
		if _, err := NewMailer(url, "mica@example.org"); !strings.Contains(fmt.Sprint(err), want) || strings.Contains(fmt.Sprint(err), "s3cret") {
			t.Errorf("%s: got %v, want %q", url, err, want)
		}
	}
}

// The reason for a failed delivery is known after the first try, is logged once, and is dropped when the delivery succeeds.
func TestLastError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, obstacle := Wrap(store.NewMemory()), filepath.Join(t.TempDir(), "events")
		require.NoError(t, os.WriteFile(obstacle, nil, 0o600))
		put(t, db, func(tx *store.Tx) error {
			return errors.Join(store.EventRules.Put(tx, rule("r", `{"source": ["a"]}`, fileARN+"out")), Keep(tx, New(owned, tx.Now(), "a", "b", nil, 1)))
		})
		var log bytes.Buffer
		b := &Bus{DB: db, Targets: &Targets{Operator: operator, Dir: obstacle}, Log: slog.New(slog.NewTextHandler(&log, nil))}
		var id string
		for try := 1; try <= 2; try++ {
			b.work(t.Context())
			d := slices.Collect(store.Deliveries.List(db.Stale()))[0]
			if id = d.ID; d.Tries != try || !strings.Contains(db.LastError(id), "not a directory") || strings.Count(log.String(), "not a directory") != 1 {
				t.Errorf("after %d tries: error %q, log %q", d.Tries, db.LastError(id), &log)
			}
			time.Sleep(time.Minute)
		}
		require.NoError(t, os.Remove(obstacle))
		b.work(t.Context())
		if db.LastError(id) != "" {
			t.Errorf("after the delivery: %q", db.LastError(id))
		}
	})
}
