package scheduler

// NoLAN reports whether a request was refused because the hosts are not connected to a required physical network (LAN),
// and not for lack of capacity.
func (e Explanation) NoLAN() bool { return e.refusedFor(noLAN) }
