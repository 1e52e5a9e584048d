// Package services lists the AWS services that Mica answers. A new service is a folder with a constructor, and a line
// in New; [kit] describes how to write one.
package services

import (
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/acm"
	"github.com/micacloud/mica/controlplane/services/admission"
	"github.com/micacloud/mica/controlplane/services/autoscaling"
	"github.com/micacloud/mica/controlplane/services/awsbackup"
	"github.com/micacloud/mica/controlplane/services/budgets"
	"github.com/micacloud/mica/controlplane/services/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudtrail"
	"github.com/micacloud/mica/controlplane/services/cloudwatch"
	"github.com/micacloud/mica/controlplane/services/config"
	"github.com/micacloud/mica/controlplane/services/costexplorer"
	"github.com/micacloud/mica/controlplane/services/costoptimizationhub"
	"github.com/micacloud/mica/controlplane/services/course"
	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/services/ebsdirect"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/efs"
	"github.com/micacloud/mica/controlplane/services/elbv2"
	"github.com/micacloud/mica/controlplane/services/eventbridge"
	"github.com/micacloud/mica/controlplane/services/fis"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/inspector"
	"github.com/micacloud/mica/controlplane/services/instanceconnect"
	"github.com/micacloud/mica/controlplane/services/jobs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kms"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/services/organizations"
	"github.com/micacloud/mica/controlplane/services/rbin"
	"github.com/micacloud/mica/controlplane/services/route53"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/services/savingsplans"
	"github.com/micacloud/mica/controlplane/services/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/servicequotas"
	"github.com/micacloud/mica/controlplane/services/sns"
	"github.com/micacloud/mica/controlplane/services/sqs"
	"github.com/micacloud/mica/controlplane/services/ssm"
	"github.com/micacloud/mica/controlplane/services/sts"
	"github.com/micacloud/mica/controlplane/services/tagging"
)

// Config is the services' environment, and the parts of it whose types belong to one service.
type Config struct {
	kit.Env
	EC2     ec2.Deps
	Route53 route53.Config
	ACM     acm.Config
	// Logs stores log events. Hosts write to it too. If it is nil, no events are accepted.
	Logs *logs.Writer
	// Memory is how many bytes the server may use. Zero means that it is unknown.
	Memory int64
}

// New installs all services.
func New(c Config) *kit.Env {
	regions := kit.Map(c.EC2.Regions, func(r ec2.Region) string { return r.Name })
	stacks := cloudformation.New(Providers, c.EC2.Quotas)
	env := kit.Install(c.Env,
		acm.With(c.ACM),
		autoscaling.New,
		awsbackup.With(c.EC2.Quotas),
		budgets.With(regions, c.EC2.Quotas),
		stacks.Install,
		cloudtrail.New,
		cloudwatch.New,
		config.New,
		costexplorer.New,
		course.New,
		costoptimizationhub.With(c.EC2.Types),
		dlm.With(regions),
		ebsdirect.With(c.EC2.Quotas),
		ec2.With(c.EC2),
		efs.With(c.EC2),
		elbv2.With(c.EC2.Regions, c.EC2.PublicPool),
		elbv2.Classic,
		eventbridge.New,
		fis.With(c.EC2.Quotas, c.Logs),
		iam.New,
		imagebuilder.With(regions, c.EC2.Quotas),
		inspector.New,
		instanceconnect.New,
		jobs.With(stacks.Job()),
		kms.New,
		logs.With(c.Logs, regions, c.EC2.Quotas),
		organizations.With(Remover(c).EnsureAccount),
		rbin.New,
		route53.With(c.Route53, regions, c.EC2.Quotas),
		s3.With(regions, c.EC2.Quotas, delivery.CheckAccessLog),
		s3.Control,
		savingsplans.New,
		secretsmanager.With(c.EC2.Quotas),
		servicequotas.With(regions, c.EC2.Quotas),
		sns.New,
		sqs.New,
		ssm.With(c.EC2.Quotas, c.Logs),
		sts.New,
		tagging.New,
	)
	guard := &admission.Guard{Limits: quota.Limits{Cloud: c.EC2.Quotas}, Operator: c.Operator, Memory: c.Memory}
	if len(regions) > 0 {
		guard.Region = regions[0]
	}
	env.Registry.Guard(guard.Run)
	env.CheckGrowth = guard.CheckGrowth
	return env
}
