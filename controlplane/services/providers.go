package services

import (
	"slices"

	autoscaling "github.com/micacloud/mica/controlplane/services/autoscaling/cfn"
	awsbackup "github.com/micacloud/mica/controlplane/services/awsbackup/cfn"
	"github.com/micacloud/mica/controlplane/services/cloudformation/cdk"
	cloudwatch "github.com/micacloud/mica/controlplane/services/cloudwatch/cfn"
	config "github.com/micacloud/mica/controlplane/services/config/cfn"
	dlm "github.com/micacloud/mica/controlplane/services/dlm/cfn"
	ec2 "github.com/micacloud/mica/controlplane/services/ec2/cfn"
	efs "github.com/micacloud/mica/controlplane/services/efs/cfn"
	elbv2 "github.com/micacloud/mica/controlplane/services/elbv2/cfn"
	eventbridge "github.com/micacloud/mica/controlplane/services/eventbridge/cfn"
	iam "github.com/micacloud/mica/controlplane/services/iam/cfn"
	kms "github.com/micacloud/mica/controlplane/services/kms/cfn"
	logs "github.com/micacloud/mica/controlplane/services/logs/cfn"
	route53 "github.com/micacloud/mica/controlplane/services/route53/cfn"
	s3 "github.com/micacloud/mica/controlplane/services/s3/cfn"
	secretsmanager "github.com/micacloud/mica/controlplane/services/secretsmanager/cfn"
	sns "github.com/micacloud/mica/controlplane/services/sns/cfn"
	sqs "github.com/micacloud/mica/controlplane/services/sqs/cfn"
	ssm "github.com/micacloud/mica/controlplane/services/ssm/cfn"
)

// Providers are the CloudFormation resource types of all services.
var Providers = slices.Concat(
	autoscaling.Providers,
	awsbackup.Providers,
	cdk.Providers,
	cloudwatch.Providers,
	config.Providers,
	dlm.Providers,
	ec2.Providers,
	efs.Providers,
	elbv2.Providers,
	eventbridge.Providers,
	iam.Providers,
	kms.Providers,
	logs.Providers,
	route53.Providers,
	s3.Providers,
	secretsmanager.Providers,
	sns.Providers,
	sqs.Providers,
	ssm.Providers,
)
