// Package clocks has the mistakes that TestOneClockInEachComparison must find.
package clocks

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func wrong(v store.View, h *model.Host) []any {
	h.UpChanged = time.Now()
	return []any{time.Since(h.UpChanged), h.Registered.After(time.Now()), time.Until(v.Now()), model.Host{Registered: time.Now()}}
}

func right(v store.View, h *model.Host, began time.Time) bool {
	return v.Now().Sub(h.UpChanged) > time.Minute && time.Since(began) > time.Second
}
