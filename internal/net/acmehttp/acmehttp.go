// Package acmehttp has the HTTP client for ACME servers.
package acmehttp

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/net/redirect"
)

// Client returns a client for golang.org/x/crypto/acme. It remembers two URLs for each order.
func Client(transport http.RoundTripper) *http.Client {
	return &http.Client{Transport: &orderLocations{next: transport}, CheckRedirect: redirect.KeepHTTPS, Timeout: time.Minute}
}

// orderLocations adds the order's URL to the response that finalizes the order. The acme package polls that Location header,
// but RFC 8555 does not require it, and some servers omit it.
type orderLocations struct {
	next   http.RoundTripper
	orders sync.Map // URLs of orders by their finalize URLs
}

// RoundTrip implements http.RoundTripper.
func (o *orderLocations) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := o.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	location := resp.Header.Get("Location")
	if order, ok := o.orders.Load(r.URL.String()); ok && location == "" {
		resp.Header.Set("Location", order.(string))
	}
	if resp.StatusCode != http.StatusCreated {
		return resp, nil
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, 1<<20))
	if err != nil {
		return nil, err
	}
	var order struct{ Finalize string }
	if json.Unmarshal(body, &order) == nil && order.Finalize != "" {
		o.orders.Store(order.Finalize, location)
	}
	resp.Body = io.NopCloser(bytes.NewReader(body))
	return resp, nil
}
