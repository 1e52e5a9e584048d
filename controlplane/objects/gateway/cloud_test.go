package gateway

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/internal/test/require"
)

func TestMain(m *testing.M) {
	objectstest.Main()
	os.Exit(m.Run())
}

// client sends requests to a front end with real policies and a real engine.
type client struct {
	t      *testing.T
	api    *servicetest.Caller
	url    string
	store  *objects.Router
	dir    string       // of the store
	signer *auth.Signer // nil is anonymous
}

// newCloud returns the root user of an account that has the bucket "data".
func newCloud(t *testing.T) client { return newCloudAt(t, objects.Location{}) }

func newCloudAt(t *testing.T, at objects.Location) client {
	if at == (objects.Location{}) {
		at.Dir = t.TempDir()
	}
	c := client{t: t, store: objectstest.New(t, at), dir: at.Dir}
	c.api = servicetest.NewCaller(t, "s3", func(cfg *services.Config) { cfg.Objects = c.store }).Root(servicetest.Account, servicetest.Region)
	env := c.api.Env
	cfg := server.Config{Regions: []string{servicetest.Region}, Access: env.Access, Objects: New(env), BucketDomains: []string{"cloud.test"}}
	front, err := server.New(cfg, c.api.DB, env.Registry, server.Signed(&auth.Verifier{Lookup: auth.FromStore(c.api.DB)}))
	require.NoError(t, err)
	web := httptest.NewServer(front)
	t.Cleanup(web.Close)
	c.url = web.URL
	c = c.root(servicetest.Account)
	c.ok("PUT /data", "")
	return c
}

func (c client) withKey(id, secret string) client {
	c.signer = &auth.Signer{AccessKey: id, Secret: secret, Region: servicetest.Region, Service: "s3"}
	return c
}

func (c client) root(account string) client { return c.withKey("AK"+account, "secret") }

func (c client) anonymous() client {
	c.signer = nil
	return c
}

func policyOf(statements ...string) string {
	return `{"Version":"2012-10-17","Statement":[` + strings.Join(statements, ",") + `]}`
}

func (c client) user(name string, statements ...string) client {
	c.api.Do(`iam:CreateUser {"UserName":%q}`, name)
	if len(statements) > 0 {
		c.api.Do(`iam:PutUserPolicy {"UserName":%q,"PolicyName":"p","PolicyDocument":%q}`, name, policyOf(statements...))
	}
	key := c.api.Do(`iam:CreateAccessKey {"UserName":%q}`, name)
	return c.withKey(key.Get("AccessKey.AccessKeyId"), key.Get("AccessKey.SecretAccessKey"))
}

type response struct {
	http.Header
	status     int
	code, body string
}

// all returns the texts of the elements with a name, separated by spaces.
func (r response) all(element string) string {
	var texts []string
	for _, m := range regexp.MustCompile("<"+element+">([^<]+)").FindAllStringSubmatch(r.body, -1) {
		texts = append(texts, m[1])
	}
	return strings.Join(texts, " ")
}

func (r response) version() string { return r.Get("X-Amz-Version-Id") }

// request builds a signed request from a line such as "GET /data/key" and headers such as "Range: bytes=0-1".
func (c client) request(line, body string, headers ...string) *http.Request {
	method, target, _ := strings.Cut(line, " ")
	r, err := http.NewRequest(method, c.url+target, strings.NewReader(body))
	require.NoError(c.t, err)
	for _, h := range headers {
		name, value, _ := strings.Cut(h, ": ")
		r.Header.Set(name, value)
	}
	if host := r.Header.Get("Host"); host != "" {
		r.Host = host
	}
	if c.signer != nil {
		require.NoError(c.t, c.signer.Sign(r, []byte(body), time.Now()))
	}
	return r
}

func send(r *http.Request) response {
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		return response{body: err.Error()}
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return response{body: err.Error()}
	}
	var e struct{ Code string }
	if bytes.Contains(body, []byte("<Error>")) {
		_ = xml.Unmarshal(body, &e)
	}
	return response{resp.Header, resp.StatusCode, e.Code, string(body)}
}

func (c client) do(line, body string, headers ...string) response {
	return send(c.request(line, body, headers...))
}

func (c client) ok(line, body string, headers ...string) response {
	c.t.Helper()
	r := c.do(line, body, headers...)
	if r.status/100 != 2 || r.code != "" {
		c.t.Fatalf("%s: %d %.500s", line, r.status, r.body)
	}
	return r
}

func (c client) fails(code, line, body string, headers ...string) {
	c.t.Helper()
	if r := c.do(line, body, headers...); r.code != code {
		c.t.Errorf("%.100s %q: got %d %.500s, want %s", line, headers, r.status, r.body, code)
	}
}

func (c client) equal(got, want string) {
	c.t.Helper()
	if got != want {
		c.t.Errorf("got %.300q, want %.300q", got, want)
	}
}

func (c client) has(path, content string) {
	c.t.Helper()
	c.equal(c.ok("GET "+path, "").body, content)
}

func (c client) setVersioning(status string) {
	c.ok("PUT /data?versioning", "<VersioningConfiguration><Status>"+status+"</Status></VersioningConfiguration>")
}

// upload sends parts, and returns the request that completes the upload.
func (c client) upload(path string, parts ...string) (line, body string) {
	id := c.do("POST "+path+"?uploads", "").all("UploadId")
	for i, part := range parts {
		etag := c.do(fmt.Sprintf("PUT %s?uploadId=%s&partNumber=%d", path, id, i+1), part).Get("ETag")
		body += fmt.Sprintf("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>", i+1, etag)
	}
	return "POST " + path + "?uploadId=" + id, "<CompleteMultipartUpload>" + body + "</CompleteMultipartUpload>"
}
