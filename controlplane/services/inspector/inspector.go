// Package inspector is Amazon Inspector for Debian and Ubuntu instances. See DESIGN.md.
package inspector

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/inspector2"
	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

type service struct{ matches *matchCache }

// New returns the service.
func New(*kit.Env) kit.Service {
	s := &service{matches: newMatchCache()}
	return kit.Service{
		Problems: kit.FindingProblems(feedOutdated, feedProblems),
		API:      api.Service, Register: s.register, Findings: feedProblems, Policies: managedPolicies, Loops: []reconcile.Loop{osv.Loop()},
		Endpoint: true,
		Reading: kit.Reading{
			ReadOnly: []string{"BatchGet*", "List*"},
			Audit:    []string{"BatchGet*", "List*"},
		},
	}
}

func spec(name string) wire.Spec { return kit.Spec(api.Service, name, "inspector2") }

func (s *service) register(r *kit.Registry) {
	wire.Handle(r, spec("Enable"), enable)
	wire.Handle(r, spec("Disable"), disable)
	wire.Handle(r, spec("BatchGetAccountStatus"), getStatus)
	wire.Handle(r, spec("ListCoverage"), listCoverage)
	wire.Handle(r, spec("ListFindings"), s.listFindings)
	wire.Handle(r, spec("ListFindingAggregations"), s.aggregate)
	r.ResourcesOf(api.Service.Name, func(*action.Call, string, wire.Input) []wire.Resource { return []wire.Resource{{ARN: "*"}} })
}

var managedPolicies = []kit.Policy{
	{Name: "AmazonInspector2FullAccess", Description: "Provides full access to Inspector.", Statements: []string{kit.AllowAll("inspector2:*")}},
	{
		Name: "AmazonInspector2ReadOnlyAccess", Description: "Provides read-only access to Inspector.",
		Statements: []string{kit.AllowAll("inspector2:BatchGet*", "inspector2:List*")},
	},
}

func settingOf(c *action.Call) *model.Inspector {
	return store.Inspectors.Get(c, store.Key(c.Account, c.Region))
}

var errOtherAccount = apierr.WithStatus(http.StatusForbidden, "AccessDeniedException", "Each account manages Inspector for itself.")

// checkScope refuses other accounts and other kinds of resources.
func checkScope(c *action.Call, accounts, types []string) error {
	switch {
	case slices.ContainsFunc(accounts, func(id string) bool { return id != c.Account }):
		return errOtherAccount
	case slices.ContainsFunc(types, func(name string) bool { return name != "EC2" }):
		return invalid("Only the resource type EC2 can be scanned.")
	}
	return nil
}

func accountOf(c *action.Call) []*api.Account {
	off := new("DISABLED")
	status := off
	if settingOf(c) != nil {
		status = new("ENABLED")
	}
	return []*api.Account{{
		AccountId: &c.Account, Status: status, ResourceStatus: &api.ResourceStatus{Ec2: status, Ecr: off, Lambda: off, LambdaCode: off, CodeRepository: off},
	}}
}

func enable(c *action.Call, in *api.EnableRequest) (*api.EnableResponse, error) {
	if !c.Knows(schema.Inspector) {
		return nil, store.ErrUpgrading
	}
	err := checkScope(c, in.AccountIds, in.ResourceTypes)
	if err == nil && settingOf(c) == nil {
		err = store.Inspectors.Put(c.Tx, &model.Inspector{Owned: c.Owner(), Enabled: c.Now()})
	}
	return &api.EnableResponse{Accounts: accountOf(c), FailedAccounts: []*api.FailedAccount{}}, err
}

func disable(c *action.Call, in *api.DisableRequest) (*api.DisableResponse, error) {
	err := checkScope(c, in.AccountIds, nil)
	if err == nil && settingOf(c) != nil && (len(in.ResourceTypes) == 0 || slices.Contains(in.ResourceTypes, "EC2")) {
		err = store.Inspectors.Delete(c.Tx, store.Key(c.Account, c.Region))
	}
	return &api.DisableResponse{Accounts: accountOf(c), FailedAccounts: []*api.FailedAccount{}}, err
}

func getStatus(c *action.Call, in *api.BatchGetAccountStatusRequest) (*api.BatchGetAccountStatusResponse, error) {
	state, off := &api.State{Status: accountOf(c)[0].Status}, &api.State{Status: new("DISABLED")}
	return &api.BatchGetAccountStatusResponse{FailedAccounts: []*api.FailedAccount{}, Accounts: []*api.AccountState{{
		AccountId: &c.Account, State: state, ResourceState: &api.ResourceState{Ec2: state, Ecr: off, Lambda: off, LambdaCode: off, CodeRepository: off},
	}}}, checkScope(c, in.AccountIds, nil)
}

// feedProblems tells the operator about feeds that are old, cannot be downloaded, or are missing for a scanned instance.
func feedProblems(_ context.Context, tx *store.Tx) (out []kit.Finding) {
	problems := map[string]string{}
	for f := range store.AdvisoryFeeds.List(tx) {
		problems[f.Release] = strings.TrimSpace(osv.Outdated(f, tx.Now()) + " " + f.Problem)
	}
	for on := range store.Inspectors.List(tx) {
		for n := range store.ManagedNodesByOwner.All(tx, store.Key(on.Account, on.Region)) {
			if release := osv.Release(ptr.Val(store.Inventories.Get(tx, n.ID)).System); release != "" && store.AdvisoryFeeds.Get(tx, release) == nil {
				problems[release] = noFeed(release)
			}
		}
	}

	for _, release := range slices.Sorted(maps.Keys(problems)) {
		if problems[release] != "" {
			out = append(out, kit.Finding{Resource: release, Topic: "Inspector", Problem: problems[release]})
		}
	}
	return out
}

func noFeed(release string) string {
	return "This cloud has no advisories for " + release + ". The operator can add them with `mica advisory add " + release + "`."
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}
