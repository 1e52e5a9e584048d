package engine

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/versity/versitygw/backend"
	"github.com/versity/versitygw/s3err"
	"github.com/versity/versitygw/s3response"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// minCharge is what an empty object or a directory counts, so that the quota also bounds the number of files.
	minCharge = 4 << 10
	// countLife bounds the time for which an engine misses the writes of another engine in the same store.
	countLife = 15 * time.Minute
)

func charge(size int64) int64 { return max(size, minCharge) }

// metered enforces Ticket.Limit. It stores no totals, which a crash could make wrong. It counts an account's bytes at the
// first write, adds every later write, and counts again before it refuses a write.
type metered struct {
	store
	accounts sync.Map // of *meter, by objects.AccountPrefix
}

type meter struct {
	sync.Mutex
	used    int64 // at least the stored bytes
	pending int64 // of the writes in progress
	counted time.Time
	changed bool // since the count
}

func newMetered(s store) *metered { return &metered{store: s} }

func (m *metered) meterOf(bucket string) *meter {
	a, _ := m.accounts.LoadOrStore(strings.Clone(objects.AccountPrefix(bucket)), new(meter)) // fiber reuses the string's memory
	return a.(*meter)
}

// reserve admits a write. The caller must pass size to settle when the write has ended.
func (m *metered) reserve(ctx context.Context, bucket string, size int64) error {
	a := m.meterOf(bucket)
	a.Lock()
	defer a.Unlock()
	if limit := ticketOf(ctx).Limit; limit != nil {
		fits := func() bool { return a.used+a.pending+size <= *limit }
		if time.Since(a.counted) > countLife || !fits() && a.changed {
			used, err := m.usage(ctx, objects.AccountPrefix(bucket))
			if err != nil {
				return err
			}
			a.used, a.counted, a.changed = used, time.Now(), false
		}
		if !fits() {
			return refusal(http.StatusForbidden, "QuotaExceeded", "The bucket's owner uses %d of %d bytes, and this request needs %d more. "+
				"Delete objects, old versions or incomplete uploads, or ask for more of the quota bucket-storage.", a.used+a.pending, *limit, size)
		}
	}
	a.pending += size
	return nil
}

func (m *metered) settle(bucket string, size int64) {
	a := m.meterOf(bucket)
	a.Lock()
	defer a.Unlock()
	a.pending, a.used, a.changed = a.pending-size, a.used+size, true
}

func withQuota[T any](ctx context.Context, m *metered, bucket string, size int64, write func() (T, error)) (out T, err error) {
	if err := m.reserve(ctx, bucket, size); err != nil {
		return out, err
	}
	defer m.settle(bucket, size)
	return write()
}

// chargeAt adds the directories that a key may need.
func chargeAt(key string, size int64) int64 {
	return charge(size) + int64(strings.Count(key, "/"))*minCharge
}

// sourceSize returns the size of a copy's source.
func (m *metered) sourceSize(ctx context.Context) int64 {
	s := ticketOf(ctx).Source
	head, err := m.HeadObject(ctx, &s3.HeadObjectInput{Bucket: &s.BucketID, Key: &s.Key, VersionId: &s.Version})
	if err != nil {
		return 0 // the copy reports it
	}
	return ptr.Val(head.ContentLength)
}

func (m *metered) PutObject(ctx context.Context, in s3response.PutObjectInput) (s3response.PutObjectOutput, error) {
	return withQuota(ctx, m, *in.Bucket, chargeAt(*in.Key, ptr.Val(in.ContentLength)), func() (s3response.PutObjectOutput, error) {
		return m.store.PutObject(ctx, in)
	})
}

func (m *metered) CopyObject(ctx context.Context, in s3response.CopyObjectInput) (s3response.CopyObjectOutput, error) {
	return withQuota(ctx, m, *in.Bucket, chargeAt(*in.Key, m.sourceSize(ctx)), func() (s3response.CopyObjectOutput, error) {
		return m.store.CopyObject(ctx, in)
	})
}

func (m *metered) CreateMultipartUpload(ctx context.Context, in s3response.CreateMultipartUploadInput) (s3response.InitiateMultipartUploadResult, error) {
	return withQuota(ctx, m, *in.Bucket, chargeAt(*in.Key, 2*minCharge), func() (s3response.InitiateMultipartUploadResult, error) {
		return m.store.CreateMultipartUpload(ctx, in)
	})
}

func (m *metered) UploadPart(ctx context.Context, in *s3.UploadPartInput) (*s3.UploadPartOutput, error) {
	return withQuota(ctx, m, *in.Bucket, charge(ptr.Val(in.ContentLength)), func() (*s3.UploadPartOutput, error) {
		return m.store.UploadPart(ctx, in)
	})
}

func (m *metered) UploadPartCopy(ctx context.Context, in *s3.UploadPartCopyInput) (s3response.CopyPartResult, error) {
	_, size, _ := backend.ParseCopySourceRange(m.sourceSize(ctx), ptr.Val(in.CopySourceRange)) // the copy reports a bad range
	return withQuota(ctx, m, *in.Bucket, charge(size), func() (s3response.CopyPartResult, error) { return m.store.UploadPartCopy(ctx, in) })
}

func (m *metered) CompleteMultipartUpload(ctx context.Context, in *s3.CompleteMultipartUploadInput) (s3response.CompleteMultipartUploadResult, string, error) {
	defer m.settle(*in.Bucket, 0)
	return m.store.CompleteMultipartUpload(ctx, in)
}

func (m *metered) AbortMultipartUpload(ctx context.Context, in *s3.AbortMultipartUploadInput) error {
	defer m.settle(*in.Bucket, 0)
	return m.store.AbortMultipartUpload(ctx, in)
}

// DeleteObject counts a delete marker. Without room, it still hides an object behind a marker, but adds no marker to a marker.
func (m *metered) DeleteObject(ctx context.Context, in *s3.DeleteObjectInput) (*s3.DeleteObjectOutput, error) {
	size := int64(0)
	if ptr.Val(in.VersionId) == "" && ticketOf(ctx).Versioning != "" {
		if m.reserve(ctx, *in.Bucket, minCharge) == nil {
			size = minCharge
		} else if _, err := m.HeadObject(ctx, &s3.HeadObjectInput{Bucket: in.Bucket, Key: in.Key}); isMissing(err) {
			return &s3.DeleteObjectOutput{}, nil
		}
	}
	defer m.settle(*in.Bucket, size)
	return m.store.DeleteObject(ctx, in)
}

func isMissing(err error) bool {
	e, ok := errors.AsType[s3err.APIError](err)
	return ok && e.HTTPStatusCode == http.StatusNotFound
}

func (m *metered) DeleteBucket(ctx context.Context, bucket string) error {
	defer m.settle(bucket, 0)
	return m.store.DeleteBucket(ctx, bucket)
}
