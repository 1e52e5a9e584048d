package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// inventoryChecks warns of devices in the inventory that their hosts cannot provide. A machine without a running server,
// and a cloud without devices, have no such check.
func inventoryChecks(cmd *cobra.Command) []doctor.Check {
	var all []adminapi.DeviceView
	if !askServer(cmd, "/v1/devices?inventory=true", &all) || len(all) == 0 {
		return nil
	}
	return []doctor.Check{inventoryCheck(all)}
}

func inventoryCheck(all []adminapi.DeviceView) doctor.Check {
	var bad []string
	for _, d := range all {
		if d.Reason != "" {
			bad = append(bad, fmt.Sprintf("%s of %s (%s): %s", d.ID, d.HostName, d.Class, d.Reason))
		} else if d.State == adminapi.DeviceReleasing {
			bad = append(bad, fmt.Sprintf("%s of %s (%s): the host has not confirmed that %s is gone", d.ID, d.HostName, d.Class, d.Instance))
		}
	}
	check := doctor.Check{Name: "device inventory", Status: doctor.Pass, Detail: "hosts have all devices that were added"}
	if len(bad) > 0 {
		check.Status, check.Detail = doctor.Warn, strings.Join(bad, "; ")
		check.Fix = "reconnect the device or its host, or run `mica host device rm HOST DEVICE`"
	}
	return check
}
