package config

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/config/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// item is a resource that has just been read.
type item struct {
	rules.Item
	id, name, arn string
}

// kind is a type of resource.
type kind struct {
	read func(*reader) []item
	// sources find the account for which a write may have changed such a resource.
	sources []source
}

type source struct {
	table   string
	account func(store.Reader, store.Write) string
}

// by returns the source for a table. All kinds must use the same function for one table.
func by[R any](t *store.Table[*R], account func(store.Reader, *R) string) source {
	return source{t.Name(), func(r store.Reader, w store.Write) string {
		if was, is, _ := t.In(w); was != nil || is != nil {
			return account(r, cmp.Or(was, is))
		}
		return ""
	}}
}

// rows is by for a table whose rows have the field Account.
func rows[R any](t *store.Table[*R]) source {
	field, _ := reflect.TypeFor[R]().FieldByName("Account")
	return by(t, func(_ store.Reader, row *R) string {
		return reflect.ValueOf(row).Elem().FieldByIndex(field.Index).String()
	})
}

var (
	boots       = by(store.Boots, func(r store.Reader, b *model.Boot) string { return store.Instances.Account(r, b.Instance) })
	accountRows = by(store.Accounts, func(_ store.Reader, a *model.Account) string { return a.ID })
)

var kinds = map[string]kind{
	rules.Instance: {instances, []source{rows(store.Instances), boots, rows(store.Interfaces), rows(store.Volumes), rows(store.ElasticIPs)}},
	rules.Volume:   {inEC2("Volumes", "VolumeId", "volume"), []source{rows(store.Volumes)}},

	rules.SecurityGroup: {securityGroups, []source{rows(store.SecurityGroups), rows(store.SecurityRules), rows(store.PrefixLists)}},
	rules.VPC:           {vpcs, []source{rows(store.VPCs), rows(store.FlowLogs)}},
	rules.Subnet:        {inEC2("Subnets", "SubnetId", "subnet"), []source{rows(store.Subnets)}},
	rules.Address:       {inEC2("Addresses", "AllocationId", "elastic-ip"), []source{rows(store.ElasticIPs)}},

	"AWS::EC2::InternetGateway": {inEC2("InternetGateways", "InternetGatewayId", "internet-gateway"), []source{rows(store.InternetGateways)}},
	"AWS::EC2::NetworkAcl":      {inEC2("NetworkAcls", "NetworkAclId", "network-acl"), []source{rows(store.NetworkACLs), rows(store.Subnets)}},
	"AWS::EC2::RouteTable":      {inEC2("RouteTables", "RouteTableId", "route-table"), []source{rows(store.RouteTables), rows(store.Subnets)}},

	rules.Bucket:     {buckets, []source{rows(store.Buckets)}},
	rules.FileSystem: {fileSystems, []source{rows(store.FileSystems)}},

	rules.User:       {users, []source{rows(store.Identities), rows(store.AccessKeys), rows(store.MFADevices)}},
	"AWS::IAM::Role": {inIAM("Role"), []source{rows(store.Identities), rows(store.InstanceProfiles)}},
	rules.Account:    {account, []source{accountRows, rows(store.AccessKeys), rows(store.MFADevices)}},
}

// effect is a source with the names of all kinds that have it.
type effect struct {
	source
	kinds []string
}

// effects has the kinds by the tables of their sources, because the leader looks at every write.
var effects = sync.OnceValue(func() map[string]effect {
	all := map[string]effect{}
	for name, kind := range kinds {
		for _, s := range kind.sources {
			all[s.table] = effect{s, append(all[s.table].kinds, name)}
		}
	}
	return all
})

// reader makes the calls for one kind. After its first error, the responses are empty.
type reader struct {
	*action.Call
	env *kit.Env
	err error
}

// get returns an empty response for a setting that does not exist.
func (r *reader) get(name string, request value.Map) value.Map {
	a, err := r.env.Action(name)
	if r.err = cmp.Or(r.err, err, r.Err()); r.err != nil {
		return value.Map{}
	}
	var out wire.Output
	in, _, err := provider.Decode(a, request)
	if err == nil {
		out, err = r.env.Run(r.Call, name, in)
	}
	if err != nil && !(strings.HasPrefix(name, "s3:Get") && provider.IsMissing(err)) {
		r.err = err
	}
	return value.Map{"out": value.Of(out)}.Map("out")
}

// list returns the members of a list from all pages. from and to name the token in responses and requests.
func (r *reader) list(name, member string, request value.Map, from, to string) (all []value.Map) {
	for request = request.Clone(); ; {
		response := r.get(name, request)
		all, request[to] = append(all, response.Maps(member)...), response[from]
		if response.Text(from) == "" {
			return all
		}
	}
}

func (r *reader) ec2(plural, member string, request value.Map) []value.Map {
	return r.list("ec2:Describe"+plural, member, request, "NextToken", "NextToken")
}

// volatile are the members that change with use, and not with the configuration.
var volatile = []string{"AvailableIpAddressCount", "NumberOfMountTargets", "RoleLastUsed", "SizeInBytes"}

func (r *reader) item(id, name, resource string, described value.Map) item {
	for _, member := range volatile {
		delete(described, member)
	}
	tags := provider.TagsIn(described["Tags"])
	return item{rules.Item{Map: described, More: value.Map{}, Tags: tags, Now: r.Now()}, id, cmp.Or(name, tags["Name"]), resource}
}

func inEC2(plural, id, prefix string) func(*reader) []item {
	return func(r *reader) []item {
		return kit.Map(r.ec2(plural, plural, nil), func(x value.Map) item {
			return r.item(x.Text(id), x.Text("GroupName"), r.ARN("ec2", prefix+"/"+x.Text(id)), x)
		})
	}
}

func instances(r *reader) (all []item) {
	living := value.Map{"Name": "instance-state-name", "Values": []string{"pending", "running", "stopping", "stopped"}}
	for _, reservation := range r.ec2("Instances", "Reservations", value.Map{"Filters": living, "MaxResults": 200}) {
		for _, x := range reservation.Maps("Instances") {
			all = append(all, r.item(x.Text("InstanceId"), "", r.ARN("ec2", "instance/"+x.Text("InstanceId")), x))
		}
	}
	return all
}

func securityGroups(r *reader) []item {
	all := inEC2("SecurityGroups", "GroupId", "security-group")(r)
	lists := map[string][]string{}
	problems := map[string]string{}

	for n, group := range all {
		all[n].PrefixLists = lists
		for _, rule := range group.Maps("IpPermissions") {
			for _, id := range rule.Texts("PrefixListIds.*.PrefixListId") {
				if _, isRead := lists[id]; !isRead {
					lists[id], problems[id] = r.prefixList(id)
				}
				all[n].Unread = cmp.Or(all[n].Unread, problems[id])
			}
		}
	}
	return all
}

// prefixList returns the blocks of a prefix list, or why it cannot be read. That problem concerns only the groups that use the list.
func (r *reader) prefixList(id string) (blocks []string, problem string) {
	if r.err != nil {
		return nil, ""
	}

	entries := r.list("ec2:GetManagedPrefixListEntries", "Entries", value.Map{"PrefixListId": id}, "NextToken", "NextToken")
	if r.err != nil && r.Err() == nil && r.Knows(schema.UnknownResults) {
		problem = cannotRead("the prefix list "+id, r.err)
		r.err = nil
	}
	return kit.Map(entries, func(entry value.Map) string { return entry.Text("Cidr") }), problem
}

func cannotRead(what string, err error) string {
	why, _, _ := strings.Cut(err.Error(), ". Encoded authorization") // that part differs each time
	return fmt.Sprintf("Config cannot read %s: %.500s", what, why)
}

func vpcs(r *reader) []item {
	all := inEC2("Vpcs", "VpcId", "vpc")(r)
	for _, vpc := range all {
		logs := r.ec2("FlowLogs", "FlowLogs", value.Map{"Filter": value.Map{"Name": "resource-id", "Values": vpc.id}})
		vpc.More["FlowLogs"] = value.Each(logs, func(x value.Map) any { return x.Pick("FlowLogId", "TrafficType") })
	}
	return all
}

func buckets(r *reader) []item {
	found := r.list("s3:ListBuckets", "Buckets", value.Map{"BucketRegion": r.Region}, "ContinuationToken", "ContinuationToken")
	return kit.Map(found, func(b value.Map) item {
		name := b.Text("Name")
		get := func(setting string) value.Map { return r.get("s3:Get"+setting, value.Map{"Bucket": name}) }
		x := r.item(name, name, model.BucketARN(name), b)
		x.Tags, x.More = provider.TagsIn(get("BucketTagging")["TagSet"]), get("PublicAccessBlock").With(get("BucketEncryption"))
		x.More["BucketVersioningConfiguration"] = get("BucketVersioning")
		x.More["BucketPolicy"] = value.Map{"PolicyText": get("BucketPolicy")["Policy"]}
		return x
	})
}

func fileSystems(r *reader) []item {
	return kit.Map(r.list("elasticfilesystem:DescribeFileSystems", "FileSystems", nil, "NextMarker", "Marker"), func(x value.Map) item {
		return r.item(x.Text("FileSystemId"), "", x.Text("FileSystemArn"), x)
	})
}

func inIAM(noun string) func(*reader) []item {
	return func(r *reader) []item {
		found := r.list("iam:GetAccountAuthorizationDetails", noun+"DetailList", value.Map{"Filter": noun}, "Marker", "Marker")
		return kit.Map(found, func(x value.Map) item { return r.item(x.Text(noun+"Id"), x.Text(noun+"Name"), x.Text("Arn"), x) })
	}
}

func users(r *reader) []item {
	all := inIAM("User")(r)
	for _, user := range all {
		user.More["AccessKeys"] = r.get("iam:ListAccessKeys", user.Pick("UserName"))["AccessKeyMetadata"]
		user.More["MFADevices"] = r.get("iam:ListMFADevices", user.Pick("UserName"))["MFADevices"]
	}
	return all
}

func account(r *reader) []item {
	settings := r.get("iam:GetAccountSummary", value.Map{}).Map("SummaryMap").With(r.get("ec2:GetEbsEncryptionByDefault", value.Map{}))
	return []item{r.item(r.Account, "", arn.Root(r.Account), settings)}
}
