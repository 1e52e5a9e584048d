package daemon

import (
	"cmp"
	"errors"
	"log/slog"
	"net"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/net/idna"
)

// remoteFlags declares the settings for clients on other machines: certificates and reverse proxies.
func remoteFlags(f *pflag.FlagSet) {
	f.String("tls-cert", "", "PEM `file` with your own certificate and its chain, for the names that it lists; reloaded when it changes")
	f.String("tls-key", "", "PEM `file` with the private key for --tls-cert (default: the certificate's file)")
	f.String("tls-ca", "", "PEM `file` with the private CA that issued your certificate or your proxy's, for the profile of mica aws-config")
	f.StringSlice("acme-name", nil, "DNS `names` for which to get certificates by ACME; the CA must reach --listen on port 443 of each name")
	f.String("acme-directory", "", "directory `URL` of the ACME server for --acme-name and, with --listen-dns, for the certificates that "+
		"accounts request from ACM; empty disables such requests")
	f.String("acme-email", "", "contact `address` for the ACME account")
	f.String("acme-ca", "", "PEM `file` with the CA of a private ACME server (default: the system's CAs)")
	f.Bool("acme-accept-terms", false, "agree to the terms of service of the ACME server; required to get any certificate from it")
	f.String("public-url", "", "`URL` at which clients reach the API and the web console through a reverse proxy or a forwarded port, "+
		"such as https://cloud.example.org")
	f.StringSlice("trusted-proxy", nil, "IP addresses and CIDR `networks` of reverse proxies whose X-Forwarded-For, X-Forwarded-Proto and "+
		"X-Forwarded-Host headers are trusted")
}

// Validate is Check, and also reads the files that a server needs at startup.
func (c *Config) Validate() error {
	if err := c.Check(); err != nil {
		return err
	}
	if _, err := instanceTypes(c.TypesFile); err != nil {
		return err
	}
	_, err := c.openCertificates(slog.Default())
	return err
}

// checkRemote checks the settings of remoteFlags.
func (c *Config) checkRemote() (err error) {
	if c.proxies, err = parseNetworks(c.TrustedProxy); err != nil {
		return c.named("trusted-proxy", err)
	}
	for _, path := range []*string{&c.TLSCert, &c.TLSKey, &c.TLSCA, &c.ACMECA} {
		if *path == "" {
			continue
		}
		if *path, err = filepath.Abs(*path); err != nil {
			return err
		}
	}
	if c.TLSKey != "" && c.TLSCert == "" {
		return c.named("tls-key", errors.New("requires tls-cert"))
	}
	if c.Listen == "" && (c.TLSCert != "" || len(c.ACMEName) > 0) {
		return c.named("listen", errors.New("must not be empty, because tls-cert and acme-name apply to the HTTPS listener"))
	}
	return cmp.Or(c.checkPublicURL(), c.checkACME())
}

// checkPublicURL also brings the URL into the form SCHEME://HOST[:PORT].
func (c *Config) checkPublicURL() error {
	if c.PublicURL == "" {
		return nil
	}
	u, err := url.Parse(c.PublicURL)
	ok := err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Hostname() != "" && u.User == nil &&
		strings.Trim(u.Path, "/")+u.RawQuery+u.Fragment == ""
	if ok {
		c.PublicURL = u.Scheme + "://" + strings.ToLower(u.Host)
	}
	return c.require(ok, "public-url", c.PublicURL, "a URL without a path, such as https://cloud.example.org")
}

var dottedName = regexp.MustCompile(`^[a-z0-9-]+(\.[a-z0-9-]+)+$`)

// checkACME also converts the names to the form that clients send.
func (c *Config) checkACME() error {
	if len(c.ACMEName) == 0 && !c.requestsCertificates() {
		return nil
	}
	for i, given := range c.ACMEName {
		name, err := idna.Lookup.ToASCII(strings.TrimSuffix(given, "."))
		ok := err == nil && dottedName.MatchString(name) && net.ParseIP(name) == nil
		if err := c.require(ok, "acme-name", given, "a full DNS name such as cloud.example.org, not an address or a wildcard"); err != nil {
			return err
		}
		c.ACMEName[i] = name
	}
	u, err := url.Parse(c.ACMEDirectory)
	return cmp.Or(
		c.require(err == nil && u.Scheme == "https" && u.Host != "", "acme-directory", c.ACMEDirectory, "the https URL of your CA's ACME directory"),
		c.require(c.ACMEAcceptTerms, "acme-accept-terms", c.ACMEAcceptTerms, "true, which states that you agree to the CA's terms of service"),
	)
}
