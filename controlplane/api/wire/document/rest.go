package document

import (
	"fmt"
	"net/http"
	"time"
)

// Headed is an answer of which some members are headers.
type Headed interface {
	EachHeader(set func(name, value string))
}

// Payloaded is an answer of which one member is the body, as it is.
type Payloaded interface{ Payload() []byte }

// HeaderValue writes a scalar as a header has it.
func HeaderValue(v any) string {
	if t, ok := v.(time.Time); ok {
		return t.UTC().Format(http.TimeFormat)
	}
	return fmt.Sprint(v)
}
