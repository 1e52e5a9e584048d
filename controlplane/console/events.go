package console

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// gather is how long changes are batched before they are sent to a page. A single launch writes about ten times.
	gather = 250 * time.Millisecond
	// quiet is the longest time that a stream stays idle, because proxies close idle streams.
	quiet = 20 * time.Second
	// told is the maximum number of IDs that a page receives. Beyond that, the page reloads all instances.
	told = 100
)

// News is a change notification for a page: the IDs of changed instances, and whether anything else in the account
// changed.
type News struct {
	Instances []string `json:"instances,omitempty"`
	Many      bool     `json:"many,omitempty"` // too many to name
	Rest      bool     `json:"rest,omitempty"`
}

// live streams the changes in an account to a page, from this server's state. It contacts no other server.
func (c *Console) live(w http.ResponseWriter, r *http.Request) {
	if !c.listsInstances(r, c.cfg.Regions[0]) { // a user who may not list instances gets no events
		http.Error(w, "you do not have permission to call DescribeInstances", http.StatusForbidden)
		return
	}
	s, out := of(r), http.NewResponseController(w)
	// A page that stops reading is disconnected, because its follower would keep every later version of the state in memory.
	send := func(text string) bool {
		err := out.SetWriteDeadline(time.Now().Add(stalled))
		if err == nil {
			_, err = io.WriteString(w, text)
		}
		return err == nil && out.Flush() == nil && out.SetWriteDeadline(time.Time{}) == nil
	}
	_ = out.SetReadDeadline(time.Time{})
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("Cache-Control", "no-store")
	ctx, cancel := c.whileSigned(r)
	defer cancel()
	beat := time.NewTicker(quiet)
	defer beat.Stop()
	follow := c.cfg.DB.Follow()
	if !send(": hello\n\n") {
		return
	}
	for {
		changed := c.cfg.DB.Changed()
		wrote, known := follow.Next()
		if n := newsOf(follow.View(), wrote, known, s.Account); n.Many || n.Rest || len(n.Instances) > 0 {
			b, _ := json.Marshal(n) // cannot fail: only plain values
			if !send(fmt.Sprintf("data: %s\n\n", b)) {
				return
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-beat.C:
			if !send(":\n\n") {
				return
			}
		case <-changed:
			if !backoff.Sleep(ctx, gather) {
				return
			}
		}
	}
}

// newsOf returns the changes in some writes that concern an account.
func newsOf(v store.View, wrote []store.Write, known bool, account string) (n News) {
	if !known {
		return News{Many: true, Rest: true}
	}
	seen := map[string]bool{}
	for _, w := range wrote {
		id := ""
		if before, after, ok := store.Instances.In(w); ok {
			if row := either(before, after); row != nil && row.Account == account {
				id = row.ID
			}
		} else if before, after, ok := store.Boots.In(w); ok {
			if row := either(before, after); row != nil {
				if i := store.Instances.Get(v, row.Instance); i != nil && i.Account == account {
					id = i.ID
				}
			}
		} else if before, after, ok := store.Interfaces.In(w); ok {
			if row := either(before, after); row != nil && row.Account == account {
				id, n.Rest = row.Instance, true
			}
		} else if concerns(w, account) {
			n.Rest = true
		}
		if id != "" && !seen[id] {
			seen[id] = true
			n.Instances = append(n.Instances, id)
		}
	}
	if len(n.Instances) > told {
		n.Instances, n.Many = nil, true
	}
	slices.Sort(n.Instances)
	return n
}

// concerns reports whether a write changes a list that an account's pages show. Hosts belong to no account.
func concerns(w store.Write, account string) bool {
	return w.ShownTo() == account || w.Table() == store.Hosts.Name()
}

func either[R any](before, after *R) *R {
	if after != nil {
		return after
	}
	return before
}

// theirs reports whether the API shows a session's user an instance.
func (c *Console) theirs(r *http.Request, id string) bool {
	i := store.Instances.Get(c.cfg.DB.Stale(), id)
	if i == nil || i.Account != of(r).Account {
		return false
	}
	return client.Call(r.Context(), c.asUser(r, i.Region), &gen.DescribeInstancesRequest{
		InstanceIds: []string{id},
	}) == nil
}

// listsInstances reports whether a session's user may call DescribeInstances.
func (c *Console) listsInstances(r *http.Request, region string) bool {
	return client.Call(r.Context(), c.asUser(r, region), &gen.DescribeInstancesRequest{
		MaxResults: new(int64(5)),
	}) == nil
}

// LastStart is an instance's last start.
type LastStart struct {
	At    time.Time         `json:"at"`
	Steps []model.BootEvent `json:"steps"`
	// Migrated says that the steps are those of a live migration.
	Migrated bool `json:"migrated,omitempty"`
	// Restarted says why Mica has restarted the instance by itself.
	Restarted string `json:"restarted,omitempty"`
	// GuestStarted is not changed by a migration. It is zero if it is unknown.
	GuestStarted time.Time `json:"guest_started,omitzero"`
}

// hostID matches a host's ID in a sentence, which accounts must not see.
var hostID = regexp.MustCompile(` host-\w+`)

// lastStart responds with the steps of an instance's last start. Only the operator gets their details, which can reveal
// the host.
func (c *Console) lastStart(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	if !c.theirs(r, id) {
		http.Error(w, "instance "+id+" not found", http.StatusNotFound)
		return
	}
	v := c.cfg.DB.Stale()
	out := LastStart{Steps: []model.BootEvent{}}
	if i := store.Instances.Get(v, id); i != nil {
		if b := lifecycle.Boot(v, i); b != nil {
			out = LastStart{At: b.Created, Steps: append(out.Steps, b.Steps...), Migrated: b.Move.From != "", GuestStarted: b.GuestStarted()}
			out.Restarted = hostID.ReplaceAllString(b.Restart.Why, "")
		}
	}
	slices.SortStableFunc(out.Steps, func(x, y model.BootEvent) int { return x.At.Compare(y.At) })
	for i := range out.Steps {
		if !c.isOperator(of(r)) {
			out.Steps[i].Detail = ""
		}
	}
	answer(w, out)
}

// stalled is how long a page may take to read one message.
const stalled = 10 * time.Second
