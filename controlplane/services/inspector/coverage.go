package inspector

import (
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/inspector2"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	instanceType = "AWS_EC2_INSTANCE"
	successful   = "SUCCESSFUL"
	excluded     = "EXCLUDED_BY_TAG"
	// staleAfter allows for a few missed inventories.
	staleAfter = 2 * time.Hour
)

// subject is an instance with all that is known about its packages.
type subject struct {
	*model.Instance
	node      model.ManagedNode
	inventory model.Inventory
	feed      *model.AdvisoryFeed // may be nil
	// reason is AWS's reason for the scan status, and why explains a reason other than successful.
	reason, why string
}

// subjects yields the caller's instances in the order of their IDs, from an ID on. keep selects IDs before anything is read.
func subjects(c *action.Call, from string, keep func(id string) bool) iter.Seq[*subject] {
	return func(yield func(*subject) bool) {
		for i := range store.InstancesByAccount.From(c, c.Account, from) {
			if i.Region != c.Region || i.Effective() == model.WantTerminated || !keep(i.ID) {
				continue
			}
			x := &subject{Instance: i}
			if settingOf(c) != nil {
				x.node, x.inventory = ptr.Val(store.ManagedNodes.Get(c, i.ID)), ptr.Val(store.Inventories.Get(c, i.ID))
				x.feed = store.AdvisoryFeeds.Get(c, x.inventory.System)
			}
			x.reason, x.why = x.judge(c)
			if !yield(x) {
				return
			}
		}
	}
}

// judge returns successful only if the packages of the current boot were compared with current advisories.
func (x *subject) judge(c *action.Call) (reason, why string) {
	system, now := x.inventory.System, c.Now()
	switch _, tagged := x.Tags[model.TagNotInspected]; {
	case tagged:
		return excluded, ""
	case settingOf(c) == nil:
		return "PENDING_INITIAL_SCAN", "Inspector is off. Run `aws inspector2 enable --resource-types EC2`."
	case lifecycle.State(c, x.Instance) != model.StateRunning:
		return "EC2_INSTANCE_STOPPED", "The instance is not running."
	case x.Platform == model.PlatformWindows || (system != "" && osv.Release(system) == ""):
		return "UNSUPPORTED_OS", "Only the releases of Debian and Ubuntu can be scanned."
	case x.node.LastPing.IsZero():
		return "UNMANAGED_EC2_INSTANCE", "The instance needs qemu-guest-agent, and a role with the policy AmazonSSMManagedInstanceCore."
	case x.node.Problem != "":
		return "STALE_INVENTORY", "The guest does not answer: " + x.node.Problem + "."
	case system == "":
		return "NO_INVENTORY", "The guest has not listed its packages yet."
	case x.node.InventoryEpoch != x.Epoch || now.Sub(x.node.Inventoried) > staleAfter:
		return "STALE_INVENTORY", "The guest last listed its packages at " + x.node.Inventoried.UTC().Format(time.RFC3339) + "."
	case x.feed == nil:
		return "UNSUPPORTED_OS", noFeed(system)
	case osv.Outdated(x.feed, now) != "":
		return "SCAN_ELIGIBILITY_EXPIRED", osv.Outdated(x.feed, now) + " Ask the operator to check `mica advisory list`."
	case x.kernel() == nil:
		return "UNSUPPORTED_OS", "The running kernel " + x.inventory.Kernel + " is not from an installed package that the advisories cover."
	}
	return successful, ""
}

func (x *subject) status() string {
	if x.reason == successful {
		return "ACTIVE"
	}
	return "INACTIVE"
}

func (x *subject) covered() *api.CoveredResource {
	out := &api.CoveredResource{
		ResourceType: new(instanceType), ResourceId: &x.ID, AccountId: &x.Account, ScanType: new("PACKAGE"), ScanMode: new("EC2_SSM_AGENT_BASED"),
		ScanStatus:       &api.ScanStatus{StatusCode: new(x.status()), Reason: &x.reason},
		ResourceMetadata: &api.ResourceScanMetadata{Ec2: &api.Ec2Metadata{Tags: x.Tags.Clone(), AmiId: &x.ImageID, Platform: new("LINUX")}},
	}
	if x.Platform == model.PlatformWindows {
		out.ResourceMetadata.Ec2.Platform = new("WINDOWS")
	}
	if x.feed != nil && !x.feed.Loaded.IsZero() && x.reason != excluded {
		out.LastScannedAt = &x.node.Inventoried
	}
	return out
}

func listCoverage(c *action.Call, in *api.ListCoverageRequest) (*api.ListCoverageResponse, error) {
	f := ptr.Val(in.FilterCriteria)
	is := func(filters []*api.CoverageStringFilter, text string) bool {
		return matches(kit.Map(filters, func(f *api.CoverageStringFilter) *api.StringFilter {
			return &api.StringFilter{Comparison: f.Comparison, Value: f.Value}
		}), text)
	}
	tags := *kit.Alike[[]*api.MapFilter](f.Ec2InstanceTags)

	rows, next, err := kit.Page(c, kit.Pager{Max: 200, Invalid: "ValidationException"}, in.MaxResults, in.NextToken, kit.Listing[*subject]{
		Name: "ListCoverage", Key: func(x *subject) string { return x.ID },
		From: func(id string) iter.Seq[*subject] {
			return subjects(c, id, func(id string) bool { return settingOf(c) != nil && is(f.ResourceId, id) })
		},
		Match: func(x *subject) bool {
			return is(f.AccountId, x.Account) && is(f.ResourceType, instanceType) && is(f.ScanType, "PACKAGE") && hasTag(tags, x.Tags) &&
				is(f.ScanStatusCode, x.status()) && is(f.ScanStatusReason, x.reason)
		},
	})
	return &api.ListCoverageResponse{CoveredResources: kit.Map(rows, (*subject).covered), NextToken: next}, err
}
