package ec2

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// This file resolves the host devices (physical hardware, such as GPUs) that an instance needs. The instance type can
// ask for any device of a class, such as a model of GPU. In addition, the instance's tag model.TagDevices can name
// specific devices that the operator has granted to the account.

// quotaDevices limits how many devices an account's instances get through their instance types. Devices that the
// operator has granted to the account do not count.
var quotaDevices = quota.Quota{
	Name: "devices-per-region", Default: 0, Error: "InstanceLimitExceeded", Noun: "host devices", AWS: "ec2",
	Title: "GPUs and other host devices of running instances per Region", Capacity: true,
}

// resolveDevices sets l.devices from the instance type and the tags. It is called again before hosts are chosen,
// because an EC2 Fleet may have added tags in between.
func (l *launch) resolveDevices(c *action.Call) (err error) {
	if l.devices, err = deviceNeeds(c, l.instanceType, l.tags["instance"], ""); err != nil || len(l.devices) == 0 {
		return err
	}
	if l.devices[0].Granted && *l.in.MinCount > 1 {
		return apierr.New("InvalidParameterCombination",
			"The device '%s' in the tag %s can belong to only one instance. Launch one instance.", l.devices[0].Class, model.TagDevices)
	}
	return checkDeviceUse(l.hibernation(), l.spot != nil)
}

// setDevicesForStart sets the devices that a stopped instance needs for its next start, and checks that it may have
// them.
func (a *API) setDevicesForStart(c *action.Call, next *model.Instance, t *InstanceType) (err error) {
	if next.Devices, err = deviceNeeds(c, t, next.Tags, next.ID); err != nil || len(next.Devices) == 0 {
		return err
	}
	if err := checkDeviceUse(next.HasSavedGuest(), next.Spot.Request != ""); err != nil {
		return err
	}
	next.Memory = "" // boot normally: the saved memory that speeds up a launch comes from a guest without devices
	_, err = a.withinDeviceQuota(c, t, 1, 1)
	return err
}

// checkDeviceUse refuses an instance with devices if it uses hibernation or is a Spot Instance. A Spot Instance must
// give way to ordinary instances, but is interrupted only to free memory and vCPUs, so it could withhold a device from
// them.
func checkDeviceUse(hibernation, spot bool) error {
	switch {
	case hibernation:
		return apierr.New("UnsupportedHibernationConfiguration",
			"An instance with host devices cannot hibernate or resume, because the state of a device cannot be saved. "+
				"Do not use hibernation, or remove the tag %s and choose an instance type without devices.", model.TagDevices)
	case spot:
		return apierr.New("Unsupported", "Spot Instances cannot have GPUs or other host devices. Launch an On-Demand Instance.")
	}
	return nil
}

// deviceNeeds returns the devices that an instance's tag asks for, followed by those of its type. instance is the
// instance's ID, or "" for a launch.
func deviceNeeds(c *action.Call, t *InstanceType, tags model.Tags, instance string) (needs []model.DeviceNeed, err error) {
	names := model.DevicesInTag(tags)
	switch n := len(names) + t.deviceCount(); {
	case n == 0:
		return nil, nil
	case !c.Knows(schema.Devices):
		return nil, store.ErrUpgrading
	case n > model.MaxDevices:
		return nil, apierr.New("InvalidParameterValue", "The instance would have %d host devices; the limit is %d.", n, model.MaxDevices)
	}

	host := ""
	for _, name := range names {
		d := store.DevicesByGrant.First(c, store.Key(c.Account, name))
		if err := checkGranted(c, d, name, instance); err != nil {
			return nil, err
		}
		if host = cmp.Or(host, d.Host); host != d.Host {
			return nil, apierr.New("InvalidParameterCombination",
				"The devices '%s' and '%s' are in different hosts, so one instance cannot have both.", names[0], name)
		}
		needs = append(needs, model.DeviceNeed{Class: name, Count: 1, Granted: true})
	}

	return append(needs, t.deviceNeeds()...), nil
}

// checkGranted returns an error unless the operator has granted the device called name to the caller's account, and no
// other instance has it. d is that device, or nil if there is no such grant.
func checkGranted(c *action.Call, d *model.Device, name, instance string) error {
	if d == nil || !deviceInRegion(c, d) {
		return apierr.New("InvalidParameterValue", "The device '%s' in the tag %s is not granted to your account in %s. "+
			"Ask the operator of this cloud to grant it.", apierr.Clip(name), model.TagDevices, c.Region)
	}

	keeper := lifecycle.DeviceOwner(c, d)
	if keeper == "" || keeper == instance {
		return nil
	}
	// Do not reveal the instance of another account, which may have had the device since before the grant.
	if i := store.Instances.Get(c, keeper); i == nil || i.Account != c.Account {
		return apierr.New("IncorrectState", "The device '%s' is in use. Ask the operator of this cloud.", name)
	}
	return apierr.New("IncorrectState", "The device '%s' belongs to the instance '%s'. "+
		"Terminate that instance, or stop it and remove the device from its tag %s.", name, keeper, model.TagDevices)
}

// deviceInRegion reports whether a device's host is in the request's region.
func deviceInRegion(c *action.Call, d *model.Device) bool {
	h := store.Hosts.Get(c, d.Host)
	return h != nil && h.Region == c.Region
}

// withDeviceAdvice extends a capacity error with advice about the devices that the instance needs.
func withDeviceAdvice(c *action.Call, err error, needs []model.DeviceNeed, zones []string) error {
	e, ok := errors.AsType[*apierr.Error](err)
	if !ok || len(needs) == 0 || !strings.HasPrefix(e.Code, "Insufficient") {
		return err
	}
	out := *e
	out.Message += " " + deviceAdvice(c, needs, zones)
	return &out
}

// deviceAdvice explains why the devices may be unavailable. It does not say whether a device is busy or its host is
// full, because that would reveal other accounts' usage.
func deviceAdvice(c *action.Call, needs []model.DeviceNeed, zones []string) string {
	var wanted []string
	for _, need := range needs {
		if !need.Granted {
			if !classInZones(c, need.Class, zones) {
				return fmt.Sprintf("No host there has a device of the class '%s'. Choose another zone, or ask the operator of this cloud.", need.Class)
			}
			wanted = append(wanted, fmt.Sprintf("%d free of the device class '%s'", need.Count, need.Class))
			continue
		}
		d := store.DevicesByGrant.First(c, store.Key(c.Account, need.Class))
		switch h := store.Hosts.Get(c, d.Host); {
		case !slices.Contains(zones, h.Zone):
			return fmt.Sprintf("The device '%s' is in %s.", d.Class, h.Zone)
		case d.Fault != "" || d.Disabled || !h.Up:
			return fmt.Sprintf("The device '%s' is out of service. Ask the operator of this cloud.", d.Class)
		}
		wanted = append(wanted, fmt.Sprintf("the device '%s'", d.Class))
	}
	return "Each instance needs a host with capacity and " + strings.Join(wanted, " and ") + "."
}

// classInZones reports whether a host in one of the zones has a device of the class that is not reserved for an account
// by a grant.
func classInZones(c *action.Call, class string, zones []string) bool {
	for d := range store.DevicesByClass.All(c, class) {
		if h := store.Hosts.Get(c, d.Host); d.Grant == "" && h != nil && h.Region == c.Region && slices.Contains(zones, h.Zone) {
			return true
		}
	}
	return false
}

// devicesInUse counts the devices that an account's running instances have through their types.
func devicesInUse(r store.Reader, types *TypeTable, account, region string) (n int) {
	for i, instances := range store.RunningTypes(r, account, region) {
		if t := types.Get(i.Type); t != nil {
			n += instances * t.deviceCount()
			continue
		}
		for _, need := range i.Devices { // the type is no longer offered, so count the devices that the instance recorded
			if !need.Granted {
				n += instances * need.Count
			}
		}
	}
	return n
}

// withinDeviceQuota returns how many instances of a type, up to most, the caller's device quota allows. It fails if
// that is fewer than least.
func (a *API) withinDeviceQuota(c *action.Call, t *InstanceType, least, most int) (int, error) {
	if len(t.Devices) == 0 {
		return most, nil
	}
	limit := a.cloud.Limit(c, quotaDevices)
	if most = min(most, (limit-devicesInUse(c, a.deps.Types, c.Account, c.Region))/t.deviceCount()); most < least {
		return 0, apierr.New(quotaDevices.Error, "The instance type %s has GPUs or other host devices, and the request exceeds your limit of %d "+
			"such devices (quota %s). Request an increase through Service Quotas, or ask the operator of this cloud.", t.Name, limit, quotaDevices.Name)
	}
	return most, nil
}

// grantedDevices returns the account attribute that lists the devices granted to the caller. Instances can name them in
// the tag model.TagDevices.
func grantedDevices(c *action.Call) *gen.AccountAttribute {
	out := &gen.AccountAttribute{AttributeName: new(model.TagDevices), AttributeValues: []*gen.AccountAttributeValue{}}
	for d := range store.DevicesByGrant.Prefix(c, store.Key(c.Account, "")) {
		if deviceInRegion(c, d) {
			out.AttributeValues = append(out.AttributeValues, &gen.AccountAttributeValue{AttributeValue: &d.Class})
		}
	}
	return out
}
