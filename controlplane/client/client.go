// Package client calls Mica's AWS APIs with the types that are generated from their models. The commands, the web console's
// server and the tests all use it:
//
//	out, err := client.Do(ctx, c, &gen.DescribeSubnetsRequest{SubnetIds: []string{id}})
//
// A refusal wraps an *apierr.Error, so callers recognize it by its code, with apierr.Is. S3 and Route 53 are left out,
// because they speak REST-XML.
package client

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"net/http"
	"reflect"
	"strings"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

// A Request is the generated request of an action whose response is an Out.
type Request[Out any] interface {
	Operation() (service *protocol.Service, action string, response Out)
}

// A Transport authenticates and sends a request with a body, for the service that has a signing name. The request's URL has
// only a path and a query.
type Transport func(r *http.Request, service string, body []byte) (*http.Response, error)

// Client calls the API as one user in one region. It is safe for concurrent use.
type Client struct {
	Region string
	Send   Transport
	// Tries is how often a request is sent while the API is unreachable, fails or throttles. 0 is 8.
	Tries int
	// OnWait is told what a call begins to wait for, and returns a function that ends the wait. It may be nil.
	OnWait func(what string) (end func())

	answered atomic.Bool // the endpoint has responded at least once
}

// Credentials are an access key, with the token of its session if it is temporary.
type Credentials struct{ AccessKey, Secret, Token string }

// New returns a client that signs its requests and sends them to an endpoint, such as https://cloud.example:8443.
func New(web *http.Client, endpoint, region string, as Credentials, userAgent string) *Client {
	send := func(r *http.Request, service string, body []byte) (*http.Response, error) {
		signed, err := http.NewRequestWithContext(r.Context(), r.Method, strings.TrimSuffix(endpoint, "/")+r.URL.String(), bytes.NewReader(body))
		if err != nil {
			return nil, err
		}

		signed.Header = r.Header.Clone()
		signed.Header.Set("User-Agent", userAgent)
		if as.Token != "" {
			signed.Header.Set("X-Amz-Security-Token", as.Token)
		}
		signer := auth.Signer{AccessKey: as.AccessKey, Secret: as.Secret, Region: region, Service: service}
		if err := signer.Sign(signed, body, time.Now()); err != nil {
			return nil, err
		}
		return web.Do(signed)
	}
	return &Client{Region: region, Send: send}
}

// BeginWait reports a wait to OnWait, until end is called.
func (c *Client) BeginWait(what string) (end func()) {
	if c.OnWait == nil {
		return func() {}
	}
	return c.OnWait(what)
}

// Do calls an action. If the action takes a client token and the request has none, it sends a random one, so that a retry
// is safe. After an error, the response is empty but not nil.
//
//go:noinline
func Do[Out any](ctx context.Context, c *Client, in Request[Out]) (Out, error) {
	service, action, out := in.Operation()
	return out, c.call(ctx, service, action, in, out, temporary)
}

// DoOnce is Do for an action that must not take effect twice, and that has no client token. It repeats only a request
// that was throttled.
//
//go:noinline
func DoOnce[Out any](ctx context.Context, c *Client, in Request[Out]) (Out, error) {
	service, action, out := in.Operation()
	return out, c.call(ctx, service, action, in, out, throttled)
}

// Call is Do for a caller that does not need the response.
//
//go:noinline
func Call[Out any](ctx context.Context, c *Client, in Request[Out]) error {
	_, err := Do(ctx, c, in)
	return err
}

// All calls an action for each page of its response, and returns what items selects from the pages.
//
//go:noinline
func All[Out, Item any](ctx context.Context, c *Client, in Request[Out], items func(Out) []Item) (all []Item, _ error) {
	for in != nil {
		page, err := Do(ctx, c, in)
		if err != nil {
			return nil, err
		}
		all = append(all, items(page)...)
		in, _ = nextPage(in, page).(Request[Out])
	}
	return all, nil
}

// nextPage returns the request for the page after a response, or nil.
func nextPage(in, page any) any {
	for _, name := range []string{"NextToken", "Marker"} {
		if token := reflect.ValueOf(page).Elem().FieldByName(name); token.IsValid() && !token.IsNil() && token.Elem().String() != "" {
			return with(in, name, token.Elem().String())
		}
	}
	return nil
}

// with returns a copy of a request in which a text member has a value.
func with(in any, member, value string) any {
	next := reflect.New(reflect.TypeOf(in).Elem())
	next.Elem().Set(reflect.ValueOf(in).Elem())
	next.Elem().FieldByName(member).Set(reflect.ValueOf(&value))
	return next.Interface()
}

const (
	defaultTries = 8
	// firstTries applies until the endpoint has responded once, so that a wrong address is reported quickly.
	firstTries  = 2
	maxResponse = 64 << 20
)

// Error is the failure of a call.
type Error struct {
	Action    string
	RequestID string // empty unless the API has answered with an error
	Err       error
}

// Error implements error.
func (e *Error) Error() string { return e.Action + ": " + e.Err.Error() }

// Unwrap returns the cause, which is an *apierr.Error if the API has answered with an error.
func (e *Error) Unwrap() error { return e.Err }

func (c *Client) call(
	ctx context.Context, service *protocol.Service, action string, in, out any, retry func(error) bool,
) error {
	if token := reflect.ValueOf(in).Elem().FieldByName("ClientToken"); token.IsValid() && token.IsNil() {
		in = with(in, "ClientToken", rand.Text())
	}
	r, body, err := Encode(service, action, in)

	requestID := ""
	for try := 1; err == nil; try++ {
		var response *http.Response
		if response, err = c.Send(r.WithContext(ctx), service.Signs, body); err == nil {
			c.answered.Store(true)
			requestID, err = read(response, service, action, out)
		}

		if !retry(err) || try >= cmp.Or(c.Tries, defaultTries) || (try >= firstTries && !c.answered.Load()) {
			break
		}

		end := c.BeginWait("Waiting to try " + action + " again")
		if backoff.Sleep(ctx, backoff.Between(250*time.Millisecond, 30*time.Second).After(try)) {
			requestID, err = "", nil
		}
		end()
	}

	if err != nil {
		return &Error{action, requestID, err}
	}
	return nil
}

// read decodes a response into out. Otherwise it returns the response's error, with the ID of the request.
func read(response *http.Response, service *protocol.Service, action string, out any) (requestID string, _ error) {
	defer response.Body.Close()
	text, err := io.ReadAll(io.LimitReader(response.Body, maxResponse))
	if err != nil {
		return "", err
	}
	if response.StatusCode < http.StatusMultipleChoices {
		return "", Decode(service, action, response.Header, text, out)
	}

	if e := apierr.FromResponse(response.StatusCode, text); e != nil {
		var ids struct{ RequestID, RequestId string } // EC2's spelling, and that of the other Query services
		_ = xml.Unmarshal(text, &ids)                 // an error in JSON has neither
		return cmp.Or(ids.RequestID, ids.RequestId, response.Header.Get("X-Amzn-Requestid")), e
	}

	// The response comes from a proxy, or from something that is not Mica.
	code := strings.ReplaceAll(http.StatusText(response.StatusCode), " ", "")
	return "", apierr.WithStatus(response.StatusCode, code, "%s", apierr.Clip(strings.TrimSpace(string(text))))
}

// temporary reports whether another try may succeed.
func temporary(err error) bool {
	e, refused := errors.AsType[*apierr.Error](err)
	switch {
	case !refused:
		return err != nil && !errors.Is(err, errResponse)
	case strings.HasPrefix(e.Code, "Insufficient"): // EC2 sends status 500 when it has no capacity
		return false
	}
	return throttled(err) || e.Status >= http.StatusInternalServerError
}

func throttled(err error) bool {
	e, ok := errors.AsType[*apierr.Error](err)
	return ok && (e.Status == http.StatusTooManyRequests || e.Code == "RequestLimitExceeded" ||
		strings.HasPrefix(e.Code, "Throttling"))
}

// Refused reports whether an error is the API's refusal, after which nothing has changed. After any other error, the
// request may have taken effect.
func Refused(err error) bool {
	_, answered := errors.AsType[*apierr.Error](err)
	return answered && !temporary(err)
}

// Convert copies a generated structure into the structure that a command prints as JSON. Members match by their JSON
// names, in any case.
func Convert(from, to any) error {
	text, err := json.Marshal(from)
	return cmp.Or(err, json.Unmarshal(text, to))
}
