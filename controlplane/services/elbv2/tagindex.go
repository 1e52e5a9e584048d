package elbv2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for b := range store.LoadBalancersByAccount.All(c, c.Account) {
			if b.Region == c.Region {
				listBalancerTags(c, b, all)
			}
		}
		for row := range store.TargetGroupsByName.Prefix(c, store.Key(c.Account, c.Region, "")) {
			all[row.ID] = row.Tags
		}
		for row := range store.TrustStoresByName.Prefix(c, store.Key(c.Account, c.Region, "")) {
			all[row.ID] = row.Tags
		}
	},
	Tag:   kit.TagWith("elasticloadbalancing:AddTags"),
	Untag: kit.UntagWith("elasticloadbalancing:RemoveTags"),
}

func listBalancerTags(c *action.Call, b *model.LoadBalancer, all kit.Tagged) {
	if _, err := findBalancer(c, b.ID); err != nil { // the API no longer shows it
		return
	}
	all[b.ID] = b.Tags
	for l := range store.ListenersByBalancer.All(c, b.ID) {
		all[l.ID] = l.Tags
		for row := range store.ListenerRulesByListener.All(c, l.ID) {
			all[row.ID] = row.Tags
		}
	}
}
