package balancer

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/proto/agentpb"
)

// httpRules writes HAProxy's configuration for an HTTP listener. The routing rules come before the rules that change
// headers, so that routing sees the headers as the client sent them.
func (w *writer) httpRules(l *agentpb.Balancer_Listener) {
	w.writeLine("  mode http\n  timeout http-request 60s")
	w.writeLine("  option idle-close-on-response") // otherwise a reload can close an idle connection just as a request arrives
	w.logSettings(l)

	for n, r := range l.Routes {
		when := w.conditions(n, r)
		if len(r.Forward) > 0 {
			w.rewrite(hostTarget, r.HostRewrite, when)
			w.rewrite(urlTarget, r.UrlRewrite, when)
		}
		w.routeAction(l, r, when)
	}

	w.forwardingHeaders(l)
	w.responseHeaders(l)
	if slices.ContainsFunc(l.Routes, func(r *agentpb.Balancer_Route) bool { return r.StickySeconds > 0 }) {
		w.writeLine(`  http-response add-header set-cookie "AWSALBTG=%%[var(txn.group)]; Path=/; Max-Age=%%[var(txn.sticky)]" if { var(txn.sticky) -m found }`)
	}
	w.writeLine("  use_backend %%[var(txn.group)]")
}

// matchClause returns the HAProxy condition (ACL expression) that tests whether the part of a request that c names
// matches value.
func matchClause(c *agentpb.Balancer_Condition, value string) string {
	switch c.Field {
	case "host-header":
		return "req.hdr(host),host_only -i " + wildcardMatch(value)
	case "path-pattern":
		return "path " + wildcardMatch(value)
	case "http-request-method":
		return "method -m str -- " + quote(value)
	case "http-header":
		return quote(`req.fhdr("`+c.Header+`")`) + " -i " + wildcardMatch(value)
	case "source-ip":
		return "src " + quote(value)
	case "query-string": // HAProxy's url_param is not used, because it is case-sensitive and AWS's load balancers are not
		return "query -i -m reg " + quote("(^|&)"+wildcardRegexp(value, "[^&]")+"(&|$)")
	}
	return "always_false"
}

// wildcardMatch converts a value that may contain the wildcards * and ? to HAProxy's fastest suitable match: exact,
// prefix or regular expression.
func wildcardMatch(value string) string {
	switch at := strings.IndexAny(value, "*?"); {
	case at < 0:
		return "-m str -- " + quote(value)
	case at > 0 && value[at:] == "*":
		return "-m beg -- " + quote(value[:at])
	}
	return "-m reg " + quote("^"+wildcardRegexp(value, ".")+"$")
}

// wildcardRegexp converts a value with the wildcards * and ? to a regular expression. anyChar is the expression that
// replaces ?, and is repeated for *.
func wildcardRegexp(value, anyChar string) string {
	return strings.NewReplacer(`\*`, anyChar+"*", `\?`, anyChar).Replace(regexp.QuoteMeta(value))
}

// routeAction writes what happens to the requests that satisfy the "if" clause when: a redirect, a fixed response, or
// the choice of a target group by weight.
func (w *writer) routeAction(l *agentpb.Balancer_Listener, r *agentpb.Balancer_Route, when string) {
	total := int32(0)
	for _, s := range r.Forward {
		total += s.Weight
	}

	switch {
	case r.Location != "":
		fill := strings.NewReplacer("%", "%%", "#{protocol}", strings.ToLower(l.Protocol), "#{host}", "%[req.hdr(host),host_only]", "#{port}", fmt.Sprint(l.Port), "#{path}", "%[path,bytes(1)]", "#{query}", "%[query]")
		if bare, ok := strings.CutSuffix(r.Location, "?#{query}"); ok {
			w.writeLine("  http-request redirect code %d location %s %s !{ query -m found }", r.Status, quote(fill.Replace(bare)), when)
		}
		w.writeLine("  http-request redirect code %d location %s %s", r.Status, quote(fill.Replace(r.Location)), when)
	case len(r.Body) > 0 && r.Status != http.StatusNoContent:
		w.writeLine("  http-request return status %d content-type %s file %s %s", r.Status, quote(cmp.Or(r.ContentType, "text/plain")), w.addFile(r.Body, ".body"), when)
	case total == 0:
		w.writeLine("  http-request return status %d %s", cmp.Or(r.Status, http.StatusServiceUnavailable), when)
	case len(r.Forward) == 1:
		w.writeLine("  http-request set-var(txn.group) str(%s) %s", backendName(r.Forward[0].Group), when)
	default:
		if r.StickySeconds > 0 {
			w.writeLine("  http-request set-var(txn.sticky) int(%d) %s", r.StickySeconds, when)
			for _, s := range r.Forward {
				w.writeLine("  http-request set-var(txn.group) str(%s) %s { req.cook(AWSALBTG) -m str %[1]s }", backendName(s.Group), when)
			}
		}
		for _, s := range r.Forward { // each group gets its weighted share of the requests that earlier groups did not take
			if s.Weight > 0 {
				w.writeLine("  http-request set-var(txn.group) str(%s) %s { rand(%d) lt %d }", backendName(s.Group), when, total, s.Weight)
			}
			total -= s.Weight
		}
	}
}

// forwardingHeaders writes the rules for the request headers that describe the client to targets, such as
// X-Forwarded-For.
func (w *writer) forwardingHeaders(l *agentpb.Balancer_Listener) {
	client := "%[src]"
	if w.enabled("routing.http.xff_client_port.enabled") {
		client += ":%[src_port]"
		if w.DualStack { // an IPv6 address gets brackets before its port
			w.writeLine(`  http-request set-var-fmt(txn.client) %s`, client)
			w.writeLine(`  http-request set-var-fmt(txn.client) "[%%[src]]:%%[src_port]" if { src -m sub : }`)
			client = "%[var(txn.client)]"
		}
	}

	switch w.Attributes["routing.http.xff_header_processing.mode"] {
	case "preserve":
	case "remove":
		w.writeLine("  http-request del-header x-forwarded-for")
	default:
		w.writeLine(`  http-request set-header x-forwarded-for "%%[req.fhdr(x-forwarded-for)], %s" if { req.fhdr(x-forwarded-for) -m found }`, client)
		w.writeLine(`  http-request add-header x-forwarded-for %s if !{ req.fhdr(x-forwarded-for) -m found }`, client)
	}
	w.writeLine("  http-request set-header x-forwarded-proto %s\n  http-request set-header x-forwarded-port %d", strings.ToLower(l.Protocol), l.Port)

	// AWS's header X-Amzn-Trace-Id identifies a request across services. The new ID goes into its field Root, or into
	// its field Self if the request already has a Root.
	const id, traced = "1-%[date,hex,bytes(8),lower]-%[rand,hex,bytes(8),lower]%[rand,hex,bytes(8),lower]%[rand,hex,bytes(8),lower]", "{ req.fhdr(x-amzn-trace-id) -m sub Root= }"
	w.writeLine(`  http-request set-header x-amzn-trace-id "Self=%s;%%[req.fhdr(x-amzn-trace-id),regsub('Self=[^;]*;?','',g)]" if %s`, id, traced)
	w.writeLine(`  http-request set-header x-amzn-trace-id "Root=%s" if !%s`, id, traced)

	w.dropRenamedHeaders()
	if w.enabled("routing.http.x_amzn_tls_version_and_cipher_suite.enabled") && l.Protocol == "HTTPS" {
		w.writeLine("  http-request set-header %s %%[ssl_fc_protocol]", requestHeader(l, "x-amzn-tls-version"))
		w.writeLine("  http-request set-header %s %%[ssl_fc_cipher]", requestHeader(l, "x-amzn-tls-cipher-suite"))
	}
	if w.enabled("routing.http.drop_invalid_header_fields.enabled") {
		w.writeLine("  option http-restrict-req-hdr-names delete")
	}
	w.clientCertificateHeaders(l)
}

// responseHeaderAttribute matches the key of a listener attribute that sets a response header, and captures the
// header's name.
var responseHeaderAttribute = regexp.MustCompile(`^routing\.http\.response\.([a-z_]+)\.header_value$`)

// responseHeaders sets the headers from a listener's attributes on all responses, including redirects and errors.
func (w *writer) responseHeaders(l *agentpb.Balancer_Listener) {
	for _, key := range slices.Sorted(maps.Keys(l.Attributes)) {
		if m := responseHeaderAttribute.FindStringSubmatch(key); m != nil {
			w.writeLine("  http-after-response set-header %s %s", strings.ReplaceAll(m[1], "_", "-"), quote(strings.ReplaceAll(l.Attributes[key], "%", "%%")))
		}
	}
}

// clientCertificateHeaders writes the rules that pass the client's TLS certificate to targets in headers. Targets trust
// these headers, so every listener first removes any such headers that the client sent.
func (w *writer) clientCertificateHeaders(l *agentpb.Balancer_Listener) {
	const name, pem = "x-amzn-mtls-clientcert", "-----BEGIN%%20CERTIFICATE-----%%0A%[ssl_c_der,base64]%%0A-----END%%20CERTIFICATE-----%%0A"
	w.writeLine("  http-request del-header x-amzn-mtls- -m beg")
	switch l.Mutual {
	case "passthrough":
		w.writeLine(`  http-request set-header %s "%s" if { ssl_c_used }`, requestHeader(l, name), pem)
	case "verify":
		const iso8601 = `,regsub('^(..)(..)(..)(..)(..)(..)Z$','20\1-\2-\3T\4:\5:\6Z')]`
		for _, h := range [][2]string{
			{"leaf", pem}, {"subject", "%[ssl_c_s_dn(,0,rfc2253)]"}, {"issuer", "%[ssl_c_i_dn(,0,rfc2253)]"}, {"serial-number", "%[ssl_c_serial,hex]"},
			{"validity", "NotBefore=%[ssl_c_notbefore" + iso8601 + ";NotAfter=%[ssl_c_notafter" + iso8601},
		} {
			w.writeLine("  http-request set-header %s %s", requestHeader(l, name+"-"+h[0]), quote(h[1]))
		}
	}
}

// requestHeader returns the name under which a listener sends the header name to targets. That is name itself, unless a
// listener attribute renames the header. The result is escaped for HAProxy's configuration.
func requestHeader(l *agentpb.Balancer_Listener, name string) string {
	if renamed := l.Attributes["routing.http.request."+strings.ReplaceAll(name, "-", "_")+".header_name"]; renamed != "" {
		return quote(renamed)
	}
	return name
}

// dropRenamedHeaders writes the rules that stop a client from forging the TLS headers that listener attributes have
// renamed. It deletes the new names of all listeners, because listeners can share targets, and targets trust these
// headers.
func (w *writer) dropRenamedHeaders() {
	for _, l := range w.Listeners {
		for _, key := range slices.Sorted(maps.Keys(l.Attributes)) {
			if strings.HasPrefix(key, "routing.http.request.") {
				w.writeLine("  http-request del-header %s", quote(l.Attributes[key]))
			}
		}
	}
}
