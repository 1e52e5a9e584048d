package console

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// client returns a client that calls the API's handler with a key and with r's source address. It sends each request
// only once, because a page is waiting.
func (c *Console) client(r *http.Request, key auth.Temporary, region string) *client.Client {
	send := func(call *http.Request, service string, body []byte) (*http.Response, error) {
		if err := call.Context().Err(); err != nil {
			return nil, err
		}
		from := r.Clone(call.Context())
		from.Header.Set("X-Amz-Target", call.Header.Get("X-Amz-Target"))

		got := &responseRecorder{header: http.Header{}, code: http.StatusOK}
		to := apiRequest{call.Method, region, service, call.URL.RequestURI(), call.Header.Get("Content-Type"), body}
		if err := c.send(got, from, key, to); err != nil {
			return nil, err
		}
		return &http.Response{StatusCode: got.code, Header: got.header, Body: io.NopCloser(&got.body)}, nil
	}
	return &client.Client{Region: region, Send: send, Tries: 1}
}

// asUser returns a client that acts as a request's user.
func (c *Console) asUser(r *http.Request, region string) *client.Client {
	return c.client(r, of(r).Temporary, region)
}

// retrying is asUser for work of many calls, which throttling must not end. The region is in the request's path.
func (c *Console) retrying(r *http.Request) *client.Client {
	api := c.asUser(r, r.PathValue("region"))
	api.Tries = 0
	return api
}

// refuse answers with an error. If the error comes from the API, the page gets its status, code and request ID.
func refuse(w http.ResponseWriter, err error) {
	status, code, message := http.StatusBadRequest, "", err.Error()
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		cause := e.Error()
		if call, ok := errors.AsType[*client.Error](err); ok {
			cause = call.Error()
			w.Header().Set("X-Amzn-Requestid", call.RequestID)
		}
		status, code, message = e.Status, e.Code, strings.Replace(message, cause, e.Message, 1)
	}

	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	answer(w, map[string]string{"code": code, "message": message})
}

// call passes a page's call on to the API.
func (c *Console) call(w http.ResponseWriter, r *http.Request) {
	if r.PathValue("service") == "s3" { // this handler would hold a whole object in memory
		http.Error(w, "requests for S3 must go to "+prefix+"s3/REGION", http.StatusNotFound)
		return
	}
	body := new(bytes.Buffer)
	if _, err := body.ReadFrom(http.MaxBytesReader(w, r.Body, maxBody)); err != nil {
		http.Error(w, err.Error(), http.StatusRequestEntityTooLarge)
		return
	}
	got := &responseRecorder{header: w.Header(), code: http.StatusOK}

	// The path keeps its escaping, because one segment can be an ARN with a slash.
	segments := strings.SplitN(strings.TrimPrefix(r.URL.EscapedPath(), prefix+"api/"), "/", 3)
	uri := url.URL{Path: "/" + r.PathValue("path"), RawPath: "/" + segments[len(segments)-1], RawQuery: r.URL.RawQuery}

	// A REST call names its method in a header, so that it passes the same checks of its origin as every POST.
	to := apiRequest{
		method: cmp.Or(r.Header.Get("X-Mica-Method"), http.MethodPost), region: r.PathValue("region"),
		service: r.PathValue("service"), path: uri.RequestURI(), kind: r.Header.Get("Content-Type"), body: body.Bytes(),
	}
	if err := c.send(got, r, of(r).Temporary, to); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	got.send(w, strings.Contains(r.Header.Get("Accept-Encoding"), "gzip"))
}

// maxBody is the API's own limit.
const maxBody = 1 << 20

// apiRequest is a request to the API. path may have a query string, and kind is the type of the body.
type apiRequest struct {
	method, region, service, path, kind string
	body                                []byte
}

// forward sends a form to EC2 as a request's user, in the region of the request's path.
func (c *Console) forward(w http.ResponseWriter, r *http.Request, form []byte) error {
	to := apiRequest{http.MethodPost, r.PathValue("region"), "ec2", "/", "application/x-www-form-urlencoded", form}
	return c.send(w, r, of(r).Temporary, to)
}

// send sends a request to the API with r's source address. It signs the request if there is a key.
func (c *Console) send(w http.ResponseWriter, r *http.Request, key auth.Temporary, q apiRequest) error {
	to, err := http.NewRequestWithContext(r.Context(), q.method, "http://"+r.Host+q.path, bytes.NewReader(q.body))
	if err != nil {
		return err
	}
	to.RemoteAddr, to.TLS, to.RequestURI = r.RemoteAddr, r.TLS, q.path
	to.Header.Set("Content-Type", q.kind)
	if key.Token != "" {
		to.Header.Set("X-Amz-Security-Token", key.Token)
	}
	if target := r.Header.Get("X-Amz-Target"); target != "" {
		to.Header.Set("X-Amz-Target", target)
	}
	if key.AccessKey != "" {
		signer := auth.Signer{AccessKey: key.AccessKey, Secret: key.Secret, Region: q.region, Service: q.service}
		if err := signer.Sign(to, q.body, c.cfg.Wall()); err != nil {
			return err
		}
	}
	to.Header.Set("User-Agent", strings.TrimSpace(useragent.Console+" "+r.UserAgent()))
	c.cfg.API.ServeHTTP(w, to)
	return nil
}

// responseRecorder captures an API response for the console's own use.
type responseRecorder struct {
	header http.Header
	code   int
	body   bytes.Buffer
}

func (k *responseRecorder) Header() http.Header         { return k.header }
func (k *responseRecorder) Write(b []byte) (int, error) { return k.body.Write(b) }
func (k *responseRecorder) WriteHeader(code int)        { k.code = code }

// worthPacking is the smallest response size that is compressed. A thousand instances shrink from 4 MB to 0.1 MB.
const worthPacking = 4 << 10

// send forwards a response to a page. The headers are already set on w.
func (k *responseRecorder) send(w http.ResponseWriter, packed bool) {
	if !packed || k.body.Len() < worthPacking {
		w.WriteHeader(k.code)
		_, _ = w.Write(k.body.Bytes()) // an error means that the browser is gone
		return
	}
	k.header.Set("Content-Encoding", "gzip")
	k.header.Del("Content-Length")
	w.WriteHeader(k.code)
	z, _ := gzip.NewWriterLevel(w, gzip.BestSpeed) // cannot fail: the level is valid
	_, _ = z.Write(k.body.Bytes())
	_ = z.Close()
}
