package plan_test

import (
	"net/netip"

	"github.com/micacloud/mica/netplane/plan"
)

// withClientVPN is a VPC without an internet gateway. Of its two VPN servers, one has an address outside the pool.
func withClientVPN() plan.Host {
	h := shop()
	v := &h.VPCs[0]
	v.InternetGateway, v.Interfaces[0].PublicIP = false, netip.Addr{}
	for n, address := range []string{"100.127.0.9", "100.127.1.9"} {
		v.Interfaces[n].Connect = true
		v.Interfaces[n].ClientVPN = &plan.ClientVPN{
			Address: addr(address), Port: 443, Clients: prefix("10.252.0.0/22"),
			Routes:     []netip.Prefix{prefix("172.31.0.0/16"), prefix("10.1.0.0/16"), prefix("10.2.0.0/16")},
			Authorized: []netip.Prefix{prefix("172.31.4.0/24"), prefix("10.0.0.0/15"), prefix("192.168.0.0/16")},
		}
	}
	return h
}
