package accounts

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/units"
)

// wait is a type of resource that a host still has. Buckets have no host.
type wait struct{ host, noun string }

// The nouns of waits.
const (
	waitInstance = "instance"
	waitVolume   = "volume"
	waitSnapshot = "snapshot"
	waitNode     = "network service" // a NAT gateway, or a node of an endpoint or a load balancer
	waitStray    = "unknown guest"
	waitBucket   = "bucket"
)

// await makes the next barrier end the pass.
func (p *pass) await(host, noun string) {
	if p.waits == nil {
		p.waits = map[wait]int{}
	}
	p.waits[wait{host, noun}]++
}

// barrier holds back the later steps while an earlier step waits.
func barrier(p *pass) error {
	if len(p.waits) > 0 {
		return errPause
	}
	return nil
}

// awaitStray waits for the operator to deal with a stray guest. Until then, the guest needs its network.
func awaitStray(p *pass, s *model.Stray) error {
	p.await(s.Host, waitStray)
	return nil
}

// awaitBucket waits for Remover.emptyBucket, which cannot run in a transaction.
func awaitBucket(p *pass, _ *model.Bucket) error {
	p.await("", waitBucket)
	return nil
}

// Waiting returns sentences that say what the deletion or reset of an account is waiting for, and what the operator can do.
func Waiting(v store.View, account string) (out []string) {
	a := store.Accounts.Get(v, account)
	if !a.Removing() {
		return nil
	}
	p := &pass{account: new(*a), left: defaultBatch}
	_, _ = store.Rehearse(v, func(tx *store.Tx) error { // the leader gets the same error, and records it as the Problem
		p.Tx = tx
		_, err := p.run()
		return err
	})
	byHost := map[string][]string{}
	for w, n := range p.waits {
		byHost[w.host] = append(byHost[w.host], units.Count(n, w.noun))
	}
	for _, host := range slices.Sorted(maps.Keys(byHost)) {
		slices.Sort(byHost[host])
		out = append(out, describeWait(store.Hosts.Get(v, host), strings.Join(byHost[host], ", "), p.waits[wait{host, waitStray}] > 0))
	}
	if a.Removal.Problem != "" {
		out = append(out, "The last attempt failed and will be repeated: "+a.Removal.Problem)
	}
	return out
}

func describeWait(h *model.Host, what string, strays bool) string {
	switch {
	case h == nil:
		return fmt.Sprintf("Removing %s.", what)
	case !h.Up:
		return fmt.Sprintf("Host %s is down, and still has %s. Start the host, or run `mica host remove --lost %[1]s` if it is "+
			"permanently lost.", h.Name, what)
	case strays:
		return fmt.Sprintf("Host %s still has %s. Run `mica instance end ID` for each unknown guest that `mica doctor` lists.",
			h.Name, what)
	}
	return fmt.Sprintf("Host %s is removing %s.", h.Name, what)
}
