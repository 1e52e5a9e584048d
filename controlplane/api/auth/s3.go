package auth

import (
	"cmp"
	"crypto/hmac"
	"crypto/md5"
	"encoding/base64"
	"encoding/hex"
	"net/http"
	"net/url"
	"slices"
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

	contentMD5 string // the only digest that version 2 signs
}

// s3Path is the canonical path for S3, which is neither cleaned nor encoded twice.
func s3Path(r *http.Request) string {
	decoded, _ := url.PathUnescape(sentPath(r)) // net/http has parsed it
	return escape(cmp.Or(decoded, "/"), "/")
}

// VerifyS3 returns who signed the head of r. The caller must compare the body with the signature's Payload. hostBucket is
// the bucket in the request's host name, or empty.
func (v *Verifier) VerifyS3(r *http.Request, hostBucket string) (*Identity, *S3Signature, error) {
	if r.Header.Get("Authorization") == "" && IsPresignedV2(r.URL.Query()) {
		return v.verifyPresignedV2(r, hostBucket)
	}
	if strings.HasPrefix(r.Header.Get("Authorization"), algorithmV2+" ") {
		return v.verifyHeaderV2(r, hostBucket)
	}
	c, err := parseClaim(r)
	if apierr.Is(err, "IncompleteSignature") && r.Header.Get("Authorization") == "" {
		err = apierr.New("AuthorizationQueryParametersError", "%s", apierr.From(err).Message)
	}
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
			return c.identity(key), &S3Signature{Signature: facts, Key: derived, Seed: hex.EncodeToString(c.signature), Region: c.scope.region}, nil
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

// CheckBody compares a body that was read whole with the signed digest.
func (s *S3Signature) CheckBody(body []byte) error {
	if s.Payload != unsignedPayload && s.Payload != hash(body) {
		return apierr.New("XAmzContentSHA256Mismatch", "The provided 'x-amz-content-sha256' header does not match what was computed.")
	}
	if s.contentMD5 != "" {
		if sum := md5.Sum(body); s.contentMD5 != base64.StdEncoding.EncodeToString(sum[:]) {
			return apierr.New("BadDigest", "The Content-MD5 you specified did not match what we received.")
		}
	}
	return nil
}

// Anonymous stands for the signature of a request that has none. Its body's digest is still checked.
func Anonymous(r *http.Request) *S3Signature {
	return &S3Signature{Signature: action.Signature{Payload: cmp.Or(r.Header.Get("X-Amz-Content-Sha256"), unsignedPayload)}}
}
