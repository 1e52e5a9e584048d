package server

import (
	"context"
	"errors"
	"net/http"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var (
	errOverloaded = apierr.WithStatus(http.StatusServiceUnavailable, "Unavailable", "The server is overloaded. Please try again shortly.")
	errCrowded    = apierr.WithStatus(http.StatusServiceUnavailable, "Unavailable",
		"Too many large requests are in progress. Please try again shortly.")
	errThrottled = apierr.WithStatus(http.StatusServiceUnavailable, "RequestLimitExceeded", "Request limit exceeded.")
	// errOnce is for a call with a client token whose outcome is unknown. Clients retry it, and the token makes it run
	// only once. Unavailable says that nothing was done.
	errOnce = apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable",
		"The outcome of the request is not yet known. Retry with the same client token; the request will be applied only once.")
	errDryRun  = apierr.WithStatus(http.StatusPreconditionFailed, "DryRunOperation", "Request would have succeeded, but DryRun flag is set.")
	errTooMuch = apierr.New("ResourceCountExceeded",
		"The request is too large, including the tags and user data of all affected resources. Nothing was changed. "+
			"Split it into requests with fewer instances or resources.")
	errMismatch = apierr.New("IdempotentParameterMismatch", "The request uses the same client token as a previous, but non-identical request. Do not reuse a client token with different parameters.")
)

func errTooLarge(limit int64) error {
	return apierr.WithStatus(http.StatusRequestEntityTooLarge, "RequestEntityTooLarge", "The request body is larger than the limit of %d bytes.", limit)
}

func bodyError(err error, limit int64) error {
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return errTooLarge(limit)
	}
	if errors.Is(err, errCrowded) {
		return errCrowded
	}
	return apierr.New("MalformedQueryString", "The request body could not be read.")
}

// clientError turns any error into what the client receives. own reports whether the
// fault is the server's, and so is to be logged.
func clientError(err error) (e *apierr.Error, own bool) {
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		return e, e.Cause != "" || (e.Status >= 500 && e.Status != http.StatusServiceUnavailable)
	}
	switch {
	case errors.Is(err, store.ErrNotLeader):
		return apierr.WithStatus(http.StatusServiceUnavailable, "Unavailable",
			"The server cannot accept changes at the moment. Nothing was changed. Please try again shortly."), false
	case errors.Is(err, store.ErrUnknownOutcome):
		return apierr.WithStatus(http.StatusInternalServerError, "InternalError",
			"The request may or may not have been applied. Retry with the same ClientToken, or check the resource before you retry."), true
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return apierr.WithStatus(http.StatusServiceUnavailable, "Unavailable", "The request took too long. Please try again."), false
	}
	return apierr.From(err), true
}
