package clustertest

import (
	"net/http"
	"net/url"

	"github.com/micacloud/mica/internal/test/harness"
)

// beginBuild starts an image build. A simulated guest has no guest agent, so the build gets only as far as to wait for that.
func (p *Process) beginBuild() unfinished {
	p.createRole("managed", "ec2", "AmazonSSMManagedInstanceCore")
	p.Must("iam:CreateInstanceProfile", "InstanceProfileName", "managed")
	p.Must("iam:AddRoleToInstanceProfile", "InstanceProfileName", "managed", "RoleName", "managed")
	create := func(kind, result, format string, args ...any) string {
		return p.send(restRequest("imagebuilder", http.MethodPut, "/Create"+kind, `{"clientToken":"a",`+format+"}", args...), result)
	}

	component := create("Component", "componentBuildVersionArn", `"name":"update","semanticVersion":"1.0.0","platform":"Linux","data":%q`,
		"{schemaVersion: 1.0, phases: [{name: build, steps: [{name: Update, action: UpdateOS}]}]}")
	recipe := create("ImageRecipe", "imageRecipeArn", `"name":"base","semanticVersion":"1.0.0","parentImage":%q,"components":[{"componentArn":%q}]`,
		harness.Member(p.Must("DescribeImages"), "imageId"), component)
	infrastructure := create("InfrastructureConfiguration", "infrastructureConfigurationArn", `"name":"base","instanceProfileName":"managed"`)
	image := create("Image", "imageBuildVersionArn", `"imageRecipeArn":%q,"infrastructureConfigurationArn":%q`, recipe, infrastructure)

	p.awaitText("the build", restRequest("imagebuilder", http.MethodGet, "/GetImage?imageBuildVersionArn="+url.QueryEscape(image), ""), "BUILDING")
	workflow := p.send(restRequest("imagebuilder", http.MethodPost, "/ListWorkflowExecutions", `{"imageBuildVersionArn":%q}`, image), "workflowExecutionId")
	show := restRequest("imagebuilder", http.MethodPost, "/ListWorkflowStepExecutions", `{"workflowExecutionId":%q}`, workflow)
	return unfinished{"the build", show, `"status":"RUNNING"`, "Waiting for qemu-guest-agent"}
}
