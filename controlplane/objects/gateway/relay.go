package gateway

import (
	"bytes"
	"encoding/xml"
	"html"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const namespace = objects.Namespace

// maxDiscard is how much of a refused upload is read. Many clients read no response until they have sent the whole body.
const maxDiscard = 64 << 20

// keepAlive is how often a client hears from a slow operation. SDKs give up after a minute of silence.
var keepAlive = 20 * time.Second

// droppedHeaders describe the engine or the connection to it.
var droppedHeaders = []string{"Connection", "Date", "Server", "X-Amz-Id-2", "X-Amz-Request-Id", "Access-Control-Expose-Headers"}

// relay sends the request to the engine, and the engine's response to the client.
func (x *exchange) relay() error {
	x.liftDeadlines()
	body := &objects.SharedBody{From: x.out.Body}
	x.out.Body = body
	var resp *http.Response
	var err error
	send := func() { resp, err = x.bucket.Send(x.Call, x.out) }
	if x.op.slow {
		x.keepWaiting(send)
	} else {
		send()
	}
	if err == nil {
		defer resp.Body.Close()
	}
	if body.Detach() != nil || x.Call.Context.Err() != nil {
		return x.fail(errIncomplete)
	}
	if x.op.body == streamedBody && (err != nil || resp.StatusCode != http.StatusOK) {
		_, _ = io.CopyN(io.Discard, clientReader{x}, maxDiscard) // the response is the same either way
	}
	if err != nil {
		return x.fail(err)
	}
	return x.respond(resp)
}

func (x *exchange) respond(resp *http.Response) error {
	if resp.StatusCode == http.StatusNotFound && x.op.permission == "GetObject" {
		if err := x.mayLearnAbsence(x.bucket, x.out.Key); err != nil {
			return err
		}
	}
	if x.Request.Method == http.MethodHead || (x.Operation == "GetObject" && resp.StatusCode < http.StatusBadRequest) {
		x.sendObject(resp)
		return nil
	}
	document, err := io.ReadAll(resp.Body)
	if err != nil {
		return x.fail(objects.Unavailable(err))
	}
	if resp.StatusCode == http.StatusOK && x.listsKeys() && x.query.Has("encoding-type") {
		document = objects.EncodeKeys(x.Operation, document)
	}
	x.copyHeaders(resp)
	x.writeXML(resp.StatusCode, x.withPublicNames(document, resp))
	return nil
}

func (x *exchange) copyHeaders(resp *http.Response) {
	for name, values := range resp.Header {
		if strings.HasPrefix(name, "X-Amz-Meta-") {
			name = strings.ToLower(name) // botocore keeps the case in the keys of Metadata
		} else if name == "Etag" {
			name = "ETag"
		}
		if !slices.Contains(droppedHeaders, name) && !strings.HasPrefix(name, "Mica-") {
			x.w.Header()[name] = values
		}
	}
}

func (x *exchange) sendObject(resp *http.Response) {
	x.hideLock(resp.Header)
	x.copyHeaders(resp)
	// Objects have the web console's origin. Without the sandbox, a stored page could act as the user who opens it.
	x.w.Header().Set("Content-Security-Policy", "sandbox")
	x.w.Header().Set("X-Content-Type-Options", "nosniff")
	x.status = resp.StatusCode
	x.w.WriteHeader(x.status)
	if _, err := objects.Copy(clientWriter{x}, resp.Body); err != nil {
		panic(http.ErrAbortHandler) // so that the client sees a broken response, not a short object
	}
}

// withPublicNames replaces the engine's names in a response. A bucket's ID is random and secret, so no key contains it.
func (x *exchange) withPublicNames(document []byte, resp *http.Response) []byte {
	location := url.URL{Scheme: "http", Host: strings.TrimPrefix(x.Request.Host, x.HostBucket+"."), Path: x.bucket.Name}
	if x.Identity.Secure {
		location.Scheme = "https"
	}
	pairs := []string{"http://engine/" + x.bucket.ID, html.EscapeString(location.String()), x.bucket.ID, x.bucket.Name}
	if x.source != nil {
		pairs = append(pairs, x.source.ID, x.source.Name)
	}
	if id := resp.Header.Get("X-Amz-Request-Id"); id != "" {
		pairs = append(pairs, "<RequestId>"+id, "<RequestId>"+x.RequestID)
	}
	for pair := range slices.Chunk(pairs, 2) {
		document = bytes.ReplaceAll(document, []byte(pair[0]), []byte(pair[1]))
	}
	return document
}

// keepWaiting runs work. If that takes long, it begins a response with status 200 and sends spaces, as S3 does. Clients
// expect an error in the body of such a response.
func (x *exchange) keepWaiting(work func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		work()
	}()
	for {
		select {
		case <-done:
			return
		case <-time.After(keepAlive):
		}
		text := " "
		if x.status == 0 {
			x.status, text = http.StatusOK, xml.Header
			x.w.Header().Set("Content-Type", "application/xml")
		}
		_, _ = io.WriteString(clientWriter{x}, text) // if the client is gone, work is canceled
		_ = http.NewResponseController(x.w).Flush()
	}
}

// fail returns an error for the server to write, unless the response has begun.
func (x *exchange) fail(err error) error {
	if x.status == 0 {
		return err
	}
	x.writeXML(x.status, s3.Service.AppendError(nil, protocol.RESTXML, apierr.From(err), x.RequestID))
	return nil
}

func (x *exchange) writeXML(status int, document []byte) {
	if x.status != 0 {
		document = bytes.TrimPrefix(document, []byte(strings.TrimSpace(xml.Header)))
	} else {
		x.status = status
		if len(document) > 0 {
			x.w.Header().Set("Content-Type", "application/xml")
			x.w.Header().Set("Content-Length", strconv.Itoa(len(document)))
		}
		x.w.WriteHeader(status)
	}
	_, _ = clientWriter{x}.Write(document) // a client that is gone needs no response
}
