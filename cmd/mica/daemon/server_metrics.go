package daemon

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"syscall"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/monitor/gauge"
)

// exportMetrics adds the gauges that need the whole server, and serves listen-metrics until ctx ends. Unlike the API's ports,
// that port also answers if the server has started without a quorum.
func (s *serverProcess) exportMetrics(ctx context.Context) error {
	s.metrics.MustRegister(adminapi.Gauges(s.node.Stale, s.cfg.Now), gauge.Collector(s.serverGauges), gauge.Collector(s.certificateGauges))
	if s.cfg.ListenMetrics == "" {
		return nil
	}

	// Servers of earlier releases ignored the setting. In a file that an agent shares, it remains the agent's.
	if servers, _ := hostOf(s.cfg); len(servers) > 0 && s.cfg.Origin("listen-metrics") != "" {
		s.log.Warn("listen-metrics applies to this machine's agent; give the server its own port with the flag --listen-metrics")
		return nil
	}

	stop, err := serveMetrics(s.cfg.ListenMetrics, s.metrics)
	if err != nil {
		return err
	}
	s.fronts.wg.Go(func() {
		<-ctx.Done()
		stop()
	})
	return nil
}

func (s *serverProcess) serverGauges(set gauge.Set) {
	set("server_ready", "1 if this server knows a leader and has caught up with it.", gauge.Bool(s.ready() == nil))
	var fs syscall.Statfs_t
	if syscall.Statfs(s.cfg.RaftDir(), &fs) == nil {
		set("server_disk_bytes", "Size of the file system with this server's log.", float64(fs.Blocks)*float64(fs.Bsize))
		set("server_disk_free_bytes", "Free space on the file system with this server's log.", float64(fs.Bavail)*float64(fs.Bsize))
	}
}

// certificateGauges leaves out the certificates that Mica's CA renews.
func (s *serverProcess) certificateGauges(set gauge.Set) {
	all := map[string]*x509.Certificate{}
	if block, _ := pem.Decode(s.ca.PEM()); block != nil {
		if ca, err := x509.ParseCertificate(block.Bytes); err == nil {
			all["ca"] = ca
		}
	}
	if s.certs.files != nil {
		cert, _ := s.certs.files.current() // after an error, the previous certificate stays in use
		all["tls-cert"] = cert.Leaf
	}
	for _, name := range s.certs.acmeNames {
		all[name] = new(x509.Certificate)
		if cert, err := s.certs.acme.current(name); err == nil {
			all[name] = cert.Leaf
		}
	}

	for name, c := range all {
		set("certificate_expiry_timestamp_seconds", "When the certificate expires; 0 if it has not been issued.", gauge.Time(c.NotAfter), "certificate", name)
		set("certificate_lifetime_seconds", "The certificate's whole period of validity.", c.NotAfter.Sub(c.NotBefore).Seconds(), "certificate", name)
	}
}
