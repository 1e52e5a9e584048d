package vpc

import (
	"cmp"
	"iter"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// keptVersions is how many earlier versions of a prefix list are kept. All of them are stored in its row.
const keptVersions = 100

// maxEntriesChanged is how many entries one request may add, and how many remove.
const maxEntriesChanged = 100

func (a *API) registerPrefixLists(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateManagedPrefixList", Resource: "+prefix-list", Mutates: true}
	wire.Handle(r, create, a.createManagedPrefixList)
	wire.Check(r, "CreateManagedPrefixList", checkCreatePrefixList)
	wire.Handle(r, wire.Spec{Name: "ModifyManagedPrefixList", Resource: "prefix-list", Mutates: true}, a.modifyManagedPrefixList)
	wire.Check(r, "ModifyManagedPrefixList", checkModifyPrefixList)
	wire.Handle(r, wire.Spec{Name: "RestoreManagedPrefixListVersion", Resource: "prefix-list", Mutates: true}, a.restoreManagedPrefixListVersion)
	wire.Handle(r, wire.Spec{Name: "DeleteManagedPrefixList", Resource: "prefix-list", Mutates: true}, a.deleteManagedPrefixList)
	wire.Handle(r, wire.Spec{Name: "DescribeManagedPrefixLists"}, a.describeManagedPrefixLists)
	wire.Handle(r, wire.Spec{Name: "GetManagedPrefixListEntries", Resource: "prefix-list"}, a.getManagedPrefixListEntries)
	wire.Handle(r, wire.Spec{Name: "GetManagedPrefixListAssociations", Resource: "prefix-list"}, a.getManagedPrefixListAssociations)
	wire.Handle(r, wire.Spec{Name: "DescribePrefixLists"}, a.describePrefixLists)
}

func checkPrefixListName(name string) error {
	switch {
	case name == "" || len(name) > 255:
		return apierr.New("InvalidParameterValue",
			"Value (%s) for parameter prefixListName is invalid. A name must have 1 to 255 characters.", apierr.Clip(name))
	case strings.HasPrefix(name, "com.amazonaws"):
		return apierr.New("InvalidParameterValue", "Prefix list name cannot start with com.amazonaws")
	}
	return nil
}

func checkCreatePrefixList(in *gen.CreateManagedPrefixListRequest) error {
	if err := checkPrefixListName(ptr.Val(in.PrefixListName)); err != nil {
		return err
	}
	switch family := ptr.Val(in.AddressFamily); {
	case family != "IPv4" && family != "IPv6":
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter addressFamily is invalid. Expecting one of: IPv4, IPv6.", apierr.Clip(family))
	case ptr.Val(in.MaxEntries) < 1:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter maxEntries is invalid. Expecting a value greater than 0.", ptr.Val(in.MaxEntries))
	}
	if _, err := parsePrefixEntries(in.Entries); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "prefix-list")
}

// parsePrefixEntries checks the entries of a request. A CIDR block may appear only once.
func parsePrefixEntries(in []*gen.AddPrefixListEntry) ([]model.PrefixEntry, error) {
	if len(in) > maxEntriesChanged {
		return nil, apierr.New("InvalidParameterValue", "The request adds %d entries; the limit is %d per request.", len(in), maxEntriesChanged)
	}
	var out []model.PrefixEntry
	for _, e := range in {
		if e == nil {
			return nil, resource.MissingParameter("Entry.Cidr")
		}
		cidr, err := parsePrefixBlock(ptr.Val(e.Cidr))
		if err != nil {
			return nil, err
		}
		if len(ptr.Val(e.Description)) > 255 {
			return nil, apierr.New("InvalidParameterValue", "The description of %s is longer than 255 characters.", cidr)
		}
		if blockAt(out, cidr) >= 0 {
			return nil, apierr.New("InvalidParameterValue", "Request cannot contain duplicate Cidr %s", cidr)
		}
		out = append(out, model.PrefixEntry{CIDR: cidr, Description: ptr.Val(e.Description)})
	}
	return out, nil
}

func parsePrefixBlock(s string) (netip.Prefix, error) {
	p, err := netip.ParsePrefix(s)
	switch {
	case err != nil:
		return p, apierr.New("InvalidParameterValue", "CIDR block %s is malformed", apierr.Clip(s))
	case p != p.Masked():
		return p, apierr.New("InvalidParameterValue", "The CIDR %s is not in canonical form. Use %s instead.", p, p.Masked())
	}
	return p, nil
}

func blockAt(entries []model.PrefixEntry, p netip.Prefix) int {
	return slices.IndexFunc(entries, func(e model.PrefixEntry) bool { return e.CIDR == p })
}

func (a *API) createManagedPrefixList(c *action.Call, in *gen.CreateManagedPrefixListRequest) (*gen.CreateManagedPrefixListResult, error) {
	if err := checkCreatePrefixList(in); err != nil {
		return nil, err
	}
	entries, err := parsePrefixEntries(in.Entries)
	if err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaPrefixLists, resource.PrefixLists.Count(c), 1); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "prefix-list")
	l := &model.PrefixList{
		ID: ids.New(ids.PrefixList), Owned: c.Owner(), Name: *in.PrefixListName, MaxEntries: int(min(*in.MaxEntries, 1<<20)),
		Version: 1, Entries: entries, Created: c.Now(), Tags: tags, IPv6: *in.AddressFamily == "IPv6",
	}
	if l.IPv6 && !c.Knows(schema.IPv6Rules) {
		return nil, store.ErrUpgrading
	}
	if err := a.checkEntries(c, l); err != nil {
		return nil, err
	}
	c.Made = l.ID
	return &gen.CreateManagedPrefixListResult{PrefixList: toPrefixList(l)}, store.PrefixLists.Put(c.Tx, l)
}

// checkEntries checks a list's entries against its address family and its maximum size, and that size against the quota.
func (a *API) checkEntries(c *action.Call, l *model.PrefixList) error {
	for _, e := range l.Entries {
		if e.CIDR.Addr().Is6() != l.IPv6 {
			return apierr.New("InvalidParameterValue", "The CIDR %s cannot be in an %s prefix list. IPv4 and IPv6 need separate lists.", e.CIDR, listFamily(l))
		}
	}
	if err := a.cloud.CheckQuota(c, quotaPrefixEntries, l.MaxEntries, 0); err != nil {
		return err
	}
	if len(l.Entries) > l.MaxEntries {
		return apierr.New("PrefixListMaxEntriesExceeded", "You've reached the maximum number of entries for the prefix list (%d).", l.MaxEntries)
	}
	return nil
}

func checkModifyPrefixList(in *gen.ModifyManagedPrefixListRequest) error {
	entries := len(in.AddEntries)+len(in.RemoveEntries) > 0
	if in.PrefixListName != nil {
		if err := checkPrefixListName(*in.PrefixListName); err != nil {
			return err
		}
	}
	switch {
	case in.MaxEntries != nil && entries:
		return apierr.New("InvalidParameterCombination", "You cannot modify the entries of a prefix list and modify the size of a prefix list at the same time.")
	case in.MaxEntries != nil && *in.MaxEntries < 1:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter maxEntries is invalid. Expecting a value greater than 0.", *in.MaxEntries)
	case entries && in.CurrentVersion == nil:
		return resource.MissingParameter("CurrentVersion")
	case len(in.RemoveEntries) > maxEntriesChanged:
		return apierr.New("InvalidParameterValue", "The request removes %d entries; the limit is %d per request.",
			len(in.RemoveEntries), maxEntriesChanged)
	}
	added, err := parsePrefixEntries(in.AddEntries)
	if err != nil {
		return err
	}
	for _, e := range in.RemoveEntries {
		if e == nil {
			return resource.MissingParameter("RemoveEntry.Cidr")
		}
		cidr, err := parsePrefixBlock(ptr.Val(e.Cidr))
		if err != nil {
			return err
		}
		if blockAt(added, cidr) >= 0 {
			return apierr.New("InvalidParameterValue", "Request cannot contain Cidr %s in both AddPrefixListEntries and RemovePrefixListEntries", cidr)
		}
	}
	return nil
}

func (a *API) modifyManagedPrefixList(c *action.Call, in *gen.ModifyManagedPrefixListRequest) (*gen.ModifyManagedPrefixListResult, error) {
	if err := checkModifyPrefixList(in); err != nil {
		return nil, err
	}
	l, err := ownPrefixList(c, ptr.Val(in.PrefixListId))
	if err != nil {
		return nil, err
	}
	if err := checkVersion(l, in.CurrentVersion); err != nil {
		return nil, err
	}
	entries, err := changedEntries(l, in)
	if err != nil {
		return nil, err
	}
	next := *l
	if len(in.AddEntries)+len(in.RemoveEntries) > 0 {
		next = newVersion(l, entries)
	}
	next.Name, next.State = ptr.Or(in.PrefixListName, l.Name), listModified
	next.MaxEntries = int(min(ptr.Or(in.MaxEntries, int64(l.MaxEntries)), 1<<20))
	if err := a.checkEntries(c, &next); err != nil {
		return nil, err
	}
	if err := store.PrefixLists.Put(c.Tx, &next); err != nil {
		return nil, err
	}
	if err := a.checkUsers(c, &next); err != nil {
		return nil, err
	}
	return &gen.ModifyManagedPrefixListResult{PrefixList: toPrefixList(&next)}, nil
}

func checkVersion(l *model.PrefixList, said *int64) error {
	if said != nil && *said != l.Version {
		return apierr.New("PrefixListVersionMismatch",
			"The prefix list is at version %d, but the request specifies version %d. Describe the prefix list and try again.", l.Version, *said)
	}
	return nil
}

// changedEntries are a list's entries after a request.
func changedEntries(l *model.PrefixList, in *gen.ModifyManagedPrefixListRequest) ([]model.PrefixEntry, error) {
	out := slices.Clone(l.Entries)
	for _, e := range in.RemoveEntries {
		cidr, err := parsePrefixBlock(ptr.Val(e.Cidr))
		if err != nil {
			return nil, err
		}
		k := blockAt(out, cidr)
		if k < 0 {
			return nil, apierr.New("InvalidParameterValue", "The CIDR %s is not in the prefix list %s", cidr, l.ID)
		}
		out = slices.Delete(out, k, k+1)
	}
	added, err := parsePrefixEntries(in.AddEntries)
	if err != nil {
		return nil, err
	}
	for _, e := range added {
		if blockAt(out, e.CIDR) >= 0 {
			return nil, apierr.New("InvalidRequest", "The request received was invalid: %s is already in the prefix list.", e.CIDR)
		}
		out = append(out, e)
	}
	return out, nil
}

// newVersion returns a list with new entries, and moves the previous entries to its history.
func newVersion(l *model.PrefixList, entries []model.PrefixEntry) model.PrefixList {
	next := *l
	next.History = map[int64][]model.PrefixEntry{l.Version: l.Entries}
	for v, e := range l.History {
		if v > l.Version-keptVersions {
			next.History[v] = e
		}
	}
	next.Version, next.Entries = l.Version+1, entries
	return next
}

// checkUsers checks the quotas of the resources that reference a list. The list counts as its maximum number of
// entries.
func (a *API) checkUsers(c *action.Call, l *model.PrefixList) error {
	for rule := range store.SecurityRulesByPrefixList.All(c, l.ID) {
		count := countRules(c, rule.Group, rule.Egress)
		used := count.ipv4
		if l.IPv6 {
			used = count.ipv6
		}
		if err := a.cloud.CheckQuota(c, quotaGroupRules, used, 0); err != nil {
			return err
		}
	}
	return nil
}

func (a *API) restoreManagedPrefixListVersion(c *action.Call, in *gen.RestoreManagedPrefixListVersionRequest) (*gen.RestoreManagedPrefixListVersionResult, error) {
	l, err := ownPrefixList(c, ptr.Val(in.PrefixListId))
	if err != nil {
		return nil, err
	}
	if err := checkVersion(l, in.CurrentVersion); err != nil {
		return nil, err
	}
	entries, ok := l.History[ptr.Val(in.PreviousVersion)]
	if !ok {
		return nil, noVersion(l, ptr.Val(in.PreviousVersion))
	}
	next := newVersion(l, entries)
	next.State = listRestored
	if err := a.checkEntries(c, &next); err != nil {
		return nil, err
	}
	return &gen.RestoreManagedPrefixListVersionResult{PrefixList: toPrefixList(&next)}, store.PrefixLists.Put(c.Tx, &next)
}

func noVersion(l *model.PrefixList, v int64) error {
	return apierr.New("InvalidParameterValue", "The prefix list %s has no version %d; the latest version is %d.", l.ID, v, l.Version)
}

func (a *API) deleteManagedPrefixList(c *action.Call, in *gen.DeleteManagedPrefixListRequest) (*gen.DeleteManagedPrefixListResult, error) {
	l, err := ownPrefixList(c, ptr.Val(in.PrefixListId))
	if err != nil {
		return nil, err
	}
	for user := range prefixListUsers(c, l.ID) {
		return nil, apierr.New("DependencyViolation", "The prefix list '%s' is in use by '%s' and cannot be deleted.", l.ID, *user.ResourceId)
	}
	gone := *l
	gone.State, gone.Entries, gone.History = listDeleted, nil, nil
	return &gen.DeleteManagedPrefixListResult{PrefixList: toPrefixList(&gone)}, resource.PrefixLists.Delete(c, &gone)
}

// prefixListUsers yields the caller's resources that name a prefix list, each once, in the order of their ids.
func prefixListUsers(c *action.Call, id string) iter.Seq[*gen.PrefixListAssociation] {
	owners := map[string]string{}
	for rule := range store.SecurityRulesByPrefixList.All(c, id) {
		if rule.Account == c.Account { // all accounts share AWS's lists
			owners[rule.Group] = rule.Account
		}
	}
	for t := range store.RouteTablesByAccount.All(c, c.Account) {
		if slices.ContainsFunc(t.Routes, func(x model.Route) bool { return x.PrefixList == id }) {
			owners[t.ID] = t.Account
		}
	}
	for t := range store.TransitTablesByAccount.All(c, c.Account) {
		if slices.ContainsFunc(t.Routes, func(x model.TransitRoute) bool { return x.PrefixList == id }) {
			owners[t.ID] = t.Account
		}
	}
	return slices.Values(kit.Map(slices.Sorted(maps.Keys(owners)), func(id string) *gen.PrefixListAssociation {
		return &gen.PrefixListAssociation{ResourceId: &id, ResourceOwner: new(owners[id])}
	}))
}

var prefixListListing = withAWSLists(resource.PrefixLists.Listing("DescribeManagedPrefixLists", wire.PageLimits{Min: 1, Max: 100},
	resource.Fields[*model.PrefixList]{
		"owner-id":         func(l *model.PrefixList) []string { return resource.StringValue(l.Account) },
		"prefix-list-id":   func(l *model.PrefixList) []string { return resource.StringValue(l.ID) },
		"prefix-list-name": func(l *model.PrefixList) []string { return resource.StringValue(l.Name) },
	}))

func (a *API) describeManagedPrefixLists(c *action.Call, in *gen.DescribeManagedPrefixListsRequest) (*gen.DescribeManagedPrefixListsResult, error) {
	listing := prefixListListing.WithDeleted(c, resource.Deleted[*model.PrefixList]{Row: resource.PrefixLists.DeletedRow, OnlyByID: true})
	rows, next, err := listing.Page(c, in.PrefixListIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeManagedPrefixListsResult{PrefixLists: kit.Map(rows, toPrefixList), NextToken: next}, err
}

// The states of prefix lists. Operations complete at once, so the state names the last operation.
const (
	listCreated  = "create-complete"
	listModified = "modify-complete"
	listRestored = "restore-complete"
	listDeleted  = "delete-complete"
)

func listState(l *model.PrefixList) string {
	switch {
	case l.State != "":
		return l.State
	case l.Version > 1: // changed under the first schema, which had no such field
		return listModified
	}
	return listCreated
}

func listFamily(l *model.PrefixList) string {
	if l.IPv6 {
		return "IPv6"
	}
	return "IPv4"
}

func toPrefixList(l *model.PrefixList) *gen.ManagedPrefixList {
	return &gen.ManagedPrefixList{
		PrefixListId: &l.ID, PrefixListName: &l.Name, AddressFamily: new(listFamily(l)), State: new(listState(l)), OwnerId: &l.Account,
		PrefixListArn: new(prefixListARN(l)),
		MaxEntries:    ptr.NonZero(int64(l.MaxEntries)), Version: ptr.NonZero(l.Version), Tags: resource.TagsOrEmpty(l.Tags),
	}
}

func (a *API) getManagedPrefixListEntries(c *action.Call, in *gen.GetManagedPrefixListEntriesRequest) (*gen.GetManagedPrefixListEntriesResult, error) {
	l, err := prefixListListing.One(c, ptr.Val(in.PrefixListId))
	if err != nil {
		return nil, err
	}
	entries := l.Entries
	if v := in.TargetVersion; v != nil && *v != l.Version {
		var ok bool
		if entries, ok = l.History[*v]; !ok {
			return nil, noVersion(l, *v)
		}
	}
	page, err := wire.PageLimits{Min: 1, Max: 100}.Page(store.Key("GetManagedPrefixListEntries", c.Account, c.Region, l.ID), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	key := func(e model.PrefixEntry) string { return e.CIDR.String() }
	entries = slices.SortedFunc(slices.Values(entries), func(x, y model.PrefixEntry) int { return cmp.Compare(key(x), key(y)) })
	rows, next := wire.Take(page, slices.Values(entries), key, func(model.PrefixEntry) bool { return true })
	to := func(e model.PrefixEntry) *gen.PrefixListEntry {
		return &gen.PrefixListEntry{Cidr: new(e.CIDR.String()), Description: ptr.NonZero(e.Description)}
	}
	return &gen.GetManagedPrefixListEntriesResult{Entries: kit.Map(rows, to), NextToken: next}, nil
}

func (a *API) getManagedPrefixListAssociations(c *action.Call, in *gen.GetManagedPrefixListAssociationsRequest) (*gen.GetManagedPrefixListAssociationsResult, error) {
	l, err := prefixListListing.One(c, ptr.Val(in.PrefixListId))
	if err != nil {
		return nil, err
	}
	page, err := wire.PageLimits{Min: 5, Max: 255}.Page(store.Key("GetManagedPrefixListAssociations", c.Account, c.Region, l.ID), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	rows, next := wire.Take(page, prefixListUsers(c, l.ID), func(u *gen.PrefixListAssociation) string { return *u.ResourceId }, func(*gen.PrefixListAssociation) bool { return true })
	return &gen.GetManagedPrefixListAssociationsResult{PrefixListAssociations: append([]*gen.PrefixListAssociation{}, rows...), NextToken: next}, nil
}
