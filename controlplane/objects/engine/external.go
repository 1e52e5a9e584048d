package engine

import (
	"bytes"
	"cmp"
	"context"
	"crypto/md5"
	"encoding/base64"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/ceph"
)

// external is the backend for another S3 store. Each of Mica's buckets is a bucket there.
type external struct {
	endpoint  *url.URL
	prefix    string
	signer    auth.Signer
	transport http.RoundTripper

	keys                keyLocks
	keepsKeys, encrypts ability
}

// maxExternalDocument has room for a page of long keys.
const maxExternalDocument = 32 << 20

func openExternal(at objects.Location, gateways *ceph.Gateways) (backend, error) {
	key, secret := os.Getenv("AWS_ACCESS_KEY_ID"), os.Getenv("AWS_SECRET_ACCESS_KEY")
	transport := http.DefaultTransport.(*http.Transport).Clone()
	if gateways != nil {
		key, secret = gateways.AccessKey, gateways.Secret
		useGateways(transport, gateways)
	}
	if key == "" || secret == "" {
		return nil, errors.New("the external store needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the server's environment")
	}
	transport.MaxIdleConnsPerHost, transport.DisableCompression = 64, true
	endpoint, err := url.Parse(at.Endpoint)
	return &external{
		endpoint: endpoint, prefix: at.Prefix, transport: transport, keys: keyLocks{held: map[string]*keyLock{}},
		signer: auth.Signer{AccessKey: key, Secret: secret, Region: at.Region, Service: "s3"},
	}, err
}

// selectors are the parameters that tell a store which operation a request is.
var selectors = map[string]string{
	"ListObjectsV2": "list-type=2", "ListObjectVersions": "versions", "ListMultipartUploads": "uploads", "CreateMultipartUpload": "uploads",
	"GetObjectTagging": "tagging", "PutObjectTagging": "tagging", "DeleteObjectTagging": "tagging",
	"GetObjectRetention": "retention", "PutObjectRetention": "retention", "GetObjectLegalHold": "legal-hold", "PutObjectLegalHold": "legal-hold",
	"PutBucketVersioning": "versioning", "EnableObjectLock": "object-lock",
}

// ownHeaders describe the request to the engine, and are not passed on.
var ownHeaders = []string{
	"Accept-Encoding", "Connection", "Content-Length", "User-Agent", "X-Amz-Content-Sha256", "X-Amz-Decoded-Content-Length", "X-Amz-Trailer",
	"X-Amz-Sdk-Checksum-Algorithm", checksum.HeaderAlgorithm, checksum.HeaderType,
}

// send makes one request to the store, and returns the response whatever its status.
func (e *external) send(c *call) (*http.Response, error) {
	query := url.Values{}
	maps.Copy(query, c.Query)
	if name, value, _ := strings.Cut(selectors[c.Operation], "="); name != "" {
		query.Set(name, value)
	}
	escape := strings.NewReplacer("+", "%20", "%2F", "/").Replace
	u := *e.endpoint
	u.Path = strings.TrimSuffix(u.Path, "/") + "/" + c.bucket
	if c.Key != "" {
		u.Path += "/" + c.Key
	}
	u.RawPath, u.RawQuery = escape(url.QueryEscape(u.Path)), strings.ReplaceAll(query.Encode(), "+", "%20")

	r := (&http.Request{Method: c.Method, URL: &u, Host: u.Host, Header: http.Header{}, ContentLength: c.Length}).WithContext(c.ctx)
	for name, values := range c.Header {
		if !slices.Contains(ownHeaders, name) && !strings.HasPrefix(name, "Mica-") && (values[0] != "" || strings.HasPrefix(name, objects.MetaPrefix)) {
			r.Header[name] = values
		}
	}
	r.Header.Set("X-Amz-Content-Sha256", "UNSIGNED-PAYLOAD")
	body := &objects.SharedBody{From: c.Body}
	if c.Length != 0 {
		r.Body = io.NopCloser(body)
	}
	if err := e.signer.Sign(r, nil, time.Now()); err != nil {
		return nil, err
	}

	resp, err := e.transport.RoundTrip(r)
	if refused := body.Detach(); refused != nil {
		if err == nil {
			resp.Body.Close()
		}
		return nil, refused
	}
	if err != nil {
		return nil, objects.Unavailable(err)
	}
	return resp, nil
}

// with returns a call for another operation on the same bucket and key.
func (c *call) with(operation, method string, query url.Values) *call {
	r := objects.ForVersion(operation, method, c.Key, "")
	maps.Copy(r.Query, query)
	return &call{Request: r, ctx: c.ctx, bucket: c.bucket}
}

// withDocument sets a body that is in memory. Stores require the MD5 of some documents.
func (c *call) withDocument(body []byte) *call {
	sum := md5.Sum(body)
	c.Body, c.Length = bytes.NewReader(body), int64(len(body))
	c.Header.Set("Content-Md5", base64.StdEncoding.EncodeToString(sum[:]))
	return c
}

// exchange is send for a response that is a document. It turns a refusal into an error.
func (e *external) exchange(c *call) (resp *http.Response, body []byte, err error) {
	if resp, err = e.send(c); err != nil {
		return nil, nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode/100 != 2 {
		marker := http.Header{"X-Amz-Delete-Marker": resp.Header["X-Amz-Delete-Marker"], "X-Amz-Version-Id": resp.Header["X-Amz-Version-Id"]}
		return nil, nil, withHeader{objects.ErrorOf(resp), marker}
	}
	if body, err = io.ReadAll(io.LimitReader(resp.Body, maxExternalDocument)); err != nil {
		return nil, nil, objects.Unavailable(err)
	}
	if c.Operation == "CompleteMultipartUpload" && bytes.Contains(body, []byte("<Error>")) { // the status was sent before the failure
		withBody(resp, body).StatusCode = http.StatusInternalServerError
		return nil, nil, objects.ErrorOf(resp)
	}
	return withBody(resp, body), body, nil
}

// fetch decodes a successful response into out, which may be nil.
func (e *external) fetch(c *call, out any) error {
	_, body, err := e.exchange(c)
	if err == nil && out != nil {
		if c.Operation == "ListObjectVersions" { // XML cannot have every key, and the callers only count the entries
			body = objects.EncodeKeys(c.Operation, body)
		}
		if err := xml.Unmarshal(body, out); err != nil {
			return objects.Unavailable(err)
		}
	}
	return err
}

func (e *external) do(c *call) (*http.Response, error) {
	if objects.HasOddSegment(c.Key) {
		if err := e.keepsKeys.check(c.ctx, e.probeKeys); err != nil {
			return nil, err
		}
	}
	if c.Keys.Customer != nil {
		return nil, notImplemented("This bucket's store does not support customers' keys (SSE-C), because backups could not read such objects.")
	}
	if c.Force {
		c.Header.Set(objects.HeaderBypassLock, "true")
	}

	switch c.Operation {
	case "CreateBucket", "DeleteBucket", "HeadBucket", "ScrubBucket", "PutBucketVersioning", "EnableObjectLock":
		return respond(http.StatusOK), e.manage(c)
	case "GetObject", "HeadObject":
		return e.read(c)
	case "GetObjectAttributes":
		return e.getAttributes(c)
	case "CreateMultipartUpload", "UploadPart":
		return e.write(c)
	case "PutObject":
		return e.conditionally(c, e.write)
	case "CompleteMultipartUpload", "DeleteObject":
		return e.conditionally(c, e.relay)
	}
	return e.relay(c)
}

var (
	ownerElement    = regexp.MustCompile(`(?s)<(Owner|Initiator)>.*?</(Owner|Initiator)>`)
	locationElement = regexp.MustCompile(`<Location>[^<]*</Location>`)
)

// relay passes on an operation whose request and response are documents. It hides the store's user and address.
func (e *external) relay(c *call) (*http.Response, error) {
	if c.Length != 0 {
		document, err := io.ReadAll(c.Body) // the gateway has bounded it
		if err != nil {
			return nil, err
		}
		c.withDocument(document)
	}
	encrypted := c.takeUploadID()
	resp, body, err := e.exchange(c)
	if err != nil {
		return nil, err
	}

	owner := objects.OwnerOf(c.bucket)
	body = ownerElement.ReplaceAll(body, fmt.Appendf(nil, "<$1><ID>%s</ID><DisplayName>%[1]s</DisplayName></$1>", owner))
	if c.Operation == "CompleteMultipartUpload" {
		location := url.URL{Scheme: "http", Host: "engine", Path: "/" + c.bucket + "/" + c.Key}
		body = locationElement.ReplaceAllLiteral(body, new(document).add("Location", location.String()).text)
	}
	if encrypted {
		body = markUploadID(body)
	}
	hideStoreKey(resp.Header)
	return withBody(resp, body), nil
}

func (e *external) manage(c *call) error {
	put := c.with(c.Operation, http.MethodPut, nil)
	switch c.Operation {
	case "PutBucketVersioning":
		return e.fetch(put.withDocument(newDocument("VersioningConfiguration").add("Status", c.Versioning).finish()), nil)
	case "EnableObjectLock":
		return e.fetch(put.withDocument(newDocument("ObjectLockConfiguration").add("ObjectLockEnabled", "Enabled").finish()), nil)
	case "DeleteBucket": // some stores delete a bucket with its objects
		var page struct{ Version, DeleteMarker []struct{} }
		if err := e.fetch(c.with("ListObjectVersions", http.MethodGet, url.Values{"max-keys": {"1"}}), &page); err != nil {
			return err
		}
		if len(page.Version)+len(page.DeleteMarker) > 0 {
			return apierr.WithStatus(http.StatusConflict, "BucketNotEmpty", "The bucket is not empty. Delete all objects and their versions first.")
		}
		return e.fetch(c.with(c.Operation, http.MethodDelete, nil), nil)
	}

	err := e.fetch(c.with("HeadBucket", http.MethodHead, nil), nil) // the store scrubs its own disks
	if err != nil && c.Operation == "CreateBucket" {
		put.Header = c.Header
		return e.fetch(put, nil)
	}
	return err
}

func (e *external) paths(ctx context.Context) ([]string, error) {
	var all struct {
		Names []string `xml:"Buckets>Bucket>Name"`
	}
	err := e.fetch((&call{ctx: ctx}).with("ListBuckets", http.MethodGet, nil), &all)
	return all.Names, err
}

// usage lists all versions and parts.
func (e *external) usage(ctx context.Context, prefix string) (total int64, err error) {
	names, err := e.paths(ctx)
	if err != nil {
		return 0, err
	}
	for _, name := range names {
		if !strings.HasPrefix(name, prefix) {
			continue
		}
		b := objects.Bucket{Bucket: &model.Bucket{ID: name}, Stores: direct{e}}
		for history, err := range b.Histories(ctx, "") {
			if err != nil {
				return 0, err
			}
			for _, v := range history {
				total += objects.Charge(v.Size)
			}
		}
		uploads, err := b.Uploads(ctx)
		if err != nil {
			return 0, err
		}
		for _, u := range uploads {
			total += e.sizeOfUpload(&call{ctx: ctx, bucket: name, Request: objects.Request{Key: u.Key}}, u.ID)
		}
	}
	return total, nil
}

func (e *external) sizeOfUpload(c *call, id string) (size int64) {
	for query := (url.Values{"uploadId": {id}}); ; {
		var page struct {
			Sizes       []int64 `xml:"Part>Size"`
			IsTruncated bool
			Next        string `xml:"NextPartNumberMarker"`
		}
		err := e.fetch(c.with("ListParts", http.MethodGet, query), &page) // the upload may have ended meanwhile
		for _, n := range page.Sizes {
			size += objects.Charge(n)
		}
		query.Set("part-number-marker", page.Next)
		if err != nil || !page.IsTruncated {
			return cmp.Or(size, objects.Charge(0))
		}
	}
}

// direct lets the engine use objects.Bucket for its own listings.
type direct struct{ *external }

func (direct) NewStore() (string, error) { return "", errors.ErrUnsupported }

func (d direct) Send(_ string, r *http.Request) (*http.Response, error) {
	bucket, request, err := parseRequest(r)
	if err != nil {
		return nil, err
	}
	return d.send(&call{Request: request, ctx: r.Context(), bucket: bucket})
}
