package site

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"time"

	"golang.org/x/sync/semaphore"
	"golang.org/x/time/rate"

	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/sitecopy"
)

// This file answers the sites that this cloud has invited. Such a site may have been taken over, so it can only add to its store.

// caller is an authenticated site.
type caller struct {
	site *model.Site
	// byInvitation means that it has shown the invitation instead of its secret.
	byInvitation bool
}

var errUnknownCaller = errors.New("the other site does not accept this secret or token: it has expired, was used, or the site was " +
	"removed there; get a new token with `mica site invite`")

// authenticate finds the site of a request.
func authenticate(v store.View, r *http.Request) (caller, bool) {
	secret, _ := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
	hash := link.Hash(secret)
	for site := range store.Sites.List(v) {
		switch {
		case !site.Invited || isTrial(v):
		case hash == site.SecretHash:
			return caller{site: site}, true
		case hash == site.InvitationHash && v.Now().Before(site.InvitationEnds):
			return caller{site: site, byInvitation: true}, true
		}
	}
	return caller{}, false
}

// Admit returns the handler for any server's API port. It refuses strangers before their bodies are read, and passes other
// requests to next, which must bring them to the leader's ServeHTTP.
func (s *Service) Admit(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		v, err := s.DB.Read(r.Context())
		if err != nil {
			refuse(w, http.StatusServiceUnavailable, errors.New("the other site has no leader now"))
			return
		}
		if _, known := authenticate(v, r); !known {
			refuse(w, http.StatusUnauthorized, errUnknownCaller)
			return
		}

		// The API's own limits are too short for a slow link. Without deadlines, a writer has nothing to extend.
		control, deadline := http.NewResponseController(w), time.Now().Add(link.PatientLimit)
		_ = control.SetReadDeadline(deadline)
		_ = control.SetWriteDeadline(deadline)
		next.ServeHTTP(w, r)
	})
}

func refuse(w http.ResponseWriter, status int, err error) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(sitecopy.FailureOf(err)) // the caller may have left
}

// admission bounds what one site costs the leader.
type admission struct {
	memory *semaphore.Weighted // the bytes of its requests in progress
	writes *rate.Limiter       // its requests that write to the state or walk a copy
}

const (
	// siteMemory leaves room for a large blob beside the requests of connections that have died.
	siteMemory = 2 * sitecopy.MaxBlob
	// requestMemory is the least that a request counts, which also bounds their number.
	requestMemory = 1 << 20
)

func (s *Service) admissionOf(site string) (a *admission) {
	s.locked(site, func(m *memory) {
		if m.admission == nil {
			m.admission = &admission{memory: semaphore.NewWeighted(siteMemory), writes: rate.NewLimiter(5, 30)}
		}
		a = m.admission
	})
	return a
}

// ServeHTTP answers a site's request on the leader.
func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	who, known := authenticate(s.DB.Stale(), r)
	path := strings.TrimPrefix(r.URL.Path, link.Prefix)

	// Until it is used, an invitation can also read, so that a rebuilt site can restore its whole cloud before it runs.
	mayRead := r.Method == http.MethodGet && known && !who.site.InvitationUsed
	if !known || (who.byInvitation && path != link.PathRedeem && !mayRead) {
		refuse(w, http.StatusUnauthorized, errUnknownCaller)
		return
	}
	if r.ContentLength < 0 || r.ContentLength > sitecopy.MaxBlob {
		refuse(w, http.StatusBadRequest, errors.New("the request has no length, or is too large"))
		return
	}

	a, size := s.admissionOf(who.site.Name), max(r.ContentLength, requestMemory)
	if r.Method == http.MethodPost && a.writes.Wait(r.Context()) != nil {
		return
	}
	if r.Method == http.MethodGet { // only its host knows the size of a blob
		size = siteMemory / 8
	}
	if a.memory.Acquire(r.Context(), size) != nil {
		return
	}
	defer a.memory.Release(size)

	out, err := s.answer(r, who, path)
	switch blob, isBlob := out.([]byte); {
	case errors.Is(err, errUnknownCaller):
		refuse(w, http.StatusUnauthorized, err)
	case err != nil:
		refuse(w, http.StatusConflict, err)
	case isBlob:
		w.Header().Set("Content-Type", "application/octet-stream")
		_, _ = w.Write(blob) // the caller asks again
	default:
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(out)
	}
}

// answer returns a blob, or a value for JSON.
func (s *Service) answer(r *http.Request, who caller, path string) (any, error) {
	ctx, site := r.Context(), who.site
	held := s.storeOf(site).limited(site.Held.Quota)

	// The paths that end in a slash are followed by a digest.
	var digest sitecopy.Digest
	if name, rest, named := strings.Cut(path, "/"); named {
		if err := digest.UnmarshalText([]byte(rest)); err != nil {
			return nil, err
		}
		path = name + "/"
	}

	switch r.Method + " " + path {
	case "PUT " + link.PathBlobs:
		return nil, putBlob(r, held, digest)
	case "GET " + link.PathBlobs:
		return held.Get(ctx, sitecopy.Ref{Digest: digest})
	case "POST " + link.PathMissing:
		return held.Missing(ctx, digest)
	case "GET " + link.PathCopies:
		listed, err := held.call(ctx, sitecopy.OpList, sitecopy.Request{})
		return listed.Copies, err
	case "POST " + link.PathCopies:
		return nil, withBody(r, func(in link.Commitment) error { return s.commit(ctx, site, held, in) })
	case "POST " + link.PathVerify:
		return nil, s.beginVerifying(ctx, site.Name)
	case "POST " + link.PathRedeem:
		return nil, withBody(r, func(in link.Redemption) error { return s.redeemed(ctx, who, in) })
	case "POST " + link.PathNews:
		if err := withBody(r, func(in link.News) error { return s.hear(ctx, site.Name, in, false) }); err != nil {
			return nil, err
		}
		return s.newsFor(s.DB.Stale(), site.Name, false), nil
	}
	return nil, errors.New("the other site does not know this request; it may need an upgrade")
}

func withBody[In any](r *http.Request, use func(In) error) error {
	var in In
	if err := json.NewDecoder(io.LimitReader(r.Body, link.MaxMessage)).Decode(&in); err != nil {
		return errors.New("the request is invalid or too large")
	}
	return use(in)
}

func putBlob(r *http.Request, to hostStore, digest sitecopy.Digest) error {
	blob := make([]byte, r.ContentLength)
	if _, err := io.ReadFull(r.Body, blob); err != nil {
		return err
	}
	if sitecopy.Sum(blob) != digest {
		return errors.New("a blob has changed on its way")
	}
	return to.Put(r.Context(), blob)
}

func (s *Service) commit(ctx context.Context, site *model.Site, held hostStore, in link.Commitment) error {
	if in.Kind != sitecopy.Backup && in.Kind != sitecopy.Incoming {
		return errors.New("the other site does not know this kind of copy")
	}
	if err := held.Commit(ctx, in.Root, in.Kind); err != nil {
		return err
	}
	_, err := s.refresh(ctx, site.Name)
	return err
}

// redeemed replaces a site's secret, and uses its invitation up.
func (s *Service) redeemed(ctx context.Context, who caller, in link.Redemption) error {
	if _, err := sitecopy.ParseDigest(in.SecretHash); err != nil || !who.byInvitation {
		return errUnknownCaller
	}
	return s.update(ctx, "RedeemSiteInvitation", func(tx *store.Tx) error {
		site := store.Sites.Get(tx, who.site.Name)
		if site == nil || site.InvitationHash != who.site.InvitationHash || (site.InvitationUsed && site.SecretHash != in.SecretHash) {
			return errUnknownCaller
		}
		return edit(tx, site.Name, func(site *model.Site) { site.SecretHash, site.InvitationUsed = in.SecretHash, true })
	})
}
