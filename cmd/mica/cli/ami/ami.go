// Package ami finds images through the API, with the architectures and instance types that can run them. It also has
// `mica image delete`. It works from any machine.
package ami

import (
	"cmp"
	"context"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/customtype"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// ArchValue is a flag that takes an architecture by any of its names, and holds EC2's name.
type ArchValue struct{ Name *string }

// String implements pflag.Value.
func (v ArchValue) String() string { return *v.Name }

// Type implements pflag.Value.
func (ArchValue) Type() string { return "string" }

// Set implements pflag.Value.
func (v ArchValue) Set(name string) error {
	if name == "i386" { // EC2 has such images, although no type here runs them
		*v.Name = name
		return nil
	}
	arch, err := cpuarch.Parse(name)
	*v.Name = string(arch)
	return err
}

// ArchFlag adds the flag --arch to a command that creates an image.
func ArchFlag(c *cobra.Command, name *string) {
	c.Flags().Var(ArchValue{Name: name}, "arch",
		"CPU `architecture` of the image: x86_64 or arm64 (default: that of the hosts)")
}

// OnlyArch returns the architecture of all instance types that the region offers. It is empty if the region offers
// both, or if the caller may not ask.
func OnlyArch(ctx context.Context, c *cli.API) string {
	archOf := map[string]cpuarch.Arch{"t3.micro": cpuarch.X86, "t4g.micro": cpuarch.ARM64}
	filters := []*gen.Filter{client.Filter("instance-type", "t3.micro", "t4g.micro")}
	out, _ := client.Do(ctx, c.Client, &gen.DescribeInstanceTypeOfferingsRequest{Filters: filters})
	if len(out.InstanceTypeOfferings) != 1 {
		return ""
	}
	return string(archOf[*out.InstanceTypeOfferings[0].InstanceType])
}

// archOfType returns an instance type's architecture. It is empty for an invalid type, which the launch then reports.
func archOfType(ctx context.Context, c *cli.API, name string) string {
	out, _ := client.Do(ctx, c.Client, &gen.DescribeInstanceTypesRequest{InstanceTypes: []string{name}})
	if len(out.InstanceTypes) == 0 {
		return ""
	}
	supported := out.InstanceTypes[0].ProcessorInfo.SupportedArchitectures
	return supported[len(supported)-1] // i386 comes before x86_64
}

// ISOSnapshot returns the snapshot of an ISO's CD, or "" if the image is not an ISO.
func ISOSnapshot(i *gen.Image) string {
	disks := i.BlockDeviceMappings
	if len(disks) < 2 || SnapshotOf(disks[0]) != "" || *disks[1].DeviceName != model.CDDevices[0] {
		return ""
	}
	return SnapshotOf(disks[1])
}

// SnapshotOf returns the snapshot of a mapping, or "".
func SnapshotOf(m *gen.BlockDeviceMapping) string { return ptr.Val(ptr.Val(m.Ebs).SnapshotId) }

// imageEndings are the common file extensions of disk images and their archives.
var imageEndings = strings.Fields(".gz .xz .zst .bz2 .zip .tar .tgz .txz .qcow2 .img .raw .vmdk .vhd .vhdx .vdi " +
	".ova .ovf .iso")

// NameOfFile derives an image's name from its file name: debian-12 for debian-12.qcow2.xz.
func NameOfFile(file string) string {
	if absolute, err := filepath.Abs(file); err == nil { // an OVF folder can be "."
		file = filepath.ToSlash(absolute)
	}
	name := path.Base(file)
	known := func(ending string) bool { return slices.Contains(imageEndings, strings.ToLower(ending)) }
	if !known(path.Ext(name)) {
		return strings.TrimSuffix(name, path.Ext(name))
	}
	for known(path.Ext(name)) && path.Ext(name) != name {
		name = strings.TrimSuffix(name, path.Ext(name))
	}
	return name
}

// LoadCatalog reads the catalog with a file, or else with the file that the server's settings name.
func LoadCatalog(cmd *cobra.Command, file string) (catalog.Catalog, error) {
	// The catalog is also useful to users who cannot read the settings.
	if server, err := cli.FindServer(cmd); err == nil {
		file = cmp.Or(file, server.Catalog)
	}
	return catalog.Open(file)
}

// CatalogVariable returns the catalog file that the environment names.
func CatalogVariable() string { return os.Getenv("MICA_CATALOG") }

// CatalogNames lists the names in the catalog, for completion.
func CatalogNames(cmd *cobra.Command) []string {
	list, _ := LoadCatalog(cmd, cmp.Or(cli.String(cmd, "catalog"), CatalogVariable()))
	return cli.Map(list, func(i catalog.Image) string { return i.Name })
}

// Names completes the names of the images that the caller can see.
var Names = completeImages(func(i *gen.Image) string { return ptr.Val(i.Name) })

func completeImages(name func(*gen.Image) string) cli.Names {
	return cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
		all, _ := api.Images(cmd.Context(), &gen.DescribeImagesRequest{})
		return cli.Map(all, name)
	})
}

// plainType matches EC2's general families. It leaves out types with extras, such as bare metal, and the operator's
// own.
var plainType = regexp.MustCompile(`^[tmcr]\d[agi]?\.(nano|micro|small|medium|\d*x?large)$`)

// TypesOfSize returns at least one type with exactly this size that can boot an image, the best first: EC2's types
// with fixed performance, then the custom type, and then the burstable types, whose bandwidth can drop to 32 Mbit/s.
func TypesOfSize(ctx context.Context, c *cli.API, cpus, memoryMiB int, arch, bootMode string) ([]string, error) {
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
		return nil, err
	}

	var fixed, burstable []string
	for _, t := range out.InstanceTypes {
		switch name := *t.InstanceType; {
		case !plainType.MatchString(name):
		case ptr.Val(t.BurstablePerformanceSupported):
			burstable = append(burstable, name)
		default:
			fixed = append(fixed, name)
		}
	}

	// Prefer the newest generation, then the name without a processor suffix.
	for _, names := range [][]string{fixed, burstable} {
		slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(b[:2], a[:2]), cmp.Compare(a, b)) })
	}
	custom := customtype.Size{VCPUs: cpus, MemoryMiB: memoryMiB, Arch: arch}.Name()
	if len(fixed)+len(burstable) > 0 && archOfType(ctx, c, custom) == "" { // the operator has turned custom types off
		return slices.Concat(fixed, burstable), nil
	}
	return slices.Concat(fixed, []string{custom}, burstable), nil
}
