package adminapi

import (
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The paths of the operator's jobs.
const (
	PathJobs            = "/v1/jobs"
	PathMaintenance     = "/v1/maintenance"
	PathMaintenancePlan = "/v1/maintenance/plan"
	PathUpgradeJob      = "/v1/upgrade/job"
	PathUpgradePlan     = "/v1/upgrade/plan"
	PathShutdown        = "/v1/shutdown"
	PathShutdownPlan    = "/v1/shutdown/plan"
	// PathPackage takes a Debian package as the body of a PUT, with the parameter sha256. The server that is called keeps it.
	// A POST needs no parameter, and returns the upkeep.Package.
	PathPackage = "/v1/upgrade/package"
)

func (a *API) registerMaintenance(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/hosts/{id}/drain", answer(a.drainPlan))
	handle("GET "+PathMaintenancePlan, answer(func(r *http.Request) (any, error) {
		q := r.URL.Query()
		notice, _ := time.ParseDuration(q.Get("notice")) // it is optional
		return a.Maintenance.Plan(r.Context(), maintenance.Request{
			Hosts: q["host"], Notice: notice,
			All: q.Get("all") == "true", Reboot: q.Get("reboot") == "true", AllowStop: q.Get("allow-stop") == "true",
		})
	}))
	handle("POST "+PathMaintenance, withBody(func(r *http.Request, in maintenance.Request) (any, error) {
		return a.Maintenance.Maintain(r.Context(), in)
	}))
	handle("POST "+PathUpgradePlan, withBody(func(r *http.Request, in maintenance.UpgradeRequest) (any, error) {
		return a.Maintenance.PlanUpgrade(r.Context(), in)
	}))
	handle("POST "+PathUpgradeJob, withBody(func(r *http.Request, in maintenance.UpgradeRequest) (any, error) {
		return a.Maintenance.Upgrade(r.Context(), in)
	}))
	handle("POST "+PathShutdownPlan, withBody(func(r *http.Request, in maintenance.ShutdownRequest) (any, error) {
		return a.Maintenance.PlanShutdown(r.Context(), in)
	}))
	handle("POST "+PathShutdown, withBody(func(r *http.Request, in maintenance.ShutdownRequest) (any, error) {
		return a.Maintenance.Shutdown(r.Context(), in)
	}))

	handle("GET "+PathJobs, answer(func(r *http.Request) (any, error) {
		v, err := a.read(r)
		if err != nil {
			return nil, err
		}
		return a.Maintenance.Jobs(v), nil
	}))
	handle("POST "+PathJobs+"/{id}/cancel", answer(func(r *http.Request) (any, error) { return a.Maintenance.Cancel(r.Context(), r.PathValue("id")) }))
}

// drainPlan says what a drain would do with each instance.
func (a *API) drainPlan(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	var plan []lifecycle.Departure
	_, err = store.Rehearse(v, func(tx *store.Tx) error {
		h, err := hostToDrain(tx, r.PathValue("id"))
		if err == nil {
			plan, err = lifecycle.RehearseDrain(tx, h.ID, a.Placement)
		}
		return err
	})
	return plan, err
}

// hostToDrain finds a host for an ordinary drain, which takes over from a maintenance that has failed.
func hostToDrain(tx *store.Tx, name string) (*model.Host, error) {
	h, err := lifecycle.FindHost(tx, name)
	if err != nil || h.Maintenance.IsZero() {
		return h, err
	}
	if err := notMaintained(tx, h); err != nil {
		return nil, err
	}
	return h, lifecycle.Cordon(tx, h.ID, false)
}

func notMaintained(r store.Reader, h *model.Host) error {
	if lifecycle.UnderMaintenance(r, h) {
		return apierr.WithStatus(http.StatusConflict, "IncorrectState", "%s is being maintained; `mica cluster job cancel` ends that", h.Name)
	}
	return nil
}

// cordon refuses a host that a job is about to uncordon.
func cordon(tx *store.Tx, id string) ([]string, error) {
	if err := notMaintained(tx, store.Hosts.Get(tx, id)); err != nil {
		return nil, err
	}
	return nil, lifecycle.Cordon(tx, id, true)
}
