package agent

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// An update that is sent in parts is applied only after all parts have arrived.
func TestPartsMakeOneUpdate(t *testing.T) {
	a, b, c := &agentpb.Item{Key: "boot/a"}, &agentpb.Item{Key: "boot/b"}, &agentpb.Item{Key: "boot/c"}
	var g updateAssembler
	for _, u := range []struct {
		part *agentpb.Update
		want *agentpb.Update
	}{
		{&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{a}, More: true}, nil},
		{&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{b}, More: true}, nil},
		{&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{c}, Del: []string{"x"}}, &agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{a, b, c}, Del: []string{"x"}}},
		{&agentpb.Update{Seq: 2, Put: []*agentpb.Item{b}}, &agentpb.Update{Seq: 2, Put: []*agentpb.Item{b}}},
	} {
		if got := g.add(u.part); (got == nil) != (u.want == nil) || (got != nil && !proto.Equal(got, u.want)) {
			t.Errorf("after %v: %v, want %v", u.part, got, u.want)
		}
	}
}
