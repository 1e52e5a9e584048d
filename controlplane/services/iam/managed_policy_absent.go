package iam

import (
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit"
)

var (
	pullImages = []string{"ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:GetAuthorizationToken", "ecr:GetDownloadUrlForLayer"}
	readImages = append(slices.Clip(pullImages), "ecr:Describe*", "ecr:Get*", "ecr:List*")
	sendTraces = []string{"xray:GetSampling*", "xray:PutTelemetryRecords", "xray:PutTraceSegments"}

	// lambdaInterfaces allows a function to manage its network interfaces.
	lambdaInterfaces = kit.AllowAll("ec2:AssignPrivateIpAddresses", "ec2:CreateNetworkInterface", "ec2:DeleteNetworkInterface",
		"ec2:DescribeNetworkInterfaces", "ec2:DescribeSubnets", "ec2:UnassignPrivateIpAddresses")
)

// lambdaPolicy returns a policy for the role of a function, which can also write logs.
func lambdaPolicy(name, description string, statements ...string) kit.Policy {
	return kit.Policy{Name: name, Path: serviceRolePath, Description: description, Statements: append(statements, writeLogs)}
}

// absentServicePolicies are mainly for services that Mica lacks. They exist because common configurations attach them.
// Their actions of EC2, CloudWatch and other services that Mica has do take effect.
var absentServicePolicies = []kit.Policy{
	simplePolicy("/", "AmazonEC2ContainerRegistryPullOnly", "Allows pulling images from ECR.", pullImages...),
	simplePolicy("/", "AmazonEC2ContainerRegistryReadOnly", "Provides read-only access to ECR.", readImages...),
	simplePolicy("/", "AmazonEC2ContainerRegistryPowerUser", "Allows pulling images from ECR and pushing images to it.",
		append(slices.Clip(readImages), "ecr:*LayerUpload", "ecr:PutImage", "ecr:UploadLayerPart")...),
	simplePolicy("/", "AmazonEC2ContainerRegistryFullAccess", "Provides full access to ECR.", "ecr:*"),

	simplePolicy("/", "AmazonEKSWorkerNodePolicy", "Allows a Kubernetes node to describe its cluster, instances and network.",
		"ec2:DescribeInstances", "ec2:DescribeInstanceTypes", "ec2:DescribeRouteTables", "ec2:DescribeSecurityGroups", "ec2:DescribeSubnets",
		"ec2:DescribeVolumes", "ec2:DescribeVolumesModifications", "ec2:DescribeVpcs", "eks:DescribeCluster", "eks-auth:AssumeRoleForPodIdentity"),
	{
		Name: "AmazonEKS_CNI_Policy", Description: "Allows the VPC CNI plugin to manage the interfaces and addresses of Kubernetes nodes.",
		Statements: []string{
			kit.AllowAll("ec2:AssignPrivateIpAddresses", "ec2:AttachNetworkInterface", "ec2:CreateNetworkInterface", "ec2:DeleteNetworkInterface",
				"ec2:DescribeInstances", "ec2:DescribeInstanceTypes", "ec2:DescribeNetworkInterfaces", "ec2:DescribeSecurityGroups",
				"ec2:DescribeSubnets", "ec2:DescribeTags", "ec2:DetachNetworkInterface", "ec2:ModifyNetworkInterfaceAttribute",
				"ec2:UnassignPrivateIpAddresses"),
			granting("ec2:CreateTags").on(ec2Resources("network-interface")).always(),
		},
	},
	{
		Name: "AmazonEKSClusterPolicy", Description: "Allows a Kubernetes control plane to manage volumes, routes, security groups and load balancers.",
		Statements: []string{
			kit.AllowAll("autoscaling:DescribeAutoScalingGroups", "autoscaling:UpdateAutoScalingGroup", "ec2:Describe*", "ec2:AttachVolume",
				"ec2:CreateVolume", "ec2:DeleteVolume", "ec2:DetachVolume", "ec2:ModifyVolume", "ec2:CreateRoute", "ec2:DeleteRoute",
				"ec2:CreateSecurityGroup", "ec2:DeleteSecurityGroup", "ec2:AuthorizeSecurityGroupIngress", "ec2:RevokeSecurityGroupIngress",
				"ec2:CreateTags", "ec2:ModifyInstanceAttribute", "elasticloadbalancing:*", "kms:DescribeKey"),
			createLinkedRole("elasticloadbalancing.amazonaws.com"),
		},
	},
	simplePolicy(serviceRolePath, "AmazonEC2ContainerServiceRole", "Allows ECS to register instances with load balancers.",
		"ec2:AuthorizeSecurityGroupIngress", "ec2:Describe*", "elasticloadbalancing:Deregister*", "elasticloadbalancing:Describe*",
		"elasticloadbalancing:Register*"),
	simplePolicy(serviceRolePath, "AmazonEC2ContainerServiceforEC2Role", "Provides the permissions of the ECS agent on an instance.",
		append(slices.Clip(pullImages), "ec2:DescribeTags", "ecs:*ContainerInstance", "ecs:CreateCluster", "ecs:DiscoverPollEndpoint", "ecs:Poll",
			"ecs:StartTelemetrySession", "ecs:Submit*", "ecs:UpdateContainerInstancesState", "logs:CreateLogStream", "logs:PutLogEvents")...),
	simplePolicy(serviceRolePath, "AmazonECSTaskExecutionRolePolicy", "Allows an ECS task to pull images and write logs.",
		append(slices.Clip(pullImages), "logs:CreateLogStream", "logs:PutLogEvents")...),
	simplePolicy(serviceRolePath, "AmazonEC2RoleforAWSCodeDeploy", "Allows the CodeDeploy agent to download revisions from S3.",
		"s3:GetObject", "s3:GetObjectVersion", "s3:ListBucket"),
	simplePolicy("/", "AmazonSSMDirectoryServiceAccess", "Allows the SSM agent to join an instance to a directory.",
		"ds:CreateComputer", "ds:DescribeDirectories"),
	simplePolicy("/", "AmazonElasticFileSystemClientReadWriteAccess", "Allows mounting EFS file systems and writing to them.",
		"elasticfilesystem:ClientMount", "elasticfilesystem:ClientWrite", "elasticfilesystem:DescribeMountTargets"),

	simplePolicy("/", "AmazonDynamoDBFullAccess", "Provides full access to DynamoDB.", "dynamodb:*"),
	simplePolicy("/", "AmazonDynamoDBReadOnlyAccess", "Provides read-only access to DynamoDB.",
		"dynamodb:BatchGetItem", "dynamodb:Describe*", "dynamodb:Get*", "dynamodb:List*", "dynamodb:Query", "dynamodb:Scan"),
	simplePolicy("/", "AmazonRDSFullAccess", "Provides full access to RDS.", "rds:*"),
	simplePolicy("/", "AmazonRDSReadOnlyAccess", "Provides read-only access to RDS.", "rds:Describe*", "rds:List*"),
	simplePolicy("/", "AmazonCognitoReadOnly", "Provides read-only access to Cognito.",
		"cognito-identity:Describe*", "cognito-identity:Get*", "cognito-identity:List*", "cognito-idp:Describe*", "cognito-idp:Get*", "cognito-idp:List*"),
	simplePolicy("/", "AlexaForBusinessFullAccess", "Provides full access to Alexa for Business.", "a4b:*"),
	simplePolicy("/", "AWSSupportAccess", "Provides access to AWS Support.", "support:*"),

	simplePolicy("/", "AWSXRayDaemonWriteAccess", "Allows the X-Ray daemon to send traces.", sendTraces...),
	simplePolicy("/", "AWSXrayWriteOnlyAccess", "Allows sending traces to X-Ray.", sendTraces...),
	simplePolicy("/", "AWSXrayReadOnlyAccess", "Provides read-only access to X-Ray.", "xray:BatchGet*", "xray:Get*", "xray:List*"),

	lambdaPolicy("AWSLambdaBasicExecutionRole", "Allows a function to write logs."),
	lambdaPolicy("AWSLambdaVPCAccessExecutionRole", "Allows a function to manage its network interfaces and write logs.", lambdaInterfaces),
	lambdaPolicy("AWSLambdaDynamoDBExecutionRole", "Allows a function to read DynamoDB streams and write logs.",
		kit.AllowAll("dynamodb:DescribeStream", "dynamodb:GetRecords", "dynamodb:GetShardIterator", "dynamodb:ListStreams")),
	lambdaPolicy("AWSLambdaKinesisExecutionRole", "Allows a function to read Kinesis streams and write logs.",
		kit.AllowAll("kinesis:DescribeStream*", "kinesis:Get*", "kinesis:List*", "kinesis:SubscribeToShard")),
	lambdaPolicy("AWSLambdaSQSQueueExecutionRole", "Allows a function to consume SQS messages and write logs.",
		kit.AllowAll("sqs:DeleteMessage", "sqs:GetQueueAttributes", "sqs:ReceiveMessage")),
	{
		Name: "AWSLambdaENIManagementAccess", Path: serviceRolePath, Description: "Allows a function to manage its network interfaces.",
		Statements: []string{lambdaInterfaces},
	},
	simplePolicy(serviceRolePath, "AWSCodeDeployRoleForLambda", "Allows CodeDeploy to deploy functions.",
		"cloudwatch:DescribeAlarms", "lambda:GetAlias", "lambda:GetProvisionedConcurrencyConfig", "lambda:UpdateAlias", "sns:Publish"),
}
