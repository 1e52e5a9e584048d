// Package redirect holds the redirect policy of Mica's HTTP clients. Go's default policy follows a redirect from
// HTTPS to HTTP, where anybody on the path can read the request and forge the response.
package redirect

import (
	"errors"
	"fmt"
	"net/http"
)

// ErrDowngrade is returned for a redirect from HTTPS to HTTP.
var ErrDowngrade = errors.New("refusing a redirect from HTTPS to unencrypted HTTP")

// limit is that of Go's default policy.
const limit = 10

// KeepHTTPS is a CheckRedirect function for http.Client. A request that began with HTTPS follows redirects only to HTTPS.
func KeepHTTPS(next *http.Request, via []*http.Request) error {
	if via[0].URL.Scheme == "https" && next.URL.Scheme != "https" {
		return fmt.Errorf("%w, sent by %s", ErrDowngrade, via[len(via)-1].URL.Host)
	}
	if len(via) >= limit {
		return fmt.Errorf("stopped after %d redirects", limit)
	}
	return nil
}
