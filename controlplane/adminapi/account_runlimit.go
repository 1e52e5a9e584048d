package adminapi

import (
	"cmp"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
)

// RunLimits are the operator's limits on an account's instances, as durations such as "8h". An empty string is no limit.
// In a request, nil keeps the current limit.
type RunLimits struct {
	MaxRunTime *string `json:"max_run_time,omitempty"`
	IdleStop   *string `json:"idle_stop,omitempty"`
}

func runLimitsOf(r store.Reader, account string) RunLimits {
	l := runlimit.OfAccount(r, account)
	return RunLimits{MaxRunTime: new(units.FormatDuration(l.MaxRunTime)), IdleStop: new(units.FormatDuration(l.IdleStop))}
}

// apply changes an account's limits.
func (in RunLimits) apply(tx *store.Tx, account string) error {
	parse := func(name string, text *string, d *time.Duration) (err error) {
		if text == nil {
			return nil
		}
		if *d, err = runlimit.ParseDuration(*text); err != nil {
			return apierr.New("InvalidParameterValue", "invalid %s %q: %v", name, apierr.Clip(*text), err)
		}
		return nil
	}
	l := runlimit.OfAccount(tx, account)
	if err := cmp.Or(parse("maximum run time", in.MaxRunTime, &l.MaxRunTime), parse("idle time", in.IdleStop, &l.IdleStop)); err != nil {
		return err
	}
	return runlimit.SetAccount(tx, account, l.MaxRunTime, l.IdleStop)
}

func (a *API) runLimits(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	account, _, err := a.quotaPlace(v, r.PathValue("account"), "")
	return runLimitsOf(v, account), err
}

func (a *API) setRunLimits(r *http.Request, in RunLimits) (any, error) {
	var out RunLimits
	err := a.DB.Update(r.Context(), store.Meta{Action: "SetRunLimits", Actor: "operator"}, func(tx *store.Tx) error {
		account, _, err := a.quotaPlace(tx, r.PathValue("account"), "")
		if err != nil {
			return err
		}
		err = in.apply(tx, account)
		out = runLimitsOf(tx, account)
		return err
	})
	return out, err
}
