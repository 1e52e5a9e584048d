package cloudwatch

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// The limits on dashboards.
const (
	maxDashboards = 1000 // of an account
	maxBody       = 256 << 10
	pageSize      = 1000
)

func registerDashboards(r *wire.Registry[*action.Call]) {
	const service, dashboard = "cloudwatch", "dashboard"
	wire.Handle(r, wire.Spec{Service: service, Name: "PutDashboard", Mutates: true, Resource: dashboard}, putDashboard)
	wire.Handle(r, wire.Spec{Service: service, Name: "GetDashboard", Resource: dashboard}, getDashboard)
	wire.Handle(r, wire.Spec{Service: service, Name: "ListDashboards", Resource: dashboard}, listDashboards)
	wire.Handle(r, wire.Spec{Service: service, Name: "DeleteDashboards", Mutates: true, Resource: dashboard}, deleteDashboards)
}

func dashboardARN(c *action.Call, name string) string {
	return arn.Of("cloudwatch", "", c.Account, "dashboard/"+name)
}

var nameForm = lazy.Regexp(`^[a-zA-Z0-9_-]{1,255}$`)

func refused(format string, args ...any) error {
	return apierr.New("InvalidParameterInput", format, args...)
}

func putDashboard(c *action.Call, in *cloudwatch.PutDashboardInput) (*cloudwatch.PutDashboardOutput, error) {
	row := &model.Dashboard{ID: store.Key(c.Account, *in.DashboardName), Account: c.Account, Name: *in.DashboardName, Body: *in.DashboardBody, Written: c.Now()}
	var body struct {
		Widgets []json.RawMessage `json:"widgets"`
	}
	switch {
	case !nameForm.MatchString(row.Name):
		return nil, refused("A dashboard name must consist of up to 255 letters, digits, hyphens and underscores.")
	case len(row.Body) > maxBody:
		return nil, refused("The dashboard body is %d bytes long. The maximum is %d.", len(row.Body), maxBody)
	case userdoc.CheckJSON(row.Body) != nil:
		return nil, refused("The dashboard body is invalid: %v.", userdoc.CheckJSON(row.Body))
	case !bytes.HasPrefix(bytes.TrimSpace([]byte(row.Body)), []byte("{")) || bounded.UnmarshalJSON(row.Body, &body) != nil:
		return nil, refused("The dashboard body is invalid: it must be a JSON object with a list of widgets.")
	case store.Dashboards.Get(c, row.ID) == nil && store.DashboardsByAccount.Count(c, c.Account) >= maxDashboards:
		return nil, refused("The account already has %d dashboards, the maximum allowed. Delete dashboards that you no longer need.", maxDashboards)
	}
	var err error
	if old := store.Dashboards.Get(c, row.ID); old != nil {
		row.Tags = old.Tags // as at AWS, only a new dashboard gets the request's tags
	} else if len(in.Tags) > 0 && !c.Knows(schema.DashboardTags) {
		return nil, store.ErrUpgrading
	} else if row.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	return &cloudwatch.PutDashboardOutput{DashboardValidationMessages: []*cloudwatch.DashboardValidationMessage{}}, store.Dashboards.Put(c.Tx, row)
}

// find returns the caller's dashboard with the given name.
func find(c *action.Call, name string) (*model.Dashboard, error) {
	row := store.Dashboards.Get(c, store.Key(c.Account, name))
	if row == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFound", "Dashboard %.255s does not exist", name)
	}
	return row, nil
}

func getDashboard(c *action.Call, in *cloudwatch.GetDashboardInput) (*cloudwatch.GetDashboardOutput, error) {
	row, err := find(c, *in.DashboardName)
	if err != nil {
		return nil, err
	}
	return &cloudwatch.GetDashboardOutput{DashboardName: &row.Name, DashboardBody: &row.Body, DashboardArn: new(dashboardARN(c, row.Name))}, nil
}

func listDashboards(c *action.Call, in *cloudwatch.ListDashboardsInput) (*cloudwatch.ListDashboardsOutput, error) {
	found, next, err := kit.Page(c, pager(pageSize), nil, in.NextToken, kit.Listing[*model.Dashboard]{
		Name: "ListDashboards", Rows: store.DashboardsByAccount.All(c, c.Account), Key: func(r *model.Dashboard) string { return r.Name },
		Match: func(r *model.Dashboard) bool { return strings.HasPrefix(r.Name, ptr.Val(in.DashboardNamePrefix)) },
	})
	out := &cloudwatch.ListDashboardsOutput{DashboardEntries: []*cloudwatch.DashboardEntry{}, NextToken: next}
	for _, r := range found {
		out.DashboardEntries = append(out.DashboardEntries, &cloudwatch.DashboardEntry{
			DashboardName: &r.Name, DashboardArn: new(dashboardARN(c, r.Name)), LastModified: &r.Written, Size: new(int64(len(r.Body))),
		})
	}
	return out, err
}

// deleteDashboards deletes all of the named dashboards, or none if any of them does not exist.
func deleteDashboards(c *action.Call, in *cloudwatch.DeleteDashboardsInput) (*cloudwatch.DeleteDashboardsOutput, error) {
	for _, name := range in.DashboardNames {
		row, err := find(c, name)
		if err == nil {
			err = store.Dashboards.Delete(c.Tx, row.ID)
		}
		if err != nil {
			return nil, err
		}
	}
	return nil, nil
}
