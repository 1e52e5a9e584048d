package daemon

import (
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/services/acm"
)

// acmConfig returns the CA for ACM's RequestCertificate. It is the one that the API's own certificate may come from.
func acmConfig(c *settings.Config) (acm.Config, error) {
	if !c.RequestsCertificates() {
		return acm.Config{}, nil
	}
	transport, err := acmeTransport(c)
	return acm.Config{Directory: c.ACMEDirectory, Email: c.ACMEEmail, Transport: transport}, err
}
