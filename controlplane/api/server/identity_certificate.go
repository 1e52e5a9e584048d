package server

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/guestidentity"
)

// identityCertificates is followed by REGION.pem. The path is not S3's, because no bucket's name begins with a dot.
const identityCertificates = "/.well-known/instance-identity/"

// serveIdentityCertificate gives anyone the certificate that verifies a region's instance identity documents.
func (s *Server) serveIdentityCertificate(w http.ResponseWriter, r *http.Request) {
	region, ok := strings.CutSuffix(r.PathValue("file"), ".pem")
	if !ok || !slices.Contains(s.cfg.Regions, region) {
		http.Error(w, "unknown region; expected REGION.pem with one of: "+strings.Join(s.cfg.Regions, ", "), http.StatusNotFound)
		return
	}

	certificate := guestidentity.CertificatePEM(s.db.Stale(), region)
	if certificate == nil {
		http.Error(w, "the region has no certificate yet: it needs a host with real guests, and any upgrade must be finished", http.StatusNotFound)
		return
	}

	w.Header().Set("Content-Type", "application/x-pem-file")
	_, _ = w.Write(certificate) // the client may have gone
}
