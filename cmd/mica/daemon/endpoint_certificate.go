package daemon

import (
	"crypto/tls"
	"slices"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/guest/stacksignal"
)

// guestCertificate selects the certificate for a guest's connection. Only connections through an interface endpoint get
// the certificate with names under amazonaws.com. The exception is the name of CloudFormation, for its helper scripts.
func (s *serverProcess) guestCertificate(usual *pki.Source) func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	var names []string
	for _, service := range s.services.EndpointServices() {
		for _, region := range s.cfg.Regions {
			if service.Interface {
				names = append(names, service.PrivateDNSName(region.Name), "*."+service.BaseDNSName(region.Name))
			}
		}
	}
	var stackNames []string
	for _, region := range s.cfg.Regions {
		stackNames = append(stackNames, stacksignal.Host(region.Name))
	}

	endpoints, stacks := s.ca.InMemory(names...), s.ca.InMemory(stackNames...)
	return func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		if server.ThroughEndpoint(hello.Conn.RemoteAddr().String()) {
			return endpoints.GetCertificate(hello)
		}
		if slices.Contains(stackNames, hello.ServerName) {
			return stacks.GetCertificate(hello)
		}
		return usual.GetCertificate(hello)
	}
}
