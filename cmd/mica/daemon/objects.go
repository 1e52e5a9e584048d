package daemon

import (
	"fmt"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/ceph"
)

// openObjects prepares the way to S3 objects. Each engine's process starts with its first request.
func (s *serverProcess) openObjects() error {
	all, err := s.cfg.BucketLocations()
	if err != nil {
		return err
	}
	run, err := filepath.Abs(s.cfg.RunDir)
	if err != nil {
		return err
	}
	engine := func(at objects.Location, socket string) *objects.Process {
		return objects.NewProcess(at, filepath.Join(run, socket), []string{"objects"}, s.log)
	}

	s.objects = &objects.Router{Location: all[0], Local: engine(all[0], "s3.sock"), Preferred: s.cfg.Buckets != "", Witness: s.cfg.Witness}
	for n, at := range all[1:] {
		s.objects.Others = append(s.objects.Others, engine(at, fmt.Sprintf("s3-%d.sock", n+1)))
	}
	s.objects.Ceph = &objects.CephStore{Gateways: s.cephGateways(), Socket: filepath.Join(run, "s3-ceph.sock"), Args: []string{"objects"}, Log: s.log}
	if s.cluster != nil {
		s.objects.Servers, s.objects.Self = s.cluster.Transports, s.cluster.ID()
		s.cluster.HandleServers(objects.PeerPath, s.objects.ServePeer)
	}
	return nil
}

// cephGateways implements objects.CephStore.Gateways. It derives their certificate only when the layout has changed.
func (s *serverProcess) cephGateways() func() *ceph.Gateways {
	var last ceph.Gateways
	var generation int64
	return func() *ceph.Gateways {
		l, err := cephcluster.Layout(s.node.Stale())
		if err == nil && l.Buckets && (l.Generation != generation || l.Storage() != last.Store) {
			last, _, err = l.Gateways()
		}
		if err != nil || !l.Buckets {
			return nil
		}
		generation = l.Generation
		return new(last)
	}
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
