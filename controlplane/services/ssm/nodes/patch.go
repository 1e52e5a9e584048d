package nodes

import (
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// baselineID stands for the only baseline, which approves all security updates of the guest's distribution.
const baselineID = "pb-00000000000000000"

func describeInstancePatchStates(c *action.Call, in *ssm.DescribeInstancePatchStatesRequest) (*ssm.DescribeInstancePatchStatesResult, error) {
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[string]{
		Name: "DescribeInstancePatchStates", Rows: slices.Values(named(model.RunRequest{InstanceIDs: in.InstanceIds})),
		Key: func(id string) string { return id }, Match: func(id string) bool { return ownNode(c, id) != nil && store.PatchStates.Get(c, id) != nil },
	})
	return &ssm.DescribeInstancePatchStatesResult{NextToken: next, InstancePatchStates: kit.Map(rows, func(id string) *ssm.InstancePatchState {
		p, counts := store.PatchStates.Get(c, id), map[string]int64{}
		for _, patch := range p.Patches {
			counts[patch.State]++
		}
		return &ssm.InstancePatchState{
			InstanceId: &id, PatchGroup: new(""), BaselineId: new(baselineID), Operation: &p.Operation, RebootOption: &p.RebootOption,
			OperationStartTime: &p.Started, OperationEndTime: &p.Ended,
			InstalledCount: new(counts["INSTALLED"]), InstalledPendingRebootCount: new(counts["INSTALLED_PENDING_REBOOT"]),
			MissingCount: new(counts["MISSING"]), FailedCount: new(counts["FAILED"]), InstalledOtherCount: new(int64(max(p.Packages-len(p.Patches), 0))),
			SecurityNonCompliantCount: new(int64(len(p.Patches)) - counts["INSTALLED"]),
		}
	})}, err
}

func describeInstancePatches(c *action.Call, in *ssm.DescribeInstancePatchesRequest) (*ssm.DescribeInstancePatchesResult, error) {
	type row = model.Patch
	if ownNode(c, *in.InstanceId) == nil {
		return nil, notManaged(*in.InstanceId)
	}
	// AWS documents both InstalledPendingReboot and INSTALLED_PENDING_REBOOT.
	joined := func(state string) string { return strings.ReplaceAll(state, "_", "") }
	f := filter[row]{fields: map[string]func(row) string{
		"State": func(p row) string { return joined(p.State) }, "KBId": func(p row) string { return joined(p.Name) },
		"Classification": func(row) string { return "Security" }, "Severity": func(row) string { return "Unspecified" },
	}}
	for _, x := range in.Filters {
		f.add(ptr.Val(x.Key), "Equal", kit.Map(x.Values, joined)...)
	}
	state := ptr.Val(store.PatchStates.Get(c, *in.InstanceId))
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[row]{
		Name: "DescribeInstancePatches", Rows: slices.Values(state.Patches), Key: func(p row) string { return store.Key(p.State, p.Name, p.Version) },
	})
	return &ssm.DescribeInstancePatchesResult{NextToken: next, Patches: kit.Map(rows, func(p row) *ssm.PatchComplianceData {
		installed := time.Unix(0, 0) // the member is required
		if p.State == "INSTALLED" {
			installed = state.Ended
		}
		return &ssm.PatchComplianceData{
			Title: new(p.Name + ":" + p.Version), KBId: &p.Name, State: &p.State, InstalledTime: &installed,
			Classification: new("Security"), Severity: new("Unspecified"),
		}
	})}, err
}

// patchDocument is the built-in document that installs updates.
const patchDocument = "AWS-RunPatchBaseline"

// unhealthyIn returns a target group that sends no requests to an instance because of its health, or "".
func unhealthyIn(r store.Reader, instance string) string {
	for t := range store.TargetsByTarget.All(r, instance) {
		if state := balancing.Of(r, t).State; state == balancing.Unhealthy || state == balancing.Initial {
			return t.Group
		}
	}
	return ""
}

func (a *attempt) installs() bool {
	return a.step().Action == document.ActionPatch && a.step().Operation == "Install"
}

// awaitedGroup returns a target group in which a patched instance is not healthy, while other instances wait for their turn.
func (a *attempt) awaitedGroup(r store.Reader) string {
	if !a.installs() || a.inv.Cancel || count(r, a.cmd, model.RunPending) == 0 {
		return ""
	}
	return unhealthyIn(r, a.inv.Instance)
}

// heldBack is the reason for which an installation does not start yet.
type heldBack string

// Error implements error.
func (h heldBack) Error() string { return string(h) }

// checkOutage holds back an installation while as many of the command's instances are unhealthy as may be down together.
func (a *attempt) checkOutage(r store.Reader) error {
	if !a.installs() || a.mode() != guest.Start || unhealthyIn(r, a.inv.Instance) != "" {
		return nil
	}
	spare := max(share(a.cmd.MaxConcurrency, targetCount(r, a.cmd)), 1)
	for other := range invocations(r, a.cmd.ID) {
		if unhealthyIn(r, other.Instance) == "" {
			continue
		}
		spare--
		if spare == 0 {
			return heldBack("The updates were held back, because " + other.Instance + " is not healthy in its target group.")
		}
	}
	return nil
}
