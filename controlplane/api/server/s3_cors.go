package server

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// maxPreflightHeaders limits the work for a preflight request, which anybody can send.
const maxPreflightHeaders = 100

// isFromPage reports whether a browser may have sent a request after a preflight. A browser remembers a preflight by its URL,
// so the URL must decide whether such a request is for S3. If a header could, then a bucket's CORS rule would let a page
// send requests to the web console or to another service.
func isFromPage(r *http.Request) bool { return r.Header.Get("Origin") != "" }

// matchesWildcard compares a text with a pattern that has at most one "*".
func matchesWildcard(pattern, text string) bool {
	before, after, found := strings.Cut(pattern, "*")
	if !found {
		return pattern == text
	}
	rest, ok := strings.CutPrefix(text, before)
	return ok && strings.HasSuffix(rest, after)
}

// findCORSRule returns the first rule that allows a request, or nil. headers are in lower case.
func findCORSRule(b *model.Bucket, origin, method string, headers []string) *model.CORSRule {
	for i, rule := range b.CORS {
		lacks := func(header string) bool {
			return !slices.ContainsFunc(rule.Headers, func(pattern string) bool { return matchesWildcard(strings.ToLower(pattern), header) })
		}
		if slices.Contains(rule.Methods, method) && slices.ContainsFunc(rule.Origins, func(pattern string) bool { return matchesWildcard(pattern, origin) }) &&
			!slices.ContainsFunc(headers, lacks) {
			return &b.CORS[i]
		}
	}
	return nil
}

// setCORS adds the headers that let a page read the response. It runs before the signature is checked, so errors have them too.
func setCORS(h http.Header, r *http.Request, b *model.Bucket) {
	if len(b.CORS) == 0 {
		return
	}
	h.Set("Vary", "Origin, Access-Control-Request-Headers, Access-Control-Request-Method")
	if origin := r.Header.Get("Origin"); origin != "" {
		if rule := findCORSRule(b, origin, r.Method, nil); rule != nil {
			allowOrigin(h, rule, origin)
		}
	}
}

func allowOrigin(h http.Header, rule *model.CORSRule, origin string) {
	if slices.Contains(rule.Origins, "*") {
		h.Set("Access-Control-Allow-Origin", "*")
	} else {
		h.Set("Access-Control-Allow-Origin", origin)
		h.Set("Access-Control-Allow-Credentials", "true") // S3 never reads a cookie
	}
	h.Set("Access-Control-Allow-Methods", strings.Join(rule.Methods, ", "))
	if len(rule.Expose) > 0 {
		h.Set("Access-Control-Expose-Headers", strings.Join(rule.Expose, ", "))
	}
	if rule.HasMaxAge {
		h.Set("Access-Control-Max-Age", strconv.FormatInt(rule.MaxAge, 10))
	}
}

// preflight answers an OPTIONS request for a bucket, which may be nil. A signature in the URL is not checked, because it is
// for the request that follows.
func (c *exchange) preflight(b *model.Bucket) error {
	origin, method := c.r.Header.Get("Origin"), c.r.Header.Get("Access-Control-Request-Method")
	headers := strings.FieldsFunc(strings.ToLower(strings.Join(c.r.Header.Values("Access-Control-Request-Headers"), ",")),
		func(r rune) bool { return r == ',' || r == ' ' || r == '\t' })
	switch {
	case origin == "" || method == "":
		return apierr.New("BadRequest", "A preflight request must have the headers Origin and Access-Control-Request-Method.")
	case len(headers) > maxPreflightHeaders:
		return apierr.New("BadRequest", "A preflight request can ask for at most %d headers.", maxPreflightHeaders)
	case b == nil || len(b.CORS) == 0 || store.Accounts.Get(c.s.db.Stale(), b.Account).Locked():
		return apierr.WithStatus(http.StatusForbidden, "AccessForbidden", "CORS is not enabled for this bucket. Add a rule with PutBucketCors.")
	}
	rule := findCORSRule(b, origin, method, headers)
	if rule == nil {
		return apierr.WithStatus(http.StatusForbidden, "AccessForbidden", "No CORS rule of the bucket allows this origin, method and headers.")
	}

	allowOrigin(c.w.Header(), rule, origin)
	if len(headers) > 0 {
		c.w.Header().Set("Access-Control-Allow-Headers", strings.Join(headers, ", "))
	}
	c.w.WriteHeader(http.StatusOK)
	c.s.metrics.observe(c.service.Name, "", "", time.Since(c.began))
	return nil
}
