package stacktest

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// These tests check what drift detection cannot see, above all that providers lose no data.

// single returns a template with the resource It.
func single(typeName string, properties Map, others ...Map) string {
	return value.JSON(Map{"Resources": merged(Map{"It": Map{"Type": typeName, "Properties": properties}}, others...)})
}

func wantMatch(t *testing.T, what, got, pattern string) {
	t.Helper()
	if !regexp.MustCompile("^(" + pattern + ")$").MatchString(got) {
		t.Errorf("%s is %q, want %q", what, got, pattern)
	}
}

func TestSecretKeepsItsValue(t *testing.T) {
	secret := func(description string, length int, others ...Map) string {
		return single("AWS::SecretsManager::Secret", Map{"Name": "db", "Description": description, "GenerateSecretString": Map{
			"SecretStringTemplate": `{"user": "app"}`, "GenerateStringKey": "password", "PasswordLength": length, "ExcludePunctuation": true,
		}}, others...)
	}
	Run(t, func(t *testing.T, c *Cloud) {
		read := func() string {
			return c.Do("secretsmanager:GetSecretValue", Map{"SecretId": "db"}).Text("SecretString")
		}
		s := c.Create("test", secret("a", 10)).Want(model.StackCreated)
		first := regexp.QuoteMeta(read())
		wantMatch(t, "the new secret", read(), `{"password":"\w{10}","user":"app"}`)

		s.Update(secret("b", 10)).Want(model.StackUpdated)
		wantMatch(t, "the secret after an unrelated update", read(), first)
		s.Update(secret("b", 20, failing)).Want(model.StackReverted)
		wantMatch(t, "the secret after a rollback", read(), first)

		c.Do("secretsmanager:PutSecretValue", Map{"SecretId": "db", "SecretString": "rotated"})
		s.Update(secret("b", 20, failing), Map{"DisableRollback": true}).Want(model.StackUpdateFailed)
		s.Update(secret("b", 21, failing), Map{"DisableRollback": true}).Want(model.StackUpdateFailed)
		s.Do("RollbackStack")
		s.Want(model.StackReverted)
		wantMatch(t, "the secret after the rollback of two updates", read(), "rotated")

		s.Update(secret("b", 20)).Want(model.StackUpdated)
		wantMatch(t, "the secret with new rules", read(), `{"password":"\w{20}","user":"app"}`)
	})
}

func TestBucketWithObjectsIsNeverDeleted(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("test", single("AWS::S3::Bucket", Map{"BucketName": "first"})).Want(model.StackCreated)
		c.PutObject("first", "key", "body")
		s.Update(single("AWS::S3::Bucket", Map{"BucketName": "second"})).Want(model.StackUpdated, "It DELETE_FAILED")
		c.PutObject("second", "key", "body")
		s.Delete().Want(model.StackDeleteFailed, "not empty")

		for _, name := range []string{"first", "second"} {
			c.Refused("BucketNotEmpty", "s3:DeleteBucket", Map{"Bucket": name})
		}
	})
}

func TestBucketVersioningRollsBack(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("test", single("AWS::S3::Bucket", nil)).Want(model.StackCreated)
		bucket, versioned := Map{"Bucket": s.Physical("It")}, Map{"VersioningConfiguration": Map{"Status": "Enabled"}}
		s.Update(single("AWS::S3::Bucket", versioned, failing)).Want(model.StackReverted)
		wantMatch(t, "versioning", c.Do("s3:GetBucketVersioning", bucket).Text("Status"), "Suspended")

		versioned.Set("ObjectLockConfiguration.Rule.DefaultRetention", Map{"Mode": "COMPLIANCE", "Years": 1})
		s.Update(single("AWS::S3::Bucket", versioned, failing)).Want(model.StackReverted, "Object Lock stays enabled")
		wantMatch(t, "the retention", c.Do("s3:GetObjectLockConfiguration", bucket).Text("ObjectLockConfiguration.Rule"), "")
	})
}

func TestBucketPolicyWaitsForItsBucket(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		deny := Map{"Sid": "Repeated", "Effect": "Deny", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::late/*"}
		s := c.Create("test", single("AWS::S3::BucketPolicy", Map{"Bucket": "late", "PolicyDocument": Map{"Statement": []any{deny, deny}}}))
		c.Pass(10 * time.Second)
		c.Do("s3:CreateBucket", Map{"Bucket": "late"})
		s.Want(model.StackCreated)
	})
}

func TestKeyCanBeRecovered(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("test", single("AWS::KMS::Key", Map{"PendingWindowInDays": 7})).Want(model.StackCreated)
		key := Map{"KeyId": s.Physical("It")}
		s.Delete().Want(model.StackDeleted)

		// Simulated time begins on January 1, 2000.
		wantMatch(t, "the deletion date", c.Do("kms:DescribeKey", key).Text("KeyMetadata.DeletionDate"), "2000-01-08.*")
		c.Do("kms:CancelKeyDeletion", key)
	})
}

func TestAssociationMustSucceedInTime(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Create("test", single("AWS::SSM::Association", Map{
			"Name": "AWS-RunShellScript", "Parameters": Map{"commands": []any{"date"}}, "WaitForSuccessTimeoutSeconds": 60,
			"Targets":            []any{Map{"Key": "tag:a", "Values": []any{"b"}}},
			"ScheduleExpression": "cron(0 2 ? * SUN *)", "ApplyOnlyAtCronInterval": true,
		})).Want(model.StackRolledBack, "did not succeed within 60 seconds")
	})
}

type unreachableEvents struct{ logs.Events }

// Extents implements logs.Events.
func (unreachableEvents) Extents(context.Context, string) (map[string]model.LogExtent, error) {
	return nil, errors.New("the store of events was asked")
}

// A provider runs in a transaction, so it must not wait for another process.
func TestLogGroupDoesNotAskTheStoreOfEvents(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Create("test", single("AWS::Logs::LogGroup", nil)).Want(model.StackCreated).Delete().Want(model.StackDeleted)
	}, func(config *services.Config) { config.Logs = &logs.Writer{Events: unreachableEvents{}} })
}

func TestImportKeepsData(t *testing.T) {
	const template = `Resources:
  Secret: {Type: AWS::SecretsManager::Secret, DeletionPolicy: Retain, Properties: {Name: db, GenerateSecretString: {}}}
  Bucket: {Type: AWS::S3::Bucket, DeletionPolicy: Retain, Properties: {BucketName: data, VersioningConfiguration: {Status: Enabled}}}`
	Run(t, func(t *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "earlier"})
		c.PutObject("data", "key", "body")
		options := Map{"ChangeSetName": "import", "ChangeSetType": "CREATE", "ImportExistingResources": true}
		s := Stack{c.Do("CreateChangeSet", Request("test", template, options)).Text("StackId"), c.Caller}
		s.Do("ExecuteChangeSet", options.Pick("ChangeSetName"))
		s.Want(model.StackCreated)

		wantMatch(t, "the secret", c.Do("secretsmanager:GetSecretValue", Map{"SecretId": "db"}).Text("SecretString"), "earlier")
		wantMatch(t, "versioning", c.Do("s3:GetBucketVersioning", Map{"Bucket": "data"}).Text("Status"), "")
		c.Refused("BucketNotEmpty", "s3:DeleteBucket", Map{"Bucket": "data"})
	})
}

func TestParameterAttributeHasNoSecret(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "hidden-value"})
		properties := Map{"Name": "copy", "Type": "String", "Value": "{{resolve:secretsmanager:db}}"}
		c.Create("test", single("AWS::SSM::Parameter", properties)).Want(model.StackCreated)

		wantMatch(t, "the parameter", c.Do("ssm:GetParameter", Map{"Name": "copy"}).Text("Parameter.Value"), "hidden-value")
		for row := range store.StackResources.List(c.DB.Stale()) {
			if strings.Contains(string(row.Record), "hidden-value") {
				t.Errorf("the stack has stored the secret: %s", row.Record)
			}
		}
	})
}

func TestProvidersRefuseBadProperties(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		for _, bad := range []struct{ kind, properties, want string }{
			{"IAM::Policy", `PolicyName: a, PolicyDocument: {}`, "applies to nothing"},
			{"KMS::Key", `PendingWindowInDays: 3`, "between 7 and 30"},
			{"Route53::RecordSet", `Name: a.example, Type: A`, "either HostedZoneId or HostedZoneName"},
			{"Route53::RecordSet", `Name: a.example, Type: A, HostedZoneName: example.`, "no hosted zone"},
			{"S3::Bucket", `AccessControl: PublicRead`, "Use a bucket policy"},
			{"S3::Bucket", `LifecycleConfiguration: {Rules: [{Status: Enabled, ExpirationInDays: 9, Transition: {StorageClass: GLACIER}}]}`, "Transition"},
			{"S3::Bucket", `NotificationConfiguration: {LambdaConfigurations: [{Event: "s3:ObjectCreated:*", Function: f}]}`, "Function"},
			{"S3::BucketPolicy", `Bucket: absent, PolicyDocument: {}`, "NoSuchBucket"},
			{"SSM::Parameter", `Type: SecureString, Value: a`, "cannot create a SecureString"},
			{"SecretsManager::Secret", `SecretString: a, GenerateSecretString: {}`, "not both"},
			{"SecretsManager::Secret", `GenerateSecretString: {GenerateStringKey: a}`, "must be a JSON object"},
		} {
			before := c.Inventory()
			c.Create("test", "Resources: {It: {Type: AWS::"+bad.kind+", Properties: {"+bad.properties+"}}}").
				Want(model.StackRolledBack, bad.want).Delete().Want(model.StackDeleted)
			c.WantInventory(before)
		}
	})
}
