package tagging_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

const found = "ResourceTagMappingList"

func newCaller(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "tagging")
	c.Vars["secret"] = c.Do(`secretsmanager:CreateSecret {"Name":"db","Tags":[{"Key":"team","Value":"a"},{"Key":"env","Value":""}]}`).Get("ARN")
	c.Vars["key"] = c.Do(`kms:CreateKey {"Tags":[{"TagKey":"team","TagValue":"b"}]}`).Get("KeyMetadata.Arn")
	return c
}

func TestFilters(t *testing.T) {
	c := newCaller(t)
	for members, want := range map[string]string{
		`"PaginationToken":""`:                                  "2",
		`"TagFilters":[{"Key":"team","Values":["a","b"]}]`:      "2",
		`"TagFilters":[{"Key":"team","Values":["b"]}]`:          "1",
		`"TagFilters":[{"Key":"team"},{"Key":"env"}]`:           "1",
		`"ResourceTypeFilters":["kms","secretsmanager:secret"]`: "2",
		`"ResourceTypeFilters":["kms:ke","ec2"]`:                "0",
		`"ResourceARNList":["$key"]`:                            "1",
	} {
		c.Do(`GetResources {%s}`, members).Want(found+".#", want)
	}
	c.Do(`GetTagKeys {}`).Want("TagKeys", "[env team]")
	c.Do(`GetTagValues {"Key":"team"}`).Want("TagValues", "[a b]")
	c.Do(`GetTagValues {"Key":"env"}`).Want("TagValues.#", "1")
	c.Refused("InvalidParameterException: combined", `GetResources {"ResourceARNList":["$key"],"ResourcesPerPage":1}`)
	c.Refused("InvalidParameterException: token", `GetResources {"PaginationToken":"x"}`)
}

func TestPages(t *testing.T) {
	c := newCaller(t)
	for i := range 3 {
		c.Do(`secretsmanager:CreateSecret {"Name":"many%d","Tags":%s}`, i, servicetest.Tags(40))
	}
	for _, size := range []string{`"ResourcesPerPage":4`, `"TagsPerPage":100`} {
		token := c.Do(`GetResources {%s}`, size).Want(found+".#", "4").Get("PaginationToken")
		c.Do(`GetResources {%s,"PaginationToken":%q}`, size, token).Want(found+".#", "1").Want("PaginationToken", "")
	}
}

func TestOneFailureDoesNotStopTheOthers(t *testing.T) {
	c := newCaller(t)
	user := c.User(kit.AllowAll("*"), servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "b"))
	user.Do(`TagResources {"ResourceARNList":["$key","${secret}x","$secret"],"Tags":{"new":"1"}}`).
		Want("FailedResourcesMap."+c.Vars["key"]+".ErrorCode", "AccessDeniedException").
		Want("FailedResourcesMap."+c.Vars["secret"]+"x.StatusCode", "400")
	c.Do(`GetResources {"TagFilters":[{"Key":"new"}]}`).Want(found+".#", "1").Want(found+".0.ResourceARN", c.Vars["secret"])
	c.User(kit.AllowAll("kms:*")).Denied(`TagResources {"ResourceARNList":["$key"],"Tags":{"new":"1"}}`)
	c.Refused("InvalidParameterException: reserved", `TagResources {"ResourceARNList":["$key"],"Tags":{"aws:x":"1"}}`)
	c.Refused("InvalidParameterException: ARN", `UntagResources {"ResourceARNList":["db"],"TagKeys":["a"]}`)
}
