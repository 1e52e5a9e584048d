// Package dhcp answers the DHCPv4 and DHCPv6 requests of a host's guests. The control plane has already assigned each
// interface its addresses, so the server only looks them up by MAC address. It stores no leases, loses nothing in a
// restart and cannot run out of addresses. It also sends the router advertisements from which guests learn their IPv6
// routes.
//
// The server listens on each subnet's bridge with a packet socket, which reads and writes whole Ethernet frames. It can
// therefore see the MAC address that really sent a request, and answer a guest that has no IP address yet.
package dhcp
