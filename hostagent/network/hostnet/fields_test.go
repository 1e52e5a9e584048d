package hostnet

import (
	"reflect"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/micacloud/mica/proto/agentpb"
)

// TestEveryFieldReachesThePlan fails for a field that the servers send but that does not affect the plan's input. The
// listed fields are used elsewhere.
func TestEveryFieldReachesThePlan(t *testing.T) {
	var r parser
	eachField(t, &agentpb.Interface{}, r.iface, "vpc_id", "device_index", "attachment", "detach", "lan", "ipv6_lan_ids")
	eachField(t, &agentpb.Remote{}, r.remote, "vpc_id")
	eachField(t, &agentpb.Subnet{}, r.subnet)
	eachField(t, &agentpb.VPC{}, r.vpc, "domain", "names", "flat", "dhcp", "public_domain", "zones", "region", "cloud_domains", "transit_peers")
	eachField(t, &agentpb.Group{}, r.group, "vpc_id", "flat")
	eachField(t, &agentpb.ACL{}, r.acl)
	eachField(t, &agentpb.PrefixList{}, r.list)
	eachField(t, &agentpb.Rule{Protocol: 6}, func(m *agentpb.Rule) any { return r.group(&agentpb.Group{Rules: []*agentpb.Rule{m}}) })
	eachField(t, &agentpb.ACLEntry{Protocol: 6}, func(m *agentpb.ACLEntry) any { return r.acl(&agentpb.ACL{Entries: []*agentpb.ACLEntry{m}}) })

	// A VPC's transit peer reaches the plan only if it shares its groups.
	withPeer := func(m *agentpb.TransitPeer) any { return r.vpc(&agentpb.VPC{TransitPeers: []*agentpb.TransitPeer{m}}) }
	eachField(t, &agentpb.TransitPeer{}, withPeer, "vpc_id", "cidrs", "legs", "names")
	eachField(t, &agentpb.TransitPeer{Groups: true}, withPeer, "groups", "names")
}

func eachField[M proto.Message, V any](t *testing.T, base M, read func(M) V, elsewhere ...string) {
	t.Helper()
	fields := base.ProtoReflect().Descriptor().Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		// One of these texts is good for the field.
		matters := slices.ContainsFunc([]string{"10.0.0.1", "10.0.0.0/8", "2001:db8::/64", "02:00:00:00:00:01"}, func(text string) bool {
			changed := proto.CloneOf(base)
			set(changed.ProtoReflect(), f, text)
			return !reflect.DeepEqual(read(base), read(changed))
		})
		if listed := slices.Contains(elsewhere, string(f.Name())); matters == listed {
			t.Errorf("%s: input.go reads it: %v; it is listed as used elsewhere: %v", f.FullName(), matters, listed)
		}
	}
}

// set gives a field another value than it has.
func set(m protoreflect.Message, f protoreflect.FieldDescriptor, text string) {
	var v protoreflect.Value
	switch f.Kind() {
	case protoreflect.StringKind:
		v = protoreflect.ValueOfString(text)
	case protoreflect.BoolKind:
		v = protoreflect.ValueOfBool(true)
	case protoreflect.Int32Kind:
		v = protoreflect.ValueOfInt32(1)
	case protoreflect.Int64Kind:
		v = protoreflect.ValueOfInt64(1)
	case protoreflect.Fixed64Kind:
		v = protoreflect.ValueOfUint64(1)
	case protoreflect.EnumKind:
		v = protoreflect.ValueOfEnum(1)
	case protoreflect.MessageKind:
		v = m.NewField(f)
		if f.IsList() {
			v = v.List().NewElement()
		}
		set(v.Message(), f.Message().Fields().Get(0), text)
	default:
		panic("no value for " + f.FullName())
	}
	if f.IsList() {
		m.Mutable(f).List().Append(v)
	} else {
		m.Set(f, v)
	}
}
