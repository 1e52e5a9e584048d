package daemon

import (
	"github.com/micacloud/mica/controlplane/services/acm"
)

// requestsCertificates reports whether accounts can request certificates from the operator's CA. Without the DNS listener no
// order can succeed, and the orders would only use up the limits of the CA that issues the API's own certificate.
func (c *Config) requestsCertificates() bool {
	return c.ACMEDirectory != "" && c.ACMEAcceptTerms && c.ListenDNS != ""
}

// acmConfig returns the CA for ACM's RequestCertificate. It is the one that the API's own certificate may come from.
func (c *Config) acmConfig() (acm.Config, error) {
	if !c.requestsCertificates() {
		return acm.Config{}, nil
	}
	transport, err := c.acmeTransport()
	return acm.Config{Directory: c.ACMEDirectory, Email: c.ACMEEmail, Transport: transport}, err
}
