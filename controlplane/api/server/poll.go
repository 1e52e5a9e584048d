package server

import (
	"context"
	"reflect"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

// errNothing is the leader's answer to a long poll whose handler wrote nothing. No client sees it.
var errNothing = apierr.New("NothingReceived", "Another request was faster.")

// looks is how often a long poll checks the state. A timer also notices what becomes due without a write, and costs
// less in a busy cloud than waking at each commit.
var looks = backoff.Between(5*time.Millisecond, 100*time.Millisecond)

// poll answers a long poll. It waits on the server that got the request, and involves the leader only when there is work.
func (c *exchange) poll(ctx context.Context, in wire.Input) (wire.Output, error) {
	view, err := c.s.view(ctx)
	if err != nil {
		return nil, err
	}
	if err := c.authorize(ctx, view, in); err != nil {
		return nil, err
	}
	c.leave() // a waiting request needs no slot, memory or turn

	for n := 1; ; n++ {
		state, err := c.action.Poll(c.call(ctx, c.s.db.Stale().ReadOnly(), nil), in)
		if err != nil {
			return nil, err
		}

		if state.Ready {
			var out wire.Output
			err := c.s.withinShares(ctx, c.who.Account, c.size, func(ctx context.Context) (err error) {
				out, err = c.carryOut(ctx, in)
				return err
			})
			if !apierr.Is(err, errNothing.Code) {
				return out, err
			}
		}

		left := state.Wait - time.Since(c.began)
		if left <= 0 || c.s.stopping.Load() || !backoff.Sleep(ctx, min(left, looks.After(n))) {
			return reflect.New(c.action.OutputType).Interface(), nil
		}
	}
}
