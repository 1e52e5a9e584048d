package scheduler

// NoIPv6 reports whether the request failed because the suitable hosts do not carry IPv6.
func (e Explanation) NoIPv6() bool { return e.refusedFor(noIPv6) }
