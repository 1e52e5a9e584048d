package adminapi

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/internal/base/ptr"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/course"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/base/units"
)

// ClassView is a class with the settings that apply to each student.
type ClassView struct {
	Name         string    `json:"name"`
	State        string    `json:"state"` // active, ended or deleting
	Size         int       `json:"size"`
	Created      time.Time `json:"created"`
	Ends         time.Time `json:"ends,omitzero"`
	Quotas       Limits    `json:"quotas"`
	Budget       float64   `json:"budget"`
	BudgetPeriod string    `json:"budget_period"`
	Currency     string    `json:"currency"`
	MaxRunTime   string    `json:"max_run_time"`
	IdleStop     string    `json:"idle_stop"`
	Teachers     []string  `json:"teachers"` // the names of their accounts
}

// ClassDetails is a class with its students, sorted by account name.
type ClassDetails struct {
	ClassView
	Students []StudentView `json:"students"`
}

// Student is model.Student with JSON names.
type Student struct {
	Name     string `json:"name"`
	Email    string `json:"email"`
	Username string `json:"username"`
	Number   string `json:"student_id"`
}

// studentColumns are the headers of cells.
var studentColumns = []string{"name", "email", "username", "student-id"}

func (s Student) cells() []string { return []string{s.Name, s.Email, s.Username, s.Number} }

// StudentView is a student's row in the teacher's table. The numbers cover all regions.
type StudentView struct {
	Student
	Account     string `json:"account"`
	AccountName string `json:"account_name"`
	// State is the account's state, "invited", "link expired", or "dropped" after a roster without the student.
	State     string      `json:"state"`
	Problem   string      `json:"problem,omitempty"` // why a reset or a deletion does not finish
	Instances int         `json:"instances"`         // that are not terminated
	Running   int         `json:"running"`           // that are not stopped either
	VolumeGiB int         `json:"volume_gib"`
	Spent     float64     `json:"spent"` // since the account was created
	Budget    *BudgetView `json:"budget,omitempty"`
	Finished  int         `json:"finished_exercises"`
	Exercises int         `json:"exercises"`
}

func classView(r store.Reader, c *model.Class) ClassView {
	view := ClassView{
		Name: c.Name, State: "active", Created: c.Created, Ends: c.Ends, Quotas: maps.Collect(maps.All(c.Quotas)),
		Budget: c.Budget, BudgetPeriod: BudgetTerm, Currency: price.Current(r).Currency,
		MaxRunTime: units.FormatDuration(c.MaxRunTime), IdleStop: units.FormatDuration(c.IdleStop),
	}
	view.Teachers = []string{}
	for _, id := range c.Teachers {
		view.Teachers = append(view.Teachers, cmp.Or(ptr.Val(store.Accounts.Get(r, id)).Name, id))
	}
	for range store.ClassMembersByClass.All(r, c.Name) {
		view.Size++
	}
	if c.BudgetUnit == model.BudgetMonthly {
		view.BudgetPeriod = BudgetMonth
	}
	if c.Deleting {
		view.State = "deleting"
	} else if c.Ended {
		view.State = "ended"
	}
	return view
}

func (a *API) listClasses(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out, teacher := []ClassView{}, r.URL.Query().Get("teacher")
	for c := range store.Classes.List(v) {
		if teacher == "" || slices.Contains(c.Teachers, teacher) {
			out = append(out, classView(v, c))
		}
	}
	return out, nil
}

func (a *API) showClass(r *http.Request) (any, error) {
	v, c, err := a.readClass(r)
	if err != nil {
		return nil, err
	}
	out := ClassDetails{classView(v, c), []StudentView{}}
	for m := range store.ClassMembersByClass.All(v, c.Name) {
		if account := store.Accounts.Get(v, m.Account); account != nil {
			out.Students = append(out.Students, studentView(v, m, account, v.Now()))
		}
	}
	slices.SortFunc(out.Students, func(x, y StudentView) int { return cmp.Compare(x.AccountName, y.AccountName) })
	return out, nil
}

// classContents adds up what the deletion of a class would remove.
func (a *API) classContents(r *http.Request) (any, error) {
	v, c, err := a.readClass(r)
	if err != nil {
		return nil, err
	}
	out, counts := accounts.Contents{Resources: []accounts.Count{}, Losses: []accounts.Loss{}}, map[string]int{}
	for m := range store.ClassMembersByClass.All(v, c.Name) {
		contents := accounts.Inventory(v, m.Account)
		counts["Accounts"]++
		for _, n := range contents.Resources {
			counts[n.Kind] += n.Count
		}
		out.Losses = append(out.Losses, contents.Losses...)
	}
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		out.Resources = append(out.Resources, accounts.Count{Kind: kind, Count: counts[kind]})
	}
	return out, nil
}

func studentView(r store.Reader, m *model.ClassMember, a *model.Account, now time.Time) StudentView {
	progress := course.Summarize(r, a.ID)
	view := StudentView{
		Student: Student(m.Student), Account: a.ID, AccountName: a.Name, State: studentState(m, a, now), Problem: a.Removal.Problem,
		Spent:    report.Round(ledger.Cost(r, a.ID, report.MonthOf(a.Created).Start, report.MonthOf(now).End, now)),
		Finished: progress.Finished, Exercises: len(progress.Exercises),
	}
	if b := budget.Of(r, a.ID); b != nil {
		view.Budget = new(budgetView(r, b, now))
	}
	for i := range store.InstancesByAccount.All(r, a.ID) {
		if state := lifecycle.State(r, i); state != model.StateTerminated {
			view.Instances++
			if state != model.StateStopped {
				view.Running++
			}
		}
	}
	for volume := range store.VolumesByAccount.All(r, a.ID) {
		if volume.State != model.VolumeDeleting {
			view.VolumeGiB += volume.SizeGiB
		}
	}
	return view
}

func studentState(m *model.ClassMember, a *model.Account, now time.Time) string {
	switch {
	case m.Dropped && a.State() == model.AccountSuspended:
		return "dropped"
	case a.Locked() || !m.Joined.IsZero():
		return string(a.State())
	case now.Before(m.LinkExpires):
		return "invited"
	}
	return "link expired"
}
