package settings

import (
	"cmp"
	"errors"
	"net"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"

	"golang.org/x/net/idna"
)

// checkRemote checks the settings of remoteFlags.
func (c *Config) checkRemote() (err error) {
	if c.Proxies, err = parseNetworks(c.TrustedProxy); err != nil {
		return c.Named("trusted-proxy", err)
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
		return c.Named("tls-key", errors.New("requires tls-cert"))
	}
	if c.Listen == "" && (c.TLSCert != "" || len(c.ACMEName) > 0) {
		return c.Named("listen", errors.New("must not be empty, because tls-cert and acme-name apply to the HTTPS listener"))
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
	if len(c.ACMEName) == 0 && !c.RequestsCertificates() {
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

// RequestsCertificates reports whether accounts can request certificates from the operator's CA. Without the DNS listener no
// order can succeed, and the orders would only use up the limits of the CA that issues the API's own certificate.
func (c *Server) RequestsCertificates() bool {
	return c.ACMEDirectory != "" && c.ACMEAcceptTerms && c.ListenDNS != ""
}
