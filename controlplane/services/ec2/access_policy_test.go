package ec2_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

const allowEverything = `{"Effect":"Allow","Action":"*","Resource":"*"}`

// newPolicyCloud returns the root of a cloud with two zones and two regions, and the resources in its Vars.
func newPolicyCloud(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "ec2", func(cfg *services.Config) {
		cfg.EC2.Regions[0].Zones = append(cfg.EC2.Regions[0].Zones, ec2.Zone{Name: zoneB, ID: "euc1-az2"})
		cfg.EC2.Regions = append(cfg.EC2.Regions, ec2.Region{Name: "us-east-1"})
	})
	v := c.Vars
	v["image"], v["zone"], v["region"] = servicetest.Image, zoneA, region
	v["run"] = `"MinCount":1,"MaxCount":1,"InstanceType":"t3.nano"`
	v["key"] = c.Do(`kms:CreateKey {"Tags":[{"TagKey":"class","TagValue":"secret"}]}`).Get("KeyMetadata.Arn")
	c.Do(`kms:CreateAlias {"AliasName":"alias/data","TargetKeyId":"$key"}`)
	v["role"] = c.Do(`iam:CreateRole {"RoleName":"admin","Path":"/ops/","AssumeRolePolicyDocument":%q}`,
		`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"ec2.amazonaws.com"}}}`).Get("Role.Arn")
	c.Do(`iam:CreateInstanceProfile {"InstanceProfileName":"admin"}`)
	c.Do(`iam:AddRoleToInstanceProfile {"InstanceProfileName":"admin","RoleName":"admin"}`)
	v["template"] = c.Do(`CreateLaunchTemplate {"LaunchTemplateName":"web","LaunchTemplateData":{"ImageId":"$image","InstanceType":"t3.nano"}}`).
		Get("LaunchTemplate.LaunchTemplateId")
	c.Do(`CreateLaunchTemplate {"LaunchTemplateName":"admin","LaunchTemplateData":{"ImageId":"$image","InstanceType":"t3.nano",
		"IamInstanceProfile":{"Name":"admin"},"InstanceMarketOptions":{"MarketType":"spot"}}}`)
	i := c.Do(`RunInstances {$run,"ImageId":"$image","TagSpecification":[{"ResourceType":"instance","Tag":[{"Key":"class","Value":"prod"}]}]}`)
	v["instance"], v["subnet"], v["vpc"] = i.Get("Instances.0.InstanceId"), i.Get("Instances.0.SubnetId"), i.Get("Instances.0.VpcId")
	v["root"] = store.Instances.Get(c.DB.Stale(), v["instance"]).RootVolume
	v["volume"] = c.Do(`CreateVolume {"AvailabilityZone":"$zone","Size":1,"Encrypted":true,"KmsKeyId":"$key"}`).Get("VolumeId")
	v["plain"], v["secret"], v["binned"], v["secretImage"] = ids.New(ids.Snapshot), ids.New(ids.Snapshot), ids.New(ids.Snapshot), ids.New(ids.Image)
	c.Update(func(tx *store.Tx) error {
		volume := store.Volumes.Get(tx, v["volume"])
		plain := model.Snapshot{ID: v["plain"], Owned: volume.Owned, SizeGiB: 20, State: model.SnapshotCompleted, Tags: model.Tags{"class": "prod"}}
		secret, binned, image := plain, plain, *store.Images.Get(tx, servicetest.Image)
		secret.ID, secret.KMSKey, secret.Key, secret.Users = v["secret"], volume.KMSKey, volume.DataKey, []string{servicetest.Operator}
		binned.ID, binned.Bin = v["binned"], model.Bin{Entered: tx.Now(), Leaves: tx.Now().Add(time.Hour)}
		image.ID, image.Owned, image.Name, image.Public, image.Digest, image.SnapshotID = v["secretImage"], volume.Owned, "secret", false, "", secret.ID
		for _, s := range []*model.Snapshot{&plain, &secret, &binned} {
			if err := store.Snapshots.Put(tx, s); err != nil {
				return err
			}
		}
		return store.Images.Put(tx, &image)
	})
	return c
}

func fleetOf(template, market string) string {
	return fmt.Sprintf(`CreateFleet {"LaunchTemplateConfigs":[{"LaunchTemplateSpecification":{"LaunchTemplateName":%q,"Version":"1"}}],
		"TargetCapacitySpecification":{"TotalTargetCapacity":1,"DefaultTargetCapacityType":%q}}`, template, market)
}

func TestDenyOnConditionKeysHolds(t *testing.T) {
	root := newPolicyCloud(t)
	const byTemplate = `RunInstances {$run,"LaunchTemplate":{"LaunchTemplateName":"web"}%s}`
	const share = `ModifySnapshotAttribute {"SnapshotId":"$plain","Attribute":"createVolumePermission","OperationType":"add","UserId":[%s]}`
	const ikev2 = `{"IKEVersion":[{"Value":"ikev2"}]}`
	const connect = `CreateVpnConnection {"Type":"ipsec.1","VpnGatewayId":"$vgw","CustomerGatewayId":"$cgw","Options":{"TunnelOptions":[%s]}}`
	root.Vars["vgw"] = root.Do(`CreateVpnGateway {"Type":"ipsec.1"}`).Get("VpnGateway.VpnGatewayId")
	root.Vars["cgw"] = root.Do(`CreateCustomerGateway {"Type":"ipsec.1"}`).Get("CustomerGateway.CustomerGatewayId")
	for _, x := range []struct{ condition, denied, allowed string }{
		{"StringEquals ec2:InstanceMarketType spot", `RunInstances {$run,"LaunchTemplate":{"LaunchTemplateName":"admin"}}`, fmt.Sprintf(byTemplate, "")},
		{"StringEquals ec2:InstanceMarketType on-demand", fleetOf("admin", "on-demand"), fleetOf("web", "spot")},
		{"ArnLike ec2:LaunchTemplate arn:aws:ec2:*:*:launch-template/$template", fmt.Sprintf(byTemplate, ""), `RunInstances {$run,"ImageId":"$image"}`},
		{"Bool ec2:IsLaunchTemplateResource false", fmt.Sprintf(byTemplate, `,"SubnetId":"$subnet"`), fmt.Sprintf(byTemplate, "")},
		{"Bool ec2:IsLaunchTemplateResource false", fmt.Sprintf(byTemplate, `,"ImageId":"$secretImage"`), fleetOf("web", "spot")},
		{"StringEquals ec2:AvailabilityZoneId euc1-az1",
			`RunInstances {$run,"ImageId":"$image"}`, `CreateVolume {"AvailabilityZone":"eu-central-1b","Size":1}`},
		{"StringEquals ec2:AvailabilityZone $zone",
			`CreateCapacityReservation {"InstanceType":"t3.nano","InstancePlatform":"Linux/UNIX","InstanceCount":1,"AvailabilityZoneId":"euc1-az1"}`, ""},
		{"StringEquals ec2:AvailabilityZone $zone",
			`CreateVolume {"AvailabilityZoneId":"euc1-az1","Size":1}`, `CreateVolume {"AvailabilityZoneId":"euc1-az2","Size":1}`},
		{"StringEquals ec2:AvailabilityZone $zone", `AllocateHosts {"InstanceType":"t3.nano","AvailabilityZoneId":"euc1-az1"}`, ""},
		{"StringEquals ec2:AvailabilityZone $zone", fmt.Sprintf(byTemplate, `,"Placement":{"AvailabilityZoneId":"euc1-az1"}`), ""},
		{"StringEquals ec2:AvailabilityZone $zone",
			`EnableFastSnapshotRestores {"SourceSnapshotId":["$plain"],"AvailabilityZoneId":["euc1-az2","euc1-az1"]}`,
			`EnableFastSnapshotRestores {"SourceSnapshotId":["$plain"],"AvailabilityZoneId":["euc1-az2"]}`},
		{"StringEquals ec2:KmsKeyId $key", `CreateVolume {"AvailabilityZone":"$zone","Size":1,"Encrypted":true,"KmsKeyId":"alias/data"}`,
			`CreateVolume {"AvailabilityZone":"$zone","Size":1,"Encrypted":true}`},
		{"NumericGreaterThan ec2:VolumeSize 10",
			`CreateVolume {"AvailabilityZone":"$zone","SnapshotId":"$plain"}`, `CreateVolume {"AvailabilityZone":"$zone","Size":10}`},
		{"NumericGreaterThan ec2:VolumeSize 10", `ModifyVolume {"VolumeId":"$volume","Size":11}`, ""},
		{"StringEquals ec2:Attribute/DisableApiTermination true",
			`ModifyInstanceAttribute {"InstanceId":"$instance","Attribute":"disableApiTermination","Value":"1"}`,
			`ModifyInstanceAttribute {"InstanceId":"$instance","DisableApiTermination":{"Value":false}}`},
		{"StringEquals ec2:Attribute UserData", `ModifyInstanceAttribute {"InstanceId":"$instance","UserData":{"Value":"eA=="}}`, ""},
		{"StringEquals ec2:Attribute/HttpTokens optional",
			`ModifyInstanceMetadataDefaults {"HttpTokens":"optional"}`, `ModifyInstanceMetadataDefaults {"HttpTokens":"required"}`},
		{"StringNotEquals ec2:Add/userId 333333333333", fmt.Sprintf(share, `"333333333333","444444444444"`), fmt.Sprintf(share, `"333333333333"`)},
		{"ArnLike ec2:NewInstanceProfile arn:aws:iam::*:instance-profile/admin",
			`AssociateIamInstanceProfile {"InstanceId":"$instance","IamInstanceProfile":{"Name":"admin"}}`, ""},
		{"StringEquals ec2:VpcID $vpc", `CreateSecurityGroup {"GroupName":"web","GroupDescription":"web"}`, ""},
		{"ForAnyValue:StringEquals ec2:IKEVersions ikev1", fmt.Sprintf(connect, ikev2), fmt.Sprintf(connect, ikev2+","+ikev2)},
	} {
		f := strings.Fields(x.condition)
		user := root.User(allowEverything, servicetest.DenyIf(f[0], f[1], f[2]))
		user.Denied("%s", x.denied)
		if x.allowed != "" {
			user.Do("%s", x.allowed)
		}
	}
}

// A request must be authorized on the resource that its handler acts on, wherever the request names it.
func TestDenyOnTagHoldsForIndirectResources(t *testing.T) {
	root := newPolicyCloud(t)
	deny := servicetest.DenyIf("StringEquals", "ec2:ResourceTag/class", "prod")
	user := root.User(allowEverything, deny)
	for _, request := range []string{
		`CopySnapshot {"SourceSnapshotId":"$plain","SourceRegion":"$region"}`,
		`CreateSnapshots {"InstanceSpecification":{"InstanceId":"$instance"}}`,
		`DetachVolume {"VolumeId":"$root"}`,
		`ModifyInstanceCreditSpecification {"InstanceCreditSpecification":[{"InstanceId":"$instance","CpuCredits":"standard"}]}`,
		`RegisterImage {"Name":"mine","RootDeviceName":"/dev/xvda","BlockDeviceMapping":[{"DeviceName":"/dev/xvda","Ebs":{"SnapshotId":"$plain"}}]}`,
		`RestoreSnapshotFromRecycleBin {"SnapshotId":"$binned"}`,
	} {
		user.Denied("%s", request)
	}
	root.Root(servicetest.Account, "us-east-1").User(allowEverything, deny).
		Denied(`CopySnapshot {"SourceSnapshotId":"$plain","SourceRegion":"$region"}`)
}

func TestDeniedKeyKeepsItsDataClosed(t *testing.T) {
	root := newPolicyCloud(t)
	root.Vars["rekey"] = `"Encrypted":true,"KmsKeyId":"alias/aws/ebs"`
	const toDefaultKey = `CreateVolume {"AvailabilityZone":"$zone","SnapshotId":"$secret",$rekey}`
	const copyOfSecret = `CopySnapshot {"SourceSnapshotId":"$secret","SourceRegion":"$region"}`
	user := root.User(allowEverything, servicetest.DenyOn("kms:*", "$key"))
	for _, request := range []string{
		toDefaultKey,
		copyOfSecret,
		`CreateVolume {"AvailabilityZone":"$zone","SnapshotId":"$secret"}`,
		`CopyImage {"Name":"mine","SourceImageId":"$secretImage","SourceRegion":"$region"}`,
		`RunInstances {$run,"ImageId":"$secretImage"}`,
		`RunInstances {$run,"ImageId":"$secretImage","BlockDeviceMapping":[{"DeviceName":"/dev/xvda","Ebs":{$rekey}}]}`,
		`RunInstances {$run,"ImageId":"$image","BlockDeviceMapping":[{"DeviceName":"/dev/sdf","Ebs":{"SnapshotId":"$secret",$rekey}}]}`,
		`RequestSpotInstances {"LaunchSpecification":{"ImageId":"$secretImage","InstanceType":"t3.nano"}}`,
		`CreateReplaceRootVolumeTask {"InstanceId":"$instance","ImageId":"$secretImage"}`,
		`AttachVolume {"InstanceId":"$instance","VolumeId":"$volume","Device":"/dev/sdf"}`,
		`ModifySnapshotAttribute {"SnapshotId":"$secret","CreateVolumePermission":{"Add":[{"UserId":"333333333333"}]}}`,
		`ModifyImageAttribute {"ImageId":"$secretImage","LaunchPermission":{"Add":[{"Group":"all"}]}}`,
		`ModifyEbsDefaultKmsKeyId {"KmsKeyId":"alias/data"}`,
	} {
		user.Refused("UnauthorizedOperation: perform: kms:", "%s", request)
	}
	user.Do(`CreateVolume {"AvailabilityZone":"$zone","SnapshotId":"$plain",$rekey}`)
	root.User(allOfEC2, `{"Effect":"Allow","Action":"kms:ReEncrypt*","Resource":"$key"}`).Do(toDefaultKey)

	// The key's tags count in another region too.
	root.Root(servicetest.Account, "us-east-1").User(allowEverything, servicetest.DenyIf("StringEquals", "aws:ResourceTag/class", "secret")).
		Denied(copyOfSecret)

	// A user of the account that the snapshot is shared with needs the key policy's consent.
	guest := root.Root(servicetest.Operator, region).User(allowEverything)
	guest.Denied(toDefaultKey)
	root.Do(`kms:PutKeyPolicy {"KeyId":"$key","PolicyName":"default","Policy":%q}`, fmt.Sprintf(
		`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"kms:*","Resource":"*",
			"Principal":{"AWS":["arn:aws:iam::%s:root","arn:aws:iam::%s:root"]}}}`,
		servicetest.Account, servicetest.Operator))
	guest.Do(toDefaultKey)

	root.User(`{"Effect":"Allow","Action":"kms:*","Resource":"*"}`).Denied(`ModifyEbsDefaultKmsKeyId {"KmsKeyId":"$key"}`)
	root.Do(`ModifyEbsDefaultKmsKeyId {"KmsKeyId":"$key"}`)
	root.Do(`EnableEbsEncryptionByDefault {}`)
	user.Denied(`RunInstances {$run,"ImageId":"$image"}`)
	user.Denied(`ImportSnapshot {}`)
}

func TestRolesNeedPassRole(t *testing.T) {
	user := newPolicyCloud(t).User(allowEverything, servicetest.DenyOn("iam:PassRole", "$role"))
	for _, request := range []string{
		`RunInstances {$run,"LaunchTemplate":{"LaunchTemplateName":"admin"}}`,
		fleetOf("admin", "spot"),
		`EnableFastLaunch {"ImageId":"$image","LaunchTemplate":{"LaunchTemplateName":"admin","Version":"1"}}`,
		`RequestSpotFleet {"SpotFleetRequestConfig":{"IamFleetRole":"$role","TargetCapacity":1}}`,
		`ImportSnapshot {"RoleName":"ADMIN"}`,
	} {
		user.Refused("UnauthorizedOperation: iam:PassRole", "%s", request)
	}
}

func TestImageFromParameterIsAuthorized(t *testing.T) {
	root := newPolicyCloud(t)
	root.Do(`ssm:PutParameter {"Name":"/images/web","Type":"String","Value":"$image"}`)
	root.Do(`CreateLaunchTemplate {"LaunchTemplateName":"latest","LaunchTemplateData":{"ImageId":"resolve:ssm:/images/web","InstanceType":"t3.nano"}}`)
	const launch = `RunInstances {$run,"ImageId":"resolve:ssm:%s"}`

	user := root.User(allOfEC2)
	user.Refused("UnauthorizedOperation: ssm:GetParameters", launch, "/images/web:1")
	user.Refused("UnauthorizedOperation: ssm:GetParameters", "%s", fleetOf("latest", "spot"))

	root.User(allowEverything, servicetest.DenyIf("StringEquals", "ec2:ImageID", "$image")).Denied(launch, "/images/web")
	oneImage := root.User(`{"Effect":"Allow","Action":"*","NotResource":"arn:aws:ec2:*::image/*"}`,
		`{"Effect":"Allow","Action":"*","Resource":"arn:aws:ec2:*::image/$image"}`)
	oneImage.Do(launch, "/images/web")
	oneImage.Denied(launch, "/images/missing")
}
