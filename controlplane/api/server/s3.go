package server

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// ObjectCall is an authenticated request for one of protocol.S3Streamed. Its body has not been read.
type ObjectCall struct {
	*action.Call
	Operation string
	// Request has the bucket in its path, also if the client put it into the host name.
	Request *http.Request
	// HostBucket is the bucket in the host name, or empty.
	HostBucket string
	Signature  *auth.S3Signature
	// Form is set for an upload from an HTML form, whose Operation is PutObject. Request is then the POST request.
	Form *Form

	exchange *exchange
}

// ReadBody reads a body that is not streamed, within the account's share of memory.
func (c *ObjectCall) ReadBody(limit int64) ([]byte, error) {
	return c.exchange.readBody(c.Identity.Account, limit)
}

// Work is Server.Work for the caller. Use it for parsing and authorizing, and not for moving an object's data.
func (c *ObjectCall) Work(body int, fn func() error) error {
	return c.exchange.s.Work(c.Request.Context(), c.Identity.Account, body, fn)
}

// Newer returns the cluster's present state if the call began at least some time ago, and otherwise the call's own state.
func (c *ObjectCall) Newer(after time.Duration) (store.Reader, error) {
	if time.Since(c.exchange.began) < after {
		return c.Tx, nil
	}

	ctx, cancel := context.WithTimeout(c.Request.Context(), c.exchange.s.cfg.Timeout)
	defer cancel()
	return c.exchange.s.view(ctx)
}

// ServeObject authorizes and answers a call. It returns either the status that it wrote, or an error to write.
type ServeObject func(http.ResponseWriter, *ObjectCall) (status int, err error)

// s3Authenticator is an Authenticator that knows S3's signatures, which are checked before the body is read.
type s3Authenticator interface {
	AuthenticateS3(r *http.Request, hostBucket string) (action.Identity, *auth.S3Signature, error)
	AuthenticateForm(r *http.Request, fields map[string]string) (action.Identity, *auth.S3Signature, error)
}

// objectRequests is how many requests for objects an account can have in progress on one server. They take none of the
// slots of the other actions. All anonymous clients count as one account.
const objectRequests = 256

// hostBucket returns the bucket in a host name of the form BUCKET.DOMAIN or BUCKET.s3.DOMAIN, or "".
func (s *Server) hostBucket(host string) (bucket string) {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	host = strings.ToLower(host)
	for _, domain := range s.cfg.BucketDomains {
		if host == domain || host == "s3."+domain {
			return ""
		}
		if name, ok := strings.CutSuffix(host, "."+domain); ok && (bucket == "" || len(name) < len(bucket)) {
			bucket = strings.TrimSuffix(name, ".s3")
		}
	}
	return bucket
}

// IsS3 reports whether a request is signed for S3, or has a bucket's host name. Its path may then be any key.
func (s *Server) IsS3(r *http.Request) bool {
	if s.registry.Service(protocol.S3) == nil {
		return false
	}
	if isFromPage(r) && s.isS3URL(r) {
		return true
	}
	if signs := claimedService(r); signs != "" {
		return signs == protocol.S3
	}
	return strings.HasPrefix(r.Header.Get("Authorization"), "AWS ") || s.isS3URL(r)
}

// isS3URL reports whether a URL is presigned for S3, or has a bucket's host name.
func (s *Server) isS3URL(r *http.Request) bool {
	return claimedService(&http.Request{URL: r.URL}) == protocol.S3 || auth.IsPresignedV2(r.URL.Query()) || s.hasBucket(s.hostBucket(r.Host))
}

// pathIsS3 reports whether a request that neither IsS3 nor the web console claims is for the bucket in its path.
func (s *Server) pathIsS3(r *http.Request) bool {
	bucket, key := protocol.SplitS3Path(r.URL.Path)
	if s.hasBucket(bucket) {
		return isAnonymous(r) || isFromPage(r)
	}
	return bucket != "" && key == "" && isForm(r) && s.registry.Service(protocol.S3) != nil
}

func (s *Server) hasBucket(name string) bool {
	return name != "" && store.Buckets.Get(s.db.Stale(), name) != nil
}

func isAnonymous(r *http.Request) bool {
	q := r.URL.Query()
	return r.Header.Get("Authorization") == "" && !q.Has("X-Amz-Credential") && !q.Has("X-Amz-Signature") && !q.Has("AWSAccessKeyId")
}

// serveService answers a request for any AWS service.
func (s *Server) serveService(w http.ResponseWriter, r *http.Request) {
	c := &exchange{s: s, w: w, r: r, began: time.Now(), id: newRequestID()}
	w.Header().Set("x-amzn-RequestId", c.id)
	s.metrics.inFlight.Inc()
	defer s.metrics.inFlight.Dec()
	defer c.end()
	if s.IsS3(r) || s.pathIsS3(r) {
		c.serveS3()
	} else {
		c.serveAction()
	}
}

func (c *exchange) serveS3() {
	c.service, c.speaks = c.s.registry.Service(protocol.S3), protocol.RESTXML
	c.w.Header().Set("x-amz-request-id", c.id)
	sent := c.r
	inHost := c.addressS3()
	name, key := protocol.SplitS3Path(c.r.URL.Path)
	b := store.Buckets.Get(c.s.db.Stale(), name)
	if b != nil {
		c.w.Header().Set("x-amz-bucket-region", b.Region)
		setCORS(c.w.Header(), c.r, b)
	}
	defer c.observeAccess(b, sent)()

	var err error
	switch route := c.service.S3Route(c.r); {
	case c.r.Method == http.MethodOptions:
		err = c.preflight(b)
	case route == nil && name != "" && key == "" && isForm(c.r):
		err = c.serveForm()
	default:
		err = c.serveRoute(route, sent, inHost)
	}
	if err != nil {
		c.abandonBody()
		c.fail(err)
	}
}

// addressS3 moves a bucket from the host name into the path, and returns that bucket. It also recognizes S3 Control, which
// signs like S3 and has the account in its host name.
func (c *exchange) addressS3() (inHost string) {
	sent := c.r
	c.r, inHost = sent.Clone(sent.Context()), c.s.hostBucket(sent.Host)
	if control := c.s.registry.Service("s3control"); control != nil && (sent.Header.Get("X-Amz-Account-Id") != "" || (inHost == "" && control.Addressed(sent))) {
		c.service, inHost = control, ""
	}
	if inHost != "" {
		c.r.URL.Path, c.r.URL.RawPath = "/"+inHost+sent.URL.Path, ""
	}
	return inHost
}

// serveRoute checks the signature of the request as it was sent, and runs its operation. A request for S3 Control has no route.
func (c *exchange) serveRoute(route *protocol.Route, sent *http.Request, inHost string) error {
	err := c.identifyS3(func(a s3Authenticator) (action.Identity, *auth.S3Signature, error) {
		return a.AuthenticateS3(sent, inHost)
	})
	switch {
	case err != nil:
		return err
	case route == nil && c.service.Name == protocol.S3:
		return apierr.WithStatus(http.StatusMethodNotAllowed, "MethodNotAllowed", "The specified method is not allowed against this resource.")
	case route != nil && c.service.Streams(route.Action):
		c.name = route.Action
		return c.serveObject(nil)
	}
	c.serveAction()
	return nil
}

// identifyS3 sets the caller and the signature.
func (c *exchange) identifyS3(authenticate func(s3Authenticator) (action.Identity, *auth.S3Signature, error)) (err error) {
	verifier, ok := c.s.auth.(s3Authenticator)
	if !ok {
		return protocol.ErrAbsent(protocol.S3)
	}
	if c.who, c.s3, err = authenticate(verifier); err != nil {
		return err
	}

	c.who.Signature = c.s3.Signature
	if c.r.TLS != nil && c.r.TLS.Version != 0 {
		c.who.Signature.TLS = strings.TrimPrefix(tls.VersionName(c.r.TLS.Version), "TLS ")
	}
	if c.who.IsNobody() || !slices.Contains(c.s.cfg.Regions, c.who.Region) { // many S3 tools have no setting for the region
		c.who.Region = c.s.cfg.Regions[0]
	}
	return nil
}

func (c *exchange) serveObject(form *Form) error {
	if c.s.cfg.Objects == nil {
		return apierr.New("UnsupportedOperation", "This server does not store objects.")
	}
	own := []share{{"objects of " + c.who.Account, objectRequests}}
	if !c.s.unsent.take(1, own...) {
		return errThrottled
	}
	c.unsent = own
	ctx, cancel := context.WithTimeout(c.r.Context(), c.s.cfg.Timeout)
	defer cancel()
	if err := c.s.admitCaller(ctx, c.who.Account, noRate); err != nil {
		return err
	}
	view, err := c.s.view(ctx)
	if err != nil {
		return err
	}
	if err := resolveEndpoint(view, &c.who); err != nil {
		return err
	}
	c.s.used(c.who, c.began)
	status, err := c.s.cfg.Objects(c.w, &ObjectCall{c.call(c.r.Context(), view.ReadOnly(), nil), c.name, c.r, c.s.hostBucket(c.r.Host), c.s3, form, c})
	if err != nil {
		c.auditDenial(err)
		return err
	}
	code := ""
	if status >= http.StatusBadRequest {
		code = strings.ReplaceAll(http.StatusText(status), " ", "")
	}
	c.s.metrics.observe(c.service.Name, c.name, code, time.Since(c.began))
	return nil
}

// auditDenial records a denied request for an object. Other requests for objects are too many for the audit trail.
func (c *exchange) auditDenial(err error) {
	e, reads := c.service.Refusal(apierr.From(err)), c.r.Method == http.MethodGet || c.r.Method == http.MethodHead
	to := c.s.cfg.Audit
	if to == nil || e.Code != "AccessDenied" || c.who.IsNobody() || !to.Wants(reads, true) || !c.s.throttle.allow(c.who.Account, readRate, c.began) {
		return
	}
	bucket, key := protocol.SplitS3Path(c.r.URL.Path)
	request := &protocol.Request{Protocol: protocol.RESTXML, Form: map[string][]string{"Bucket": {bucket}, "Key": {key}}}
	to.Add(trail.Call{Who: c.who, Signs: protocol.S3, Action: c.name, Reads: reads, Request: request, ID: c.id, Code: e.Code, Message: e.Message})
}
