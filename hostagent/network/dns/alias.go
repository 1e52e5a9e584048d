package dns

import (
	"context"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/zone"
)

// askUpstream resolves the target of an alias from the cache or the host's resolvers.
func (h *handler) askUpstream(name string, qtype uint16, asker string) *dns.Msg {
	m := new(dns.Msg)
	h.forward(new(dns.Msg).SetQuestion(name, qtype), m, asker)
	return m
}

// AliasResolver returns a caching resolver for the aliases of the servers' DNS listener. resolvers are as in [Config].
// The questions that wait for one target are limited, which also ends a loop through the upstream resolvers.
func AliasResolver(ctx context.Context, resolvers []string) zone.Resolver {
	h := &handler{cache: newCache(), upstream: newUpstream(resolvers, systemResolvConf), ctx: ctx}
	return func(name string, qtype uint16) *dns.Msg { return h.askUpstream(name, qtype, name) }
}
