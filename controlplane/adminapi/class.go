package adminapi

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"slices"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// PathClasses lists and creates classes. The routes of one class are below it.
const PathClasses = "/v1/classes"

// ClassSettings creates or changes a class. An omitted field keeps its value.
type ClassSettings struct {
	Name string `json:"name,omitempty"` // of a new class
	// Ends is a time, a last day in UTC, "now" or "never".
	Ends *string `json:"ends,omitempty"`
	// Quotas has names as in Limits. Null removes a quota from the class.
	Quotas       map[string]*int `json:"quotas,omitempty"`
	Budget       *float64        `json:"budget,omitempty"`        // 0 removes it
	BudgetPeriod string          `json:"budget_period,omitempty"` // BudgetTerm or BudgetMonth
	MaxRunTime   *string         `json:"max_run_time,omitempty"`  // such as "8h", or "none"
	IdleStop     *string         `json:"idle_stop,omitempty"`
	// Teachers replaces the accounts that run the class. They are named by their IDs or names.
	Teachers *[]string `json:"teachers,omitempty"`
}

// ClassStopped lists the instances that a request has stopped.
type ClassStopped struct {
	Stopped []string `json:"stopped"`
}

func (a *API) registerClasses(handle func(string, http.HandlerFunc)) {
	const class = PathClasses + "/{class}"
	handle("GET "+PathClasses, answer(a.listClasses))
	handle("POST "+PathClasses, withBody(a.createClass))
	handle("GET "+class+"/students", answer(a.showClass))
	handle("GET "+class+"/contents", answer(a.classContents))
	handle("PUT "+class+"/settings", withBody(a.changeClass))
	handle("POST "+class+"/import", answer(a.importRoster))
	handle("POST "+class+"/links", withBody(a.reissueLinks))
	handle("POST "+class+"/stop", answer(a.stopClass))
	handle("POST "+class+"/delete", answer(a.deleteClass))
	handle("POST "+class+"/teachers", withBody(a.inviteTeacher))
	handle("POST /v1/accounts/{account}/link", a.linkAccount(false))
	handle("POST /v1/accounts/{account}/recovery-link", a.linkAccount(true))
	handle("POST /v1/invitation", withBody(a.invitation))
}

func (a *API) classCloud() classes.Cloud {
	return classes.Cloud{Regions: a.Quotas.Regions, Quotas: a.matchingQuotas, EnsureAccount: a.EnsureAccount}
}

// readClass returns the class that a request's path names.
func (a *API) readClass(r *http.Request) (store.View, *model.Class, error) {
	v, err := a.read(r)
	if err != nil {
		return v, nil, err
	}
	c, err := classes.Find(v, norm.NFC.String(r.PathValue("class")))
	return v, c, err
}

// updateClass runs fn in a transaction, with the class that a request's path names.
func (a *API) updateClass(r *http.Request, action string, fn func(*store.Tx, *model.Class) (any, error)) (out any, err error) {
	err = a.DB.Update(r.Context(), store.Meta{Action: action, Actor: "operator"}, func(tx *store.Tx) error {
		c, err := classes.Find(tx, norm.NFC.String(r.PathValue("class")))
		if err == nil {
			out, err = fn(tx, c)
		}
		return err
	})
	return out, err
}

func (a *API) createClass(r *http.Request, in ClassSettings) (out any, err error) {
	name := norm.NFC.String(in.Name)
	err = a.DB.Update(r.Context(), store.Meta{Action: "CreateClass", Actor: "operator"}, func(tx *store.Tx) (err error) {
		if err = classes.Create(tx, name); err == nil {
			out, err = a.configureClass(tx, store.Classes.Get(tx, name), in)
		}
		return err
	})
	return out, err
}

func (a *API) changeClass(r *http.Request, in ClassSettings) (any, error) {
	return a.updateClass(r, "ModifyClass", func(tx *store.Tx, c *model.Class) (any, error) { return a.configureClass(tx, c, in) })
}

func (a *API) configureClass(tx *store.Tx, old *model.Class, in ClassSettings) (any, error) {
	next, err := in.applyTo(*old, tx.Now())
	if err != nil {
		return nil, err
	}
	if in.Teachers != nil {
		if next.Teachers, err = a.findTeachers(tx, *in.Teachers); err != nil {
			return nil, err
		}
	}
	if err := a.classCloud().Change(tx, old, next); err != nil {
		return nil, err
	}
	return classView(tx, store.Classes.Get(tx, old.Name)), nil
}

// findTeachers returns the IDs of accounts. It refuses a student's account, because that student's teachers can open it.
func (a *API) findTeachers(r store.Reader, names []string) (ids []string, _ error) {
	for _, name := range names {
		id, _, err := a.quotaPlace(r, name, "")
		if err != nil {
			return nil, err
		}
		if m := store.ClassMembers.Get(r, id); m != nil {
			return nil, apierr.New("InvalidParameterValue", "account %q belongs to a student of %s, so it cannot be a teacher's; "+
				"create another account with `mica account create`", name, m.Class)
		}
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
}

// applyTo returns a class with the requested changes.
func (in ClassSettings) applyTo(c model.Class, now time.Time) (*model.Class, error) {
	err := cmp.Or(
		parseClassSetting("end date", in.Ends, &c.Ends, func(text string) (time.Time, error) { return parseClassEnd(text, now) }),
		parseClassSetting("maximum run time", in.MaxRunTime, &c.MaxRunTime, runlimit.ParseDuration),
		parseClassSetting("idle time", in.IdleStop, &c.IdleStop, runlimit.ParseDuration),
	)
	if err != nil {
		return nil, err
	}
	ptr.Assign(&c.Budget, in.Budget)
	switch in.BudgetPeriod {
	case "":
	case BudgetTerm:
		c.BudgetUnit = model.BudgetCustom
	case BudgetMonth:
		c.BudgetUnit = model.BudgetMonthly
	default:
		return nil, apierr.New("InvalidParameterValue", "invalid budget period %q: expected month or term", in.BudgetPeriod)
	}
	c.Quotas = maps.Collect(maps.All(c.Quotas))
	for name, limit := range in.Quotas {
		delete(c.Quotas, name)
		if limit != nil {
			c.Quotas[name] = *limit
		}
	}
	return &c, nil
}

// parseClassSetting leaves value unchanged if text is nil.
func parseClassSetting[T any](name string, text *string, value *T, parse func(string) (T, error)) (err error) {
	if text == nil {
		return nil
	}
	if *value, err = parse(*text); err != nil {
		return apierr.New("InvalidParameterValue", "invalid %s %q: %v", name, apierr.Clip(*text), err)
	}
	return nil
}

// parseClassEnd refuses a past date, because a mistyped year would stop every student's instances.
func parseClassEnd(text string, now time.Time) (time.Time, error) {
	if text == "now" {
		return now, nil
	}
	end, err := runlimit.ParseTime(text, time.UTC)
	if err == nil && !end.IsZero() && end.Before(now) {
		err = errors.New(`it has passed; to end the class at once, specify "now"`)
	}
	return end, err
}

func (a *API) stopClass(r *http.Request) (any, error) {
	return a.updateClass(r, "StopClass", func(tx *store.Tx, c *model.Class) (any, error) {
		stopped, err := classes.Stop(tx, c)
		return ClassStopped{stopped}, err
	})
}

func (a *API) deleteClass(r *http.Request) (any, error) {
	return a.updateClass(r, "DeleteClass", func(tx *store.Tx, c *model.Class) (any, error) {
		return struct{}{}, classes.BeginDelete(tx, c)
	})
}
