package auth

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

// The lines are a query string and an Authorization header.
func FuzzClaim(f *testing.F) {
	const credential = "Credential=AK/20260101/r/ec2/aws4_request"
	signature := "Signature=" + strings.Repeat("0", 64)
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		query, header, signed := strings.Cut(text, "\n")
		r := &http.Request{Method: http.MethodGet, URL: &url.URL{RawQuery: query}, Header: http.Header{"X-Amz-Date": {"20260101T000000Z"}}}
		if signed {
			r.Header.Set("Authorization", header)
		}
		_, _ = parseClaim(r)
		_, _ = stringsToSignV2(r, "", !signed, "")
	}, "a=%20\n"+algorithm+" "+credential+", SignedHeaders=host;x-amz-date, "+signature,
		"X-Amz-Algorithm="+algorithm+"&X-Amz-"+credential+"&X-Amz-Date=20260101T000000Z&X-Amz-Expires=60&X-Amz-SignedHeaders=host&X-Amz-"+signature)
}
