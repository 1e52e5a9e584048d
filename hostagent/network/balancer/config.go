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

// configuration is the desired state of HAProxy and the kernel, derived from a load balancer and the health of its
// targets, the servers to which it distributes requests.
type configuration struct {
	files       map[string][]byte  // the contents of HAProxy's files, by name
	version     string             // a digest of everything except the targets; if it changes, HAProxy must reload
	backends    []string           // the names of HAProxy's backends, one for each target group
	mitigated   []string           // the backends that send fewer requests to targets with unusually many errors
	servers     map[string]server  // by "backend/name"
	kernelRules plan.BalancerRules // the traffic that the kernel forwards or translates
}

// server is a target in HAProxy's configuration.
type server struct {
	line              string // the address and options on its "server" line
	serving           bool   // it receives new requests
	usesCookie        bool   // a cookie keeps each client's requests on the same target
	closesConnections bool   // its connections end when it stops serving
}

// maxConnections is how many client connections one HAProxy accepts at a time. Each takes two file descriptors.
const maxConnections = 8000

// writer builds a configuration line by line.
type writer struct {
	configuration                               // the result so far
	*agentpb.Balancer                           // the load balancer to buildConfiguration
	text              bytes.Buffer              // HAProxy's configuration file so far
	digest            hash.Hash                 // becomes configuration.version
	relayTargets      map[netip.Addr]netip.Addr // the target that each stand-in source address (plan.RelayAddress) encodes
}

// writeLine appends a line to the configuration file and includes it in the version digest.
func (w *writer) writeLine(format string, args ...any) {
	fmt.Fprintf(io.MultiWriter(&w.text, w.digest), format+"\n", args...)
}

// addFile adds a file and returns its name. The name is a hash of the content, so new content also changes the version.
func (w *writer) addFile(content []byte, ext string) string {
	name := fmt.Sprintf("%.8x%s", sha256.Sum256(content), ext)
	w.files[name] = content
	return name
}

// enabled reports whether a boolean attribute of the load balancer is true.
func (w *writer) enabled(attribute string) bool { return w.Attributes[attribute] == "true" }

// intAttribute returns an integer attribute, or fallback if it is missing or invalid.
func intAttribute(attributes map[string]string, name string, fallback int) int {
	if n, err := strconv.Atoi(attributes[name]); err == nil {
		return n
	}
	return fallback
}

// quote escapes any text as a single word of the configuration. HAProxy parses the file as root, so to prevent
// injection, all text from users must pass through quote or go into a separate file.
func quote(s string) string {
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

// backendName is HAProxy's name for a target group. It uses the hexadecimal ID at the end of the group's ARN (Amazon
// Resource Name).
func backendName(arn string) string { return "g" + path.Base(arn) }

// buildConfiguration builds the configuration of a load balancer, given the health of its targets.
func buildConfiguration(b *agentpb.Balancer, health healthByTarget) configuration {
	w := &writer{Balancer: b, digest: sha256.New(), configuration: configuration{files: map[string][]byte{}, servers: map[string]server{}}}
	w.kernelRules.UDP, w.relayTargets = map[uint16][]netip.AddrPort{}, map[netip.Addr]netip.Addr{}

	idle := intAttribute(b.Attributes, "idle_timeout.timeout_seconds", 60)
	if strings.Contains(b.Arn, ":loadbalancer/net/") {
		idle = defaultIdleTimeout
	}

	// HAProxy's worker processes run as the user nobody (65534) in a chroot. With "expose-fd listeners", the new worker
	// after a reload takes over the listening sockets.
	w.writeLine(`global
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
  timeout tunnel %[4]ds`, chrootDir, maxConnections, min(runtime.NumCPU(), 4), idle)

	for _, l := range b.Listeners {
		if strings.HasSuffix(l.Protocol, "UDP") {
			w.addUDPListener(l, health)
			w.recordClientIPUDP(l)
		}
		if l.Protocol != "UDP" {
			w.writeFrontend(l)
		}
	}
	for _, g := range b.Groups {
		w.writeBackend(g, health)
	}
	w.forwardInKernel()

	// Store the version as HAProxy's description. The command "show info" then tells which version HAProxy is running.
	w.version = fmt.Sprintf("%.8x", w.digest.Sum(nil))
	w.writeLine("global\n  description %s", w.version)
	w.files[configFile] = w.text.Bytes()
	return w.configuration
}

// servingTargets returns the targets that get new requests. It prefers the healthy targets that are not marked Far (in
// another availability zone, with cross-zone balancing off). If fewer targets are healthy than the group requires, it
// returns the unhealthy ones too, as AWS does, so that a broken health check cannot take down a working service.
// Targets that are being removed (Draining) never get new requests.
func servingTargets(g *agentpb.Balancer_TargetGroup, health healthByTarget) []*agentpb.Balancer_Target {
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
	switch healthyCount := len(near) + len(far); {
	case healthyCount < intAttribute(g.Attributes, least+"count", 1), 100*healthyCount < intAttribute(g.Attributes, least+"percentage", 0)*len(all):
		return all
	case near != nil:
		return near
	}
	return far
}

// defaultGroup returns the ARN of the target group to which a TCP, TLS or UDP listener forwards, or "" if it has none.
// Such a listener has only one group.
func defaultGroup(l *agentpb.Balancer_Listener) string {
	if len(l.Routes) == 0 || len(l.Routes[len(l.Routes)-1].Forward) == 0 {
		return ""
	}
	return l.Routes[len(l.Routes)-1].Forward[0].Group
}

// addUDPListener passes a UDP listener's targets to the kernel's rules, because HAProxy does not forward UDP.
func (w *writer) addUDPListener(l *agentpb.Balancer_Listener, health healthByTarget) {
	for _, g := range w.Groups {
		if g.Arn != defaultGroup(l) {
			continue
		}
		for _, t := range servingTargets(g, health) {
			if to, err := netip.ParseAddrPort(t.Address); err == nil {
				w.kernelRules.UDP[uint16(l.Port)] = append(w.kernelRules.UDP[uint16(l.Port)], to)
			}
		}
	}
}

// writeFrontend writes the HAProxy frontend of a listener: the section that accepts clients on the listener's port.
func (w *writer) writeFrontend(l *agentpb.Balancer_Listener) {
	w.writeLine("frontend port%d\n  bind :%[1]d%s", l.Port, w.tlsOptions(l))
	if w.DualStack { // a separate IPv6 socket keeps IPv4 clients from appearing as ::ffff:a.b.c.d
		w.writeLine("  bind :::%d v6only%s", l.Port, w.tlsOptions(l))
	}

	if isHTTP(l.Protocol) {
		w.httpRules(l)
		return
	}

	w.logSettings(l)
	if seconds := idleTimeout(l); seconds > 0 {
		w.writeLine("  timeout client %ds", seconds)
	}
	w.writeLine("  default_backend %s", backendName(defaultGroup(l)))
}

// maxIdleTimeout is the longest idle timeout of a TCP listener, in seconds.
const maxIdleTimeout = 6000

// idleTimeout returns the seconds after which a TCP listener closes an idle connection, or 0 if the listener does not
// set that.
func idleTimeout(l *agentpb.Balancer_Listener) int {
	if !strings.HasPrefix(l.Protocol, "TCP") {
		return 0
	}
	return intAttribute(l.Attributes, "tcp.idle_timeout.seconds", 0)
}

// tlsOptions returns the TLS options of a listener's "bind" line, or "" if the listener does not use TLS.
func (w *writer) tlsOptions(l *agentpb.Balancer_Listener) string {
	if l.Protocol != "HTTPS" && l.Protocol != "TLS" {
		return ""
	}

	var list []byte // the certificates' file names go into a list file, because a "bind" line has room for only a few
	for _, c := range l.Certificates {
		list = fmt.Appendln(list, w.addFile(c, ".pem"))
	}
	out := " ssl crt-list " + w.addFile(list, ".list.pem")

	if slices.Contains(l.TlsVersions, "TLSv1.2") { // older versions are never offered, whatever the policy says
		ciphers := slices.DeleteFunc(slices.Clone(l.Ciphers), func(c string) bool { return strings.HasPrefix(c, "TLS_") })
		out += " ssl-min-ver TLSv1.2 ssl-max-ver " + slices.Max(l.TlsVersions) + " ciphers " + strings.Join(ciphers, ":")
	} else {
		out += " ssl-min-ver TLSv1.3"
	}

	// With mutual TLS, the client presents a certificate too. In passthrough mode, HAProxy accepts any certificate and
	// leaves the verification to the target.
	switch {
	case l.Mutual == "passthrough" && len(l.Certificates) > 0: // HAProxy requires a CA file, but its content does not matter
		out += " verify optional ca-ignore-err all crt-ignore-err all no-ca-names ca-file " + w.addFile(l.Certificates[0], ".pem")
	case l.Mutual != "":
		out += " verify required no-ca-names ca-file " + w.addFile(l.ClientAuthorities, ".ca.pem")
		if l.AnyAge {
			out += " crt-ignore-err 10" // OpenSSL's error number for an expired certificate
		}
	}

	// ALPN negotiates the HTTP version during the TLS handshake.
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

// writeBackend writes the HAProxy backend of a target group: the section that lists each target as a server.
func (w *writer) writeBackend(g *agentpb.Balancer_TargetGroup, health healthByTarget) {
	name, options := backendName(g.Arn), serverOptions(g)
	w.backends = append(w.backends, name)
	w.writeLine("backend %s # servers have%s", name, options)

	algorithm := map[string]string{"least_outstanding_requests": "leastconn", "weighted_random": "random"}[g.Attributes["load_balancing.algorithm.type"]]
	if isHTTP(g.Protocol) {
		w.writeLine("  mode http")
	}
	if slices.ContainsFunc(w.Listeners, func(l *agentpb.Balancer_Listener) bool { return idleTimeout(l) > 0 && defaultGroup(l) == g.Arn }) {
		// Use the longest timeout here, so that each listener's own timeout applies.
		w.writeLine("  timeout tunnel 0\n  timeout server %ds", maxIdleTimeout)
	}
	if g.Attributes["load_balancing.algorithm.anomaly_mitigation"] == "on" {
		w.mitigated = append(w.mitigated, name)
		// This line changes the version, so turning mitigation off causes a reload, which restores the weights.
		w.writeLine("  # anomaly mitigation")
	}

	switch cookie := g.Attributes["stickiness.app_cookie.cookie_name"]; {
	case g.Attributes["stickiness.enabled"] != "true":
	case !isHTTP(g.Protocol):
		algorithm = "source"
		w.writeLine("  hash-type consistent")
	case g.Attributes["stickiness.type"] == "app_cookie" && cookie != "":
		w.writeLine("  dynamic-cookie-key %s\n  cookie %s prefix nocache dynamic", name, quote(cookie))
	default:
		w.writeLine("  dynamic-cookie-key %s\n  cookie AWSALB insert indirect nocache dynamic maxidle %ds attr Max-Age=604800", name, intAttribute(g.Attributes, "stickiness.lb_cookie.duration_seconds", 86400))
	}

	w.writeRelayRules(g)
	w.writeLine("  balance %s", cmp.Or(algorithm, "roundrobin"))

	// The server lines are left out of the version digest, because commands to the running HAProxy change servers
	// without a reload.
	serves := servingTargets(g, health)
	for _, t := range g.Targets {
		to, err := netip.ParseAddrPort(t.Address)
		if err != nil {
			continue
		}
		s := server{line: w.serverAddress(g, t, to) + options, serving: slices.Contains(serves, t), closesConnections: endsConnections(g) && health[t.Id].GetState() == unhealthy}
		s.usesCookie = isHTTP(g.Protocol) && g.Attributes["stickiness.enabled"] == "true"
		w.servers[name+"/"+serverName(to)] = s
		fmt.Fprintf(&w.text, "  server %s %s %s\n", serverName(to), s.line, map[bool]string{true: "enabled", false: "disabled"}[s.serving])
	}
}

// serverName is HAProxy's name of a target. It omits the brackets around an IPv6 address, which HAProxy forbids in
// names.
func serverName(target netip.AddrPort) string { return fmt.Sprint(target.Addr(), ":", target.Port()) }

// serverOptions returns the options that all of a group's "server" lines share.
func serverOptions(g *agentpb.Balancer_TargetGroup) string {
	out := fmt.Sprint(" weight ", fullWeight) // large, so that slow start can raise a new target's weight in small steps

	secure, h2 := g.Protocol == "HTTPS" || g.Protocol == "TLS", g.Version == "HTTP2" || g.Version == "GRPC"
	if secure {
		out += " ssl verify none" // like AWS's load balancers, do not verify the target's certificate
	}
	if h2 && secure {
		out += " alpn h2"
	} else if h2 {
		out += " proto h2"
	}

	if g.Attributes["proxy_protocol_v2.enabled"] == "true" {
		out += " send-proxy-v2"
	}
	if n := intAttribute(g.Attributes, "slow_start.duration_seconds", 0); n > 0 {
		out += fmt.Sprintf(" slowstart %ds", n)
	}
	return out
}
