package acm

import (
	"context"
	"errors"
	"iter"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Config names the CA that issues requested certificates.
type Config struct {
	// Directory is the URL of the CA's ACME directory. Setting it states that the operator agrees to the CA's terms. If it is
	// empty, RequestCertificate is refused, and nothing is renewed.
	Directory string
	// Email is the contact of the ACME accounts. It may be empty.
	Email string
	// Transport connects to the CA.
	Transport http.RoundTripper
}

const noDirectory = "This cloud has no CA for requested certificates. Ask the operator to set --acme-directory, --acme-accept-terms and --listen-dns."

const (
	// validationTime is how long ACM waits for a new certificate's validation.
	validationTime = 72 * time.Hour
	// The pause after a failed order doubles between these bounds. Let's Encrypt allows five failed validations an hour.
	firstPause, longestPause = 4 * time.Minute, time.Hour
	orderTimeout             = 3 * time.Minute
)

// issuer orders and renews the requested certificates. It runs on the leader. An order that a lost leader began is not
// resumed: the new leader begins another when the pause is over.
type issuer struct {
	Config
	log *slog.Logger
}

func (s *issuer) loop() reconcile.Loop {
	return reconcile.Loop{
		Name: "certificate", Keys: requests, Do: s.reconcile, Hint: hintRequests, Interval: time.Minute, Workers: 4,
		Account: store.CertificateRequests.Account, Urgent: true, Timeout: orderTimeout + time.Minute,
	}
}

func requests(v store.View) iter.Seq[string] {
	return reconcile.Where(store.CertificateRequests, store.CertificateRequests.List(v), nil)
}

func hintRequests(v store.View, w store.Write, hint func(string)) {
	if _, req, _ := store.CertificateRequests.In(w); req != nil {
		hint(req.ID)
	}
	if _, set, _ := store.RecordSets.In(w); set != nil && strings.HasPrefix(set.Name, "_acme-challenge.") {
		for req := range store.CertificateRequests.List(v) {
			if req.Ended == "" && (req.Issued.IsZero() || req.Renewing) {
				hint(req.ID)
			}
		}
	}
}

func (s *issuer) reconcile(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	req := store.CertificateRequests.Get(v, id)
	switch {
	case req == nil || req.Ended != "":
		return 0, nil
	case req.Issued.IsZero() && now.Sub(req.Requested) > validationTime:
		return 0, change(ctx, db, "EndCertificateRequest", id, func(tx *store.Tx, req *model.CertificateRequest) error {
			req.Ended = statusTimedOut
			return removeChallenges(tx, id)
		})
	case now.Before(req.Due):
		return min(req.Due.Sub(now), time.Hour), nil
	case !req.Issued.IsZero() && !req.Renewing:
		return time.Millisecond, change(ctx, db, "BeginCertificateRenewal", id, func(_ *store.Tx, req *model.CertificateRequest) error {
			req.Renewing = true
			return nil
		})
	case unvalidated(v, req) != "": // the CA is not asked, because it limits failed validations
		return 0, nil
	}
	// The attempt is recorded first, so that a server that keeps crashing does not flood the CA.
	err := change(ctx, db, "OrderCertificate", id, func(tx *store.Tx, req *model.CertificateRequest) error {
		req.Due = now.Add(backoff.Between(firstPause, longestPause).After(req.Attempts + 1))
		req.Attempts++
		return removeChallenges(tx, id)
	})
	if err != nil {
		return 0, err
	}
	issued, failure := s.order(ctx, db, req)
	if ctx.Err() != nil {
		return 0, ctx.Err()
	}
	if failure != nil {
		s.log.Warn("cannot get a certificate by ACME", "certificate", id, "err", failure)
	}
	return 0, change(ctx, db, "FinishCertificateOrder", id, func(tx *store.Tx, req *model.CertificateRequest) error {
		if failure != nil {
			fail(req, failure)
			return removeChallenges(tx, id)
		}
		return errors.Join(install(tx, req, issued, now), removeChallenges(tx, id))
	})
}

// fail records a failed order. Only a first order can fail for good: a certificate that is in use is worth more attempts.
func fail(req *model.CertificateRequest, err error) {
	var final bool
	if req.Reason, req.Problem, final = classify(err); final && req.Issued.IsZero() {
		req.Ended = statusFailed
	}
}

// install stores a new certificate, which listeners then get like any other change. It is renewed after two thirds of its life.
func install(tx *store.Tx, req *model.CertificateRequest, issued *issued, now time.Time) error {
	x := *store.Certificates.Get(tx, req.ID) // it is deleted together with its request
	x.Leaf, x.Chain, x.Key = issued.leaf, issued.chain, issued.key
	req.Renewed, req.Renewing, req.Issued = !req.Issued.IsZero(), false, tx.Now()
	req.Attempts, req.Reason, req.Problem = 0, "", ""
	req.Due = issued.notAfter.Add(-issued.notAfter.Sub(issued.notBefore) / 3)
	if soonest := now.Add(time.Minute); req.Due.Before(soonest) { // the clocks of the CA and the server may differ
		req.Due = soonest
	}
	return store.Certificates.Put(tx, &x)
}

// change updates a request, unless its certificate was deleted.
func change(ctx context.Context, db store.DB, action, id string, edit func(*store.Tx, *model.CertificateRequest) error) error {
	return db.Update(ctx, store.Meta{Action: action, Actor: "control"}, func(tx *store.Tx) error {
		stored := store.CertificateRequests.Get(tx, id)
		if stored == nil {
			return nil
		}
		req := *stored
		req.Updated = tx.Now()
		if err := edit(tx, &req); err != nil {
			return err
		}
		return store.CertificateRequests.Put(tx, &req)
	})
}

func removeChallenges(tx *store.Tx, certificate string) error {
	for c := range store.DNSChallengesByCertificate.All(tx, certificate) {
		if err := store.DNSChallenges.Delete(tx, c.ID); err != nil {
			return err
		}
	}
	return nil
}
