package permissions

import (
	"crypto/elliptic"
	"crypto/x509"

	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func init() {
	fixtures["acm"] = func(w *world) {
		certificate, key := servicetest.Certificate(w.t, elliptic.P256(), x509.Certificate{})
		out := do[acm.ImportCertificateResponse](w, "acm:ImportCertificate",
			&acm.ImportCertificateRequest{Certificate: certificate, PrivateKey: key, Tags: []*acm.Tag{{Key: new("team"), Value: new("a")}}})
		w.set(map[string]string{"CertificateArn": *out.CertificateArn})
	}
}
