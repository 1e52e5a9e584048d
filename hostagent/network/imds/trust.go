package imds

import (
	"context"
	"net/http"
)

// trustAt is no path of EC2's, whose API has a certificate that everybody trusts.
const trustAt = "mica/ca.pem"

// getTrust gives a guest what it needs to check the API's certificate.
func (v *vpc) getTrust(w http.ResponseWriter, r *http.Request, instance string) {
	ctx, cancel := context.WithTimeout(r.Context(), askingRole)
	defer cancel()
	pem, err := v.cfg.Trust(ctx)
	if err != nil {
		v.cfg.Log.Warn("cannot serve the CA certificate to a guest", "instance_id", instance, "err", err)
		fail(w, http.StatusServiceUnavailable)
		return
	}
	send(w, r, plainText, pem)
}
