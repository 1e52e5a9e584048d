package dns

import (
	"context"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/zone"
)

// askUpstream resolves the target of an alias record from the cache or the host's resolvers.
func (h *handler) askUpstream(name string, qtype uint16, asker string) *dns.Msg {
	m := new(dns.Msg)
	h.forward(new(dns.Msg).SetQuestion(name, qtype), m, asker)
	return m
}

// AliasResolver returns a caching resolver, with which the control plane's DNS server resolves the targets of alias
// records. resolvers are as in [Config]. The pending queries for each target are limited, which also breaks a loop
// through the upstream resolvers.
func AliasResolver(ctx context.Context, resolvers []string) zone.Resolver {
	h := &handler{cache: newCache(), upstream: newUpstream(resolvers, systemResolvConf), ctx: ctx}
	return func(name string, qtype uint16) *dns.Msg { return h.askUpstream(name, qtype, name) }
}
