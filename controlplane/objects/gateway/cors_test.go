package gateway

import (
	"net/http"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func corsOf(rules ...string) string {
	return "<CORSConfiguration><CORSRule>" + strings.Join(rules, "</CORSRule><CORSRule>") + "</CORSRule></CORSConfiguration>"
}

const (
	appOrigin = "Origin: https://app.example.org"
	appRule   = "<AllowedHeader>Content-Type</AllowedHeader><AllowedHeader>x-amz-*</AllowedHeader><AllowedMethod>PUT</AllowedMethod>" +
		"<AllowedMethod>GET</AllowedMethod><AllowedOrigin>https://*.example.org</AllowedOrigin><ExposeHeader>ETag</ExposeHeader>" +
		"<MaxAgeSeconds>0</MaxAgeSeconds>"
	readRule = "<AllowedMethod>GET</AllowedMethod><AllowedOrigin>*</AllowedOrigin>"
)

func (r response) allowed() string { return r.Get("Access-Control-Allow-Origin") }

func TestCORSConfiguration(t *testing.T) {
	c := newCloud(t)
	c.fails("NoSuchCORSConfiguration", "GET /data?cors", "")
	for rule, code := range map[string]string{
		"<AllowedOrigin>*</AllowedOrigin>":                                              "MalformedXML",
		readRule + "<AllowedMethod>PATCH</AllowedMethod>":                               "InvalidRequest",
		readRule + "<AllowedOrigin>*.*</AllowedOrigin>":                                 "InvalidRequest",
		readRule + "<ExposeHeader>*</ExposeHeader>":                                     "InvalidRequest",
		readRule + "<AllowedOrigin>" + strings.Repeat("x", 64<<10) + "</AllowedOrigin>": "MaxMessageLengthExceeded",
	} {
		c.fails(code, "PUT /data?cors", corsOf(rule))
	}

	c.ok("PUT /data?cors", corsOf(appRule, readRule))
	if got := c.ok("GET /data?cors", "").body; !strings.Contains(got, "<CORSRule>"+appRule+"</CORSRule><CORSRule>"+readRule+"</CORSRule>") {
		t.Errorf("got %s", got)
	}
	c.ok("DELETE /data?cors", "")
	c.fails("NoSuchCORSConfiguration", "GET /data?cors", "")
}

func TestPreflight(t *testing.T) {
	c := newCloud(t)
	browser, put := c.anonymous(), "Access-Control-Request-Method: PUT"
	browser.fails("AccessForbidden", "OPTIONS /data/key", "", appOrigin, put)
	c.ok("PUT /data?cors", corsOf(appRule, readRule))

	for target, host := range map[string]string{
		"/data/key": "cloud.test", "/metrics": "data.cloud.test", "/data/key?AWSAccessKeyId=a&Expires=1&Signature=b": "cloud.test",
		"/data/key?X-Amz-Credential=a%2F20260101%2Fr%2Fs3%2Faws4_request&X-Amz-Signature=00": "cloud.test",
	} {
		r := browser.ok("OPTIONS "+target, "", "Host: "+host, appOrigin, put, "Access-Control-Request-Headers: content-type,X-Amz-Date")
		c.equal(r.allowed(), "https://app.example.org")
		c.equal(r.Get("Access-Control-Allow-Methods"), "PUT, GET")
		c.equal(r.Get("Access-Control-Allow-Headers"), "content-type, x-amz-date")
		c.equal(r.Get("Access-Control-Max-Age"), "0")
	}

	browser.fails("BadRequest", "OPTIONS /data/key", "", appOrigin)
	browser.fails("AccessForbidden", "OPTIONS /data/key", "", "Origin: https://example.org.test", put)
	browser.fails("AccessForbidden", "OPTIONS /data/key", "", appOrigin, "Access-Control-Request-Method: DELETE")
	browser.fails("AccessForbidden", "OPTIONS /data/key", "", appOrigin, put, "Access-Control-Request-Headers: authorization")
}

func TestResponsesHaveCORSHeaders(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data?cors", corsOf(appRule, readRule))
	for _, r := range []response{
		c.ok("PUT /data/key", "x", appOrigin), c.ok("GET /data/key", "", appOrigin), c.ok("GET /data?location", "", appOrigin),
		c.do("GET /data/absent", "", appOrigin), c.anonymous().do("GET /data/key", "", appOrigin), c.withKey("a", "b").do("GET /data", "", appOrigin),
	} {
		c.equal(r.allowed()+" "+r.Get("Access-Control-Expose-Headers"), "https://app.example.org ETag")
	}

	other := c.ok("GET /data/key", "", "Origin: https://other.test")
	c.equal(other.allowed()+other.Get("Access-Control-Allow-Credentials"), "*")
	c.equal(c.ok("DELETE /data/absent", "", appOrigin).allowed(), "")
	if vary := c.ok("GET /data/key", "").Get("Vary"); !strings.HasPrefix(vary, "Origin") {
		t.Errorf("a cache could give this response to a page: Vary is %q", vary)
	}
}

// After a bucket has allowed a preflight, no header can send a request with the same URL to another service.
func TestCORSOpensOnlyS3(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data?cors", corsOf("<AllowedMethod>POST</AllowedMethod><AllowedOrigin>*</AllowedOrigin><AllowedHeader>*</AllowedHeader>"))
	c.signer = &auth.Signer{AccessKey: c.signer.AccessKey, Secret: c.signer.Secret, Region: servicetest.Region, Service: "iam"}
	const list, form = "Action=ListUsers&Version=2010-05-08", "Content-Type: application/x-www-form-urlencoded"
	c.equal(c.ok("POST /", list, form, appOrigin).allowed(), "")

	for target, host := range map[string]string{"/data": "cloud.test", "/": "data.cloud.test"} {
		c.anonymous().ok("OPTIONS "+target, "", "Host: "+host, appOrigin, "Access-Control-Request-Method: POST")
		c.fails("AuthorizationHeaderMalformed", "POST "+target, list, "Host: "+host, form, appOrigin)
	}
	if r := c.anonymous().do("OPTIONS /", "", appOrigin, "Access-Control-Request-Method: POST"); r.status == http.StatusOK || r.allowed() != "" {
		t.Errorf("the API allows a preflight: %d", r.status)
	}
}
