package auth

import (
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base64"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/aws/apierr"
)

func TestHeaderOfVersion2(t *testing.T) {
	const (
		now      = "Wed, 04 Mar 2026 12:00:00 GMT"
		get      = "GET\n\n\n" + now + "\n"
		mismatch = "SignatureDoesNotMatch"
	)
	for reason, c := range map[string]struct{ signed, sent, header, code string }{
		"object":                {get + "/b/a%20b", "GET /b/a%20b", "", ""},
		"listing":               {get + "/b/", "GET /b?list-type=2&prefix=a%26b", "", ""},
		"subresources":          {get + "/b/k?acl&versionId=1", "GET /b/k?versionId=1&acl", "", ""},
		"s3cmd's date":          {"GET\n\n\n\nx-amz-date:Wed, 04 Mar 2026 12:01:00 +0000\n/b/k", "GET /b/k", "x-amz-date: Wed, 04 Mar 2026 12:01:00 +0000", ""},
		"old":                   {"GET\n\n\nWed, 04 Mar 2026 11:00:00 GMT\n/b/k", "GET /b/k", "Date: Wed, 04 Mar 2026 11:00:00 GMT", "RequestExpired"},
		"expiry of a URL":       {"GET\n\n\n1999999999\n/b/k", "GET /b/k", "Date: 1999999999", "AccessDenied"},
		"another method":        {get + "/b/k", "DELETE /b/k", "", mismatch},
		"added subresource":     {get + "/b/k", "GET /b/k?retention", "", mismatch},
		"added header":          {get + "/b/k", "GET /b/k", "x-amz-copy-source: b/secret", mismatch},
		"header in the query":   {get + "x-amz-acl:private\n/b/k", "GET /b/k?x-amz-acl=private", "", mismatch},
		"merged names":          {get + "/b/k?acl&versionId=1", "GET /b/k?acl%26versionId=1", "", "InvalidArgument"},
		"merged into a value":   {get + "/b/k?response-expires=0&versionId=1", "GET /b/k?response-expires=0%26versionId=1", "", "InvalidArgument"},
		"chunks of version 4":   {"", "PUT /b/k", "x-amz-content-sha256: STREAMING-AWS4-HMAC-SHA256-PAYLOAD", "InvalidArgument"},
		"body with another MD5": {"PUT\nAAAA\n\n" + now + "\n/b/?policy", "PUT /b?policy", "Content-MD5: AAAA", "BadDigest"},
	} {
		method, target, _ := strings.Cut(c.sent, " ")
		r, h := httptest.NewRequest(method, target, nil), hmac.New(sha1.New, []byte(signer.Secret))
		h.Write([]byte(c.signed))
		r.Header.Set("Authorization", "AWS "+signer.AccessKey+":"+base64.StdEncoding.EncodeToString(h.Sum(nil)))
		r.Header.Set("Date", now)
		if name, value, ok := strings.Cut(c.header, ": "); ok {
			r.Header.Set(name, value)
		}

		_, signature, err := verifier().VerifyS3(r, "")
		if err == nil {
			err = signature.CheckBody(nil)
		}
		if (c.code == "" && err != nil) || (c.code != "" && !apierr.Is(err, c.code)) {
			t.Errorf("%s: got %v, want %q", reason, err, c.code)
		}
	}
}
