package accounts

import (
	"iter"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Contents is what the deletion or reset of an account would remove, in all regions.
type Contents struct {
	Resources []Count `json:"resources"` // sorted by kind
	Losses    []Loss  `json:"losses"`
}

// Count is the number of an account's resources of one kind.
type Count struct {
	Kind  string `json:"kind"` // a label, such as "Instances"
	Count int    `json:"count"`
}

// Loss is a resource that other accounts use or may use.
type Loss struct {
	Resource string   `json:"resource"`
	Accounts []string `json:"accounts"` // their names, or words such as "all accounts"
	Effect   string   `json:"effect"`   // a sentence
}

// Inventory returns what BeginDelete would remove. It is empty for an account that does not exist.
func Inventory(r store.Reader, account string) Contents { return inventory(r, account, false) }

// ResetInventory returns what BeginReset would remove.
func ResetInventory(r store.Reader, account string) Contents { return inventory(r, account, true) }

func inventory(r store.Reader, account string, reset bool) Contents {
	row := store.Accounts.Get(r, account)
	if row == nil {
		return Contents{[]Count{}, []Loss{}}
	}
	a := *row
	a.Removal = model.AccountRemoval{Began: r.Now(), Reset: reset}
	counts := lockCounts(r, account)
	for _, s := range steps {
		if k, ok := s.(counter); ok {
			counts = append(counts, k.count(r, &a)...)
		}
	}
	if !reset {
		counts = append(counts, usageDays(r, account))
	}
	counts = slices.DeleteFunc(counts, func(c Count) bool { return c.Count == 0 })
	slices.SortFunc(counts, func(x, y Count) int { return strings.Compare(strings.ToLower(x.Kind), strings.ToLower(y.Kind)) })

	l := losses{r: r, account: account, list: []Loss{}}
	l.addDisks()
	l.addNetworks()
	l.addPolicies(reset)
	l.addPeople(reset)
	return Contents{counts, l.list}
}

// counter is a step that has lines in the inventory.
type counter interface {
	count(store.Reader, *model.Account) []Count
}

func usageDays(r store.Reader, account string) Count {
	days := map[int64]bool{}
	for _, t := range []*store.Table[*model.UsageDay]{store.UsageDays, store.OpenUsage} {
		for d := range t.Prefix(r, account) {
			days[d.Day.Unix()] = true
		}
	}
	return Count{"Usage and cost records (days)", len(days)}
}

// losses collects what other accounts lose with an account.
type losses struct {
	r       store.Reader
	account string
	list    []Loss
}

// add lists a resource if it is public, or if some principals belong to other accounts.
func (l *losses) add(resource string, public bool, principals []string, effect string) {
	var names []string
	for _, principal := range principals {
		if a := store.Accounts.Get(l.r, accountOf(l.r, principal)); a != nil && a.ID != l.account {
			names = append(names, a.Name)
		}
	}
	slices.Sort(names)
	if public {
		names = []string{"all accounts"}
	}
	if len(names) > 0 {
		l.list = append(l.list, Loss{resource, slices.Compact(names), effect})
	}
}

func (l *losses) addDisks() {
	for i := range store.ImagesByAccount.All(l.r, l.account) {
		if i.State != lifecycle.ImageDeregistered {
			shared := where(store.Accounts.List(l.r), func(a *model.Account) bool { return org.ImageSharedWith(l.r, i, a.ID) })
			users := collect(shared, func(a *model.Account) string { return a.ID })
			l.add(i.ID, i.Public, users, "The image can no longer be launched. Existing instances keep working.")
		}
	}
	for s := range store.SnapshotsByAccount.All(l.r, l.account) {
		effect := "The snapshot can no longer be used. Existing volumes and copies keep working."
		if s.KMSKey != "" {
			effect = "The encrypted snapshot can no longer be read, even by volumes that are still loading from it."
		}
		loading := collect(store.VolumesByLoading.All(l.r, s.ID), func(v *model.Volume) string { return v.Account })
		l.add(s.ID, s.Public, append(loading, s.Users...), effect)
	}
}

func (l *losses) addNetworks() {
	for p := range store.PeeringsByAccount.All(l.r, l.account) {
		if p.State == model.PeeringActive || p.State == model.PeeringPending {
			l.add(p.ID, false, []string{p.Requester.Account, p.Accepter.Account},
				"The peering connection is deleted, and routes to it become blackholes.")
		}
	}
	for g := range store.SecurityGroupsByAccount.All(l.r, l.account) {
		users := collect(store.SecurityRulesBySource.All(l.r, g.ID), func(r *model.SecurityRule) string { return r.Account })
		l.add(g.ID, false, users, "Rules that refer to the security group are deleted.")
	}
	for s := range store.VPCEndpointServicesByAccount.All(l.r, l.account) {
		users := collect(store.VPCEndpointsByService.All(l.r, s.ID), func(e *model.VPCEndpoint) string { return e.Account })
		l.add(s.ID, false, users, "Endpoints for the endpoint service are deleted.")
	}
	for z := range store.HostedZonesByAccount.All(l.r, l.account) {
		var users []string
		for _, associated := range z.VPCs {
			if vpc := store.VPCs.Get(l.r, associated.ID); vpc != nil {
				users = append(users, vpc.Account)
			}
		}
		l.add(z.ID, false, users, "Names in the private hosted zone no longer resolve.")
	}
}

// principalID matches the IDs of accounts, users and roles in a stored policy.
var principalID = regexp.MustCompile(`\b(\d{12}|(AIDA|AROA)[A-Z0-9]+)\b`)

func principalsIn(policy string) []string { return principalID.FindAllString(policy, -1) }

// addPolicies lists the resources whose policies or grants name other accounts.
func (l *losses) addPolicies(reset bool) {
	for k := range store.KMSKeysByOwner.Prefix(l.r, l.account) {
		grantees := collect(store.KMSGrantsByKey.All(l.r, k.ID), func(g *model.KMSGrant) string { return g.Grantee })
		l.add("key/"+k.ID, false, append(grantees, principalsIn(k.Policy)...), "Data that is encrypted with the KMS key becomes unreadable.")
	}
	for b := range store.BucketsByAccount.All(l.r, l.account) {
		l.add("s3://"+b.Name, b.Public, principalsIn(b.Policy), "The bucket is deleted, including objects that other accounts wrote.")
	}
	for s := range store.SecretsByName.Prefix(l.r, l.account) {
		l.add("secret:"+s.Name, false, principalsIn(s.Policy), "The secret can no longer be read.")
	}
	for role := range identities(model.IAMRole, "").find(l.r, l.account) {
		if reset && role.Name == ptr.Val(store.OrgNodes.Get(l.r, l.account)).AccessRole { // it is created again
			continue
		}
		l.add("role/"+role.Name, false, principalsIn(role.Role.Trust), "The role can no longer be assumed.")
	}
}

// addPeople lists the classes that the account teaches, and the groups that open it with single sign-on. A reset keeps both,
// but deletes the groups' roles.
func (l *losses) addPeople(reset bool) {
	for class := range store.Classes.List(l.r) {
		if !reset && slices.Contains(class.Teachers, l.account) {
			l.list = append(l.list, Loss{"class/" + class.Name, []string{"its students"}, "The class loses this teacher."})
		}
	}
	for _, g := range ptr.Val(store.SingleSignOn.Get(l.r, model.SingleSignOnID)).Groups {
		if g.Account == l.account && (!reset || g.Role != "") {
			l.list = append(l.list, Loss{"group/" + g.Group, []string{"its members"}, "The group can no longer open this account with single sign-on."})
		}
	}
}

func collect[R any](rows iter.Seq[R], field func(R) string) (out []string) {
	for row := range rows {
		out = append(out, field(row))
	}
	return out
}
