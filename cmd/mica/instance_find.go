package main

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/spf13/cobra"
)

// tagSet is the tags of a resource in an EC2 response.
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

// instance is the part of DescribeInstances' response that the commands use.
type instance struct {
	ID          string    `xml:"instanceId"`
	State       string    `xml:"instanceState>name"`
	StateReason string    `xml:"stateReason>message"`
	Type        string    `xml:"instanceType"`
	Image       string    `xml:"imageId"`
	Zone        string    `xml:"placement>availabilityZone"`
	VPC         string    `xml:"vpcId"`
	Outpost     string    `xml:"outpostArn"` // of the LAN that it is on
	PrivateIP   string    `xml:"privateIpAddress"`
	PublicIP    string    `xml:"ipAddress"`
	IPv6        string    `xml:"ipv6Address"`
	Launched    time.Time `xml:"launchTime"`
	Tags        tagSet    `xml:"tagSet>item"`
	KeyName     string    `xml:"keyName"`
	Platform    string    `xml:"platform"`
	Virtio      bool      `xml:"enaSupport"`
	GroupIDs    []string  `xml:"groupSet>item>groupId"`
	Disks       []struct {
		Device  string `xml:"deviceName"`
		Volume  string `xml:"ebs>volumeId"`
		Deleted bool   `xml:"ebs>deleteOnTermination"`
	} `xml:"blockDeviceMapping>item"`
	Interfaces []struct {
		MAC    string `xml:"macAddress"`
		Subnet string `xml:"subnetId"`
		Index  int    `xml:"attachment>deviceIndex"`
	} `xml:"networkInterfaceSet>item"`
}

func (i *instance) name() string { return i.Tags.get("Name") }

// label names the instance in a message.
func (i *instance) label() string {
	if i.name() == "" {
		return i.ID
	}
	return fmt.Sprintf("%s (%s)", printable(i.name()), i.ID)
}

// printable replaces control characters, with which another user's text could change what a terminal shows.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cc, unicode.Bidi_Control) {
			return '?'
		}
		return r
	}, text)
}

// liveStates is the filter that leaves out terminated instances.
var liveStates = []string{"Filter.1.Name", "instance-state-name", "Filter.1.Value.1", "pending", "Filter.1.Value.2", "running",
	"Filter.1.Value.3", "stopping", "Filter.1.Value.4", "stopped"}

// instances returns all pages of DescribeInstances.
func (c *awsClient) instances(ctx context.Context, params ...string) ([]*instance, error) {
	var all []*instance
	for token := ""; ; {
		var page struct {
			Instances []*instance `xml:"reservationSet>item>instancesSet>item"`
			Next      string      `xml:"nextToken"`
		}
		if err := c.ec2(ctx, "DescribeInstances", &page, slices.Concat(params, []string{"MaxResults", "1000", "NextToken", token})...); err != nil {
			return nil, err
		}
		all = append(all, page.Instances...)
		if token = page.Next; token == "" {
			return all, nil
		}
	}
}

var instanceID = regexp.MustCompile(`^i-[0-9a-f]{8,17}$`)

// literalFilter escapes the wildcards of EC2's filter values.
var literalFilter = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`).Replace

// namedFilter selects the instances that have a Name tag and are not terminated.
func namedFilter(name string) []string {
	return slices.Concat(liveStates, []string{"Filter.2.Name", "tag:Name", "Filter.2.Value.1", literalFilter(name)})
}

// findInstance returns the instance with an ID, or the only instance with a Name tag that is not terminated.
func (c *awsClient) findInstance(ctx context.Context, name string) (*instance, error) {
	if name == "" {
		return nil, errors.New("the instance's name is empty; `mica ls` lists the instances")
	}
	filter := namedFilter(name)
	if instanceID.MatchString(name) {
		filter = []string{"Filter.1.Name", "instance-id", "Filter.1.Value.1", name}
	}
	found, err := c.instances(ctx, filter...)
	switch {
	case err != nil:
		return nil, err
	case len(found) == 0:
		return nil, fmt.Errorf("no instance in %s has the ID or Name tag %q; `mica ls` lists the instances", c.region, name)
	case len(found) > 1:
		var ids []string
		for _, i := range found {
			ids = append(ids, i.ID)
		}
		return nil, fmt.Errorf("%d instances are named %q; specify one by ID: %s", len(found), name, strings.Join(ids, ", "))
	}
	return found[0], nil
}

// findInstances returns the instances that the arguments name, each once. It fails if any name is unknown.
func (c *awsClient) findInstances(ctx context.Context, names []string) ([]*instance, error) {
	var all []*instance
	for _, name := range names {
		i, err := c.findInstance(ctx, name)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(all, func(other *instance) bool { return other.ID == i.ID }) {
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
