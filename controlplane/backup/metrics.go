package backup

import (
	"github.com/micacloud/mica/controlplane/monitor/gauge"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Gauges is a gauge.Collector. Every server reports the same values.
func (s *Service) Gauges(set gauge.Set) {
	v := s.DB.Stale()
	p, lastGood := ptr.Val(Plan(v)), LastGood(v)
	set("backup_problems", "Problems that `mica backup list` shows: late, failed, damaged or unverified backups.", float64(len(p.Problems)))
	set("backup_last_complete_timestamp_seconds", "Start time of the newest complete, undamaged backup; 0 if there is none.", gauge.Time(lastGood))
	set("backup_interval_seconds", "The time between backups; 0 if backups are off.", gauge.Bool(p.Enabled)*float64(p.Hours)*3600)

	states := map[string]float64{"running": 0, "recording": 0, "complete": 0, "incomplete": 0, "failed": 0, "damaged": 0, "lost": 0}
	var seconds, stored, failures float64
	for _, b := range newestFirst(v) {
		view := ViewOf(v, b)
		states[view.State]++
		if b.Begun.Equal(lastGood) && b.State == model.BackupComplete {
			seconds, stored = b.Ended.Sub(b.Begun).Seconds(), float64(view.Stored)
		} else if b.Begun.After(lastGood) && !b.Open() {
			failures++
		}
	}

	for state, n := range states {
		set("backups", "Backups that `mica backup list` shows, by state.", n, "state", state)
	}
	set("backup_failures", "Listed backups that have ended since the newest complete, undamaged backup.", failures)
	set("backup_last_duration_seconds", "How long the newest complete backup took.", seconds)
	set("backup_last_stored_bytes", "Data that the newest complete backup added to the repository.", stored)
}
