package gateway

import (
	"context"
	"fmt"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func logging(target, rest string) string {
	return "<BucketLoggingStatus><LoggingEnabled><TargetBucket>" + target + "</TargetBucket><TargetPrefix>log-</TargetPrefix>" + rest +
		"</LoggingEnabled></BucketLoggingStatus>"
}

// logged returns a client of a second front end, which keeps access logs. stop waits for its requests, and delivers as at shutdown.
func (c client) logged() (_ client, stop func()) {
	env := c.api.Env
	logs := delivery.NewAccessLogs(delivery.Service{Env: env, DB: c.api.DB})
	cfg := server.Config{Regions: []string{servicetest.Region}, Access: env.Access, Objects: New(env), AccessLog: logs.Add}
	front, err := server.New(cfg, c.api.DB, env.Registry, server.Signed(&auth.Verifier{Lookup: auth.FromStore(c.api.DB)}))
	require.NoError(c.t, err)
	web := httptest.NewServer(front)
	c.t.Cleanup(web.Close)
	c.url = web.URL

	return c, func() {
		web.Close()
		ended, cancel := context.WithCancel(c.t.Context())
		cancel()
		logs.Run(ended)
	}
}

// logText returns all objects in the bucket "logs".
func (c client) logText() (text string) {
	for key := range strings.FieldsSeq(c.ok("GET /logs", "").all("Key")) {
		text += c.ok("GET /logs/"+key, "").body
	}
	return text
}

var logFields = regexp.MustCompile(`\[[^]]*]|"[^"]*"|[^ \n]+`)

func TestAccessLog(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /logs", "")
	c.ok("PUT /other", "")
	c.ok("PUT /data?logging", logging("logs", ""))
	c.equal(c.ok("GET /data?logging", "").all("TargetBucket"), "logs")

	l, stop := c.logged()
	l.ok("PUT /data/a%20%22b%0A", "abc", `User-Agent: say "hi" \`)
	l.ok("GET /data/a%20%22b%0A", "", "Range: bytes=0-1", "Referer: https://amy:HIDDEN@app.test/page?X-Amz-Signature=HIDDEN")
	l.fails("NoSuchKey", "GET /data/missing", "")
	l.anonymous().fails("AccessDenied", "GET /data?prefix=p", "")
	l.withKey("AK"+servicetest.Account, "wrong").fails("SignatureDoesNotMatch", "GET /data?policy", "")
	l.anonymous().do("GET /data/k?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=HIDDEN/20260101/r/s3/aws4_request&X-Amz-Signature=HIDDEN&"+
		"X-Amz-Security-Token=HIDDEN&x-amz-server-side-encryption-customer-key=HIDDEN&Signature%3DHIDDEN", "")
	l.ok("PUT /other/copy", "", "x-amz-copy-source: data/a%20%22b%0A")
	l.anonymous().ok("POST /data", c.signedForm(anyValue("key"), "key=form", "file=abcd"), formType)
	l.ok("POST /data?delete", "<Delete><Quiet>true</Quiet><Object><Key>form</Key></Object></Delete>")
	stop()

	text := c.logText()
	if strings.Contains(text, "HIDDEN") {
		t.Errorf("the log has a secret:\n%s", text)
	}
	const root = "arn:aws:iam::" + servicetest.Account + ":root "
	var got []string
	for line := range strings.Lines(text) {
		f := logFields.FindAllString(line, -1)
		if len(f) != 26 {
			t.Fatalf("%d fields in %s", len(f), line)
		}
		c.equal(f[0]+" "+f[1]+" "+f[3], servicetest.Account+" data 127.0.0.1")
		got = append(got, strings.Join([]string{f[4], f[6], f[7], f[9], f[10], f[12], f[21]}, " "))
	}
	for _, want := range []string{
		root + "REST.PUT.OBJECT a%20%22b%0A 200 - 3 AuthHeader",
		root + "REST.GET.OBJECT a%20%22b%0A 206 - 3 AuthHeader",
		root + "REST.GET.OBJECT missing 404 NoSuchKey - AuthHeader",
		"- REST.GET.BUCKET - 403 AccessDenied - -",
		"- REST.GET.BUCKETPOLICY - 403 SignatureDoesNotMatch - -",
		"- REST.GET.OBJECT k 4",
		root + "REST.COPY.OBJECT_GET a%20%22b%0A 200 - - AuthHeader",
		root + "REST.POST.OBJECT form 204 - ",
		root + "BATCH.DELETE.OBJECT form 200 - - AuthHeader",
		root + "REST.POST.MULTI_OBJECT_DELETE - 200 - - AuthHeader",
	} {
		if all := strings.Join(got, "\n"); len(got) != 10 || !strings.Contains(all, want) {
			t.Errorf("want 10 lines, and %q in:\n%s", want, all)
		}
	}
}

func TestAccessLogKeys(t *testing.T) {
	const day, second, folder = `\d{4}-\d\d-\d\d`, `(-\d\d){3}`, servicetest.Account + "/" + servicetest.Region + `/data/\d{4}/\d\d/\d\d/`
	for format, want := range map[string]string{
		"<SimplePrefix/>":      day + second,
		"<PartitionedPrefix/>": folder + day + "-00-00-00",
		"<PartitionedPrefix><PartitionDateSource>DeliveryTime</PartitionDateSource></PartitionedPrefix>": folder + day + second,
	} {
		c := newCloud(t)
		c.ok("PUT /logs", "")
		c.ok("PUT /data?logging", logging("logs", "<TargetObjectKeyFormat>"+format+"</TargetObjectKeyFormat>"))
		l, stop := c.logged()
		l.ok("GET /data", "")
		stop()
		if key := c.ok("GET /logs", "").all("Key"); !regexp.MustCompile("^log-" + want + `-\w{16}$`).MatchString(key) {
			t.Errorf("%s: got the key %q", format, key)
		}
	}
}

func TestAccessLogNeedsPermission(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /logs", "")
	c.root(servicetest.Operator).ok("PUT /foreign", "")
	c.fails("InvalidTargetBucketForLogging", "PUT /data?logging", logging("missing", ""))
	c.fails("InvalidTargetBucketForLogging", "PUT /data?logging", logging("foreign", ""))

	user := c.user("amy", `{"Effect":"Allow","Action":"s3:PutBucketLogging","Resource":"*"}`)
	user.fails("InvalidTargetBucketForLogging", "PUT /data?logging", logging("logs", ""))
	c.ok("PUT /logs?policy", policyOf(`{"Effect":"Allow","Principal":{"Service":"logging.s3.amazonaws.com"},"Action":"s3:PutObject",`+
		`"Resource":"arn:aws:s3:::logs/log-*","Condition":{"ArnLike":{"aws:SourceArn":"arn:aws:s3:::data"}}}`))
	user.ok("PUT /data?logging", logging("logs", ""))
	state := func() string {
		l, stop := c.logged()
		l.ok("GET /data", "")
		stop()
		return fmt.Sprint(strings.Count(c.logText(), "\n"), " lines, ", len(delivery.Findings(t.Context(), c.api.Env, c.api.DB.Stale().ReadOnly())), " findings")
	}
	c.equal(state(), "1 lines, 0 findings")

	key, _ := c.newKey() // neither the service nor the user may use it
	c.ok("PUT /logs?encryption", "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>aws:kms</SSEAlgorithm>"+
		"<KMSMasterKeyID>"+key+"</KMSMasterKeyID></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>")
	c.equal(state(), "1 lines, 1 findings")
	c.ok("DELETE /logs?encryption", "")

	c.ok("DELETE /logs?policy", "")
	c.equal(state(), "1 lines, 1 findings")
	c.ok("PUT /data?logging", "<BucketLoggingStatus/>")
	c.equal(state(), "1 lines, 0 findings")
}

func TestAccessLogMemoryIsBounded(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /logs", "")
	c.ok("PUT /data?logging", logging("logs", ""))
	logs, line := delivery.NewAccessLogs(delivery.Service{Env: c.api.Env, DB: c.api.DB}), strings.Repeat("x", 1<<20)
	for _, want := range []int{8, 16} {
		for range 10 {
			logs.Add(store.Buckets.Get(c.api.DB.Stale(), "data"), time.Now(), line)
		}
		logs.Deliver(t.Context(), 0)
		c.equal(fmt.Sprint(len(c.logText())>>20), fmt.Sprint(want))
	}
}
