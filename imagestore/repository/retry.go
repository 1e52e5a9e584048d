package repository

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/micacloud/mica/internal/base/backoff"
)

// retryTiming says how requests to a bucket are retried.
type retryTiming struct {
	timeout      time.Duration // how long a request is retried
	shortTimeout time.Duration // replaces timeout until the bucket has answered once, and under WithShortRetries
	firstPause   time.Duration // the wait before the first retry; doubles with each attempt
	longestPause time.Duration // the limit of that doubling
	stallLimit   time.Duration // an attempt is abandoned when no byte moves for this long; grows after a stall
}

var defaultTiming = retryTiming{
	timeout: 5 * time.Minute, shortTimeout: 15 * time.Second,
	firstPause: 100 * time.Millisecond, longestPause: 5 * time.Second,
	stallLimit: 20 * time.Second,
}

// shortRetriesKey is the context key that WithShortRetries sets.
type shortRetriesKey struct{}

// WithShortRetries returns a context under which a request to a bucket is retried for 15 seconds instead of five
// minutes. It is for callers that report an outage and try again by themselves.
func WithShortRetries(ctx context.Context) context.Context {
	return context.WithValue(ctx, shortRetriesKey{}, true)
}

// retry repeats an idempotent request until it succeeds, fails permanently, or runs out of time. It translates the
// error to this package's errors where possible, and includes the last failure of the store or the network.
func (b *Bucket) retry(ctx context.Context, request func(context.Context) error) error {
	began, stall := time.Now(), b.timing.stallLimit
	var last error
	for failures := 1; ctx.Err() == nil; failures++ {
		err := request(withStallLimit(ctx, stall))
		if err == nil || s3Error(err).Code == minio.NoSuchKey {
			b.answered.Store(true)
			return b.translateError(err)
		}
		if ctx.Err() != nil && (errors.Is(err, ctx.Err()) || errors.Is(err, context.Cause(ctx))) {
			break
		}

		// If the URL names no region, the S3 client learns it from the first error response, so retry once.
		learned := last == nil && b.options.Region == "" && s3Error(err).Region != ""
		if !learned && !b.temporary(err) {
			return b.translateError(err)
		}

		last = err
		left := b.retryTimeout(ctx) - time.Since(began)
		if left <= 0 {
			return fmt.Errorf("%w: %s failed for %v: %w", ErrAbsent, b.url, time.Since(began).Round(time.Second), err)
		}
		if errors.Is(err, errStalled) {
			stall = min(2*stall, 4*b.timing.stallLimit) // the link may only be slow
		}

		pause := backoff.Between(b.timing.firstPause, b.timing.longestPause).After(failures)
		backoff.Sleep(ctx, min(pause/2+rand.N(pause/2+1), left))
	}
	return b.interruptedError(ctx, last)
}

// retryTimeout returns how long a request under ctx is retried.
func (b *Bucket) retryTimeout(ctx context.Context) time.Duration {
	if !b.answered.Load() || ctx.Value(shortRetriesKey{}) != nil {
		return b.timing.shortTimeout
	}
	return b.timing.timeout
}

// interruptedError returns the error for a request whose context ended. last is that request's last failure. If it is
// nil, the latest failure of any request to the bucket is reported, so that the cause of an outage is named whichever
// of many parallel requests returns first.
func (b *Bucket) interruptedError(ctx context.Context, last error) error {
	last = cmp.Or(last, b.transport.lastFailure())
	switch {
	case last != nil:
		return fmt.Errorf("%w: %s: %w (stopped retrying: %w)", ErrAbsent, b.url, last, ctx.Err())
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return fmt.Errorf("%w: %s did not respond in time: %w", ErrAbsent, b.url, ctx.Err())
	}
	return context.Cause(ctx)
}

// s3Error returns the S3 error response in err, or the zero value.
func s3Error(err error) minio.ErrorResponse {
	r, _ := errors.AsType[minio.ErrorResponse](err)
	return r
}

// temporaryCodes are the S3 error codes that are retried regardless of their HTTP status.
var temporaryCodes = []string{
	"SlowDown", "Throttling", "ThrottlingException", "RequestLimitExceeded", "RequestThrottled", "RequestTimeout",
	"IncompleteBody", "InternalError", "OperationAborted", "ConditionalRequestConflict",
}

// temporaryStatus reports whether a request that got this HTTP status is worth retrying.
func temporaryStatus(status int) bool {
	switch status {
	case http.StatusNotImplemented, http.StatusHTTPVersionNotSupported, http.StatusInsufficientStorage:
		return false
	}
	return status >= 499 || status == http.StatusRequestTimeout || status == http.StatusTooManyRequests
}

// temporary reports whether the same request may succeed later.
func (b *Bucket) temporary(err error) bool {
	if r := s3Error(err); r.Code != "" || r.StatusCode != 0 {
		return !isFull(r) && (temporaryStatus(r.StatusCode) || slices.Contains(temporaryCodes, r.Code))
	}
	op, _ := errors.AsType[*net.OpError](err)
	switch {
	case isErrorType[*tls.CertificateVerificationError](err), isErrorType[tls.RecordHeaderError](err), errors.Is(err, http.ErrSchemeMismatch):
		return false
	case op != nil && slices.Contains([]string{"dial", "proxyconnect", "remote error"}, op.Op), isErrorType[*xml.SyntaxError](err):
		// If the store has answered before, it is probably restarting. If it never has, the address is probably wrong.
		return b.answered.Load()
	}
	return isErrorType[net.Error](err) || errors.Is(err, errStalled) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF)
}

func isErrorType[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

// isFull reports whether a response says that the bucket is out of space or over its quota.
func isFull(r minio.ErrorResponse) bool {
	return r.StatusCode == http.StatusInsufficientStorage ||
		slices.Contains([]string{"XMinioStorageFull", "QuotaExceeded", "XMinioAdminBucketQuotaExceeded"}, r.Code)
}

// translateError maps an error of the S3 client to ErrNotFound, ErrAbsent or ErrFull where one applies.
func (b *Bucket) translateError(err error) error {
	switch r := s3Error(err); {
	case err == nil:
		return nil
	case r.Code == minio.NoSuchKey:
		return ErrNotFound
	case r.Code == minio.NoSuchBucket:
		return fmt.Errorf("%w: bucket %s does not exist", ErrAbsent, b.bucket)
	case isFull(r):
		return fmt.Errorf("%w: %s: %s", ErrFull, b.url, r.Message)
	case isErrorType[net.Error](err):
		return fmt.Errorf("%w: %w", ErrAbsent, err)
	}
	return fmt.Errorf("%s: %w", b.url, err)
}
