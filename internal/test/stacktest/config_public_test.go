package stacktest

import (
	"fmt"
	"path"
	"testing"
	"time"
)

func TestConfigSeesEveryPublicAction(t *testing.T) {
	const read, write = "S3_BUCKET_PUBLIC_READ_PROHIBITED", "S3_BUCKET_PUBLIC_WRITE_PROHIBITED"
	Run(t, func(_ *testing.T, c *Cloud) {
		c.record()
		c.configRule(read, nil)
		c.configRule(write, nil)
		c.Do("s3:DeletePublicAccessBlock", Map{"Bucket": "history"})

		for _, test := range []struct{ action, read, write string }{
			{"s3:GetBucketLocation", "COMPLIANT", "COMPLIANT"},
			{"s3:PutLifecycleConfiguration", "COMPLIANT", "NON_COMPLIANT"},
			{"s3:ListBucketMultipartUploads", "NON_COMPLIANT", "COMPLIANT"},
			{"s3:PutObjectRetention", "COMPLIANT", "NON_COMPLIANT"},
			{"s3:PutBucketPolicy", "NON_COMPLIANT", "NON_COMPLIANT"},
		} {
			c.Do("s3:PutBucketPolicy", Map{"Bucket": "history", "Policy": fmt.Sprintf(`{"Version": "2012-10-17", "Statement": [{"Effect": "Allow",
				"Principal": "*", "Action": %q, "Resource": ["arn:aws:s3:::history", "arn:aws:s3:::history/*"]}]}`, test.action)})
			c.Pass(5 * time.Second)
			c.wantCompliance(read, test.read)
			c.wantCompliance(write, test.write)
		}
	})
}

func TestConfigAddsUpTheSourcesOfAPort(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		group, _ := c.watchSSH()
		list := c.Do("ec2:CreateManagedPrefixList", Map{"PrefixListName": "partners", "AddressFamily": "IPv4", "MaxEntries": 2}).
			Map("PrefixList").Pick("PrefixListId")
		c.Do("ec2:AuthorizeSecurityGroupIngress", Map{"GroupId": group["ResourceId"], "IpPermissions": []Map{
			{"IpProtocol": "tcp", "FromPort": 20, "ToPort": 30, "IpRanges": Map{"CidrIp": "0.0.0.0/1"}},
			{"IpProtocol": "-1", "PrefixListIds": list},
		}})
		c.Pass(5 * time.Second)
		c.wantCompliance(openSSH, "COMPLIANT")

		c.Do("ec2:ModifyManagedPrefixList", list.With(Map{"CurrentVersion": 1, "AddEntries": Map{"Cidr": "128.0.0.0/1"}}))
		c.Pass(5 * time.Second)
		c.wantCompliance(openSSH, "NON_COMPLIANT")
	})
}

func TestConfigMindsTheResourceOfAPublicStatement(t *testing.T) {
	const read, write = "S3_BUCKET_PUBLIC_READ_PROHIBITED", "S3_BUCKET_PUBLIC_WRITE_PROHIBITED"
	Run(t, func(_ *testing.T, c *Cloud) {
		c.record()
		c.configRule(read, nil)
		c.configRule(write, nil)
		c.Do("s3:DeletePublicAccessBlock", Map{"Bucket": "history"})

		for _, test := range []struct{ action, resource, read, write string }{
			{"s3:Put*", "history/*", "COMPLIANT", "NON_COMPLIANT"},
			{"s3:Put*", "history", "NON_COMPLIANT", "NON_COMPLIANT"},
			{"s3:Get*", "history", "COMPLIANT", "COMPLIANT"},
			{"s3:Get*", "history/public/index.html", "NON_COMPLIANT", "COMPLIANT"},
		} {
			c.Do("s3:PutBucketPolicy", Map{"Bucket": "history", "Policy": fmt.Sprintf(`{"Version": "2012-10-17", "Statement": [{"Effect": "Allow",
				"Principal": "*", "Action": %q, "Resource": "arn:aws:s3:::%s"}]}`, test.action, test.resource)})
			c.Pass(5 * time.Second)
			c.wantCompliance(read, test.read)
			c.wantCompliance(write, test.write)
		}
	})
}

func TestAnUnreadablePrefixListConcernsOnlyItsGroups(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		group, open := c.watchSSH()
		role := c.Do("config:DescribeConfigurationRecorders", Map{}).Text("ConfigurationRecorders.0.RoleARN")
		c.Do("iam:PutRolePolicy", Map{
			"RoleName": path.Base(role), "PolicyName": "deny",
			"PolicyDocument": `{"Version": "2012-10-17", "Statement": ` + Deny("ec2:GetManagedPrefixListEntries") + "}",
		})

		list := c.Do("ec2:CreateManagedPrefixList", Map{"PrefixListName": "partners", "AddressFamily": "IPv4", "MaxEntries": 2}).
			Map("PrefixList").Pick("PrefixListId")
		c.Do("ec2:AuthorizeSecurityGroupIngress", Map{"GroupId": group["ResourceId"], "IpPermissions": Map{"IpProtocol": "-1", "PrefixListIds": list}})
		other := c.Do("ec2:CreateSecurityGroup", Map{"GroupName": "other", "Description": "other"})
		c.Pass(5 * time.Second)

		const details, verdict = "config:GetComplianceDetailsByResource", "EvaluationResults.0.ComplianceType"
		c.want(details, group.With(Map{"ResourceId": other["GroupId"]}), verdict, "COMPLIANT")
		got := c.want(details, group, verdict, "INSUFFICIENT_DATA")
		wantMatch(t, "the annotation", got.Text("EvaluationResults.0.Annotation"), "Config cannot read the prefix list pl-.*")

		open(22, 22)
		c.want(details, group, verdict, "NON_COMPLIANT")
	})
}
