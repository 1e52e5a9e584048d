// Package objects connects a server to the engine that stores S3 objects. It starts the engine's process, finds the server
// that has a bucket's store, and has a client for Mica's own use. DESIGN.md describes the whole path of a request.
package objects

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects/sse"
)

// The headers that a request to the engine has besides those of S3.
const (
	HeaderTicket = "Mica-Ticket"
	HeaderSecret = "Mica-Secret"
)

// Ticket tells the engine what to do. The engine checks no signatures and no policies: it obeys the ticket.
type Ticket struct {
	Operation string // S3's name
	// NewOperation replaces Operation in the header if an engine from before schema 16 must refuse the request.
	NewOperation string `json:",omitempty"`
	// Versioning is model.Bucket.Versioning.
	Versioning string `json:",omitempty"`
	// Limit is the owner's quota in bytes. Nil is no limit.
	Limit *int64 `json:",omitempty"`
	// Source is the object that a copy reads.
	Source *Source `json:",omitempty"`
	// Chunks lets the engine check a body whose chunks are signed.
	Chunks *ChunkSigning `json:",omitempty"`
	// Restore gives a new version the identity that it had before a backup. An external store ignores it.
	Restore *Identity `json:",omitempty"`
	// MaxLength is an upper bound for a body of unknown length.
	MaxLength int64 `json:",omitempty"`

	// Encrypt says how to encrypt a new object or upload.
	Encrypt *sse.Encryption `json:",omitempty"`
	Keys    Keys            `json:",omitzero"`
	// WantsEncryption says that the request for a part asks for encryption, which only the upload's beginning can turn on.
	WantsEncryption bool `json:",omitempty"`
	// DataKeys are the secrets that KMS has generated or decrypted for the request.
	DataKeys [][]byte `json:",omitempty"`
	// Raw asks GetObject and HeadObject for a version as a backup needs it, without its secret. See HeaderLayout.
	Raw bool `json:",omitempty"`

	// Force deletes a version in spite of Object Lock. An external store cannot do that in compliance mode.
	Force bool `json:",omitempty"`
	// Epoch is set in the requests of a move. See Fence.
	Epoch int64 `json:",omitempty"`
	// ScrubAge makes ScrubBucket begin a scrub if the last one is at least this old.
	ScrubAge time.Duration `json:",omitempty"`
}

// Keys are the secrets for one side of a request.
type Keys struct {
	Bucket   []byte `json:",omitempty"` // model.Bucket.Key, decrypted
	Customer []byte `json:",omitempty"`
}

// Source names a version of an object. An empty Version is the current one.
type Source struct {
	BucketID, Key, Version string
	Keys                   Keys `json:",omitzero"`
}

// ChunkSigning has the inputs of the signatures in an aws-chunked body.
type ChunkSigning struct {
	Key    []byte // the derived signing key
	Seed   string // the request's signature
	Region string
	Time   time.Time
}

// Identity is a version's ID, time and ETag.
type Identity struct {
	Version  string
	Modified time.Time
	ETag     string
}

// NullVersion is the ID of a version that was written while versioning was not enabled.
const NullVersion = "null"

// ParseTicket reads the value of HeaderTicket.
func ParseTicket(header string) (*Ticket, error) {
	text, err := base64.StdEncoding.DecodeString(header)
	if err != nil {
		return nil, err
	}
	t := new(Ticket)
	err = json.Unmarshal(text, t)
	t.Operation, t.NewOperation = cmp.Or(t.Operation, t.NewOperation), ""
	return t, err
}

// Request is an S3 request to the engine, without its bucket.
type Request struct {
	Ticket
	Method string
	Key    string
	Query  url.Values
	Header http.Header
	Body   io.Reader
	Length int64 // of Body; -1 if it is unknown
	// From is the bucket of Source.
	From *Bucket
}

// needsIndex reports whether an engine from before schema 16 would store plain data, or use a key as a wrong path.
func (r Request) needsIndex() bool {
	return r.Encrypt != nil || r.WantsEncryption || r.Keys.Customer != nil || r.MaxLength > 0 || r.Header.Get(HeaderLayout) != "" ||
		!IsPath(r.Key) || (r.Source != nil && !IsPath(r.Source.Key))
}

// IsPath reports whether a key was valid while keys were paths.
func IsPath(key string) bool {
	return !HasOddSegment(key) && !slices.Contains(strings.Split(key, "/"), ".sgwtmp")
}

// HTTP returns the request as the engine receives it.
func (r Request) HTTP(ctx context.Context, bucketID string) *http.Request {
	out := &http.Request{
		Method: r.Method, Header: r.Header.Clone(), ContentLength: r.Length,
		URL: &url.URL{Scheme: "http", Host: "engine", Path: "/" + bucketID + "/" + r.Key, RawQuery: r.Query.Encode()},
	}
	if r.Length != 0 {
		out.Body = io.NopCloser(r.Body)
	}
	if out.Header == nil {
		out.Header = http.Header{}
	}
	if r.needsIndex() {
		r.Operation, r.NewOperation = "", r.Operation
	}
	text, _ := json.Marshal(r.Ticket) // it has no value that can fail
	out.Header.Set(HeaderTicket, base64.StdEncoding.EncodeToString(text))
	return out.WithContext(ctx)
}
