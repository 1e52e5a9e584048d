package store

import (
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of Automation and maintenance windows.
var (
	Automations         = Define("automations", byQuota, func(r *model.Automation) string { return r.ID }).Since(22).Shown()
	AutomationsByNewest = by(Automations, "newest",
		func(r *model.Automation) string { return Key(r.Account, r.Region, NewestFirst(r.Started, r.ID)) })
	AutomationsByEnded = by(Automations, "ended", func(r *model.Automation) string { return endedKey(r.Owned, r.Ended) })
	AutomationParts    = Define("automation_parts", byQuota, func(r *model.AutomationPart) string { return r.ID }).Since(24).Uncached()

	MaintenanceWindows        = Define("maintenance_windows", byQuota, func(r *model.MaintenanceWindow) string { return r.ID }).Since(22).Shown()
	MaintenanceWindowsByOwner = byOwner(MaintenanceWindows)

	WindowTasks         = Define("window_tasks", byQuota, func(r *model.WindowTask) string { return r.ID }).Since(22).Shown()
	WindowTasksByWindow = by(WindowTasks, "window", func(r *model.WindowTask) string { return r.Window })

	WindowOpenings         = Define("window_openings", perResource, func(r *model.WindowOpening) string { return r.ID }).Since(22).Shown()
	WindowOpeningsByNewest = by(WindowOpenings, "newest",
		func(r *model.WindowOpening) string { return Key(r.Account, r.Window, NewestFirst(r.Started, r.ID)) })
	WindowOpeningsByEnded = by(WindowOpenings, "ended", func(r *model.WindowOpening) string { return endedKey(r.Owned, r.Ended) })
)

func init() {
	removeWithAccount(Automation,
		inIndex(WindowOpeningsByNewest),
		inIndex(MaintenanceWindowsByOwner).listedAs("Maintenance windows").after(inIndex(WindowTasksByWindow)),
		inIndex(AutomationsByNewest),
		inTable(AutomationParts),
	)
}
