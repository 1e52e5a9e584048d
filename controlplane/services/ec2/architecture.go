package ec2

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// This file decides where the instance types of an architecture are offered: in the zones that have a host for it, whether or
// not that host is up. A zone without hosts offers x86_64, so that a cloud can be configured before its hosts join, unless
// all hosts of the region are arm64.

const archX86, archARM = string(cpuarch.X86), string(cpuarch.ARM64)

// zoneHosts reports whether a zone of the caller's region has a host for an architecture, and whether it has any host.
func zoneHosts(c *action.Call, zone, arch string) (suitable, some bool) {
	for h := range store.HostsByZone.All(c, store.Key(c.Region, zone)) {
		some = true
		if (h.Arch == archARM) == (arch == archARM) && h.RunsGuests() {
			return true, true
		}
	}
	return false, some
}

// regionOffers reports whether the caller's region offers the types of an architecture.
func (a *API) regionOffers(c *action.Call, arch string) bool {
	empty := true
	for _, zone := range a.zonesOf(c.Region) {
		suitable, some := zoneHosts(c, zone, arch)
		if suitable {
			return true
		}
		empty = empty && !some
	}
	return empty && arch != archARM
}

// zonesOffering returns the zones of the caller's region that offer the types of an architecture.
func (a *API) zonesOffering(c *action.Call, arch string) (zones []string) {
	inEmptyZones := arch != archARM && a.regionOffers(c, arch)
	for _, zone := range a.zonesOf(c.Region) {
		if suitable, some := zoneHosts(c, zone, arch); suitable || (!some && inEmptyZones) {
			zones = append(zones, zone)
		}
	}
	return zones
}

// locationsOffering is zonesOffering for a LocationType of DescribeInstanceTypeOfferings.
func (a *API) locationsOffering(c *action.Call, arch, locationType string) (locations []string) {
	zones := a.zonesOffering(c, arch)
	switch {
	case len(zones) == 0, locationType == "availability-zone":
		return zones
	case locationType == "region":
		return []string{c.Region}
	}
	for _, z := range ptr.Val(a.cloud.Region(c.Region)).Zones {
		if slices.Contains(zones, z.Name) {
			locations = append(locations, z.ID)
		}
	}
	return locations
}

// defaultArch returns the architecture of an import that names none: x86_64, unless the caller's region offers only arm64.
func (a *API) defaultArch(c *action.Call) string {
	if !a.regionOffers(c, archX86) {
		return archARM
	}
	return archX86
}

// checkOffered returns an error if the caller's region does not offer a type.
func (a *API) checkOffered(c *action.Call, t *InstanceType) error {
	if a.regionOffers(c, t.Arch) {
		return nil
	}
	return noHostsOfArch(c, t.Name, t.Arch)
}

// checkOfferedIn returns an error if none of the zones offers a type. Callers use it to explain a placement that failed.
func (a *API) checkOfferedIn(c *action.Call, instanceType, arch string, zones []string) error {
	offering := a.zonesOffering(c, arch)
	switch {
	case len(offering) == 0:
		return noHostsOfArch(c, instanceType, arch)
	case slices.ContainsFunc(zones, func(z string) bool { return slices.Contains(offering, z) }):
		return nil
	}
	return apierr.New("Unsupported", "Your requested instance type (%s) is not supported in your requested Availability Zone (%s), "+
		"which has no %s hosts. The type is offered in %s.", instanceType, strings.Join(zones, ", "), arch, strings.Join(offering, ", "))
}

func noHostsOfArch(c *action.Call, instanceType, arch string) error {
	other := archARM
	if arch == archARM {
		other = archX86
	}
	return apierr.New("Unsupported", "The instance type %s cannot be launched, because this cloud has no %s hosts in %s. "+
		"Choose an %s instance type and image.", instanceType, arch, c.Region, other)
}

// defaultBootMode returns the boot mode of an image that names none.
func defaultBootMode(arch string) string {
	if arch == archARM {
		return bootUEFI
	}
	return bootBIOS
}

// checkArchBootMode refuses a BIOS for an arm64 image.
func checkArchBootMode(arch, mode string) error {
	if arch == archARM && mode == bootBIOS {
		return apierr.New("InvalidParameterCombination", "An arm64 image cannot have the boot mode '%s'. Specify 'uefi', or omit the boot mode.", mode)
	}
	return nil
}
