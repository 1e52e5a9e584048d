// Code generated from gen/models and gen/members/imagebuilder.txt; DO NOT EDIT.

package imagebuilder

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes EC2 Image Builder.
var Service = &protocol.Service{
	Name: "imagebuilder", Signs: "imagebuilder", Policy: "imagebuilder", Protocols: []protocol.Protocol{protocol.RESTJSON},
	Version: "2019-12-02", Namespace: "", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterValueException",
	Instead: "Mica's Image Builder builds, tests and shares Linux AMIs, with fixed workflows.",
	Empty: map[string]*protocol.EmptyList{
		"ListContainerRecipes":      {Members: "owner filters maxResults nextToken", Lists: "containerRecipeSummaryList"},
		"ListLifecyclePolicies":     {Members: "filters maxResults nextToken", Lists: "lifecyclePolicySummaryList"},
		"ListWaitingWorkflowSteps":  {Members: "maxResults nextToken", Lists: "steps"},
		"ListWorkflowBuildVersions": {Members: "workflowVersionArn maxResults nextToken", Lists: "workflowSummaryList"},
		"ListWorkflows":             {Members: "owner filters byName maxResults nextToken", Lists: "workflowVersionList"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
	Routes: []protocol.Route{
		{Action: "CancelImageCreation", Method: "PUT", Path: "/CancelImageCreation", Status: 200},
		{Action: "CancelLifecycleExecution", Method: "PUT", Path: "/CancelLifecycleExecution", Status: 200},
		{Action: "CreateComponent", Method: "PUT", Path: "/CreateComponent", Status: 200},
		{Action: "CreateContainerRecipe", Method: "PUT", Path: "/CreateContainerRecipe", Status: 200},
		{Action: "CreateDistributionConfiguration", Method: "PUT", Path: "/CreateDistributionConfiguration", Status: 200},
		{Action: "CreateImage", Method: "PUT", Path: "/CreateImage", Status: 200},
		{Action: "CreateImagePipeline", Method: "PUT", Path: "/CreateImagePipeline", Status: 200},
		{Action: "CreateImageRecipe", Method: "PUT", Path: "/CreateImageRecipe", Status: 200},
		{Action: "CreateInfrastructureConfiguration", Method: "PUT", Path: "/CreateInfrastructureConfiguration", Status: 200},
		{Action: "CreateLifecyclePolicy", Method: "PUT", Path: "/CreateLifecyclePolicy", Status: 200},
		{Action: "CreateWorkflow", Method: "PUT", Path: "/CreateWorkflow", Status: 200},
		{Action: "DeleteComponent", Method: "DELETE", Path: "/DeleteComponent", Status: 200},
		{Action: "DeleteContainerRecipe", Method: "DELETE", Path: "/DeleteContainerRecipe", Status: 200},
		{Action: "DeleteDistributionConfiguration", Method: "DELETE", Path: "/DeleteDistributionConfiguration", Status: 200},
		{Action: "DeleteImage", Method: "DELETE", Path: "/DeleteImage", Status: 200},
		{Action: "DeleteImagePipeline", Method: "DELETE", Path: "/DeleteImagePipeline", Status: 200},
		{Action: "DeleteImageRecipe", Method: "DELETE", Path: "/DeleteImageRecipe", Status: 200},
		{Action: "DeleteInfrastructureConfiguration", Method: "DELETE", Path: "/DeleteInfrastructureConfiguration", Status: 200},
		{Action: "DeleteLifecyclePolicy", Method: "DELETE", Path: "/DeleteLifecyclePolicy", Status: 200},
		{Action: "DeleteWorkflow", Method: "DELETE", Path: "/DeleteWorkflow", Status: 200},
		{Action: "DistributeImage", Method: "PUT", Path: "/DistributeImage", Status: 200},
		{Action: "GetComponent", Method: "GET", Path: "/GetComponent", Status: 200},
		{Action: "GetComponentPolicy", Method: "GET", Path: "/GetComponentPolicy", Status: 200},
		{Action: "GetContainerRecipe", Method: "GET", Path: "/GetContainerRecipe", Status: 200},
		{Action: "GetContainerRecipePolicy", Method: "GET", Path: "/GetContainerRecipePolicy", Status: 200},
		{Action: "GetDistributionConfiguration", Method: "GET", Path: "/GetDistributionConfiguration", Status: 200},
		{Action: "GetImage", Method: "GET", Path: "/GetImage", Status: 200},
		{Action: "GetImagePipeline", Method: "GET", Path: "/GetImagePipeline", Status: 200},
		{Action: "GetImagePolicy", Method: "GET", Path: "/GetImagePolicy", Status: 200},
		{Action: "GetImageRecipe", Method: "GET", Path: "/GetImageRecipe", Status: 200},
		{Action: "GetImageRecipePolicy", Method: "GET", Path: "/GetImageRecipePolicy", Status: 200},
		{Action: "GetInfrastructureConfiguration", Method: "GET", Path: "/GetInfrastructureConfiguration", Status: 200},
		{Action: "GetLifecycleExecution", Method: "GET", Path: "/GetLifecycleExecution", Status: 200},
		{Action: "GetLifecyclePolicy", Method: "GET", Path: "/GetLifecyclePolicy", Status: 200},
		{Action: "GetMarketplaceResource", Method: "POST", Path: "/GetMarketplaceResource", Status: 200},
		{Action: "GetWorkflow", Method: "GET", Path: "/GetWorkflow", Status: 200},
		{Action: "GetWorkflowExecution", Method: "GET", Path: "/GetWorkflowExecution", Status: 200},
		{Action: "GetWorkflowStepExecution", Method: "GET", Path: "/GetWorkflowStepExecution", Status: 200},
		{Action: "ImportComponent", Method: "PUT", Path: "/ImportComponent", Status: 200},
		{Action: "ImportDiskImage", Method: "PUT", Path: "/ImportDiskImage", Status: 200},
		{Action: "ImportVmImage", Method: "PUT", Path: "/ImportVmImage", Status: 200},
		{Action: "ListComponentBuildVersions", Method: "POST", Path: "/ListComponentBuildVersions", Status: 200},
		{Action: "ListComponents", Method: "POST", Path: "/ListComponents", Status: 200},
		{Action: "ListContainerRecipes", Method: "POST", Path: "/ListContainerRecipes", Status: 200},
		{Action: "ListDistributionConfigurations", Method: "POST", Path: "/ListDistributionConfigurations", Status: 200},
		{Action: "ListImageBuildVersions", Method: "POST", Path: "/ListImageBuildVersions", Status: 200},
		{Action: "ListImagePackages", Method: "POST", Path: "/ListImagePackages", Status: 200},
		{Action: "ListImagePipelineImages", Method: "POST", Path: "/ListImagePipelineImages", Status: 200},
		{Action: "ListImagePipelines", Method: "POST", Path: "/ListImagePipelines", Status: 200},
		{Action: "ListImageRecipes", Method: "POST", Path: "/ListImageRecipes", Status: 200},
		{Action: "ListImageScanFindingAggregations", Method: "POST", Path: "/ListImageScanFindingAggregations", Status: 200},
		{Action: "ListImageScanFindings", Method: "POST", Path: "/ListImageScanFindings", Status: 200},
		{Action: "ListImages", Method: "POST", Path: "/ListImages", Status: 200},
		{Action: "ListInfrastructureConfigurations", Method: "POST", Path: "/ListInfrastructureConfigurations", Status: 200},
		{Action: "ListLifecycleExecutionResources", Method: "POST", Path: "/ListLifecycleExecutionResources", Status: 200},
		{Action: "ListLifecycleExecutions", Method: "POST", Path: "/ListLifecycleExecutions", Status: 200},
		{Action: "ListLifecyclePolicies", Method: "POST", Path: "/ListLifecyclePolicies", Status: 200},
		{Action: "ListTagsForResource", Method: "GET", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "ListWaitingWorkflowSteps", Method: "POST", Path: "/ListWaitingWorkflowSteps", Status: 200},
		{Action: "ListWorkflowBuildVersions", Method: "POST", Path: "/ListWorkflowBuildVersions", Status: 200},
		{Action: "ListWorkflowExecutions", Method: "POST", Path: "/ListWorkflowExecutions", Status: 200},
		{Action: "ListWorkflowStepExecutions", Method: "POST", Path: "/ListWorkflowStepExecutions", Status: 200},
		{Action: "ListWorkflows", Method: "POST", Path: "/ListWorkflows", Status: 200},
		{Action: "PutComponentPolicy", Method: "PUT", Path: "/PutComponentPolicy", Status: 200},
		{Action: "PutContainerRecipePolicy", Method: "PUT", Path: "/PutContainerRecipePolicy", Status: 200},
		{Action: "PutImagePolicy", Method: "PUT", Path: "/PutImagePolicy", Status: 200},
		{Action: "PutImageRecipePolicy", Method: "PUT", Path: "/PutImageRecipePolicy", Status: 200},
		{Action: "RetryImage", Method: "PUT", Path: "/RetryImage", Status: 200},
		{Action: "SendWorkflowStepAction", Method: "PUT", Path: "/SendWorkflowStepAction", Status: 200},
		{Action: "StartImagePipelineExecution", Method: "PUT", Path: "/StartImagePipelineExecution", Status: 200},
		{Action: "StartResourceStateUpdate", Method: "PUT", Path: "/StartResourceStateUpdate", Status: 200},
		{Action: "TagResource", Method: "POST", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "UntagResource", Method: "DELETE", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "UpdateDistributionConfiguration", Method: "PUT", Path: "/UpdateDistributionConfiguration", Status: 200},
		{Action: "UpdateImagePipeline", Method: "PUT", Path: "/UpdateImagePipeline", Status: 200},
		{Action: "UpdateInfrastructureConfiguration", Method: "PUT", Path: "/UpdateInfrastructureConfiguration", Status: 200},
		{Action: "UpdateLifecyclePolicy", Method: "PUT", Path: "/UpdateLifecyclePolicy", Status: 200},
	},
}

// The methods Operation implement client.Request.

func (*CreateComponentRequest) Operation() (*protocol.Service, string, *CreateComponentResponse) {
	return Service, "CreateComponent", new(CreateComponentResponse)
}
func (*GetComponentRequest) Operation() (*protocol.Service, string, *GetComponentResponse) {
	return Service, "GetComponent", new(GetComponentResponse)
}
func (*ListComponentsRequest) Operation() (*protocol.Service, string, *ListComponentsResponse) {
	return Service, "ListComponents", new(ListComponentsResponse)
}
func (*DeleteComponentRequest) Operation() (*protocol.Service, string, *DeleteComponentResponse) {
	return Service, "DeleteComponent", new(DeleteComponentResponse)
}
func (*CreateImageRecipeRequest) Operation() (*protocol.Service, string, *CreateImageRecipeResponse) {
	return Service, "CreateImageRecipe", new(CreateImageRecipeResponse)
}
func (*GetImageRecipeRequest) Operation() (*protocol.Service, string, *GetImageRecipeResponse) {
	return Service, "GetImageRecipe", new(GetImageRecipeResponse)
}
func (*ListImageRecipesRequest) Operation() (*protocol.Service, string, *ListImageRecipesResponse) {
	return Service, "ListImageRecipes", new(ListImageRecipesResponse)
}
func (*DeleteImageRecipeRequest) Operation() (*protocol.Service, string, *DeleteImageRecipeResponse) {
	return Service, "DeleteImageRecipe", new(DeleteImageRecipeResponse)
}
func (*CreateInfrastructureConfigurationRequest) Operation() (*protocol.Service, string, *CreateInfrastructureConfigurationResponse) {
	return Service, "CreateInfrastructureConfiguration", new(CreateInfrastructureConfigurationResponse)
}
func (*GetInfrastructureConfigurationRequest) Operation() (*protocol.Service, string, *GetInfrastructureConfigurationResponse) {
	return Service, "GetInfrastructureConfiguration", new(GetInfrastructureConfigurationResponse)
}
func (*ListInfrastructureConfigurationsRequest) Operation() (*protocol.Service, string, *ListInfrastructureConfigurationsResponse) {
	return Service, "ListInfrastructureConfigurations", new(ListInfrastructureConfigurationsResponse)
}
func (*DeleteInfrastructureConfigurationRequest) Operation() (*protocol.Service, string, *DeleteInfrastructureConfigurationResponse) {
	return Service, "DeleteInfrastructureConfiguration", new(DeleteInfrastructureConfigurationResponse)
}
func (*CreateDistributionConfigurationRequest) Operation() (*protocol.Service, string, *CreateDistributionConfigurationResponse) {
	return Service, "CreateDistributionConfiguration", new(CreateDistributionConfigurationResponse)
}
func (*GetDistributionConfigurationRequest) Operation() (*protocol.Service, string, *GetDistributionConfigurationResponse) {
	return Service, "GetDistributionConfiguration", new(GetDistributionConfigurationResponse)
}
func (*ListDistributionConfigurationsRequest) Operation() (*protocol.Service, string, *ListDistributionConfigurationsResponse) {
	return Service, "ListDistributionConfigurations", new(ListDistributionConfigurationsResponse)
}
func (*DeleteDistributionConfigurationRequest) Operation() (*protocol.Service, string, *DeleteDistributionConfigurationResponse) {
	return Service, "DeleteDistributionConfiguration", new(DeleteDistributionConfigurationResponse)
}
func (*CreateImagePipelineRequest) Operation() (*protocol.Service, string, *CreateImagePipelineResponse) {
	return Service, "CreateImagePipeline", new(CreateImagePipelineResponse)
}
func (*GetImagePipelineRequest) Operation() (*protocol.Service, string, *GetImagePipelineResponse) {
	return Service, "GetImagePipeline", new(GetImagePipelineResponse)
}
func (*ListImagePipelinesRequest) Operation() (*protocol.Service, string, *ListImagePipelinesResponse) {
	return Service, "ListImagePipelines", new(ListImagePipelinesResponse)
}
func (*DeleteImagePipelineRequest) Operation() (*protocol.Service, string, *DeleteImagePipelineResponse) {
	return Service, "DeleteImagePipeline", new(DeleteImagePipelineResponse)
}
func (*CreateImageRequest) Operation() (*protocol.Service, string, *CreateImageResponse) {
	return Service, "CreateImage", new(CreateImageResponse)
}
func (*GetImageRequest) Operation() (*protocol.Service, string, *GetImageResponse) {
	return Service, "GetImage", new(GetImageResponse)
}
func (*ListImagesRequest) Operation() (*protocol.Service, string, *ListImagesResponse) {
	return Service, "ListImages", new(ListImagesResponse)
}
func (*DeleteImageRequest) Operation() (*protocol.Service, string, *DeleteImageResponse) {
	return Service, "DeleteImage", new(DeleteImageResponse)
}
func (*UpdateInfrastructureConfigurationRequest) Operation() (*protocol.Service, string, *UpdateInfrastructureConfigurationResponse) {
	return Service, "UpdateInfrastructureConfiguration", new(UpdateInfrastructureConfigurationResponse)
}
func (*UpdateDistributionConfigurationRequest) Operation() (*protocol.Service, string, *UpdateDistributionConfigurationResponse) {
	return Service, "UpdateDistributionConfiguration", new(UpdateDistributionConfigurationResponse)
}
func (*UpdateImagePipelineRequest) Operation() (*protocol.Service, string, *UpdateImagePipelineResponse) {
	return Service, "UpdateImagePipeline", new(UpdateImagePipelineResponse)
}
func (*ListComponentBuildVersionsRequest) Operation() (*protocol.Service, string, *ListComponentBuildVersionsResponse) {
	return Service, "ListComponentBuildVersions", new(ListComponentBuildVersionsResponse)
}
func (*ListImageBuildVersionsRequest) Operation() (*protocol.Service, string, *ListImageBuildVersionsResponse) {
	return Service, "ListImageBuildVersions", new(ListImageBuildVersionsResponse)
}
func (*ListImagePipelineImagesRequest) Operation() (*protocol.Service, string, *ListImagePipelineImagesResponse) {
	return Service, "ListImagePipelineImages", new(ListImagePipelineImagesResponse)
}
func (*StartImagePipelineExecutionRequest) Operation() (*protocol.Service, string, *StartImagePipelineExecutionResponse) {
	return Service, "StartImagePipelineExecution", new(StartImagePipelineExecutionResponse)
}
func (*CancelImageCreationRequest) Operation() (*protocol.Service, string, *CancelImageCreationResponse) {
	return Service, "CancelImageCreation", new(CancelImageCreationResponse)
}
func (*ListWorkflowExecutionsRequest) Operation() (*protocol.Service, string, *ListWorkflowExecutionsResponse) {
	return Service, "ListWorkflowExecutions", new(ListWorkflowExecutionsResponse)
}
func (*ListWorkflowStepExecutionsRequest) Operation() (*protocol.Service, string, *ListWorkflowStepExecutionsResponse) {
	return Service, "ListWorkflowStepExecutions", new(ListWorkflowStepExecutionsResponse)
}
func (*TagResourceRequest) Operation() (*protocol.Service, string, *TagResourceResponse) {
	return Service, "TagResource", new(TagResourceResponse)
}
func (*UntagResourceRequest) Operation() (*protocol.Service, string, *UntagResourceResponse) {
	return Service, "UntagResource", new(UntagResourceResponse)
}
func (*ListTagsForResourceRequest) Operation() (*protocol.Service, string, *ListTagsForResourceResponse) {
	return Service, "ListTagsForResource", new(ListTagsForResourceResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"CancelImageCreation",
	"CancelLifecycleExecution",
	"CreateComponent",
	"CreateContainerRecipe",
	"CreateDistributionConfiguration",
	"CreateImage",
	"CreateImagePipeline",
	"CreateImageRecipe",
	"CreateInfrastructureConfiguration",
	"CreateLifecyclePolicy",
	"CreateWorkflow",
	"DeleteComponent",
	"DeleteContainerRecipe",
	"DeleteDistributionConfiguration",
	"DeleteImage",
	"DeleteImagePipeline",
	"DeleteImageRecipe",
	"DeleteInfrastructureConfiguration",
	"DeleteLifecyclePolicy",
	"DeleteWorkflow",
	"DistributeImage",
	"GetComponent",
	"GetComponentPolicy",
	"GetContainerRecipe",
	"GetContainerRecipePolicy",
	"GetDistributionConfiguration",
	"GetImage",
	"GetImagePipeline",
	"GetImagePolicy",
	"GetImageRecipe",
	"GetImageRecipePolicy",
	"GetInfrastructureConfiguration",
	"GetLifecycleExecution",
	"GetLifecyclePolicy",
	"GetMarketplaceResource",
	"GetWorkflow",
	"GetWorkflowExecution",
	"GetWorkflowStepExecution",
	"ImportComponent",
	"ImportDiskImage",
	"ImportVmImage",
	"ListComponentBuildVersions",
	"ListComponents",
	"ListContainerRecipes",
	"ListDistributionConfigurations",
	"ListImageBuildVersions",
	"ListImagePackages",
	"ListImagePipelineImages",
	"ListImagePipelines",
	"ListImageRecipes",
	"ListImageScanFindingAggregations",
	"ListImageScanFindings",
	"ListImages",
	"ListInfrastructureConfigurations",
	"ListLifecycleExecutionResources",
	"ListLifecycleExecutions",
	"ListLifecyclePolicies",
	"ListTagsForResource",
	"ListWaitingWorkflowSteps",
	"ListWorkflowBuildVersions",
	"ListWorkflowExecutions",
	"ListWorkflowStepExecutions",
	"ListWorkflows",
	"PutComponentPolicy",
	"PutContainerRecipePolicy",
	"PutImagePolicy",
	"PutImageRecipePolicy",
	"RetryImage",
	"SendWorkflowStepAction",
	"StartImagePipelineExecution",
	"StartResourceStateUpdate",
	"TagResource",
	"UntagResource",
	"UpdateDistributionConfiguration",
	"UpdateImagePipeline",
	"UpdateInfrastructureConfiguration",
	"UpdateLifecyclePolicy",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateComponent",
	"GetComponent",
	"ListComponents",
	"DeleteComponent",
	"CreateImageRecipe",
	"GetImageRecipe",
	"ListImageRecipes",
	"DeleteImageRecipe",
	"CreateInfrastructureConfiguration",
	"GetInfrastructureConfiguration",
	"ListInfrastructureConfigurations",
	"DeleteInfrastructureConfiguration",
	"CreateDistributionConfiguration",
	"GetDistributionConfiguration",
	"ListDistributionConfigurations",
	"DeleteDistributionConfiguration",
	"CreateImagePipeline",
	"GetImagePipeline",
	"ListImagePipelines",
	"DeleteImagePipeline",
	"CreateImage",
	"GetImage",
	"ListImages",
	"DeleteImage",
	"UpdateInfrastructureConfiguration",
	"UpdateDistributionConfiguration",
	"UpdateImagePipeline",
	"ListComponentBuildVersions",
	"ListImageBuildVersions",
	"ListImagePipelineImages",
	"StartImagePipelineExecution",
	"CancelImageCreation",
	"ListWorkflowExecutions",
	"ListWorkflowStepExecutions",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateComponent":                   "{\"clientToken\":\"x\",\"data\":\"x\",\"name\":\"x\",\"platform\":\"Linux\",\"semanticVersion\":\"x\"}",
	"GetComponent":                      "{\"componentBuildVersionArn\":\"x\"}",
	"ListComponents":                    "{}",
	"DeleteComponent":                   "{\"componentBuildVersionArn\":\"x\"}",
	"CreateImageRecipe":                 "{\"clientToken\":\"x\",\"name\":\"x\",\"parentImage\":\"x\",\"semanticVersion\":\"x\"}",
	"GetImageRecipe":                    "{\"imageRecipeArn\":\"x\"}",
	"ListImageRecipes":                  "{}",
	"DeleteImageRecipe":                 "{\"imageRecipeArn\":\"x\"}",
	"CreateInfrastructureConfiguration": "{\"clientToken\":\"x\",\"instanceProfileName\":\"x\",\"name\":\"x\"}",
	"GetInfrastructureConfiguration":    "{\"infrastructureConfigurationArn\":\"x\"}",
	"ListInfrastructureConfigurations":  "{}",
	"DeleteInfrastructureConfiguration": "{\"infrastructureConfigurationArn\":\"x\"}",
	"CreateDistributionConfiguration":   "{\"clientToken\":\"x\",\"distributions\":[{\"region\":\"x\"}],\"name\":\"x\"}",
	"GetDistributionConfiguration":      "{\"distributionConfigurationArn\":\"x\"}",
	"ListDistributionConfigurations":    "{}",
	"DeleteDistributionConfiguration":   "{\"distributionConfigurationArn\":\"x\"}",
	"CreateImagePipeline":               "{\"clientToken\":\"x\",\"imageRecipeArn\":\"x\",\"infrastructureConfigurationArn\":\"x\",\"name\":\"x\"}",
	"GetImagePipeline":                  "{\"imagePipelineArn\":\"x\"}",
	"ListImagePipelines":                "{}",
	"DeleteImagePipeline":               "{\"imagePipelineArn\":\"x\"}",
	"CreateImage":                       "{\"clientToken\":\"x\",\"imageRecipeArn\":\"x\",\"infrastructureConfigurationArn\":\"x\"}",
	"GetImage":                          "{\"imageBuildVersionArn\":\"x\"}",
	"ListImages":                        "{}",
	"DeleteImage":                       "{\"imageBuildVersionArn\":\"x\"}",
	"UpdateInfrastructureConfiguration": "{\"clientToken\":\"x\",\"infrastructureConfigurationArn\":\"x\",\"instanceProfileName\":\"x\"}",
	"UpdateDistributionConfiguration":   "{\"clientToken\":\"x\",\"distributionConfigurationArn\":\"x\",\"distributions\":[{\"region\":\"x\"}]}",
	"UpdateImagePipeline":               "{\"clientToken\":\"x\",\"imagePipelineArn\":\"x\",\"imageRecipeArn\":\"x\",\"infrastructureConfigurationArn\":\"x\"}",
	"ListComponentBuildVersions":        "{}",
	"ListImageBuildVersions":            "{}",
	"ListImagePipelineImages":           "{\"imagePipelineArn\":\"x\"}",
	"StartImagePipelineExecution":       "{\"clientToken\":\"x\",\"imagePipelineArn\":\"x\"}",
	"CancelImageCreation":               "{\"clientToken\":\"x\",\"imageBuildVersionArn\":\"x\"}",
	"ListWorkflowExecutions":            "{\"imageBuildVersionArn\":\"x\"}",
	"ListWorkflowStepExecutions":        "{\"workflowExecutionId\":\"x\"}",
	"TagResource":                       "{\"resourceArn\":\"x\",\"tags\":{\"x\":\"x\"}}",
	"UntagResource":                     "{\"resourceArn\":\"x\",\"tagKeys\":[\"x\"]}",
	"ListTagsForResource":               "{\"resourceArn\":\"x\"}",
}
