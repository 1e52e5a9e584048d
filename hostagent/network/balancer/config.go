package balancer

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"hash"
	"io"
	"net/netip"
	"path"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// configuration is what follows from a description and the health of its targets.
type configuration struct {
	files     map[string][]byte
	version   string // a digest of all but the servers: a change of it needs a reload
	backends  []string
	mitigated []string          // the backends with anomaly mitigation
	servers   map[string]server // by "backend/name"
	spread    plan.Spread
}

// server is a target as HAProxy has it.
type server struct {
	line   string // address and options
	serves bool
	cookie bool // sticky clients find it by one
	cut    bool // its connections end when it stops serving
}

// maxConnections of a node take 16,000 file descriptors.
const maxConnections = 8000

type writer struct {
	configuration
	*agentpb.Balancer
	text   bytes.Buffer
	digest hash.Hash
	relays map[netip.Addr]netip.Addr // the target of each plan.RelayAddress
}

func (w *writer) line(format string, args ...any) {
	fmt.Fprintf(io.MultiWriter(&w.text, w.digest), format+"\n", args...)
}

// file returns the name of a file with a content. The name follows from the content, so the version does too.
func (w *writer) file(content []byte, ext string) string {
	name := fmt.Sprintf("%.8x%s", sha256.Sum256(content), ext)
	w.files[name] = content
	return name
}

func (w *writer) on(attribute string) bool { return w.Attributes[attribute] == "true" }

// number returns an attribute that is one.
func number(attributes map[string]string, name string, fallback int) int {
	if n, err := strconv.Atoi(attributes[name]); err == nil {
		return n
	}
	return fallback
}

// word makes any text one word of the configuration, which HAProxy reads as root. All text of users passes through here or is a file of its own.
func word(s string) string {
	var b strings.Builder
	for _, c := range []byte(s) {
		if c < ' ' || c > '~' || strings.IndexByte(`"\$`, c) >= 0 {
			fmt.Fprintf(&b, `\x%02x`, c)
		} else {
			b.WriteByte(c)
		}
	}
	return `"` + b.String() + `"`
}

func isHTTP(protocol string) bool { return strings.HasPrefix(protocol, "HTTP") }

// backend is HAProxy's name of a target group: the digits that its ARN ends with.
func backend(arn string) string { return "g" + path.Base(arn) }

func configure(b *agentpb.Balancer, health findings) configuration {
	w := &writer{Balancer: b, digest: sha256.New(), configuration: configuration{files: map[string][]byte{}, servers: map[string]server{}}}
	w.spread.UDP, w.relays = map[uint16][]netip.AddrPort{}, map[netip.Addr]netip.Addr{}
	idle := number(b.Attributes, "idle_timeout.timeout_seconds", 60)
	if strings.Contains(b.Arn, ":loadbalancer/net/") {
		idle = defaultIdleTimeout
	}
	w.line(`global
  chroot %s
  uid 65534
  gid 65534
  maxconn %d
  no strict-limits
  nbthread %d
  hard-stop-after 24h
  mworker-max-reloads 100
  stats socket unix@worker.sock mode 600 level admin expose-fd listeners
defaults
  retries 3
  option redispatch 1
  timeout connect 2s
  timeout client %[4]ds
  timeout server %[4]ds
  timeout tunnel %[4]ds`, jail, maxConnections, min(runtime.NumCPU(), 4), idle)
	for _, l := range b.Listeners {
		if strings.HasSuffix(l.Protocol, "UDP") {
			w.datagrams(l, health)
			w.keepUDP(l)
		}
		if l.Protocol != "UDP" {
			w.frontend(l)
		}
	}
	for _, g := range b.Groups {
		w.backend(g, health)
	}
	w.forwardInKernel()
	w.version = fmt.Sprintf("%.8x", w.digest.Sum(nil))
	w.line("global\n  description %s", w.version)
	w.files[configFile] = w.text.Bytes()
	return w.configuration
}

// serving returns the targets that get new requests: the healthy ones of the node's zone, else those of others.
// If none is healthy, or fewer than the group asks for, all do, as with ELB: a broken health check must not take a
// working service away.
func serving(g *agentpb.Balancer_TargetGroup, health findings) []*agentpb.Balancer_Target {
	var near, far, all []*agentpb.Balancer_Target
	for _, t := range g.Targets {
		if t.Draining {
			continue
		}
		all = append(all, t)
		switch {
		case health[t.Id].GetState() != healthy:
		case t.Far:
			far = append(far, t)
		default:
			near = append(near, t)
		}
	}
	const least = "target_group_health.unhealthy_state_routing.minimum_healthy_targets."
	switch well := len(near) + len(far); {
	case well < number(g.Attributes, least+"count", 1), 100*well < number(g.Attributes, least+"percentage", 0)*len(all):
		return all
	case near != nil:
		return near
	}
	return far
}

// defaultGroup returns the ARN of the one target group of a network load balancer's listener.
func defaultGroup(l *agentpb.Balancer_Listener) string {
	if len(l.Routes) == 0 || len(l.Routes[len(l.Routes)-1].Forward) == 0 {
		return ""
	}
	return l.Routes[len(l.Routes)-1].Forward[0].Group
}

func (w *writer) datagrams(l *agentpb.Balancer_Listener, health findings) {
	for _, g := range w.Groups {
		if g.Arn != defaultGroup(l) {
			continue
		}
		for _, t := range serving(g, health) {
			if to, err := netip.ParseAddrPort(t.Address); err == nil {
				w.spread.UDP[uint16(l.Port)] = append(w.spread.UDP[uint16(l.Port)], to)
			}
		}
	}
}

func (w *writer) frontend(l *agentpb.Balancer_Listener) {
	w.line("frontend port%d\n  bind :%[1]d%s", l.Port, w.tls(l))
	if w.DualStack { // with its own socket for IPv6, IPv4 clients do not get mapped addresses
		w.line("  bind :::%d v6only%s", l.Port, w.tls(l))
	}
	if isHTTP(l.Protocol) {
		w.requests(l)
		return
	}
	w.logs(l)
	if seconds := idleTimeout(l); seconds > 0 {
		w.line("  timeout client %ds", seconds)
	}
	w.line("  default_backend %s", backend(defaultGroup(l)))
}

// maxIdleTimeout is the longest idle timeout of a TCP listener, in seconds.
const maxIdleTimeout = 6000

// idleTimeout returns a TCP listener's own timeout in seconds, or 0 if it has the default.
func idleTimeout(l *agentpb.Balancer_Listener) int {
	if !strings.HasPrefix(l.Protocol, "TCP") {
		return 0
	}
	return number(l.Attributes, "tcp.idle_timeout.seconds", 0)
}

// tls returns a listener's options for it.
func (w *writer) tls(l *agentpb.Balancer_Listener) string {
	if l.Protocol != "HTTPS" && l.Protocol != "TLS" {
		return ""
	}
	var list []byte // a line has room for few of them
	for _, c := range l.Certificates {
		list = fmt.Appendln(list, w.file(c, ".pem"))
	}
	out := " ssl crt-list " + w.file(list, ".list.pem")
	if slices.Contains(l.TlsVersions, "TLSv1.2") { // older ones are not spoken, whatever the policy
		ciphers := slices.DeleteFunc(slices.Clone(l.Ciphers), func(c string) bool { return strings.HasPrefix(c, "TLS_") })
		out += " ssl-min-ver TLSv1.2 ssl-max-ver " + slices.Max(l.TlsVersions) + " ciphers " + strings.Join(ciphers, ":")
	} else {
		out += " ssl-min-ver TLSv1.3"
	}
	switch {
	case l.Mutual == "passthrough" && len(l.Certificates) > 0: // HAProxy wants a file, whose content plays no part
		out += " verify optional ca-ignore-err all crt-ignore-err all no-ca-names ca-file " + w.file(l.Certificates[0], ".pem")
	case l.Mutual != "":
		out += " verify required no-ca-names ca-file " + w.file(l.ClientAuthorities, ".ca.pem")
		if l.AnyAge {
			out += " crt-ignore-err 10" // OpenSSL's number for a certificate that has expired
		}
	}
	policy := l.AlpnPolicy
	if l.Protocol == "HTTPS" {
		policy = "HTTP2Preferred"
		if w.Attributes["routing.http2.enabled"] == "false" {
			policy = "HTTP1Only"
		}
	}
	if alpn := map[string]string{"HTTP1Only": "http/1.1", "HTTP2Only": "h2", "HTTP2Optional": "http/1.1,h2", "HTTP2Preferred": "h2,http/1.1"}[policy]; alpn != "" {
		out += " alpn " + alpn
	}
	return out
}

func (w *writer) backend(g *agentpb.Balancer_TargetGroup, health findings) {
	name, options := backend(g.Arn), serverOptions(g)
	w.backends = append(w.backends, name)
	w.line("backend %s # servers have%s", name, options)
	algorithm := map[string]string{"least_outstanding_requests": "leastconn", "weighted_random": "random"}[g.Attributes["load_balancing.algorithm.type"]]
	if isHTTP(g.Protocol) {
		w.line("  mode http")
	}
	if slices.ContainsFunc(w.Listeners, func(l *agentpb.Balancer_Listener) bool { return idleTimeout(l) > 0 && defaultGroup(l) == g.Arn }) {
		w.line("  timeout tunnel 0\n  timeout server %ds", maxIdleTimeout) // listeners can share the group, so their timeouts decide
	}
	if g.Attributes["load_balancing.algorithm.anomaly_mitigation"] == "on" {
		w.mitigated = append(w.mitigated, name)
		w.line("  # anomaly mitigation") // turning it off causes a reload, which restores the weights
	}
	switch cookie := g.Attributes["stickiness.app_cookie.cookie_name"]; {
	case g.Attributes["stickiness.enabled"] != "true":
	case !isHTTP(g.Protocol):
		algorithm = "source"
		w.line("  hash-type consistent")
	case g.Attributes["stickiness.type"] == "app_cookie" && cookie != "":
		w.line("  dynamic-cookie-key %s\n  cookie %s prefix nocache dynamic", name, word(cookie))
	default:
		w.line("  dynamic-cookie-key %s\n  cookie AWSALB insert indirect nocache dynamic maxidle %ds attr Max-Age=604800", name, number(g.Attributes, "stickiness.lb_cookie.duration_seconds", 86400))
	}
	w.relayRules(g)
	w.line("  balance %s", cmp.Or(algorithm, "roundrobin"))
	serves := serving(g, health)
	for _, t := range g.Targets {
		to, err := netip.ParseAddrPort(t.Address)
		if err != nil {
			continue
		}
		s := server{line: w.serverAddress(g, t, to) + options, serves: slices.Contains(serves, t), cut: endsConnections(g) && health[t.Id].GetState() == unhealthy}
		s.cookie = isHTTP(g.Protocol) && g.Attributes["stickiness.enabled"] == "true"
		w.servers[name+"/"+serverName(to)] = s
		fmt.Fprintf(&w.text, "  server %s %s %s\n", serverName(to), s.line, map[bool]string{true: "enabled", false: "disabled"}[s.serves])
	}
}

// serverName is HAProxy's name of a target. A name cannot contain brackets.
func serverName(target netip.AddrPort) string { return fmt.Sprint(target.Addr(), ":", target.Port()) }

func serverOptions(g *agentpb.Balancer_TargetGroup) string {
	out := fmt.Sprint(" weight ", fullWeight) // slow start rises to it in steps of one
	secure, h2 := g.Protocol == "HTTPS" || g.Protocol == "TLS", g.Version == "HTTP2" || g.Version == "GRPC"
	if secure {
		out += " ssl verify none" // as ELB: targets have certificates of any sort
	}
	if h2 && secure {
		out += " alpn h2"
	} else if h2 {
		out += " proto h2"
	}
	if g.Attributes["proxy_protocol_v2.enabled"] == "true" {
		out += " send-proxy-v2"
	}
	if n := number(g.Attributes, "slow_start.duration_seconds", 0); n > 0 {
		out += fmt.Sprintf(" slowstart %ds", n)
	}
	return out
}
