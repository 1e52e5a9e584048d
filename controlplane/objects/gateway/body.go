package gateway

import (
	"bytes"
	"crypto/md5"
	"encoding/base64"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/lazy"
)

const (
	// maxDocument has room for 10,000 parts with checksums, or 1,000 long keys.
	maxDocument = 4 << 20
	// maxElements has room for the same: a part has up to four.
	maxElements = 50_000
	// smallDocument is the limit for anonymous callers, and for a body of unknown length.
	smallDocument = 64 << 10
	// stallLimit is how long a client may send or read nothing. A transfer as a whole has no time limit.
	stallLimit = time.Minute
)

var (
	payloadForm = lazy.Regexp(`^([0-9a-f]{64}|UNSIGNED-PAYLOAD|STREAMING-UNSIGNED-PAYLOAD-TRAILER|STREAMING-AWS4-HMAC-SHA256-PAYLOAD(-TRAILER)?)$`)

	errIncomplete = apierr.New("IncompleteBody", "The request's body ended early, or nothing arrived for a minute.")
)

func (x *exchange) takeBody() error {
	if !payloadForm.MatchString(x.Signature.Payload) {
		return invalid("x-amz-content-sha256 must be a SHA-256 in hexadecimal, UNSIGNED-PAYLOAD or a streaming form of signature version 4.")
	}
	switch x.op.body {
	case streamedBody:
		return x.takeStream()
	case documentBody:
		return x.readDocument()
	}
	if x.op.copies && x.Request.ContentLength > 0 {
		return apierr.New("InvalidRequest", "A copy must not have a body.")
	}
	return nil
}

// takeStream checks the length of an upload. The engine checks its digests, and decodes its chunks.
func (x *exchange) takeStream() error {
	if file, ok := x.Request.Body.(*formFile); ok {
		return x.takeFile(file)
	}
	s, size := x.Signature, x.Request.ContentLength
	x.out.Header.Set("X-Amz-Content-Sha256", s.Payload)
	if strings.HasPrefix(s.Payload, "STREAMING-") {
		var err error
		if size, err = strconv.ParseInt(x.Request.Header.Get("X-Amz-Decoded-Content-Length"), 10, 64); err != nil {
			size = -1
		}
		x.out.Header.Set("X-Amz-Decoded-Content-Length", strconv.FormatInt(size, 10))
	}
	if strings.Contains(s.Payload, "HMAC") {
		x.out.Chunks = &objects.ChunkSigning{Key: s.Key, Seed: s.Seed, Region: s.Region, Time: s.Time}
	}
	if size < 0 {
		return apierr.WithStatus(http.StatusLengthRequired, "MissingContentLength", "You must provide the Content-Length HTTP header.")
	}
	if size > objects.MaxRequest {
		return apierr.New("EntityTooLarge", "One request can upload at most 5 GiB. Use a multipart upload.")
	}
	x.out.Body, x.out.Length = clientReader{x}, x.Request.ContentLength
	return nil
}

// readDocument reads an XML body, which is needed to authorize some requests. Only callers with a key get much memory.
func (x *exchange) readDocument() (err error) {
	limit := x.Request.ContentLength
	if limit < 0 {
		limit = smallDocument
	}
	if limit > maxDocument || (limit > smallDocument && x.Identity.IsNobody()) {
		return apierr.New("MaxMessageLengthExceeded", "The request's XML is too large.")
	}
	if x.document, err = x.ReadBody(limit); apierr.Is(err, "Unavailable") {
		return apierr.WithStatus(http.StatusServiceUnavailable, "SlowDown", "Too many large requests are in progress. Try again shortly.")
	} else if err != nil {
		return errIncomplete
	}
	sum := md5.Sum(x.document)
	if want := x.Request.Header.Get("Content-Md5"); want != "" && want != base64.StdEncoding.EncodeToString(sum[:]) {
		return apierr.New("BadDigest", "The Content-MD5 you specified did not match what we received.")
	}
	if bounded.CheckXML(x.document, maxElements) != nil { // the engine parses it too
		return apierr.New("MalformedXML", "The XML is malformed, or has more than %d elements.", maxElements)
	}
	x.out.Body, x.out.Length = bytes.NewReader(x.document), int64(len(x.document))
	return x.Signature.CheckBody(x.document)
}

// clientReader reads an upload. Each read replaces the server's deadline for the whole request.
type clientReader struct{ *exchange }

func (c clientReader) Read(p []byte) (int, error) {
	control := http.NewResponseController(c.w)
	_ = control.SetReadDeadline(time.Now().Add(stallLimit)) // a writer without deadlines needs no extension
	defer control.SetReadDeadline(time.Time{})
	return c.Request.Body.Read(p)
}

// clientWriter writes a download in the same way.
type clientWriter struct{ *exchange }

func (c clientWriter) Write(p []byte) (int, error) {
	c.extendWrite()
	return c.w.Write(p)
}

func (x *exchange) extendWrite() {
	_ = http.NewResponseController(x.w).SetWriteDeadline(time.Now().Add(stallLimit))
}

// liftDeadlines lets the engine take as long as it needs.
func (x *exchange) liftDeadlines() {
	_ = http.NewResponseController(x.w).SetWriteDeadline(time.Time{})
}
