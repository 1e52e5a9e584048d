package daemon

import (
	"cmp"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/objects"
)

// bucketLocation returns where this server keeps S3 objects.
func (c *Config) bucketLocation() (objects.Location, error) {
	usual, err := filepath.Abs(filepath.Join(c.DataDir, "buckets"))
	if err != nil {
		return objects.Location{}, err
	}
	return objects.ParseLocation(cmp.Or(c.Buckets, usual))
}

// openObjects prepares the way to S3 objects. The engine's process starts with the first request.
func (s *serverProcess) openObjects() error {
	at, err := s.cfg.bucketLocation()
	if err != nil {
		return err
	}
	socket, err := filepath.Abs(filepath.Join(s.cfg.RunDir, "s3.sock"))
	if err != nil {
		return err
	}
	s.objects = &objects.Router{Location: at, Local: objects.NewProcess(at, socket, []string{"objects"}, s.log)}
	if s.cluster != nil {
		s.objects.Servers = s.cluster.Transports
		s.cluster.HandleServers(objects.PeerPath, s.objects.ServePeer)
	}
	return nil
}

// bucketDomains returns the API's DNS names. Each bucket has a host name below each of them.
func (s *serverProcess) bucketDomains() (domains []string) {
	for _, name := range slices.Concat(s.certNames(), s.cfg.ACMEName, []string{s.publicName()}) {
		if _, err := netip.ParseAddr(name); err != nil && name != "" {
			domains = append(domains, strings.ToLower(strings.TrimPrefix(name, "*.")))
		}
	}
	slices.Sort(domains)
	return slices.Compact(domains)
}

// bucketCertNames returns the wildcards for the buckets' host names.
func (s *serverProcess) bucketCertNames() (names []string) {
	for _, domain := range s.bucketDomains() {
		names = append(names, "*."+domain, "*.s3."+domain)
	}
	return names
}
