package cloudformation

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// world answers a template's questions about the cloud, with the permissions of a stack.
type world struct {
	env *kit.Env
	as  *action.Call
	// answers has the responses of earlier calls.
	answers map[string]value.Map
}

func (s *Service) world(as *action.Call) *world { return &world{s.env, as, map[string]value.Map{}} }

// call runs an action that only reads.
func (w *world) call(name string, request value.Map) (response value.Map, err error) {
	key := name + value.JSON(request)
	if w.answers[key] == nil {
		r := &provider.Resource{Provider: &provider.Provider{Type: stackType}, Env: w.env, As: w.as}
		if err = r.Attempt(func() { response = r.Call(name, request) }); err == nil {
			w.answers[key] = response
		}
	}
	return w.answers[key], err
}

// forTemplate returns the answers that do not depend on a stack's resources.
func (w *world) forTemplate() template.World {
	return template.World{Export: w.export, Zones: w.zones, Parameter: w.parameter}
}

func (w *world) export(name string) (any, error) {
	stack := store.StacksByExport.First(w.as, nameKey(w.as.Owner(), name))
	if stack == nil {
		return nil, invalid("No export named %s found.", apierr.Clip(name))
	}
	return plainValue("export", name, exportsIn(stack.Outputs)[name])
}

// plainValue refuses a dynamic reference in a value that another user may have written. The stack would resolve it with
// permissions that this user lacks.
func plainValue(kind, name, text string) (any, error) {
	if template.HasReference(text) {
		return nil, invalid("The %s %s contains a dynamic reference. Write that reference in the template instead.", kind, apierr.Clip(name))
	}
	return text, nil
}

func (w *world) zones(region string) (any, error) {
	if region != "" && region != w.as.Region {
		return nil, invalid("Fn::GetAZs can list only the stack's region, %s.", w.as.Region)
	}
	response, err := w.call("ec2:DescribeAvailabilityZones", nil)
	return value.Of(slices.Sorted(slices.Values(response.Texts("AvailabilityZones.*.ZoneName")))), err
}

func (w *world) parameter(name string) (any, error) {
	p, err := w.getParameter(name, false)
	if p.Text("Type") == "SecureString" {
		return nil, invalid("The SSM parameter %s is a SecureString. Refer to it as {{resolve:ssm-secure:NAME}}.", apierr.Clip(name))
	}
	if err != nil {
		return nil, err
	}
	return plainValue("SSM parameter", name, p.Text("Value"))
}

func (w *world) getParameter(name string, decrypt bool) (value.Map, error) {
	response, err := w.call("ssm:GetParameters", value.Map{"Names": name, "WithDecryption": decrypt})
	switch {
	case err != nil || response.Has("Parameters.0"):
	case strings.HasPrefix(name, "/aws/service/"):
		err = invalid("The SSM parameter %s does not exist. For an image, the operator can provide it with mica image alias.", apierr.Clip(name))
	default:
		err = invalid("The SSM parameter %s does not exist.", apierr.Clip(name))
	}
	return response.Map("Parameters.0"), err
}

// secret returns the value of a dynamic reference to a secret.
func (w *world) secret(service, name string) (string, error) {
	if service != "secretsmanager" {
		p, err := w.getParameter(name, true)
		return p.Text("Value"), err
	}

	// The name is SECRET:SecretString:KEY:STAGE:VERSION. All but the first part are optional, and an ARN has seven parts.
	parts, n := append(strings.Split(name, ":"), make([]string, 11)...), 1
	if parts[0] == "arn" {
		n = 7
	}
	id, key := strings.Join(parts[:n], ":"), parts[n+1]
	if parts[n] != "" && parts[n] != "SecretString" {
		return "", invalid("In the reference to the secret %s, SecretString must follow the name.", apierr.Clip(id))
	}
	if strings.Join(parts[n+4:], "") != "" { // a value with colons has displaced the parts that the template has written
		return "", invalid("The reference to the secret %s has more parts than SecretString, a key, a stage and a version.", apierr.Clip(id))
	}
	response, err := w.call("secretsmanager:GetSecretValue",
		value.Map{"SecretId": id, "VersionStage": ptr.NonZero(parts[n+2]), "VersionId": ptr.NonZero(parts[n+3])})
	if err == nil && !response.Has("SecretString") {
		err = invalid("The secret %s is binary, but a template needs text.", apierr.Clip(id))
	}
	if err == nil && parts[n+3] == "" {
		err = w.useSecret(response.Text("ARN"))
	}
	if err != nil || key == "" {
		return response.Text("SecretString"), err
	}

	var members value.Map
	if bounded.UnmarshalJSON(response.Text("SecretString"), &members) != nil || members[key] == nil {
		return "", invalid("The secret %s is not a JSON object with the key %s.", apierr.Clip(id), apierr.Clip(key))
	}
	return value.Text(members[key]), nil
}

// useSecret limits the operation to the permissions of whoever has changed a secret since the user's request.
func (w *world) useSecret(id string) error {
	s := store.Secrets.Get(w.as, id)
	switch {
	case s == nil:
		return nil
	case s.Account != w.as.Account:
		return w.env.UseInput(w.as, kit.EditFromOutside(s.Changed, s.Account, "the secret "+s.Name))
	}
	return w.env.UseInput(w.as, s.Edit)
}

// parameterTypes say how to find the resources that a parameter can name: the action, its member for IDs, and the paths of the
// resources and of their IDs in the response.
var parameterTypes = map[string]struct{ action, key, list, id string }{
	"String": {}, "Number": {},

	"AWS::EC2::AvailabilityZone::Name":   {action: "ec2:DescribeAvailabilityZones", key: "ZoneNames"},
	"AWS::EC2::Image::Id":                {action: "ec2:DescribeImages", key: "ImageIds"},
	"AWS::EC2::Instance::Id":             {action: "ec2:DescribeInstances", key: "InstanceIds"},
	"AWS::EC2::KeyPair::KeyName":         {action: "ec2:DescribeKeyPairs", key: "KeyNames"},
	"AWS::EC2::SecurityGroup::GroupName": {action: "ec2:DescribeSecurityGroups", key: "GroupNames"},
	"AWS::EC2::SecurityGroup::Id":        {"ec2:DescribeSecurityGroups", "GroupIds", "SecurityGroups", "GroupId"},
	"AWS::EC2::Subnet::Id":               {"ec2:DescribeSubnets", "SubnetIds", "Subnets", "SubnetId"},
	"AWS::EC2::Volume::Id":               {action: "ec2:DescribeVolumes", key: "VolumeIds"},
	"AWS::EC2::VPC::Id":                  {"ec2:DescribeVpcs", "VpcIds", "Vpcs", "VpcId"},
	"AWS::Route53::HostedZone::Id":       {action: "route53:GetHostedZone", key: "Id"},
	"AWS::SSM::Parameter::Name":          {action: "ssm:GetParameter", key: "Name"},
}

// checkExists returns an error if an argument names a resource that does not exist. It needs no permission to find out.
func (w *world) checkExists(p *template.Parameter, a template.Argument) error {
	how := parameterTypes[p.Item]
	for _, id := range p.Items(a) {
		if how.action == "" || (p.Item == "AWS::EC2::Image::Id" && publisher.ByForeignID(w.as, w.env.Operator, w.as.Owner(), id) != nil) {
			continue
		}
		if _, err := w.call(how.action, value.Map{how.key: id}); id == "" || (err != nil && !apierr.Is(err, "UnauthorizedOperation")) {
			return invalid("Parameter '%s' must be an existing %s, but %q is not.", p.Name, p.Item, apierr.Clip(id))
		}
	}
	return nil
}

func (w *world) describe(parameterType string) (any, error) {
	how := parameterTypes[parameterType]
	if how.list == "" {
		return nil, invalid("Rules can look only at VPCs, subnets and security groups.")
	}
	response, err := w.call(how.action, nil)
	all := value.Map{}
	for _, resource := range response.Maps(how.list) {
		all[resource.Text(how.id)] = resource
	}
	return all, err
}
