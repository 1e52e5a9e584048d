package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"regexp"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/conformance/oversized"
)

const (
	worstKept     = 40
	greedyClients = 16
)

// costly is a request, and how long a server took for it.
type costly struct {
	*oversized.Request
	took time.Duration
}

// documentActions have the largest parsers. Their documents are tried with every text.
var documentActions = []string{
	"ssm:CreateDocument", "iam:CreatePolicy", "events:TestEventPattern", "logs:TestMetricFilter", "cloudwatch:PutDashboard",
}

// worstRequests tries a large request for every action on a separate cloud, and returns the slowest.
func worstRequests(ctx context.Context) (worst []costly, err error) {
	err = withSimulatedCloud(ctx, func(c *cloud) error {
		c, err := c.newAccount(ctx, "trial")
		try := func(r *oversized.Request) {
			if r == nil || err != nil || r.Size()-len(r.Body) > 32<<10 { // the HTTP server refuses such headers
				return
			}
			var took time.Duration
			took, err = timed(func() error { return c.send(ctx, r) })
			if err == nil && took > 5*time.Millisecond { // other work in the server may have delayed it
				var again time.Duration
				again, err = timed(func() error { return c.send(ctx, r) })
				took = min(took, again)
			}
			worst = append(worst, costly{r, took})
			slices.SortFunc(worst, func(a, b costly) int { return cmp.Compare(b.took, a.took) })
			worst = worst[:min(len(worst), worstKept)]
		}
		for _, s := range services.New(services.Config{}).Services {
			m, loadErr := oversized.Load(s.API)
			if loadErr != nil {
				return loadErr
			}
			for _, action := range slices.Sorted(maps.Keys(m.Operations)) {
				if s.API.Knows(action) {
					tryAction(m, action, try)
				}
			}
		}
		return err
	})
	if err == nil {
		fmt.Fprintf(os.Stderr, "  the worst requests take from %v (%s) to %v\n", worst[0].took, worst[0].Name, worst[len(worst)-1].took)
	}
	return worst, err
}

func tryAction(m *oversized.Model, action string, try func(*oversized.Request)) {
	random := rand.New(rand.NewPCG(1, uint64(len(action))))
	for _, base := range m.Bases(action) {
		try(m.Random(random, action, base))
		if !slices.Contains(documentActions, m.Service.Name+":"+action) {
			continue
		}
		for _, member := range m.Members(action) {
			for _, text := range oversized.Texts {
				if member.IsDocument() {
					try(m.WithText(action, base, member, text, min(cmp.Or(member.Limit(), 60_000), 60_000)))
				}
			}
		}
	}
}

// send sends a request. Any answer will do.
func (c *cloud) send(ctx context.Context, r *oversized.Request) error {
	request, err := r.HTTP("http://" + c.address)
	if err != nil {
		return err
	}
	as := c.signer
	as.Service = r.Signs
	if err := as.Sign(request, r.Body, time.Now()); err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request.WithContext(ctx))
	if err != nil {
		return ctx.Err() // a server that refuses a body may close the connection
	}
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, response.Body) // likewise
	return nil
}

// overload sends the worst requests from many clients until ctx ends. It fills the account's quotas, and then calls full.
func (c *cloud) overload(ctx context.Context, worst []costly, image string, full func()) error {
	operations, err := c.operationFillers(ctx)
	if err != nil {
		return err
	}

	// The operations come first. Nothing can be created once the secrets have filled the quota on stored bytes, and behind the
	// worst requests, the account would need an hour for them.
	began := time.Now()
	if err := fill(operations); err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "  the quotas of operations are full after %v\n", time.Since(began).Round(time.Second))

	var clients sync.WaitGroup
	defer clients.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for client := range greedyClients {
		clients.Go(func() {
			for n := client; c.send(ctx, worst[n%len(worst)].Request) == nil; n += greedyClients + 1 {
			}
		})
	}

	if err := c.fillQuotas(ctx, image); err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "  the quotas are full after %v\n", time.Since(began).Round(time.Second))
	full()
	<-ctx.Done()
	return nil
}

var tryLater = regexp.MustCompile(`\b503: |RequestLimitExceeded|Throttling`)

var atLimit = regexp.MustCompile(`Exceeded|OverLimit`)

// fillQuotas creates resources until each kind is refused for a limit. The secrets fill the quota on stored bytes.
func (c *cloud) fillQuotas(ctx context.Context, image string) error {
	zone := c.signer.Region + "a"
	ec2 := func(action string, params ...string) func(int) error {
		return func(int) error { return c.call(ctx, nil, action, params...) }
	}
	fillers := []filler{
		ec2("RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "8"),
		ec2("RequestSpotInstances", "LaunchSpecification.ImageId", image, "LaunchSpecification.InstanceType", "t3.nano", "InstanceCount", "4"),
		ec2("CreateVolume", "AvailabilityZone", zone, "Size", "1000"),
		ec2("CreateVpc", "CidrBlock", "10.0.0.0/16"),
		ec2("AllocateAddress"),
	}
	for client := range 8 * greedyClients {
		fillers = append(fillers, func(n int) error { return c.putSecret(ctx, 1_000_000*client+n) })
	}
	return fill(fillers)
}

// fill runs each filler until it is refused for a limit.
func fill(fillers []filler) error {
	var all errgroup.Group
	for _, create := range fillers {
		all.Go(func() error {
			for n := 0; ; {
				switch err := create(n); {
				case err == nil:
					n++
				case tryLater.MatchString(err.Error()):
					time.Sleep(100 * time.Millisecond)
				case atLimit.MatchString(err.Error()):
					return nil
				default:
					return err
				}
			}
		})
	}
	return all.Wait()
}
