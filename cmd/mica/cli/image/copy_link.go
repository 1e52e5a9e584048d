package image

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/units"
)

const (
	// tryTime limits one try, because a broken link often just drops packets. All blocks in transit fit into it at 0.3 Mbit/s.
	tryTime = 2 * time.Minute
	// maxAnswer is far more than a block, or a page of a list.
	maxAnswer = 64 << 20
)

// errLinkDown means that a cloud has not answered for as long as the user wanted to wait.
var errLinkDown = errors.New("gave up waiting")

// link is a client.Transport that repeats a request for as long as a cloud is out of reach. A client's own retries end after a
// minute, which is too short for a router that restarts in the middle of a long copy.
type link struct {
	api      *cli.API
	next     client.Transport
	patience time.Duration
	say      func(string)
	giveUp   context.CancelCauseFunc

	down atomic.Bool // so that only one of the waiting requests reports it
}

func (l *link) send(r *http.Request, service string, body []byte) (*http.Response, error) {
	var firstFailure time.Time
	for tries := 1; ; tries++ {
		response, err := l.try(r, service, body)
		if err == nil && l.down.CompareAndSwap(true, false) {
			l.say(l.api.Endpoint + " answers again.")
		}
		if err == nil || r.Context().Err() != nil {
			return response, err
		}

		if firstFailure.IsZero() {
			firstFailure = time.Now()
			defer cli.BeginActivity("Waiting for " + l.api.Endpoint)()
		}
		if time.Since(firstFailure) >= l.patience {
			l.giveUp(fmt.Errorf("%w for %s: %v", errLinkDown, l.api.Endpoint, err))
			return nil, err
		}

		if l.down.CompareAndSwap(false, true) {
			l.say(fmt.Sprintf("%s does not answer (%s). Trying again for up to %s.",
				l.api.Endpoint, cli.Printable(err.Error()), units.FormatDuration(l.patience)))
		}
		l.api.HTTP.CloseIdleConnections() // a router that has restarted no longer knows them
		if !backoff.Sleep(r.Context(), backoff.Between(250*time.Millisecond, 15*time.Second).After(tries)) {
			return nil, err
		}
	}
}

// try also reads the response, because the link can break in the middle of a block.
func (l *link) try(r *http.Request, service string, body []byte) (*http.Response, error) {
	ctx, cancel := context.WithTimeout(r.Context(), tryTime)
	defer cancel()

	response, err := l.next(r.WithContext(ctx), service, body)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()

	answer, err := io.ReadAll(io.LimitReader(response.Body, maxAnswer))
	if err != nil {
		return nil, err
	}

	// A proxy or a server answers so while the server, its leader or the snapshot's host is away.
	switch response.StatusCode {
	case http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		if e := apierr.FromResponse(response.StatusCode, answer); e == nil {
			return nil, errors.New(response.Status)
		} else if e.Code != "RequestLimitExceeded" { // the client slows down by itself
			return nil, e
		}
	}

	complete := *response
	complete.Body = io.NopCloser(bytes.NewReader(answer))
	return &complete, nil
}
