package adminapi

import (
	"cmp"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi/safecsv"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// UsageReport is the response of GET /v1/usage. The query has from and to (the first and the last day), account, class,
// format=csv, and one by for each of the UsageGroups or tag:KEY to group by.
type UsageReport struct {
	From     string     `json:"from"`
	To       string     `json:"to"`
	Currency string     `json:"currency"`
	Columns  []string   `json:"columns"` // the keys of each row's Group, in order
	Rows     []UsageRow `json:"rows"`
	Cost     float64    `json:"cost"`
	// Forecast is the expected cost of the whole period, if that is not over.
	Forecast *float64 `json:"forecast,omitempty"`
}

// UsageRow is the usage of one group. It has a quantity only if all of that usage has the same unit.
type UsageRow struct {
	Group     map[string]string `json:"group"`
	Cost      float64           `json:"cost"`
	Amortized float64           `json:"amortized_cost"`
	Quantity  float64           `json:"quantity,omitempty"`
	Unit      string            `json:"unit,omitempty"`
	// Student is set in the report of a class by account.
	Student *Student `json:"student,omitempty"`
}

// UsageGroups are what a report can be grouped by, besides tags.
var UsageGroups = []string{"account", "class", "service", "usage-type", "instance-type", "purchase", "region", "day", "month"}

// UsageDimensions has Cost Explorer's name of each group that is a dimension.
var UsageDimensions = map[string]string{
	"account": "LINKED_ACCOUNT_NAME", "account-id": "LINKED_ACCOUNT", "service": "SERVICE", "usage-type": "USAGE_TYPE",
	"instance-type": "INSTANCE_TYPE", "purchase": "PURCHASE_TYPE", "region": "REGION",
}

const maxUsageGroups = 20

func (a *API) registerCosts(handle func(string, http.HandlerFunc)) {
	handle("GET /v1/usage", answerOrCSV(a.usageReport))
	handle("GET /v1/budgets", answer(a.budgets))
	handle("PUT /v1/accounts/{account}/budget", withBody(a.setBudget))
	handle("DELETE /v1/accounts/{account}/budget", answer(a.removeBudget))
}

// answerOrCSV is answer for a table that a request can ask for with format=csv.
func answerOrCSV[T interface{ WriteCSV(io.Writer) error }](fn func(*http.Request) (T, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		out, err := fn(r)
		if err != nil || r.FormValue("format") != "csv" {
			answer(func(*http.Request) (any, error) { return out, err })(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/csv; charset=utf-8")
		_ = out.WriteCSV(w) // it fails only if the caller has left
	}
}

// WriteCSV writes the rows in a form that is safe to open in a spreadsheet.
func (u *UsageReport) WriteCSV(w io.Writer) error {
	lines := [][]string{slices.Concat(u.Columns, []string{"quantity", "unit", "cost", "amortized-cost", "currency"})}
	if len(u.Rows) > 0 && u.Rows[0].Student != nil { // at the end, so that the other columns keep their places
		lines[0] = append(lines[0], studentColumns...)
	}
	for _, row := range u.Rows {
		cells, quantity := kit.Map(u.Columns, func(column string) string { return row.Group[column] }), ""
		if row.Unit != "" {
			quantity = report.Decimal(row.Quantity)
		}
		cells = append(cells, quantity, row.Unit, report.Decimal(row.Cost), report.Decimal(row.Amortized), u.Currency)
		if row.Student != nil {
			cells = append(cells, row.Student.cells()...)
		}
		lines = append(lines, cells)
	}
	return safecsv.Write(w, lines)
}

func (a *API) usageReport(r *http.Request) (*UsageReport, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	if !v.Knows(schema.Usage) {
		return nil, store.ErrUpgrading
	}
	query, scope := r.URL.Query(), report.Scope{State: v, Now: v.Now()}
	period, periodErr := UsagePeriod(query.Get("from"), query.Get("to"), scope.Now)
	columns, keys, keyErr := usageKeys(v, query["by"])
	scope.Accounts, err = a.usageAccounts(v, query.Get("account"), query.Get("class"))
	if err := cmp.Or(periodErr, keyErr, err); err != nil {
		return nil, err
	}
	out := &UsageReport{
		From: period.Start.Format(time.DateOnly), To: lastDayBefore(period.End),
		Currency: price.Current(v).Currency, Columns: columns, Rows: []UsageRow{},
	}
	for _, g := range scope.Groups([]report.Period{period}, keys...) {
		sum := g.Sums[0]
		row := UsageRow{Group: map[string]string{}, Cost: report.Round(sum.Cost), Amortized: report.Round(sum.Amortized)}
		if sum.Unit != report.MixedUnits {
			row.Quantity, row.Unit = report.Round(sum.Quantity), sum.Unit
		}
		for i, column := range columns {
			row.Group[column] = g.Values[i]
		}
		out.Rows, out.Cost = append(out.Rows, row), report.Round(out.Cost+row.Cost)
	}
	if query.Get("class") != "" && slices.Contains(columns, "account") {
		out.addStudents(v, scope.Accounts)
	}
	if period.End.After(scope.Now) {
		out.Forecast = new(report.Round(out.Cost + scope.Trend(report.Unblended).Remaining(period, scope.Now)))
	}
	return out, nil
}

// addStudents names each row's student, and adds an empty row for each student without usage.
func (u *UsageReport) addStudents(r store.Reader, accounts []*model.Account) {
	used := map[string]bool{}
	for _, row := range u.Rows {
		used[row.Group["account-id"]] = true
	}
	for _, a := range accounts {
		if !used[a.ID] {
			group := map[string]string{}
			for _, column := range u.Columns {
				group[column] = map[string]string{"account": a.Name, "account-id": a.ID}[column]
			}
			u.Rows = append(u.Rows, UsageRow{Group: group})
		}
	}

	for n, row := range u.Rows {
		u.Rows[n].Student = new(Student(ptr.Val(store.ClassMembers.Get(r, row.Group["account-id"])).Student))
	}
}

// UsagePeriod by default ends with the current month, and starts with the month in which it ends.
func UsagePeriod(from, to string, now time.Time) (report.Period, error) {
	last, lastErr := parseDays(cmp.Or(to, now.UTC().Format(yearAndMonth)))
	first, firstErr := parseDays(cmp.Or(from, last.Start.Format(yearAndMonth)))
	p, err := report.Period{Start: first.Start, End: last.End}, cmp.Or(firstErr, lastErr)
	if err == nil && !p.Start.Before(p.End) {
		err = apierr.New("InvalidParameterValue", "the report ends on %s, before it starts", lastDayBefore(p.End))
	}
	return p, err
}

const yearAndMonth = "2006-1"

// parseDays parses a day or a month.
func parseDays(text string) (report.Period, error) {
	if t, err := time.Parse(yearAndMonth, text); err == nil {
		return report.MonthOf(t), nil
	}
	t, err := time.Parse("2006-1-2", text)
	if err != nil {
		err = apierr.New("InvalidParameterValue", "invalid date %q: expected YYYY-MM-DD or YYYY-MM", apierr.Clip(text))
	}
	return report.Period{Start: t, End: t.Add(report.Day)}, err
}

func lastDayBefore(end time.Time) string { return end.Add(-1).UTC().Format(time.DateOnly) }

// usageAccounts returns all accounts, or those with a given name or class.
func (a *API) usageAccounts(r store.Reader, account, class string) (all []*model.Account, err error) {
	if class != "" && store.Classes.Get(r, class) == nil {
		return nil, apierr.New("InvalidParameterValue", "class %q does not exist; `mica class list` shows the classes", class)
	}
	if account != "" {
		if account, _, err = a.quotaPlace(r, account, ""); err != nil {
			return nil, err
		}
	}
	for row := range store.Accounts.List(r) {
		if (account == "" || row.ID == account) && (class == "" || ptr.Val(store.ClassMembers.Get(r, row.ID)).Class == class) {
			all = append(all, row)
		}
	}
	return all, nil
}

// usageKeys returns a report's columns and their keys. An account takes two columns: its name and its ID.
func usageKeys(r store.Reader, by []string) (columns []string, keys []report.Key, err error) {
	if len(by) > maxUsageGroups {
		return nil, nil, apierr.New("InvalidParameterValue", "a report can have at most %d groups", maxUsageGroups)
	}
	columns = append([]string{}, by...)
	if i := slices.Index(by, "account"); i >= 0 {
		columns = slices.Insert(columns, i+1, "account-id")
	}
	for _, column := range columns {
		key, err := usageKey(r, column)
		if err != nil {
			return nil, nil, err
		}
		keys = append(keys, key)
	}
	return columns, keys, nil
}

func usageKey(r store.Reader, column string) (report.Key, error) {
	switch tag, isTag := strings.CutPrefix(column, "tag:"); {
	case isTag && !slices.Contains(ledger.Settings(r).TagKeys, tag):
		return nil, apierr.New("InvalidParameterValue",
			"%q is not an active cost allocation tag; activate it with `aws ce update-cost-allocation-tags-status`", apierr.Clip(tag))
	case isTag:
		return report.Tag(tag), nil
	case column == "day":
		return func(i *report.Item) string { return i.Day.Format(time.DateOnly) }, nil
	case column == "month":
		return func(i *report.Item) string { return i.Day.Format("2006-01") }, nil
	case column == "class":
		classOf := map[string]string{}
		for m := range store.ClassMembers.List(r) {
			classOf[m.Account] = m.Class
		}
		return func(i *report.Item) string { return classOf[i.Account.ID] }, nil
	case UsageDimensions[column] != "":
		return report.Dimension(UsageDimensions[column])
	}
	return nil, apierr.New("InvalidParameterValue",
		"cannot group by %q: expected %s or tag:KEY", apierr.Clip(column), strings.Join(UsageGroups, ", "))
}
