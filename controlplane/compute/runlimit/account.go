// Package runlimit stops instances that have expired or are idle. An owner sets these limits with tags. The operator sets
// them for a whole account, which cannot remove them. If both exist, the earlier limit applies.
package runlimit

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
)

// The ranges of the limits. An idle period needs several samples, and samples are aggregated after two weeks.
const (
	minRunTime, maxRunTime = time.Minute, 3650 * units.Day
	minIdle, maxIdle       = 10 * time.Minute, 7 * units.Day
)

// OfAccount returns the operator's limits on an account. The durations are zero if there are none.
func OfAccount(r store.Reader, account string) model.RunLimit {
	if row := store.RunLimits.Get(r, account); row != nil {
		return *row
	}
	return model.RunLimit{Account: account}
}

// Check returns an InvalidParameterValue error if a limit is out of range. Zero is no limit.
func Check(runTime, idle time.Duration) error {
	if runTime != 0 && (runTime < minRunTime || runTime > maxRunTime) {
		return apierr.New("InvalidParameterValue", "the maximum run time must be from %s to %s",
			units.FormatDuration(minRunTime), units.FormatDuration(maxRunTime))
	}
	if idle != 0 && (idle < minIdle || idle > maxIdle) {
		return apierr.New("InvalidParameterValue", "the idle time must be from %s to %s", units.FormatDuration(minIdle), units.FormatDuration(maxIdle))
	}
	return nil
}

// SetAccount replaces the operator's limits on an account: the maximum run time and the idle time. Zero removes a limit.
// The limits also apply to instances that already run. SetAccount writes nothing if they are unchanged.
func SetAccount(tx *store.Tx, account string, runTime, idle time.Duration) error {
	next := model.RunLimit{Account: account, MaxRunTime: runTime, IdleStop: idle}
	switch err := Check(runTime, idle); {
	case err != nil || next == OfAccount(tx, account):
		return err
	case runTime == 0 && idle == 0:
		return store.RunLimits.Delete(tx, account)
	}
	return store.RunLimits.Put(tx, &next)
}
