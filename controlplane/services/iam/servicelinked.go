package iam

import (
	"cmp"
	"reflect"
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// servicePath is the path of service-linked roles. Only their service can change their permissions.
const servicePath = "/aws-service-role/"

// serviceNames has the irregular names of the roles of EC2 and of absent services. Others set kit.Service.LinkedRole.
var serviceNames = map[string]string{
	"autoscaling": "AutoScaling", "elasticloadbalancing": "ElasticLoadBalancing", "spot": "EC2Spot", "spotfleet": "EC2SpotFleet", "ec2fleet": "EC2Fleet", "ecs": "ECS",
	"eks": "AmazonEKS", "eks-nodegroup": "AmazonEKSNodegroup", "rds": "RDS", "elasticache": "ElastiCache", "es": "AmazonElasticsearchService", "opensearchservice": "AmazonOpenSearchService",
	"transitgateway": "VPCTransitGateway", "ec2-instance-connect": "EC2InstanceConnect",
}

var serviceForm = regexp.MustCompile(`^[a-z0-9][a-z0-9.-]*\.amazonaws\.com$`)

func registerServiceLinked(r *registry) {
	create := writes("CreateServiceLinkedRole", "role")
	create.Partial = "the role is stored, but no Mica service requires one"
	wire.Handle(r, create, createServiceLinkedRole)
	wire.Handle(r, writes("DeleteServiceLinkedRole", "role"), deleteServiceLinkedRole)
	wire.Handle(r, reads("GetServiceLinkedRoleDeletionStatus", "role"), serviceLinkedRoleDeletionStatus)
}

// serviceRoleName returns the name of a service's service-linked role.
func serviceRoleName(service, suffix string) string {
	short, _, _ := strings.Cut(service, ".")
	name := cmp.Or(serviceNames[short], awsPolicies().linkedRole(short))
	if name == "" {
		for part := range strings.SplitSeq(short, "-") {
			name += strings.ToUpper(part[:min(1, len(part))]) + part[min(1, len(part)):]
		}
	}
	if suffix != "" {
		name += "_" + suffix
	}
	return "AWSServiceRoleFor" + name
}

// linked reports whether a role is a service-linked role.
func linked(i *model.Identity) bool {
	return i.Kind == model.IAMRole && strings.HasPrefix(i.Path, servicePath)
}

func errProtected(name string) error {
	return apierr.New("UnmodifiableEntity", "Cannot perform the operation on the protected role '%s' - this role is only modifiable by AWS", name)
}

// checkLinked rejects changes to a service-linked role, except to its description and tags.
func checkLinked(was, is *model.Identity) error {
	if !linked(was) {
		return nil
	}
	same := *is
	same.Tags, same.Role.Description = was.Tags, was.Role.Description
	if !reflect.DeepEqual(&same, was) {
		return errProtected(was.Name)
	}
	return nil
}

func createServiceLinkedRole(c *action.Call, in *iam.CreateServiceLinkedRoleRequest) (*iam.CreateServiceLinkedRoleResponse, error) {
	service := *in.AWSServiceName
	if !serviceForm.MatchString(service) {
		return nil, apierr.New("InvalidInput", "%s is not a valid service name. Use a name such as autoscaling.amazonaws.com.", service)
	}
	name := serviceRoleName(service, ptr.Val(in.CustomSuffix))
	if store.IdentitiesByName.First(c.Tx, store.IAMName(c.Account, model.IAMRole, name)) != nil {
		return nil, apierr.New("InvalidInput", "Service role name %s has been taken in this account, please try a different suffix.", name)
	}
	i, err := roles.create(c, &name, new(servicePath+service+"/"), nil, nil, func(i *model.Identity) error {
		i.Role = model.RoleDescription{
			Trust:       `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"` + service + `"},"Action":"sts:AssumeRole"}]}`,
			Description: ptr.Val(in.Description), MaxSession: defaultSession,
		}
		if name := linkedPolicyNames[service]; name != "" && c.Knows(schema.ServicePolicies) { // older servers do not have the policy
			i.Attached = []string{arn.IAM(everyAccount, "policy"+servicePath+name)}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return &iam.CreateServiceLinkedRoleResponse{Role: roleOf(c, i)}, nil
}

func deleteServiceLinkedRole(c *action.Call, in *iam.DeleteServiceLinkedRoleRequest) (*iam.DeleteServiceLinkedRoleResponse, error) {
	i, err := roles.get(c, *in.RoleName)
	if err != nil {
		return nil, err
	}
	if !linked(i) {
		return nil, apierr.New("InvalidInput", "%s is not a service-linked role. Use DeleteRole to delete it.", i.Name)
	}
	task := "task" + i.Path + i.Name + "/" + strings.ReplaceAll(ids.UUID(), "-", "")
	return &iam.DeleteServiceLinkedRoleResponse{DeletionTaskId: &task}, store.Identities.Delete(c.Tx, i.ID)
}

var taskForm = regexp.MustCompile(`^task` + servicePath + `[a-z0-9.-]+/[\w+=,.@-]+/[0-9a-f]{32}$`)

// serviceLinkedRoleDeletionStatus reports success, because a deletion is complete when its task id is returned.
func serviceLinkedRoleDeletionStatus(_ *action.Call, in *iam.GetServiceLinkedRoleDeletionStatusRequest) (*iam.GetServiceLinkedRoleDeletionStatusResponse, error) {
	if !taskForm.MatchString(*in.DeletionTaskId) {
		return nil, noSuchEntity("The deletion task %s cannot be found.", *in.DeletionTaskId)
	}
	return &iam.GetServiceLinkedRoleDeletionStatusResponse{Status: new("SUCCEEDED")}, nil
}
