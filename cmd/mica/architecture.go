package main

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// archValue is a flag that takes an architecture by any of its names, and holds EC2's name.
type archValue struct{ name *string }

// String implements pflag.Value.
func (v archValue) String() string { return *v.name }

// Type implements pflag.Value.
func (archValue) Type() string { return "string" }

// Set implements pflag.Value.
func (v archValue) Set(name string) error {
	if name == "i386" { // EC2 has such images, although no type here runs them
		*v.name = name
		return nil
	}
	arch, err := cpuarch.Parse(name)
	*v.name = string(arch)
	return err
}

func archFlag(c *cobra.Command, name *string) {
	c.Flags().Var(archValue{name}, "arch", "CPU `architecture` of the image: x86_64 or arm64 (default: that of the hosts)")
}

// completeArch gives an image without an architecture that of its region's hosts. If they have both, or cannot be listed, the
// image gets this machine's.
func (c *adminClient) completeArch(ctx context.Context, in *adminapi.Image) {
	if in.Arch != "" {
		return
	}
	in.Arch = string(cpuarch.Native())
	type host struct{ Region, Arch string }
	var hosts []host
	if c.do(ctx, http.MethodGet, "/v1/hosts", nil, &hosts) != nil {
		return
	}
	hosts = slices.DeleteFunc(hosts, func(h host) bool { return h.Arch == "" || in.Region != "" && h.Region != in.Region })
	if len(hosts) > 0 && !slices.ContainsFunc(hosts, func(h host) bool { return h.Arch == in.Arch }) {
		in.Arch = hosts[0].Arch
	}
}

// onlyArch returns the architecture of all instance types that the region offers. It is empty if the region offers both, or if
// the caller may not ask.
func (c *awsClient) onlyArch(ctx context.Context) string {
	archOf := map[string]cpuarch.Arch{"t3.micro": cpuarch.X86, "t4g.micro": cpuarch.ARM64}
	var out struct {
		Types []string `xml:"instanceTypeOfferingSet>item>instanceType"`
	}
	err := c.ec2(ctx, "DescribeInstanceTypeOfferings", &out,
		"Filter.1.Name", "instance-type", "Filter.1.Value.1", "t3.micro", "Filter.1.Value.2", "t4g.micro")
	if err != nil || len(out.Types) != 1 {
		return ""
	}
	return string(archOf[out.Types[0]])
}

// archOfType returns an instance type's architecture. It is empty for an invalid type, which the launch then reports.
func (c *awsClient) archOfType(ctx context.Context, name string) string {
	var out struct {
		Arch string `xml:"instanceTypeSet>item>processorInfo>supportedArchitectures>item"`
	}
	_ = c.ec2(ctx, "DescribeInstanceTypes", &out, "InstanceType.1", name)
	return out.Arch
}

// chooseImage resolves the launch's image for the architecture of --arch, else of --type, else of the hosts.
func (l *launch) chooseImage(ctx context.Context, name string) (*launchImage, error) {
	arch := l.arch
	if arch == "" && l.instanceType != "" {
		arch = l.client.archOfType(ctx, l.instanceType)
	} else if arch == "" {
		arch = l.client.onlyArch(ctx)
	}
	image, err := resolveImage(l.cmd, l.client, name, arch)
	if err == nil && l.arch != "" && image.Arch != l.arch {
		return nil, fmt.Errorf("the image %s (%s) is for %s, not for %s; choose another image, or omit --arch",
			printable(image.Name), image.ID, image.Arch, l.arch)
	}
	return image, err
}
