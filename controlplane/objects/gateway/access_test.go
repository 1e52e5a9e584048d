package gateway

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/internal/test/require"
)

func TestEveryStreamedOperationIsDescribed(t *testing.T) {
	if got := slices.Sorted(maps.Keys(operations)); !slices.Equal(got, protocol.S3Streamed) {
		t.Errorf("got %v, want %v", got, protocol.S3Streamed)
	}
}

const tagging = "<Tagging><TagSet><Tag><Key>team</Key><Value>a</Value></Tag></TagSet></Tagging>"

var sampleBodies = map[string]string{
	"DeleteObjects": "<Delete><Object><Key>key</Key></Object></Delete>", "PutObjectTagging": tagging, "PutBucketTagging": tagging,
	"PutBucketPolicy": "{}", "PutBucketVersioning": "<VersioningConfiguration/>", "PutPublicAccessBlock": "<PublicAccessBlockConfiguration/>",
	"PutBucketEncryption":             "<ServerSideEncryptionConfiguration><Rule/></ServerSideEncryptionConfiguration>",
	"PutBucketLifecycleConfiguration": "<LifecycleConfiguration><Rule><Status>Enabled</Status></Rule></LifecycleConfiguration>",
	"PutBucketOwnershipControls":      "<OwnershipControls><Rule><ObjectOwnership>ObjectWriter</ObjectOwnership></Rule></OwnershipControls>",
	"PutBucketCors":                   "<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod></CORSRule></CORSConfiguration>",
	"PutObjectLockConfiguration":      "<ObjectLockConfiguration/>",

	"PutBucketLogging": "<BucketLoggingStatus/>", "PutBucketNotificationConfiguration": "<NotificationConfiguration/>",
	"PutBucketReplication": replication(replicateTo("copy", "")),
}

// isDenied sends a smallest request of a route.
func (c client) isDenied(route protocol.Route) bool {
	target, headers := strings.NewReplacer("{Bucket}", "data", "{Key+}", "key").Replace(route.Path)+"?", []string{"x-amz-acl: private"}
	for _, name := range route.Selectors {
		if name == "x-amz-copy-source" {
			headers = append(headers, name+": data/key")
		} else {
			target += name + "=2&"
		}
	}
	r := c.do(route.Method+" "+target, sampleBodies[route.Action], headers...)
	return r.all("Code") == "AccessDenied" || (route.Method == http.MethodHead && r.status == http.StatusForbidden)
}

// Every operation on a bucket is denied to another account, to an anonymous client, and to a user who lacks only its permission.
func TestEveryOperationNeedsItsPermission(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/keeps-the-bucket", "")
	for _, route := range s3.Service.Routes {
		permission := s3.Service.Action(route.Action)
		if op, ok := operations[route.Action]; ok {
			permission = "s3:" + op.permission
		} else if !slices.Contains(s3.Generated, route.Action) {
			continue
		}
		c.ok("PUT /data/key", "secret")
		refused := map[string]client{"a user": c.user("no"+route.Action, `{"Effect":"Allow","NotAction":"`+permission+`","Resource":"*"}`)}
		if route.Action != "ListBuckets" && route.Action != "CreateBucket" {
			refused["another account"], refused["an anonymous client"] = c.root(servicetest.Operator), c.anonymous()
		}
		for who, as := range refused {
			if !as.isDenied(route) {
				t.Errorf("%s is not denied to %s", route.Action, who)
			}
		}
		c.has("/data/key", "secret")
		if c.user(route.Action, `{"Effect":"Allow","Action":["s3:GetObject","iam:PassRole","`+permission+`"],"Resource":"*"}`).isDenied(route) {
			t.Errorf("%s is denied to a user with %s", route.Action, permission)
		}
	}
	other := c.root(servicetest.Operator)
	c.equal(other.ok("GET /", "").all("Name"), "")
	other.fails("BucketAlreadyExists", "PUT /data", "")
	other.ok("PUT /own", "")
	other.fails("AccessDenied", "PUT /own/stolen", "", "x-amz-copy-source: data/key")
	other.fails("NoSuchKey", "PUT /own/stolen", "", "x-amz-copy-source: own/../data/key")
	c.fails("AccessDenied", "GET /data/key", "", "x-amz-expected-bucket-owner: "+servicetest.Operator)
}

func TestPoliciesSeePrefixesVersionsAndTags(t *testing.T) {
	c := newCloud(t)
	c.setVersioning("Enabled")
	version := c.ok("PUT /data/ann/a", "a").version()
	c.ok("PUT /data/bob/b", "b")
	c.ok("PUT /data/ann/hidden", "h", "x-amz-tagging: level=top%20secret")
	ann := c.user("ann",
		`{"Effect":"Allow","Action":["s3:GetObject","s3:PutObject","s3:DeleteObject"],"Resource":"arn:aws:s3:::data/ann/*"}`,
		`{"Effect":"Allow","Action":"s3:GetObject","Resource":"arn:aws:s3:::data/shared/*"}`,
		`{"Effect":"Allow","Action":"s3:ListBucket","Resource":"arn:aws:s3:::data","Condition":{"StringLike":{"s3:prefix":"ann/*"}}}`,
		servicetest.DenyIf("StringEquals", "s3:ExistingObjectTag/level", "top secret"))
	ann.has("/data/ann/a", "a")
	c.equal(ann.ok("GET /data?prefix=ann/", "").all("Key"), "ann/a ann/hidden")
	c.equal(ann.ok("GET /data?prefix=ann/../bob/", "").all("Key"), "")
	ann.fails("NoSuchKey", "GET /data/ann/absent", "")
	for _, line := range []string{
		"GET /data", "GET /data/bob/b", "GET /data/shared/absent", "GET /data/ann/hidden", "GET /data/ann/a?versionId=" + version,
		"DELETE /data/ann/a?versionId=" + version,
	} {
		ann.fails("AccessDenied", line, "")
	}
	ann.fails("NoSuchKey", "GET /data/ann/../bob/b", "")
	ann.fails("NoSuchKey", "GET /data/ann/%252e%252e/bob/b", "")
	ann.fails("AccessDenied", "PUT /data/ann/copy", "", "x-amz-copy-source: data/ann/hidden")
	ann.fails("NoSuchKey", "PUT /data/ann/copy", "", "x-amz-copy-source: data/ann/a%3FversionId="+version)
	ann.fails("AccessDenied", "PUT /data/ann/tagged", "", "x-amz-tagging: a=b")
	ann.fails("NoSuchUpload", "PUT /data/ann/a?partNumber=1&uploadId=../../../bob", "x")
	r := ann.ok("POST /data?delete", "<Delete><Object><Key>bob/b</Key></Object><Object><Key>ann/a</Key></Object></Delete>")
	c.equal(r.all("Deleted><Key")+", "+r.all("Error><Key"), "ann/a, bob/b")
	c.has("/data/bob/b", "b")
}

func TestBucketPolicies(t *testing.T) {
	c := newCloud(t)
	other, nobody := c.root(servicetest.Operator), c.anonymous()
	c.ok("PUT /data/public/page", "<script>", "Content-Type: text/html")
	c.ok("PUT /data/private", "p")
	allow := func(principal, resource string) string {
		return policyOf(fmt.Sprintf(`{"Effect":"Allow","Principal":{"AWS":%q},"Action":"s3:GetObject","Resource":"arn:aws:s3:::%s"}`, principal, resource))
	}
	c.fails("MalformedPolicy", "PUT /data?policy", allow(servicetest.Operator, "other/*"))
	c.ok("PUT /data?policy", "\ufeff"+allow(servicetest.Operator, "data/*"))
	other.has("/data/private", "p")
	other.fails("AccessDenied", "PUT /data/private", "x")
	nobody.fails("AccessDenied", "GET /data/private", "")

	c.fails("AccessDenied", "PUT /data?policy", allow("*", "data/public/*"))
	c.ok("DELETE /data?publicAccessBlock", "")
	c.ok("PUT /data?policy", allow("*", "data/public/*"))
	c.has("/data?policy", allow("*", "data/public/*"))
	c.equal(nobody.ok("GET /data/public/page", "").Get("Content-Security-Policy"), "sandbox")
	c.equal(nobody.ok("GET /public/page", "", "Host: data.cloud.test").body, "<script>")
	nobody.fails("AccessDenied", "GET /data/private", "")
	c.ok("PUT /data?publicAccessBlock", "<PublicAccessBlockConfiguration><RestrictPublicBuckets>true</RestrictPublicBuckets></PublicAccessBlockConfiguration>")
	nobody.fails("AccessDenied", "GET /data/public/page", "")
	other.fails("AccessDenied", "GET /data/public/page", "")

	c.ok("PUT /data?policy", policyOf(`{"Effect":"Deny","Principal":"*","Action":"s3:*","Resource":["arn:aws:s3:::data","arn:aws:s3:::data/*"],
		"Condition":{"Bool":{"aws:SecureTransport":"false"}}}`))
	c.fails("AccessDenied", "GET /data/private", "")
	c.ok("DELETE /data?policy", "") // the root user cannot be locked out
	c.has("/data/private", "p")
}

func TestPresignedRequestsCannotBeChanged(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/secret", "s")
	try := func(at time.Time, change func(*http.Request)) string {
		r := c.anonymous().request("PUT /data/inbox", "")
		require.NoError(t, c.signer.Presign(r, at, time.Minute))
		change(r)
		return send(r).code
	}
	c.equal(try(time.Now(), func(*http.Request) {}), "")
	c.equal(try(time.Now().Add(-time.Hour), func(*http.Request) {}), "AccessDenied")
	c.equal(try(time.Now(), func(r *http.Request) { r.URL.Path = "/data/secret" }), "SignatureDoesNotMatch")
	c.equal(try(time.Now(), func(r *http.Request) { r.Header.Set("x-amz-copy-source", "data/secret") }), "SignatureDoesNotMatch")
	c.has("/data/inbox", "")
}

func TestBucketTagsThroughS3Control(t *testing.T) {
	c, path := newCloud(t), " /v20180820/tags/arn%3Aaws%3As3%3A%3A%3Adata"
	headers := []string{"Host: " + servicetest.Account + ".cloud.test", "x-amz-account-id: " + servicetest.Account}
	refused := []client{c.root(servicetest.Operator), c.anonymous(), c.user("reader", `{"Effect":"Allow","Action":"s3:Get*","Resource":"*"}`)}
	c.ok("PUT /data?tagging", tagging)
	for _, step := range [][3]string{
		{"POST" + path, "<TagResourceRequest><Tags><Tag><Key>stage</Key><Value>b</Value></Tag></Tags></TagResourceRequest>"},
		{"GET" + path, "", "stage team"},
		{"DELETE" + path + "?tagKeys=team&tagKeys=other"},
	} {
		for _, as := range refused {
			c.equal(as.do(step[0], step[1], headers...).all("Code"), "AccessDenied")
		}
		c.equal(c.ok(step[0], step[1], headers...).all("Key"), step[2])
	}
	c.equal(c.ok("GET /data?tagging", "").all("Key"), "stage")
}

func TestACopyNeedsThePermissionsOfWhatItImplies(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/tagged", "a", "x-amz-tagging: public=yes")
	const source, onObjects = "x-amz-copy-source: data/tagged", `{"Effect":"Allow","Action":"s3:*Object*","Resource":"*"}`
	ann := c.user("ann", onObjects, servicetest.DenyOn("s3:PutObjectTagging", "*"))
	ann.fails("AccessDenied", "PUT /data/copy", "", source)
	ann.ok("PUT /data/copy", "", source, "x-amz-tagging-directive: REPLACE")
	c.equal(c.ok("GET /data/copy?tagging", "").all("Key"), "")
	c.user("bob", onObjects, servicetest.DenyIf("StringEquals", "s3:RequestObjectTag/public", "yes")).fails("AccessDenied", "PUT /data/copy", "", source)
	c.user("cy", onObjects).ok("PUT /data/copy", "", source)
	c.equal(c.ok("GET /data/copy?tagging", "").all("Key"), "public")

	ann.fails("AccessDenied", "PUT /data/copy", "", "x-amz-copy-source: data/absent")
	c.fails("NoSuchKey", "PUT /data/copy", "", "x-amz-copy-source: data/absent")
}

func TestPoliciesSeeTheReferer(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/key", "a")
	ann := c.user("ann", `{"Effect":"Allow","Action":"s3:*","Resource":"*"}`, servicetest.DenyIf("StringLike", "aws:Referer", "https://other.example/*"))
	ann.ok("GET /data/key", "", "Referer: https://own.example/")
	ann.fails("AccessDenied", "GET /data/key", "", "Referer: https://other.example/page")
}

func TestRequestsPastALimit(t *testing.T) {
	c := newCloud(t)
	c.fails("InvalidArgument", "PUT /data/key?uploadId=a&partNumber=4294967297", "x")
	c.fails("BadRequest", "PUT /data/key", "x", "x-amz-tagging: a=&b=&c=&d=&e=&f=&g=&h=&i=&j=&k=")
	c.fails("InvalidArgument", "PUT /data?lifecycle", "<LifecycleConfiguration><Rule><Status>Enabled</Status><Prefix>"+strings.Repeat("x", 1025)+
		"</Prefix><Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>")
	c.fails("MalformedXML", "POST /data?delete", "<Delete>"+strings.Repeat("<Object/>", 400_000)+"</Delete>")
}

func TestAFullAccountCanDeleteButAddsNoMoreMarkers(t *testing.T) {
	c := newCloud(t)
	c.setVersioning("Enabled")
	c.ok("PUT /data/key", "a")
	b := c.bucket()
	b.Limit = new(int64(0))
	for _, key := range []string{"key", "key", "absent"} {
		_, err := b.Call(t.Context(), objects.ForVersion("DeleteObject", http.MethodDelete, key, ""), nil)
		require.NoError(t, err)
	}
	c.fails("NoSuchKey", "GET /data/key", "")
	c.equal(fmt.Sprint(strings.Count(c.ok("GET /data?versions", "").body, "<DeleteMarker>")), "1")
}
