package scheduler

// NoIPv6 reports whether a request was refused because the hosts do not support IPv6, and not for lack of capacity.
func (e Explanation) NoIPv6() bool { return e.refusedFor(noIPv6) }
