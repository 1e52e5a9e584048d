// Package services has the list of AWS services that Mica answers. A new one is a folder of
// handlers with a Register function, and a line here: the front, the laws of package apiconformance,
// the import law and the coverage page follow from the registry.
package services

import (
	"github.com/micacloud/mica/controlplane/acm"
	"github.com/micacloud/mica/controlplane/action"
	"github.com/micacloud/mica/controlplane/alarm"
	"github.com/micacloud/mica/controlplane/autoscaling"
	"github.com/micacloud/mica/controlplane/cloudtrail"
	"github.com/micacloud/mica/controlplane/cloudwatch"
	"github.com/micacloud/mica/controlplane/dlm"
	"github.com/micacloud/mica/controlplane/ebs"
	"github.com/micacloud/mica/controlplane/ec2"
	"github.com/micacloud/mica/controlplane/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/events"
	"github.com/micacloud/mica/controlplane/iam"
	"github.com/micacloud/mica/controlplane/instanceconnect"
	"github.com/micacloud/mica/controlplane/kms"
	"github.com/micacloud/mica/controlplane/logs"
	"github.com/micacloud/mica/controlplane/quota"
	"github.com/micacloud/mica/controlplane/rbin"
	"github.com/micacloud/mica/controlplane/servicequotas"
	"github.com/micacloud/mica/controlplane/sns"
	"github.com/micacloud/mica/controlplane/ssm"
	"github.com/micacloud/mica/controlplane/sts"
	"github.com/micacloud/mica/controlplane/wire"
	"github.com/micacloud/mica/internal/seal"
)

// Deps is what the services need besides the store.
type Deps struct {
	EC2 ec2.Deps
	SSM ssm.Deps
	// Keys seal what is secret in the state.
	Keys *seal.Keyring

	CloudTrail cloudtrail.Deps
	CloudWatch cloudwatch.Deps
	Events     events.Deps
	EBS        ebs.Deps
	Logs       *logs.Writer
	SNS        sns.Deps
}

// New returns a registry with all actions of all services.
func New(d Deps) *wire.Registry[*action.Call] {
	r := wire.NewRegistry[*action.Call]()
	d.EC2.Keys = d.Keys
	if d.CloudWatch.Actions == nil {
		d.CloudWatch.Actions = new(alarm.Actions)
	}
	d.EC2.Parameter = ssm.Register(r, d.SSM).Value
	ec2.Register(r, d.EC2)
	iam.Register(r)
	instanceconnect.Register(r)
	kms.Register(r, d.Keys)
	sts.Register(r)
	cloudwatch.Register(r, d.CloudWatch)
	logs.Register(r, d.Logs)
	cloudtrail.Register(r, d.CloudTrail)
	events.Register(r, d.Events)
	servicequotas.Register(r, &quota.Limits{All: ec2.Quotas(), Cloud: d.EC2.Quotas})
	ebs.Register(r, d.EBS)
	rbin.Register(r)
	dlm.Register(r)
	acm.Register(r)
	sns.Register(r, d.SNS, d.CloudWatch.Actions)
	elasticloadbalancing.Register(r, elasticloadbalancing.Nodes{PublicPool: d.EC2.PublicPool, Regions: d.EC2.Regions}, d.EC2.Parameter)
	autoscaling.Register(r, d.CloudWatch.Actions, d.CloudWatch.Metrics)
	return r
}

// Market returns the control loop of Spot requests and fleets.
func Market(d Deps) ec2.Market {
	d.EC2.Keys, d.EC2.Parameter = d.Keys, ssm.Register(wire.NewRegistry[*action.Call](), d.SSM).Value
	return ec2.NewMarket(d.EC2)
}
