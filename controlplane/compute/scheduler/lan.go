package scheduler

// NoLAN reports whether a request was refused because the hosts that it could go to lack one of its LANs, and not for
// lack of capacity.
func (e Explanation) NoLAN() bool { return e.refusedFor(noLAN) }
