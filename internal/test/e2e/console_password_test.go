package e2e

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"

	"github.com/coder/websocket"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// webSession sends the web console's requests without a browser, for test groups that have none.
type webSession struct {
	m      *Mica
	client *http.Client
}

func (m *Mica) webSession() *webSession {
	m.t.Helper()
	jar, err := cookiejar.New(nil)
	require.NoError(m.t, err)
	s := &webSession{m: m, client: &http.Client{Jar: jar}}
	s.post("session", "application/json", fmt.Sprintf(`{"AccessKey":%q,"Secret":%q}`, m.Keys.Access, m.Keys.Secret))
	return s
}

func (s *webSession) post(path, contentType, body string) []byte {
	t := s.m.t
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+s.m.HTTP+"/console/"+path, strings.NewReader(body))
	require.NoError(t, err)
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("X-Mica-Console", "1")
	resp, err := s.client.Do(r)
	require.NoError(t, err)
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("POST %s: %s, %v: %s", path, resp.Status, err, answer)
	}
	return answer
}

// withPassword adds consolePassword to user data, as the launch form does.
func (s *webSession) withPassword(own string) (data string) {
	s.m.t.Helper()
	form := url.Values{"UserData": {own}, "Password": {consolePassword}}
	if err := json.Unmarshal(s.post("user-data/password", "application/x-www-form-urlencoded", form.Encode()), &data); err != nil {
		s.m.t.Fatal(err)
	}
	return data
}

// serialConsole connects to an instance's serial console, and returns a function that types a line. The output is discarded.
func (s *webSession) serialConsole(id string) (typeLine func(string)) {
	t := s.m.t
	t.Helper()
	ws, _, err := websocket.Dial(t.Context(), "ws://"+s.m.HTTP+"/console/serial/"+id, &websocket.DialOptions{HTTPClient: s.client})
	require.NoError(t, err)
	t.Cleanup(func() { _ = ws.CloseNow() })
	conn := websocket.NetConn(t.Context(), ws, websocket.MessageBinary)
	go func() { _, _ = io.Copy(io.Discard, conn) }() // a failure also fails the next write
	return func(line string) {
		t.Helper()
		if _, err := io.WriteString(conn, line+"\r"); err != nil {
			t.Fatal(err)
		}
	}
}

// logInOnSerialConsole checks that a Debian guest accepts consolePassword on its serial console, and no password over SSH.
func (s *webSession) logInOnSerialConsole(id, key, address string) {
	m := s.m
	m.t.Helper()
	if out, err := ssh(key, address, "sudo sshd -T").CombinedOutput(); err != nil || !strings.Contains(string(out), "\npasswordauthentication no") {
		m.t.Errorf("sshd must refuse passwords: %v\n%s", err, out)
	}
	m.WaitConsole(id, "login:", patience)
	typeLine := s.serialConsole(id)
	typeLine("debian")
	m.WaitConsole(id, "Password:", patience)
	testkit.Wait(m.t, patience, "login to turn the echo off", func() bool { // it discards earlier input
		return ssh(key, address, "sudo stty -a -F /dev/ttyS0 | grep -qw -e -echo").Run() == nil
	})
	typeLine(consolePassword)
	m.WaitConsole(id, `debian@\S+\$`, patience)
	typeLine("echo $((6*7))-$(whoami)")
	m.WaitConsole(id, "42-debian", patience)
}
