package eventbridge_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

const allowAll = `{"Effect":"Allow","Action":"*","Resource":"*"}`

func newCaller(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "events", func(cfg *services.Config) { cfg.CheckTarget = new(eventbus.Targets).Check })
	c.Vars["arn"] = c.Do(`PutRule {"Name":"daily","ScheduleExpression":"rate(1 day)","Tags":[{"Key":"team","Value":"a"}]}`).Get("RuleArn")
	return c
}

func TestTagRulesAndPaging(t *testing.T) {
	c := newCaller(t)
	const tag = `TagResource {"ResourceARN":"$arn","Tags":%s}`
	c.Refused("ValidationException: reserved", tag, `[{"Key":"aws:x","Value":"v"}]`)
	c.Refused("ValidationException: at most 50", tag, servicetest.Tags(50))
	c.Do(tag, servicetest.Tags(1))
	c.Do(`UntagResource {"ResourceARN":"$arn","TagKeys":["team"]}`)
	c.Do(`ListTagsForResource {"ResourceARN":"$arn"}`).Want("Tags.#", "1").Want("Tags.0.Key", "key0")

	c.Do(`PutRule {"Name":"hourly","ScheduleExpression":"rate(1 hour)"}`)
	token := c.Do(`ListRules {"Limit":1}`).Want("Rules.0.Name", "daily").Get("NextToken")
	c.Do(`ListRules {"NextToken":%q}`, token).Want("Rules.0.Name", "hourly").Want("NextToken", "")
	c.Refused("InvalidToken", `ListTargetsByRule {"Rule":"daily","NextToken":%q}`, token)
}

func TestConditionKeys(t *testing.T) {
	c := newCaller(t)
	c.User(allowAll, servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a")).Denied(`DisableRule {"Name":"daily"}`)
	c.User(allowAll, servicetest.DenyOn("events:TagResource", "*")).
		Denied(`PutRule {"Name":"daily","ScheduleExpression":"rate(1 day)","Tags":%s}`, servicetest.Tags(1))

	const (
		rule    = `PutRule {"Name":"shop","EventPattern":%q}`
		event   = `{"Source":%q,"DetailType":"order","Detail":"{}"}`
		targets = `PutTargets {"Rule":"shop","Targets":[{"Id":"a","Arn":"https://good.invalid/a"},{"Id":"b","Arn":%q}]}`
	)
	user := c.User(
		`{"Effect":"Allow","Action":"events:PutRule","Resource":"*","Condition":{"ForAllValues:StringEquals":{"events:source":"shop"}}}`,
		`{"Effect":"Allow","Action":"events:PutEvents","Resource":"*","Condition":{"StringEquals":{"events:source":"shop"}}}`,
		`{"Effect":"Allow","Action":"events:PutTargets","Resource":"*",
			"Condition":{"ArnLike":{"events:TargetArn":"arn:aws:mica:::webhook/https://good.invalid/*"}}}`)
	user.Do(rule, `{"source":["shop"]}`)
	user.Denied(rule, `{"source":["shop","aws.ec2"]}`)
	user.Denied(rule, `{"source":["shop",{"prefix":""}]}`)
	user.Do(`PutEvents {"Entries":[`+event+`]}`, "shop")
	user.Denied(`PutEvents {"Entries":[`+event+`,`+event+`]}`, "shop", "bank")
	user.Do(targets, "arn:aws:mica:::webhook/https://good.invalid/b")
	user.Denied(targets, "https://bad.invalid/b")
}

// A rule publishes to a topic only if its author may, or the role that its author passes.
func TestTopicNeedsPermission(t *testing.T) {
	c := newCaller(t)
	c.Vars["topic"] = c.Do(`sns:CreateTopic {"Name":"pager"}`).Get("TopicArn")
	const (
		trust    = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"events.amazonaws.com"}}}`
		plain    = `PutTargets {"Rule":"daily","Targets":[{"Id":"a","Arn":"$topic"}]}`
		withRole = `PutTargets {"Rule":"daily","Targets":[{"Id":"a","Arn":"$topic","RoleArn":"$role"}]}`
	)
	c.Vars["role"] = c.Do(`iam:CreateRole {"RoleName":"publisher","AssumeRolePolicyDocument":%q}`, trust).Get("Role.Arn")
	c.User(allowAll).Do(plain)
	user := c.User(allowAll, servicetest.DenyOn("sns:Publish", "$topic"))
	user.Denied(plain)
	user.Denied(withRole)
	c.Do(`iam:PutRolePolicy {"RoleName":"publisher","PolicyName":"all","PolicyDocument":%q}`, `{"Version":"2012-10-17","Statement":`+allowAll+`}`)
	user.Do(withRole)
	c.User(allowAll, servicetest.DenyOn("iam:PassRole", "$role")).Denied(withRole)
}
