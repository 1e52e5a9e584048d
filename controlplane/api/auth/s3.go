package auth

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const s3Service = "s3"

// S3Signature is a checked signature of a request to S3. It covers the head, which has the digest of the body.
type S3Signature struct {
	action.Signature
	// Key, Seed and Region let the reader of a body check the signatures of its chunks.
	Key          []byte
	Seed, Region string
}

// s3Path is the canonical path for S3, which is neither cleaned nor encoded twice.
func s3Path(r *http.Request) string {
	decoded, _ := url.PathUnescape(sentPath(r)) // net/http has parsed it
	return escape(cmp.Or(decoded, "/"), "/")
}

// IsPresignedV2 reports whether a URL has a signature of version 2, which boto3 and version 1 of the AWS CLI still use for
// presigned S3 URLs.
func IsPresignedV2(query url.Values) bool {
	return query.Has("AWSAccessKeyId") && query.Has("Expires") && query.Has("Signature") && !query.Has("Action")
}

// VerifyS3 returns who signed the head of r. The caller must compare the body with the signature's Payload. hostBucket is
// the bucket in the request's host name, or empty.
func (v *Verifier) VerifyS3(r *http.Request, hostBucket string) (*Identity, *S3Signature, error) {
	if r.Header.Get("Authorization") == "" && IsPresignedV2(r.URL.Query()) {
		return v.verifyV2(r, hostBucket)
	}
	c, err := parseClaim(r)
	if err != nil {
		return nil, nil, err
	}
	if c.scope.service != s3Service {
		return nil, nil, incomplete("The credential must be scoped to the service s3.")
	}
	if err := v.checkClaim(r, c); err != nil {
		if e := apierr.From(err); c.presigned && e.Code == "RequestExpired" {
			err = apierr.WithStatus(http.StatusForbidden, "AccessDenied", "%s", e.Message)
		}
		return nil, nil, err
	}
	payload, given := headerValue(r, "x-amz-content-sha256")
	switch {
	case c.presigned && !slices.Contains(c.signed, "x-amz-content-sha256"):
		payload = unsignedPayload
	case !given && r.ContentLength != 0:
		return nil, nil, apierr.New("InvalidRequest", "A request with a body needs the header x-amz-content-sha256. Its value may be UNSIGNED-PAYLOAD.")
	case !given:
		payload = hash(nil)
	}
	key, err := v.find(r.Context(), c)
	if err != nil {
		return nil, nil, err
	}
	derived := v.keys.get(secretOf(key), c.scope)
	for _, path := range []string{s3Path(r), sentPath(r)} { // clients differ in the characters that they encode
		canonical, missing := canonicalRequest(r, path, c.params, c.signed, payload)
		if missing != "" {
			return nil, nil, c.refuse("The header %q is listed in SignedHeaders but is missing from the request.", missing)
		}
		if hmac.Equal(c.scope.sign(derived, c.at, canonical), c.signature) && key != nil {
			at, _ := time.Parse(timeFormat, c.at) // checkClaim has parsed it
			facts := action.Signature{Algorithm: algorithm, Presigned: c.presigned, Time: at, Payload: payload}
			return c.identity(key), &S3Signature{facts, derived, hex.EncodeToString(c.signature), c.scope.region}, nil
		}
	}
	return nil, nil, c.unknown()
}

// s3MustSign returns the headers that decide what a request does. Otherwise the holder of a presigned upload could turn it
// into a copy.
func s3MustSign(r *http.Request) []string {
	names := []string{"host"}
	for name := range r.Header {
		if name = strings.ToLower(name); strings.HasPrefix(name, "x-amz-") && name != "x-amz-content-sha256" && name != "x-amz-user-agent" {
			names = append(names, name)
		}
	}
	return names
}

func (v *Verifier) verifyV2(r *http.Request, hostBucket string) (*Identity, *S3Signature, error) {
	q, now := r.URL.Query(), time.Now
	if v.Now != nil {
		now = v.Now
	}
	if end, err := strconv.ParseInt(q.Get("Expires"), 10, 64); err != nil || now().Unix() > end {
		return nil, nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Request has expired.")
	}
	c := &claim{accessKey: q.Get("AWSAccessKeyId"), token: q.Get("x-amz-security-token"), scope: scope{region: "us-east-1", service: s3Service}}
	key, err := v.find(r.Context(), c)
	if err != nil {
		return nil, nil, err
	}
	h := hmac.New(sha1.New, []byte(secretOf(key)))
	h.Write([]byte(stringToSignV2(r, hostBucket)))
	if !hmac.Equal([]byte(base64.StdEncoding.EncodeToString(h.Sum(nil))), []byte(q.Get("Signature"))) || key == nil {
		return nil, nil, c.unknown()
	}
	return c.identity(key), &S3Signature{Signature: action.Signature{Algorithm: "AWS", Presigned: true, Payload: unsignedPayload}}, nil
}

// stringToSignV2 covers every parameter. S3 leaves some out, so that the holder of a URL could change the operation.
func stringToSignV2(r *http.Request, hostBucket string) string {
	q, headers := r.URL.Query(), map[string]string{}
	var resources []string
	for _, name := range slices.Sorted(maps.Keys(q)) {
		switch value, lower := strings.Join(q[name], ","), strings.ToLower(name); {
		case slices.Contains([]string{"AWSAccessKeyId", "Expires", "Signature", "content-type", "content-md5"}, name):
		case strings.HasPrefix(name, "x-amz-") && name == lower:
			headers[name] = value
		case value == "":
			resources = append(resources, name)
		default:
			resources = append(resources, name+"="+value)
		}
	}
	for name := range r.Header {
		if name = strings.ToLower(name); strings.HasPrefix(name, "x-amz-") {
			headers[name], _ = headerValue(r, name)
		}
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n%s\n%s\n%s\n", r.Method, r.Header.Get("Content-MD5"), r.Header.Get("Content-Type"), q.Get("Expires"))
	for _, name := range slices.Sorted(maps.Keys(headers)) {
		b.WriteString(name + ":" + strings.ReplaceAll(headers[name], "\n", " ") + "\n")
	}
	if hostBucket != "" {
		b.WriteString("/" + hostBucket)
	}
	b.WriteString(sentPath(r))
	if len(resources) > 0 {
		b.WriteString("?" + strings.Join(resources, "&"))
	}
	return b.String()
}

// CheckBody compares a body that was read whole with the signed digest.
func (s *S3Signature) CheckBody(body []byte) error {
	if s.Payload != unsignedPayload && s.Payload != hash(body) {
		return apierr.New("XAmzContentSHA256Mismatch", "The provided 'x-amz-content-sha256' header does not match what was computed.")
	}
	return nil
}

// Anonymous stands for the signature of a request that has none. Its body's digest is still checked.
func Anonymous(r *http.Request) *S3Signature {
	return &S3Signature{Signature: action.Signature{Payload: cmp.Or(r.Header.Get("X-Amz-Content-Sha256"), unsignedPayload)}}
}
