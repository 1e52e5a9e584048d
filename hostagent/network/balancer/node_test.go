package balancer

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/coder/websocket"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

type (
	route     = agentpb.Balancer_Route
	condition = agentpb.Balancer_Condition
)

// site is a node with the real HAProxy. Its clients and targets share its namespace.
type site struct {
	*testing.T
	ns           *nstest.NS
	dir          string
	wanted       atomic.Pointer[agentpb.Balancer]
	taken        atomic.Pointer[agentpb.Balancer] // the description that the status refers to
	status       atomic.Pointer[agentpb.NodeStatus]
	requests     atomic.Int64 // as measured
	logged, sick sync.Map
	client       *http.Client
	stop         func()
}

var sites atomic.Int32

func newSite(t *testing.T) *site {
	testkit.NeedProgram(t, "haproxy")
	run := t.TempDir()
	s := &site{T: t, ns: nstest.New(t, fmt.Sprintf("lb%d-%d", os.Getpid(), sites.Add(1))), dir: Dir(run, "eni-1")}
	s.client = &http.Client{
		Transport:     &http.Transport{DialContext: s.ns.Dial(nil), TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, ForceAttemptHTTP2: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	s.wanted.Store(&agentpb.Balancer{})
	s.start()
	t.Cleanup(func() {
		s.stop()
		if err := Sweep(run, func(string) bool { return false }); err != nil {
			t.Error(err)
		}
		s.until("all processes have ended", func() bool {
			pids, err := exec.Command("ip", "netns", "pids", s.ns.Name).Output()
			return err == nil && len(pids) == 0
		})
	})
	return s
}

func (s *site) start() {
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	s.stop = func() { cancel(); done.Wait() }
	var last *agentpb.Balancer
	done.Go(func() {
		err := Run(ctx, Config{
			Dir: s.dir, InNamespace: s.ns.Do, Log: slog.New(slog.NewTextHandler(s.Output(), nil)),
			Wanted:         func() *agentpb.Balancer { last = s.wanted.Load(); return last },
			Report:         func(x *agentpb.NodeStatus) { s.status.Store(x); s.taken.Store(last) },
			KernelCounters: func() (plan.BalancerCounters, error) { return plan.BalancerCounters{}, nil },
			SetKernelRules: func(plan.BalancerRules) error { return nil },
			WriteLog: func(folder string, lines []string) error {
				for _, line := range lines {
					s.logged.Store(folder+" "+line, true)
				}
				return nil
			},
			Measured: func(m *agentpb.Measurement) {
				if m.TargetGroup == "" {
					s.requests.Add(int64(m.Values["RequestCount"]))
				}
			},
		})
		if err != nil {
			s.Error(err)
		}
	})
}

func (s *site) until(what string, ok func() bool) {
	s.Helper()
	testkit.Wait(s, time.Minute, what, ok)
}

// change waits until the node has a changed description, and has checked all targets.
func (s *site) change(fn func(*agentpb.Balancer)) {
	s.Helper()
	b := proto.CloneOf(s.wanted.Load())
	fn(b)
	s.wanted.Store(b)
	s.until("the change is made", func() bool { return s.taken.Load() == b && !strings.Contains(s.status.Load().String(), initial) })
	if f := s.status.Load().Failure; f != "" {
		s.Fatal(f)
	}
}

func (s *site) listen() (l net.Listener) {
	if err := s.ns.Do(func() (err error) { l, err = net.Listen("tcp4", "127.0.0.1:0"); return err }); err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { l.Close() })
	return l
}

// target answers with its name.
func (s *site) target(name string) *agentpb.Balancer_Target {
	l := s.listen()
	go http.Serve(l, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch _, sick := s.sick.Load(name); {
		case r.URL.Path == "/health" && sick:
			w.WriteHeader(500)
		case r.Header.Get("Show") == "request":
			io.WriteString(w, r.Host+" "+r.URL.RequestURI()+r.Header.Get(scratchHeader))
		case r.URL.Path == "/fails" && sick:
			w.WriteHeader(500)
		case r.URL.Path == "/headers":
			r.Header.Write(w)
		case r.URL.Path == "/echo":
			if c, err := websocket.Accept(w, r, nil); err == nil {
				conn := websocket.NetConn(context.Background(), c, websocket.MessageText)
				io.Copy(conn, conn)
			}
		default:
			io.WriteString(w, name)
		}
	}))
	return &agentpb.Balancer_Target{Id: name, Address: l.Addr().String()}
}

func (s *site) group(arn string, targets ...string) *agentpb.Balancer_TargetGroup {
	g := &agentpb.Balancer_TargetGroup{Arn: arn, Protocol: "HTTP", Check: &agentpb.Balancer_Check{Protocol: "HTTP", Path: "/health", IntervalMs: 100, TimeoutMs: 20_000, Healthy: 2, Unhealthy: 2, Matcher: "200-299"}}
	for _, name := range targets {
		g.Targets = append(g.Targets, s.target(name))
	}
	return g
}

func to(group string, when ...*condition) *route {
	return &route{Conditions: when, Forward: []*agentpb.Balancer_Share{{Group: group, Weight: 1}}}
}

func (s *site) web(targets ...string) {
	s.change(func(b *agentpb.Balancer) {
		b.Groups, b.Listeners = append(b.Groups, s.group("web", targets...)), append(b.Listeners, &agentpb.Balancer_Listener{Protocol: "HTTP", Port: 80, Routes: []*route{to("web")}})
	})
}

// ask returns status, location and body. The client repeats no POST.
func (s *site) ask(method, path string, header ...string) string {
	r, _ := http.NewRequest(method, "http://127.0.0.1"+path, nil)
	if len(header) > 0 {
		r.Header.Set(header[0], header[1])
		r.Host = r.Header.Get("Host")
	}
	answer, err := s.client.Do(r)
	if err != nil {
		return err.Error()
	}
	defer answer.Body.Close()
	body, _ := io.ReadAll(answer.Body)
	return fmt.Sprint(answer.StatusCode, " ", answer.Header.Get("Location"), string(body))
}

// answers returns the distinct responses to 60 requests.
func (s *site) answers(path string) string {
	seen := map[string]bool{}
	for range 60 {
		seen[s.ask("POST", path)] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(seen)), ", ")
}

func TestRoutes(t *testing.T) {
	s := newSite(t)
	s.web("a")
	const odd = `-f "$PATH" '%[src]' \x41 # }`
	at := func(values ...string) []*condition { return []*condition{{Field: "path-pattern", Values: values}} }
	s.change(func(b *agentpb.Balancer) {
		b.Attributes = map[string]string{"access_logs.s3.enabled": "true", "routing.http.drop_invalid_header_fields.enabled": "true"}
		b.Groups = append(b.Groups, s.group("other", "b"), s.group("empty"))
		b.Listeners[0].Routes = []*route{
			to("other", at("/old/kept", "/*.pn?")...),
			{Conditions: at("/old/*"), Status: 301, Location: `https://#{host}:443/$"%20/#{path}?#{query}`},
			{Conditions: at("/fixed"), Status: 418, Body: []byte(odd + "\n\x00ü")},
			{Conditions: at("/both"), StickySeconds: 600, Forward: []*agentpb.Balancer_Share{{Group: "web", Weight: 5}, {Group: "empty"}, {Group: "other", Weight: 5}}},
			to("empty", at("/empty")...),
			to("other", &condition{Field: "host-header", Values: []string{"*.Blue.test"}}),
			to("other", &condition{Field: "http-header", Header: "X-#'$%", Values: []string{odd}}),
			to("other", &condition{Field: "query-string", Values: []string{"v=?2", "*=any"}}),
			to("other", &condition{Field: "http-request-method", Values: []string{"PURGE"}}, &condition{Field: "source-ip", Values: []string{"127.0.0.0/8"}}),
			to("other", &condition{Field: "source-ip", Values: []string{"10.0.0.0/8"}}),
			to("web"),
		}
	})
	for _, c := range [][]string{
		{"200 a", "GET", "/"}, {"200 b", "GET", "/old/kept"}, {"200 b", "GET", "/x/y.png"}, {"200 a", "GET", "/x/ypng"},
		{`301 https://127.0.0.1:443/$"%20/old/x?q=1`, "GET", "/old/x?q=1"}, {`301 https://127.0.0.1:443/$"%20/old/x`, "GET", "/old/x"},
		{"418 " + odd + "\n\x00ü", "GET", "/fixed"},
		{"200 b", "GET", "/", "Host", "www.BLUE.test:80"}, {"200 a", "GET", "/", "Host", "blue.test"}, {"200 b", "GET", "/", "X-#'$%", odd},
		{"200 b", "GET", "/?a=1&V=x2"}, {"200 b", "GET", "/?k=any"}, {"200 a", "GET", "/?vv=x2"}, {"200 b", "PURGE", "/"},
	} {
		if got := s.ask(c[1], c[2], c[3:]...); got != c[0] {
			t.Errorf("%q: got %q", c, got)
		}
	}
	for _, c := range [][]string{
		{`^503 `, "/empty"},
		{`X-Amzn-Trace-Id: Root=1-[0-9a-f]{8}-[0-9a-f]{24}\s+X-Forwarded-For: 1.2.3.4, 127.0.0.1\s+X-Forwarded-Port: 80\s+X-Forwarded-Proto: http\s`, "/headers", "X-Forwarded-For", "1.2.3.4"},
		{`Id: Self=1-[-0-9a-f]+;Root=x\s+X-Forwarded-For: 127.0.0.1\s`, "/headers", "X-Amzn-Trace-Id", "Self=old;Root=x"},
	} {
		if got := s.ask("GET", c[1], c[2:]...); !regexp.MustCompile(c[0]).MatchString(got) {
			t.Errorf("%q: got %q", c, got)
		}
	}
	if got := s.answers("/both"); got != "200 a, 200 b" {
		t.Errorf("by weights: %s", got)
	}
	s.client.Jar, _ = cookiejar.New(nil)
	if got := s.answers("/both"); got != "200 a" && got != "200 b" {
		t.Errorf("with the cookie: %s", got)
	}
	s.until("a request is in the access log", func() (found bool) {
		for lines := range s.logged.Range {
			found = found || strings.Contains(lines.(string), `"GET /x/y.png HTTP/1.1" "Go-http-client/1.1"`)
		}
		return found
	})
}

func TestHealth(t *testing.T) {
	s := newSite(t)
	s.web("a", "b")
	after := func(target, reason, want string) {
		t.Helper()
		s.until(target+" is "+reason, func() bool { return s.status.Load().Targets[target].Reason == reason })
		if got := s.answers("/"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	after("a", "", "200 a, 200 b")
	s.sick.Store("a", true)
	after("a", "Target.ResponseCodeMismatch", "200 b")
	s.sick.Store("b", true)
	after("b", "Target.ResponseCodeMismatch", "200 a, 200 b") // it fails open
	s.sick.Delete("a")
	after("a", "", "200 a")
	s.until("all requests are counted", func() bool { return s.requests.Load() == 240 })

	s.sick.Clear()
	s.change(func(b *agentpb.Balancer) {
		b.Groups[0].Attributes = map[string]string{"stickiness.enabled": "true", "slow_start.duration_seconds": "1"}
	})
	s.change(func(b *agentpb.Balancer) {
		b.Groups[0].Targets = []*agentpb.Balancer_Target{s.target("c"), s.target("d")}
	})
	s.client.CloseIdleConnections() // the worker from before the reload would serve one more request
	s.client.Jar, _ = cookiejar.New(nil)
	if got := s.answers("/"); got != "200 c" && got != "200 d" {
		t.Errorf("a sticky client got %s", got)
	}
}

// TestChangesLoseNothing: targets and rules change and the agent restarts, under load and with a WebSocket open.
func TestChangesLoseNothing(t *testing.T) {
	s := newSite(t)
	s.web("first")
	socket, _, err := websocket.Dial(t.Context(), "ws://127.0.0.1/echo", &websocket.DialOptions{HTTPClient: s.client})
	require.NoError(t, err)
	defer socket.CloseNow()
	ctx, stop := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	for range 4 {
		clients.Go(func() {
			for backoff.Sleep(ctx, time.Millisecond) {
				if got := s.ask("POST", "/"); !strings.HasPrefix(got, "200 ") {
					t.Errorf("a request failed: %s", got)
					return
				}
			}
		})
	}
	master := haproxyIn(s.dir).PID()
	for n := range 8 {
		s.change(func(b *agentpb.Balancer) {
			g := b.Groups[0]
			g.Targets[len(g.Targets)-1].Draining = true
			g.Targets = append(g.Targets, s.target(fmt.Sprint(n)))
		})
		s.change(func(b *agentpb.Balancer) {
			b.Attributes = map[string]string{"idle_timeout.timeout_seconds": fmt.Sprint(100 + n)}
		})
		s.stop()
		s.start()
	}
	stop()
	clients.Wait()
	socket.Write(t.Context(), websocket.MessageText, []byte("still"))
	if _, got, err := socket.Read(t.Context()); string(got) != "still" || master != haproxyIn(s.dir).PID() {
		t.Errorf("the WebSocket answers %q, %v", got, err)
	}
	syscall.Kill(master, syscall.SIGKILL)
	s.until("HAProxy is back", func() bool {
		return !slices.Contains([]int{0, master}, haproxyIn(s.dir).PID()) && s.ask("GET", "/") == "200 7"
	})
}

func TestTLSAndGRPC(t *testing.T) {
	s := newSite(t)
	l, server := s.listen(), grpc.NewServer()
	grpc_health_v1.RegisterHealthServer(server, health.NewServer())
	go server.Serve(l)
	defer server.Stop()
	s.change(func(b *agentpb.Balancer) {
		g := s.group("rpc")
		g.Version, g.Check.Path, g.Check.Matcher, g.Targets = "GRPC", "/AWS.ALB/healthcheck", "12", []*agentpb.Balancer_Target{{Id: "a", Address: l.Addr().String()}}
		b.Groups = append(b.Groups, g)
		b.Listeners = append(b.Listeners, &agentpb.Balancer_Listener{Protocol: "HTTPS", Port: 443, Routes: []*route{to("rpc")}, Certificates: [][]byte{testkit.Certificate(t, "one.test"), testkit.Certificate(t, "two.test")}})
	})
	if got := s.status.Load().Targets["a"]; got.State != healthy {
		t.Errorf("the target is %v", got)
	}
	for asked, want := range map[string]string{"two.test": "two.test", "unknown.test": "one.test"} {
		conn, err := grpc.NewClient("passthrough:"+asked,
			grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) {
				return s.ns.Dial(nil)(ctx, "tcp", "127.0.0.1:443")
			}),
			grpc.WithTransportCredentials(credentials.NewTLS(&tls.Config{InsecureSkipVerify: true, VerifyConnection: func(c tls.ConnectionState) error { return c.PeerCertificates[0].VerifyHostname(want) }})))
		require.NoError(t, err)
		if _, err := grpc_health_v1.NewHealthClient(conn).Check(t.Context(), &grpc_health_v1.HealthCheckRequest{}); err != nil {
			t.Errorf("%s: %v", asked, err)
		}
		conn.Close()
	}
}

// TestResponseHeaders checks that configured headers are added verbatim to the targets' responses and to the node's
// own.
func TestResponseHeaders(t *testing.T) {
	s := newSite(t)
	s.web("a")
	const policy = `default-src 'self' "$PATH" %[src] \x41 # }`
	s.change(func(b *agentpb.Balancer) {
		l := b.Listeners[0]
		l.Routes = slices.Insert(l.Routes, 0, &route{Conditions: []*condition{{Field: "path-pattern", Values: []string{"/old"}}}, Status: 301, Location: "http://new.test/"})
		l.Attributes = map[string]string{"routing.http.response.content_security_policy.header_value": policy, "routing.http.response.server.enabled": "false"}
	})
	for _, path := range []string{"/", "/old"} {
		answer, err := s.client.Get("http://127.0.0.1" + path)
		require.NoError(t, err)
		answer.Body.Close()
		if got := answer.Header.Get("Content-Security-Policy"); got != policy || answer.Header.Get("Server") != "" {
			t.Errorf("%s: %v", path, answer.Header)
		}
	}
}

// TestTooFewHealthyTargets: below a group's threshold the unhealthy ones get requests too, except those that drain.
func TestTooFewHealthyTargets(t *testing.T) {
	health := healthByTarget{"a": {State: healthy}, "b": {State: healthy}, "c": {State: unhealthy}, "d": {State: unhealthy}}
	for threshold, want := range map[string]string{"count=2": "ab", "count=3": "abcd", "percentage=50": "ab", "percentage=51": "abcd", "percentage=off": "ab"} {
		key, value, _ := strings.Cut(threshold, "=")
		g := &agentpb.Balancer_TargetGroup{
			Attributes: map[string]string{"target_group_health.unhealthy_state_routing.minimum_healthy_targets." + key: value},
			Targets:    []*agentpb.Balancer_Target{{Id: "a"}, {Id: "b"}, {Id: "c"}, {Id: "d"}, {Id: "e", Draining: true}},
		}
		got := ""
		for _, target := range servingTargets(g, health) {
			got += target.Id
		}
		if got != want {
			t.Errorf("%s: %s get requests, want %s", threshold, got, want)
		}
	}
}

// TestMutualTLS: a target learns who the client is, and no client can claim to be another.
func TestMutualTLS(t *testing.T) {
	s := newSite(t)
	s.web("a")
	known, unknown := testkit.Certificate(t, "known"), testkit.Certificate(t, "unknown")
	s.change(func(b *agentpb.Balancer) {
		authority, _, _ := strings.Cut(string(known), "-----BEGIN PRIVATE")
		for port, mode := range []string{"", "passthrough", "verify"} {
			b.Listeners = append(b.Listeners, &agentpb.Balancer_Listener{
				Protocol: "HTTPS", Port: int32(440 + port), Routes: []*route{to("web")}, Certificates: [][]byte{testkit.Certificate(t, "one.test")}, Mutual: mode, ClientAuthorities: []byte(authority),
			})
		}
	})
	for _, c := range []struct {
		port int
		as   []byte
		want string
	}{
		{440, known, `^User`}, {441, nil, `^User`}, {441, unknown, `Mtls-Clientcert: -----BEGIN%20CERTIFICATE-----%0AMII`},
		{442, known, `Clientcert-Subject: CN=known\s`}, {442, known, `Validity: NotBefore=20\d\d-\d\d-\d\dT[0-9:]{8}Z;NotAfter=20`},
		{442, unknown, `^refused`}, {442, nil, `^refused`},
	} {
		own, _ := tls.X509KeyPair(c.as, c.as) // empty for none
		transport := &http.Transport{DialContext: s.ns.Dial(nil), DisableKeepAlives: true, DisableCompression: true, TLSClientConfig: &tls.Config{
			InsecureSkipVerify: true, GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &own, nil },
		}}
		r, _ := http.NewRequest("GET", fmt.Sprintf("https://127.0.0.1:%d/headers", c.port), nil)
		r.Header.Set("X-Amzn-Mtls-Clientcert-Subject", "CN=forged")
		got := []byte("refused")
		if answer, err := transport.RoundTrip(r); err == nil {
			got, _ = io.ReadAll(answer.Body)
			answer.Body.Close()
		}
		if text := string(got); !regexp.MustCompile("(?m)"+c.want).MatchString(text) || strings.Contains(text, "forged") || (c.want == `^User` && strings.Contains(text, "Mtls")) {
			t.Errorf("port %d, want %s: %s", c.port, c.want, got)
		}
	}
}

func TestProxyProtocol(t *testing.T) {
	s := newSite(t)
	l := s.listen()
	s.change(func(b *agentpb.Balancer) {
		b.Groups = append(b.Groups, &agentpb.Balancer_TargetGroup{Arn: "tcp", Protocol: "TCP", Attributes: map[string]string{"proxy_protocol_v2.enabled": "true", "stickiness.enabled": "true"}})
		b.Listeners = append(b.Listeners, &agentpb.Balancer_Listener{Protocol: "TCP", Port: 25, Routes: []*route{to("tcp")}})
	})
	s.change(func(b *agentpb.Balancer) {
		b.Groups[0].Targets = []*agentpb.Balancer_Target{{Id: "a", Address: l.Addr().String()}}
	})
	client, err := s.ns.Dial(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 9)})(t.Context(), "tcp", "127.0.0.1:25")
	require.NoError(t, err)
	defer client.Close()
	conn, err := l.Accept()
	require.NoError(t, err)
	header := make([]byte, 28)
	if _, err := io.ReadFull(conn, header); err != nil || net.IP(header[16:20]).String() != "127.0.0.9" {
		t.Errorf("the target got %q, %v", header, err)
	}
	s.change(func(b *agentpb.Balancer) { b.Groups[0].Targets = nil })
	if _, err := client.Read(header); err == nil { // it returns when the connection has ended
		t.Error("a target that is gone answers")
	}
}
