package reach_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func stop(id string) change {
	return edit(store.Instances, id, func(i *model.Instance) { i.Desired = model.WantStopped })
}

func TestStoppedInstanceBlocksAPath(t *testing.T) {
	const target = "i-a 10.1.3.10"
	requestThroughB := both(bForwards, route("a", "10.1.3.0/24", "eni-b"))
	replyThroughB := both(bForwards, route("nat", "10.1.1.0/24", "eni-b"))

	for _, c := range []struct {
		name, query string
		change      change
		want        string
	}{
		{"pending instances", target, requestThroughB, ""},
		{"an instance off the path", "i-a i-b", stop("i-c"), ""},
		{"source", "i-a i-b", stop("i-a"), "BAD_STATE eni-a"},
		{"destination", "i-a i-b", stop("i-b"), "BAD_STATE eni-b"},
		{"destination of the internet", "igw-1 i-b", stop("i-b"), "BAD_STATE eni-b"},
		{"router", target, both(requestThroughB, stop("i-b")), "BAD_STATE_ROUTE rtb-a"},
		{"router of the reply", target, both(replyThroughB, stop("i-b")), "BAD_STATE_ROUTE rtb-nat"},
	} {
		inNetwork(t, c.change, func(n network) {
			q := query(c.query)
			if result := reach.Walk(n, q); !result.Found {
				t.Errorf("%s: the configuration alone gives %s", c.name, reach.Code(result))
			}

			q.CheckState = true
			got := ""
			for _, o := range reach.Walk(n, q).Obstacles {
				got = o.Code + " " + o.Hop.ID
			}
			if got != c.want {
				t.Errorf("%s: got %q, want %q", c.name, got, c.want)
			}
		})
	}
}

func TestApplicationLoadBalancerHasInboundRules(t *testing.T) {
	asNode := edit(store.Interfaces, "eni-b", func(i *model.Interface) { i.Kind, i.Groups = model.KindApplicationBalancer, nil })
	inNetwork(t, asNode, func(n network) {
		if got := reach.Code(reach.Walk(n, query("i-a i-b"))); got != "SG_HAS_NO_RULES" {
			t.Errorf("the path to a node without rules gives %q", got)
		}
	})
}
