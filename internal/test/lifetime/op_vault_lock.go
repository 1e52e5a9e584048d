package lifetime

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
)

const (
	governance, compliance = "GOVERNANCE", "COMPLIANCE"
	// retainUntil is in the future of both the simulation and the object engine, which has the real time.
	retainUntil  = "2999-01-01T00:00:00.000Z"
	bypassHeader = "X-Amz-Bypass-Governance-Retention"
)

// lock is a version's Object Lock.
type lock struct {
	mode string // of the retention; empty without one
	hold bool
}

var locks = []lock{{}, {mode: governance}, {mode: compliance}, {hold: true}}

// header returns the names and values that set the lock in a request, and show it in a response.
func (l lock) header() (pairs []string) {
	if l.mode != "" {
		pairs = append(pairs, "X-Amz-Object-Lock-Mode", l.mode, "X-Amz-Object-Lock-Retain-Until-Date", retainUntil)
	}
	if l.hold {
		pairs = append(pairs, "X-Amz-Object-Lock-Legal-Hold", "ON")
	}
	return pairs
}

// shownIn returns an error unless a response for a version shows the lock.
func (l lock) shownIn(response http.Header) error {
	for pair := range slices.Chunk(l.header(), 2) {
		if have := response.Get(pair[0]); have != pair[1] {
			return fmt.Errorf("%s is %q instead of %q", pair[0], have, pair[1])
		}
	}
	return nil
}

func legalHold(status string) string {
	return "<LegalHold><Status>" + status + "</Status></LegalHold>"
}

// lockVersion gives an existing version a retention or a legal hold. The next backup must notice that, although the data is
// the same.
func (o *Owner) lockVersion(args []string) func() {
	skipUnless(o.vault != nil)
	at := slices.IndexFunc(o.vault.versions, func(v *vaultVersion) bool { return v.lock == lock{} })
	skipUnless(at >= 0)
	v := o.vault.versions[at]

	if slices.Contains(args, "hold") {
		return func() { o.hold(v) }
	}
	return func() { o.retain(v) }
}

func (o *Owner) hold(v *vaultVersion) {
	o.mustRequest(http.MethodPut, v.in(vaultBucket)+"&legal-hold", legalHold("ON"))
	v.lock.hold, v.replicated, v.changed = true, false, time.Now()
}

func (o *Owner) retain(v *vaultVersion) {
	o.mustRequest(http.MethodPut, v.in(vaultBucket)+"&retention",
		"<Retention><Mode>"+governance+"</Mode><RetainUntilDate>"+retainUntil+"</RetainUntilDate></Retention>")
	v.lock.mode, v.replicated, v.changed = governance, false, time.Now()
}

// checkLock compares the response for a version with its lock, and tries to delete a locked version.
func (o *Owner) checkLock(path string, response http.Header, l lock) {
	if err := l.shownIn(response); err != nil {
		o.fail(KeepsData, "%s has lost its lock: %v", path, err)
	}
	if l == (lock{}) {
		return
	}

	var bypass []string
	if l.mode != governance { // the root user may bypass only that mode
		bypass = []string{bypassHeader, "true"}
	}
	if _, _, err := o.request(http.MethodDelete, path, "", bypass...); harness.Code(err) != "AccessDenied" {
		o.fail(KeepsData, "the lock %+v does not refuse the deletion of %s (%v)", l, path, err)
	}
}
