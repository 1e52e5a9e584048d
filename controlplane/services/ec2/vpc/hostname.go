package vpc

import (
	"strings"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
)

// label is a part of a host name (RFC 1123, 2.1).
var label = lazy.Regexp(`^[a-zA-Z0-9]([a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?$`)

// maxHostName is the maximum length of a DNS name without the trailing dot.
const maxHostName = 253

// hostName parses a fully qualified domain name, and returns it with a trailing dot.
func hostName(s string) (string, error) {
	name := strings.TrimSuffix(s, ".")
	labels := strings.Split(name, ".")
	good := len(labels) > 1 && len(name) <= maxHostName
	for _, l := range labels {
		good = good && label.MatchString(l)
	}
	if !good {
		return "", apierr.New("InvalidParameterValue",
			"Value (%s) for parameter domainName is invalid. It is not a fully qualified domain name.", apierr.Clip(s))
	}
	return strings.ToLower(name) + ".", nil
}
