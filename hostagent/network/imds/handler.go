package imds

import (
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/internal/guest/stacksignal"
	"github.com/micacloud/mica/proto/agentpb"
)

// Header names of IMDSv2, the version of the protocol that uses session tokens. They are capitalized as net/http stores
// them.
const (
	headerToken = "X-Aws-Ec2-Metadata-Token"             // carries the session token
	headerTTL   = "X-Aws-Ec2-Metadata-Token-Ttl-Seconds" // the token's lifetime in seconds
)

// Header values that all responses share, to avoid allocations.
var (
	serverName  = []string{"EC2ws"}                    // Server, as on EC2
	plainText   = []string{"text/plain"}               // Content-Type
	octetStream = []string{"application/octet-stream"} // Content-Type
	html        = []string{"text/html"}                // Content-Type
	noRanges    = []string{"none"}                     // Accept-Ranges
)

// ServeHTTP answers one request of a guest.
func (v *vpcServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header()["Server"] = serverName
	aw := &statusRecorder{ResponseWriter: w, status: http.StatusOK}
	v.serve(aw, r)
	v.cfg.Answered(aw.status)
}

// statusRecorder records the status code of a response, for metrics.
type statusRecorder struct {
	http.ResponseWriter
	status int
}

// WriteHeader records the status code and sends it.
func (a *statusRecorder) WriteHeader(status int) {
	a.status = status
	a.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController reach the connection.
func (a *statusRecorder) Unwrap() http.ResponseWriter { return a.ResponseWriter }

// serve identifies the calling guest, applies its limits and dispatches the request.
func (v *vpcServer) serve(w http.ResponseWriter, r *http.Request) {
	c, t := v.caller(callerIP(r))
	switch {
	case c == nil, !c.allow(v.cfg.Rate, v.cfg.Now()):
		// An unknown address may belong to a guest that this host has not been told about yet. cloud-init retries after
		// a 503, but gives up after a 404.
		fail(w, http.StatusServiceUnavailable)
	case r.URL.Path == guestexec.StreamPath:
		v.acceptStream(w, r, t.boot.GetInstanceId())
	case r.Method == http.MethodPut && strings.HasPrefix(r.URL.Path, stacksignal.Path) && v.cfg.RelayPut != nil:
		v.relaySignal(w, r, t.boot.GetInstanceId())
	// The instance's options forbid access. acquireConn has checked the IPv6 option, but it can change while a
	// connection is open.
	case t.boot.GetMetadata().GetHttpEndpoint() == "disabled", !allowsAddress(t.boot, callerIP(r)):
		fail(w, http.StatusForbidden)
	case r.Method == http.MethodPut:
		v.issueToken(w, r, c, t.boot)
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		notAllowed(w, "GET, HEAD")
	default:
		v.get(w, r, c, t)
	}
}

// issueToken answers a PUT request with a session token. It first sets the response's IP TTL to the instance's hop
// limit, so that the token cannot be routed further, such as into a container in the guest. If that fails, it issues no
// token.
func (v *vpcServer) issueToken(w http.ResponseWriter, r *http.Request, c *caller, boot *agentpb.Boot) {
	if hl, ok := r.Context().Value(connKey{}).(hopLimiter); ok {
		if err := hl.limitHops(hopLimit(boot)); err != nil {
			v.cfg.Log.Error("cannot set the hop limit of a metadata token response", "instance_id", boot.GetInstanceId(), "err", err)
			fail(w, http.StatusServiceUnavailable)
			return
		}
	}

	// As on EC2, refuse requests that came through a proxy.
	if len(r.Header.Values("X-Forwarded-For")) > 0 {
		fail(w, http.StatusForbidden)
		return
	}

	version, rest, _ := strings.Cut(cleanPath(r.URL.Path), "/")
	switch {
	case rest != "api/token" || !isVersion(version):
		notAllowed(w, "GET, HEAD")
		return
	case version != "latest":
		fail(w, http.StatusForbidden)
		return
	}

	ttl, ok := parseTTL(r.Header[headerTTL])
	if !ok {
		fail(w, http.StatusBadRequest)
		return
	}
	w.Header()[headerTTL] = []string{strconv.Itoa(ttl)}
	send(w, r, plainText, []byte(v.tokens.issue(boot, ttl)))
	v.reportStep(c, StepFirstToken)
}

// get answers GET and HEAD requests. As on EC2, a request that has the token header needs a valid token, even if the
// instance also allows requests without one.
func (v *vpcServer) get(w http.ResponseWriter, r *http.Request, c *caller, t *tree) {
	path := cleanPath(r.URL.Path)
	if path == "latest/api/token" {
		notAllowed(w, "OPTIONS, PUT")
		return
	}

	if path == installerPath { // this script needs no token, because it is the same for every guest
		send(w, r, plainText, installer)
		return
	}

	if given := r.Header[headerToken]; len(given) > 0 {
		left, ok := v.tokens.check(t.boot, given[0])
		if !ok || len(given) > 1 {
			fail(w, http.StatusUnauthorized)
			return
		}
		w.Header()[headerTTL] = []string{strconv.Itoa(left)}
	} else if t.boot.GetMetadata().GetHttpTokens() == "required" {
		fail(w, http.StatusUnauthorized)
		return
	}

	if path == caCertPath && v.cfg.CACertificates != nil {
		v.getCACert(w, r, t.boot.GetInstanceId())
		return
	}
	if name, ok := rolePath(path); ok && t.boot.GetMetadata().GetProfile() != nil {
		v.getRole(w, r, c, t, name)
		return
	}
	if name, ok := connectPath(path); ok && v.cfg.ConnectKeys != nil {
		v.getConnectKeys(w, r, c, t.boot.GetInstanceId(), name)
		return
	}

	body, kind, err := v.readSigned(r.Context(), callerIP(r), t, path)
	switch {
	case err != nil:
		v.cfg.Log.Error("cannot answer a metadata request", "instance_id", t.boot.GetInstanceId(), "path", path, "err", err)
		fail(w, http.StatusServiceUnavailable)
	case kind == nil:
		fail(w, http.StatusNotFound)
	default:
		w.Header()["Accept-Ranges"] = noRanges
		w.Header()["Last-Modified"] = t.modified
		send(w, r, kind, body)
		if strings.HasSuffix(path, "/user-data") {
			v.reportStep(c, StepUserData)
		}
	}
}

// callerIP is the address that the request came from.
func callerIP(r *http.Request) netip.Addr {
	if c, ok := r.Context().Value(connKey{}).(*conn); ok {
		return c.ip
	}
	ap, _ := netip.ParseAddrPort(r.RemoteAddr)
	return ap.Addr().Unmap()
}

// hopLimit returns the IP TTL for responses that carry a token. It is the instance's option HttpPutResponseHopLimit,
// clamped to EC2's range of 1 to 64.
func hopLimit(b *agentpb.Boot) int { return min(max(int(b.GetMetadata().GetHopLimit()), 1), 64) }

// parseTTL parses the requested lifetime of a token, in seconds.
func parseTTL(values []string) (int, bool) {
	if len(values) != 1 || len(values[0]) == 0 || strings.Trim(values[0], "0123456789") != "" {
		return 0, false
	}
	n, err := strconv.Atoi(values[0])
	return n, err == nil && n >= 1 && n <= maxTTL
}

// cleanPath removes leading, trailing and repeated slashes. EC2 accepts a path with or without a trailing slash.
func cleanPath(p string) string {
	p = strings.Trim(p, "/")
	for strings.Contains(p, "//") {
		p = strings.ReplaceAll(p, "//", "/")
	}
	return p
}

// isVersion reports whether s, the first element of a path, is an API version such as "latest".
func isVersion(s string) bool { return slices.Contains(versions, s) }

// send writes a response with status 200 and the Content-Type in kind. A HEAD request gets only the headers.
func send(w http.ResponseWriter, r *http.Request, kind []string, body []byte) {
	h := w.Header()
	h["Content-Type"] = kind
	h["Content-Length"] = []string{strconv.Itoa(len(body))}
	if r.Method != http.MethodHead {
		_, _ = w.Write(body) // the guest may have disconnected
	}
}

// notAllowed sends status 405, and lists the permitted methods in the Allow header.
func notAllowed(w http.ResponseWriter, allow string) {
	w.Header().Set("Allow", allow)
	fail(w, http.StatusMethodNotAllowed)
}

// fail sends an error status with the same small HTML page as EC2.
func fail(w http.ResponseWriter, status int) {
	title := strconv.Itoa(status) + " - " + http.StatusText(status)
	w.Header()["Content-Type"] = html
	w.WriteHeader(status)
	_, _ = w.Write([]byte(`<?xml version="1.0" encoding="iso-8859-1"?>
<html xmlns="http://www.w3.org/1999/xhtml" xml:lang="en" lang="en">
 <head><title>` + title + `</title></head>
 <body><h1>` + title + `</h1></body>
</html>
`))
}
