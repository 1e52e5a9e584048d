package harness

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// Client returns a client that never repeats a request, so that a test sees every failure.
func Client(web *http.Client, endpoint, region, accessKey, secret string) *client.Client {
	c := client.New(web, endpoint, region, client.Credentials{AccessKey: accessKey, Secret: secret}, "mica-test")
	c.Tries = 1
	return c
}

// Must calls an action that has to succeed. It also works in a test's cleanup.
func Must[Out any](t testing.TB, c *client.Client, in client.Request[Out]) Out {
	t.Helper()
	out, err := client.Do(context.Background(), c, in)
	require.NoError(t, err)
	return out
}

// Raw is a request that is sent exactly as it is written. Unlike a generated request, it can be invalid, and it gets no
// client token. Method and Path default to POST and /.
type Raw struct {
	Service, Method, Path, Body string
	Header                      http.Header
}

// Send returns the response, whatever its status is.
func (r Raw) Send(ctx context.Context, c *client.Client) (status int, body []byte, err error) {
	request, err := http.NewRequestWithContext(ctx, cmp.Or(r.Method, http.MethodPost), cmp.Or(r.Path, "/"), nil)
	if err != nil {
		return 0, nil, err
	}
	if r.Header != nil {
		request.Header = r.Header
	}

	response, err := c.Send(request, r.Service, []byte(r.Body))
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	body, err = io.ReadAll(response.Body)
	return response.StatusCode, body, err
}

// Call returns the response's text. A refusal is also an error, which wraps an *apierr.Error.
func (r Raw) Call(ctx context.Context, c *client.Client) (string, error) {
	status, body, err := r.Send(ctx, c)
	if err != nil || status < http.StatusMultipleChoices {
		return string(body), err
	}
	if refusal := apierr.FromResponse(status, body); refusal != nil {
		return string(body), fmt.Errorf("%d: %w", status, refusal)
	}
	return string(body), fmt.Errorf("%d: %s", status, body)
}

// Form returns the form of an action of the query protocol. params are names and values in turn.
func Form(action, version string, params ...string) url.Values {
	form := url.Values{"Action": {action}, "Version": {version}}
	for i := 0; i+1 < len(params); i += 2 {
		form.Set(params[i], params[i+1])
	}
	return form
}

// Query returns a request of the query protocol.
func Query(service string, form url.Values) Raw {
	header := http.Header{"Content-Type": {"application/x-www-form-urlencoded; charset=utf-8"}}
	return Raw{Service: service, Header: header, Body: form.Encode()}
}

// JSON returns a request of the JSON protocol, for a target such as secretsmanager.CreateSecret.
func JSON(service, target, body string) Raw {
	header := http.Header{"Content-Type": {"application/x-amz-json-1.1"}, "X-Amz-Target": {target}}
	return Raw{Service: service, Header: header, Body: body}
}

var versions = map[string]string{
	"ec2": "2016-11-15", "autoscaling": "2011-01-01", "elasticloadbalancing": "2015-12-01",
	"iam": "2010-05-08", "sts": "2011-06-15", "cloudformation": "2010-05-15",
}

// Call is Raw.Call for an action of EC2, or for one that is written as SERVICE:ACTION. params are as in Form.
func Call(ctx context.Context, c *client.Client, action string, params ...string) (string, error) {
	service := "ec2"
	if other, name, ok := strings.Cut(action, ":"); ok {
		service, action = other, name
	}

	response, err := Query(service, Form(action, versions[service], params...)).Call(ctx, c)
	if err != nil {
		err = fmt.Errorf("%s: %w", action, err)
	}
	return response, err
}

// Code returns the code of the API's refusal, or "" if the error is something else.
func Code(err error) string {
	if refusal, ok := errors.AsType[*apierr.Error](err); ok {
		return refusal.Code
	}
	return ""
}

// Member returns the content of the first XML element with a name, or "".
func Member(response, name string) string {
	_, rest, _ := strings.Cut(response, "<"+name+">")
	content, _, _ := strings.Cut(rest, "</"+name+">")
	return content
}
