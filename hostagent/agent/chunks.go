package agent

import "github.com/micacloud/mica/proto/agentpb"

// gathered reassembles an update that arrives in parts.
type gathered struct{ update *agentpb.Update }

// add adds a part, and returns the update when it is complete, or else nil. An incomplete update is dropped when its
// session ends, because the next session starts with a complete set.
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
