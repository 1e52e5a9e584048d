package rbin_test

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	period   = `"RetentionPeriod":{"RetentionPeriodUnit":"DAYS","RetentionPeriodValue":%d}`
	delay    = `"LockConfiguration":{"UnlockDelay":{"UnlockDelayUnit":"DAYS","UnlockDelayValue":%d}}`
	create   = `CreateRule {"ResourceType":"EBS_SNAPSHOT",` + period // without the closing brace
	lock     = `LockRule {"identifier":"$id",` + delay + `}`
	selector = `"ResourceTags":[{"ResourceTagKey":"keep"}]`
)

// setup creates a rule for snapshots with the id $id, the ARN $arn and the tag team=a.
func setup(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "rbin")
	rule := c.Do(create+`,"Tags":[{"Key":"team","Value":"a"}]}`, 7)
	c.Vars["id"], c.Vars["arn"] = rule.Get("Identifier"), rule.Get("RuleArn")
	return c
}

func TestRuleRefusals(t *testing.T) {
	c := setup(t)
	c.Refused("ValidationException: between 1 and 365", create+`}`, 366)
	c.Refused("ValidationException: cannot be locked", create+`,`+delay+`,`+selector+`}`, 7, 7)
	c.Refused("ValidationException: between 1 and 365", `UpdateRule {"identifier":"$id",`+period+`}`, 366)
	c.Refused("ValidationException: cannot be changed", `UpdateRule {"identifier":"$id","ResourceType":"EC2_IMAGE"}`)
	c.Do(`UpdateRule {"identifier":"$id",` + selector + `}`)
	c.Refused("ValidationException: cannot be locked", lock, 7)
	for range 249 {
		c.Do(create+`}`, 365)
	}
	c.Refused("ServiceQuotaExceededException", create+`}`, 7)
}

func TestLock(t *testing.T) {
	c := setup(t)
	const unlock = `UnlockRule {"identifier":"$id"}`
	const update, remove = `UpdateRule {"identifier":"$id","Description":"x"}`, `DeleteRule {"identifier":"$id"}`
	c.Refused("ConflictException: not locked", unlock)
	c.Do(lock, 30).Want("LockState", "locked")
	c.Refused("ConflictException", update)
	c.Refused("ConflictException", remove)
	c.Refused("ConflictException", lock, 7)

	c.Do(unlock).Want("LockState", "pending_unlock")
	c.Refused("ConflictException", update)
	c.Refused("ConflictException", remove)
	c.Refused("ConflictException", unlock)
	c.Refused("ConflictException: delay of 30 days", lock, 7)
	c.Do(lock, 30).Want("LockState", "locked")

	c.Update(func(tx *store.Tx) error { // the delay has passed
		x := *store.RetentionRules.Get(tx, c.Vars["id"])
		x.Unlocks = tx.Now().Add(-time.Hour)
		return store.RetentionRules.Put(tx, &x)
	})
	c.Do(update).Want("LockState", "unlocked")
	c.Do(remove)
	c.Refused("ResourceNotFoundException", remove)
}

func TestOtherAccountsAndRegionsDoNotFindARule(t *testing.T) {
	c := setup(t)
	for _, other := range []*servicetest.Caller{c.Root(servicetest.Operator, servicetest.Region), c.Root(servicetest.Account, "us-east-1")} {
		for _, action := range []string{"GetRule", "UpdateRule", "DeleteRule", "UnlockRule"} {
			other.Refused("ResourceNotFoundException", `%s {"identifier":"$id"}`, action)
		}
		other.Refused("ResourceNotFoundException", lock, 7)
		other.Refused("ResourceNotFoundException", `ListTagsForResource {"resourceArn":"$arn"}`)
		other.Refused("ResourceNotFoundException", `UntagResource {"resourceArn":"$arn","tagKeys":["team"]}`)
		other.Do(`ListRules {"ResourceType":"EBS_SNAPSHOT"}`).Want("Rules.#", "0")
	}
}

func TestListRules(t *testing.T) {
	c := setup(t)
	const list = `ListRules {"ResourceType":"EBS_SNAPSHOT",`
	selective := c.Do(create+`,`+selector+`}`, 7).Get("Identifier")
	c.Do(lock, 7)
	c.Do(list+selector+`}`).Want("Rules.#", "1").Want("Rules.0.Identifier", selective)
	c.Do(list+`"LockState":"locked"}`).Want("Rules.#", "1").Want("Rules.0.Identifier", c.Vars["id"])
	c.Do(`ListRules {"ResourceType":"EC2_IMAGE"}`).Want("Rules.#", "0")

	token := c.Do(list+`"MaxResults":1}`).Want("Rules.0.Identifier", min(selective, c.Vars["id"])).Get("NextToken")
	c.Do(list+`"NextToken":%q}`, token).Want("Rules.0.Identifier", max(selective, c.Vars["id"])).Want("NextToken", "")
	c.Refused("ValidationException: token", list+`"NextToken":"$id"}`)
}

func TestTags(t *testing.T) {
	c := setup(t)
	const tag = `TagResource {"resourceArn":"$arn","Tags":%s}`
	c.Refused("ValidationException: reserved", tag, `[{"Key":"aws:x","Value":""}]`)
	c.Refused("ValidationException: reserved", create+`,"Tags":[{"Key":"aws:x","Value":""}]}`, 7)
	c.Refused("ValidationException: at most 50", tag, servicetest.Tags(50))
	c.Do(`UntagResource {"resourceArn":"$arn","tagKeys":["team"]}`)
	c.Do(tag, servicetest.Tags(50))
	c.Do(`ListTagsForResource {"resourceArn":"$arn"}`).Want("Tags.#", "50")
}

func TestPolicies(t *testing.T) {
	c := setup(t)
	all := kit.AllowAll("rbin:*")
	user := c.User(all, servicetest.DenyIf("StringEquals", "rbin:Request/ResourceType", "EBS_SNAPSHOT"))
	user.Denied(create+`}`, 7)
	user.Denied(`ListRules {"ResourceType":"EBS_SNAPSHOT"}`)
	user.Do(`CreateRule {"ResourceType":"EC2_IMAGE",`+period+`}`, 7)

	c.User(all, servicetest.DenyIf("StringEquals", "rbin:Attribute/ResourceType", "EBS_SNAPSHOT")).Denied(`DeleteRule {"identifier":"$id"}`)
	c.User(all, servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a")).Denied(lock, 7)
	c.User(all, servicetest.DenyIf("ForAnyValue:StringEquals", "aws:TagKeys", "team")).Denied(`UntagResource {"resourceArn":"$arn","tagKeys":["team"]}`)
	c.User(all, servicetest.DenyOn("*", "$arn")).Denied(`ListTagsForResource {"resourceArn":"$id"}`)
	c.User(kit.AllowAll("rbin:CreateRule")).Denied(create+`,"Tags":[{"Key":"a","Value":""}]}`, 7)
}
