package stacktest

import (
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// records are the tables that have history or bookkeeping instead of resources.
var records = strings.Fields(`stack_events stack_resources stack_templates stack_versions jobs boots client_tokens deliveries
	events usage_days open_usage usage_marks alarm_history scaling_activities zone_changes reservations host_usage spot_prices
	bucket_sizes usage_settings commands invocations inheritances session_keys`)

// Inventory returns the resources in all of the store's tables, as sorted lines of "TABLE KEY".
func (c *Cloud) Inventory() (lines []string) {
	v := c.DB.Stale()
	for _, table := range store.Tables() {
		if slices.Contains(records, table) {
			continue
		}
		for key, row := range store.Rows(v, table) {
			if !isRemnant(row) {
				lines = append(lines, table+" "+strings.ReplaceAll(key, "\x00", "/"))
			}
		}
	}
	slices.Sort(lines)
	return lines
}

// isRemnant reports whether a row is what a deleted resource leaves behind on AWS too.
func isRemnant(row any) bool {
	switch row := row.(type) {
	case *model.DeletedResource:
		return true
	case *model.Stack:
		return row.Status == model.StackDeleted
	case *model.Instance:
		return row.Effective() == model.WantTerminated
	case *model.NetworkNode:
		return row.State == model.NATDeleted
	case *model.Peering:
		return row.State == model.PeeringDeleted
	case *model.KMSKey:
		return !row.Deletion.IsZero() || row.Managed
	case *model.KMSAlias:
		return strings.Contains(row.ID, "alias/aws/")
	}
	return false
}

// WantInventory checks that the cloud returns to an earlier Inventory, once the hosts have finished deleting.
func (c *Cloud) WantInventory(want []string) {
	c.t.Helper()
	if c.within(10*time.Minute, func() bool { return slices.Equal(c.Inventory(), want) }) {
		return
	}

	without := func(all, some []string) []string {
		return slices.DeleteFunc(slices.Clone(all), func(line string) bool { return slices.Contains(some, line) })
	}
	got := c.Inventory()
	c.t.Errorf("the inventory differs:\nleft behind: %q\nlost: %q", without(got, want), without(want, got))
}
