package download

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/netip"

	"github.com/micacloud/mica/internal/net/internet"
)

// ErrInner means that a URL, or a redirect from it, leads to an address that internet.Dialer refuses. Its text is for the account.
var ErrInner = errors.New("the URL points to a non-public network that the operator has not allowed; " +
	"ask the operator to allow it with --image-reach")

// Public returns a Getter for URLs that accounts name. It reaches only the internet and the allowed networks, also after
// a redirect. It uses no proxy, because a proxy would connect unchecked.
func Public(allowed []netip.Prefix, say func(string)) *Getter {
	g, dialer := New(say), internet.Dialer{Allow: allowed}
	t := g.Client.Transport.(*http.Transport)
	t.Proxy = nil
	t.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dialer.DialContext(ctx, network, address)
		if _, refused := errors.AsType[*internet.RefusedError](err); refused {
			return nil, ErrInner
		}
		return conn, err
	}
	return g
}
