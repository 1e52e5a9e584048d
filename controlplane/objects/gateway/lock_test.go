package gateway

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/test/require"
)

const bypass = "x-amz-bypass-governance-retention: true"

func inDays(days int) string { return objects.FormatTime(time.Now().AddDate(0, 0, days)) }

func retention(mode string, days int) string {
	return "<Retention><Mode>" + mode + "</Mode><RetainUntilDate>" + inDays(days) + "</RetainUntilDate></Retention>"
}

func TestObjectLock(t *testing.T) {
	c := newCloud(t)
	c.fails("InvalidRequest", "PUT /data/key?retention", retention("GOVERNANCE", 1))
	checkObjectLock(c)

	b := c.api.Env.Bucket(c.api.DB.Stale(), "locked")
	for history, err := range b.Histories(t.Context(), "") { // as the deletion of an account does
		require.NoError(t, err)
		for _, v := range history {
			r := objects.ForVersion("DeleteObject", http.MethodDelete, v.Key, v.ID)
			r.Force = true
			_, err := b.Call(t.Context(), r, nil)
			require.NoError(t, err)
		}
	}
	c.ok("DELETE /locked", "")
}

func TestOnlyRecordedDamageLiftsALock(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /locked", "", "x-amz-bucket-object-lock-enabled: true")
	put := c.ok("PUT /locked/a", strings.Repeat("x", 1<<20), "x-amz-object-lock-mode: COMPLIANCE", "x-amz-object-lock-retain-until-date: "+inDays(3))
	version := "/locked/a?versionId=" + put.version()
	files, _ := filepath.Glob(filepath.Join(c.dir, "buckets/*/data/*/*"))
	require.NoError(t, os.Truncate(files[0], 10))

	c.fails("AccessDenied", "DELETE "+version, "")
	c.fails("InternalError", "GET "+version, "")
	c.ok("DELETE "+version, "")
	c.ok("DELETE /locked", "")
}

func checkObjectLock(c client) {
	c.ok("PUT /locked", "", "x-amz-bucket-object-lock-enabled: true")
	c.ok("PUT /locked?object-lock", "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>"+
		"<Rule><DefaultRetention><Mode>GOVERNANCE</Mode><Days>2</Days></DefaultRetention></Rule></ObjectLockConfiguration>")
	user := c.user("backup", `{"Effect":"Allow","Action":["s3:PutObject","s3:Delete*","s3:GetObject*"],"Resource":"*"}`,
		`{"Effect":"Deny","Action":"s3:GetObjectRetention","Resource":"*"}`)

	// The default applies to a user who could not set a retention.
	id := user.ok("PUT /locked/a", "x").version()
	a := "/locked/a?versionId=" + id
	c.equal(c.ok("HEAD "+a, "").Get(objects.HeaderLockMode)+user.ok("HEAD "+a, "").Get(objects.HeaderLockMode), "GOVERNANCE")
	user.fails("AccessDenied", "PUT /locked/a", "x", "x-amz-object-lock-legal-hold: ON")
	user.fails("AccessDenied", "DELETE "+a, "", bypass)
	c.equal(user.do("POST /locked?delete", "<Delete><Object><Key>a</Key><VersionId>"+id+"</VersionId></Object></Delete>", bypass).all("Code"), "AccessDenied")
	user.ok("DELETE /locked/a", "") // a delete marker destroys nothing
	c.fails("AccessDenied", "DELETE "+a, "")
	c.fails("AccessDenied", "PUT "+a+"&retention", retention("GOVERNANCE", 1))
	c.ok("PUT "+a+"&retention", retention("GOVERNANCE", 1), bypass)

	c.ok("PUT "+a+"&legal-hold", "<LegalHold><Status>ON</Status></LegalHold>")
	c.fails("AccessDenied", "DELETE "+a, "", bypass)
	c.ok("PUT "+a+"&legal-hold", "<LegalHold><Status>OFF</Status></LegalHold>")
	c.ok("DELETE "+a, "", bypass)

	compliance := []string{"x-amz-object-lock-mode: COMPLIANCE", "x-amz-object-lock-retain-until-date: " + inDays(3)}
	b := "/locked/b?versionId=" + c.ok("PUT /locked/b", "x", compliance...).version()
	c.fails("AccessDenied", "DELETE "+b, "", bypass)
	c.fails("AccessDenied", "PUT "+b+"&retention", retention("COMPLIANCE", 2), bypass)
	c.fails("AccessDenied", "PUT "+b+"&retention", retention("GOVERNANCE", 9), bypass)
	c.fails("InvalidArgument", "PUT "+b+"&retention", retention("COMPLIANCE", -1))
	c.ok("PUT "+b+"&retention", retention("COMPLIANCE", 4))
	c.equal(c.ok("GET "+b+"&retention", "").all("Mode"), "COMPLIANCE")

	c.ok("PUT /locked?lifecycle", rules(rule("", inTenDays+"<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration>")))
	c.expireAfter(20)
	c.expireAfter(40)
	c.has(b, "x")
}
