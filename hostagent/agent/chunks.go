package agent

import "github.com/micacloud/mica/proto/agentpb"

// gathered is an update that comes in parts.
type gathered struct{ update *agentpb.Update }

// add takes a part, and returns the update when it is whole, else nil. What a session leaves
// unfinished is dropped with it: the next one begins with a complete set.
func (g *gathered) add(u *agentpb.Update) *agentpb.Update {
	if g.update == nil {
		g.update = u
	} else {
		g.update.Put = append(g.update.Put, u.Put...)
		g.update.Del = append(g.update.Del, u.Del...)
	}
	if u.More {
		return nil
	}
	whole := g.update
	g.update, whole.More = nil, false
	return whole
}
