package settings

import (
	"cmp"
	"net"
	"strconv"
	"strings"
)

const defaultAPIPort = 8443

// APIPort returns the port of the HTTPS listener, or the default port if HTTPS is off.
func (c *Server) APIPort() uint16 {
	_, text, _ := net.SplitHostPort(c.Listen)
	if port, err := strconv.ParseUint(text, 10, 16); err == nil && port != 0 {
		return uint16(port)
	}
	return defaultAPIPort
}

// ListenAddress splits the address of the HTTPS listener, or of the HTTP listener if HTTPS is off.
func (c *Server) ListenAddress() (host, port string) {
	host, port, _ = net.SplitHostPort(cmp.Or(c.Listen, c.ListenHTTP)) // Check has accepted both
	return host, port
}

// URLFor returns the URL of the API's listener under a name.
func (c *Server) URLFor(host string) string {
	_, port := c.ListenAddress()
	if c.Listen == "" {
		return "http://" + net.JoinHostPort(host, port)
	}
	return "https://" + strings.TrimSuffix(net.JoinHostPort(host, port), ":443")
}

// LocalHost is the name at which this machine reaches the API's listener.
func (c *Server) LocalHost() string {
	if host, _ := c.ListenAddress(); !IsWildcard(host) {
		return host
	}
	return "localhost"
}

// IsLoopback reports whether only this machine can reach a listening address of the form HOST:PORT.
func IsLoopback(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return host == "localhost" || net.ParseIP(host).IsLoopback()
}

// IsWildcard reports whether the host of a listening address stands for all addresses.
func IsWildcard(host string) bool { return host == "" || net.ParseIP(host).IsUnspecified() }
