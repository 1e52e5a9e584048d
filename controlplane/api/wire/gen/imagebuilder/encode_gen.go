// Code generated from gen/models and gen/members/imagebuilder.txt; DO NOT EDIT.

package imagebuilder

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *AdditionalInstanceConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SystemsManagerAgent != nil {
			w.Name("systemsManagerAgent")
			v.SystemsManagerAgent.AppendDocument(w)
		}
		if v.UserDataOverride != nil {
			w.Name("userDataOverride")
			w.String(*v.UserDataOverride)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Ami) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Region != nil {
			w.Name("region")
			w.String(*v.Region)
		}
		if v.Image != nil {
			w.Name("image")
			w.String(*v.Image)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AmiDistributionConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.TargetAccountIds != nil {
			w.Name("targetAccountIds")
			w.List()
			for _, e := range v.TargetAccountIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.AmiTags != nil {
			w.Name("amiTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.AmiTags)) {
				e := v.AmiTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.KmsKeyId != nil {
			w.Name("kmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.LaunchPermission != nil {
			w.Name("launchPermission")
			v.LaunchPermission.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AutoDisablePolicy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailureCount != nil {
			w.Name("failureCount")
			w.Int(*v.FailureCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CancelImageCreationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.ImageBuildVersionArn != nil {
			w.Name("imageBuildVersionArn")
			w.String(*v.ImageBuildVersionArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Component) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.ChangeDescription != nil {
			w.Name("changeDescription")
			w.String(*v.ChangeDescription)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.SupportedOsVersions != nil {
			w.Name("supportedOsVersions")
			w.List()
			for _, e := range v.SupportedOsVersions {
				w.String(e)
			}
			w.EndList()
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Owner != nil {
			w.Name("owner")
			w.String(*v.Owner)
		}
		if v.Data != nil {
			w.Name("data")
			w.String(*v.Data)
		}
		if v.KmsKeyId != nil {
			w.Name("kmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.Encrypted != nil {
			w.Name("encrypted")
			w.Bool(*v.Encrypted)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Publisher != nil {
			w.Name("publisher")
			w.String(*v.Publisher)
		}
		if v.Obfuscate != nil {
			w.Name("obfuscate")
			w.Bool(*v.Obfuscate)
		}
		if v.ProductCodes != nil {
			w.Name("productCodes")
			w.List()
			for _, e := range v.ProductCodes {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComponentConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComponentArn != nil {
			w.Name("componentArn")
			w.String(*v.ComponentArn)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComponentFailureContext) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComponentArn != nil {
			w.Name("componentArn")
			w.String(*v.ComponentArn)
		}
		if v.PhaseName != nil {
			w.Name("phaseName")
			w.String(*v.PhaseName)
		}
		if v.StepName != nil {
			w.Name("stepName")
			w.String(*v.StepName)
		}
		if v.Action != nil {
			w.Name("action")
			w.String(*v.Action)
		}
		if v.ErrorMessage != nil {
			w.Name("errorMessage")
			w.String(*v.ErrorMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComponentParameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Value != nil {
			w.Name("value")
			w.List()
			for _, e := range v.Value {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComponentParameterDetail) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.DefaultValue != nil {
			w.Name("defaultValue")
			w.List()
			for _, e := range v.DefaultValue {
				w.String(e)
			}
			w.EndList()
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComponentState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.Reason != nil {
			w.Name("reason")
			w.String(*v.Reason)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComponentSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.SupportedOsVersions != nil {
			w.Name("supportedOsVersions")
			w.List()
			for _, e := range v.SupportedOsVersions {
				w.String(e)
			}
			w.EndList()
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Owner != nil {
			w.Name("owner")
			w.String(*v.Owner)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.ChangeDescription != nil {
			w.Name("changeDescription")
			w.String(*v.ChangeDescription)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Publisher != nil {
			w.Name("publisher")
			w.String(*v.Publisher)
		}
		if v.Obfuscate != nil {
			w.Name("obfuscate")
			w.Bool(*v.Obfuscate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComponentVersion) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.SupportedOsVersions != nil {
			w.Name("supportedOsVersions")
			w.List()
			for _, e := range v.SupportedOsVersions {
				w.String(e)
			}
			w.EndList()
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Owner != nil {
			w.Name("owner")
			w.String(*v.Owner)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.ProductCodes != nil {
			w.Name("productCodes")
			w.List()
			for _, e := range v.ProductCodes {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Container) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Region != nil {
			w.Name("region")
			w.String(*v.Region)
		}
		if v.ImageUris != nil {
			w.Name("imageUris")
			w.List()
			for _, e := range v.ImageUris {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ContainerDistributionConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.ContainerTags != nil {
			w.Name("containerTags")
			w.List()
			for _, e := range v.ContainerTags {
				w.String(e)
			}
			w.EndList()
		}
		if v.TargetRepository != nil {
			w.Name("targetRepository")
			v.TargetRepository.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ContainerRecipe) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.ContainerType != nil {
			w.Name("containerType")
			w.String(*v.ContainerType)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.Owner != nil {
			w.Name("owner")
			w.String(*v.Owner)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Components != nil {
			w.Name("components")
			w.List()
			for _, e := range v.Components {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.InstanceConfiguration != nil {
			w.Name("instanceConfiguration")
			v.InstanceConfiguration.AppendDocument(w)
		}
		if v.DockerfileTemplateData != nil {
			w.Name("dockerfileTemplateData")
			w.String(*v.DockerfileTemplateData)
		}
		if v.KmsKeyId != nil {
			w.Name("kmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.Encrypted != nil {
			w.Name("encrypted")
			w.Bool(*v.Encrypted)
		}
		if v.ParentImage != nil {
			w.Name("parentImage")
			w.String(*v.ParentImage)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.WorkingDirectory != nil {
			w.Name("workingDirectory")
			w.String(*v.WorkingDirectory)
		}
		if v.TargetRepository != nil {
			w.Name("targetRepository")
			v.TargetRepository.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateComponentResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.ComponentBuildVersionArn != nil {
			w.Name("componentBuildVersionArn")
			w.String(*v.ComponentBuildVersionArn)
		}
		if v.LatestVersionReferences != nil {
			w.Name("latestVersionReferences")
			v.LatestVersionReferences.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateDistributionConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.DistributionConfigurationArn != nil {
			w.Name("distributionConfigurationArn")
			w.String(*v.DistributionConfigurationArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateImagePipelineResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.ImagePipelineArn != nil {
			w.Name("imagePipelineArn")
			w.String(*v.ImagePipelineArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateImageRecipeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.ImageRecipeArn != nil {
			w.Name("imageRecipeArn")
			w.String(*v.ImageRecipeArn)
		}
		if v.LatestVersionReferences != nil {
			w.Name("latestVersionReferences")
			v.LatestVersionReferences.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateImageResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.ImageBuildVersionArn != nil {
			w.Name("imageBuildVersionArn")
			w.String(*v.ImageBuildVersionArn)
		}
		if v.LatestVersionReferences != nil {
			w.Name("latestVersionReferences")
			v.LatestVersionReferences.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateInfrastructureConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.InfrastructureConfigurationArn != nil {
			w.Name("infrastructureConfigurationArn")
			w.String(*v.InfrastructureConfigurationArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteComponentResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ComponentBuildVersionArn != nil {
			w.Name("componentBuildVersionArn")
			w.String(*v.ComponentBuildVersionArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteDistributionConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.DistributionConfigurationArn != nil {
			w.Name("distributionConfigurationArn")
			w.String(*v.DistributionConfigurationArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteImagePipelineResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImagePipelineArn != nil {
			w.Name("imagePipelineArn")
			w.String(*v.ImagePipelineArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteImageRecipeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImageRecipeArn != nil {
			w.Name("imageRecipeArn")
			w.String(*v.ImageRecipeArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteImageResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImageBuildVersionArn != nil {
			w.Name("imageBuildVersionArn")
			w.String(*v.ImageBuildVersionArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteInfrastructureConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.InfrastructureConfigurationArn != nil {
			w.Name("infrastructureConfigurationArn")
			w.String(*v.InfrastructureConfigurationArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Distribution) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Region != nil {
			w.Name("region")
			w.String(*v.Region)
		}
		if v.AmiDistributionConfiguration != nil {
			w.Name("amiDistributionConfiguration")
			v.AmiDistributionConfiguration.AppendDocument(w)
		}
		if v.ContainerDistributionConfiguration != nil {
			w.Name("containerDistributionConfiguration")
			v.ContainerDistributionConfiguration.AppendDocument(w)
		}
		if v.LicenseConfigurationArns != nil {
			w.Name("licenseConfigurationArns")
			w.List()
			for _, e := range v.LicenseConfigurationArns {
				w.String(e)
			}
			w.EndList()
		}
		if v.LaunchTemplateConfigurations != nil {
			w.Name("launchTemplateConfigurations")
			w.List()
			for _, e := range v.LaunchTemplateConfigurations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.S3ExportConfiguration != nil {
			w.Name("s3ExportConfiguration")
			v.S3ExportConfiguration.AppendDocument(w)
		}
		if v.FastLaunchConfigurations != nil {
			w.Name("fastLaunchConfigurations")
			w.List()
			for _, e := range v.FastLaunchConfigurations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.SsmParameterConfigurations != nil {
			w.Name("ssmParameterConfigurations")
			w.List()
			for _, e := range v.SsmParameterConfigurations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DistributionConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Distributions != nil {
			w.Name("distributions")
			w.List()
			for _, e := range v.Distributions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.TimeoutMinutes != nil {
			w.Name("timeoutMinutes")
			w.Int(*v.TimeoutMinutes)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.DateUpdated != nil {
			w.Name("dateUpdated")
			w.String(*v.DateUpdated)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DistributionConfigurationSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.DateUpdated != nil {
			w.Name("dateUpdated")
			w.String(*v.DateUpdated)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Regions != nil {
			w.Name("regions")
			w.List()
			for _, e := range v.Regions {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DistributionFailureContext) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ErrorMessage != nil {
			w.Name("errorMessage")
			w.String(*v.ErrorMessage)
		}
		if v.RegionFailures != nil {
			w.Name("regionFailures")
			w.List()
			for _, e := range v.RegionFailures {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EbsInstanceBlockDeviceSpecification) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Encrypted != nil {
			w.Name("encrypted")
			w.Bool(*v.Encrypted)
		}
		if v.DeleteOnTermination != nil {
			w.Name("deleteOnTermination")
			w.Bool(*v.DeleteOnTermination)
		}
		if v.Iops != nil {
			w.Name("iops")
			w.Int(*v.Iops)
		}
		if v.KmsKeyId != nil {
			w.Name("kmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.SnapshotId != nil {
			w.Name("snapshotId")
			w.String(*v.SnapshotId)
		}
		if v.VolumeSize != nil {
			w.Name("volumeSize")
			w.Int(*v.VolumeSize)
		}
		if v.VolumeType != nil {
			w.Name("volumeType")
			w.String(*v.VolumeType)
		}
		if v.Throughput != nil {
			w.Name("throughput")
			w.Int(*v.Throughput)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EcrConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RepositoryName != nil {
			w.Name("repositoryName")
			w.String(*v.RepositoryName)
		}
		if v.ContainerTags != nil {
			w.Name("containerTags")
			w.List()
			for _, e := range v.ContainerTags {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FastLaunchConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Enabled != nil {
			w.Name("enabled")
			w.Bool(*v.Enabled)
		}
		if v.SnapshotConfiguration != nil {
			w.Name("snapshotConfiguration")
			v.SnapshotConfiguration.AppendDocument(w)
		}
		if v.MaxParallelLaunches != nil {
			w.Name("maxParallelLaunches")
			w.Int(*v.MaxParallelLaunches)
		}
		if v.LaunchTemplate != nil {
			w.Name("launchTemplate")
			v.LaunchTemplate.AppendDocument(w)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FastLaunchLaunchTemplateSpecification) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LaunchTemplateId != nil {
			w.Name("launchTemplateId")
			w.String(*v.LaunchTemplateId)
		}
		if v.LaunchTemplateName != nil {
			w.Name("launchTemplateName")
			w.String(*v.LaunchTemplateName)
		}
		if v.LaunchTemplateVersion != nil {
			w.Name("launchTemplateVersion")
			w.String(*v.LaunchTemplateVersion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FastLaunchSnapshotConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetResourceCount != nil {
			w.Name("targetResourceCount")
			w.Int(*v.TargetResourceCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetComponentResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.Component != nil {
			w.Name("component")
			v.Component.AppendDocument(w)
		}
		if v.LatestVersionReferences != nil {
			w.Name("latestVersionReferences")
			v.LatestVersionReferences.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetDistributionConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.DistributionConfiguration != nil {
			w.Name("distributionConfiguration")
			v.DistributionConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetImagePipelineResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImagePipeline != nil {
			w.Name("imagePipeline")
			v.ImagePipeline.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetImageRecipeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImageRecipe != nil {
			w.Name("imageRecipe")
			v.ImageRecipe.AppendDocument(w)
		}
		if v.LatestVersionReferences != nil {
			w.Name("latestVersionReferences")
			v.LatestVersionReferences.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetImageResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.Image != nil {
			w.Name("image")
			v.Image.AppendDocument(w)
		}
		if v.LatestVersionReferences != nil {
			w.Name("latestVersionReferences")
			v.LatestVersionReferences.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetInfrastructureConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.InfrastructureConfiguration != nil {
			w.Name("infrastructureConfiguration")
			v.InfrastructureConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Image) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.EnhancedImageMetadataEnabled != nil {
			w.Name("enhancedImageMetadataEnabled")
			w.Bool(*v.EnhancedImageMetadataEnabled)
		}
		if v.OsVersion != nil {
			w.Name("osVersion")
			w.String(*v.OsVersion)
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.ImageRecipe != nil {
			w.Name("imageRecipe")
			v.ImageRecipe.AppendDocument(w)
		}
		if v.ContainerRecipe != nil {
			w.Name("containerRecipe")
			v.ContainerRecipe.AppendDocument(w)
		}
		if v.SourcePipelineName != nil {
			w.Name("sourcePipelineName")
			w.String(*v.SourcePipelineName)
		}
		if v.SourcePipelineArn != nil {
			w.Name("sourcePipelineArn")
			w.String(*v.SourcePipelineArn)
		}
		if v.InfrastructureConfiguration != nil {
			w.Name("infrastructureConfiguration")
			v.InfrastructureConfiguration.AppendDocument(w)
		}
		if v.DistributionConfiguration != nil {
			w.Name("distributionConfiguration")
			v.DistributionConfiguration.AppendDocument(w)
		}
		if v.ImageTestsConfiguration != nil {
			w.Name("imageTestsConfiguration")
			v.ImageTestsConfiguration.AppendDocument(w)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.OutputResources != nil {
			w.Name("outputResources")
			v.OutputResources.AppendDocument(w)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.BuildType != nil {
			w.Name("buildType")
			w.String(*v.BuildType)
		}
		if v.ImageSource != nil {
			w.Name("imageSource")
			w.String(*v.ImageSource)
		}
		if v.ScanState != nil {
			w.Name("scanState")
			v.ScanState.AppendDocument(w)
		}
		if v.ImageScanningConfiguration != nil {
			w.Name("imageScanningConfiguration")
			v.ImageScanningConfiguration.AppendDocument(w)
		}
		if v.DeprecationTime != nil {
			w.Name("deprecationTime")
			w.Time(*v.DeprecationTime)
		}
		if v.LifecycleExecutionId != nil {
			w.Name("lifecycleExecutionId")
			w.String(*v.LifecycleExecutionId)
		}
		if v.ExecutionRole != nil {
			w.Name("executionRole")
			w.String(*v.ExecutionRole)
		}
		if v.Workflows != nil {
			w.Name("workflows")
			w.List()
			for _, e := range v.Workflows {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.LoggingConfiguration != nil {
			w.Name("loggingConfiguration")
			v.LoggingConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageFailureContext) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ImageStatus != nil {
			w.Name("imageStatus")
			w.String(*v.ImageStatus)
		}
		if v.WorkflowExecutionId != nil {
			w.Name("workflowExecutionId")
			w.String(*v.WorkflowExecutionId)
		}
		if v.WorkflowArn != nil {
			w.Name("workflowArn")
			w.String(*v.WorkflowArn)
		}
		if v.StepExecutionId != nil {
			w.Name("stepExecutionId")
			w.String(*v.StepExecutionId)
		}
		if v.FailedStep != nil {
			w.Name("failedStep")
			w.String(*v.FailedStep)
		}
		if v.ComponentFailure != nil {
			w.Name("componentFailure")
			v.ComponentFailure.AppendDocument(w)
		}
		if v.DistributionFailure != nil {
			w.Name("distributionFailure")
			v.DistributionFailure.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageLoggingConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LogGroupName != nil {
			w.Name("logGroupName")
			w.String(*v.LogGroupName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImagePipeline) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.EnhancedImageMetadataEnabled != nil {
			w.Name("enhancedImageMetadataEnabled")
			w.Bool(*v.EnhancedImageMetadataEnabled)
		}
		if v.ImageRecipeArn != nil {
			w.Name("imageRecipeArn")
			w.String(*v.ImageRecipeArn)
		}
		if v.ContainerRecipeArn != nil {
			w.Name("containerRecipeArn")
			w.String(*v.ContainerRecipeArn)
		}
		if v.InfrastructureConfigurationArn != nil {
			w.Name("infrastructureConfigurationArn")
			w.String(*v.InfrastructureConfigurationArn)
		}
		if v.DistributionConfigurationArn != nil {
			w.Name("distributionConfigurationArn")
			w.String(*v.DistributionConfigurationArn)
		}
		if v.ImageTestsConfiguration != nil {
			w.Name("imageTestsConfiguration")
			v.ImageTestsConfiguration.AppendDocument(w)
		}
		if v.Schedule != nil {
			w.Name("schedule")
			v.Schedule.AppendDocument(w)
		}
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.DateUpdated != nil {
			w.Name("dateUpdated")
			w.String(*v.DateUpdated)
		}
		if v.DateLastRun != nil {
			w.Name("dateLastRun")
			w.String(*v.DateLastRun)
		}
		if v.LastRunStatus != nil {
			w.Name("lastRunStatus")
			w.String(*v.LastRunStatus)
		}
		if v.DateNextRun != nil {
			w.Name("dateNextRun")
			w.String(*v.DateNextRun)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.ImageScanningConfiguration != nil {
			w.Name("imageScanningConfiguration")
			v.ImageScanningConfiguration.AppendDocument(w)
		}
		if v.ImageTags != nil {
			w.Name("imageTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ImageTags)) {
				e := v.ImageTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.ExecutionRole != nil {
			w.Name("executionRole")
			w.String(*v.ExecutionRole)
		}
		if v.Workflows != nil {
			w.Name("workflows")
			w.List()
			for _, e := range v.Workflows {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.LoggingConfiguration != nil {
			w.Name("loggingConfiguration")
			v.LoggingConfiguration.AppendDocument(w)
		}
		if v.ConsecutiveFailures != nil {
			w.Name("consecutiveFailures")
			w.Int(*v.ConsecutiveFailures)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageRecipe) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.Owner != nil {
			w.Name("owner")
			w.String(*v.Owner)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Components != nil {
			w.Name("components")
			w.List()
			for _, e := range v.Components {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ParentImage != nil {
			w.Name("parentImage")
			w.String(*v.ParentImage)
		}
		if v.BlockDeviceMappings != nil {
			w.Name("blockDeviceMappings")
			w.List()
			for _, e := range v.BlockDeviceMappings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.WorkingDirectory != nil {
			w.Name("workingDirectory")
			w.String(*v.WorkingDirectory)
		}
		if v.AdditionalInstanceConfiguration != nil {
			w.Name("additionalInstanceConfiguration")
			v.AdditionalInstanceConfiguration.AppendDocument(w)
		}
		if v.AmiTags != nil {
			w.Name("amiTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.AmiTags)) {
				e := v.AmiTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.AmiWatermarks != nil {
			w.Name("amiWatermarks")
			w.List()
			for _, e := range v.AmiWatermarks {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageRecipeSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.Owner != nil {
			w.Name("owner")
			w.String(*v.Owner)
		}
		if v.ParentImage != nil {
			w.Name("parentImage")
			w.String(*v.ParentImage)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageScanState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.Reason != nil {
			w.Name("reason")
			w.String(*v.Reason)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageScanningConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ImageScanningEnabled != nil {
			w.Name("imageScanningEnabled")
			w.Bool(*v.ImageScanningEnabled)
		}
		if v.EcrConfiguration != nil {
			w.Name("ecrConfiguration")
			v.EcrConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.Reason != nil {
			w.Name("reason")
			w.String(*v.Reason)
		}
		if v.FailureContext != nil {
			w.Name("failureContext")
			v.FailureContext.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.OsVersion != nil {
			w.Name("osVersion")
			w.String(*v.OsVersion)
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.Owner != nil {
			w.Name("owner")
			w.String(*v.Owner)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.OutputResources != nil {
			w.Name("outputResources")
			v.OutputResources.AppendDocument(w)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.BuildType != nil {
			w.Name("buildType")
			w.String(*v.BuildType)
		}
		if v.ImageSource != nil {
			w.Name("imageSource")
			w.String(*v.ImageSource)
		}
		if v.DeprecationTime != nil {
			w.Name("deprecationTime")
			w.Time(*v.DeprecationTime)
		}
		if v.LifecycleExecutionId != nil {
			w.Name("lifecycleExecutionId")
			w.String(*v.LifecycleExecutionId)
		}
		if v.LoggingConfiguration != nil {
			w.Name("loggingConfiguration")
			v.LoggingConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageTestsConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ImageTestsEnabled != nil {
			w.Name("imageTestsEnabled")
			w.Bool(*v.ImageTestsEnabled)
		}
		if v.TimeoutMinutes != nil {
			w.Name("timeoutMinutes")
			w.Int(*v.TimeoutMinutes)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageVersion) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.OsVersion != nil {
			w.Name("osVersion")
			w.String(*v.OsVersion)
		}
		if v.Owner != nil {
			w.Name("owner")
			w.String(*v.Owner)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.BuildType != nil {
			w.Name("buildType")
			w.String(*v.BuildType)
		}
		if v.ImageSource != nil {
			w.Name("imageSource")
			w.String(*v.ImageSource)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InfrastructureConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.InstanceTypes != nil {
			w.Name("instanceTypes")
			w.List()
			for _, e := range v.InstanceTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.InstanceProfileName != nil {
			w.Name("instanceProfileName")
			w.String(*v.InstanceProfileName)
		}
		if v.SecurityGroupIds != nil {
			w.Name("securityGroupIds")
			w.List()
			for _, e := range v.SecurityGroupIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.SubnetId != nil {
			w.Name("subnetId")
			w.String(*v.SubnetId)
		}
		if v.Logging != nil {
			w.Name("logging")
			v.Logging.AppendDocument(w)
		}
		if v.KeyPair != nil {
			w.Name("keyPair")
			w.String(*v.KeyPair)
		}
		if v.TerminateInstanceOnFailure != nil {
			w.Name("terminateInstanceOnFailure")
			w.Bool(*v.TerminateInstanceOnFailure)
		}
		if v.SnsTopicArn != nil {
			w.Name("snsTopicArn")
			w.String(*v.SnsTopicArn)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.DateUpdated != nil {
			w.Name("dateUpdated")
			w.String(*v.DateUpdated)
		}
		if v.ResourceTags != nil {
			w.Name("resourceTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ResourceTags)) {
				e := v.ResourceTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.InstanceMetadataOptions != nil {
			w.Name("instanceMetadataOptions")
			v.InstanceMetadataOptions.AppendDocument(w)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Placement != nil {
			w.Name("placement")
			v.Placement.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InfrastructureConfigurationSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.DateCreated != nil {
			w.Name("dateCreated")
			w.String(*v.DateCreated)
		}
		if v.DateUpdated != nil {
			w.Name("dateUpdated")
			w.String(*v.DateUpdated)
		}
		if v.ResourceTags != nil {
			w.Name("resourceTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ResourceTags)) {
				e := v.ResourceTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.InstanceTypes != nil {
			w.Name("instanceTypes")
			w.List()
			for _, e := range v.InstanceTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.InstanceProfileName != nil {
			w.Name("instanceProfileName")
			w.String(*v.InstanceProfileName)
		}
		if v.Placement != nil {
			w.Name("placement")
			v.Placement.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InstanceBlockDeviceMapping) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DeviceName != nil {
			w.Name("deviceName")
			w.String(*v.DeviceName)
		}
		if v.Ebs != nil {
			w.Name("ebs")
			v.Ebs.AppendDocument(w)
		}
		if v.VirtualName != nil {
			w.Name("virtualName")
			w.String(*v.VirtualName)
		}
		if v.NoDevice != nil {
			w.Name("noDevice")
			w.String(*v.NoDevice)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InstanceConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Image != nil {
			w.Name("image")
			w.String(*v.Image)
		}
		if v.BlockDeviceMappings != nil {
			w.Name("blockDeviceMappings")
			w.List()
			for _, e := range v.BlockDeviceMappings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InstanceMetadataOptions) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.HttpTokens != nil {
			w.Name("httpTokens")
			w.String(*v.HttpTokens)
		}
		if v.HttpPutResponseHopLimit != nil {
			w.Name("httpPutResponseHopLimit")
			w.Int(*v.HttpPutResponseHopLimit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LatestVersionReferences) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LatestVersionArn != nil {
			w.Name("latestVersionArn")
			w.String(*v.LatestVersionArn)
		}
		if v.LatestMajorVersionArn != nil {
			w.Name("latestMajorVersionArn")
			w.String(*v.LatestMajorVersionArn)
		}
		if v.LatestMinorVersionArn != nil {
			w.Name("latestMinorVersionArn")
			w.String(*v.LatestMinorVersionArn)
		}
		if v.LatestPatchVersionArn != nil {
			w.Name("latestPatchVersionArn")
			w.String(*v.LatestPatchVersionArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LaunchPermissionConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.UserIds != nil {
			w.Name("userIds")
			w.List()
			for _, e := range v.UserIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.UserGroups != nil {
			w.Name("userGroups")
			w.List()
			for _, e := range v.UserGroups {
				w.String(e)
			}
			w.EndList()
		}
		if v.OrganizationArns != nil {
			w.Name("organizationArns")
			w.List()
			for _, e := range v.OrganizationArns {
				w.String(e)
			}
			w.EndList()
		}
		if v.OrganizationalUnitArns != nil {
			w.Name("organizationalUnitArns")
			w.List()
			for _, e := range v.OrganizationalUnitArns {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LaunchTemplateConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LaunchTemplateId != nil {
			w.Name("launchTemplateId")
			w.String(*v.LaunchTemplateId)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SetDefaultVersion != nil {
			w.Name("setDefaultVersion")
			w.Bool(*v.SetDefaultVersion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListComponentBuildVersionsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ComponentSummaryList != nil {
			w.Name("componentSummaryList")
			w.List()
			for _, e := range v.ComponentSummaryList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListComponentsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ComponentVersionList != nil {
			w.Name("componentVersionList")
			w.List()
			for _, e := range v.ComponentVersionList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListDistributionConfigurationsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.DistributionConfigurationSummaryList != nil {
			w.Name("distributionConfigurationSummaryList")
			w.List()
			for _, e := range v.DistributionConfigurationSummaryList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListImageBuildVersionsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImageSummaryList != nil {
			w.Name("imageSummaryList")
			w.List()
			for _, e := range v.ImageSummaryList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListImagePipelineImagesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImageSummaryList != nil {
			w.Name("imageSummaryList")
			w.List()
			for _, e := range v.ImageSummaryList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListImagePipelinesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImagePipelineList != nil {
			w.Name("imagePipelineList")
			w.List()
			for _, e := range v.ImagePipelineList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListImageRecipesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImageRecipeSummaryList != nil {
			w.Name("imageRecipeSummaryList")
			w.List()
			for _, e := range v.ImageRecipeSummaryList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListImagesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ImageVersionList != nil {
			w.Name("imageVersionList")
			w.List()
			for _, e := range v.ImageVersionList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListInfrastructureConfigurationsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.InfrastructureConfigurationSummaryList != nil {
			w.Name("infrastructureConfigurationSummaryList")
			w.List()
			for _, e := range v.InfrastructureConfigurationSummaryList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListWorkflowExecutionsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.WorkflowExecutions != nil {
			w.Name("workflowExecutions")
			w.List()
			for _, e := range v.WorkflowExecutions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ImageBuildVersionArn != nil {
			w.Name("imageBuildVersionArn")
			w.String(*v.ImageBuildVersionArn)
		}
		if v.Message != nil {
			w.Name("message")
			w.String(*v.Message)
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListWorkflowStepExecutionsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.Steps != nil {
			w.Name("steps")
			w.List()
			for _, e := range v.Steps {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.WorkflowBuildVersionArn != nil {
			w.Name("workflowBuildVersionArn")
			w.String(*v.WorkflowBuildVersionArn)
		}
		if v.WorkflowExecutionId != nil {
			w.Name("workflowExecutionId")
			w.String(*v.WorkflowExecutionId)
		}
		if v.ImageBuildVersionArn != nil {
			w.Name("imageBuildVersionArn")
			w.String(*v.ImageBuildVersionArn)
		}
		if v.Message != nil {
			w.Name("message")
			w.String(*v.Message)
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Logging) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.S3Logs != nil {
			w.Name("s3Logs")
			v.S3Logs.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *OutputResources) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Amis != nil {
			w.Name("amis")
			w.List()
			for _, e := range v.Amis {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Containers != nil {
			w.Name("containers")
			w.List()
			for _, e := range v.Containers {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PipelineLoggingConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ImageLogGroupName != nil {
			w.Name("imageLogGroupName")
			w.String(*v.ImageLogGroupName)
		}
		if v.PipelineLogGroupName != nil {
			w.Name("pipelineLogGroupName")
			w.String(*v.PipelineLogGroupName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Placement) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AvailabilityZone != nil {
			w.Name("availabilityZone")
			w.String(*v.AvailabilityZone)
		}
		if v.Tenancy != nil {
			w.Name("tenancy")
			w.String(*v.Tenancy)
		}
		if v.HostId != nil {
			w.Name("hostId")
			w.String(*v.HostId)
		}
		if v.HostResourceGroupArn != nil {
			w.Name("hostResourceGroupArn")
			w.String(*v.HostResourceGroupArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ProductCodeListItem) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ProductCodeId != nil {
			w.Name("productCodeId")
			w.String(*v.ProductCodeId)
		}
		if v.ProductCodeType != nil {
			w.Name("productCodeType")
			w.String(*v.ProductCodeType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RegionFailure) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Region != nil {
			w.Name("region")
			w.String(*v.Region)
		}
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.ImageConfigurationStep != nil {
			w.Name("imageConfigurationStep")
			w.String(*v.ImageConfigurationStep)
		}
		if v.ErrorMessage != nil {
			w.Name("errorMessage")
			w.String(*v.ErrorMessage)
		}
		if v.TargetAccountId != nil {
			w.Name("targetAccountId")
			w.String(*v.TargetAccountId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *S3ExportConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RoleName != nil {
			w.Name("roleName")
			w.String(*v.RoleName)
		}
		if v.DiskImageFormat != nil {
			w.Name("diskImageFormat")
			w.String(*v.DiskImageFormat)
		}
		if v.S3Bucket != nil {
			w.Name("s3Bucket")
			w.String(*v.S3Bucket)
		}
		if v.S3Prefix != nil {
			w.Name("s3Prefix")
			w.String(*v.S3Prefix)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *S3Logs) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.S3BucketName != nil {
			w.Name("s3BucketName")
			w.String(*v.S3BucketName)
		}
		if v.S3KeyPrefix != nil {
			w.Name("s3KeyPrefix")
			w.String(*v.S3KeyPrefix)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Schedule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ScheduleExpression != nil {
			w.Name("scheduleExpression")
			w.String(*v.ScheduleExpression)
		}
		if v.Timezone != nil {
			w.Name("timezone")
			w.String(*v.Timezone)
		}
		if v.PipelineExecutionStartCondition != nil {
			w.Name("pipelineExecutionStartCondition")
			w.String(*v.PipelineExecutionStartCondition)
		}
		if v.AutoDisablePolicy != nil {
			w.Name("autoDisablePolicy")
			v.AutoDisablePolicy.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SsmParameterConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AmiAccountId != nil {
			w.Name("amiAccountId")
			w.String(*v.AmiAccountId)
		}
		if v.ParameterName != nil {
			w.Name("parameterName")
			w.String(*v.ParameterName)
		}
		if v.DataType != nil {
			w.Name("dataType")
			w.String(*v.DataType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartImagePipelineExecutionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.ImageBuildVersionArn != nil {
			w.Name("imageBuildVersionArn")
			w.String(*v.ImageBuildVersionArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SystemsManagerAgent) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.UninstallAfterBuild != nil {
			w.Name("uninstallAfterBuild")
			w.Bool(*v.UninstallAfterBuild)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TargetContainerRepository) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Service != nil {
			w.Name("service")
			w.String(*v.Service)
		}
		if v.RepositoryName != nil {
			w.Name("repositoryName")
			w.String(*v.RepositoryName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateDistributionConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.DistributionConfigurationArn != nil {
			w.Name("distributionConfigurationArn")
			w.String(*v.DistributionConfigurationArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateImagePipelineResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.ImagePipelineArn != nil {
			w.Name("imagePipelineArn")
			w.String(*v.ImagePipelineArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateInfrastructureConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("requestId")
			w.String(*v.RequestId)
		}
		if v.ClientToken != nil {
			w.Name("clientToken")
			w.String(*v.ClientToken)
		}
		if v.InfrastructureConfigurationArn != nil {
			w.Name("infrastructureConfigurationArn")
			w.String(*v.InfrastructureConfigurationArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *WorkflowConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WorkflowArn != nil {
			w.Name("workflowArn")
			w.String(*v.WorkflowArn)
		}
		if v.Parameters != nil {
			w.Name("parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ParallelGroup != nil {
			w.Name("parallelGroup")
			w.String(*v.ParallelGroup)
		}
		if v.OnFailure != nil {
			w.Name("onFailure")
			w.String(*v.OnFailure)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *WorkflowExecutionMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WorkflowBuildVersionArn != nil {
			w.Name("workflowBuildVersionArn")
			w.String(*v.WorkflowBuildVersionArn)
		}
		if v.WorkflowExecutionId != nil {
			w.Name("workflowExecutionId")
			w.String(*v.WorkflowExecutionId)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.Message != nil {
			w.Name("message")
			w.String(*v.Message)
		}
		if v.TotalStepCount != nil {
			w.Name("totalStepCount")
			w.Int(*v.TotalStepCount)
		}
		if v.TotalStepsSucceeded != nil {
			w.Name("totalStepsSucceeded")
			w.Int(*v.TotalStepsSucceeded)
		}
		if v.TotalStepsFailed != nil {
			w.Name("totalStepsFailed")
			w.Int(*v.TotalStepsFailed)
		}
		if v.TotalStepsSkipped != nil {
			w.Name("totalStepsSkipped")
			w.Int(*v.TotalStepsSkipped)
		}
		if v.StartTime != nil {
			w.Name("startTime")
			w.String(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("endTime")
			w.String(*v.EndTime)
		}
		if v.ParallelGroup != nil {
			w.Name("parallelGroup")
			w.String(*v.ParallelGroup)
		}
		if v.Retried != nil {
			w.Name("retried")
			w.Bool(*v.Retried)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *WorkflowParameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Value != nil {
			w.Name("value")
			w.List()
			for _, e := range v.Value {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *WorkflowStepMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StepExecutionId != nil {
			w.Name("stepExecutionId")
			w.String(*v.StepExecutionId)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Action != nil {
			w.Name("action")
			w.String(*v.Action)
		}
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.RollbackStatus != nil {
			w.Name("rollbackStatus")
			w.String(*v.RollbackStatus)
		}
		if v.Message != nil {
			w.Name("message")
			w.String(*v.Message)
		}
		if v.Inputs != nil {
			w.Name("inputs")
			w.String(*v.Inputs)
		}
		if v.Outputs != nil {
			w.Name("outputs")
			w.String(*v.Outputs)
		}
		if v.StartTime != nil {
			w.Name("startTime")
			w.String(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("endTime")
			w.String(*v.EndTime)
		}
		if v.AttemptNumber != nil {
			w.Name("attemptNumber")
			w.Int(*v.AttemptNumber)
		}
		if v.MaxAttempts != nil {
			w.Name("maxAttempts")
			w.Int(*v.MaxAttempts)
		}
	}
	w.EndMap()
}
