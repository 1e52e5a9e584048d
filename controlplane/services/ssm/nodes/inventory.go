package nodes

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// storeReport keeps what an inventory or patch step has found. It returns guest.ErrMalformed before it writes anything.
func (a *attempt) storeReport(tx *store.Tx, result model.StepResult) error {
	n, step, succeeded := store.ManagedNodes.Get(tx, a.inv.Instance), a.step(), result.Status == model.RunSuccess
	switch {
	case n == nil || a.answer.State != guest.Exited:
	case step.Action == document.ActionInventory && succeeded:
		found, err := guest.ParseInventory(a.answer.Report)
		if err != nil {
			return err
		}
		return putInventory(tx, *n, found, result.Ended)
	case step.Action == document.ActionPatch && (succeeded || a.answer.Report != ""): // a failed installation has a report too
		packages, patches, err := guest.ParsePatches(a.answer.Report)
		if err != nil {
			return err
		}
		return store.PatchStates.Put(tx, &model.PatchState{
			ID: n.ID, Command: a.cmd.ID, Operation: step.Operation, RebootOption: step.RebootOption,
			Started: result.Started, Ended: result.Ended, Packages: packages, Patches: patches,
		})
	}
	return nil
}

// putInventory stores a node with a new inventory.
func putInventory(tx *store.Tx, n model.ManagedNode, found model.Inventory, at time.Time) (err error) {
	found.ID = n.ID
	if !reflect.DeepEqual(&found, store.Inventories.Get(tx, n.ID)) {
		if err := store.Inventories.Put(tx, &found); err != nil {
			return err
		}
	}
	n.Inventoried, n.InventoryEpoch = at, n.Epoch
	return store.ManagedNodes.Put(tx, &n)
}

// inventoryEvery is how often a ping lists the packages for Inspector, as at AWS.
const inventoryEvery = 30 * time.Minute

// inventoryDue reports whether Inspector needs a new inventory of an instance.
func inventoryDue(r store.Reader, i *model.Instance, n *model.ManagedNode, now time.Time) bool {
	if _, excluded := i.Tags[model.TagNotInspected]; excluded || store.Inspectors.Get(r, ownerKey(i.Owned)) == nil {
		return false
	}
	age := now.Sub(n.InventoryAsked)
	return n.Epoch != i.Epoch || n.Problem != "" || age >= inventoryEvery || (age >= pingEvery && n.Inventoried.Before(n.InventoryAsked)) ||
		ptr.Val(store.PatchStates.Get(r, n.ID)).Ended.After(n.InventoryAsked)
}

// listPackages returns nil after a failure. The guest stays online, and Inspector reports the age of the last inventory.
func (s *service) listPackages(ctx context.Context, b *model.Boot) *model.Inventory {
	report, failure := s.run(ctx, b, guest.InventoryScript)
	found, err := guest.ParseInventory(string(report))
	if err = cmp.Or(failure, err); err != nil || found.System == "" {
		s.env.Log.Debug("cannot list a guest's packages", "instance_id", b.Instance, "err", err)
		return nil
	}
	return &found
}

func notManaged(id string) error {
	return apierr.New("InvalidInstanceId", "%s is not a managed instance.", apierr.Clip(id))
}

// inventoryOf returns the attribute names of an inventory type, and a row of values for each entry, in order.
func inventoryOf(r store.Reader, n *model.ManagedNode, kind string) (names []string, rows [][]string, captured time.Time) {
	switch kind {
	case "AWS:Application":
		rows = kit.Map(ptr.Val(store.Inventories.Get(r, n.ID)).Packages, func(p model.Package) []string {
			return []string{p.Name, p.Version, p.Architecture}
		})
		return []string{"Name", "Version", "Architecture"}, rows, n.Inventoried
	case "AWS:InstanceInformation":
		return []string{"InstanceId", "AgentType", "AgentVersion", "ComputerName", "IpAddress", "PlatformType", "PlatformName", "PlatformVersion"},
			[][]string{{n.ID, "qemu-guest-agent", n.AgentVersion, n.ComputerName, privateAddress(r, n.ID), "Linux", n.PlatformName, n.PlatformVersion}},
			n.LastPing
	}
	return nil, nil, captured
}

func listInventoryEntries(c *action.Call, in *ssm.ListInventoryEntriesRequest) (*ssm.ListInventoryEntriesResult, error) {
	n := ownNode(c, *in.InstanceId)
	if n == nil {
		return nil, notManaged(*in.InstanceId)
	}
	names, all, captured := inventoryOf(c, n, *in.TypeName)
	if names == nil {
		return nil, apierr.New("InvalidTypeNameException", "The type %s is not collected. Use AWS:Application or AWS:InstanceInformation.", *in.TypeName)
	}
	f := filter[[]string]{fields: map[string]func([]string) string{}}
	for i, name := range names {
		f.fields[name] = func(row []string) string { return row[i] }
	}
	for _, x := range in.Filters {
		f.add(strings.TrimPrefix(*x.Key, *in.TypeName+"."), ptr.Val(x.Type), x.Values...)
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[[]string]{
		Name: "ListInventoryEntries", Rows: slices.Values(all), Key: func(row []string) string { return store.Key(row...) },
	})
	out := &ssm.ListInventoryEntriesResult{TypeName: in.TypeName, InstanceId: in.InstanceId, SchemaVersion: new("1.0"), NextToken: next}
	if !captured.IsZero() {
		out.CaptureTime = new(captured.UTC().Format(time.RFC3339))
	}
	out.Entries = kit.Map(rows, func(row []string) map[string]string {
		entry := map[string]string{}
		for i, name := range names {
			entry[name] = row[i]
		}
		return entry
	})
	return out, err
}
