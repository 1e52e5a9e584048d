package ec2

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/ec2test"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
)

func tag(key, value string) *gen.Tag { return &gen.Tag{Key: &key, Value: &value} }

// tagsText is what DescribeTags shows, a tag a line.
func (w *world) tagsText(filters ...*gen.Filter) []string {
	w.Helper()
	var out []string
	for _, t := range ec2test.Must(w, ec2test.Look, w.api.describeTags, &gen.DescribeTagsRequest{Filters: filters}).Tags {
		out = append(out, fmt.Sprintf("%s %s %s=%s", *t.ResourceType, *t.ResourceId, *t.Key, *t.Value))
	}
	return out
}

// oneOfEach returns the id of one resource of each type that can have tags.
func (w *world) oneOfEach() map[string]string {
	w.Helper()
	owned := model.Owned{Account: w.Account, Region: w.Region}
	eni := w.eni(w.Subnet("eu-central-1a"))
	var out map[string]string
	w.Update(func(tx *store.Tx) error {
		out = map[string]string{
			"network-interface":   eni.ID,
			"vpc":                 ec2test.First(store.VPCs.List(tx)).ID,
			"subnet":              ec2test.First(store.Subnets.List(tx)).ID,
			"route-table":         ec2test.First(store.RouteTables.List(tx)).ID,
			"internet-gateway":    ec2test.First(store.InternetGateways.List(tx)).ID,
			"network-acl":         ec2test.First(store.NetworkACLs.List(tx)).ID,
			"dhcp-options":        ec2test.First(store.DHCPOptions.List(tx)).ID,
			"security-group":      ec2test.First(store.SecurityGroups.List(tx)).ID,
			"security-group-rule": ec2test.First(store.SecurityRules.List(tx)).ID,
		}
		for _, t := range resource.Taggables() {
			if out[t.ResourceType] != "" {
				continue
			}
			id := ids.New(t.Kind.Prefix)
			if t.Kind.Prefix == ids.Fleet || t.Kind.Prefix == ids.SpotFleet {
				id = t.Kind.Prefix + "-" + ids.UUID()
			} else if t.Kind.Prefix == "" {
				id = ids.UUID()
			}
			out[t.ResourceType] = id
			put := reflect.ValueOf(t.Table).MethodByName("Put")
			row := reflect.New(put.Type().In(1).Elem())
			row.Elem().FieldByName("ID").SetString(id)
			row.Elem().FieldByName("Owned").Set(reflect.ValueOf(owned))
			if p, ok := row.Interface().(*model.Peering); ok {
				p.Requester.Owned = owned
			}
			if err, _ := put.Call([]reflect.Value{reflect.ValueOf(tx), row})[0].Interface().(error); err != nil {
				return fmt.Errorf("%s: %w", t.ResourceType, err)
			}
		}
		untagged := *eni
		untagged.Tags = nil
		return store.Interfaces.Put(tx, &untagged)
	})
	return out
}

func TestTagsOfEveryResource(t *testing.T) {
	w := newWorld(t)
	each := w.oneOfEach()
	if len(each) != len(resource.Taggables()) {
		t.Fatalf("%d types of %d are tested", len(each), len(resource.Taggables()))
	}
	var all, want []string
	for kind, id := range each {
		all = append(all, id)
		want = append(want, kind+" "+id+" Name=x", kind+" "+id+" empty=")
	}
	slices.SortFunc(want, func(x, y string) int {
		return strings.Compare(strings.SplitN(x, " ", 2)[1], strings.SplitN(y, " ", 2)[1])
	})
	ec2test.Must(w, ec2test.Do, w.api.createTags, &gen.CreateTagsRequest{Resources: all, Tags: []*gen.Tag{tag("Name", "x"), {Key: new("empty")}}})
	if diff := cmp.Diff(want, w.tagsText()); diff != "" {
		t.Fatal(diff)
	}
	for kind, id := range each {
		if diff := cmp.Diff([]string{kind + " " + id + " Name=x"}, w.tagsText(append(ec2test.Filter("resource-type", kind), ec2test.Filter("tag:Name", "x")...)...)); diff != "" {
			t.Error(diff)
		}
	}
	var paged []string
	for token, more := (*string)(nil), true; more; more = token != nil {
		out := ec2test.Must(w, ec2test.Look, w.api.describeTags, &gen.DescribeTagsRequest{MaxResults: new(int64(5)), NextToken: token})
		for _, tag := range out.Tags {
			paged = append(paged, fmt.Sprintf("%s %s %s=%s", *tag.ResourceType, *tag.ResourceId, *tag.Key, *tag.Value))
		}
		token = out.NextToken
	}
	if diff := cmp.Diff(want, paged); diff != "" {
		t.Error(diff)
	}
	ec2test.Must(w, ec2test.Do, w.api.deleteTags, &gen.DeleteTagsRequest{Resources: all, Tags: []*gen.Tag{{Key: new("empty")}}})
	if got := w.tagsText(ec2test.Filter("key", "empty")...); got != nil {
		t.Errorf("left %v", got)
	}
	ec2test.Must(w, ec2test.Do, w.api.deleteTags, &gen.DeleteTagsRequest{Resources: all})
	if got := w.tagsText(); got != nil {
		t.Errorf("left %v", got)
	}
	if other := w.as("999988887777", ec2test.Region).tagsText(); other != nil {
		t.Errorf("another account sees %v", other)
	}
}

func TestDescribeTagsFilters(t *testing.T) {
	w := newWorld(t)
	vpc, group := w.DefaultVPC().ID, w.DefaultGroup().ID
	ec2test.Must(w, ec2test.Do, w.api.createTags, &gen.CreateTagsRequest{Resources: []string{vpc}, Tags: []*gen.Tag{tag("Name", "main"), tag("env", "prod")}})
	ec2test.Must(w, ec2test.Do, w.api.createTags, &gen.CreateTagsRequest{Resources: []string{group}, Tags: []*gen.Tag{tag("Name", "g*")}})
	for _, tt := range []struct {
		filter *gen.Filter
		want   int
	}{
		{ec2test.Filter("key", "Name")[0], 2},
		{ec2test.Filter("key", "name")[0], 0},
		{ec2test.Filter("value", "prod", "main")[0], 2},
		{ec2test.Filter("value", `g\*`)[0], 1},
		{ec2test.Filter("resource-id", vpc)[0], 2},
		{ec2test.Filter("resource-type", "security-group")[0], 1},
		{ec2test.Filter("resource-type", "instance")[0], 0},
		{ec2test.Filter("tag:env", "p*")[0], 1},
		{ec2test.Filter("key", "aws:ec2launchtemplate:id")[0], 0},
	} {
		if got := w.tagsText(tt.filter); len(got) != tt.want {
			t.Errorf("%s=%v: %v", *tt.filter.Name, tt.filter.Values, got)
		}
	}
	_, err := ec2test.Look(w, w.api.describeTags, &gen.DescribeTagsRequest{Filters: ec2test.Filter("colour", "red")})
	ec2test.WantCode(t, err, "InvalidParameterValue", "no such filter")
	_, err = ec2test.Look(w, w.api.describeTags, &gen.DescribeTagsRequest{MaxResults: new(int64(1001))})
	ec2test.WantCode(t, err, "InvalidParameterValue", "too large a page")
}

func TestCreateTagsErrors(t *testing.T) {
	w := newWorld(t)
	vpc := w.DefaultVPC().ID
	foreign := w.as("999988887777", ec2test.Region)
	foreign.ensureNetwork("eu-central-1a")
	many := func(n int) (out []*gen.Tag) {
		for i := range n {
			out = append(out, tag(fmt.Sprint("k", i), "v"))
		}
		return out
	}
	ok := []*gen.Tag{tag("Name", "x")}
	for _, tt := range []struct {
		reason    string
		resources []string
		tags      []*gen.Tag
		code      string
	}{
		{"no resource", nil, ok, "MissingParameter"},
		{"no tag", []string{vpc}, nil, "MissingParameter"},
		{"no key", []string{vpc}, []*gen.Tag{{Value: new("x")}}, "InvalidTagKey.Malformed"},
		{"an empty key", []string{vpc}, []*gen.Tag{tag("", "x")}, "InvalidTagKey.Malformed"},
		{"the system's key", []string{vpc}, []*gen.Tag{tag("aws:x", "x")}, "InvalidParameterValue"},
		{"the system's key in upper case", []string{vpc}, []*gen.Tag{tag("AWS:x", "x")}, "InvalidParameterValue"},
		{"a key that only looks like it", []string{vpc}, []*gen.Tag{tag("awsome", "x")}, ""},
		{"the longest key and value", []string{vpc}, []*gen.Tag{tag(strings.Repeat("ü", 128), strings.Repeat("ü", 256))}, ""},
		{"too long a key", []string{vpc}, []*gen.Tag{tag(strings.Repeat("k", 129), "x")}, "InvalidParameterValue"},
		{"too long a value", []string{vpc}, []*gen.Tag{tag("k", strings.Repeat("x", 257))}, "InvalidParameterValue"},
		{"a control character", []string{vpc}, []*gen.Tag{tag("k", "a\x00b")}, "InvalidParameterValue"},
		{"a key twice", []string{vpc}, []*gen.Tag{tag("k", "a"), tag("k", "b")}, "InvalidParameterValue"},
		{"keys in other cases", []string{vpc}, []*gen.Tag{tag("k", "a"), tag("K", "b")}, ""},
		{"an id of nothing", []string{"thing-0123456789abcdef0"}, ok, "InvalidID"},
		{"a name", []string{"default"}, ok, "InvalidID"},
		{"an unknown instance", []string{vpc, "i-0123456789abcdef0"}, ok, "InvalidInstanceID.NotFound"},
		{"an unknown group", []string{"sg-0123456789abcdef0"}, ok, "InvalidGroup.NotFound"},
		{"an unknown volume", []string{"vol-0123456789abcdef0"}, ok, "InvalidVolume.NotFound"},
		{"an unknown image", []string{"ami-0123456789abcdef0"}, ok, "InvalidAMIID.NotFound"},
		{"another account's VPC", []string{foreign.DefaultVPC().ID}, ok, "InvalidVpcID.NotFound"},
		{"51 tags", []string{vpc}, many(51), "TagLimitExceeded"},
		{"too many resources", slices.Repeat([]string{vpc}, 1001), ok, "InvalidParameterValue"},
	} {
		_, err := ec2test.Do(w, w.api.createTags, &gen.CreateTagsRequest{Resources: tt.resources, Tags: tt.tags})
		ec2test.WantCode(t, err, tt.code, tt.reason)
	}
	if got := w.tagsText(ec2test.Filter("value", "x")...); len(got) != 1 || !strings.Contains(got[0], "awsome") {
		t.Errorf("refused requests left %v", got)
	}
	group := w.DefaultGroup().ID
	ec2test.Must(w, ec2test.Do, w.api.createTags, &gen.CreateTagsRequest{Resources: []string{group}, Tags: many(50)})
	ec2test.Must(w, ec2test.Do, w.api.createTags, &gen.CreateTagsRequest{Resources: []string{group}, Tags: []*gen.Tag{tag("k7", "new")}})
	_, err := ec2test.Do(w, w.api.createTags, &gen.CreateTagsRequest{Resources: []string{vpc, group}, Tags: []*gen.Tag{tag("k50", "v")}})
	ec2test.WantCode(t, err, "TagLimitExceeded", "the 51st tag of one of two resources")
	if got := w.tagsText(ec2test.Filter("key", "k50")...); got != nil {
		t.Errorf("the other resource got %v", got)
	}
}

func TestDeleteTags(t *testing.T) {
	w := newWorld(t)
	vpc := w.DefaultVPC().ID
	set := func() {
		t.Helper()
		w.Update(func(tx *store.Tx) error {
			v := *store.VPCs.Get(tx, vpc)
			v.Tags = model.Tags{"a": "1", "b": "", "aws:system": "x"}
			return store.VPCs.Put(tx, &v)
		})
	}
	for _, tt := range []struct {
		reason string
		tags   []*gen.Tag
		left   string
		code   string
	}{
		{"by key, whatever the value", []*gen.Tag{{Key: new("a")}}, "aws:system=x b=", ""},
		{"by key and value", []*gen.Tag{tag("a", "1")}, "aws:system=x b=", ""},
		{"another value stays", []*gen.Tag{tag("a", "2")}, "a=1 aws:system=x b=", ""},
		{"an empty value is a value", []*gen.Tag{tag("a", ""), tag("b", "")}, "a=1 aws:system=x", ""},
		{"a key that does not exist", []*gen.Tag{{Key: new("c")}}, "a=1 aws:system=x b=", ""},
		{"all but the system's", nil, "aws:system=x", ""},
		{"the system's", []*gen.Tag{{Key: new("aws:system")}}, "a=1 aws:system=x b=", "InvalidParameterValue"},
		{"no key", []*gen.Tag{{}}, "a=1 aws:system=x b=", "MissingParameter"},
	} {
		set()
		_, err := ec2test.Do(w, w.api.deleteTags, &gen.DeleteTagsRequest{Resources: []string{vpc}, Tags: tt.tags})
		ec2test.WantCode(t, err, tt.code, tt.reason)
		var left []string
		for _, tag := range resource.ToTags(store.VPCs.Get(w.DB.Stale(), vpc).Tags) {
			left = append(left, *tag.Key+"="+*tag.Value)
		}
		if got := strings.Join(left, " "); got != tt.left {
			t.Errorf("%s: left %q, want %q", tt.reason, got, tt.left)
		}
	}
	_, err := ec2test.Do(w, w.api.deleteTags, &gen.DeleteTagsRequest{Resources: []string{"subnet-0123456789abcdef0"}})
	ec2test.WantCode(t, err, "InvalidSubnetID.NotFound", "an unknown subnet")
	_, err = ec2test.Do(w, w.api.deleteTags, &gen.DeleteTagsRequest{})
	ec2test.WantCode(t, err, "MissingParameter", "no resource")
}

func TestParseTagSpecs(t *testing.T) {
	spec := func(kind *string, tags ...*gen.Tag) *gen.TagSpecification {
		return &gen.TagSpecification{ResourceType: kind, Tags: tags}
	}
	for _, tt := range []struct {
		reason string
		specs  []*gen.TagSpecification
		code   string
	}{
		{"none", nil, ""},
		{"two types", []*gen.TagSpecification{spec(new("instance"), tag("a", "1")), spec(new("volume"), tag("a", "2"))}, ""},
		{"a type twice", []*gen.TagSpecification{spec(new("instance"), tag("a", "1")), spec(new("instance"), tag("b", "2"))}, "InvalidParameterValue"},
		{"a type that the action does not make", []*gen.TagSpecification{spec(new("vpc"), tag("a", "1"))}, "InvalidParameterValue"},
		{"no type", []*gen.TagSpecification{spec(nil, tag("a", "1"))}, "InvalidParameterValue"},
		{"no tags", []*gen.TagSpecification{spec(new("instance"))}, "InvalidParameterValue"},
		{"a reserved key", []*gen.TagSpecification{spec(new("instance"), tag("aws:x", "1"))}, "InvalidParameterValue"},
	} {
		got, err := resource.ParseTagSpecs(tt.specs, "instance", "volume")
		ec2test.WantCode(t, err, tt.code, tt.reason)
		if err == nil && len(got) != len(tt.specs) {
			t.Errorf("%s: %v", tt.reason, got)
		}
	}
}

// The front finds the tags of every resource type by its ARN, but only for the owner.
func TestResourceTagsByARN(t *testing.T) {
	w := newWorld(t)
	each := w.oneOfEach()
	ec2test.Must(w, ec2test.Do, w.api.createTags, &gen.CreateTagsRequest{Resources: slices.Collect(maps.Values(each)), Tags: []*gen.Tag{tag("team", "a")}})
	w.Update(func(tx *store.Tx) error {
		key, group := *store.KeyPairs.Get(tx, each["key-pair"]), *store.PlacementGroups.Get(tx, each["placement-group"])
		key.Name, group.Name = "ops/key:1", "racks"
		each["key-pair"], each["placement-group"] = key.Name, group.Name
		if err := store.KeyPairs.Put(tx, &key); err != nil {
			return err
		}
		key.ID, key.Name = ids.New(ids.KeyPair), "*"
		if err := store.KeyPairs.Put(tx, &key); err != nil {
			return err
		}
		return store.PlacementGroups.Put(tx, &group)
	})
	const stranger = "999988887777"
	registry := kit.Install(kit.Env{}, With(Deps{})).Registry
	for resourceType, name := range each {
		shareable := resourceType == "image" || resourceType == "snapshot"
		for _, tt := range []struct {
			reason                string
			caller                *world
			region, account, name string
			found                 bool
		}{
			{"the owner", w, w.Region, w.Account, name, true},
			{"an ARN without an account", w, w.Region, "", name, shareable},
			{"an ARN of another account", w, w.Region, stranger, name, false},
			{"an ARN of another region", w, "us-east-1", w.Account, name, false},
			{"a new resource", w, w.Region, w.Account, "*", false},
			{"another caller", w.as(stranger, w.Region), w.Region, w.Account, name, false},
			{"another caller, without an account", w.as(stranger, w.Region), w.Region, "", name, false},
		} {
			text := arn.Of("ec2", tt.region, tt.account, resourceType+"/"+tt.name)
			keys := registry.WithResourceTags(tt.caller.View(), []wire.Resource{{ARN: text}})[0].Keys
			want := map[string][]string{}
			if tt.found {
				want["aws:ResourceTag/team"], want["ec2:ResourceTag/team"] = []string{"a"}, []string{"a"}
			}
			if diff := cmp.Diff(want, keys); diff != "" {
				t.Errorf("%s, %s: %s", text, tt.reason, diff)
			}
		}
	}
}
