package acm

import (
	"cmp"
	"crypto/x509"
	"encoding/pem"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	certificateExpiring = problem.Define(problem.Kind{
		Name: "certificate-expiring", Severity: problem.Warning, Needs: "acm:ListCertificates",
		Title: "The certificate of {name} expires soon", Page: "/certificates",
		Many:   "certificates expire soon",
		Remedy: problem.Remedy{Label: "Show certificates", Command: "aws acm describe-certificate --certificate-arn {id}"},
	})
	certificateExpired = problem.Define(problem.Kind{
		Name: "certificate-expiring", Severity: problem.Critical, Needs: "acm:ListCertificates",
		Title: "The certificate of {name} has expired", Page: "/certificates",
		Many:   "certificates have expired or expire soon",
		Remedy: problem.Remedy{Label: "Show certificates", Command: "aws acm describe-certificate --certificate-arn {id}"},
	})
	requestFailed = problem.Define(problem.Kind{
		Name: "certificate-request-failed", Severity: problem.Warning, Needs: "acm:ListCertificates",
		Title: "The certificate of {name} was not issued", Page: "/certificates",
		Many:   "certificates were not issued",
		Remedy: problem.Remedy{Label: "Show certificates", Command: "aws acm describe-certificate --certificate-arn {id}"},
	})
)

// importedNotice is how long before its expiry an imported certificate is a problem.
const importedNotice = 30 * 24 * time.Hour

func problems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for c := range store.CertificatesByOwner.Prefix(v, scope.Account) {
		request := store.CertificateRequests.Get(v, c.ID)
		if request != nil && request.Ended != "" && problem.Recent(v, request.Updated) {
			out = append(out, requestFailed.Of(c.Owned, c.ID, request.Names[0], Explain(v, request)).From(request.Updated))
		}

		block, _ := pem.Decode([]byte(c.Leaf))
		if block == nil {
			continue
		}
		leaf, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			continue
		}

		// A requested certificate is renewed when a third of its life is left.
		notice, advice := importedNotice, "Import a new certificate with the same ARN."
		if request != nil {
			notice, advice = leaf.NotAfter.Sub(leaf.NotBefore)/4, "It was not renewed. "+Explain(v, request)
		}
		left := leaf.NotAfter.Sub(v.Now())
		if left > notice {
			continue
		}

		kind := certificateExpiring
		if left < 0 {
			kind = certificateExpired
		}
		name := cmp.Or(leaf.Subject.CommonName, strings.Join(leaf.DNSNames, ", "))
		p := kind.Of(c.Owned, c.ID, name, "Its last day is "+leaf.NotAfter.UTC().Format(time.DateOnly)+". "+advice)
		if len(users(v, c.ID)) == 0 {
			p.Severity = problem.Warning // nothing is down
		}
		out = append(out, p)
	}
	return out
}
