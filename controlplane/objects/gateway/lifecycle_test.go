package gateway

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/internal/test/require"
)

func (c client) expireAfter(days int) { c.runLoop("bucket-lifecycle", days) }

// runLoop runs a control loop once, as if some days had passed.
func (c client) runLoop(loopName string, days int) {
	loops := c.api.Env.Loops()
	loop := loops[slices.IndexFunc(loops, func(l reconcile.Loop) bool { return l.Name == loopName })]
	for name := range loop.Keys(c.api.DB.Stale()) {
		_, err := loop.Do(c.t.Context(), c.api.DB, name, time.Now().UTC().AddDate(0, 0, days))
		require.NoError(c.t, err)
	}
}

func rule(filter, action string) string {
	return "<Rule><Status>Enabled</Status><Filter>" + filter + "</Filter>" + action + "</Rule>"
}

func rules(all string) string { return "<LifecycleConfiguration>" + all + "</LifecycleConfiguration>" }

const inTenDays = "<Expiration><Days>10</Days></Expiration>"

func TestObjectsExpire(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data?lifecycle", rules(rule("<Prefix>logs/</Prefix>", inTenDays)+
		rule("<And><Tag><Key>temp</Key><Value></Value></Tag><ObjectSizeGreaterThan>1</ObjectSizeGreaterThan></And>", inTenDays)+
		rule("", "<AbortIncompleteMultipartUpload><DaysAfterInitiation>10</DaysAfterInitiation></AbortIncompleteMultipartUpload>")+
		"<Rule><Status>Disabled</Status><Prefix></Prefix>"+inTenDays+"</Rule>"))
	c.ok("PUT /data/logs/a", "x")
	c.ok("PUT /data/large", "xx", "x-amz-tagging: temp=")
	c.ok("PUT /data/small", "x", "x-amz-tagging: temp=")
	c.ok("PUT /data/untagged", "xx")
	c.upload("/data/parts", "x")
	state := func() string {
		return c.ok("GET /data", "").all("Key") + ", " + c.ok("GET /data?uploads", "").all("Key")
	}
	c.expireAfter(9)
	c.equal(state(), "large logs/a small untagged, parts")
	c.expireAfter(11)
	c.equal(state(), "small untagged, ")

	c.fails("InvalidArgument", "PUT /data?lifecycle", rules(rule("", "<Expiration><Days>2000000000</Days></Expiration>")))
	c.fails("InvalidArgument", "PUT /data?lifecycle", rules(rule("", "<Transition><StorageClass>GLACIER</StorageClass></Transition>")))
	c.fails("InvalidArgument", "PUT /data?lifecycle", rules(rule("<Prefx>logs/</Prefx>", inTenDays)))
}

// The bucket's row is too large for the store's cache.
func TestObjectsExpireUnderManyRules(t *testing.T) {
	c := newCloud(t)
	all := rule("<Prefix>logs/</Prefix>", inTenDays)
	for n := range 400 {
		all += rule(fmt.Sprintf("<Prefix>%0100d/</Prefix>", n), inTenDays)
	}
	c.ok("PUT /data?lifecycle", rules(all))
	c.ok("PUT /data/logs/a", "x")
	c.expireAfter(11)
	c.fails("NoSuchKey", "GET /data/logs/a", "")
}

func TestVersionsExpire(t *testing.T) {
	c := newCloud(t)
	c.setVersioning("Enabled")
	for _, content := range []string{"1", "22", "333", "4444"} {
		c.ok("PUT /data/key", content)
	}
	older := func(more string) string {
		return "<NoncurrentVersionExpiration><NoncurrentDays>3</NoncurrentDays>" + more + "</NoncurrentVersionExpiration>"
	}
	c.ok("PUT /data?lifecycle", rules(rule("", older("<NewerNoncurrentVersions>1</NewerNoncurrentVersions>"))))
	c.expireAfter(2)
	c.equal(c.ok("GET /data?versions", "").all("Size"), "4 3 2 1")
	c.expireAfter(4)
	c.equal(c.ok("GET /data?versions", "").all("Size"), "4 3")

	c.ok("PUT /data?lifecycle", rules(rule("", inTenDays+older(""))))
	c.expireAfter(11)
	c.fails("NoSuchKey", "GET /data/key", "")
	c.equal(c.ok("GET /data?versions", "").all("Size"), "4")
	c.expireAfter(11) // the last version
	c.expireAfter(11) // the delete marker
	c.ok("DELETE /data", "")
}
