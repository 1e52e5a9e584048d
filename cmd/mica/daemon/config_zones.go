package daemon

import (
	"net"
	"slices"
	"strings"

	"golang.org/x/net/idna"

	"github.com/micacloud/mica/controlplane/services/route53"
)

// checkNameServers also converts the names to the form that records have.
func (c *Config) checkNameServers() error {
	for i, given := range c.NameServers {
		name, err := idna.New(idna.MapForLookup(), idna.VerifyDNSLength(true)).ToASCII(strings.TrimSuffix(given, "."))
		ok := err == nil && dottedName.MatchString(name) && net.ParseIP(name) == nil && len(name) <= maxDomain &&
			!slices.Contains(c.NameServers[:i], name)
		if err := c.require(ok, "dns-name-servers", given, "a full DNS name such as ns1.example.org, listed once"); err != nil {
			return err
		}
		c.NameServers[i] = name
	}
	return nil
}

// route53 returns the settings of hosted zones.
func (c *Config) route53() route53.Config {
	out := route53.Config{NameServers: c.NameServers}
	if len(c.NameServers) == 0 && c.DNSDomain != "" {
		out.NameServers = []string{"ns." + c.DNSDomain} // as in the domain's own NS record
	}
	for _, name := range slices.Concat(c.ServerName, c.ACMEName) {
		if name = strings.ToLower(strings.Trim(name, "*.")); dottedName.MatchString(name) && net.ParseIP(name) == nil {
			out.ServerNames = append(out.ServerNames, name)
		}
	}
	return out
}
