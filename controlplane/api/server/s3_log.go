package server

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/lazy"
)

// AccessLog takes a line of a bucket's server access log, for a request that began at a time. It must not wait.
type AccessLog func(b *model.Bucket, at time.Time, line string)

// maxLogField limits a client's text in a line. It has room for any key, URL-encoded.
const maxLogField = 4 << 10

// loggedResponse observes a response for the access log.
type loggedResponse struct {
	http.ResponseWriter
	status    int
	began     time.Time // when the status was written
	sent      int64
	code      string // of an error
	isObject  bool   // a successful response has an object's data, which may look like an error
	formKey   string
	deletions []accessEntry
}

var errorCode = regexp.MustCompile(`^\s*(?:<\?xml[^>]*>\s*)?<Error[^>]*>\s*<Code>(\w+)<`)

// Unwrap is for http.ResponseController.
func (w *loggedResponse) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (w *loggedResponse) WriteHeader(status int) {
	if w.status == 0 {
		w.status, w.began = status, time.Now()
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *loggedResponse) Write(b []byte) (int, error) {
	if w.status == 0 {
		w.status, w.began = http.StatusOK, time.Now()
	}
	if !w.isObject || w.status >= http.StatusBadRequest { // a slow operation can fail after its status 200
		if m := errorCode.FindSubmatch(b); m != nil {
			w.code = string(m[1])
		}
	}
	n, err := w.ResponseWriter.Write(b)
	w.sent += int64(n)
	return n, err
}

// accessEntry has the fields that differ between the lines of one request.
type accessEntry struct{ operation, key, version, code string }

// LogDeletion adds a line for one key of DeleteObjects to the bucket's access log. code is empty after a success.
func (c *ObjectCall) LogDeletion(key, version, code string) {
	if w, ok := c.exchange.w.(*loggedResponse); ok {
		w.deletions = append(w.deletions, accessEntry{"BATCH.DELETE.OBJECT", key, version, code})
	}
}

// observeAccess prepares the access logs of a request's bucket, which may be nil, and of a copy's source. Call finish after
// the response.
func (c *exchange) observeAccess(b *model.Bucket, sent *http.Request) (finish func()) {
	isLogged := func(b *model.Bucket) bool { return b != nil && b.Logging.Grant.Is() }
	source, read := c.copySource()
	if c.s.cfg.AccessLog == nil || c.service.Name != protocol.S3 || (!isLogged(b) && !isLogged(source)) {
		return func() {}
	}
	_, key := protocol.SplitS3Path(c.r.URL.Path)
	w := &loggedResponse{ResponseWriter: c.w, isObject: c.r.Method == http.MethodGet}
	c.w = w

	return func() {
		key = cmp.Or(key, w.formKey)
		own := accessEntry{c.loggedOperation(key), key, c.r.URL.Query().Get("versionId"), w.code}
		line := c.accessLines(w, sent)
		if isLogged(b) {
			for _, e := range append(w.deletions, own) {
				c.s.cfg.AccessLog(b, c.began, line(b, e, e == own))
			}
		}
		if isLogged(source) && strings.HasPrefix(own.operation, "REST.COPY.") {
			read.operation, read.code = own.operation+"_GET", w.code
			c.s.cfg.AccessLog(source, c.began, line(source, read, false))
		}
	}
}

// copySource returns the bucket and the object that a copy reads, or nil.
func (c *exchange) copySource() (*model.Bucket, accessEntry) {
	path, version, _ := strings.Cut(c.r.Header.Get("X-Amz-Copy-Source"), "?versionId=")
	path, err := url.QueryUnescape(path)
	if err != nil || path == "" {
		return nil, accessEntry{}
	}
	name, key, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	return store.Buckets.Get(c.s.db.Stale(), name), accessEntry{key: key, version: version}
}

// loggedResources has S3's names in logs for the subresources in a query. The first match counts.
var loggedResources = [][2]string{
	{"uploads", "UPLOADS"}, {"uploadId", "UPLOAD"}, {"delete", "MULTI_OBJECT_DELETE"}, {"acl", "ACL"}, {"tagging", "TAGGING"},
	{"retention", "RETENTION"}, {"legal-hold", "LEGAL_HOLD"}, {"attributes", "OBJECT_ATTRIBUTES"}, {"versions", "BUCKETVERSIONS"},
	{"policy", "BUCKETPOLICY"}, {"policyStatus", "POLICY_STATUS"}, {"logging", "LOGGING_STATUS"}, {"location", "LOCATION"},
	{"versioning", "VERSIONING"}, {"lifecycle", "LIFECYCLE"}, {"encryption", "ENCRYPTION"}, {"cors", "CORS"}, {"website", "WEBSITE"},
	{"notification", "NOTIFICATION"}, {"replication", "REPLICATION"}, {"accelerate", "ACCELERATE"}, {"requestPayment", "REQUEST_PAYMENT"},
	{"object-lock", "OBJECT_LOCK_CONFIGURATION"}, {"publicAccessBlock", "PUBLIC_ACCESS_BLOCK"}, {"ownershipControls", "OWNERSHIP_CONTROLS"},
}

// loggedOperation returns a name such as REST.GET.OBJECT. It also works for a request that was refused before it was routed.
func (c *exchange) loggedOperation(key string) string {
	method, resource, query := c.r.Method, "BUCKET", c.r.URL.Query()
	if i := slices.IndexFunc(loggedResources, func(r [2]string) bool { return query.Has(r[0]) }); i >= 0 {
		resource = loggedResources[i][1]
	} else if key != "" {
		resource = "OBJECT"
	}

	switch {
	case method == http.MethodOptions:
		resource = "PREFLIGHT"
	case resource == "UPLOAD" && method == http.MethodPut:
		resource = "PART"
	case resource == "TAGGING" && key != "":
		resource = "OBJECT_TAGGING"
	}
	if method == http.MethodPut && c.r.Header.Get("X-Amz-Copy-Source") != "" && (resource == "OBJECT" || resource == "PART") {
		method = "COPY"
	}
	return "REST." + method + "." + resource
}

// accessLines returns a function that formats the request's lines. Only the whole request's line has its URI and its sizes.
func (c *exchange) accessLines(w *loggedResponse, sent *http.Request) func(b *model.Bucket, e accessEntry, whole bool) string {
	var requester, signature, authentication, cipher, protocolVersion string
	s := c.who.Signature
	if c.who.Account != "" {
		requester, signature, authentication = c.who.ARN(), "SigV2", "AuthHeader"
		if strings.HasPrefix(s.Algorithm, "AWS4") {
			signature = "SigV4"
		}
		if s.Form {
			authentication = "HtmlForm"
		} else if s.Presigned {
			authentication = "QueryString"
		}
	}
	if t := sent.TLS; t != nil && t.Version != 0 {
		cipher, protocolVersion = tls.CipherSuiteName(t.CipherSuite), strings.Replace(tls.VersionName(t.Version), " ", "v", 1)
	}
	address, _, _ := splitRemote(sent.RemoteAddr)

	return func(b *model.Bucket, e accessEntry, whole bool) string {
		uri, transfer := "-", `- - - - "-" "-"`
		if whole {
			uri, transfer = quotedField(sent.Method+" "+redactedURI(sent.URL)+" "+sent.Proto), c.transferFields(w, sent)
		}
		return strings.Join([]string{
			b.Account, b.Name, c.began.UTC().Format("[02/Jan/2006:15:04:05 -0700]"), logField(address), logField(requester), c.id,
			logField(e.operation), logField(strings.NewReplacer("%2F", "/", "+", "%20").Replace(url.QueryEscape(e.key))), uri,
			numberField(int64(w.status)), logField(e.code), transfer, logField(e.version), "-", // the host ID
			logField(signature), logField(cipher), logField(authentication), logField(sent.Host), logField(protocolVersion),
			"-", "-\n", // the access point, and whether an ACL was required
		}, " ")
	}
}

// transferFields returns the bytes sent, the object's size, the total time, the time to the status, the referrer and the agent.
func (c *exchange) transferFields(w *loggedResponse, sent *http.Request) string {
	size, bytes, firstByte := "", w.sent, "-"
	switch h := w.Header(); {
	case w.status >= http.StatusMultipleChoices:
	case h.Get("Content-Range") != "":
		_, size, _ = strings.Cut(h.Get("Content-Range"), "/")
	case c.name == "GetObject" || c.name == "HeadObject":
		size = h.Get("Content-Length")
	case c.name == "PutObject" || c.name == "UploadPart":
		size = cmp.Or(h.Get("X-Amz-Object-Size"), sent.Header.Get("X-Amz-Decoded-Content-Length"))
		if size == "" && sent.Method == http.MethodPut {
			size = numberField(sent.ContentLength)
		}
	}
	if sent.Method == http.MethodHead {
		bytes = 0
	}
	if w.status != 0 {
		firstByte = strconv.FormatInt(w.began.Sub(c.began).Milliseconds(), 10)
	}

	referrer := ""
	if u, err := url.Parse(sent.Referer()); err == nil { // the page's own URL may be presigned
		referrer = (&url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}).String()
	}
	return fmt.Sprint(numberField(bytes), " ", logField(size), " ", time.Since(c.began).Milliseconds(), " ", firstByte, " ",
		quotedField(referrer), " ", quotedField(sent.UserAgent()))
}

// loggedParameters are the query parameters whose values cannot be secrets.
var loggedParameters = strings.Fields("versionId partNumber uploadId prefix delimiter marker start-after key-marker version-id-marker " +
	"max-keys max-parts max-uploads list-type encoding-type fetch-owner x-id X-Amz-Algorithm X-Amz-Date X-Amz-Expires X-Amz-SignedHeaders Expires")

// parameterName excludes a name that is really an encoded query, which could contain a signature.
var parameterName = lazy.Regexp(`^[A-Za-z0-9-]{1,64}$`)

// redactedURI returns a URL's path and query, with only the values of loggedParameters.
func redactedURI(u *url.URL) string {
	if u.RawQuery == "" {
		return u.EscapedPath()
	}
	const maxParameters, redacted = 64, "XXXX"
	pairs := strings.SplitN(u.RawQuery, "&", maxParameters+1)
	pairs = pairs[:min(len(pairs), maxParameters)]
	for i, pair := range pairs {
		if name, value, _ := strings.Cut(pair, "="); !parameterName.MatchString(name) {
			pairs[i] = redacted
		} else if value != "" && !slices.Contains(loggedParameters, name) {
			pairs[i] = name + "=" + redacted
		}
	}
	return u.EscapedPath() + "?" + strings.Join(pairs, "&")
}

func numberField(n int64) string {
	if n <= 0 {
		return "-"
	}
	return strconv.FormatInt(n, 10)
}

func logField(text string) string { return escapeField(text, ` "\[]`) }

func quotedField(text string) string { return `"` + escapeField(text, `"\`) + `"` }

// escapeField URL-encodes the special bytes and all that are not printable ASCII, so that a client's text stays one field.
func escapeField(text, special string) string {
	var out strings.Builder
	for i := 0; i < len(text) && out.Len() < maxLogField; i++ {
		if b := text[i]; b < ' ' || b > '~' || strings.IndexByte(special, b) >= 0 {
			fmt.Fprintf(&out, "%%%02X", b)
		} else {
			out.WriteByte(b)
		}
	}
	return cmp.Or(out.String(), "-")
}
