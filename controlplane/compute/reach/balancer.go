package reach

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Admit checks a packet against the ingress rules of a load balancer's node. client is the interface that sent the packet,
// or nil if rules cannot name its groups.
func Admit(r store.Reader, node, client *model.Interface, h model.Header) model.Reachability {
	w := &walker{r: r}
	w.out.Found = len(node.Groups) == 0 || w.groups(node, h, false, client)
	return w.out
}

// FromNode follows a connection from a load balancer's node to a target, with the node's address as the source.
func FromNode(r store.Reader, node *model.Interface, h model.Header) model.Reachability {
	w := &walker{r: r}
	if len(node.Groups) > 0 && !w.groups(node, h, true, nil) {
		return w.out
	}
	return w.run(end{eni: node}, h)
}

// ForClient is FromNode for a connection with the client's address as the source. Rules that name a group of the node or of
// the client admit it, and its replies need no route.
func ForClient(r store.Reader, node, client, target *model.Interface, h model.Header) model.Reachability {
	w := &walker{r: r}
	from, to := store.Subnets.Get(r, node.Subnet), store.Subnets.Get(r, target.Subnet)
	if from == nil || to == nil {
		return refused("UNKNOWN_RESOURCE", target.ID)
	}
	sender := model.Interface{Groups: node.Groups}
	if client != nil {
		sender.Groups = append(append([]string{}, node.Groups...), client.Groups...)
	}
	passes := (len(node.Groups) == 0 || w.groups(node, h, true, nil)) &&
		(from.ID == to.ID || (w.acl(from, h, true) && w.acl(to, h, false))) &&
		w.groups(target, h, false, &sender)
	if passes {
		w.hop(at(target, h))
		w.replying = true
		w.out.Found = from.ID == to.ID || (w.acl(to, h.Back(), true) && w.acl(from, h.Back(), false))
	}
	return w.out
}
