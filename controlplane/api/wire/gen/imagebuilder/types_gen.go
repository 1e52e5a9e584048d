// Code generated from gen/models and gen/members/imagebuilder.txt; DO NOT EDIT.

// Package imagebuilder holds the generated types of EC2 Image Builder; see package gen.
package imagebuilder

import "time"

// AdditionalInstanceConfiguration is the structure of that name in the model.
type AdditionalInstanceConfiguration struct {
	SystemsManagerAgent *SystemsManagerAgent `wire:"systemsManagerAgent"`
	UserDataOverride    *string              `wire:"userDataOverride"`
}

// Ami is the structure of that name in the model.
type Ami struct {
	Region      *string     `wire:"region"`
	Image       *string     `wire:"image"`
	Name        *string     `wire:"name"`
	Description *string     `wire:"description"`
	State       *ImageState `wire:"state"`
	AccountId   *string     `wire:"accountId"`
}

// AmiDistributionConfiguration is the structure of that name in the model.
type AmiDistributionConfiguration struct {
	Name             *string                        `wire:"name"`
	Description      *string                        `wire:"description"`
	TargetAccountIds []string                       `wire:"targetAccountIds"`
	AmiTags          map[string]string              `wire:"amiTags"`
	KmsKeyId         *string                        `wire:"kmsKeyId"`
	LaunchPermission *LaunchPermissionConfiguration `wire:"launchPermission"`
}

// AutoDisablePolicy is the structure of that name in the model.
type AutoDisablePolicy struct {
	FailureCount *int64 `wire:"failureCount"`
}

// CancelImageCreationRequest is the structure of that name in the model.
type CancelImageCreationRequest struct {
	ImageBuildVersionArn *string `wire:"imageBuildVersionArn"`
	ClientToken          *string `wire:"clientToken"`
}

// CancelImageCreationResponse is the structure of that name in the model.
type CancelImageCreationResponse struct {
	RequestId            *string `wire:"requestId"`
	ClientToken          *string `wire:"clientToken"`
	ImageBuildVersionArn *string `wire:"imageBuildVersionArn"`
}

// Component is the structure of that name in the model.
type Component struct {
	Arn                 *string                     `wire:"arn"`
	Name                *string                     `wire:"name"`
	Version             *string                     `wire:"version"`
	Description         *string                     `wire:"description"`
	ChangeDescription   *string                     `wire:"changeDescription"`
	Type                *string                     `wire:"type"`
	Platform            *string                     `wire:"platform"`
	SupportedOsVersions []string                    `wire:"supportedOsVersions"`
	State               *ComponentState             `wire:"state"`
	Parameters          []*ComponentParameterDetail `wire:"parameters"`
	Owner               *string                     `wire:"owner"`
	Data                *string                     `wire:"data"`
	KmsKeyId            *string                     `wire:"kmsKeyId"`
	Encrypted           *bool                       `wire:"encrypted"`
	DateCreated         *string                     `wire:"dateCreated"`
	Tags                map[string]string           `wire:"tags"`
	Publisher           *string                     `wire:"publisher"`
	Obfuscate           *bool                       `wire:"obfuscate"`
	ProductCodes        []*ProductCodeListItem      `wire:"productCodes"`
}

// ComponentConfiguration is the structure of that name in the model.
type ComponentConfiguration struct {
	ComponentArn *string               `wire:"componentArn"`
	Parameters   []*ComponentParameter `wire:"parameters"`
}

// ComponentFailureContext is the structure of that name in the model.
type ComponentFailureContext struct {
	ComponentArn *string `wire:"componentArn"`
	PhaseName    *string `wire:"phaseName"`
	StepName     *string `wire:"stepName"`
	Action       *string `wire:"action"`
	ErrorMessage *string `wire:"errorMessage"`
}

// ComponentParameter is the structure of that name in the model.
type ComponentParameter struct {
	Name  *string  `wire:"name"`
	Value []string `wire:"value"`
}

// ComponentParameterDetail is the structure of that name in the model.
type ComponentParameterDetail struct {
	Name         *string  `wire:"name"`
	Type         *string  `wire:"type"`
	DefaultValue []string `wire:"defaultValue"`
	Description  *string  `wire:"description"`
}

// ComponentState is the structure of that name in the model.
type ComponentState struct {
	Status *string `wire:"status"`
	Reason *string `wire:"reason"`
}

// ComponentSummary is the structure of that name in the model.
type ComponentSummary struct {
	Arn                 *string           `wire:"arn"`
	Name                *string           `wire:"name"`
	Version             *string           `wire:"version"`
	Platform            *string           `wire:"platform"`
	SupportedOsVersions []string          `wire:"supportedOsVersions"`
	State               *ComponentState   `wire:"state"`
	Type                *string           `wire:"type"`
	Owner               *string           `wire:"owner"`
	Description         *string           `wire:"description"`
	ChangeDescription   *string           `wire:"changeDescription"`
	DateCreated         *string           `wire:"dateCreated"`
	Tags                map[string]string `wire:"tags"`
	Publisher           *string           `wire:"publisher"`
	Obfuscate           *bool             `wire:"obfuscate"`
}

// ComponentVersion is the structure of that name in the model.
type ComponentVersion struct {
	Arn                 *string                `wire:"arn"`
	Name                *string                `wire:"name"`
	Version             *string                `wire:"version"`
	Description         *string                `wire:"description"`
	Platform            *string                `wire:"platform"`
	SupportedOsVersions []string               `wire:"supportedOsVersions"`
	Type                *string                `wire:"type"`
	Owner               *string                `wire:"owner"`
	DateCreated         *string                `wire:"dateCreated"`
	Status              *string                `wire:"status"`
	ProductCodes        []*ProductCodeListItem `wire:"productCodes"`
}

// Container is the structure of that name in the model.
type Container struct {
	Region    *string  `wire:"region"`
	ImageUris []string `wire:"imageUris"`
}

// ContainerDistributionConfiguration is the structure of that name in the model.
type ContainerDistributionConfiguration struct {
	Description      *string                    `wire:"description"`
	ContainerTags    []string                   `wire:"containerTags"`
	TargetRepository *TargetContainerRepository `wire:"targetRepository"`
}

// ContainerRecipe is the structure of that name in the model.
type ContainerRecipe struct {
	Arn                    *string                    `wire:"arn"`
	ContainerType          *string                    `wire:"containerType"`
	Name                   *string                    `wire:"name"`
	Description            *string                    `wire:"description"`
	Platform               *string                    `wire:"platform"`
	Owner                  *string                    `wire:"owner"`
	Version                *string                    `wire:"version"`
	Components             []*ComponentConfiguration  `wire:"components"`
	InstanceConfiguration  *InstanceConfiguration     `wire:"instanceConfiguration"`
	DockerfileTemplateData *string                    `wire:"dockerfileTemplateData"`
	KmsKeyId               *string                    `wire:"kmsKeyId"`
	Encrypted              *bool                      `wire:"encrypted"`
	ParentImage            *string                    `wire:"parentImage"`
	DateCreated            *string                    `wire:"dateCreated"`
	Tags                   map[string]string          `wire:"tags"`
	WorkingDirectory       *string                    `wire:"workingDirectory"`
	TargetRepository       *TargetContainerRepository `wire:"targetRepository"`
}

// CreateComponentRequest is the structure of that name in the model.
type CreateComponentRequest struct {
	Name                *string           `wire:"name"`
	SemanticVersion     *string           `wire:"semanticVersion"`
	Description         *string           `wire:"description"`
	ChangeDescription   *string           `wire:"changeDescription"`
	Platform            *string           `wire:"platform"`
	SupportedOsVersions []string          `wire:"supportedOsVersions"`
	Data                *string           `wire:"data"`
	Tags                map[string]string `wire:"tags"`
	ClientToken         *string           `wire:"clientToken"`
}

// CreateComponentResponse is the structure of that name in the model.
type CreateComponentResponse struct {
	RequestId                *string                  `wire:"requestId"`
	ClientToken              *string                  `wire:"clientToken"`
	ComponentBuildVersionArn *string                  `wire:"componentBuildVersionArn"`
	LatestVersionReferences  *LatestVersionReferences `wire:"latestVersionReferences"`
}

// CreateDistributionConfigurationRequest is the structure of that name in the model.
type CreateDistributionConfigurationRequest struct {
	Name          *string           `wire:"name"`
	Description   *string           `wire:"description"`
	Distributions []*Distribution   `wire:"distributions"`
	Tags          map[string]string `wire:"tags"`
	ClientToken   *string           `wire:"clientToken"`
}

// CreateDistributionConfigurationResponse is the structure of that name in the model.
type CreateDistributionConfigurationResponse struct {
	RequestId                    *string `wire:"requestId"`
	ClientToken                  *string `wire:"clientToken"`
	DistributionConfigurationArn *string `wire:"distributionConfigurationArn"`
}

// CreateImagePipelineRequest is the structure of that name in the model.
type CreateImagePipelineRequest struct {
	Name                           *string                     `wire:"name"`
	Description                    *string                     `wire:"description"`
	ImageRecipeArn                 *string                     `wire:"imageRecipeArn"`
	InfrastructureConfigurationArn *string                     `wire:"infrastructureConfigurationArn"`
	DistributionConfigurationArn   *string                     `wire:"distributionConfigurationArn"`
	ImageTestsConfiguration        *ImageTestsConfiguration    `wire:"imageTestsConfiguration"`
	EnhancedImageMetadataEnabled   *bool                       `wire:"enhancedImageMetadataEnabled"`
	Schedule                       *Schedule                   `wire:"schedule"`
	Status                         *string                     `wire:"status"`
	Tags                           map[string]string           `wire:"tags"`
	ImageTags                      map[string]string           `wire:"imageTags"`
	ClientToken                    *string                     `wire:"clientToken"`
	ImageScanningConfiguration     *ImageScanningConfiguration `wire:"imageScanningConfiguration"`
	ExecutionRole                  *string                     `wire:"executionRole"`
}

// CreateImagePipelineResponse is the structure of that name in the model.
type CreateImagePipelineResponse struct {
	RequestId        *string `wire:"requestId"`
	ClientToken      *string `wire:"clientToken"`
	ImagePipelineArn *string `wire:"imagePipelineArn"`
}

// CreateImageRecipeRequest is the structure of that name in the model.
type CreateImageRecipeRequest struct {
	Name                            *string                          `wire:"name"`
	Description                     *string                          `wire:"description"`
	SemanticVersion                 *string                          `wire:"semanticVersion"`
	Components                      []*ComponentConfiguration        `wire:"components"`
	ParentImage                     *string                          `wire:"parentImage"`
	BlockDeviceMappings             []*InstanceBlockDeviceMapping    `wire:"blockDeviceMappings"`
	Tags                            map[string]string                `wire:"tags"`
	WorkingDirectory                *string                          `wire:"workingDirectory"`
	AdditionalInstanceConfiguration *AdditionalInstanceConfiguration `wire:"additionalInstanceConfiguration"`
	AmiTags                         map[string]string                `wire:"amiTags"`
	ClientToken                     *string                          `wire:"clientToken"`
}

// CreateImageRecipeResponse is the structure of that name in the model.
type CreateImageRecipeResponse struct {
	RequestId               *string                  `wire:"requestId"`
	ClientToken             *string                  `wire:"clientToken"`
	ImageRecipeArn          *string                  `wire:"imageRecipeArn"`
	LatestVersionReferences *LatestVersionReferences `wire:"latestVersionReferences"`
}

// CreateImageRequest is the structure of that name in the model.
type CreateImageRequest struct {
	ImageRecipeArn                 *string                     `wire:"imageRecipeArn"`
	DistributionConfigurationArn   *string                     `wire:"distributionConfigurationArn"`
	InfrastructureConfigurationArn *string                     `wire:"infrastructureConfigurationArn"`
	ImageTestsConfiguration        *ImageTestsConfiguration    `wire:"imageTestsConfiguration"`
	EnhancedImageMetadataEnabled   *bool                       `wire:"enhancedImageMetadataEnabled"`
	Tags                           map[string]string           `wire:"tags"`
	ClientToken                    *string                     `wire:"clientToken"`
	ImageScanningConfiguration     *ImageScanningConfiguration `wire:"imageScanningConfiguration"`
	ExecutionRole                  *string                     `wire:"executionRole"`
}

// CreateImageResponse is the structure of that name in the model.
type CreateImageResponse struct {
	RequestId               *string                  `wire:"requestId"`
	ClientToken             *string                  `wire:"clientToken"`
	ImageBuildVersionArn    *string                  `wire:"imageBuildVersionArn"`
	LatestVersionReferences *LatestVersionReferences `wire:"latestVersionReferences"`
}

// CreateInfrastructureConfigurationRequest is the structure of that name in the model.
type CreateInfrastructureConfigurationRequest struct {
	Name                       *string                  `wire:"name"`
	Description                *string                  `wire:"description"`
	InstanceTypes              []string                 `wire:"instanceTypes"`
	InstanceProfileName        *string                  `wire:"instanceProfileName"`
	SecurityGroupIds           []string                 `wire:"securityGroupIds"`
	SubnetId                   *string                  `wire:"subnetId"`
	KeyPair                    *string                  `wire:"keyPair"`
	TerminateInstanceOnFailure *bool                    `wire:"terminateInstanceOnFailure"`
	SnsTopicArn                *string                  `wire:"snsTopicArn"`
	ResourceTags               map[string]string        `wire:"resourceTags"`
	InstanceMetadataOptions    *InstanceMetadataOptions `wire:"instanceMetadataOptions"`
	Tags                       map[string]string        `wire:"tags"`
	Placement                  *Placement               `wire:"placement"`
	ClientToken                *string                  `wire:"clientToken"`
}

// CreateInfrastructureConfigurationResponse is the structure of that name in the model.
type CreateInfrastructureConfigurationResponse struct {
	RequestId                      *string `wire:"requestId"`
	ClientToken                    *string `wire:"clientToken"`
	InfrastructureConfigurationArn *string `wire:"infrastructureConfigurationArn"`
}

// DeleteComponentRequest is the structure of that name in the model.
type DeleteComponentRequest struct {
	ComponentBuildVersionArn *string `wire:"componentBuildVersionArn,querystring"`
}

// DeleteComponentResponse is the structure of that name in the model.
type DeleteComponentResponse struct {
	RequestId                *string `wire:"requestId"`
	ComponentBuildVersionArn *string `wire:"componentBuildVersionArn"`
}

// DeleteDistributionConfigurationRequest is the structure of that name in the model.
type DeleteDistributionConfigurationRequest struct {
	DistributionConfigurationArn *string `wire:"distributionConfigurationArn,querystring"`
}

// DeleteDistributionConfigurationResponse is the structure of that name in the model.
type DeleteDistributionConfigurationResponse struct {
	RequestId                    *string `wire:"requestId"`
	DistributionConfigurationArn *string `wire:"distributionConfigurationArn"`
}

// DeleteImagePipelineRequest is the structure of that name in the model.
type DeleteImagePipelineRequest struct {
	ImagePipelineArn *string `wire:"imagePipelineArn,querystring"`
}

// DeleteImagePipelineResponse is the structure of that name in the model.
type DeleteImagePipelineResponse struct {
	RequestId        *string `wire:"requestId"`
	ImagePipelineArn *string `wire:"imagePipelineArn"`
}

// DeleteImageRecipeRequest is the structure of that name in the model.
type DeleteImageRecipeRequest struct {
	ImageRecipeArn *string `wire:"imageRecipeArn,querystring"`
}

// DeleteImageRecipeResponse is the structure of that name in the model.
type DeleteImageRecipeResponse struct {
	RequestId      *string `wire:"requestId"`
	ImageRecipeArn *string `wire:"imageRecipeArn"`
}

// DeleteImageRequest is the structure of that name in the model.
type DeleteImageRequest struct {
	ImageBuildVersionArn *string `wire:"imageBuildVersionArn,querystring"`
}

// DeleteImageResponse is the structure of that name in the model.
type DeleteImageResponse struct {
	RequestId            *string `wire:"requestId"`
	ImageBuildVersionArn *string `wire:"imageBuildVersionArn"`
}

// DeleteInfrastructureConfigurationRequest is the structure of that name in the model.
type DeleteInfrastructureConfigurationRequest struct {
	InfrastructureConfigurationArn *string `wire:"infrastructureConfigurationArn,querystring"`
}

// DeleteInfrastructureConfigurationResponse is the structure of that name in the model.
type DeleteInfrastructureConfigurationResponse struct {
	RequestId                      *string `wire:"requestId"`
	InfrastructureConfigurationArn *string `wire:"infrastructureConfigurationArn"`
}

// Distribution is the structure of that name in the model.
type Distribution struct {
	Region                             *string                             `wire:"region"`
	AmiDistributionConfiguration       *AmiDistributionConfiguration       `wire:"amiDistributionConfiguration"`
	ContainerDistributionConfiguration *ContainerDistributionConfiguration `wire:"containerDistributionConfiguration"`
	LicenseConfigurationArns           []string                            `wire:"licenseConfigurationArns"`
	LaunchTemplateConfigurations       []*LaunchTemplateConfiguration      `wire:"launchTemplateConfigurations"`
	S3ExportConfiguration              *S3ExportConfiguration              `wire:"s3ExportConfiguration"`
	FastLaunchConfigurations           []*FastLaunchConfiguration          `wire:"fastLaunchConfigurations"`
	SsmParameterConfigurations         []*SsmParameterConfiguration        `wire:"ssmParameterConfigurations"`
}

// DistributionConfiguration is the structure of that name in the model.
type DistributionConfiguration struct {
	Arn            *string           `wire:"arn"`
	Name           *string           `wire:"name"`
	Description    *string           `wire:"description"`
	Distributions  []*Distribution   `wire:"distributions"`
	TimeoutMinutes *int64            `wire:"timeoutMinutes"`
	DateCreated    *string           `wire:"dateCreated"`
	DateUpdated    *string           `wire:"dateUpdated"`
	Tags           map[string]string `wire:"tags"`
}

// DistributionConfigurationSummary is the structure of that name in the model.
type DistributionConfigurationSummary struct {
	Arn         *string           `wire:"arn"`
	Name        *string           `wire:"name"`
	Description *string           `wire:"description"`
	DateCreated *string           `wire:"dateCreated"`
	DateUpdated *string           `wire:"dateUpdated"`
	Tags        map[string]string `wire:"tags"`
	Regions     []string          `wire:"regions"`
}

// DistributionFailureContext is the structure of that name in the model.
type DistributionFailureContext struct {
	ErrorMessage   *string          `wire:"errorMessage"`
	RegionFailures []*RegionFailure `wire:"regionFailures"`
}

// EbsInstanceBlockDeviceSpecification is the structure of that name in the model.
type EbsInstanceBlockDeviceSpecification struct {
	Encrypted           *bool   `wire:"encrypted"`
	DeleteOnTermination *bool   `wire:"deleteOnTermination"`
	Iops                *int64  `wire:"iops"`
	KmsKeyId            *string `wire:"kmsKeyId"`
	SnapshotId          *string `wire:"snapshotId"`
	VolumeSize          *int64  `wire:"volumeSize"`
	VolumeType          *string `wire:"volumeType"`
	Throughput          *int64  `wire:"throughput"`
}

// EcrConfiguration is the structure of that name in the model.
type EcrConfiguration struct {
	RepositoryName *string  `wire:"repositoryName"`
	ContainerTags  []string `wire:"containerTags"`
}

// FastLaunchConfiguration is the structure of that name in the model.
type FastLaunchConfiguration struct {
	Enabled               *bool                                  `wire:"enabled"`
	SnapshotConfiguration *FastLaunchSnapshotConfiguration       `wire:"snapshotConfiguration"`
	MaxParallelLaunches   *int64                                 `wire:"maxParallelLaunches"`
	LaunchTemplate        *FastLaunchLaunchTemplateSpecification `wire:"launchTemplate"`
	AccountId             *string                                `wire:"accountId"`
}

// FastLaunchLaunchTemplateSpecification is the structure of that name in the model.
type FastLaunchLaunchTemplateSpecification struct {
	LaunchTemplateId      *string `wire:"launchTemplateId"`
	LaunchTemplateName    *string `wire:"launchTemplateName"`
	LaunchTemplateVersion *string `wire:"launchTemplateVersion"`
}

// FastLaunchSnapshotConfiguration is the structure of that name in the model.
type FastLaunchSnapshotConfiguration struct {
	TargetResourceCount *int64 `wire:"targetResourceCount"`
}

// Filter is the structure of that name in the model.
type Filter struct {
	Name   *string  `wire:"name"`
	Values []string `wire:"values"`
}

// GetComponentRequest is the structure of that name in the model.
type GetComponentRequest struct {
	ComponentBuildVersionArn *string `wire:"componentBuildVersionArn,querystring"`
}

// GetComponentResponse is the structure of that name in the model.
type GetComponentResponse struct {
	RequestId               *string                  `wire:"requestId"`
	Component               *Component               `wire:"component"`
	LatestVersionReferences *LatestVersionReferences `wire:"latestVersionReferences"`
}

// GetDistributionConfigurationRequest is the structure of that name in the model.
type GetDistributionConfigurationRequest struct {
	DistributionConfigurationArn *string `wire:"distributionConfigurationArn,querystring"`
}

// GetDistributionConfigurationResponse is the structure of that name in the model.
type GetDistributionConfigurationResponse struct {
	RequestId                 *string                    `wire:"requestId"`
	DistributionConfiguration *DistributionConfiguration `wire:"distributionConfiguration"`
}

// GetImagePipelineRequest is the structure of that name in the model.
type GetImagePipelineRequest struct {
	ImagePipelineArn *string `wire:"imagePipelineArn,querystring"`
}

// GetImagePipelineResponse is the structure of that name in the model.
type GetImagePipelineResponse struct {
	RequestId     *string        `wire:"requestId"`
	ImagePipeline *ImagePipeline `wire:"imagePipeline"`
}

// GetImageRecipeRequest is the structure of that name in the model.
type GetImageRecipeRequest struct {
	ImageRecipeArn *string `wire:"imageRecipeArn,querystring"`
}

// GetImageRecipeResponse is the structure of that name in the model.
type GetImageRecipeResponse struct {
	RequestId               *string                  `wire:"requestId"`
	ImageRecipe             *ImageRecipe             `wire:"imageRecipe"`
	LatestVersionReferences *LatestVersionReferences `wire:"latestVersionReferences"`
}

// GetImageRequest is the structure of that name in the model.
type GetImageRequest struct {
	ImageBuildVersionArn *string `wire:"imageBuildVersionArn,querystring"`
}

// GetImageResponse is the structure of that name in the model.
type GetImageResponse struct {
	RequestId               *string                  `wire:"requestId"`
	Image                   *Image                   `wire:"image"`
	LatestVersionReferences *LatestVersionReferences `wire:"latestVersionReferences"`
}

// GetInfrastructureConfigurationRequest is the structure of that name in the model.
type GetInfrastructureConfigurationRequest struct {
	InfrastructureConfigurationArn *string `wire:"infrastructureConfigurationArn,querystring"`
}

// GetInfrastructureConfigurationResponse is the structure of that name in the model.
type GetInfrastructureConfigurationResponse struct {
	RequestId                   *string                      `wire:"requestId"`
	InfrastructureConfiguration *InfrastructureConfiguration `wire:"infrastructureConfiguration"`
}

// Image is the structure of that name in the model.
type Image struct {
	Arn                          *string                      `wire:"arn"`
	Type                         *string                      `wire:"type"`
	Name                         *string                      `wire:"name"`
	Version                      *string                      `wire:"version"`
	Platform                     *string                      `wire:"platform"`
	EnhancedImageMetadataEnabled *bool                        `wire:"enhancedImageMetadataEnabled"`
	OsVersion                    *string                      `wire:"osVersion"`
	State                        *ImageState                  `wire:"state"`
	ImageRecipe                  *ImageRecipe                 `wire:"imageRecipe"`
	ContainerRecipe              *ContainerRecipe             `wire:"containerRecipe"`
	SourcePipelineName           *string                      `wire:"sourcePipelineName"`
	SourcePipelineArn            *string                      `wire:"sourcePipelineArn"`
	InfrastructureConfiguration  *InfrastructureConfiguration `wire:"infrastructureConfiguration"`
	DistributionConfiguration    *DistributionConfiguration   `wire:"distributionConfiguration"`
	ImageTestsConfiguration      *ImageTestsConfiguration     `wire:"imageTestsConfiguration"`
	DateCreated                  *string                      `wire:"dateCreated"`
	OutputResources              *OutputResources             `wire:"outputResources"`
	Tags                         map[string]string            `wire:"tags"`
	BuildType                    *string                      `wire:"buildType"`
	ImageSource                  *string                      `wire:"imageSource"`
	ScanState                    *ImageScanState              `wire:"scanState"`
	ImageScanningConfiguration   *ImageScanningConfiguration  `wire:"imageScanningConfiguration"`
	DeprecationTime              *time.Time                   `wire:"deprecationTime"`
	LifecycleExecutionId         *string                      `wire:"lifecycleExecutionId"`
	ExecutionRole                *string                      `wire:"executionRole"`
	Workflows                    []*WorkflowConfiguration     `wire:"workflows"`
	LoggingConfiguration         *ImageLoggingConfiguration   `wire:"loggingConfiguration"`
}

// ImageFailureContext is the structure of that name in the model.
type ImageFailureContext struct {
	ImageStatus         *string                     `wire:"imageStatus"`
	WorkflowExecutionId *string                     `wire:"workflowExecutionId"`
	WorkflowArn         *string                     `wire:"workflowArn"`
	StepExecutionId     *string                     `wire:"stepExecutionId"`
	FailedStep          *string                     `wire:"failedStep"`
	ComponentFailure    *ComponentFailureContext    `wire:"componentFailure"`
	DistributionFailure *DistributionFailureContext `wire:"distributionFailure"`
}

// ImageLoggingConfiguration is the structure of that name in the model.
type ImageLoggingConfiguration struct {
	LogGroupName *string `wire:"logGroupName"`
}

// ImagePipeline is the structure of that name in the model.
type ImagePipeline struct {
	Arn                            *string                       `wire:"arn"`
	Name                           *string                       `wire:"name"`
	Description                    *string                       `wire:"description"`
	Platform                       *string                       `wire:"platform"`
	EnhancedImageMetadataEnabled   *bool                         `wire:"enhancedImageMetadataEnabled"`
	ImageRecipeArn                 *string                       `wire:"imageRecipeArn"`
	ContainerRecipeArn             *string                       `wire:"containerRecipeArn"`
	InfrastructureConfigurationArn *string                       `wire:"infrastructureConfigurationArn"`
	DistributionConfigurationArn   *string                       `wire:"distributionConfigurationArn"`
	ImageTestsConfiguration        *ImageTestsConfiguration      `wire:"imageTestsConfiguration"`
	Schedule                       *Schedule                     `wire:"schedule"`
	Status                         *string                       `wire:"status"`
	DateCreated                    *string                       `wire:"dateCreated"`
	DateUpdated                    *string                       `wire:"dateUpdated"`
	DateLastRun                    *string                       `wire:"dateLastRun"`
	LastRunStatus                  *string                       `wire:"lastRunStatus"`
	DateNextRun                    *string                       `wire:"dateNextRun"`
	Tags                           map[string]string             `wire:"tags"`
	ImageScanningConfiguration     *ImageScanningConfiguration   `wire:"imageScanningConfiguration"`
	ImageTags                      map[string]string             `wire:"imageTags"`
	ExecutionRole                  *string                       `wire:"executionRole"`
	Workflows                      []*WorkflowConfiguration      `wire:"workflows"`
	LoggingConfiguration           *PipelineLoggingConfiguration `wire:"loggingConfiguration"`
	ConsecutiveFailures            *int64                        `wire:"consecutiveFailures"`
}

// ImageRecipe is the structure of that name in the model.
type ImageRecipe struct {
	Arn                             *string                          `wire:"arn"`
	Type                            *string                          `wire:"type"`
	Name                            *string                          `wire:"name"`
	Description                     *string                          `wire:"description"`
	Platform                        *string                          `wire:"platform"`
	Owner                           *string                          `wire:"owner"`
	Version                         *string                          `wire:"version"`
	Components                      []*ComponentConfiguration        `wire:"components"`
	ParentImage                     *string                          `wire:"parentImage"`
	BlockDeviceMappings             []*InstanceBlockDeviceMapping    `wire:"blockDeviceMappings"`
	DateCreated                     *string                          `wire:"dateCreated"`
	Tags                            map[string]string                `wire:"tags"`
	WorkingDirectory                *string                          `wire:"workingDirectory"`
	AdditionalInstanceConfiguration *AdditionalInstanceConfiguration `wire:"additionalInstanceConfiguration"`
	AmiTags                         map[string]string                `wire:"amiTags"`
	AmiWatermarks                   []string                         `wire:"amiWatermarks"`
}

// ImageRecipeSummary is the structure of that name in the model.
type ImageRecipeSummary struct {
	Arn         *string           `wire:"arn"`
	Name        *string           `wire:"name"`
	Platform    *string           `wire:"platform"`
	Owner       *string           `wire:"owner"`
	ParentImage *string           `wire:"parentImage"`
	DateCreated *string           `wire:"dateCreated"`
	Tags        map[string]string `wire:"tags"`
}

// ImageScanState is the structure of that name in the model.
type ImageScanState struct {
	Status *string `wire:"status"`
	Reason *string `wire:"reason"`
}

// ImageScanningConfiguration is the structure of that name in the model.
type ImageScanningConfiguration struct {
	ImageScanningEnabled *bool             `wire:"imageScanningEnabled"`
	EcrConfiguration     *EcrConfiguration `wire:"ecrConfiguration"`
}

// ImageState is the structure of that name in the model.
type ImageState struct {
	Status         *string              `wire:"status"`
	Reason         *string              `wire:"reason"`
	FailureContext *ImageFailureContext `wire:"failureContext"`
}

// ImageSummary is the structure of that name in the model.
type ImageSummary struct {
	Arn                  *string                    `wire:"arn"`
	Name                 *string                    `wire:"name"`
	Type                 *string                    `wire:"type"`
	Version              *string                    `wire:"version"`
	Platform             *string                    `wire:"platform"`
	OsVersion            *string                    `wire:"osVersion"`
	State                *ImageState                `wire:"state"`
	Owner                *string                    `wire:"owner"`
	DateCreated          *string                    `wire:"dateCreated"`
	OutputResources      *OutputResources           `wire:"outputResources"`
	Tags                 map[string]string          `wire:"tags"`
	BuildType            *string                    `wire:"buildType"`
	ImageSource          *string                    `wire:"imageSource"`
	DeprecationTime      *time.Time                 `wire:"deprecationTime"`
	LifecycleExecutionId *string                    `wire:"lifecycleExecutionId"`
	LoggingConfiguration *ImageLoggingConfiguration `wire:"loggingConfiguration"`
}

// ImageTestsConfiguration is the structure of that name in the model.
type ImageTestsConfiguration struct {
	ImageTestsEnabled *bool  `wire:"imageTestsEnabled"`
	TimeoutMinutes    *int64 `wire:"timeoutMinutes"`
}

// ImageVersion is the structure of that name in the model.
type ImageVersion struct {
	Arn         *string `wire:"arn"`
	Name        *string `wire:"name"`
	Type        *string `wire:"type"`
	Version     *string `wire:"version"`
	Platform    *string `wire:"platform"`
	OsVersion   *string `wire:"osVersion"`
	Owner       *string `wire:"owner"`
	DateCreated *string `wire:"dateCreated"`
	BuildType   *string `wire:"buildType"`
	ImageSource *string `wire:"imageSource"`
}

// InfrastructureConfiguration is the structure of that name in the model.
type InfrastructureConfiguration struct {
	Arn                        *string                  `wire:"arn"`
	Name                       *string                  `wire:"name"`
	Description                *string                  `wire:"description"`
	InstanceTypes              []string                 `wire:"instanceTypes"`
	InstanceProfileName        *string                  `wire:"instanceProfileName"`
	SecurityGroupIds           []string                 `wire:"securityGroupIds"`
	SubnetId                   *string                  `wire:"subnetId"`
	Logging                    *Logging                 `wire:"logging"`
	KeyPair                    *string                  `wire:"keyPair"`
	TerminateInstanceOnFailure *bool                    `wire:"terminateInstanceOnFailure"`
	SnsTopicArn                *string                  `wire:"snsTopicArn"`
	DateCreated                *string                  `wire:"dateCreated"`
	DateUpdated                *string                  `wire:"dateUpdated"`
	ResourceTags               map[string]string        `wire:"resourceTags"`
	InstanceMetadataOptions    *InstanceMetadataOptions `wire:"instanceMetadataOptions"`
	Tags                       map[string]string        `wire:"tags"`
	Placement                  *Placement               `wire:"placement"`
}

// InfrastructureConfigurationSummary is the structure of that name in the model.
type InfrastructureConfigurationSummary struct {
	Arn                 *string           `wire:"arn"`
	Name                *string           `wire:"name"`
	Description         *string           `wire:"description"`
	DateCreated         *string           `wire:"dateCreated"`
	DateUpdated         *string           `wire:"dateUpdated"`
	ResourceTags        map[string]string `wire:"resourceTags"`
	Tags                map[string]string `wire:"tags"`
	InstanceTypes       []string          `wire:"instanceTypes"`
	InstanceProfileName *string           `wire:"instanceProfileName"`
	Placement           *Placement        `wire:"placement"`
}

// InstanceBlockDeviceMapping is the structure of that name in the model.
type InstanceBlockDeviceMapping struct {
	DeviceName  *string                              `wire:"deviceName"`
	Ebs         *EbsInstanceBlockDeviceSpecification `wire:"ebs"`
	VirtualName *string                              `wire:"virtualName"`
	NoDevice    *string                              `wire:"noDevice"`
}

// InstanceConfiguration is the structure of that name in the model.
type InstanceConfiguration struct {
	Image               *string                       `wire:"image"`
	BlockDeviceMappings []*InstanceBlockDeviceMapping `wire:"blockDeviceMappings"`
}

// InstanceMetadataOptions is the structure of that name in the model.
type InstanceMetadataOptions struct {
	HttpTokens              *string `wire:"httpTokens"`
	HttpPutResponseHopLimit *int64  `wire:"httpPutResponseHopLimit"`
}

// LatestVersionReferences is the structure of that name in the model.
type LatestVersionReferences struct {
	LatestVersionArn      *string `wire:"latestVersionArn"`
	LatestMajorVersionArn *string `wire:"latestMajorVersionArn"`
	LatestMinorVersionArn *string `wire:"latestMinorVersionArn"`
	LatestPatchVersionArn *string `wire:"latestPatchVersionArn"`
}

// LaunchPermissionConfiguration is the structure of that name in the model.
type LaunchPermissionConfiguration struct {
	UserIds                []string `wire:"userIds"`
	UserGroups             []string `wire:"userGroups"`
	OrganizationArns       []string `wire:"organizationArns"`
	OrganizationalUnitArns []string `wire:"organizationalUnitArns"`
}

// LaunchTemplateConfiguration is the structure of that name in the model.
type LaunchTemplateConfiguration struct {
	LaunchTemplateId  *string `wire:"launchTemplateId"`
	AccountId         *string `wire:"accountId"`
	SetDefaultVersion *bool   `wire:"setDefaultVersion"`
}

// ListComponentBuildVersionsRequest is the structure of that name in the model.
type ListComponentBuildVersionsRequest struct {
	ComponentVersionArn *string `wire:"componentVersionArn"`
	MaxResults          *int64  `wire:"maxResults"`
	NextToken           *string `wire:"nextToken"`
}

// ListComponentBuildVersionsResponse is the structure of that name in the model.
type ListComponentBuildVersionsResponse struct {
	RequestId            *string             `wire:"requestId"`
	ComponentSummaryList []*ComponentSummary `wire:"componentSummaryList"`
	NextToken            *string             `wire:"nextToken"`
}

// ListComponentsRequest is the structure of that name in the model.
type ListComponentsRequest struct {
	Owner      *string   `wire:"owner"`
	Filters    []*Filter `wire:"filters"`
	ByName     *bool     `wire:"byName"`
	MaxResults *int64    `wire:"maxResults"`
	NextToken  *string   `wire:"nextToken"`
}

// ListComponentsResponse is the structure of that name in the model.
type ListComponentsResponse struct {
	RequestId            *string             `wire:"requestId"`
	ComponentVersionList []*ComponentVersion `wire:"componentVersionList"`
	NextToken            *string             `wire:"nextToken"`
}

// ListDistributionConfigurationsRequest is the structure of that name in the model.
type ListDistributionConfigurationsRequest struct {
	Filters    []*Filter `wire:"filters"`
	MaxResults *int64    `wire:"maxResults"`
	NextToken  *string   `wire:"nextToken"`
}

// ListDistributionConfigurationsResponse is the structure of that name in the model.
type ListDistributionConfigurationsResponse struct {
	RequestId                            *string                             `wire:"requestId"`
	DistributionConfigurationSummaryList []*DistributionConfigurationSummary `wire:"distributionConfigurationSummaryList"`
	NextToken                            *string                             `wire:"nextToken"`
}

// ListImageBuildVersionsRequest is the structure of that name in the model.
type ListImageBuildVersionsRequest struct {
	ImageVersionArn *string   `wire:"imageVersionArn"`
	Filters         []*Filter `wire:"filters"`
	MaxResults      *int64    `wire:"maxResults"`
	NextToken       *string   `wire:"nextToken"`
}

// ListImageBuildVersionsResponse is the structure of that name in the model.
type ListImageBuildVersionsResponse struct {
	RequestId        *string         `wire:"requestId"`
	ImageSummaryList []*ImageSummary `wire:"imageSummaryList"`
	NextToken        *string         `wire:"nextToken"`
}

// ListImagePipelineImagesRequest is the structure of that name in the model.
type ListImagePipelineImagesRequest struct {
	ImagePipelineArn *string   `wire:"imagePipelineArn"`
	Filters          []*Filter `wire:"filters"`
	MaxResults       *int64    `wire:"maxResults"`
	NextToken        *string   `wire:"nextToken"`
}

// ListImagePipelineImagesResponse is the structure of that name in the model.
type ListImagePipelineImagesResponse struct {
	RequestId        *string         `wire:"requestId"`
	ImageSummaryList []*ImageSummary `wire:"imageSummaryList"`
	NextToken        *string         `wire:"nextToken"`
}

// ListImagePipelinesRequest is the structure of that name in the model.
type ListImagePipelinesRequest struct {
	Filters    []*Filter `wire:"filters"`
	MaxResults *int64    `wire:"maxResults"`
	NextToken  *string   `wire:"nextToken"`
}

// ListImagePipelinesResponse is the structure of that name in the model.
type ListImagePipelinesResponse struct {
	RequestId         *string          `wire:"requestId"`
	ImagePipelineList []*ImagePipeline `wire:"imagePipelineList"`
	NextToken         *string          `wire:"nextToken"`
}

// ListImageRecipesRequest is the structure of that name in the model.
type ListImageRecipesRequest struct {
	Owner      *string   `wire:"owner"`
	Filters    []*Filter `wire:"filters"`
	MaxResults *int64    `wire:"maxResults"`
	NextToken  *string   `wire:"nextToken"`
}

// ListImageRecipesResponse is the structure of that name in the model.
type ListImageRecipesResponse struct {
	RequestId              *string               `wire:"requestId"`
	ImageRecipeSummaryList []*ImageRecipeSummary `wire:"imageRecipeSummaryList"`
	NextToken              *string               `wire:"nextToken"`
}

// ListImagesRequest is the structure of that name in the model.
type ListImagesRequest struct {
	Owner             *string   `wire:"owner"`
	Filters           []*Filter `wire:"filters"`
	ByName            *bool     `wire:"byName"`
	MaxResults        *int64    `wire:"maxResults"`
	NextToken         *string   `wire:"nextToken"`
	IncludeDeprecated *bool     `wire:"includeDeprecated"`
}

// ListImagesResponse is the structure of that name in the model.
type ListImagesResponse struct {
	RequestId        *string         `wire:"requestId"`
	ImageVersionList []*ImageVersion `wire:"imageVersionList"`
	NextToken        *string         `wire:"nextToken"`
}

// ListInfrastructureConfigurationsRequest is the structure of that name in the model.
type ListInfrastructureConfigurationsRequest struct {
	Filters    []*Filter `wire:"filters"`
	MaxResults *int64    `wire:"maxResults"`
	NextToken  *string   `wire:"nextToken"`
}

// ListInfrastructureConfigurationsResponse is the structure of that name in the model.
type ListInfrastructureConfigurationsResponse struct {
	RequestId                              *string                               `wire:"requestId"`
	InfrastructureConfigurationSummaryList []*InfrastructureConfigurationSummary `wire:"infrastructureConfigurationSummaryList"`
	NextToken                              *string                               `wire:"nextToken"`
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string `wire:"resourceArn,uri"`
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags map[string]string `wire:"tags"`
}

// ListWorkflowExecutionsRequest is the structure of that name in the model.
type ListWorkflowExecutionsRequest struct {
	MaxResults           *int64  `wire:"maxResults"`
	NextToken            *string `wire:"nextToken"`
	ImageBuildVersionArn *string `wire:"imageBuildVersionArn"`
}

// ListWorkflowExecutionsResponse is the structure of that name in the model.
type ListWorkflowExecutionsResponse struct {
	RequestId            *string                      `wire:"requestId"`
	WorkflowExecutions   []*WorkflowExecutionMetadata `wire:"workflowExecutions"`
	ImageBuildVersionArn *string                      `wire:"imageBuildVersionArn"`
	Message              *string                      `wire:"message"`
	NextToken            *string                      `wire:"nextToken"`
}

// ListWorkflowStepExecutionsRequest is the structure of that name in the model.
type ListWorkflowStepExecutionsRequest struct {
	MaxResults          *int64  `wire:"maxResults"`
	NextToken           *string `wire:"nextToken"`
	WorkflowExecutionId *string `wire:"workflowExecutionId"`
}

// ListWorkflowStepExecutionsResponse is the structure of that name in the model.
type ListWorkflowStepExecutionsResponse struct {
	RequestId               *string                 `wire:"requestId"`
	Steps                   []*WorkflowStepMetadata `wire:"steps"`
	WorkflowBuildVersionArn *string                 `wire:"workflowBuildVersionArn"`
	WorkflowExecutionId     *string                 `wire:"workflowExecutionId"`
	ImageBuildVersionArn    *string                 `wire:"imageBuildVersionArn"`
	Message                 *string                 `wire:"message"`
	NextToken               *string                 `wire:"nextToken"`
}

// Logging is the structure of that name in the model.
type Logging struct {
	S3Logs *S3Logs `wire:"s3Logs"`
}

// OutputResources is the structure of that name in the model.
type OutputResources struct {
	Amis       []*Ami       `wire:"amis"`
	Containers []*Container `wire:"containers"`
}

// PipelineLoggingConfiguration is the structure of that name in the model.
type PipelineLoggingConfiguration struct {
	ImageLogGroupName    *string `wire:"imageLogGroupName"`
	PipelineLogGroupName *string `wire:"pipelineLogGroupName"`
}

// Placement is the structure of that name in the model.
type Placement struct {
	AvailabilityZone     *string `wire:"availabilityZone"`
	Tenancy              *string `wire:"tenancy"`
	HostId               *string `wire:"hostId"`
	HostResourceGroupArn *string `wire:"hostResourceGroupArn"`
}

// ProductCodeListItem is the structure of that name in the model.
type ProductCodeListItem struct {
	ProductCodeId   *string `wire:"productCodeId"`
	ProductCodeType *string `wire:"productCodeType"`
}

// RegionFailure is the structure of that name in the model.
type RegionFailure struct {
	Region                 *string `wire:"region"`
	Status                 *string `wire:"status"`
	ImageConfigurationStep *string `wire:"imageConfigurationStep"`
	ErrorMessage           *string `wire:"errorMessage"`
	TargetAccountId        *string `wire:"targetAccountId"`
}

// S3ExportConfiguration is the structure of that name in the model.
type S3ExportConfiguration struct {
	RoleName        *string `wire:"roleName"`
	DiskImageFormat *string `wire:"diskImageFormat"`
	S3Bucket        *string `wire:"s3Bucket"`
	S3Prefix        *string `wire:"s3Prefix"`
}

// S3Logs is the structure of that name in the model.
type S3Logs struct {
	S3BucketName *string `wire:"s3BucketName"`
	S3KeyPrefix  *string `wire:"s3KeyPrefix"`
}

// Schedule is the structure of that name in the model.
type Schedule struct {
	ScheduleExpression              *string            `wire:"scheduleExpression"`
	Timezone                        *string            `wire:"timezone"`
	PipelineExecutionStartCondition *string            `wire:"pipelineExecutionStartCondition"`
	AutoDisablePolicy               *AutoDisablePolicy `wire:"autoDisablePolicy"`
}

// SsmParameterConfiguration is the structure of that name in the model.
type SsmParameterConfiguration struct {
	AmiAccountId  *string `wire:"amiAccountId"`
	ParameterName *string `wire:"parameterName"`
	DataType      *string `wire:"dataType"`
}

// StartImagePipelineExecutionRequest is the structure of that name in the model.
type StartImagePipelineExecutionRequest struct {
	ImagePipelineArn *string           `wire:"imagePipelineArn"`
	ClientToken      *string           `wire:"clientToken"`
	Tags             map[string]string `wire:"tags"`
}

// StartImagePipelineExecutionResponse is the structure of that name in the model.
type StartImagePipelineExecutionResponse struct {
	RequestId            *string `wire:"requestId"`
	ClientToken          *string `wire:"clientToken"`
	ImageBuildVersionArn *string `wire:"imageBuildVersionArn"`
}

// SystemsManagerAgent is the structure of that name in the model.
type SystemsManagerAgent struct {
	UninstallAfterBuild *bool `wire:"uninstallAfterBuild"`
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string           `wire:"resourceArn,uri"`
	Tags        map[string]string `wire:"tags"`
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// TargetContainerRepository is the structure of that name in the model.
type TargetContainerRepository struct {
	Service        *string `wire:"service"`
	RepositoryName *string `wire:"repositoryName"`
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string  `wire:"resourceArn,uri"`
	TagKeys     []string `wire:"tagKeys,querystring"`
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// UpdateDistributionConfigurationRequest is the structure of that name in the model.
type UpdateDistributionConfigurationRequest struct {
	DistributionConfigurationArn *string         `wire:"distributionConfigurationArn"`
	Description                  *string         `wire:"description"`
	Distributions                []*Distribution `wire:"distributions"`
	ClientToken                  *string         `wire:"clientToken"`
}

// UpdateDistributionConfigurationResponse is the structure of that name in the model.
type UpdateDistributionConfigurationResponse struct {
	RequestId                    *string `wire:"requestId"`
	ClientToken                  *string `wire:"clientToken"`
	DistributionConfigurationArn *string `wire:"distributionConfigurationArn"`
}

// UpdateImagePipelineRequest is the structure of that name in the model.
type UpdateImagePipelineRequest struct {
	ImagePipelineArn               *string                     `wire:"imagePipelineArn"`
	Description                    *string                     `wire:"description"`
	ImageRecipeArn                 *string                     `wire:"imageRecipeArn"`
	InfrastructureConfigurationArn *string                     `wire:"infrastructureConfigurationArn"`
	DistributionConfigurationArn   *string                     `wire:"distributionConfigurationArn"`
	ImageTestsConfiguration        *ImageTestsConfiguration    `wire:"imageTestsConfiguration"`
	EnhancedImageMetadataEnabled   *bool                       `wire:"enhancedImageMetadataEnabled"`
	Schedule                       *Schedule                   `wire:"schedule"`
	Status                         *string                     `wire:"status"`
	ClientToken                    *string                     `wire:"clientToken"`
	ImageScanningConfiguration     *ImageScanningConfiguration `wire:"imageScanningConfiguration"`
	ExecutionRole                  *string                     `wire:"executionRole"`
	ImageTags                      map[string]string           `wire:"imageTags"`
}

// UpdateImagePipelineResponse is the structure of that name in the model.
type UpdateImagePipelineResponse struct {
	RequestId        *string `wire:"requestId"`
	ClientToken      *string `wire:"clientToken"`
	ImagePipelineArn *string `wire:"imagePipelineArn"`
}

// UpdateInfrastructureConfigurationRequest is the structure of that name in the model.
type UpdateInfrastructureConfigurationRequest struct {
	InfrastructureConfigurationArn *string                  `wire:"infrastructureConfigurationArn"`
	Description                    *string                  `wire:"description"`
	InstanceTypes                  []string                 `wire:"instanceTypes"`
	InstanceProfileName            *string                  `wire:"instanceProfileName"`
	SecurityGroupIds               []string                 `wire:"securityGroupIds"`
	SubnetId                       *string                  `wire:"subnetId"`
	KeyPair                        *string                  `wire:"keyPair"`
	TerminateInstanceOnFailure     *bool                    `wire:"terminateInstanceOnFailure"`
	SnsTopicArn                    *string                  `wire:"snsTopicArn"`
	ResourceTags                   map[string]string        `wire:"resourceTags"`
	InstanceMetadataOptions        *InstanceMetadataOptions `wire:"instanceMetadataOptions"`
	Placement                      *Placement               `wire:"placement"`
	ClientToken                    *string                  `wire:"clientToken"`
}

// UpdateInfrastructureConfigurationResponse is the structure of that name in the model.
type UpdateInfrastructureConfigurationResponse struct {
	RequestId                      *string `wire:"requestId"`
	ClientToken                    *string `wire:"clientToken"`
	InfrastructureConfigurationArn *string `wire:"infrastructureConfigurationArn"`
}

// WorkflowConfiguration is the structure of that name in the model.
type WorkflowConfiguration struct {
	WorkflowArn   *string              `wire:"workflowArn"`
	Parameters    []*WorkflowParameter `wire:"parameters"`
	ParallelGroup *string              `wire:"parallelGroup"`
	OnFailure     *string              `wire:"onFailure"`
}

// WorkflowExecutionMetadata is the structure of that name in the model.
type WorkflowExecutionMetadata struct {
	WorkflowBuildVersionArn *string `wire:"workflowBuildVersionArn"`
	WorkflowExecutionId     *string `wire:"workflowExecutionId"`
	Type                    *string `wire:"type"`
	Status                  *string `wire:"status"`
	Message                 *string `wire:"message"`
	TotalStepCount          *int64  `wire:"totalStepCount"`
	TotalStepsSucceeded     *int64  `wire:"totalStepsSucceeded"`
	TotalStepsFailed        *int64  `wire:"totalStepsFailed"`
	TotalStepsSkipped       *int64  `wire:"totalStepsSkipped"`
	StartTime               *string `wire:"startTime"`
	EndTime                 *string `wire:"endTime"`
	ParallelGroup           *string `wire:"parallelGroup"`
	Retried                 *bool   `wire:"retried"`
}

// WorkflowParameter is the structure of that name in the model.
type WorkflowParameter struct {
	Name  *string  `wire:"name"`
	Value []string `wire:"value"`
}

// WorkflowStepMetadata is the structure of that name in the model.
type WorkflowStepMetadata struct {
	StepExecutionId *string `wire:"stepExecutionId"`
	Name            *string `wire:"name"`
	Description     *string `wire:"description"`
	Action          *string `wire:"action"`
	Status          *string `wire:"status"`
	RollbackStatus  *string `wire:"rollbackStatus"`
	Message         *string `wire:"message"`
	Inputs          *string `wire:"inputs"`
	Outputs         *string `wire:"outputs"`
	StartTime       *string `wire:"startTime"`
	EndTime         *string `wire:"endTime"`
	AttemptNumber   *int64  `wire:"attemptNumber"`
	MaxAttempts     *int64  `wire:"maxAttempts"`
}

// Values of Platform.
const (
	PlatformWindows = "Windows"
)
