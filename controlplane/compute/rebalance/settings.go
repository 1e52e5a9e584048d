package rebalance

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Defaults are the settings until the operator changes them.
var Defaults = model.RebalanceSettings{ID: model.RebalanceSettingsID, CPUPercent: 80, MemoryPercent: 90, Period: 10 * time.Minute, MaxMoves: 1}

// Settings returns the stored settings, or the defaults.
func Settings(r store.Reader) model.RebalanceSettings {
	if s := store.RebalanceSettings.Get(r, model.RebalanceSettingsID); s != nil {
		return *s
	}
	return Defaults
}

// Validate checks the limits of the settings. Hosts sample every 10 seconds, and keep an hour.
func Validate(s model.RebalanceSettings) error {
	switch {
	case min(s.CPUPercent, s.MemoryPercent) < 2*margin || max(s.CPUPercent, s.MemoryPercent) > 99:
		return apierr.New("InvalidParameterValue", "the CPU and memory thresholds must be from %d to 99 percent", 2*margin)
	case s.Period < 30*time.Second || s.Period > time.Hour:
		return apierr.New("InvalidParameterValue", "the period must be from 30 seconds to 1 hour")
	case s.MaxMoves < 1 || s.MaxMoves > 8:
		return apierr.New("InvalidParameterValue", "the number of moves at once must be from 1 to 8")
	}
	return nil
}

// Configure stores the settings. Migrations that are in progress continue when rebalancing is turned off.
func Configure(tx *store.Tx, s model.RebalanceSettings) error {
	if !tx.Knows(schema.Rebalancing) {
		return store.ErrUpgrading
	}
	if err := Validate(s); err != nil {
		return err
	}
	return store.RebalanceSettings.Put(tx, &s)
}
