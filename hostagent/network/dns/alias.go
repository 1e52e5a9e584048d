package dns

import (
	"context"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/zone"
)

// askUpstream resolves name from the cache or the host's resolvers. The query counts toward asker's limit of pending
// queries. It is used for the targets of Route 53 alias records, which answer with another name's records.
func (h *handler) askUpstream(name string, qtype uint16, asker string) *dns.Msg {
	m := new(dns.Msg)
	h.forward(new(dns.Msg).SetQuestion(name, qtype), m, asker)
	return m
}

// AliasResolver returns a caching resolver, with which the control plane's DNS server resolves the targets of alias
// records. resolvers lists upstream servers as address and port; if it is empty, /etc/resolv.conf is used. The number
// of pending queries for one name is limited. That also ends a loop in which an upstream server asks Mica for the same
// name again.
func AliasResolver(ctx context.Context, resolvers []string) zone.Resolver {
	h := &handler{cache: newCache(), upstream: newUpstream(resolvers, systemResolvConf), ctx: ctx}
	return func(name string, qtype uint16) *dns.Msg { return h.askUpstream(name, qtype, name) }
}
