package eventbus

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"os"
	"regexp"
	"strconv"

	gomail "github.com/wneessen/go-mail"
)

// tlsMode is how the connection to a mail server is protected. It is the option tls of the server's URL.
type tlsMode string

const (
	// tlsVerify requires TLS and a valid certificate.
	tlsVerify tlsMode = "verify"
	// tlsUnverified requires TLS and accepts any certificate.
	tlsUnverified tlsMode = "unverified"
	// tlsNone never uses TLS.
	tlsNone tlsMode = "none"
	// tlsOpportunistic uses STARTTLS with any certificate if the server offers it (RFC 7435). A verification would add
	// nothing, because an attacker could remove the offer. It is the default only if there is no password to protect.
	tlsOpportunistic tlsMode = ""
	// tlsLocal verifies the certificate if the server offers STARTTLS, and otherwise goes on without TLS. It is the
	// default with a password for a server on this machine.
	tlsLocal tlsMode = "local"
)

// mailServer is the parsed URL of a mail server.
type mailServer struct {
	host        string
	port        int
	implicitTLS bool // smtps: the connection begins with TLS
	tls         tlsMode
	roots       *x509.CertPool // nil for the system's CAs
	login       *login         // nil without a password
	helo        string         // empty for the default
}

var heloPattern = regexp.MustCompile(`^([A-Za-z0-9][A-Za-z0-9.-]*|\[[A-Za-z0-9.:]+\])$`)

// parseMailServer parses a mail server's URL. Its errors do not quote the URL, which may contain a password.
func parseMailServer(text string) (*mailServer, error) {
	u, err := url.Parse(text)
	if err != nil || (u.Scheme != "smtp" && u.Scheme != "smtps") || u.Hostname() == "" {
		return nil, errors.New("must be smtp://[USER:PASSWORD@]HOST[:PORT] or smtps://..., with special characters in the password percent-encoded (%40 for @)")
	}
	s := &mailServer{host: u.Hostname(), port: gomail.DefaultPort, implicitTLS: u.Scheme == "smtps"}
	if s.implicitTLS {
		s.port = gomail.DefaultPortSSL
	}
	if u.Port() != "" {
		if s.port, err = strconv.Atoi(u.Port()); err != nil || s.port < 1 || s.port > 65535 {
			return nil, errors.New("the port must be from 1 to 65535")
		}
	}
	if password, ok := u.User.Password(); ok {
		s.login = &login{u.User.Username(), password}
	}
	if err := s.parseOptions(u.RawQuery); err != nil {
		return nil, err
	}
	local := s.host == "localhost" || s.host == "127.0.0.1" || s.host == "::1"
	if s.tls == tlsOpportunistic && s.login != nil && local && !s.implicitTLS && s.roots == nil {
		s.tls = tlsLocal
	} else if s.tls == tlsOpportunistic && (s.login != nil || s.implicitTLS || s.roots != nil) {
		s.tls = tlsVerify
	}
	switch {
	case s.tls == tlsNone && s.implicitTLS:
		return nil, errors.New("smtps:// always uses TLS; use smtp:// with tls=none")
	case s.tls != tlsVerify && s.roots != nil:
		return nil, fmt.Errorf("the option ca has no effect with tls=%s; remove one of them", s.tls)
	}
	return s, nil
}

func (s *mailServer) parseOptions(query string) error {
	errUnknown := errors.New("the options after ? must be tls, ca or helo, each at most once and separated by &")
	options, err := url.ParseQuery(query)
	if err != nil {
		return errUnknown
	}
	for name, values := range options {
		value := values[0]
		switch {
		case len(values) > 1:
			return errUnknown
		case name == "tls":
			if s.tls = tlsMode(value); s.tls != tlsVerify && s.tls != tlsUnverified && s.tls != tlsNone {
				return errors.New("the option tls must be verify, unverified or none")
			}
		case name == "ca":
			pem, err := os.ReadFile(value)
			if err != nil {
				return fmt.Errorf("the option ca: %w", err)
			}
			if s.roots = x509.NewCertPool(); !s.roots.AppendCertsFromPEM(pem) {
				return fmt.Errorf("the option ca: %s contains no PEM certificate", value)
			}
		case name == "helo":
			s.helo = value
			if !heloPattern.MatchString(value) {
				return errors.New("the option helo must be a host name such as mica.example.org")
			}
		default:
			return errUnknown
		}
	}
	return nil
}

func (s *mailServer) tlsConfig() *tls.Config {
	return &tls.Config{ServerName: s.host, RootCAs: s.roots, InsecureSkipVerify: s.tls != tlsVerify && s.tls != tlsLocal}
}
