package gateway

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func TestOwnACLCanBeWrittenBack(t *testing.T) {
	const refused, grant = "AccessControlListNotSupported", "x-amz-grant-full-control: id="
	c := newCloud(t)
	c.ok("PUT /second", "", grant+servicetest.Account)
	c.ok("PUT /data/key", "x", grant+servicetest.Account)
	c.fails(refused, "PUT /third", "", grant+servicetest.Operator)
	c.fails(refused, "PUT /data/key", "x", grant+servicetest.Operator)

	for _, target := range []string{" /data?acl", " /data/key?acl"} {
		own := c.ok("GET"+target, "").body
		c.ok("PUT"+target, own)
		c.ok("PUT"+target, "", grant+`"`+servicetest.Account+`"`)

		c.fails(refused, "PUT"+target, strings.Replace(own, "FULL_CONTROL", "READ", 1))
		c.fails(refused, "PUT"+target, strings.ReplaceAll(own, servicetest.Account, servicetest.Operator))
		c.fails(refused, "PUT"+target, strings.Replace(own, "<ID>", "<ID>9", 1))
		c.fails(refused, "PUT"+target, "<AccessControlPolicy><AccessControlList/></AccessControlPolicy>")
		c.fails(refused, "PUT"+target, "", grant+servicetest.Account+", id="+servicetest.Operator)
		c.fails("InvalidRequest", "PUT"+target, own, "x-amz-acl: private")
		c.fails("MissingSecurityHeader", "PUT"+target, "")
	}

	c.ok("PUT /second?acl", "", "x-amz-acl: log-delivery-write")
	logs := c.ok("GET /second?acl", "").body
	c.ok("PUT /data?acl", logs)
	c.equal(c.ok("GET /data?acl", "").body, logs)
	c.fails(refused, "PUT /data/key?acl", logs)
}
