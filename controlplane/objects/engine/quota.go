package engine

import (
	"net/http"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// countLife bounds the time for which an engine misses the writes of another engine in the same store.
const countLife = 15 * time.Minute

// quota enforces Ticket.Limit. It asks the store for an account's bytes at the first write, adds every later write, and asks
// again before it refuses a write. An external store has to list all objects for that.
type quota struct {
	store    backend
	accounts sync.Map // of *meter, by objects.AccountPrefix
}

type meter struct {
	sync.Mutex
	used    int64 // at least the stored bytes
	pending int64 // of the writes in progress
	counted time.Time
	changed bool // since the count
}

// do runs a call if its owner has room for it.
func (q *quota) do(c *call) (*http.Response, error) {
	var size int64
	switch {
	case c.Method == http.MethodGet || c.Method == http.MethodHead:
		return q.store.do(c)
	case c.payload != nil:
		size = objects.Charge(max(c.payload.size, c.MaxLength))
	case c.Operation == "CreateMultipartUpload", c.addsMarker():
		size = objects.Charge(0)
	}

	stored, _ := q.accounts.LoadOrStore(objects.AccountPrefix(c.bucket), new(meter))
	m := stored.(*meter)
	if size == 0 {
		defer m.settle(0)
	} else if err := q.reserve(c, m, size); err == nil {
		defer m.settle(size)
	} else if !c.addsMarker() {
		return nil, err
	} else if q.isAbsent(c) { // a full account can still hide an object behind a marker, but cannot add further markers
		return respond(http.StatusNoContent), nil
	}
	return q.store.do(c)
}

func (c *call) addsMarker() bool {
	return c.Operation == "DeleteObject" && c.Versioning != "" && c.Query.Get("versionId") == ""
}

func (q *quota) isAbsent(c *call) bool {
	head := *c
	head.Request = objects.ForVersion("HeadObject", http.MethodHead, c.Key, "")
	head.Raw, head.Keys = true, c.Keys
	resp, err := q.store.do(&head)
	if err != nil {
		return apierr.From(err).Status == http.StatusNotFound
	}
	resp.Body.Close()
	return resp.StatusCode == http.StatusNotFound
}

// reserve admits a write. The caller must pass size to settle when the write has ended.
func (q *quota) reserve(c *call, m *meter, size int64) error {
	m.Lock()
	defer m.Unlock()
	if c.Limit != nil {
		fits := func() bool { return m.used+m.pending+size <= *c.Limit }
		if time.Since(m.counted) > countLife || (!fits() && m.changed) {
			used, err := q.store.usage(c.ctx, objects.AccountPrefix(c.bucket))
			if err != nil {
				return err
			}
			m.used, m.counted, m.changed = used, time.Now(), false
		}
		if !fits() {
			return apierr.WithStatus(http.StatusForbidden, "QuotaExceeded", "The bucket's owner has %d bytes left, and this request needs %d. "+
				"Delete objects, old versions or incomplete uploads, or ask for more of the quota bucket-storage.", max(*c.Limit-m.used-m.pending, 0), size)
		}
	}
	m.pending += size
	return nil
}

func (m *meter) settle(size int64) {
	m.Lock()
	defer m.Unlock()
	m.pending, m.used, m.changed = m.pending-size, m.used+size, true
}
