package main

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/client"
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
	filters := []*gen.Filter{client.Filter("instance-type", "t3.micro", "t4g.micro")}
	out, _ := client.Do(ctx, c.Client, &gen.DescribeInstanceTypeOfferingsRequest{Filters: filters})
	if len(out.InstanceTypeOfferings) != 1 {
		return ""
	}
	return string(archOf[*out.InstanceTypeOfferings[0].InstanceType])
}

// archOfType returns an instance type's architecture. It is empty for an invalid type, which the launch then reports.
func (c *awsClient) archOfType(ctx context.Context, name string) string {
	out, _ := client.Do(ctx, c.Client, &gen.DescribeInstanceTypesRequest{InstanceTypes: []string{name}})
	if len(out.InstanceTypes) == 0 {
		return ""
	}
	supported := out.InstanceTypes[0].ProcessorInfo.SupportedArchitectures
	return supported[len(supported)-1] // i386 comes before x86_64
}

// chooseImage resolves the launch's image for the architecture of --arch, else of --type, else of the hosts.
func (l *launch) chooseImage(ctx context.Context, name string) (*gen.Image, error) {
	arch := l.arch
	if arch == "" && l.instanceType != "" {
		arch = l.api.archOfType(ctx, l.instanceType)
	} else if arch == "" {
		arch = l.api.onlyArch(ctx)
	}
	image, err := resolveImage(l.cmd, l.api, name, arch)
	if err == nil && l.arch != "" && *image.Architecture != l.arch {
		return nil, fmt.Errorf("the image %s (%s) is for %s, not for %s; choose another image, or omit --arch",
			printable(*image.Name), *image.ImageId, *image.Architecture, l.arch)
	}
	return image, err
}
