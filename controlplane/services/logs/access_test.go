package logs_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
)

const allowAll = `{"Effect":"Allow","Action":"*","Resource":"*"}`

func newCaller(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "logs")
	c.Vars["arn"] = "arn:aws:logs:eu-central-1:111111111111:log-group:app"
	c.Do(`CreateLogGroup {"logGroupName":"app","tags":{"team":"a"}}`)
	c.Do(`CreateLogGroup {"logGroupName":"web"}`)
	return c
}

func TestTagRulesAndPaging(t *testing.T) {
	c := newCaller(t)
	c.Refused("InvalidParameterException: reserved", `CreateLogGroup {"logGroupName":"new","tags":{"aws:x":"v"}}`)
	c.Refused("InvalidParameterException: reserved", `TagResource {"resourceArn":"$arn","tags":{"aws:x":"v"}}`)
	for i := range 49 {
		c.Do(`TagResource {"resourceArn":"$arn","tags":{"key%d":"v"}}`, i)
	}
	c.Refused("TooManyTagsException", `TagResource {"resourceArn":"$arn","tags":{"more":"v"}}`)
	c.Do(`UntagResource {"resourceArn":"$arn","tagKeys":["key0"]}`)
	c.Do(`ListTagsForResource {"resourceArn":"$arn"}`).Want("Tags.team", "a").Want("Tags.key0", "")

	token := c.Do(`DescribeLogGroups {"limit":1}`).Want("LogGroups.0.LogGroupName", "app").Get("NextToken")
	c.Do(`DescribeLogGroups {"nextToken":%q}`, token).Want("LogGroups.0.LogGroupName", "web").Want("NextToken", "")
	c.Refused("InvalidParameterException", `DescribeLogStreams {"logGroupName":"app","nextToken":%q}`, token)
}

func TestPolicies(t *testing.T) {
	c := newCaller(t)
	user := c.User(allowAll, servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a"))
	for _, group := range []string{"app", "app:*", "$arn", "$arn:*"} {
		user.Denied(`DescribeLogStreams {"logGroupIdentifier":%q}`, group)
		user.Denied(`CreateLogStream {"logGroupName":%q,"logStreamName":"s"}`, group)
		user.Denied(`ListTagsForResource {"resourceArn":%q}`, group)
	}
	user.Do(`CreateLogStream {"logGroupName":"web","logStreamName":"s"}`)

	user = c.User(allowAll, servicetest.DenyOn("logs:TagResource", "*"), servicetest.DenyOn("iam:PassRole", "*"))
	user.Denied(`CreateLogGroup {"logGroupName":"new","tags":{"team":"b"}}`)
	user.Do(`CreateLogGroup {"logGroupName":"new"}`)
	const subscribe = `PutSubscriptionFilter {"logGroupName":"new","filterName":"f","filterPattern":"","destinationArn":"https://hook.invalid/"%s}`
	user.Denied(subscribe, `,"roleArn":"arn:aws:iam::111111111111:role/r"`)
	user.Do(subscribe, "")
}

func TestDescribeGroupsByIdentifier(t *testing.T) {
	c := newCaller(t)
	const describe = `DescribeLogGroups {"logGroupIdentifiers":[%s]}`
	for _, identifiers := range []string{`"app"`, `"$arn"`, `"$arn:*"`, `"app","$arn","missing"`} {
		c.Do(describe, identifiers).Want("LogGroups.#", "1").Want("LogGroups.0.LogGroupName", "app")
	}
	c.Do(describe, `"web","app"`).Want("LogGroups.#", "2")
	c.Do(describe, `"ap","arn:aws:logs:eu-central-1:222222222222:log-group:app"`).Want("LogGroups.#", "0")
	c.Refused("InvalidParameterException: combined", `DescribeLogGroups {"logGroupIdentifiers":["app"],"logGroupNamePrefix":"a"}`)
}
