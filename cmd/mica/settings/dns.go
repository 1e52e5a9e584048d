package settings

import (
	"net"
	"slices"
	"strings"

	"golang.org/x/net/idna"

	"github.com/micacloud/mica/controlplane/services/route53"
	"github.com/micacloud/mica/controlplane/state/model"
)

// checkNameServers also converts the names to the form that DNS records use.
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

// Route53 returns the settings of hosted zones.
func (c *Server) Route53() route53.Config {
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

// maxDomain leaves room for the longest name of a load balancer within the 253 characters of a DNS name.
const maxDomain = 150

// checkNames checks the settings of the name servers, and converts the domain to the form that DNS queries use.
func (c *Config) checkNames() (err error) {
	if c.HealthCheckNetworks, err = parseNetworks(c.HealthCheckReach); err != nil {
		return c.Named("health-check-reach", err)
	}
	given := c.DNSDomain
	if given == "" {
		return nil
	}
	name, err := idna.Lookup.ToASCII(strings.TrimSuffix(given, "."))
	isAmazon := strings.HasSuffix("."+name, "."+model.AmazonDomain) || strings.HasSuffix(model.AmazonDomain, "."+name)
	ok := err == nil && dottedName.MatchString(name) && net.ParseIP(name) == nil && len(name) <= maxDomain && !isAmazon
	c.DNSDomain = name
	return c.require(ok, "dns-domain", given, "your own domain of at least two labels and at most 150 characters, such as cloud.home.arpa")
}
