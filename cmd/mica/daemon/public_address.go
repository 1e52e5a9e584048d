package daemon

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/hostagent/network/dns"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// serveRemoteAccess makes the operator's socket report the current endpoint and CA, and puts the proxy's headers into effect.
func (s *serverProcess) serveRemoteAccess() {
	currentAccess := adminapi.AccessHandler(s.bus, func(r *http.Request) adminapi.Access {
		access := s.operator.Access
		if r.URL.Query().Has("local") { // for commands on this machine, which should not depend on DNS or a proxy
			access.Endpoint, access.CABundle = s.localProfile()
		} else {
			access.Endpoint, access.CABundle = s.clientProfile()
		}
		return access
	})
	s.admin.Through(func(others http.Handler) http.Handler {
		mux := http.NewServeMux()
		mux.Handle("GET /v1/access", currentAccess)
		mux.Handle("/", others)
		return mux
	})
	if len(s.cfg.Proxies) > 0 {
		s.front.Through(trustedProxies(s.cfg.Proxies).wrap)
	}
}

// certNames are the names in the certificate that Mica's CA issues to this server.
func (s *serverProcess) certNames() []string {
	names := slices.Concat([]string{"localhost", "127.0.0.1", "::1", dns.API, s.cfg.LocalHost()}, s.cfg.ServerName)
	if host, err := os.Hostname(); err == nil {
		names = append(names, host)
	}
	if u, err := url.Parse(s.cfg.PublicURL); err == nil && u.Host != "" {
		names = append(names, u.Hostname())
	}
	if s.mainAddress != "" {
		names = append(names, s.mainAddress, s.clusterIP())
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// CertificateNames returns the names that a new cloud with these settings needs in its API's certificate.
func CertificateNames(c *settings.Config) []string {
	s := &serverProcess{cfg: c, mainAddress: detectedAddress(c), certs: new(ownerCertificates)}
	return append(s.certNames(), s.bucketCertNames()...)
}

// clusterIP returns the address of the cluster port, or else mainAddress.
func (s *serverProcess) clusterIP() string {
	if s.cluster == nil {
		return s.mainAddress
	}
	return settings.HostPart(s.cluster.Address())
}

// currentMainAddress is mainAddress while the machine has it. A server may start with both an old and a new address.
func (s *serverProcess) currentMainAddress() string {
	if ip, err := netip.ParseAddr(s.mainAddress); err == nil && !hasIP(ip) {
		return s.clusterIP()
	}
	return s.mainAddress
}

// detectedAddress returns the machine's main address if the API listens on all addresses, and otherwise "".
func detectedAddress(c *settings.Config) string {
	host, _ := c.ListenAddress()
	if main, ok := MainAddress(c); ok && settings.IsWildcard(host) {
		return main.Address.String()
	}
	return ""
}

// publicName returns the name that the owner has given to this server, or "".
func (s *serverProcess) publicName() string {
	names := slices.Clone(s.cfg.ServerName)
	if !settings.IsLoopback(s.cfg.Listen) {
		names = append(names, s.cfg.ACMEName...)
		if s.certs.files != nil {
			cert, _ := s.certs.files.current()
			names = append(names, slices.DeleteFunc(slices.Clone(cert.Leaf.DNSNames), func(n string) bool { return strings.Contains(n, "*") })...)
		}
	}
	// A name that the owner's certificate covers is preferred, because browsers accept it.
	for _, name := range names {
		if slices.Contains(s.cfg.ACMEName, name) || s.certs.forName(name) != nil {
			return name
		}
	}
	return cmp.Or(names...)
}

// endpoint is the URL that API clients use.
func (s *serverProcess) endpoint() string {
	return cmp.Or(s.cfg.PublicURL, s.cfg.URLFor(cmp.Or(s.publicName(), s.cfg.LocalHost())))
}

// hostPort is the endpoint without its scheme.
func (s *serverProcess) hostPort() string {
	_, hostPort, _ := strings.Cut(s.endpoint(), "://")
	return hostPort
}

// usesOwnCA reports whether clients of a URL get the certificate from Mica's CA. A trusted proxy has its own certificate.
func (s *serverProcess) usesOwnCA(address string) bool {
	u, err := url.Parse(address)
	return err == nil && u.Scheme == "https" && !s.isProxied(address) && s.certs.forName(u.Hostname()) == nil
}

func (s *serverProcess) isProxied(address string) bool {
	return address == s.cfg.PublicURL && (len(s.cfg.Proxies) > 0 || s.cfg.Listen == "")
}

func (s *serverProcess) consoleAddress() operator.ConsoleAddress {
	cfg := s.cfg
	out := operator.ConsoleAddress{URL: cmp.Or(cfg.PublicURL, s.apiURL())}
	if listen := cmp.Or(cfg.Listen, cfg.ListenHTTP); out.URL == "" && settings.IsLoopback(listen) {
		out.URL, out.Loopback = cfg.URLFor(cfg.LocalHost()), listen
	} else if out.URL == "" {
		out.URL = cfg.URLFor(cmp.Or(s.publicName(), s.currentMainAddress(), cfg.LocalHost()))
	}
	if s.usesOwnCA(out.URL) {
		out.CA = s.ca.File()
	}
	return out
}

// clientProfile returns an endpoint and the CA file that verifies it. An empty file name means the client's default CAs.
// If the owner's certificate cannot be verified, or is not issued yet, it returns the local endpoint, which has Mica's certificate.
func (s *serverProcess) clientProfile() (endpoint, caBundle string) {
	// Terraform puts the account in front of the host for S3 Control, which only works with a name.
	endpoint = cmp.Or(s.cfg.PublicURL, s.apiURL(), s.endpoint())
	if s.cfg.PublicURL == "" && endpoint == s.cfg.URLFor("127.0.0.1") && s.certs.forName("127.0.0.1") == nil {
		endpoint = s.cfg.URLFor("localhost")
	}

	u, err := url.Parse(endpoint)
	switch {
	case err != nil || u.Scheme == "http":
		return endpoint, ""
	case s.isProxied(endpoint):
		return endpoint, s.cfg.TLSCA
	}
	cert := s.certs.forName(u.Hostname())
	if cert == nil && !slices.Contains(s.cfg.ACMEName, u.Hostname()) {
		return endpoint, s.ca.File()
	}
	if cert != nil {
		if bundle, ok := s.bundleFor(cert); ok {
			return endpoint, bundle
		}
		s.log.Warn("the CA of your certificate is unknown, so client profiles use the local endpoint; name the CA's file in tls-ca")
	}
	return s.localProfile()
}

// localProfile is clientProfile for a client on this machine.
func (s *serverProcess) localProfile() (endpoint, caBundle string) {
	endpoint = s.cfg.URLFor(s.cfg.LocalHost())
	if s.cfg.Listen == "" {
		return endpoint, ""
	}
	if cert := s.certs.forName(s.cfg.LocalHost()); cert != nil { // the server listens on one address, which the owner's certificate lists
		caBundle, _ = s.bundleFor(cert)
		return endpoint, caBundle
	}
	return endpoint, s.ca.File()
}

// bundleFor finds the root of a certificate in tls-ca, in acme-ca, at the end of its chain, or among the system's CAs.
func (s *serverProcess) bundleFor(cert *tls.Certificate) (file string, ok bool) {
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), CurrentTime: cert.Leaf.NotAfter}
	if now := time.Now(); now.Before(cert.Leaf.NotAfter) {
		options.CurrentTime = now
	}
	for _, path := range []string{s.cfg.TLSCA, s.cfg.ACMECA} {
		if roots, err := readCertificates(path); err == nil {
			options.Roots.AppendCertsFromPEM(roots)
		}
	}
	for _, der := range cert.Certificate {
		if c, err := x509.ParseCertificate(der); err == nil && slices.Equal(c.RawIssuer, c.RawSubject) {
			options.Roots.AddCert(c)
		} else if err == nil {
			options.Intermediates.AddCert(c)
		}
	}
	chains, err := cert.Leaf.Verify(options)
	if err != nil {
		options.Roots = nil
		_, err = cert.Leaf.Verify(options)
		return "", err == nil
	}
	file = filepath.Join(s.cfg.PKIDir(), "public-ca.pem")
	root := chains[0][len(chains[0])-1]
	return file, atomicfile.Write(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Raw}), 0o644) == nil
}
