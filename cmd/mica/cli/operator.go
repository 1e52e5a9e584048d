package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Server is the place of a server on this machine, with the settings that commands share with it. It may not be
// running.
type Server struct {
	operator.Client
	// Expected means that the operator's commands are meant for this server, even if it is down: this user can open its socket or
	// its data, or has named its directories.
	Expected   bool
	Catalog    string // the file that extends the image catalog, or empty
	NamePrefix string // of its network namespaces and links
	// LinkOf returns the network namespace and the link that an interface has if its guest runs on this machine.
	LinkOf func(vpc, eni string) (namespace, link string)
}

// FindServer reads this machine's settings. A program that can run a server replaces it; see package local.
var FindServer = func(*cobra.Command) (*Server, error) { return nil, operator.ErrOnlyClient }

// badSettings reports whether an error of FindServer is a mistake in this machine's settings. The command was then probably meant
// for this machine, and must not go to a profile's cloud.
func badSettings(err error) bool {
	return !errors.Is(err, operator.ErrOnlyClient) && !errors.Is(err, fs.ErrPermission)
}

// Path appends escaped segments to a path of the operator's API.
func Path(base string, segments ...string) string {
	return base + "/" + strings.Join(Map(segments, url.PathEscape), "/")
}

// operatorAPI returns the client for the operator's requests. It uses the first of these: the profile or endpoint that a flag
// names, the server on this machine, and the profile that NewAPI finds. The environment does not override the server, because
// scripts on a server set AWS_PROFILE for other programs.
func operatorAPI(cmd *cobra.Command) (*operator.Client, error) {
	here, err := FindServer(cmd)
	switch onlyHere := cmd.Annotations[hereKey] != ""; {
	case err != nil && (onlyHere || (badSettings(err) && !ChoseCloudByFlag(cmd))):
		return nil, err
	case err == nil && (onlyHere || (here.Expected && !ChoseCloudByFlag(cmd))):
		return &here.Client, nil
	}

	api, err := NewAPI(cmd)
	switch {
	case err != nil:
		return nil, err
	case api.IsLocalOperator(cmd):
		return &here.Client, nil
	}
	return &operator.Client{Remote: api.sendToOperator}, nil
}

// UsesSocket reports whether a command's requests to the operator's API go to the server on this machine. Otherwise they go to a
// profile's endpoint, or NewAPI says what is missing.
func UsesSocket(cmd *cobra.Command) bool {
	c, err := operatorAPI(cmd)
	return err == nil && c.Remote == nil
}

// sendToOperator sends a request of the operator's API to the endpoint.
func (c *API) sendToOperator(r *http.Request) (*http.Response, error) {
	if route, _, _ := operator.FindRoute(r.Method, strings.TrimPrefix(r.URL.Path, "/v1/")); route.ServerReason() != "" {
		return nil, errors.New(apierr.From(route.Refusal()).Message)
	}
	var body []byte
	if r.Body != nil {
		var err error
		if body, err = io.ReadAll(r.Body); err != nil {
			return nil, err
		}
	}
	signed, err := c.SignedRequest(r.Context(), r.Method, r.URL.RequestURI(), body)
	if err != nil {
		return nil, err
	}

	signed.Close = true // each request has its own client, so an idle connection would never be used again
	web := *c.HTTP
	web.Timeout = 0 // a backup or a stream of events can take hours
	response, err := web.Do(signed)
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return nil, fmt.Errorf("cannot reach %s: %v", c.Endpoint, failed.Err) // not wrapped, because IsNoServer is about this machine
	}
	return response, err
}

// SignedRequest returns a request for a path below operator.RemotePrefix.
func (c *API) SignedRequest(ctx context.Context, method, path string, body []byte) (*http.Request, error) {
	r, err := http.NewRequestWithContext(ctx, method, c.Endpoint+operator.RemotePrefix+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	r.Header.Set("User-Agent", useragent.CLI+"/"+Version)
	if c.Keys.Token != "" {
		r.Header.Set("X-Amz-Security-Token", c.Keys.Token)
	}
	signer := auth.Signer{AccessKey: c.Keys.AccessKey, Secret: c.Keys.Secret, Region: c.Region, Service: operator.RemoteService}
	return r, signer.Sign(r, body, time.Now())
}

// GetHere is Get for the server on this machine, whatever the flags say.
func GetHere[T any](cmd *cobra.Command, path string) (out T, err error) {
	s, err := FindServer(cmd)
	if err == nil {
		defer beginRequest()()
		err = s.Do(cmd.Context(), http.MethodGet, path, nil, &out)
	}
	return out, err
}

func request(cmd *cobra.Command, method, path string, in, out any) error {
	s, err := operatorAPI(cmd)
	if err != nil {
		return err
	}

	defer beginRequest()()
	return s.Do(cmd.Context(), method, path, in, out)
}

// Call sends a request to the operator's API, and ignores the response. in is the JSON body, or nil.
func Call(cmd *cobra.Command, method, path string, in any) error {
	return request(cmd, method, path, in, nil)
}

// Send is Call for a request whose response is a T.
func Send[T any](cmd *cobra.Command, method, path string, in any) (out T, err error) {
	err = request(cmd, method, path, in, &out)
	return out, err
}

// Get is Send with the method GET.
func Get[T any](cmd *cobra.Command, path string) (T, error) {
	return Send[T](cmd, http.MethodGet, path, nil)
}

// GetOrOwn is Get. For a caller who is not the operator, it returns what own gets from the ordinary API.
func GetOrOwn[T any](cmd *cobra.Command, path string, own func(*API) (T, error)) (T, error) {
	out, err := Get[T](cmd, path)
	err = OrOwn(cmd, err, func(_ *cobra.Command, api *API) (err error) {
		out, err = own(api)
		return err
	})
	return out, err
}

// OrOwn returns the error of a request to the operator's API. If the caller is not the operator, it runs own instead.
func OrOwn(cmd *cobra.Command, err error, own func(*cobra.Command, *API) error) error {
	if !apierr.Is(err, "Forbidden") {
		return err
	}
	api, err := NewAPI(cmd)
	if err != nil {
		return err
	}
	return own(cmd, api)
}

// Post is Send with the method POST.
func Post[T any](cmd *cobra.Command, path string, in any) (T, error) {
	return Send[T](cmd, http.MethodPost, path, in)
}

// Put is Send with the method PUT.
func Put[T any](cmd *cobra.Command, path string, in any) (T, error) {
	return Send[T](cmd, http.MethodPut, path, in)
}

// Show prints the response of a path, as JSON or with text.
func Show[T any](cmd *cobra.Command, path string, text func(*cobra.Command, T)) error {
	out, err := Get[T](cmd, path)
	return Result(cmd, out, err, func() { text(cmd, out) })
}

// List prints the list at a path, as JSON or as a table.
func List[T any](cmd *cobra.Command, path string, header Row, row func(T) Row) error {
	return Show(cmd, path, func(cmd *cobra.Command, all []T) { Table(cmd, all, header, row) })
}

// Watch reads a path until done returns true or an error. what is the text of the activity line.
func Watch[T any](cmd *cobra.Command, what, path string, done func(T) (bool, error)) error {
	return Poll(cmd, what, func() (bool, error) {
		now, err := Get[T](cmd, path)
		if err != nil {
			return false, err
		}
		return done(now)
	})
}

// Stream passes the body of a path's response to read.
func Stream(cmd *cobra.Command, path string, read func(io.Reader) error) error {
	s, err := operatorAPI(cmd)
	if err != nil {
		return err
	}
	r, err := http.NewRequestWithContext(cmd.Context(), http.MethodGet, operator.URL+path, nil)
	if err != nil {
		return err
	}

	defer beginRequest()()
	return s.Send(r, read)
}

// Join returns the connection to a guest that the server on this machine offers at a path.
func Join(cmd *cobra.Command, path string) (net.Conn, error) {
	s, err := FindServer(cmd)
	if err != nil {
		return nil, err
	}
	return s.Join(path)
}

// NamesAt completes the names of the items in the list at a path.
func NamesAt[T any](path string, name func(T) string) Names {
	return func(cmd *cobra.Command) []string {
		all, _ := Get[[]T](cmd, path)
		return Map(all, name)
	}
}
