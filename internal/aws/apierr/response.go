package apierr

import (
	"cmp"
	"encoding/json"
	"encoding/xml"
	"strings"
)

// FromResponse reads an error response of EC2 or of the Query or JSON protocol, for Mica's own clients. It returns nil if the
// body has another form. It drops the part of a refusal that only DecodeAuthorizationMessage can read.
func FromResponse(status int, body []byte) *Error {
	type detail struct {
		Code    string `json:"__type"`
		Message string
	}
	var e detail
	var wrapped struct {
		EC2   detail `xml:"Errors>Error"`
		Query detail `xml:"Error"`
	}
	if xml.Unmarshal(body, &wrapped) == nil {
		e = cmp.Or(wrapped.EC2, wrapped.Query)
	} else if json.Unmarshal(body, &e) != nil {
		return nil
	}

	if e.Code == "" {
		return nil
	}
	message, _, _ := strings.Cut(e.Message, " Encoded authorization failure message:")
	return &Error{Code: e.Code, Message: message, Status: status}
}
