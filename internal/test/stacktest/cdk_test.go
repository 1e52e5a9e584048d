package stacktest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

// handler is a function and its role, like those that the CDK adds for a custom resource.
var handler = Map{
	"Role": Map{"Type": "AWS::IAM::Role", "Properties": Map{
		"RoleName": "handler", "ManagedPolicyArns": []any{"arn:aws:iam::aws:policy/AdministratorAccess"},
		"AssumeRolePolicyDocument": Map{"Statement": Map{
			"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": Map{"Service": "lambda.amazonaws.com"},
		}},
	}},
	"Function": Map{"Type": "AWS::Lambda::Function", "Properties": Map{"Role": Map{"Fn::GetAtt": "Role.Arn"}, "Code": Map{"ZipFile": "-"}}},
}

var handlerARN = Map{"Fn::GetAtt": "Function.Arn"}

func taggedBucket(name string, more ...Map) Map {
	properties := Map{"BucketName": name, "Tags": []any{Map{"Key": "aws-cdk:auto-delete-objects", "Value": "true"}}}
	return Map{"Bucket": Map{"Type": "AWS::S3::Bucket", "Properties": merged(properties, more...)}}
}

func autoDeleting(resources ...Map) string {
	properties := Map{"ServiceToken": handlerARN, "BucketName": Map{"Ref": "Bucket"}}
	return single("Custom::S3AutoDeleteObjects", properties, merged(handler, resources...))
}

func (c *Cloud) wantVersions(bucket string, want int) {
	c.t.Helper()
	got := 0
	for history, err := range c.Env().Bucket(c.DB.Stale(), bucket).Histories(c.t.Context(), "") {
		require.NoError(c.t, err)
		got += len(history)
	}
	if got != want {
		c.t.Fatalf("the bucket %s has %d versions, want %d", bucket, got, want)
	}
}

func TestLambdaIsRefused(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		const ordinary = "AWS::Lambda::Function of Function is not supported: Mica has no Lambda"
		user := Map{"User": Map{"Type": "AWS::SSM::Parameter", "Properties": Map{"Type": "String", "Value": handlerARN}}}
		for template, message := range map[string]string{
			value.JSON(Map{"Resources": handler}):                            ordinary,
			autoDeleting(taggedBucket("files"), user):                        ordinary,
			single("Custom::Mine", Map{"ServiceToken": handlerARN}, handler): "Custom::Mine of It is not supported",
		} {
			c.Refused("ValidationError: "+message, "CreateStack", Request("test", template))
		}
	})
}

func TestAutoDeleteActsAsTheRole(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		user, empty := c.User("deployer", AllowAll, Deny("iam:PassRole")), c.Inventory()
		template := autoDeleting(taggedBucket("files", Map{"VersioningConfiguration": Map{"Status": "Enabled"}}))
		user.Create("test", template).Want(model.StackRolledBack, "iam:PassRole").Delete().Want(model.StackDeleted)

		s := c.User("deployer", AllowAll, Deny("s3:DeleteObject*")).Create("test", template).Want(model.StackCreated, "A placeholder")
		for n := range 210 { // more than one portion
			c.PutObject("files", fmt.Sprint("key ", n%3), "")
		}
		c.PutObject("files", "last", "body")
		c.Do("s3:PutBucketPolicy", Map{"Bucket": "files", "Policy": Map{"Statement": Map{
			"Effect": "Deny", "Principal": "*", "Action": "s3:DeleteObjectVersion", "Resource": "arn:aws:s3:::files/last",
		}}})
		s.Delete().Want(model.StackDeleteFailed, "assumed-role/handler")
		c.wantVersions("files", 1)

		c.Do("s3:DeleteBucketPolicy", Map{"Bucket": "files"})
		s.Delete().Want(model.StackDeleted)
		c.WantInventory(empty)
	})
}

func TestAutoDeleteSparesBucketsThatStay(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		s := c.Create("test", value.JSON(Map{"Resources": taggedBucket("files")})).Want(model.StackCreated)
		c.PutObject("files", "key", "body")
		template := autoDeleting(taggedBucket("files"))
		s.Update(autoDeleting(taggedBucket("files"), failing)).Want(model.StackReverted, "The objects stay")
		s.Update(strings.Replace(template, `"It"`, `"Renamed"`, 1)).Want(model.StackUpdated)
		s.Update(template).Want(model.StackUpdated)

		// The rollback of a replacement empties only the new bucket.
		s.Update(autoDeleting(taggedBucket("next"), failing), Map{"DisableRollback": true}).Want(model.StackUpdateFailed)
		c.PutObject("next", "key", "body")
		s.Do("RollbackStack")
		s.Want(model.StackReverted)
		c.Refused("NoSuchBucket", "s3:GetBucketLocation", Map{"Bucket": "next"})
		c.wantVersions("files", 1)

		retained := taggedBucket("next")
		retained.Set("Bucket.DeletionPolicy", "Retain")
		s.Update(autoDeleting(retained)).Want(model.StackUpdated)
		c.Refused("NoSuchBucket", "s3:GetBucketLocation", Map{"Bucket": "files"})
		c.PutObject("next", "key", "body")
		s.Delete().Want(model.StackDeleted)
		c.wantVersions("next", 1)
	})
}

func TestAutoDeleteHonorsTheTagAndLocks(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		s := c.Create("untagged", autoDeleting(taggedBucket("files"))).Want(model.StackCreated)
		c.PutObject("files", "key", "body")
		c.Do("s3:DeleteBucketTagging", Map{"Bucket": "files"})
		s.Delete().Want(model.StackDeleteFailed, "lacks the tag")
		c.wantVersions("files", 1)

		// The object store has the real time, which is decades ahead.
		lock := Map{"ObjectLockEnabled": true, "VersioningConfiguration": Map{"Status": "Enabled"}}
		lock.Set("ObjectLockConfiguration.Rule.DefaultRetention", Map{"Mode": "GOVERNANCE", "Years": 99})
		s = c.Create("locked", autoDeleting(taggedBucket("locked", lock))).Want(model.StackCreated)
		c.PutObject("locked", "key", "body")
		s.Delete().Want(model.StackDeleteFailed, "It DELETE_FAILED")
		c.wantVersions("locked", 1)
	})
}

func TestRestrictDefaultGroup(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		group := c.Do("ec2:DescribeSecurityGroups", nil).Map("SecurityGroups.0")
		wantRules := func(want int) {
			t.Helper()
			if rules := c.Do("ec2:DescribeSecurityGroupRules", nil).List("SecurityGroupRules"); len(rules) != want {
				t.Fatalf("the rules are %v, want %d", rules, want)
			}
		}
		properties := Map{"ServiceToken": handlerARN, "DefaultSecurityGroupId": group["GroupId"], "Account": Account}
		template := single("Custom::VpcRestrictDefaultSG", properties, handler)
		c.Create("powerless", strings.Replace(template, "Administrator", "ReadOnly", 1)).Want(model.StackRolledBack, "assumed-role/handler")

		s := c.Create("test", template).Want(model.StackCreated)
		wantRules(0)
		s.Delete().Want(model.StackDeleted)
		wantRules(2)

		c.Do("ec2:RevokeSecurityGroupEgress", Map{"GroupId": group["GroupId"], "IpPermissions": group["IpPermissionsEgress"]})
		c.Create("test", template).Want(model.StackCreated).Delete().Want(model.StackDeleted)
		wantRules(1)
	})
}
