package engine

import (
	"crypto/hmac"
	"crypto/sha256"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The keys and signatures are those of the two examples of chunked uploads in the S3 API reference.
func TestSignedChunks(t *testing.T) {
	key := []byte("AWS4wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY")
	for _, step := range []string{"20130524", "us-east-1", "s3", "aws4_request"} {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(step))
		key = mac.Sum(nil)
	}
	chunks := func(first, second, last string) string {
		return "10000;chunk-signature=" + first + "\r\n" + strings.Repeat("a", 65536) + "\r\n400;chunk-signature=" + second + "\r\n" +
			strings.Repeat("a", 1024) + "\r\n0;chunk-signature=" + last + "\r\n"
	}

	for _, example := range []struct{ form, trailer, seed, body string }{
		{"STREAMING-AWS4-HMAC-SHA256-PAYLOAD", "", "4f232c4386841ef735655705268965c44a0e4690baa4adea153f7db9fa80a0a9", chunks(
			"ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648", "0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497",
			"b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9") + "\r\n"},
		{"STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER", "x-amz-checksum-crc32c", "106e2a8a18243abcf37539882f36619c00e2dfc72633413f02d3b74544bfeb8e", chunks(
			"b474d8862b1487a5145d686f57f013e54db672cee1c953b3010fb58501ef5aa2", "1c1344b170168f8e65b41376b44b20fe354e373826ccbbe2c1d40a8cae51e5c7",
			"2ca2aba2005185cf7159c6277faf83795951dd77a3a99e6e65d5c9f85863f992") +
			"x-amz-checksum-crc32c:sOO8/Q==\r\nx-amz-trailer-signature:d81f82fc3505edab99d459891051a732e8730629a2e4a59689829ca17fe2e435\r\n\r\n"},
	} {
		check := func(what, body, wantCode string) {
			p, err := newPayload(objects.Request{
				Ticket: objects.Ticket{Chunks: &objects.ChunkSigning{Key: key, Seed: example.seed, Region: "us-east-1", Time: time.Date(2013, 5, 24, 0, 0, 0, 0, time.UTC)}},
				Header: http.Header{"X-Amz-Content-Sha256": {example.form}, "X-Amz-Decoded-Content-Length": {"66560"}, "X-Amz-Trailer": {example.trailer}},
				Body:   strings.NewReader(body),
			})
			var data []byte
			if err == nil {
				data, err = io.ReadAll(p)
			}
			if accepted := wantCode == ""; accepted != (len(data) == 66560) || (accepted && err != nil) || (!accepted && !apierr.Is(err, wantCode)) {
				t.Errorf("%s, %s: %d bytes, %v", example.form, what, len(data), err)
			}
		}
		check("as signed", example.body, "")
		check("changed data", strings.Replace(example.body, "a\r\n0;", "b\r\n0;", 1), "SignatureDoesNotMatch")
		check("no last chunk", example.body[:strings.LastIndex(example.body, "0;chunk")], "IncompleteBody")
		check("a wrong length", strings.Replace(example.body, "\n400;", "\n3ff;", 1), "InvalidRequest")
		if example.trailer != "" {
			check("a changed trailer", strings.Replace(example.body, "sOO8", "AAAA", 1), "SignatureDoesNotMatch")
		}
	}
}
