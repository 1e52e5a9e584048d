package document

import (
	"fmt"
	"net/http"
	"time"
)

// Headed is a response with members that are sent as headers.
type Headed interface {
	EachHeader(set func(name, value string))
}

// Payloaded is a response with one member that is the raw body.
type Payloaded interface{ Payload() []byte }

// HeaderValue formats a scalar as a header value.
func HeaderValue(v any) string {
	if t, ok := v.(time.Time); ok {
		return t.UTC().Format(http.TimeFormat)
	}
	return fmt.Sprint(v)
}
