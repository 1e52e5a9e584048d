// Package engine is the child process that stores S3 objects. It answers S3's operations on objects on a Unix socket, from a
// directory or from an external store. ../DESIGN.md describes its place between the gateway and package local.
package engine

import (
	"context"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"syscall"

	"github.com/micacloud/mica/controlplane/objects"
)

// A backend is a kind of store.
type backend interface {
	// do runs an operation other than a copy.
	do(*call) (*http.Response, error)
	// usage returns the bytes that count for the quota, in all buckets whose IDs have a prefix.
	usage(ctx context.Context, prefix string) (int64, error)
	// paths returns objects.StoreListing.Paths.
	paths(context.Context) ([]string, error)
}

// call is a request for a bucket.
type call struct {
	objects.Request
	ctx    context.Context
	bucket string // the ID
	// payload is the checked body of PutObject and UploadPart.
	payload *payload
}

type engine struct {
	store  backend
	quota  *quota
	secret string
}

// Main reads an objects.EngineConfig from in, and serves until in is closed. It changes the umask.
func Main(in io.Reader, out io.Writer) (err error) {
	var cfg objects.EngineConfig
	if err := json.NewDecoder(in).Decode(&cfg); err != nil {
		return fmt.Errorf("read the configuration from standard input: %w", err)
	}
	syscall.Umask(0o077)
	log.SetFlags(0) // the server logs each line
	e := &engine{secret: cfg.Secret}
	if cfg.Location.Dir == "" {
		e.store, err = openExternal(cfg.Location, cfg.Gateways)
	} else {
		e.store, err = openDirectory(cfg.Location)
	}
	if err != nil {
		return err
	}
	if x, ok := e.store.(*external); ok {
		e.store = &fenced{external: x}
	}
	e.quota = &quota{store: e.store}

	_ = os.Remove(cfg.Socket) // of an earlier engine; Listen reports any problem
	l, err := net.Listen("unix", cfg.Socket)
	if err != nil {
		return err
	}
	ended := make(chan error, 2)
	web := &http.Server{Handler: e, ConnState: enlargeSendBuffer}
	go func() { ended <- web.Serve(l) }()
	go func() {
		_, err := io.Copy(io.Discard, in)
		ended <- err
	}()
	fmt.Fprintln(out, objects.EngineReady)
	return <-ended
}

var bucketIDForm = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*$`)

func (e *engine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	bucket, request, err := parseRequest(r)
	if subtle.ConstantTimeCompare([]byte(r.Header.Get(objects.HeaderSecret)), []byte(e.secret)) != 1 || err != nil || !bucketIDForm.MatchString(bucket) {
		http.Error(w, "the request is not from the server", http.StatusForbidden)
		return
	}
	resp, _ := e.sender(bucket)(r.Context(), request)
	defer resp.Body.Close()

	w.Header()["Content-Type"] = nil // net/http would guess one
	maps.Copy(w.Header(), resp.Header)
	if resp.ContentLength >= 0 {
		w.Header().Set("Content-Length", strconv.FormatInt(resp.ContentLength, 10))
	}
	w.WriteHeader(resp.StatusCode)
	if r.Method == http.MethodHead || resp.ContentLength == 0 {
		return
	}
	if _, err := objects.Copy(w, resp.Body); err != nil {
		panic(http.ErrAbortHandler) // so that the server sees a broken response, not a short one
	}
}

// parseRequest is the reverse of objects.Request.HTTP.
func parseRequest(r *http.Request) (bucket string, _ objects.Request, err error) {
	bucket, key, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	ticket, err := objects.ParseTicket(r.Header.Get(objects.HeaderTicket))
	if err != nil {
		return "", objects.Request{}, err
	}
	return bucket, objects.Request{Ticket: *ticket, Method: r.Method, Key: key, Query: r.URL.Query(), Header: r.Header, Body: r.Body, Length: r.ContentLength}, nil
}

// sender returns a function that never fails: it turns an error into a response.
func (e *engine) sender(bucket string) objects.Sender {
	return func(ctx context.Context, r objects.Request) (*http.Response, error) {
		resp, err := e.do(&call{Request: r, ctx: ctx, bucket: bucket})
		if err != nil {
			return errorResponse(bucket, err), nil
		}
		return resp, nil
	}
}

func (e *engine) do(c *call) (resp *http.Response, err error) {
	switch c.Operation {
	case "CopyObject", "UploadPartCopy":
		if c.Source == nil || !bucketIDForm.MatchString(c.Source.BucketID) {
			return nil, errors.New("the ticket of a copy has no source")
		}
		return objects.CopyObject(c.ctx, c.Request, c.bucket, e.sender(c.Source.BucketID), e.sender(c.bucket))

	case "MeasureBucket":
		size, err := e.store.usage(c.ctx, c.bucket)
		resp = respond(http.StatusOK)
		resp.Header.Set("Mica-Bucket-Size", strconv.FormatInt(size, 10))
		return resp, err

	case "ListStore":
		paths, err := e.store.paths(c.ctx)
		if err != nil {
			return nil, err
		}
		return respondWith(objects.StoreListing{Paths: paths})

	case "PutObject", "UploadPart":
		if c.payload, err = newPayload(c.Request); err != nil {
			return nil, err
		}
		defer c.payload.close()
	}
	return e.quota.do(c)
}
