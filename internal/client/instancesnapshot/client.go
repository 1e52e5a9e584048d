// Package instancesnapshot takes named snapshots of whole instances, rolls instances back to them, and clones instances.
//
// It is the client that the mica command and the web console share. A snapshot is an image with the tag mica:snapshot-of
// (docs/adr/0183-instance-snapshots-are-images.md). Rollbacks and clones are jobs on the server.
package instancesnapshot

import (
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// Client works on the instances of one account and region.
type Client struct {
	// EC2 calls an action and decodes its XML response into out, unless out is nil. Parameters are names and values in
	// turn, and empty values are left out. A refusal wraps an *apierr.Error.
	EC2 func(ctx context.Context, action string, out any, params ...string) error
	// Jobs calls an action of the service "jobs". In and out are JSON, and out may be nil. A refusal wraps an *apierr.Error.
	Jobs func(ctx context.Context, action string, in map[string]any, out any) error
	// Progress receives the description of each step that can take time. It may be nil.
	Progress func(step string)
}

func (c Client) step(format string, args ...any) {
	if c.Progress != nil {
		c.Progress(fmt.Sprintf(format, args...))
	}
}

// wait calls done until it returns true or an error.
func wait(ctx context.Context, done func() (bool, error)) error {
	for pause := 50 * time.Millisecond; ; pause = min(2*pause, time.Second) {
		if ok, err := done(); ok || err != nil {
			return err
		}
		if !backoff.Sleep(ctx, pause) {
			return context.Cause(ctx)
		}
	}
}

// newToken returns a random text for client tokens.
func newToken() string { return strings.ToLower(rand.Text()[:12]) }

var escapeWildcards = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`).Replace

// filter returns the parameters of a request's first filter.
func filter(name string, values ...string) []string {
	params := []string{"Filter.1.Name", name}
	for n, v := range values {
		params = append(params, "Filter.1.Value."+strconv.Itoa(n+1), v)
	}
	return params
}

// tagSet is the tags of a resource in a response.
type tagSet []struct {
	Key   string `xml:"key"`
	Value string `xml:"value"`
}

func (t tagSet) get(key string) string {
	for _, tag := range t {
		if tag.Key == key {
			return tag.Value
		}
	}
	return ""
}

// tagParams returns tags as the parameters PREFIX.N.Key and PREFIX.N.Value.
func tagParams(prefix string, tags map[string]string) (params []string) {
	for n, key := range slices.Sorted(maps.Keys(tags)) {
		at := prefix + "." + strconv.Itoa(n+1)
		params = append(params, at+".Key", key, at+".Value", tags[key])
	}
	return params
}

// tagSpec returns a request's nth tag specification, or nothing if there are no tags.
func tagSpec(n int, resourceType string, tags map[string]string) []string {
	if len(tags) == 0 {
		return nil
	}
	at := "TagSpecification." + strconv.Itoa(n)
	return append(tagParams(at+".Tag", tags), at+".ResourceType", resourceType)
}
