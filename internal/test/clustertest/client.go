package clustertest

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// certain reports whether an error says that nothing was done.
func certain(err error) bool {
	code := harness.Code(err)
	return code != "" && code != "InternalError" && code != "ServiceUnavailable"
}

var web = &http.Client{Timeout: 40 * time.Second, Transport: &http.Transport{MaxIdleConnsPerHost: 128}}

// API returns a client of a server.
func (p *Process) API() *client.Client {
	return harness.Client(web, "http://"+p.HTTP, region, accessKey, secretKey)
}

// Call calls an EC2 action on a server, once.
func (p *Process) Call(ctx context.Context, action string, params ...string) (string, error) {
	return harness.Call(ctx, p.API(), action, params...)
}

// insist repeats a call that must work in the end, because a cluster on a slow machine may have to elect a leader.
// It also accepts that an earlier try has created the resource.
func (p *Process) insist(action string, call func() error) {
	p.t.Helper()
	testkit.Wait(p.t, patience, action, func() bool {
		switch err := call(); {
		case err == nil || strings.HasSuffix(harness.Code(err), ".Duplicate"):
			return true
		case certain(err) && harness.Code(err) != "Unavailable":
			p.t.Fatalf("at %s: %v", p.Name, err)
		}
		return false
	})
}

// Must repeats Call until it works.
func (p *Process) Must(action string, params ...string) (body string) {
	p.t.Helper()
	p.insist(action, func() (err error) {
		body, err = p.Call(p.t.Context(), action, params...)
		return err
	})
	return body
}

// Launch repeats harness.Launch until it works, and returns the instances.
func (p *Process) Launch(image string, params ...string) []string {
	p.t.Helper()
	var launched harness.Reservation
	p.insist("RunInstances", func() (err error) {
		launched, err = harness.Launch(p.t.Context(), p.API(), image, params...)
		return err
	})
	return launched.Instances
}

// Shows reports whether a server answers, and lists an instance in a state.
func (p *Process) Shows(id, state string) bool {
	all, err := harness.Describe(p.t.Context(), p.API(), id)
	return err == nil && len(all) == 1 && all[0].State == state
}

// KeyNames reads the names of all key pairs, from one server.
func (p *Process) KeyNames() map[string]bool {
	p.t.Helper()
	names := map[string]bool{}
	p.insist("DescribeKeyPairs", func() error {
		out, err := client.Do(p.t.Context(), p.API(), &gen.DescribeKeyPairsRequest{})
		for _, key := range out.KeyPairs {
			names[*key.KeyName] = true
		}
		return err
	})
	return names
}
