package ec2

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// passedRoles adds iam:PassRole for the roles that a request hands over, except for those of launches.
func (r *accessOf) passedRoles(in wire.Input) {
	const importExport = "vmie.amazonaws.com"
	switch in := in.(type) {
	case *gen.AssociateIamInstanceProfileRequest:
		r.newProfile(in.IamInstanceProfile)
	case *gen.ReplaceIamInstanceProfileAssociationRequest:
		r.newProfile(in.IamInstanceProfile)
	case *gen.EnableFastLaunchRequest:
		template := r.templateParameters(alike[gen.LaunchTemplateSpecification](in.LaunchTemplate))
		p, _ := askedProfile(r, r.Account, template.IamInstanceProfile) // a profile that does not exist passes no role
		r.passesProfile(p, r.arnOf("instance", "*"))
	case *gen.RequestSpotFleetRequest:
		r.passesRole(ptr.Val(in.SpotFleetRequestConfig).IamFleetRole, "spotfleet.amazonaws.com", resource.SpotFleets.Name)
	case *gen.CreateFlowLogsRequest:
		r.passesRole(in.DeliverLogsPermissionArn, "vpc-flow-logs.amazonaws.com", "vpc-flow-log")
		r.passesRole(in.DeliverCrossAccountRole, "delivery.logs.amazonaws.com", "vpc-flow-log")
	case *gen.ImportImageRequest:
		r.passesRole(in.RoleName, importExport, "import-image-task")
	case *gen.ImportSnapshotRequest:
		r.passesRole(in.RoleName, importExport, "import-snapshot-task")
	case *gen.ExportImageRequest:
		r.passesRole(in.RoleName, importExport, "export-image-task")
	}
}

// passesRole adds a role, given by name or ARN, that a new resource of a type will use.
func (r *accessOf) passesRole(role *string, service, resourceType string) {
	text := ptr.Val(role)
	if text == "" {
		return
	}
	a, isARN := arn.Parse(text)
	name := text[strings.LastIndexByte(text, '/')+1:]
	switch found := store.IdentitiesByName.First(r, store.IAMName(r.Account, model.IAMRole, name)); {
	case found != nil && (!isARN || a.Account == r.Account):
		text = found.ARN() // with the role's path and its own spelling
	case !isARN:
		text = arn.Of("iam", "", r.Account, "role/"+text)
	}
	r.out = append(r.out, kit.PassRole(text, service, r.arnOf(resourceType, "*")))
}

// newProfile adds the instance profile that a request gives to the instance in r.out.
func (r *accessOf) newProfile(spec *gen.IamInstanceProfileSpecification) {
	p, err := askedProfile(r, r.Account, spec)
	if err != nil || p == nil {
		return
	}
	for _, instance := range r.out {
		conditionKeys(instance.Keys).set("NewInstanceProfile", p.ARN())
		r.passesProfile(p, instance.ARN)
	}
}

// passesProfile adds the role of an instance profile, which may be nil.
func (r *accessOf) passesProfile(p *model.InstanceProfile, instance string) {
	if role := store.Identities.Get(r, ptr.Val(p).Role); role != nil {
		r.out = append(r.out, kit.PassRole(role.ARN(), "ec2.amazonaws.com", instance))
	}
}
