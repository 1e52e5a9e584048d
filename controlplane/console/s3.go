package console

import (
	"cmp"
	"mime"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// s3URL returns the S3 URL that a page asks for. The parameter Path has BUCKET/KEY, because browsers and routers would
// rewrite some keys in a real path. All other parameters are S3's.
func s3URL(r *http.Request) *url.URL {
	query := r.URL.Query()
	u := &url.URL{Path: "/" + query.Get("Path")}
	query.Del("Path")
	u.RawQuery = strings.ReplaceAll(query.Encode(), "+", "%20")
	return u
}

func s3Signer(r *http.Request) auth.Signer {
	return auth.Signer{AccessKey: of(r).AccessKey, Secret: of(r).Secret, Region: r.PathValue("region"), Service: "s3"}
}

// callS3 streams a request to S3 as the user, and streams the response back. Only a POST can name another method, so a
// link can only download.
func (c *Console) callS3(w http.ResponseWriter, r *http.Request) {
	to := r.Clone(r.Context())
	if r.Method == http.MethodPost {
		to.Method = cmp.Or(r.Header.Get("X-Mica-Method"), r.Method)
	}
	to.URL, to.Host = s3URL(r), "localhost" // the console's own host name could look like a bucket's
	to.RequestURI = to.URL.RequestURI()
	to.Header = http.Header{"X-Amz-Security-Token": {of(r).Token}, "X-Amz-Content-Sha256": {"UNSIGNED-PAYLOAD"}}
	if kind := r.Header.Get("Content-Type"); kind != "" {
		to.Header.Set("Content-Type", kind)
	}
	if err := s3Signer(r).Sign(to, nil, c.cfg.Wall()); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	to.Header.Set("User-Agent", strings.TrimSpace(useragent.Console+" "+r.UserAgent()))
	out := &attachment{ResponseWriter: w, name: path.Base(to.URL.Path), headOnly: to.Method == http.MethodHead}
	c.cfg.API.ServeHTTP(out, to)
	out.WriteHeader(http.StatusOK)
}

// bucketSize answers with the bytes that the usage ledger last measured for the bucket in the parameter Path, or with 0
// if there is no measurement. S3 has no action for that, so the user needs the permission for HeadBucket instead.
func (c *Console) bucketSize(w http.ResponseWriter, r *http.Request) {
	name := r.URL.Query().Get("Path")
	head, got := r.Clone(r.Context()), &responseRecorder{header: http.Header{}, code: http.StatusOK}
	head.Method, head.URL.RawQuery = http.MethodHead, url.Values{"Path": {name}}.Encode()
	c.callS3(got, head)
	if got.code != http.StatusOK {
		http.Error(w, "the size needs an existing bucket and the permission s3:ListBucket", got.code)
		return
	}

	answer(w, ptr.Val(store.BucketSizes.Get(c.cfg.DB.Stale(), name)).Bytes)
}

func disposition(name string) string {
	return mime.FormatMediaType("attachment", map[string]string{"filename": name})
}

// attachment replaces an object's own headers, so that a browser saves the object and never shows, runs or caches it.
type attachment struct {
	http.ResponseWriter
	name            string
	headOnly, begun bool
}

func (a *attachment) WriteHeader(status int) {
	if a.begun {
		return
	}
	a.begun = true
	h := a.Header()
	h.Set("Content-Type", "application/octet-stream")
	h.Set("Content-Disposition", disposition(a.name))
	h.Set("Content-Security-Policy", "sandbox; default-src 'none'")
	h.Set("Cache-Control", "no-store")
	h.Del("Content-Encoding") // the file gets the stored bytes
	h.Del("Accept-Ranges")
	if a.headOnly { // the browser has sent a POST, and would wait for the body
		h.Del("Content-Length")
	}
	a.ResponseWriter.WriteHeader(status)
}

func (a *attachment) Write(b []byte) (int, error) {
	a.WriteHeader(http.StatusOK)
	return a.ResponseWriter.Write(b)
}

// Unwrap lets the API extend the connection's deadlines.
func (a *attachment) Unwrap() http.ResponseWriter { return a.ResponseWriter }

// shareObject presigns a download with the session's credentials. The link ends with the session, and S3 checks the user's
// permissions at each use.
func (c *Console) shareObject(w http.ResponseWriter, r *http.Request) {
	in, now, u := r.URL.Query(), c.cfg.Wall(), s3URL(r)
	seconds, err := strconv.ParseInt(in.Get("Seconds"), 10, 32)
	if _, key, _ := strings.Cut(in.Get("Path"), "/"); err != nil || seconds < 1 || key == "" {
		http.Error(w, "a link needs an object and a duration", http.StatusBadRequest)
		return
	}
	query := url.Values{
		"X-Amz-Security-Token": {of(r).Token}, "versionId": in["versionId"],
		"response-content-type": {"application/octet-stream"}, "response-content-disposition": {disposition(path.Base(u.Path))},
	}
	u.RawQuery = strings.ReplaceAll(query.Encode(), "+", "%20")
	life := min(time.Duration(seconds)*time.Second, of(r).Ends.Sub(c.cfg.Now()))
	if err := s3Signer(r).Presign(&http.Request{Method: http.MethodGet, Host: r.Host, URL: u}, now, life); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	answer(w, map[string]any{"path": u.RequestURI(), "ends": now.Add(life)})
}
