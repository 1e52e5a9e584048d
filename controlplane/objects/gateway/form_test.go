package gateway

import (
	"crypto/hmac"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"hash"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/test/require"
)

const formType = "Content-Type: multipart/form-data; boundary=edge"

// formOf encodes fields such as "key=a". Each part has the file name C:\photos\cat.jpg.
func formOf(fields ...string) (body string) {
	for _, field := range fields {
		name, value, _ := strings.Cut(field, "=")
		body += fmt.Sprintf("--edge\r\nContent-Disposition: form-data; name=%q; filename=%q\r\n\r\n%s\r\n", name, `C:\photos\cat.jpg`, value)
	}
	return body + "--edge--\r\n"
}

func macOf(kind func() hash.Hash, key []byte, text string) []byte {
	h := hmac.New(kind, key)
	h.Write([]byte(text))
	return h.Sum(nil)
}

func encodePolicy(life time.Duration, conditions string) string {
	end := time.Now().Add(life).UTC().Format("2006-01-02T15:04:05.000Z")
	return base64.StdEncoding.EncodeToString(fmt.Appendf(nil, `{"expiration":%q,"conditions":[%s]}`, end, conditions))
}

// signedForm returns a form for the bucket "data" with a signature of version 4.
func (c client) signedForm(conditions string, fields ...string) string {
	now := time.Now().UTC()
	scope, key := now.Format("20060102")+"/anywhere/s3/aws4_request", []byte("AWS4"+c.signer.Secret)
	for part := range strings.SplitSeq(scope, "/") {
		key = macOf(sha256.New, key, part)
	}
	own := []string{"X-Amz-Algorithm=AWS4-HMAC-SHA256", "X-Amz-Credential=" + c.signer.AccessKey + "/" + scope, "X-Amz-Date=" + now.Format("20060102T150405Z")}
	for _, field := range own {
		name, value, _ := strings.Cut(field, "=")
		conditions += fmt.Sprintf(",{%q:%q}", name, value)
	}
	policy := encodePolicy(time.Minute, `{"bucket":"data"},`+conditions)
	return formOf(slices.Concat(own, []string{"Policy=" + policy, "X-Amz-Signature=" + hex.EncodeToString(macOf(sha256.New, key, policy))}, fields)...)
}

func (c client) signedFormV2(policy string, fields ...string) string {
	signature := base64.StdEncoding.EncodeToString(macOf(sha1.New, []byte(c.signer.Secret), policy))
	return formOf(append([]string{"AWSAccessKeyId=" + c.signer.AccessKey, "policy=" + policy, "signature=" + signature}, fields...)...)
}

// anyValue returns conditions that allow any value in some fields.
func anyValue(names ...string) string {
	return `["starts-with","$` + strings.Join(names, `",""],["starts-with","$`) + `",""]`
}

func TestFormUpload(t *testing.T) {
	c := newCloud(t)
	browser, large := c.anonymous(), strings.Repeat("0123456789\r\n--edg", 400_000)
	form := c.signedForm(`["starts-with","$key","up/cat"],["starts-with","$Content-Type","image/"],{"acl":"private"},`+anyValue("tagging", "x-amz-meta-name"),
		"key=up/${filename}", "Content-Type=image/jpeg", "acl=private", "tagging="+tagging, "x-amz-meta-name=${filename}", "x-ignore-me=1",
		"file="+large, "x-amz-meta-late=1", "file=second")
	r := browser.ok("POST /data", form, formType)

	got := c.ok("GET /data/up/cat.jpg", "")
	c.equal(got.body, large)
	c.equal(fmt.Sprint(r.status, " ", r.Get("ETag"), r.Get("Location")), "204 "+got.Get("ETag")+c.url+"/data/up/cat.jpg")
	c.equal(got.Get("Content-Type")+" "+got.Get("X-Amz-Meta-Name")+got.Get("X-Amz-Meta-Late"), "image/jpeg cat.jpg")
	c.equal(c.ok("GET /data/up/cat.jpg?tagging", "").all("Key"), "team")

	browser.ok("POST /", c.signedFormV2(encodePolicy(time.Minute, `{"bucket":"data"},["eq","$key","\$1"]`), "key=$1", "file="), formType, "Host: data.cloud.test")
	c.has("/data/$1", "")
}

func TestFormEncryption(t *testing.T) {
	const field = "x-amz-server-side-encryption"
	c := newCloud(t)
	r := c.anonymous().ok("POST /data", c.signedForm(anyValue("key", field), "key=k", field+"=aws:kms", "file=secret"), formType)
	got := c.ok("GET /data/k", "")
	c.equal(r.Get(field)+" "+got.Get(field)+" "+got.body, "aws:kms aws:kms secret")
}

// An external store needs the length of an upload before its data.
func TestFormWithExternalStore(t *testing.T) {
	inner := newCloud(t)
	t.Setenv("AWS_ACCESS_KEY_ID", inner.signer.AccessKey)
	t.Setenv("AWS_SECRET_ACCESS_KEY", inner.signer.Secret)
	at, err := objects.ParseLocation("s3://outer?endpoint=" + inner.url)
	require.NoError(t, err)
	c, conditions := newCloudAt(t, at), anyValue("key")+`,["content-length-range",2,9]`

	c.anonymous().ok("POST /data", c.signedForm(conditions, "key=k", "file=data"), formType)
	c.anonymous().fails("EntityTooSmall", "POST /data", c.signedForm(conditions, "key=k", "file=x"), formType)
	c.has("/data/k", "data")
}

func TestFormResponses(t *testing.T) {
	c := newCloud(t)
	post := func(name, value string) response {
		resp, err := http.DefaultTransport.RoundTrip(c.anonymous().request("POST /data", c.signedForm(anyValue("key", name), "key=a b", name+"="+value, "file=x"), formType))
		require.NoError(t, err)
		defer resp.Body.Close()
		return response{Header: resp.Header, status: resp.StatusCode}
	}
	for value, want := range map[string]int{"200": 200, "201": 201, "404": 204} {
		c.equal(fmt.Sprint(post("success_action_status", value).status), fmt.Sprint(want))
	}
	c.equal(fmt.Sprint(post("success_action_redirect", "javascript:run()").status), "204")
	r := post("success_action_redirect", "https://app.test/done?n=1#top")
	c.equal(fmt.Sprint(r.status, " ", r.Get("Location")), "303 https://app.test/done?n=1&bucket=data&key=a+b&etag=%22"+strings.Trim(r.Get("ETag"), `"`)+"%22#top")

	r = c.anonymous().ok("POST /data", c.signedForm(anyValue("key", "success_action_status"), "key=a b", "success_action_status=201", "file=x"), formType)
	c.equal(r.all("Location")+" "+r.all("Bucket")+" "+r.all("Key"), c.url+"/data/a%20b data a b")
}

func TestRefusedFormsStoreNothing(t *testing.T) {
	c := newCloud(t)
	key, sized := anyValue("key"), anyValue("key")+`,["content-length-range",2,"3"]`
	whole := c.signedForm(key, "key=k", "file=data")
	for reason, test := range map[string]struct{ code, form string }{
		"anonymous":           {"AccessDenied", formOf("key=k", "file=x")},
		"wrong secret":        {"SignatureDoesNotMatch", c.withKey(c.signer.AccessKey, "wrong").signedForm(key, "key=k", "file=x")},
		"wrong secret, v2":    {"SignatureDoesNotMatch", c.withKey(c.signer.AccessKey, "wrong").signedFormV2(encodePolicy(time.Minute, key), "key=k", "file=x")},
		"no signature":        {"InvalidArgument", formOf("key=k", "policy="+encodePolicy(time.Minute, key), "file=x")},
		"no permission":       {"AccessDenied", c.user("reader").signedForm(key, "key=k", "file=x")},
		"expired":             {"AccessDenied", c.signedFormV2(encodePolicy(-time.Minute, `{"bucket":"data"},`+key), "key=k", "file=x")},
		"any bucket":          {"AccessDenied", c.signedFormV2(encodePolicy(time.Minute, key), "key=k", "file=x")},
		"another bucket":      {"AccessDenied", c.signedFormV2(encodePolicy(time.Minute, `{"bucket":"own"},`+key), "bucket=own", "key=k", "file=x")},
		"another key":         {"AccessDenied", c.signedForm(`["starts-with","$key","up/"]`, "key=k", "file=x")},
		"two keys":            {"InvalidArgument", c.signedForm(key, "key=k", "KEY=k", "file=x")},
		"no key":              {"InvalidArgument", c.signedForm(key, "file=x", "key=k")},
		"no file":             {"InvalidArgument", c.signedForm(key, "key=k")},
		"extra field":         {"AccessDenied", c.signedForm(key, "key=k", "x-amz-meta-a=1", "file=x")},
		"missing field":       {"AccessDenied", c.signedForm(key+`,{"acl":"private"}`, "key=k", "file=x")},
		"list of types":       {"AccessDenied", c.signedForm(key+`,["starts-with","$content-type","image/"]`, "key=k", "content-type=image/png,text/html", "file=x")},
		"unknown condition":   {"InvalidPolicyDocument", c.signedForm(key+`,["ends-with","$key","k"]`, "key=k", "file=x")},
		"too small":           {"EntityTooSmall", c.signedForm(sized, "key=k", "file=x")},
		"too large":           {"EntityTooLarge", c.signedForm(sized, "key=k", "file=1234")},
		"much too large":      {"EntityTooLarge", c.signedForm(sized, "key=k", "file="+strings.Repeat("x", 8<<20))},
		"cut off":             {"IncompleteBody", strings.TrimSuffix(whole, "\r\n--edge--\r\n")},
		"not a form":          {"MalformedPOSTRequest", "text"},
		"large fields":        {"MaxPostPreDataLengthExceededError", formOf("key=k", "a="+strings.Repeat("x", 30<<10), "file=x")},
		"public ACL":          {"AccessControlListNotSupported", c.signedForm(anyValue("key", "acl"), "key=k", "acl=public-read", "file=x")},
		"copy":                {"InvalidArgument", c.signedForm(anyValue("key", "x-amz-copy-source"), "key=k", "x-amz-copy-source=data/a", "file=")},
		"wrong checksum":      {"BadDigest", c.signedForm(anyValue("key", "x-amz-checksum-crc32"), "key=k", "x-amz-checksum-crc32=AAAAAA==", "file=x")},
		"newline in a header": {"InvalidArgument", c.signedForm(anyValue("key", "expires"), "key=k", "expires=0\r\nA: b", "file=x")},
	} {
		if r := c.anonymous().do("POST /data", test.form, formType); r.code != test.code {
			t.Errorf("%s: got %d %s, want %s", reason, r.status, r.body, test.code)
		}
	}
	c.anonymous().fails("InvalidArgument", "POST /data?x-amz-meta-a=1", whole, formType)
	c.anonymous().fails("InvalidArgument", "POST /data", whole, formType, "x-amz-meta-a: 1")
	c.anonymous().fails("NoSuchBucket", "POST /absent", formOf("key=k", "file=x"), formType)
	c.equal(c.ok("GET /data", "").all("Key"), "")

	c.anonymous().ok("POST /data", c.signedForm(sized, "key=k", "file=12"), formType)
	c.anonymous().ok("POST /data", c.signedForm(sized, "key=k", "file=123"), formType)
}

func TestBucketPoliciesApplyToForms(t *testing.T) {
	c := newCloud(t)
	c.ok("DELETE /data?publicAccessBlock", "")
	c.ok("PUT /data?policy", policyOf(
		`{"Effect":"Allow","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::data/inbox/*"}`,
		`{"Effect":"Deny","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::data/k","Condition":{"StringEquals":{"s3:authType":"POST"}}}`))
	browser := c.anonymous()
	browser.ok("POST /data", formOf("key=inbox/a", "file=x"), formType)
	browser.fails("AccessDenied", "POST /data", formOf("key=inbox/a", "tagging="+tagging, "file=x"), formType)
	browser.fails("AccessDenied", "POST /data", c.signedForm(anyValue("key"), "key=k", "file=x"), formType)
	c.ok("PUT /data/k", "x")
}

func FuzzFormPolicy(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		if p, err := parseFormPolicy(base64.StdEncoding.EncodeToString([]byte(text))); err == nil {
			_ = p.check(map[string]string{"key": "k", "content-type": "a,b"}, time.Time{})
		}
	}, `{"expiration":"2030-01-01T00:00:00Z","conditions":[{"key":"k"},["starts-with","$Content-Type",""],["content-length-range",0,1]]}`)
}
