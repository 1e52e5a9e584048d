package elbv2

import (
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

const attrIdleTimeout = "tcp.idle_timeout.seconds"

var (
	headerName = regexp.MustCompile(`^[a-zA-Z0-9-]{1,40}$`)
	// reservedHeader matches the headers that HTTP or the load balancer needs for another purpose.
	reservedHeader = regexp.MustCompile(`(?i)^(host|connection|keep-alive|upgrade|te|trailer|transfer-encoding|expect|cookie|authorization|` +
		`(content|proxy|x-forwarded|x-mica)-.*|x-amzn-trace-id)$`)
)

// httpsListener adds the attributes that rename request headers. An empty name keeps the usual one.
var httpsListener = func() map[string]attribute {
	renames := map[string]attribute{}
	for _, header := range []string{
		"mtls_clientcert", "mtls_clientcert_leaf", "mtls_clientcert_subject", "mtls_clientcert_issuer", "mtls_clientcert_serial_number",
		"mtls_clientcert_validity", "tls_version", "tls_cipher_suite",
	} {
		renames["routing.http.request.x_amzn_"+header+".header_name"] = setting(attribute{
			valid:   func(v string) bool { return v == "" || (headerName.MatchString(v) && !reservedHeader.MatchString(v)) },
			problem: "must have at most 40 letters, digits and hyphens, and must not name a reserved header such as Host",
		})
	}
	return with(httpListener, renames)
}()

func listenerAttributes(l *model.Listener) map[string]attribute {
	switch l.Protocol {
	case "HTTP":
		return httpListener
	case "HTTPS":
		return httpsListener
	case "TCP", "TCP_UDP":
		return map[string]attribute{attrIdleTimeout: setting(number("350", 60, 6000))}
	}
	return map[string]attribute{attrIdleTimeout: fixed("350")}
}

// checkRenames refuses two headers with the same new name, because one would overwrite the other.
func checkRenames(settings map[string]string) error {
	seen := map[string]bool{}
	for key, name := range settings {
		if !strings.HasSuffix(key, ".header_name") {
			continue
		}
		if seen[strings.ToLower(name)] {
			return invalid("The header name '%s' is specified for more than one listener attribute", strings.ToLower(name))
		}
		seen[strings.ToLower(name)] = true
	}
	return nil
}
