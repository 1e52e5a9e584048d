package imagebuilder

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// created has the kind of resource that each action creates.
var created = map[string]kind{
	"CreateComponent": components, "CreateImageRecipe": recipes, "CreateInfrastructureConfiguration": infrastructures,
	"CreateDistributionConfiguration": distributions, "CreateImagePipeline": pipelines,
}

// resources returns the permissions that a request needs. A reference with wildcards is authorized as the resource that it selects.
func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	about := wire.Resource{ARN: resolve(c, kit.Member(in, "ResourceArn", "ImagePipelineArn", "ImageBuildVersionArn", "ComponentBuildVersionArn",
		"ImageRecipeArn", "InfrastructureConfigurationArn", "DistributionConfigurationArn"))}
	switch id := kit.Member(in, "WorkflowExecutionId"); {
	case created[name] != "":
		about.ARN = created[name].newARN(c, kit.Member(in, "Name"), kit.Member(in, "SemanticVersion"))
	case name == "CreateImage":
		about.ARN = imageARN(c, about.ARN)
	case id != "":
		about.ARN = c.ARN("imagebuilder", "workflow-execution/"+id)
	case about.ARN == "":
		about.ARN = strings.TrimPrefix(kit.Member(in, "ComponentVersionArn", "ImageVersionArn")+"/*", "/")
	}
	if name == "CreateComponent" || name == "CreateImage" { // only the transaction knows the build number
		about.ARN = path.Dir(about.ARN) + "/*"
	}

	var more []wire.Resource
	reads := func(what, reference string) {
		if strings.HasPrefix(reference, "arn:aws:imagebuilder:") {
			more = append(more, wire.Resource{ARN: resolve(c, reference), Action: "imagebuilder:Get" + what})
		}
	}
	switch in := in.(type) {
	case *api.CreateImageRequest, *api.CreateImagePipelineRequest, *api.UpdateImagePipelineRequest:
		for _, what := range []string{"ImageRecipe", "InfrastructureConfiguration", "DistributionConfiguration"} {
			reads(what, kit.Member(in, what+"Arn"))
		}
		if role := roleARN(c, kit.Member(in, "ExecutionRole")); role != "" {
			more = append(more, kit.PassRole(role, principal, about.ARN))
		}
	case *api.CreateImageRecipeRequest:
		reads("Image", *in.ParentImage)
		for _, x := range in.Components[:min(len(in.Components), maxComponents)] {
			reads("Component", *x.ComponentArn)
		}
		for _, m := range in.BlockDeviceMappings {
			more = append(more, kit.UseKey(c, ptr.Val(ptr.Val(m.Ebs).KmsKeyId), "ec2", "DescribeKey")...)
		}
	case *api.CreateInfrastructureConfigurationRequest, *api.UpdateInfrastructureConfigurationRequest:
		return infrastructureResources(c, about, kit.Alike[api.InfrastructureConfiguration](in))
	}
	return append([]wire.Resource{about}, more...)
}

func infrastructureResources(c *action.Call, about wire.Resource, in *api.InfrastructureConfiguration) []wire.Resource {
	keys := slices.Sorted(maps.Keys(in.ResourceTags))
	about = about.With("imagebuilder:CreatedResourceTagKeys", keys...).With("imagebuilder:StatusTopicArn", ptr.Val(in.SnsTopicArn)).
		With("imagebuilder:Ec2MetadataHttpTokens", ptr.Val(ptr.Val(in.InstanceMetadataOptions).HttpTokens))
	for _, key := range keys {
		about = about.With("imagebuilder:CreatedResourceTag/"+key, in.ResourceTags[key])
	}

	out := []wire.Resource{about}
	if role := store.Identities.Get(c, ptr.Val(profileOf(c, in)).Role); role != nil {
		out = append(out, kit.PassRole(role.ARN(), "ec2.amazonaws.com", about.ARN))
	}
	if topic := ptr.Val(in.SnsTopicArn); topic != "" {
		out = append(out, wire.Resource{ARN: topic, Action: "sns:Publish"})
	}
	return out
}

// roleARN accepts the name or the ARN of a role.
func roleARN(c *action.Call, role string) string {
	if found := store.IdentitiesByName.First(c, store.IAMName(c.Account, model.IAMRole, role)); found != nil {
		return found.ARN()
	}
	return role
}

var managedPolicies = []kit.Policy{
	{
		Name: "EC2InstanceProfileForImageBuilder", Description: "Allows the instances of an image build to write their logs.",
		Statements: []string{
			kit.AllowAll("imagebuilder:GetComponent"),
			`{"Effect":"Allow","Action":["logs:CreateLogGroup","logs:CreateLogStream","logs:PutLogEvents"],` +
				`"Resource":"arn:aws:logs:*:*:log-group:/aws/imagebuilder/*"}`,
		},
	},
	{
		Name: "AWSImageBuilderReadOnlyAccess", Description: "Provides read-only access to Image Builder.",
		Statements: []string{kit.AllowAll("imagebuilder:Get*", "imagebuilder:List*")},
	},
	{
		Name: "AWSImageBuilderFullAccess", Description: "Provides full access to Image Builder. A build also needs permissions for EC2 and Run Command.",
		Statements: []string{
			kit.AllowAll("imagebuilder:*", "ec2:DescribeImages", "ec2:DescribeKeyPairs", "ec2:DescribeLaunchTemplates", "ec2:DescribeSecurityGroups",
				"ec2:DescribeSubnets", "ec2:DescribeVpcs", "iam:ListInstanceProfiles", "iam:ListRoles", "sns:ListTopics"),
			`{"Effect":"Allow","Action":"iam:PassRole","Resource":["arn:aws:iam::*:role/*imagebuilder*","arn:aws:iam::*:role/*ImageBuilder*"],` +
				`"Condition":{"StringEquals":{"iam:PassedToService":"ec2.amazonaws.com"}}}`,
		},
	},
}
