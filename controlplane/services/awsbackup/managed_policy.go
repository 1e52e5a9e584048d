package awsbackup

import (
	"github.com/micacloud/mica/controlplane/services/kit"
)

// viaStorage ends a statement about KMS keys, so that a role can use them only through EC2 and EFS.
const viaStorage = `"Resource":"*","Condition":{"StringLike":{"kms:ViaService":["ec2.*.amazonaws.com","elasticfilesystem.*.amazonaws.com"]}}`

var (
	useKeys  = kit.AllowAll("kms:DescribeKey")
	passRole = `{"Effect":"Allow","Action":"iam:PassRole","Resource":["arn:aws:iam::*:role/*AwsBackup*","arn:aws:iam::*:role/*AWSBackup*"],` +
		`"Condition":{"StringEquals":{"iam:PassedToService":"` + principal + `"}}}`
	listResources = kit.AllowAll("ec2:DescribeAvailabilityZones",
		"ec2:DescribeImages", "ec2:DescribeInstances", "ec2:DescribeSecurityGroups", "ec2:DescribeSnapshots",
		"ec2:DescribeSubnets", "ec2:DescribeVolumes", "ec2:DescribeVpcs", "elasticfilesystem:DescribeFileSystems", "iam:GetRole", "iam:ListRoles")
)

var managedPolicies = []kit.Policy{
	{
		Name: "AWSBackupServiceRolePolicyForBackup", Path: "/service-role/", Description: "Allows AWS Backup to create backups.",
		Statements: []string{
			useKeys, kit.AllowAll("ec2:CreateImage", "ec2:CreateSnapshot", "elasticfilesystem:Backup"),
			kit.AllowAll("backup:CopyFromBackupVault", "backup:CopyIntoBackupVault", "ec2:CopyImage", "ec2:CopySnapshot"),
			`{"Effect":"Allow","Action":["kms:GenerateDataKeyWithoutPlaintext","kms:ReEncryptFrom","kms:ReEncryptTo"],` + viaStorage + `}`,
		},
	},
	{
		Name: "AWSBackupServiceRolePolicyForRestores", Path: "/service-role/", Description: "Allows AWS Backup to restore backups.",
		Statements: []string{
			useKeys, kit.AllowAll("ec2:CreateVolume", "ec2:RunInstances", "elasticfilesystem:CreateFileSystem", "elasticfilesystem:Restore"),
			`{"Effect":"Allow","Action":"ec2:CreateTags","Resource":"*",` +
				`"Condition":{"StringEquals":{"ec2:CreateAction":["CreateVolume","RunInstances"]}}}`,
			`{"Effect":"Allow","Action":["kms:CreateGrant","kms:Decrypt","kms:GenerateDataKeyWithoutPlaintext","kms:ReEncryptFrom","kms:ReEncryptTo"],` +
				viaStorage + `}`,
		},
	},
	{
		Name: "AWSBackupFullAccess", Description: "Provides full access to AWS Backup.",
		Statements: []string{kit.AllowAll("backup:*"), listResources, useKeys, passRole},
	},
	{
		Name: "AWSBackupOperatorAccess", Description: "Allows backing up and restoring, but not changing plans or deleting backups.",
		Statements: []string{listResources, passRole, kit.AllowAll("backup:Describe*", "backup:Get*", "backup:List*",
			"backup:CreateBackupSelection", "backup:DeleteBackupSelection", "backup:StartBackupJob", "backup:StartCopyJob", "backup:StartRestoreJob")},
	},
}
