package imds

import (
	"context"
	"net/http"
)

// caCertPath is the metadata path from which a guest gets the CA certificates of the cloud's API. EC2 has no such path,
// because its API has a publicly trusted certificate.
const caCertPath = "mica/ca.pem"

// getCACert serves the CA certificates with which a guest verifies the API's certificate.
func (v *vpcServer) getCACert(w http.ResponseWriter, r *http.Request, instance string) {
	ctx, cancel := context.WithTimeout(r.Context(), controlPlaneTimeout)
	defer cancel()
	pem, err := v.cfg.CACertificates(ctx)
	if err != nil {
		v.cfg.Log.Warn("cannot serve the CA certificate to a guest", "instance_id", instance, "err", err)
		fail(w, http.StatusServiceUnavailable)
		return
	}
	send(w, r, plainText, pem)
}
