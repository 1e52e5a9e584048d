package protocol

import (
	"net/http"
	"strings"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Absent returns a descriptor for a service that Mica lacks, with which a refusal can be written in the client's protocol.
// The request shows the protocol, except that REST-XML and REST-JSON look the same.
func Absent(signs string, restXML bool, r *http.Request) *Service {
	p, kind := RESTJSON, r.Header.Get("Content-Type")
	switch {
	case restXML:
		p = RESTXML
	case r.Header.Get(smithyProtocol) != "":
		p = CBOR
	case r.Header.Get(target) != "" && strings.HasPrefix(kind, JSON10.ContentType()):
		p = JSON10
	case r.Header.Get(target) != "":
		p = JSON11
	case strings.HasPrefix(kind, "application/x-www-form-urlencoded"), r.URL.Query().Has("Action"):
		p = AWSQuery
	}
	return &Service{Name: "absent", Signs: signs, Protocols: []Protocol{p}}
}

// ErrAbsent is the refusal of a call for a service that Mica lacks. Its status is 400, because some clients retry a 501.
func ErrAbsent(signs string) error {
	return apierr.New("UnsupportedOperation", "This cloud does not support the service %s. Send its requests to another endpoint.", apierr.Clip(signs))
}
