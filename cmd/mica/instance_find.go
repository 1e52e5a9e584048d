package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
)

// printable replaces the control characters in another user's text.
func printable(text string) string { return client.Printable(text) }

// mainAddress returns the address by which an instance is best reached.
func mainAddress(i *gen.Instance) string {
	return ptr.Val(cmp.Or(i.PublicIpAddress, i.PrivateIpAddress, i.Ipv6Address))
}

var instanceID = regexp.MustCompile(`^i-[0-9a-f]{8,17}$`)

// findInstance returns the instance with an ID, or the only instance with a Name tag that is not terminated.
func (c *awsClient) findInstance(ctx context.Context, name string) (*gen.Instance, error) {
	if name == "" {
		return nil, errors.New("the instance's name is empty; `mica ls` lists the instances")
	}
	filters := []*gen.Filter{client.Live(), client.Filter("tag:Name", client.Literal(name))}
	if instanceID.MatchString(name) {
		filters = []*gen.Filter{client.Filter("instance-id", name)}
	}

	found, err := c.Instances(ctx, filters...)
	switch {
	case err != nil:
		return nil, err
	case len(found) == 0:
		return nil, fmt.Errorf("no instance in %s has the ID or Name tag %q; `mica ls` lists the instances",
			c.Region, name)
	case len(found) > 1:
		var ids []string
		for _, i := range found {
			ids = append(ids, *i.InstanceId)
		}
		return nil, fmt.Errorf("%d instances are named %q; specify one by ID: %s", len(found), name, strings.Join(ids, ", "))
	}
	return found[0], nil
}

// findInstances returns the instances that the arguments name, each once. It fails if any name is unknown.
func (c *awsClient) findInstances(ctx context.Context, names []string) ([]*gen.Instance, error) {
	var all []*gen.Instance
	for _, name := range names {
		i, err := c.findInstance(ctx, name)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(all, func(other *gen.Instance) bool { return *other.InstanceId == *i.InstanceId }) {
			all = append(all, i)
		}
	}
	return all, nil
}

// completeInstance completes the first argument with the names of instances.
func completeInstance(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return completeFrom(cmd, instanceNames)
}
