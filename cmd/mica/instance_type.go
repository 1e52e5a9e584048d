package main

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/customtype"
	"github.com/micacloud/mica/internal/client"
)

// plainType matches EC2's general families. It leaves out types with extras, such as bare metal, and the operator's own.
var plainType = regexp.MustCompile(`^[tmcr]\d[agi]?\.(nano|micro|small|medium|\d*x?large)$`)

// typeOfSize returns an offered EC2 type with exactly this size that can boot an image, or else the name of a custom type.
func (c *awsClient) typeOfSize(ctx context.Context, cpus, memoryMiB int, arch, bootMode string) (string, error) {
	if bootMode != "uefi" {
		bootMode = "*"
	}
	out, err := client.Do(ctx, c.Client, &gen.DescribeInstanceTypesRequest{Filters: []*gen.Filter{
		client.Filter("vcpu-info.default-vcpus", strconv.Itoa(cpus)),
		client.Filter("memory-info.size-in-mib", strconv.Itoa(memoryMiB)),
		client.Filter("processor-info.supported-architecture", arch),
		client.Filter("instance-storage-supported", "false"),
		client.Filter("supported-boot-mode", bootMode),
	}})
	if err != nil && !apierr.Is(err, "UnauthorizedOperation") { // a custom type needs no list
		return "", err
	}

	var names []string
	for _, t := range out.InstanceTypes {
		if plainType.MatchString(*t.InstanceType) {
			names = append(names, *t.InstanceType)
		}
	}
	if len(names) == 0 {
		return customtype.Size{VCPUs: cpus, MemoryMiB: memoryMiB, Arch: arch}.Name(), nil
	}
	// Prefer the burstable families, then the newest generation, then the name without a processor suffix.
	return slices.MinFunc(names, func(a, b string) int {
		return cmp.Or(cmp.Compare(b[:2], a[:2]), cmp.Compare(a, b))
	}), nil
}
