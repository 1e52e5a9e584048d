// Package services has the list of AWS services that Mica answers. A new one is a folder of
// handlers with a Register function, and a line here: the front, the laws of package conformance,
// the import law and the coverage page follow from the registry.
package services

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/services/acm"
	"github.com/micacloud/mica/controlplane/services/autoscaling"
	"github.com/micacloud/mica/controlplane/services/cloudtrail"
	"github.com/micacloud/mica/controlplane/services/cloudwatch"
	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/services/ebsdirect"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/elbv2"
	"github.com/micacloud/mica/controlplane/services/eventbridge"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/instanceconnect"
	"github.com/micacloud/mica/controlplane/services/kms"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/services/rbin"
	"github.com/micacloud/mica/controlplane/services/servicequotas"
	"github.com/micacloud/mica/controlplane/services/sns"
	"github.com/micacloud/mica/controlplane/services/ssm"
	"github.com/micacloud/mica/controlplane/services/sts"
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
	Events     eventbridge.Deps
	EBS        ebsdirect.Deps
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
	eventbridge.Register(r, d.Events)
	servicequotas.Register(r, &quota.Limits{All: ec2.Quotas(), Cloud: d.EC2.Quotas})
	ebsdirect.Register(r, d.EBS)
	rbin.Register(r)
	dlm.Register(r)
	acm.Register(r)
	sns.Register(r, d.SNS, d.CloudWatch.Actions)
	elbv2.Register(r, elbv2.Nodes{PublicPool: d.EC2.PublicPool, Regions: d.EC2.Regions}, d.EC2.Parameter)
	autoscaling.Register(r, d.CloudWatch.Actions, d.CloudWatch.Metrics)
	return r
}

// Market returns the control loop of Spot requests and fleets.
func Market(d Deps) ec2.Market {
	d.EC2.Keys, d.EC2.Parameter = d.Keys, ssm.Register(wire.NewRegistry[*action.Call](), d.SSM).Value
	return ec2.NewMarket(d.EC2)
}
