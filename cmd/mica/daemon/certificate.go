package daemon

import (
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strings"
	"time"

	"golang.org/x/crypto/acme"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/hostagent/network/dns"
)

// ownerCertificates are the API's certificates that do not come from Mica's CA.
type ownerCertificates struct {
	files     *certificateFiles // nil without tls-cert
	acme      *acmeCertificates // nil without acme-name
	acmeNames []string
}

// openCertificates reads the files that the settings name. It does not contact an ACME server.
func openCertificates(c *settings.Config, log *slog.Logger) (o *ownerCertificates, err error) {
	o = &ownerCertificates{acmeNames: c.ACMEName}
	if c.TLSCert != "" {
		if o.files, err = openCertificateFiles(c, log); err != nil {
			return nil, err
		}
	}
	if c.TLSCA != "" {
		if _, err := readCertificates(c.TLSCA); err != nil {
			return nil, c.Named("tls-ca", err)
		}
	}
	if len(c.ACMEName) > 0 {
		o.acme, err = newACME(c, log)
	}
	return o, err
}

// forName returns the owner's certificate for a host name or an address, or nil if Mica's own certificate applies.
// Local clients always get Mica's certificate, so that they keep working whatever the owner's certificate lists.
func (o *ownerCertificates) forName(name string) *tls.Certificate {
	name = strings.ToLower(strings.TrimSuffix(name, "."))
	if name == "localhost" || name == dns.API || net.ParseIP(name).IsLoopback() {
		return nil
	}
	if slices.Contains(o.acmeNames, name) {
		cert, _ := o.acme.current(name) // obtain has logged the reason
		return cert
	}
	if o.files != nil {
		if cert, _ := o.files.current(); cert.Leaf.VerifyHostname(name) == nil {
			return cert
		}
	}
	return nil
}

// listener serves TLS, and chooses the certificate by the name that the client asks for.
func (o *ownerCertificates) listener(l net.Listener, own func(*tls.ClientHelloInfo) (*tls.Certificate, error)) net.Listener {
	config := &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"h2", "http/1.1"}}
	if o.acme != nil {
		config.NextProtos = append(config.NextProtos, acme.ALPNProto)
	}
	config.GetCertificate = func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		if o.acme != nil && slices.Equal(hello.SupportedProtos, []string{acme.ALPNProto}) {
			return o.acme.manager.GetCertificate(hello)
		}
		name := hello.ServerName
		if name == "" { // clients send no name when they connect to an address
			name, _, _ = net.SplitHostPort(hello.Conn.LocalAddr().String())
		}
		if cert := o.forName(name); cert != nil {
			return cert, nil
		}
		return own(hello)
	}
	return tls.NewListener(l, config)
}

// checks reports on each of the owner's certificates.
func (o *ownerCertificates) checks(now time.Time) (out []doctor.Check) {
	if o.files != nil {
		const fix = "put a current certificate and its key into the files; Mica reloads them without a restart"
		cert, err := o.files.current()
		out = append(out, expiryCheck(o.files.certFile, cert, now, fix))
		if err != nil {
			detail := "the previous certificate is still in use: " + err.Error()
			out = append(out, doctor.Check{Name: "certificate", Status: doctor.Warn, Detail: detail, Fix: fix})
		}
	}
	for _, name := range o.acmeNames {
		fix := "make sure that this server reaches the ACME server, and that the CA reaches this server at " + name + ":443"
		if cert, err := o.acme.current(name); err != nil {
			out = append(out, doctor.Check{Name: "certificate", Status: doctor.Warn, Detail: name + ": " + err.Error(), Fix: fix})
		} else {
			out = append(out, expiryCheck(name, cert, now, fix))
		}
	}
	return out
}

// expiryCheck warns in the last three weeks, or in the last quarter of a shorter lifetime. ACME clients renew earlier than that.
func expiryCheck(what string, cert *tls.Certificate, now time.Time, fix string) doctor.Check {
	end := cert.Leaf.NotAfter
	check := doctor.Check{Name: "certificate", Status: doctor.Pass, Detail: fmt.Sprintf("%s is valid until %s", what, formatTime(end))}
	switch left := end.Sub(now); {
	case left < 0:
		check.Status, check.Detail, check.Fix = doctor.Fail, fmt.Sprintf("%s expired on %s", what, formatTime(end)), fix
	case left < min(21*24*time.Hour, end.Sub(cert.Leaf.NotBefore)/4):
		check.Status, check.Detail, check.Fix = doctor.Warn, fmt.Sprintf("%s expires soon, on %s", what, formatTime(end)), fix
	}
	return check
}

// CertificateChecks reports on the certificate files in the settings, for a machine whose server is not running.
func CertificateChecks(c *settings.Config) []doctor.Check {
	o, err := openCertificates(c, slog.Default())
	if err != nil {
		return []doctor.Check{{Name: "certificate", Status: doctor.Fail, Detail: err.Error()}}
	}
	o.acmeNames = nil // only a running server has these certificates
	return o.checks(time.Now())
}
