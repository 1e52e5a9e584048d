package nemesis

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	apiclient "github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// client is a user's program, somewhere on the network.
type client struct {
	c    *cluster
	name string
	http *http.Client
}

func (c *cluster) client(name string) *client {
	return &client{c: c, name: name, http: c.httpClient(name)}
}

// answer is the result of a call.
type answer struct {
	code    string // EC2's error code; empty on success
	unknown bool   // the call may or may not have taken effect
	message string
	body    []byte
}

// ok reports success.
func (a answer) ok() bool { return a.code == "" && !a.unknown }

// again reports whether the call had no effect and can be retried.
func (a answer) again() bool { return a.code == "Unavailable" }

// call asks a server for an action.
func (k *client) call(ctx context.Context, server, action string, params ...string) answer {
	form := url.Values{"Action": {action}, "Version": {"2016-11-15"}}
	for n := 0; n < len(params); n += 2 {
		form.Set(params[n], params[n+1])
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+server+":80/", strings.NewReader(form.Encode()))
	k.c.must(err)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r, err := k.http.Do(req)
	if err != nil {
		return answer{unknown: true, message: err.Error()}
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return answer{unknown: true, message: err.Error()}
	}
	if r.StatusCode == http.StatusOK {
		return answer{body: body}
	}
	e := apierr.FromResponse(r.StatusCode, body)
	if e == nil {
		k.c.fail("%s of %s answered %d %s", action, server, r.StatusCode, body)
		return answer{unknown: true}
	}
	return answer{code: e.Code, message: e.Message, unknown: e.Code == "InternalError" || e.Code == "ServiceUnavailable"}
}

// parse decodes a successful answer into a generated response. Other answers leave the response empty.
func (k *client) parse(a answer, into any) {
	if !a.ok() {
		return
	}
	if err := apiclient.Decode(gen.Service, "", nil, a.body, into); err != nil {
		k.c.fail("%v: %s", err, a.body)
	}
}

// run launches n instances with a client token.
func (k *client) run(ctx context.Context, server, token string, n int, kind string) (answer, string, []*gen.Instance) {
	count := fmt.Sprint(n)
	a := k.call(ctx, server, "RunInstances", "ImageId", k.c.image, "InstanceType", kind,
		"MinCount", count, "MaxCount", count, "ClientToken", token)
	var out gen.Reservation
	k.parse(a, &out)
	return a, ptr.Val(out.ReservationId), out.Instances
}

// describe describes some instances, or all instances if there are no IDs.
func (k *client) describe(ctx context.Context, server string, ids ...string) (a answer, all []*gen.Instance) {
	a = k.call(ctx, server, "DescribeInstances", list("InstanceId", ids)...)
	var out gen.DescribeInstancesResult
	k.parse(a, &out)
	for _, r := range out.Reservations {
		all = append(all, r.Instances...)
	}
	return a, all
}

// change calls StartInstances, StopInstances or TerminateInstances, whose responses have the same elements.
func (k *client) change(ctx context.Context, server, action string, ids ...string) (answer, []*gen.InstanceStateChange) {
	a := k.call(ctx, server, action, list("InstanceId", ids)...)
	var out gen.StopInstancesResult
	k.parse(a, &out)
	return a, out.StoppingInstances
}

// list converts the items of a list to query parameters.
func list(name string, items []string) (params []string) {
	for n, item := range items {
		params = append(params, fmt.Sprintf("%s.%d", name, n+1), item)
	}
	return params
}

// persist repeats a call until its result is neither unknown nor retryable. Use it for calls that must eventually
// succeed.
func (k *client) persist(limit time.Duration, try func(ctx context.Context, server string) answer) answer {
	var a answer
	for end, n := time.Now().Add(limit), 0; time.Now().Before(end); n++ {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		a = try(ctx, k.c.servers[n%len(k.c.servers)].name)
		cancel()
		if !a.unknown && !a.again() {
			return a
		}
		time.Sleep(100 * time.Millisecond)
	}
	return a
}
