package e2e

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// laptopAddress is where the tests' remote clients connect from.
const laptopAddress = "127.0.0.9"

func writePrivateFile(t *testing.T, path string, content []byte) string {
	t.Helper()
	require.NoError(t, os.WriteFile(path, content, 0o600))
	return path
}

// laptopClient returns a client that trusts only the CAs in a file, and for which every name resolves to 127.0.0.1.
func laptopClient(t *testing.T, caFile string) *http.Client {
	t.Helper()
	roots := x509.NewCertPool()
	if b, err := os.ReadFile(caFile); err != nil || !roots.AppendCertsFromPEM(b) {
		t.Fatalf("no CA in %q: %v", caFile, err)
	}
	jar, _ := cookiejar.New(nil)
	return &http.Client{Jar: jar, Timeout: patience, Transport: &http.Transport{
		TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true,
		DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
			dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(laptopAddress)}}
			return dialer.DialContext(ctx, network, "127.0.0.1:"+portOf(address))
		},
	}}
}

func portOf(address string) string { return address[strings.LastIndex(address, ":")+1:] }

// clientProfile returns what `mica aws-config` writes.
func (m *Mica) clientProfile() (a adminapi.Access) {
	m.t.Helper()
	b, err := m.Admin("/v1/access")
	if err == nil {
		err = json.Unmarshal(b, &a)
	}
	require.NoError(m.t, err)
	return a
}

func describeVPCs(t *testing.T, a adminapi.Access) error {
	api := harness.Client(laptopClient(t, a.CABundle), a.Endpoint, a.Region, a.AccessKey, a.SecretKey)
	return client.Call(t.Context(), api, &gen.DescribeVpcsRequest{})
}

// checkProfiles checks that the profile works at an endpoint, and that a local client can still trust Mica's CA.
func (m *Mica) checkProfiles(t *testing.T, endpoint string) {
	t.Helper()
	a := m.clientProfile()
	if err := describeVPCs(t, a); err != nil || a.Endpoint != endpoint {
		t.Errorf("the profile for %s has %s and %s: %v", endpoint, a.Endpoint, a.CABundle, err)
	}
	if local, err := m.Admin("/v1/access?local"); err != nil || !strings.Contains(string(local), `"https://`+m.HTTPS+`"`) {
		t.Errorf("the local profile is %s, %v", local, err)
	}
	if exported := m.CLI("aws-config", "--export"); !strings.Contains(exported, `"`+endpoint+`"`) {
		t.Errorf("the exported profile is not for %s", endpoint)
	}
	for _, host := range []string{"localhost", "127.0.0.1"} {
		a.Endpoint, a.CABundle = "https://"+host+":"+portOf(m.HTTPS), filepath.Join(m.Dir, "data", "pki", "ca.pem")
		if err := describeVPCs(t, a); err != nil {
			t.Errorf("Mica's CA at %s: %v", host, err)
		}
	}
}

func TestOwnCertificate(t *testing.T) {
	file := writePrivateFile(t, filepath.Join(t.TempDir(), "cloud.pem"), testkit.Certificate(t, "cloud.test"))
	m := Start(t, Options{Sim: true, Flags: []string{"--tls-cert", file, "--server-name", "cloud.test"}})
	endpoint := "https://cloud.test:" + portOf(m.HTTPS)
	m.checkProfiles(t, endpoint)
	writePrivateFile(t, file, testkit.Certificate(t, "cloud.test"))
	if err := describeVPCs(t, adminapi.Access{Endpoint: endpoint, CABundle: file, AccessKey: AccessKey, SecretKey: SecretKey, Region: Region}); err != nil {
		t.Errorf("the new certificate is not served: %v", err)
	}
	m.checkProfiles(t, endpoint)

	if link := m.CLI("console-login"); !strings.HasPrefix(link, "https://"+m.HTTPS+"/#code=") || strings.Count(link, "\n") != 1 {
		t.Errorf("the standard output is %q", link)
	}
	if out, _ := m.tryCLI("console-login"); !strings.Contains(out, "ssh -N -L "+portOf(m.HTTPS)+":"+m.HTTPS+" ") || !strings.Contains(out, "mica init") {
		t.Errorf("no advice for a server on loopback:\n%s", out)
	}
}

// serveLoopbackNames starts a DNS server that resolves every name to 127.0.0.1.
func serveLoopbackNames(t *testing.T) (address string) {
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	go func() {
		_ = dns.ActivateAndServe(nil, conn, dns.HandlerFunc(func(w dns.ResponseWriter, query *dns.Msg) {
			reply := new(dns.Msg).SetReply(query)
			if q := query.Question[0]; q.Qtype == dns.TypeA {
				reply.Answer = []dns.RR{&dns.A{Hdr: dns.RR_Header{Name: q.Name, Rrtype: dns.TypeA, Class: dns.ClassINET}, A: net.IPv4(127, 0, 0, 1)}}
			}
			_ = w.WriteMsg(reply)
		}))
	}()
	return conn.LocalAddr().String()
}

//testrun:covers controlplane/services/acm cmd/mica/daemon internal/net/acmehttp
func TestCertificateByACME(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	testkit.NeedProgram(t, "pebble")
	m, dir, directory, management := Start(t, Options{Sim: true}), t.TempDir(), testkit.FreeAddress(t), testkit.FreeAddress(t)
	pebbleCert := writePrivateFile(t, filepath.Join(dir, "pebble.pem"), testkit.Certificate(t, "localhost"))
	flags := []string{"--server-name", "cloud.test", "--acme-name", "cloud.test", "--acme-accept-terms", "--acme-email", "me@cloud.test",
		"--acme-directory", "https://localhost:" + portOf(directory) + "/dir", "--acme-ca", pebbleCert}
	restart := func(until string, more ...string) {
		m.Stop()
		m.Up(append(flags, more...)...)
		testkit.Wait(t, patience, "doctor to report "+until, func() bool {
			b, _ := m.Admin("/v1/certificate-checks")
			return strings.Contains(string(b), until)
		})
	}
	restart("connection refused")
	m.checkProfiles(t, "https://"+m.HTTPS) // usable while the CA is down

	config := fmt.Sprintf(`{"pebble": {"listenAddress": %q, "managementListenAddress": %q, "certificate": %q, "privateKey": %[3]q, "tlsPort": %s}}`,
		directory, management, pebbleCert, portOf(m.HTTPS))
	pebble := exec.Command("pebble", "-config", writePrivateFile(t, filepath.Join(dir, "pebble.json"), []byte(config)), "-dnsserver", serveLoopbackNames(t))
	pebble.Env = append(os.Environ(), "PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0")
	m.startProgram(pebble)
	var root []byte
	testkit.Wait(t, patience, "pebble to start", func() bool {
		if resp, err := laptopClient(t, pebbleCert).Get("https://localhost:" + portOf(management) + "/roots/0"); err == nil {
			root, _ = io.ReadAll(resp.Body)
			resp.Body.Close()
		}
		return len(root) > 0 && Reachable("127.0.0.1", net.TCPAddrFromAddrPort(netip.MustParseAddrPort(directory)).Port)
	})
	flags = append(flags, "--tls-ca", writePrivateFile(t, filepath.Join(dir, "root.pem"), root))
	restart("is valid until")
	m.checkProfiles(t, "https://cloud.test:"+portOf(m.HTTPS))

	require.NoError(t, pebble.Process.Kill())
	restart("is valid until") // from the cache
}

// startNginx runs nginx with the server block of the manual. Only addresses and file names are replaced.
func (m *Mica) startNginx(t *testing.T, address, certificate string) {
	page, err := os.ReadFile("../../../docs/how-to/remote-access.md")
	require.NoError(t, err)
	_, block, _ := strings.Cut(string(page), "```nginx\n")
	block, _, _ = strings.Cut(block, "```")
	block = strings.NewReplacer("listen 443", "listen "+address, "127.0.0.1:8080", m.HTTP,
		"/etc/ssl/cloud/fullchain.pem", certificate, "/etc/ssl/cloud/privkey.pem", certificate).Replace(block)
	dir, temporary := t.TempDir(), ""
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		temporary += kind + "_temp_path " + kind + ";\n"
	}
	config := "daemon off; master_process off; pid nginx.pid; error_log stderr; events {}\nhttp { access_log off;\n" + temporary + block + "}\n"
	m.startProgram(exec.Command("nginx", "-e", "stderr", "-p", dir, "-c", writePrivateFile(t, filepath.Join(dir, "nginx.conf"), []byte(config))))
}

//testrun:covers controlplane/api cmd/mica/daemon
func TestBehindNginx(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	testkit.NeedProgram(t, "nginx")
	address := testkit.FreeAddress(t)
	public := "https://cloud.example.org:" + portOf(address)
	certificate := writePrivateFile(t, filepath.Join(t.TempDir(), "proxy.pem"), testkit.Certificate(t, "cloud.example.org"))
	m := Start(t, Options{Sim: true, Flags: []string{"--public-url", public + "/", "--trusted-proxy", "127.0.0.1", "--tls-ca", certificate}})
	m.startNginx(t, address, certificate)
	testkit.Wait(t, patience, "a signed call through nginx", func() bool { return describeVPCs(t, m.clientProfile()) == nil })
	m.checkProfiles(t, public)
	m.checkProxiedPolicy(t)

	browser := laptopClient(t, certificate)
	send := func(method, path, body string, want int) *http.Response {
		t.Helper()
		r, _ := http.NewRequestWithContext(t.Context(), method, public+path, strings.NewReader(body))
		r.Header = http.Header{"X-Mica-Console": {"1"}, "X-Forwarded-For": {"127.0.0.1"}}
		resp, err := browser.Do(r)
		if err != nil || resp.StatusCode != want {
			t.Fatalf("%s %s: %v, %+v", method, path, err, resp)
		}
		t.Cleanup(func() { resp.Body.Close() })
		return resp
	}
	code, ok := strings.CutPrefix(strings.TrimSpace(m.CLI("console-login")), public+"/#code=")
	if cookies := send("POST", "/console/session", fmt.Sprintf(`{"link": %q}`, code), http.StatusOK).Cookies(); !ok || !cookies[0].Secure {
		t.Errorf("the link %s gave the cookie %v", code, cookies)
	}
	if sessions, _ := io.ReadAll(send("GET", "/console/sessions", "", http.StatusOK).Body); !strings.Contains(string(sessions), laptopAddress) {
		t.Errorf("the session is not from the client's address: %s", sessions)
	}
	if line, err := bufio.NewReader(send("GET", "/console/live", "", http.StatusOK).Body).ReadString('\n'); line != ": hello\n" {
		t.Errorf("the live stream began with %q, %v", line, err)
	}
	instance := m.launch(t, m.haltingImage(t, 1))
	for origin, allowed := range map[string]bool{public: true, "https://other.example": false} {
		options := &websocket.DialOptions{HTTPClient: browser, HTTPHeader: http.Header{"Origin": {origin}}}
		ws, _, err := websocket.Dial(t.Context(), public+"/console/serial/"+instance, options)
		if (err == nil) != allowed {
			t.Errorf("a WebSocket from %s: %v", origin, err)
		}
		if err == nil {
			_ = ws.CloseNow()
		}
	}
}

// checkProxiedPolicy checks that policies and the audit log see the client's address and its use of TLS.
func (m *Mica) checkProxiedPolicy(t *testing.T) {
	iam := func(action string, params ...string) string {
		return m.in(t).iamCall(action, append(params, "UserName", "remote")...)
	}
	iam("CreateUser")
	key, a := iam("CreateAccessKey"), m.clientProfile()
	a.AccessKey, a.SecretKey = member(key, "AccessKeyId"), member(key, "SecretAccessKey")
	for source, allowed := range map[string]bool{laptopAddress: true, "127.0.0.1": false} {
		iam("PutUserPolicy", "PolicyName", "p", "PolicyDocument", `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "ec2:*", `+
			`"Resource": "*", "Condition": {"IpAddress": {"aws:SourceIp": "`+source+`/32"}, "Bool": {"aws:SecureTransport": "true"}}}]}`)
		if err := describeVPCs(t, a); (err == nil) != allowed {
			t.Errorf("a policy for %s: %v", source, err)
		}
	}
	testkit.Wait(t, patience, "the refusal in the audit log, with the client's address", func() bool {
		events := m.MustAWS(nil, "cloudtrail", "lookup-events", "--lookup-attributes", "AttributeKey=Username,AttributeValue=remote")
		return strings.Contains(events, laptopAddress)
	})
}

// TestProxyIsDown checks that commands on the server do not use the public URL, where nothing listens here.
func TestProxyIsDown(t *testing.T) {
	m := Start(t, Options{Sim: true, Flags: []string{"--public-url", "https://" + testkit.FreeAddress(t), "--trusted-proxy", "127.0.0.1"}})
	m.CLI("ls")
}

// TestSignInThrottlingBehindAProxy acts as a trusted proxy, which brings all clients from one address.
func TestSignInThrottlingBehindAProxy(t *testing.T) {
	const password = "Correct-horse-9"
	m := Start(t, Options{Sim: true, Flags: []string{"--trusted-proxy", "127.0.0.1"}})
	for _, user := range []string{"ann", "bob"} {
		m.iamCall("CreateUser", "UserName", user)
		m.iamCall("CreateLoginProfile", "UserName", user, "Password", password)
	}
	signIn := func(client int, user, password string) int {
		body := fmt.Sprintf(`{"account": %q, "user": %q, "password": %q}`, Account, user, password)
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+m.HTTP+"/console/session", strings.NewReader(body))
		r.Header = http.Header{"X-Mica-Console": {"1"}, "X-Forwarded-For": {fmt.Sprint("127.0.1.", client)}, "X-Forwarded-Proto": {"https"}}
		resp, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		resp.Body.Close()
		return resp.StatusCode
	}
	status := http.StatusForbidden
	for client := 1; client <= 10 && status == http.StatusForbidden; client++ {
		status = signIn(client, "ann", "wrong")
	}
	if status != http.StatusTooManyRequests {
		t.Errorf("wrong passwords from changing addresses ended with the status %d", status)
	}
	if status := signIn(1, "bob", password); status != http.StatusOK {
		t.Errorf("another user of the same proxy got the status %d", status)
	}
}
