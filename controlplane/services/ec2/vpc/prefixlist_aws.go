package vpc

import (
	"cmp"
	"iter"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// The prefix lists that AWS owns are not stored. Hosts therefore see them as empty, and a rule or route that names one
// has no effect on packets. That agrees with their entries: the API's address is link-local, so it is never filtered
// or routed.

// awsOwner is the OwnerId of these lists.
const awsOwner = "AWS"

// apiBlock is the address at which guests reach all services.
var apiBlock = netip.MustParsePrefix("169.254.169.254/32")

func awsPrefixList(region, name string) *model.PrefixList {
	return &model.PrefixList{ID: model.AWSPrefixListID(region, name), Owned: model.Owned{Account: awsOwner, Region: region}, Name: name}
}

// servicePrefixLists returns the lists of the services that have gateway endpoints, sorted by ID.
func servicePrefixLists(region string) (out []*model.PrefixList) {
	for _, s := range model.EndpointServices {
		if s.Gateway {
			l := awsPrefixList(region, s.ServiceName(region))
			l.Entries = []model.PrefixEntry{{CIDR: apiBlock}}
			out = append(out, l)
		}
	}
	return sortedLists(out)
}

// awsPrefixLists adds the lists of AWS's source addresses. They are empty, because no traffic here comes from AWS.
func awsPrefixLists(region string) []*model.PrefixList {
	out := servicePrefixLists(region)
	for _, scope := range [][2]string{
		{"global", "cloudfront.origin-facing"}, {region, "ec2-instance-connect"}, {region, "route53-healthchecks"}, {region, "vpc-lattice"},
	} {
		name := "com.amazonaws." + scope[0] + "." + scope[1]
		ipv6 := awsPrefixList(region, "com.amazonaws."+scope[0]+".ipv6."+scope[1])
		ipv6.IPv6 = true
		out = append(out, awsPrefixList(region, name), ipv6)
	}
	return out
}

func sortedLists(lists []*model.PrefixList) []*model.PrefixList {
	slices.SortFunc(lists, func(x, y *model.PrefixList) int { return cmp.Compare(x.ID, y.ID) })
	return lists
}

func findList(lists []*model.PrefixList, id string) (*model.PrefixList, bool) {
	if i := slices.IndexFunc(lists, func(l *model.PrefixList) bool { return l.ID == id }); i >= 0 {
		return lists[i], true
	}
	return nil, false
}

// withAWSLists adds AWS's lists to a listing of the caller's lists.
func withAWSLists(own *resource.Listing[*model.PrefixList]) *resource.Listing[*model.PrefixList] {
	all := *own
	all.From = nil
	all.Rows = func(c *action.Call) iter.Seq[*model.PrefixList] {
		return slices.Values(sortedLists(slices.AppendSeq(awsPrefixLists(c.Region), own.Rows(c))))
	}
	all.Get = func(c *action.Call, id string) (*model.PrefixList, bool) {
		if l, ok := own.Get(c, id); ok {
			return l, true
		}
		return findList(awsPrefixLists(c.Region), id)
	}
	return &all
}

// checkListUsable returns an error unless the caller can name a prefix list in a rule or a route.
func checkListUsable(c *action.Call, id string) error {
	l, err := prefixListListing.One(c, id)
	if err == nil && l.Account == awsOwner && !c.Knows(schema.VPCEndpoints) {
		return store.ErrUpgrading
	}
	return err
}

// ownPrefixList returns a list that the caller can change.
func ownPrefixList(c *action.Call, id string) (*model.PrefixList, error) {
	l, err := prefixListListing.One(c, id)
	if err == nil && l.Account == awsOwner {
		return nil, apierr.New("UnsupportedOperation", "The prefix list %s is owned by AWS, and cannot be modified or deleted.", id)
	}
	return l, err
}

func prefixListARN(l *model.PrefixList) string {
	if l.Account == awsOwner {
		return arn.Of("ec2", l.Region, "aws", "prefix-list/"+l.ID)
	}
	return l.ARNOf("ec2", "prefix-list/"+l.ID)
}

var serviceListListing = &resource.Listing[*model.PrefixList]{
	Action: "DescribePrefixLists", Kind: resource.PrefixLists.Kind, ID: resource.PrefixLists.ID, Limits: wire.PageLimits{Min: 1, Max: 1000},
	Rows: func(c *action.Call) iter.Seq[*model.PrefixList] { return slices.Values(servicePrefixLists(c.Region)) },
	Get: func(c *action.Call, id string) (*model.PrefixList, bool) {
		return findList(servicePrefixLists(c.Region), id)
	},
	Filters: wire.FilterTable[*model.PrefixList]{Fields: resource.Fields[*model.PrefixList]{
		"prefix-list-id":   func(l *model.PrefixList) []string { return resource.StringValue(l.ID) },
		"prefix-list-name": func(l *model.PrefixList) []string { return resource.StringValue(l.Name) },
	}},
}

func (a *API) describePrefixLists(c *action.Call, in *gen.DescribePrefixListsRequest) (*gen.DescribePrefixListsResult, error) {
	rows, next, err := serviceListListing.Page(c, in.PrefixListIds, in.Filters, in.MaxResults, in.NextToken)
	to := func(l *model.PrefixList) *gen.PrefixList {
		cidrs := kit.Map(l.Entries, func(e model.PrefixEntry) string { return e.CIDR.String() })
		return &gen.PrefixList{PrefixListId: &l.ID, PrefixListName: &l.Name, Cidrs: cidrs}
	}
	return &gen.DescribePrefixListsResult{PrefixLists: kit.Map(rows, to), NextToken: next}, err
}
