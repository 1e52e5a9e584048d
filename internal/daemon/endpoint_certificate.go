package daemon

import (
	"crypto/tls"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// guestCertificate selects the certificate for a guest's connection. Only connections through an interface endpoint get
// the certificate with names under amazonaws.com.
func (s *serverProcess) guestCertificate(usual *pki.Source) func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	var names []string
	for _, service := range model.EndpointServices {
		for _, region := range s.cfg.regions {
			if service.Interface {
				names = append(names, service.PrivateDNSName(region.Name), "*."+service.BaseDNSName(region.Name))
			}
		}
	}
	endpoints := s.ca.InMemory(names...)
	return func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		if server.ThroughEndpoint(hello.Conn.RemoteAddr().String()) {
			return endpoints.GetCertificate(hello)
		}
		return usual.GetCertificate(hello)
	}
}
