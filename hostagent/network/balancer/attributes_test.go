package balancer

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// tcp adds a TCP listener on a port, which forwards to the group "tcp".
func (s *site) tcp(port int32, attributes map[string]string) {
	s.change(func(b *agentpb.Balancer) {
		b.Listeners = append(b.Listeners, &agentpb.Balancer_Listener{Protocol: "TCP", Port: port, Routes: []*route{to("tcp")}, Attributes: attributes})
	})
}

func (s *site) tcpGroup(attributes map[string]string, targets ...string) {
	s.change(func(b *agentpb.Balancer) {
		g := s.group("tcp", targets...)
		g.Protocol, g.Attributes = "TCP", attributes
		b.Groups = append(b.Groups, g)
	})
}

// connect opens a connection, and returns it with the name of its target.
func (s *site) connect(port int) (net.Conn, string) {
	conn, err := s.ns.Dial(nil)(s.Context(), "tcp", fmt.Sprint("127.0.0.1:", port))
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { conn.Close() })
	return conn, targetOf(conn)
}

// targetOf returns the name of the target at the other end, or "" if the connection has ended.
func targetOf(conn net.Conn) string {
	io.WriteString(conn, "GET / HTTP/1.1\r\nHost: test\r\n\r\n")
	answer, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		return ""
	}
	name, _ := io.ReadAll(answer.Body)
	return string(name)
}

func (s *site) logLines(pattern string) (n int) {
	for line := range s.logged.Range {
		if regexp.MustCompile(pattern).MatchString(line.(string)) {
			n++
		}
	}
	return n
}

func (s *site) waitForLog(pattern string) {
	s.Helper()
	s.until("a log has "+pattern, func() bool { return s.logLines(pattern) > 0 })
}

func TestTCPIdleTimeoutAndAccessLog(t *testing.T) {
	s := newSite(t)
	s.change(func(b *agentpb.Balancer) {
		b.Arn, b.Attributes = "arn:loadbalancer/net/test/1", map[string]string{"access_logs.s3.enabled": "true"}
	})
	s.tcpGroup(nil, "a")
	s.tcp(81, nil)
	s.tcp(82, map[string]string{"tcp.idle_timeout.seconds": "1"})
	patient, _ := s.connect(81)
	s.connect(82)
	s.waitForLog(`^access-logs tcp \S+Z 127.0.0.1:\d+ 127.0.0.1:\d+ \d+ \d+ \d+ \d+ - -$`) // written when the connection ends
	if got := targetOf(patient); got != "a" {
		t.Errorf("the timeout of one listener ended a connection of another: got %q", got)
	}
}

func TestConnectionsOfUnhealthyTargets(t *testing.T) {
	const terminate = "target_health_state.unhealthy.connection_termination.enabled"
	const interval = "target_health_state.unhealthy.draining_interval_seconds"
	for name, c := range map[string]struct {
		attributes map[string]string
		state      string
		kept       bool
	}{
		"default":        {nil, unhealthy, false},
		"no termination": {map[string]string{terminate: "false"}, unhealthy, true},
		"draining":       {map[string]string{terminate: "false", interval: "3600"}, unhealthyDraining, true},
		"drained":        {map[string]string{terminate: "false", interval: "1"}, unhealthy, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			s.tcpGroup(c.attributes, "a", "b")
			s.tcp(81, nil)
			conn, target := s.connect(81)
			s.sick.Store(target, true)
			s.until("the target is "+c.state, func() bool { return s.status.Load().Targets[target].State == c.state })
			if kept := targetOf(conn) == target; kept != c.kept {
				t.Errorf("the connection was kept: %t", kept)
			}
			for range 2 {
				if _, got := s.connect(81); got == target || got == "" {
					t.Errorf("a new connection reached %q", got)
				}
			}
		})
	}
}

func TestRenamedHeadersAndLogs(t *testing.T) {
	s := newSite(t)
	s.web("a")
	s.change(func(b *agentpb.Balancer) {
		b.Attributes = map[string]string{
			"access_logs.s3.enabled": "true", "connection_logs.s3.enabled": "true", "health_check_logs.s3.enabled": "true",
			"routing.http.x_amzn_tls_version_and_cipher_suite.enabled": "true",
		}
		rewritten := to("web")
		rewritten.HostRewrite, rewritten.UrlRewrite = &rewrite{Regex: `^.*$`, Replace: "new.test"}, &rewrite{Regex: `^/old`, Replace: "/new"}
		b.Listeners = append(b.Listeners, &agentpb.Balancer_Listener{
			Protocol: "HTTPS", Port: 443, Routes: []*route{rewritten}, Certificates: [][]byte{testkit.Certificate(t, "one.test")},
			Attributes: map[string]string{
				"routing.http.request.x_amzn_tls_version.header_name":             "Tls",
				"routing.http.request.x_amzn_mtls_clientcert_subject.header_name": "Client",
			},
		})
	})
	get := func(path, header, value string) string { // by HTTP/2, on one connection
		r, _ := http.NewRequest("GET", "https://127.0.0.1"+path, nil)
		r.Header.Set(header, value)
		answer, err := s.client.Do(r)
		require.NoError(t, err)
		defer answer.Body.Close()
		body, _ := io.ReadAll(answer.Body)
		return string(body)
	}
	if got := get("/headers", "Client", "forged"); !strings.Contains(got, "\nTls: TLSv1.3") || !strings.Contains(got, "X-Amzn-Tls-Cipher-Suite") ||
		strings.Contains(got, "forged") || strings.Contains(got, "Tls-Version") {
		t.Errorf("the target received:\n%s", got)
	}
	if got := get("/old?q", "Show", "request"); got != "new.test /new?q" {
		t.Errorf("the target received %q", got)
	}
	s.waitForLog(`^access-logs https .*/old\?q`)
	s.waitForLog(`^connection-logs \S+Z 127.0.0.1:\d+ 443 TLSv1.3 TLS_`)
	if n := s.logLines(`^connection-logs`); n != 1 {
		t.Errorf("one connection has %d entries", n)
	}
	s.connect(443) // without TLS
	s.waitForLog(`^connection-logs .* 443 .*handshake`)
	if got := s.ask("GET", "/headers", "Client", "forged"); strings.Contains(got, "forged") {
		t.Errorf("through another listener, the target received:\n%s", got)
	}
	s.waitForLog(`^health-check-logs http \S+Z \d+ 127.0.0.1:\d+ web PASS -$`)
	s.sick.Store("a", true)
	s.waitForLog(`^health-check-logs .* FAIL Target.ResponseCodeMismatch$`)
}

func TestAnomalyMitigation(t *testing.T) {
	s := newSite(t)
	s.web("a", "b", "c")
	s.change(func(b *agentpb.Balancer) {
		b.Groups[0].Check = nil // the target stays healthy
		b.Groups[0].Attributes = map[string]string{
			"load_balancing.algorithm.type": "weighted_random", "load_balancing.algorithm.anomaly_mitigation": "on",
		}
	})
	s.sick.Store("a", true)
	weights := func() (out []string) {
		stats, _ := haproxyIn(s.dir).stats()
		for _, target := range s.wanted.Load().Groups[0].Targets {
			out = append(out, stats["gweb/"+target.Address]["uweight"])
		}
		return out
	}
	s.until("the failing target has a reduced weight", func() bool {
		s.answers("/fails")
		return slices.Equal(weights(), []string{"10", "100", "100"})
	})
	stats, _ := haproxyIn(s.dir).stats()
	if got := mitigationCommands(buildConfiguration(s.wanted.Load(), nil), stats, stats); len(got) != 1 || !strings.HasSuffix(got[0], " weight 20") {
		t.Errorf("after a period without failures: %q", got)
	}
}
