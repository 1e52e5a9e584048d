package profile

import (
	"cmp"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/net/redirect"
)

func clientWith(config *tls.Config) *http.Client {
	t := http.DefaultTransport.(*http.Transport).Clone()
	t.TLSClientConfig = config
	return &http.Client{Transport: t, CheckRedirect: redirect.KeepHTTPS, Timeout: 30 * time.Second}
}

// trust returns a client that has verified the endpoint's certificate, and the CA in PEM unless the system knows it.
func (o *loginOptions) trust(cmd *cobra.Command, p cli.Profile) (web *http.Client, ca []byte, err error) {
	address := p.Endpoint + operator.RemotePrefix + operator.PathCA
	try := func(ca []byte) error {
		config := new(tls.Config)
		if ca != nil {
			config.RootCAs = x509.NewCertPool()
			config.RootCAs.AppendCertsFromPEM(ca) // without any certificate, the verification fails
		}
		web = clientWith(config)
		_, err := fetch(cmd.Context(), web, http.MethodGet, address, nil)
		if _, refused := errors.AsType[*operator.Error](err); refused {
			return fmt.Errorf("%s is not the web console of a Mica that has `mica login`: %w", p.Endpoint, err)
		}
		return err
	}

	if file := cmp.Or(o.caFile, p.CABundle); file != "" {
		if ca, err = os.ReadFile(file); err != nil && o.caFile != "" {
			return nil, nil, err
		}
	}
	err = try(ca)
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); !untrusted || o.caFile != "" {
		return web, ca, err
	}
	if ca != nil && try(nil) == nil { // the cloud has since got a public certificate
		return web, nil, nil
	}

	// Nothing of this response is trusted until the user has accepted its fingerprint.
	offered, _ := fetch(cmd.Context(), clientWith(&tls.Config{InsecureSkipVerify: true}), http.MethodGet, address, nil)
	for block, rest := pem.Decode(offered); block != nil; block, rest = pem.Decode(rest) {
		if one := pem.EncodeToMemory(block); try(one) == nil {
			return web, one, o.accept(cmd, p.Endpoint, block.Bytes, ca != nil)
		}
	}
	return nil, nil, fmt.Errorf("%w; use a name that the certificate has, or name its CA with --ca-file", err)
}

// accept returns nil if the user trusts a CA.
func (o *loginOptions) accept(cmd *cobra.Command, endpoint string, certificate []byte, replaces bool) error {
	sum := sha256.Sum256(certificate)
	fingerprint := strings.ReplaceAll(fmt.Sprintf("% X", sum), " ", ":")
	if o.fingerprint != "" {
		given := o.fingerprint[strings.LastIndex(o.fingerprint, "=")+1:] // as openssl prints it
		if !strings.EqualFold(strings.NewReplacer(":", "", " ", "").Replace(given), fmt.Sprintf("%x", sum)) {
			return fmt.Errorf("the CA of %s has another fingerprint, %s; do not sign in before the operator has explained that", endpoint, fingerprint)
		}
		return nil
	}

	if replaces {
		cmd.PrintErrln("WARNING: the cloud's CA is not the one that this profile trusted before.")
	}
	cmd.PrintErrf("%s has a certificate from its own CA. Compare this SHA-256 fingerprint with the operator's:\n\n    %s\n\n", endpoint, fingerprint)
	if !cli.OnTerminal() {
		return errors.New("the CA is not trusted; if the fingerprint is right, pass it with --fingerprint")
	}
	return cli.AskToProceed(cmd, "Trust this CA for the profile?")
}
