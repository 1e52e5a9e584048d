package cli

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/ids"
)

// InstanceID matches the ID of an instance.
var InstanceID = regexp.MustCompile(`^i-[0-9a-f]{8,17}$`)

// ErrNoInstance means that the caller's account has no such instance in the region.
var ErrNoInstance = errors.New("no instance")

// FindInstance returns the instance with an ID, or the only instance with a Name tag that is not terminated.
func (c *API) FindInstance(ctx context.Context, name string) (*gen.Instance, error) {
	if name == "" {
		return nil, errors.New("the instance's name is empty; `mica ls` lists the instances")
	}
	filters := []*gen.Filter{client.Live(), client.Filter("tag:Name", client.Literal(name))}
	if InstanceID.MatchString(name) {
		filters = []*gen.Filter{client.Filter("instance-id", name)}
	}

	found, err := c.Instances(ctx, filters...)
	switch {
	case err != nil:
		return nil, err
	case len(found) == 0:
		return nil, fmt.Errorf("%w in %s has the ID or Name tag %q; `mica ls` lists the instances",
			ErrNoInstance, c.Region, name)
	case len(found) > 1:
		ids := Map(found, func(i *gen.Instance) string { return *i.InstanceId })
		return nil, fmt.Errorf("%d instances are named %q; specify one by ID: %s",
			len(found), name, strings.Join(ids, ", "))
	}
	return found[0], nil
}

// InstanceLabels returns a function that names one of some IDs in a message. An ID stays as it is if it is not an instance's, or
// if the caller may not describe instances.
func (c *API) InstanceLabels(ctx context.Context, wanted []string) func(id string) string {
	const mostValues = 200 // of a filter

	wanted = slices.Compact(slices.Sorted(slices.Values(wanted)))
	wanted = slices.DeleteFunc(wanted, func(id string) bool { return !InstanceID.MatchString(id) })

	names := map[string]string{}
	for some := range slices.Chunk(wanted, mostValues) {
		found, _ := c.Instances(ctx, client.Filter("instance-id", some...))
		for _, i := range found {
			names[*i.InstanceId] = client.Name(i)
		}
	}
	return func(id string) string { return Label(names[id], id) }
}

// Images returns the images that a request describes.
func (c *API) Images(ctx context.Context, request *gen.DescribeImagesRequest) ([]*gen.Image, error) {
	out, err := client.Do(ctx, c.Client, request)
	return out.Images, err
}

// CheckName returns an error if a new name could not be used as an argument. prefix is that of the resource's IDs.
func CheckName(name, prefix string) error {
	if name == "" || ids.Valid(prefix, name) || strings.HasPrefix(name, "-") || strings.ContainsFunc(name, unicode.IsControl) {
		return fmt.Errorf("invalid name %q: it must not be empty, be an ID, begin with a dash or contain control characters", name)
	}
	return nil
}
