package stacktest

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/config/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/test/require"
)

var recorder = Map{"ConfigurationRecorderName": "default"}

// record turns Config on, with a role that has only AWS's policy.
func (c *Cloud) record() {
	c.Do("s3:CreateBucket", Map{"Bucket": "history", "CreateBucketConfiguration": Map{"LocationConstraint": Region}})
	c.Do("config:PutConfigurationRecorder", Map{"ConfigurationRecorder": Map{
		"RoleARN": c.serviceRole("config", "AWS_ConfigRole"), "RecordingGroup": Map{"AllSupported": true, "IncludeGlobalResourceTypes": true},
	}})
	c.Do("config:PutDeliveryChannel", Map{"DeliveryChannel": Map{"S3BucketName": "history"}})
	c.Do("config:StartConfigurationRecorder", recorder)
}

// configRule creates a managed rule that is named after its identifier.
func (c *Cloud) configRule(id string, parameters Map) {
	c.Do("config:PutConfigRule", Map{"ConfigRule": Map{
		"ConfigRuleName": id, "Source": Map{"Owner": "AWS", "SourceIdentifier": id}, "InputParameters": parameters.Clone(),
	}})
}

func (c *Cloud) wantCompliance(rule, want string) {
	c.t.Helper()
	c.want("config:DescribeComplianceByConfigRule", Map{"ConfigRuleNames": rule}, "ComplianceByConfigRules.0.Compliance.ComplianceType", want)
}

const openSSH = "INCOMING_SSH_DISABLED"

// watchSSH returns a recorded group, and a function that opens its ports.
func (c *Cloud) watchSSH() (resource Map, open func(from, to int)) {
	c.record()
	c.configRule(openSSH, nil)
	group := c.Do("ec2:CreateSecurityGroup", Map{"GroupName": "web", "Description": "web"}).Pick("GroupId")
	c.Pass(5 * time.Second)
	return Map{"ResourceType": rules.SecurityGroup, "ResourceId": group["GroupId"]}, func(from, to int) {
		c.Do("ec2:AuthorizeSecurityGroupIngress", group.With(Map{"IpPermissions": Map{
			"IpProtocol": "tcp", "FromPort": from, "ToPort": to, "Ipv6Ranges": Map{"CidrIpv6": "::/0"},
			"IpRanges": []Map{{"CidrIp": "0.0.0.0/0"}, {"CidrIp": "10.0.0.0/8"}},
		}}))
		c.Pass(5 * time.Second)
	}
}

func TestConfigSeesPort22AndClosesIt(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		group, open := c.watchSSH()
		rule := Map{"ConfigRuleName": openSSH}
		remediation := Map{"RemediationConfigurations": rule.With(Map{
			"TargetType": "SSM_DOCUMENT", "TargetId": "AWS-DisablePublicAccessForSecurityGroup", "Automatic": true, "MaximumAutomaticAttempts": 2,
			"Parameters": Map{"GroupId": Map{"ResourceValue": Map{"Value": "RESOURCE_ID"}}},
		})}
		c.Do("config:PutRemediationConfigurations", remediation)
		c.ReplaceLeader()
		open(22, 22)
		c.wantCompliance(openSSH, "COMPLIANT")
		c.want("config:DescribeRemediationExecutionStatus", rule, "RemediationExecutionStatuses.0.State", "SUCCEEDED")

		var sources []string
		for _, text := range c.Do("config:GetResourceConfigHistory", group).Texts("ConfigurationItems.*.Configuration") {
			sources = append(sources, fmt.Sprint(slices.Sorted(slices.Values(kit.Unpack[Map](text).Texts("ipPermissions.0.ipRanges.*.cidrIp")))))
		}
		if want := []string{"[10.0.0.0/8]", "[0.0.0.0/0 10.0.0.0/8]", "[]"}; !slices.Equal(sources, want) {
			t.Errorf("the history has %q, want %q", sources, want)
		}

		open(20, 443)
		c.Pass(5 * time.Minute)
		c.wantCompliance(openSSH, "NON_COMPLIANT")
		c.want("config:DescribeRemediationExecutionStatus", rule, "RemediationExecutionStatuses.0.State", "FAILED")
		c.want("ssm:DescribeAutomationExecutions", Map{}, "AutomationExecutionMetadataList.*.AutomationExecutionStatus", `["Failed","Failed","Success"]`)

		if found := fmt.Sprint(c.Env().Findings(t.Context(), c.DB.Stale())); !strings.Contains(found, "has failed for sg-") {
			t.Errorf("doctor finds %s", found)
		}
		c.Do("config:PutRemediationConfigurations", remediation)
		c.Pass(5 * time.Minute)
		c.want("ssm:DescribeAutomationExecutions", Map{}, "AutomationExecutionMetadataList.4.AutomationExecutionStatus", "Success")

		quiet := c.DB.Stale()
		c.Pass(20 * time.Minute)
		if !store.ConfigResources.Same(quiet, c.DB.Stale()) || !store.Recorders.Same(quiet, c.DB.Stale()) {
			t.Error("Config has written rows although nothing changed")
		}
	})
}

func TestConfigReportsOnlyWhatItHasChecked(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		group, open := c.watchSSH()
		c.wantCompliance(openSSH, "COMPLIANT")
		c.Do("config:StopConfigurationRecorder", recorder)
		c.wantCompliance(openSSH, "INSUFFICIENT_DATA")
		c.want("config:GetComplianceDetailsByResource", group, "EvaluationResults.0.ComplianceType", "INSUFFICIENT_DATA")

		blind := Map{"RoleName": "config", "PolicyName": "blind"}
		c.Do("iam:PutRolePolicy", blind.With(Map{"PolicyDocument": `{"Statement":` + Deny("ec2:*") + `}`}))
		c.Do("config:StartConfigurationRecorder", recorder)
		open(22, 22)
		c.wantCompliance(openSSH, "INSUFFICIENT_DATA")

		bucket := Map{"Bucket": "history"}
		c.Do("s3:PutBucketPolicy", bucket.With(Map{"Policy": Map{"Statement": Map{
			"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::history/*"}}}))
		c.Do("iam:DeleteRolePolicy", blind)
		c.Pass(3 * time.Minute)
		c.wantCompliance(openSSH, "NON_COMPLIANT")
		c.want("config:DescribeConfigurationRecorderStatus", Map{}, "ConfigurationRecordersStatus.0.LastStatus", "FAILURE")

		c.Do("s3:DeleteBucketPolicy", bucket)
		c.Pass(3 * time.Minute)
		c.Do("ec2:DeleteSecurityGroup", Map{"GroupId": group["ResourceId"]})
		c.Pass(5 * time.Second)
		c.want("config:GetResourceConfigHistory", group, "ConfigurationItems.*.ConfigurationItemStatus", `["ResourceDeleted","OK","ResourceDiscovered"]`)
		c.Root(Operator).Refused("ResourceNotDiscoveredException", "config:GetResourceConfigHistory", group)

		for versions, err := range c.Env().Bucket(c.DB.Stale(), "history").Histories(t.Context(), "") {
			require.NoError(t, err)
			var forged bytes.Buffer
			require.NoError(t, gzip.NewWriter(&forged).Close())
			c.PutObject("history", versions[0].Key, forged.String())
		}
		c.Refused("ValidationException: changed after its delivery", "config:GetResourceConfigHistory", group)
	})
}

func TestConfigFillsABucketThatWasCreatedAgain(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		group, _ := c.watchSSH()
		bucket := c.Env().Bucket(c.DB.Stale(), "history")
		for versions, err := range bucket.Histories(t.Context(), "") {
			require.NoError(t, err)
			_, err = bucket.Call(t.Context(), objects.ForVersion("DeleteObject", http.MethodDelete, versions[0].Key, ""), nil)
			require.NoError(t, err)
		}
		c.Do("s3:DeleteBucket", Map{"Bucket": "history"})
		c.Pass(5 * time.Second)
		c.Refused("NoSuchBucketException", "config:PutDeliveryChannel", Map{"DeliveryChannel": Map{"S3BucketName": "history"}})

		c.Do("s3:CreateBucket", Map{"Bucket": "history", "CreateBucketConfiguration": Map{"LocationConstraint": Region}})
		c.Pass(3 * time.Minute)
		c.want("config:GetResourceConfigHistory", group, "ConfigurationItems.*.ConfigurationItemStatus", `["OK"]`)
	})
}

const configStack = `
Parameters: {Good: {Type: String}}
Conditions: {Good: !Equals [!Ref Good, true]}
Resources:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, Tags: [{Key: team, Value: !If [Good, a, c]}]}}
  Gateway: {Type: AWS::EC2::InternetGateway}
  Attached: {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}}
  Flows:
    Type: AWS::EC2::FlowLog
    Condition: Good
    Properties: {ResourceId: !Ref Vpc, ResourceType: VPC, TrafficType: ALL, LogGroupName: flows}
  Subnet: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/24, MapPublicIpOnLaunch: !If [Good, false, true]}}
  Group:
    Type: AWS::EC2::SecurityGroup
    Properties: {GroupDescription: g, VpcId: !Ref Vpc,
      SecurityGroupIngress: [{IpProtocol: tcp, FromPort: !If [Good, 440, 0], ToPort: 443, CidrIp: 0.0.0.0/0}]}
  Profile: {Type: AWS::IAM::InstanceProfile, Properties: {Roles: [config]}}
  Instance:
    Type: AWS::EC2::Instance
    Properties:
      SubnetId: !Ref Subnet
      ImageId: !If [Good, ` + Image + `, ` + SecondImage + `]
      InstanceType: !If [Good, t3.nano, t3.large]
      IamInstanceProfile: !If [Good, !Ref Profile, !Ref AWS::NoValue]
      MetadataOptions: {HttpTokens: !If [Good, required, optional]}
  Disk: {Type: AWS::EC2::Volume, Properties: {Size: 1, Encrypted: !Ref Good, AvailabilityZone: !GetAtt Instance.AvailabilityZone}}
  Spare: {Type: AWS::EC2::Volume, Properties: {Size: 1, AvailabilityZone: !GetAtt Instance.AvailabilityZone}}
  First: {Type: AWS::EC2::VolumeAttachment, Properties: {InstanceId: !Ref Instance, VolumeId: !Ref Disk, Device: /dev/sdf}}
  Second: {Type: AWS::EC2::VolumeAttachment, Condition: Good, Properties: {InstanceId: !Ref Instance, VolumeId: !Ref Spare, Device: /dev/sdg}}
  Address: {Type: AWS::EC2::EIP}
  Nat:
    Type: AWS::EC2::NatGateway
    Condition: Good
    DependsOn: Attached
    Properties: {SubnetId: !Ref Subnet, AllocationId: !GetAtt Address.AllocationId}
  Files: {Type: AWS::EFS::FileSystem, Properties: {Encrypted: !Ref Good}}
  User: {Type: AWS::IAM::User}
  Bucket:
    Type: AWS::S3::Bucket
    Properties: {VersioningConfiguration: {Status: !If [Good, Enabled, Suspended]}, PublicAccessBlockConfiguration: {BlockPublicPolicy: false}}
  Policy:
    Type: AWS::S3::BucketPolicy
    Properties:
      Bucket: !Ref Bucket
      PolicyDocument: {Statement: [{Effect: Allow, Principal: "*", Action: !If [Good, "s3:GetObjectTagging", "s3:*Object"], Resource: !Sub "${Bucket.Arn}/*"}]}
Outputs:
  Address: {Value: !GetAtt Address.AllocationId}
  Default: {Value: !GetAtt Vpc.DefaultSecurityGroup}
`

// Each rule meets a resource that complies and one that does not, as the services describe them.
func TestEveryManagedRule(t *testing.T) {
	subjects := map[string]string{
		"VPC_DEFAULT_SECURITY_GROUP_CLOSED": "Default", "EC2_VOLUME_INUSE_CHECK": "Spare", "REQUIRED_TAGS": "Vpc",
		rules.Account: "Account", rules.Address: "Address", rules.Bucket: "Bucket", rules.FileSystem: "Files", rules.Instance: "Instance",
		rules.SecurityGroup: "Group", rules.Subnet: "Subnet", rules.User: "User", rules.Volume: "Disk", rules.VPC: "Vpc",
	}
	parameters := map[string]Map{
		"APPROVED_AMIS_BY_ID": {"amiIds": Image}, "DESIRED_INSTANCE_TYPE": {"instanceType": "t3.micro, t3.nano"},
		"REQUIRED_TAGS": {"tag1Key": "team", "tag1Value": "a,b"}, "VPC_SG_OPEN_ONLY_TO_AUTHORIZED_PORTS": {"authorizedTcpPorts": "443,400-442"},
	}
	for good, want := range map[bool]string{true: "COMPLIANT", false: "NON_COMPLIANT"} {
		Run(t, func(t *testing.T, c *Cloud) {
			c.record()
			for id := range rules.Managed {
				c.configRule(id, parameters[id])
			}
			c.Refused("InvalidParameterValueException: needs tag2Key", "config:PutConfigRule", Map{"ConfigRule": Map{
				"ConfigRuleName": "tags", "Source": Map{"Owner": "AWS", "SourceIdentifier": "REQUIRED_TAGS"}, "InputParameters": `{"tag1Key": "a", "tag2Value": "b"}`,
			}})
			stack := c.Create("test", configStack, Parameters("Good", fmt.Sprint(good))).Want("CREATE_COMPLETE")
			known := stack.Outputs()
			known["Account"], known["User"] = Account, c.Do("iam:GetUser", Map{"UserName": stack.Physical("User")}).Text("User.UserId")
			c.Do("iam:CreateAccessKey", Map{"UserName": stack.Physical("User")})
			if good {
				c.secureAccount(known["Default"], known["User"])
			} else {
				c.Do("iam:CreateAccessKey", Map{})
				editAll(c, store.AccessKeys, func(k *model.AccessKey) { k.Created = k.Created.AddDate(0, 0, -91) })
			}

			c.Pass(5 * time.Second)
			c.want("config:DescribeConfigurationRecorderStatus", Map{}, "ConfigurationRecordersStatus.0.LastStatus", "SUCCESS")
			for id, rule := range rules.Managed {
				subject := cmp.Or(subjects[id], subjects[rule.Types[0]])
				if known[subject] == "" {
					known[subject] = stack.Physical(subject)
				}
				got := c.Do("config:GetComplianceDetailsByConfigRule", Map{"ConfigRuleName": id, "ComplianceTypes": want})
				if !slices.Contains(got.Texts("EvaluationResults.*.EvaluationResultIdentifier.EvaluationResultQualifier.ResourceId"), known[subject]) {
					t.Errorf("%s: %s is not %s", id, subject, want)
				}
			}
		})
	}
}

// secureAccount does what a stack cannot do.
func (c *Cloud) secureAccount(defaultGroup, user string) {
	c.Do("ec2:EnableEbsEncryptionByDefault", Map{})
	group := c.Do("ec2:DescribeSecurityGroups", Map{"GroupIds": defaultGroup}).Map("SecurityGroups.0")
	c.Do("ec2:RevokeSecurityGroupIngress", group.Pick("GroupId", "IpPermissions"))
	c.Do("ec2:RevokeSecurityGroupEgress", Map{"GroupId": defaultGroup, "IpPermissions": group["IpPermissionsEgress"]})
	for _, holder := range []string{"root", user} {
		c.Write(func(tx *store.Tx) error {
			return store.MFADevices.Put(tx, &model.MFADevice{ID: arn.IAM(Account, "mfa/"+holder), Account: Account, Holder: holder})
		})
	}
}

func TestOnlyAStoredRuleMayHaveTextAfterItsParameters(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		_, open := c.watchSSH()
		rule := Map{"Source": Map{"Owner": "AWS", "SourceIdentifier": openSSH}, "InputParameters": "{}}"}
		c.Refused("InvalidParameterValueException: InputParameters are not valid", "config:PutConfigRule",
			Map{"ConfigRule": rule.With(Map{"ConfigRuleName": "new"})})

		// An earlier release accepted it.
		editAll(c, store.ConfigRules, func(row *model.ConfigRule) { row.Settings = kit.Pack(rule) })
		open(22, 22)
		c.wantCompliance(openSSH, "NON_COMPLIANT")
	})
}
