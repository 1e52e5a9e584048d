package repository

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/internal/aws/bucketlogin"
	"github.com/micacloud/mica/internal/base/backoff"
)

// bucketRequests is the maximum number of concurrent requests to a bucket. If each carries a block of 512 KiB and takes
// 50 ms, together they transfer 2.5 GiB a second.
const bucketRequests = 256

// Bucket stores blobs (a repository's files) as objects under a prefix in an S3-compatible bucket. It retries failed
// requests.
type Bucket struct {
	client         *minio.Client // makes one attempt for each call; Bucket.retry repeats the call
	retryingClient *minio.Client // for large objects: minio sends them in parts, and only it can retry a part
	host           string        // host and port of the S3 endpoint
	options        minio.Options // the options that client was created with
	transport      *transport
	timing         retryTiming // how long requests are retried
	answered       atomic.Bool // the S3 server has accepted a request, so its address and the credentials are right

	bucket            string // the bucket's name
	prefix            string // begins every key; empty, or ending in /
	url               string // as given to NewBucket
	deleteOldVersions bool   // a delete also removes old versions; optional, because the bucket's owner may want to keep them
}

// NewBucket opens a bucket by a URL such as s3://bucket/prefix?endpoint=https://s3.example.org&region=eu-1. The default
// endpoint is AWS. Credentials come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or from AWS's shared credentials
// file.
func NewBucket(location string) (*Bucket, error) { return newBucket(location, bucketlogin.Login{}) }

func newBucket(location string, login bucketlogin.Login) (*Bucket, error) {
	u, err := url.Parse(location)
	if err != nil || u.Scheme != "s3" || u.Host == "" {
		return nil, fmt.Errorf("invalid bucket URL %q: expected s3://BUCKET/PREFIX?endpoint=https://HOST&region=REGION", location)
	}

	q := u.Query()
	for k := range q {
		if k != "endpoint" && k != "region" && k != "versions" {
			return nil, fmt.Errorf("%q: the supported options are endpoint, region and versions, not %q", location, k)
		}
	}
	if v := q.Get("versions"); v != "" && v != "keep" && v != "delete" {
		return nil, fmt.Errorf("%q: versions must be keep or delete", location)
	}
	if u.User != nil {
		return nil, errors.New("a bucket URL must not contain credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
	}

	endpoint := q.Get("endpoint")
	if endpoint == "" {
		endpoint = "https://s3.amazonaws.com"
	}
	e, err := url.Parse(endpoint)
	if err != nil || (e.Scheme != "http" && e.Scheme != "https") || e.Host == "" || strings.Trim(e.Path, "/") != "" {
		return nil, fmt.Errorf("%q: the endpoint must be a URL such as https://s3.example.org", endpoint)
	}

	b := &Bucket{host: e.Host, timing: defaultTiming, bucket: u.Host, prefix: strings.Trim(u.Path, "/"), url: location, deleteOldVersions: q.Get("versions") == "delete"}
	if b.prefix != "" {
		b.prefix += "/"
	}
	if err := b.makeClients(e.Scheme == "https", q.Get("region"), login); err != nil {
		return nil, fmt.Errorf("%s: %w", location, err)
	}
	return b, nil
}

func (b *Bucket) makeClients(secure bool, region string, login bucketlogin.Login) error {
	t, err := minio.DefaultTransport(secure)
	if err != nil {
		return err
	}
	t.MaxIdleConnsPerHost, t.MaxIdleConns = 2*bucketRequests, 2*bucketRequests
	if secure { // a backup opens hundreds of connections, and sends large bodies on each
		t.TLSClientConfig.ClientSessionCache, t.TLSClientConfig.DynamicRecordSizingDisabled = tls.NewLRUClientSessionCache(0), true
	}
	if secure && login.CA != "" {
		if t.TLSClientConfig.RootCAs, err = login.Roots(); err != nil {
			return err
		}
	}

	b.transport = &transport{RoundTripper: t}
	b.options = minio.Options{
		Secure: secure, Region: region, MaxRetries: 1, Transport: b.transport,
		Creds: credentials.NewChainCredentials([]credentials.Provider{&credentials.EnvAWS{}, &credentials.FileAWSCredentials{}}),
	}
	if login.AccessKey != "" {
		b.options.Creds = credentials.NewStaticV4(login.AccessKey, login.SecretKey, "")
	}
	if b.client, err = minio.New(b.host, &b.options); err != nil {
		return err
	}

	retrying := b.options
	retrying.MaxRetries = 4
	b.retryingClient, err = minio.New(b.host, &retrying)
	return err
}

// String returns the bucket's URL, which contains no credentials.
func (b *Bucket) String() string { return b.url }

// requests returns the maximum number of concurrent requests.
func (b *Bucket) requests() int { return bucketRequests }

// Put writes an object atomically.
func (b *Bucket) Put(ctx context.Context, name string, p []byte) error {
	return b.put(ctx, name, p, minio.PutObjectOptions{DisableMultipart: true})
}

// Create writes an object unless it exists. If the S3 server lacks conditional writes and two calls race, the last
// writer wins.
func (b *Bucket) Create(ctx context.Context, name string, p []byte) error {
	if _, err := b.Get(ctx, name); !errors.Is(err, ErrNotFound) {
		return err
	}

	o := minio.PutObjectOptions{DisableMultipart: true}
	o.SetMatchETagExcept("*")
	err := b.put(ctx, name, p, o)
	switch s3Error(err).StatusCode {
	case http.StatusPreconditionFailed:
		return nil
	case http.StatusNotImplemented, http.StatusBadRequest: // the store rejects the condition, as Backblaze B2 does
		return b.Put(ctx, name, p)
	}
	return err
}

func (b *Bucket) put(ctx context.Context, name string, p []byte, o minio.PutObjectOptions) error {
	return b.retry(ctx, func(ctx context.Context) error {
		ctx, done := withGrace(ctx)
		defer done()
		_, err := b.client.PutObject(ctx, b.bucket, b.prefix+name, bytes.NewReader(p), int64(len(p)), o)
		return err
	})
}

// writeGrace is how long a canceled write still waits for its answer. An S3 server completes a request that it has
// received even if the client hangs up. Without the wait, the object could appear after the cleanup of its folder, and
// would never be deleted.
const writeGrace = 5 * time.Second

// withGrace returns a context that ends at the deadline of ctx, or writeGrace after ctx is canceled.
func withGrace(ctx context.Context) (context.Context, func()) {
	late, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		if errors.Is(ctx.Err(), context.Canceled) {
			backoff.Sleep(late, writeGrace)
		}
		cancel(ctx.Err())
	})
	return late, func() { stop(); cancel(nil) }
}

// Get reads an object.
func (b *Bucket) Get(ctx context.Context, name string) ([]byte, error) {
	return b.read(ctx, name, nil, false)
}

// read reads an object, into buf if it fits.
func (b *Bucket) read(ctx context.Context, name string, buf []byte, _ bool) (p []byte, err error) {
	err = b.retry(ctx, func(ctx context.Context) error {
		body, info, _, err := minio.Core{Client: b.client}.GetObject(ctx, b.bucket, b.prefix+name, minio.GetObjectOptions{})
		if err != nil {
			return err
		}
		defer func() { _ = body.Close() }()
		if info.Size < 0 || info.Size > int64(cap(buf)) {
			p, err = io.ReadAll(body)
			return err
		}
		p = buf[:info.Size]
		_, err = io.ReadFull(body, p)
		return err
	})
	if err != nil {
		return nil, err
	}
	return p, nil
}

// List yields the objects in a folder.
func (b *Bucket) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	return b.list(ctx, folder+"/", "", 0)
}

// list yields the names that begin with prefix. With the delimiter "/", it yields each subfolder instead of the names
// inside it. Only a failed page of results is requested again, so no name is repeated or left out. A pageSize of 0
// leaves the size to the server.
func (b *Bucket) list(ctx context.Context, prefix, delimiter string, pageSize int) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		for page := (minio.ListBucketV2Result{IsTruncated: true}); page.IsTruncated; {
			token := page.NextContinuationToken
			err := b.retry(ctx, func(ctx context.Context) error {
				pager, err := b.listingClient(ctx)
				if err == nil {
					page, err = pager.ListObjectsV2(b.bucket, b.prefix+prefix, "", token, delimiter, pageSize)
				}
				return err
			})
			if err != nil {
				yield("", err)
				return
			}

			for _, folder := range page.CommonPrefixes {
				page.Contents = append(page.Contents, minio.ObjectInfo{Key: folder.Prefix})
			}
			for _, o := range page.Contents {
				if !yield(strings.TrimPrefix(o.Key, b.prefix), nil) {
					return
				}
			}
		}
	}
}

// listingClient returns a client whose requests are canceled with ctx. It is needed because minio's call for listing a single
// page takes no context.
func (b *Bucket) listingClient(ctx context.Context) (_ *minio.Core, err error) {
	o := b.options
	o.Transport = boundTransport{ctx, b.transport}
	if o.Region, err = b.client.GetBucketLocation(ctx, b.bucket); err != nil { // cached after the first call
		return nil, err
	}
	return minio.NewCore(b.host, &o)
}

// Folders returns the names of the top-level folders that contain objects.
func (b *Bucket) Folders(ctx context.Context) ([]string, error) {
	var folders []string
	for name, err := range b.list(ctx, "", "/", 0) {
		if err != nil {
			return nil, err
		}
		if name, ok := strings.CutSuffix(name, "/"); ok && name != "" {
			folders = append(folders, name)
		}
	}

	// Servers that keep real directories, such as SeaweedFS, still list a folder whose objects are gone. Leave such
	// folders out.
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(bucketRequests)
	for i, folder := range folders {
		g.Go(func() error {
			for name, err := range b.list(ctx, folder+"/", "", 10) {
				if err != nil || !strings.HasSuffix(name, "/") {
					return err
				}
			}
			folders[i] = ""
			return nil
		})
	}

	if err := g.Wait(); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(folders, func(name string) bool { return name == "" }), nil
}

// Sync does nothing, because an object is durable once the store has acknowledged it.
func (b *Bucket) Sync(context.Context) error { return nil }
