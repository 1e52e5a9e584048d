package main

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strconv"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/customtype"
)

// plainType matches EC2's general families. It leaves out types with extras, such as bare metal, and the operator's own.
var plainType = regexp.MustCompile(`^[tmcr]\d[agi]?\.(nano|micro|small|medium|\d*x?large)$`)

// typeOfSize returns an offered EC2 type with exactly this size that can boot an image, or else the name of a custom type.
func (c *awsClient) typeOfSize(ctx context.Context, cpus, memoryMiB int, arch, bootMode string) (string, error) {
	if bootMode != "uefi" {
		bootMode = "*"
	}
	var out struct {
		Names []string `xml:"instanceTypeSet>item>instanceType"`
	}
	err := c.ec2(ctx, "DescribeInstanceTypes", &out,
		"Filter.1.Name", "vcpu-info.default-vcpus", "Filter.1.Value.1", strconv.Itoa(cpus),
		"Filter.2.Name", "memory-info.size-in-mib", "Filter.2.Value.1", strconv.Itoa(memoryMiB),
		"Filter.3.Name", "processor-info.supported-architecture", "Filter.3.Value.1", arch,
		"Filter.4.Name", "instance-storage-supported", "Filter.4.Value.1", "false",
		"Filter.5.Name", "supported-boot-mode", "Filter.5.Value.1", bootMode)
	if err != nil && !apierr.Is(err, "UnauthorizedOperation") { // a custom type needs no list
		return "", err
	}
	names := slices.DeleteFunc(out.Names, func(name string) bool { return !plainType.MatchString(name) })
	if len(names) == 0 {
		return customtype.Size{VCPUs: cpus, MemoryMiB: memoryMiB, Arch: arch}.Name(), nil
	}
	// Prefer the burstable families, then the newest generation, then the name without a processor suffix.
	return slices.MinFunc(names, func(a, b string) int {
		return cmp.Or(cmp.Compare(b[:2], a[:2]), cmp.Compare(a, b))
	}), nil
}
