package agent

import "github.com/micacloud/mica/proto/agentpb"

// updateAssembler reassembles an update that a server has split into several messages. An update changes the
// assignments, the list of what this host should run and store.
type updateAssembler struct{ update *agentpb.Update }

// add adds one part. It returns the whole update after the last part, and nil before. It is safe to drop an incomplete
// update when its session ends, because the next session starts with all assignments.
func (g *updateAssembler) add(u *agentpb.Update) *agentpb.Update {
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
