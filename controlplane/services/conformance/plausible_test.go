package conformance

import (
	"maps"

	"github.com/micacloud/mica/controlplane/state/store"
)

func plausible(v store.View) map[string]string {
	out := map[string]string{
		"ImageId": image, "InstanceType": "t3.nano", "MinCount": "1", "MaxCount": "2", "AvailabilityZone": zone, "RegionName": region, "ZoneName": zone,
		"MaxResults": "5", "CidrIp": "10.1.0.0/16", "IpProtocol": "tcp", "FromPort": "22", "ToPort": "80", "UserId": account, "OwnerId": account,
		"UserData": "aGVsbG8=", "PublicKeyMaterial": "c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUptWngwWmM5UTZtUzBvMGM5VkowVWo3WXlxUXdLY1QxUjV5R0o2bVpsMHcgYmVuY2g=",
		"DeviceName": "/dev/xvda", "Device": "/dev/sdf", "Size": "125", "Iops": "3000", "Throughput": "125", "SnapshotId": "snap-0123456789abcdef0", "VolumeSize": "9", "VolumeType": "gp3", "HttpPutResponseHopLimit": "2", "ResourceType": "instance", "Name": "vpc-id",
		"InstancePlatform": "Linux/UNIX", "InstanceCount": "1", "AvailabilityZoneId": "euc1-az1", "Tenancy": "dedicated", "Strategy": "spread",
		"RuleNumber": "100", "MaxEntries": "5", "AddressFamily": "IPv4", "PrefixListName": "offices", "Cidr": "10.0.0.0/8", "DeviceIndex": "1", "CidrBlock": "10.0.0.0/8", "Protocol": "-1",
		"kms.KeyId": KMSKey, "kms.TargetKeyId": KMSKey, "kms.DestinationKeyId": KMSKey, "kms.AliasName": "alias/app", "KmsKeyId": KMSKey,
		"cloudtrail.Name": "all", "cloudtrail.TrailName": "all", "cloudtrail.ResourceId": trailARN, "cloudtrail.ResourceIdList": trailARN, "cloudtrail.S3BucketName": "calls",
		"events.Name": "states", "events.Rule": "states", "events.Ids": "web", "events.TargetArn": "https://events.example/in", "events.ResourceARN": ruleARN, "events.NamePrefix": "s",
		"servicequotas.ServiceCode": "vpc", "servicequotas.QuotaCode": "L-F678F1CE", "servicequotas.ResourceARN": quotaARN,
		"DashboardName": "web", "DashboardBody": "{}", "AlarmName": "hot", "AlarmNames": "hot", "AlarmRule": "ALARM(hot)", "StateValue": "ALARM", "MetricName": "CPUUtilization", "Namespace": "AWS/EC2", "ssm.Name": "/app/db", "ssm.Names": "/app/db", "ssm.Path": "/app", "ssm.ResourceId": "/app/db", "ssm.ResourceType": "Parameter", "ssm.Type": "String", "ssm.Labels": "live",
		"AutoScalingGroupName": "fleet", "autoscaling.PolicyName": "more", "LifecycleHookName": "wait", "LaunchConfigurationName": "old", "LaunchTemplateName": "db",
		"course.StepId": "first-instance/launch", "course.ExerciseId": "first-instance",
		"rbin.ResourceType": "EBS_SNAPSHOT", "SSHPublicKey": sshKey, "InstanceOSUser": "admin", "dlm.State": "ENABLED", "dlm.ExecutionRoleArn": caretaker,
	}
	maps.Copy(out, accessNames)
	maps.Copy(out, map[string]string{
		"budgets.AccountId": account, "BudgetName": "team", "budgets.ResourceARN": "arn:aws:budgets::" + account + ":budget/team",
		"budgets.Amount": "5", "budgets.Unit": "USD", "ce.Start": "2060-01-01", "ce.End": "2060-02-01", "ce.Metrics": "UnblendedCost",
	})
	out["tagging.ResourceARNList"] = caretaker
	for x := range store.FileSystems.List(v) {
		out["FileSystemId"], out["elasticfilesystem.ResourceId"] = x.ID, x.ID
	}
	for x := range store.MountTargets.List(v) {
		out["MountTargetId"] = x.ID
	}
	for x := range store.Secrets.List(v) {
		out["SecretId"], out["SecretIdList"] = x.ID, x.ID
	}
	for x := range store.ExperimentTemplates.List(v) {
		out["fis.experimentTemplateId"], out["fis.id"], out["fis.resourceArn"], out["fis.roleArn"] = x.ID, x.ID, x.ARN(), caretaker
	}
	for x := range store.Experiments.List(v) {
		out["fis.experimentId"] = x.ID
	}
	for x := range store.OrgNodesByParent.All(v, "r-root") {
		for _, member := range []string{"OrganizationalUnitId", "ParentId", "ChildId", "TargetId", "ResourceId"} {
			out["organizations."+member] = x.ID
		}
	}
	for x := range store.MaintenanceWindows.List(v) {
		out["ssm.WindowId"] = x.ID
	}
	for x := range store.Automations.List(v) {
		out["ssm.AutomationExecutionId"] = x.ID
	}
	for x := range store.VaultPlans.List(v) {
		out["backup.backupPlanId"], out["backup.resourceArn"], out["backup.backupVaultName"] = x.ID, x.ARN(), "main"
	}
	for x := range store.BuilderResources.List(v) {
		out["imagebuilder.imageRecipeArn"], out["imagebuilder.resourceArn"] = x.ID, x.ID
	}
	for x := range store.CostWatches.List(v) {
		out["ce.MonitorArn"], out["ce.ResourceArn"] = x.ID, x.ID
	}
	for x := range store.ConfigRules.List(v) {
		out["config.ConfigRuleName"], out["config.ResourceArn"], out["config.ConfigurationRecorderName"] = x.Name, x.ARN(), "default"
	}
	for x := range store.Stacks.List(v) {
		out["cloudformation.StackName"] = x.ID
	}
	for x := range store.ChangeSets.List(v) {
		out["cloudformation.ChangeSetName"] = x.ID
	}
	for x := range store.Queues.List(v) {
		out["sqs.QueueUrl"], out["sqs.QueueName"] = "/"+x.Account+"/"+x.Name, x.Name
	}
	for x := range store.Topics.List(v) {
		out["sns.TopicArn"], out["sns.ResourceArn"] = x.ID, x.ID
	}
	for x := range store.Subscriptions.List(v) {
		out["sns.SubscriptionArn"] = x.ID
	}
	for x := range store.Certificates.List(v) {
		out["CertificateArn"] = x.ID
	}
	for x := range store.LoadBalancers.List(v) {
		out["elasticloadbalancing.LoadBalancerArn"], out["elasticloadbalancing.ResourceArns"] = x.ID, x.ID
	}
	for x := range store.TargetGroups.List(v) {
		out["elasticloadbalancing.TargetGroupArn"] = x.ID
	}
	for x := range store.Listeners.List(v) {
		out["elasticloadbalancing.ListenerArn"] = x.ID
	}
	for x := range store.Subnets.List(v) {
		out["SubnetId"] = x.ID
	}
	for x := range store.VPCs.List(v) {
		out["VpcId"], out["PeerVpcId"] = x.ID, x.ID
	}
	for x := range store.RouteTables.List(v) {
		out["RouteTableId"], out["DestinationCidrBlock"] = x.ID, "10.1.0.0/16"
		if x.Main {
			out["AssociationId"] = x.MainID
		}
	}
	for x := range store.InternetGateways.List(v) {
		out["InternetGatewayId"], out["GatewayId"] = x.ID, x.ID
	}
	for x := range store.SecurityGroups.List(v) {
		out["SecurityGroupId"], out["GroupId"], out["ResourceId"], out["SecurityGroup"] = x.ID, x.ID, x.ID, x.Name
	}
	for x := range store.SecurityRules.List(v) {
		out["SecurityGroupRuleId"] = x.ID
	}
	for x := range store.KeyPairs.List(v) {
		out["KeyName"], out["KeyPairId"] = x.Name, x.ID
	}
	for x := range store.Interfaces.List(v) {
		out["NetworkInterfaceId"], out["AttachmentId"] = x.ID, x.AttachmentID
	}
	for x := range store.InsightsPaths.List(v) {
		out["NetworkInsightsPathId"], out["Source"], out["Destination"] = x.ID, x.Source, x.Source
	}
	for x := range store.NetworkACLs.List(v) {
		out["NetworkAclId"] = x.ID
		for _, association := range x.Subnets {
			out["AssociationId"] = association
		}
	}
	for x := range store.LaunchTemplates.List(v) {
		out["LaunchTemplateId"] = x.ID
	}
	for x := range store.DedicatedHosts.List(v) {
		out["HostId"] = x.ID
	}
	for x := range store.PlacementGroups.List(v) {
		out["GroupName"] = x.Name
	}
	for x := range store.CapacityReservations.List(v) {
		out["CapacityReservationId"] = x.ID
	}
	for x := range store.Instances.List(v) {
		out["InstanceId"] = x.ID
	}
	for x := range store.Volumes.List(v) {
		out["VolumeId"] = x.ID
	}
	addZoneNames(v, out)
	out["s3.Bucket"], out["s3.x-amz-expected-bucket-owner"] = "data", account
	return out
}
