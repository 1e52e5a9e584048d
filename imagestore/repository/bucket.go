package repository

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"net"
	"net/http"
	"net/url"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

// Bucket is a place in an S3-compatible store.
type Bucket struct {
	client *minio.Client
	bucket string
	prefix string // empty, or ending in /
	url    string
}

// NewBucket opens a bucket by a URL such as s3://bucket/prefix?endpoint=https://s3.example.org&region=eu-1.
// Without an endpoint it is AWS's own. Keys come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY,
// or from the file of shared credentials.
func NewBucket(location string) (*Bucket, error) {
	u, err := url.Parse(location)
	if err != nil || u.Scheme != "s3" || u.Host == "" {
		return nil, fmt.Errorf("%q is no bucket: say s3://BUCKET/PREFIX?endpoint=https://HOST&region=REGION", location)
	}
	q := u.Query()
	for k := range q {
		if k != "endpoint" && k != "region" {
			return nil, fmt.Errorf("%q: a bucket has an endpoint and a region, and no %q", location, k)
		}
	}
	if u.User != nil {
		return nil, errors.New("a bucket's keys are not in its URL: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
	}
	endpoint := q.Get("endpoint")
	if endpoint == "" {
		endpoint = "https://s3.amazonaws.com"
	}
	e, err := url.Parse(endpoint)
	if err != nil || e.Scheme != "http" && e.Scheme != "https" || e.Host == "" || strings.Trim(e.Path, "/") != "" {
		return nil, fmt.Errorf("%q: an endpoint is such as https://s3.example.org", endpoint)
	}
	c, err := minio.New(e.Host, &minio.Options{
		Secure: e.Scheme == "https", Region: q.Get("region"), MaxRetries: 4,
		Creds: credentials.NewChainCredentials([]credentials.Provider{&credentials.EnvAWS{}, &credentials.FileAWSCredentials{}}),
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", location, err)
	}
	prefix := strings.Trim(u.Path, "/")
	if prefix != "" {
		prefix += "/"
	}
	return &Bucket{client: c, bucket: u.Host, prefix: prefix, url: location}, nil
}

// String is the bucket's URL, which has no keys.
func (b *Bucket) String() string { return b.url }

// Put writes an object. There is none until all of it is there.
func (b *Bucket) Put(ctx context.Context, name string, p []byte) error {
	return b.put(ctx, name, p, minio.PutObjectOptions{DisableMultipart: true})
}

// Create writes an object unless there is one. Of stores that know no conditions the last writer's stays.
func (b *Bucket) Create(ctx context.Context, name string, p []byte) error {
	if _, err := b.Get(ctx, name); !errors.Is(err, ErrNotFound) {
		return err
	}
	o := minio.PutObjectOptions{DisableMultipart: true}
	o.SetMatchETagExcept("*")
	err := b.put(ctx, name, p, o)
	if minio.ToErrorResponse(errors.Unwrap(err)).StatusCode == http.StatusPreconditionFailed {
		return nil
	}
	return err
}

func (b *Bucket) put(ctx context.Context, name string, p []byte, o minio.PutObjectOptions) error {
	_, err := b.client.PutObject(ctx, b.bucket, b.prefix+name, bytes.NewReader(p), int64(len(p)), o)
	return b.failed(err)
}

// Get reads an object.
func (b *Bucket) Get(ctx context.Context, name string) ([]byte, error) {
	o, err := b.client.GetObject(ctx, b.bucket, b.prefix+name, minio.GetObjectOptions{})
	if err != nil {
		return nil, b.failed(err)
	}
	defer func() { _ = o.Close() }()
	p, err := io.ReadAll(o)
	return p, b.failed(err)
}

// Delete removes an object.
func (b *Bucket) Delete(ctx context.Context, name string) error {
	err := b.failed(b.client.RemoveObject(ctx, b.bucket, b.prefix+name, minio.RemoveObjectOptions{}))
	if errors.Is(err, ErrNotFound) {
		return nil
	}
	return err
}

// List yields the objects in a folder.
func (b *Bucket) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel() // the client lists ahead until then
		for o := range b.client.ListObjects(ctx, b.bucket, minio.ListObjectsOptions{Prefix: b.prefix + folder + "/", Recursive: true}) {
			if !yield(strings.TrimPrefix(o.Key, b.prefix), b.failed(o.Err)) || o.Err != nil {
				return
			}
		}
	}
}

// Folders returns the snapshots' folders.
func (b *Bucket) Folders(ctx context.Context) ([]string, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var out []string
	for o := range b.client.ListObjects(ctx, b.bucket, minio.ListObjectsOptions{Prefix: b.prefix}) {
		if o.Err != nil {
			return nil, b.failed(o.Err)
		}
		name, ok := strings.CutSuffix(strings.TrimPrefix(o.Key, b.prefix), "/")
		if !ok || name == "" {
			continue
		}
		// Stores that keep real folders, such as SeaweedFS, still list one whose objects are gone.
		for object, err := range b.List(ctx, name) {
			if err != nil {
				return nil, err
			}
			if !strings.HasSuffix(object, "/") {
				out = append(out, name)
				break
			}
		}
	}
	return out, nil
}

// Sync does nothing: an object that was answered for lasts.
func (b *Bucket) Sync(context.Context) error { return nil }

func (b *Bucket) failed(err error) error {
	if err == nil {
		return nil
	}
	r := minio.ToErrorResponse(err)
	var network net.Error
	switch {
	case r.Code == "NoSuchKey":
		return ErrNotFound
	case r.Code == "NoSuchBucket":
		return fmt.Errorf("%w: there is no bucket %s", ErrAbsent, b.bucket)
	case r.StatusCode == http.StatusInsufficientStorage, r.Code == "XMinioStorageFull", r.Code == "QuotaExceeded", r.Code == "XMinioAdminBucketQuotaExceeded":
		return fmt.Errorf("%w: %s: %s", ErrFull, b.url, r.Message)
	case errors.As(err, &network):
		return fmt.Errorf("%w: %w", ErrAbsent, err)
	}
	return fmt.Errorf("%s: %w", b.url, err)
}
