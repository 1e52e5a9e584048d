package cloudtrail_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
)

const allowAll = `{"Effect":"Allow","Action":"*","Resource":"*"}`

func newCaller(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "cloudtrail")
	c.Vars["arn"] = c.Do(`CreateTrail {"Name":"all","S3BucketName":"calls","TagsList":[{"Key":"team","Value":"a"}]}`).Get("TrailARN")
	return c
}

func TestTagRules(t *testing.T) {
	c := newCaller(t)
	const add = `AddTags {"ResourceId":"$arn","TagsList":%s}`
	c.Refused("InvalidTagParameterException", add, `[{"Key":"aws:x"}]`)
	c.Refused("TagsLimitExceededException", add, servicetest.Tags(50))
	c.Do(add, servicetest.Tags(1))
	c.Do(`RemoveTags {"ResourceId":"$arn","TagsList":[{"Key":"team"}]}`)
	c.Do(`ListTags {"ResourceIdList":["$arn"]}`).Want("ResourceTagList.0.TagsList.#", "1").Want("ResourceTagList.0.TagsList.0.Key", "key0")
}

func TestPoliciesSeeTags(t *testing.T) {
	c := newCaller(t)
	user := c.User(allowAll, servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a"))
	user.Do(`CreateTrail {"Name":"own","S3BucketName":"calls"}`)
	user.Do(`StopLogging {"Name":"own"}`)
	for _, trail := range []string{"all", "$arn"} {
		user.Denied(`StopLogging {"Name":%q}`, trail)
		user.Denied(`ListTags {"ResourceIdList":["own",%q]}`, trail)
	}
	c.User(allowAll, servicetest.DenyIf("ForAnyValue:StringEquals", "aws:TagKeys", "team")).
		Denied(`RemoveTags {"ResourceId":"$arn","TagsList":[{"Key":"team"}]}`)
	c.User(allowAll, servicetest.DenyOn("cloudtrail:AddTags", "*")).
		Denied(`CreateTrail {"Name":"new","S3BucketName":"calls","TagsList":%s}`, servicetest.Tags(1))
}

// A trail writes to a log group only if its author may, or the role that its author passes.
func TestLogGroupNeedsPermission(t *testing.T) {
	c := newCaller(t)
	c.Do(`logs:CreateLogGroup {"logGroupName":"calls"}`)
	const (
		trust  = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"cloudtrail.amazonaws.com"}}}`
		update = `UpdateTrail {"Name":"all","CloudWatchLogsLogGroupArn":"arn:aws:logs:eu-central-1:111111111111:log-group:calls:*",
			"CloudWatchLogsRoleArn":%q}`
	)
	role := c.Do(`iam:CreateRole {"RoleName":"writer","AssumeRolePolicyDocument":%q}`, trust).Get("Role.Arn")
	c.User(allowAll).Do(update, "")
	user := c.User(allowAll, servicetest.DenyOn("logs:PutLogEvents", "arn:aws:logs:*:*:log-group:calls:*"))
	user.Denied(update, "")
	user.Denied(update, role)
	c.Do(`iam:PutRolePolicy {"RoleName":"writer","PolicyName":"all","PolicyDocument":%q}`, `{"Version":"2012-10-17","Statement":`+allowAll+`}`)
	user.Do(update, role)
	c.User(allowAll, servicetest.DenyOn("iam:PassRole", role)).Denied(update, role)
}
