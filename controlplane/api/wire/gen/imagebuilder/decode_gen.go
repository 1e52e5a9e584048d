// Code generated from gen/models and gen/members/imagebuilder.txt; DO NOT EDIT.

package imagebuilder

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AdditionalInstanceConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "systemsManagerAgent":
			if e := new(SystemsManagerAgent); d.Given(e, k) {
				v.SystemsManagerAgent = e
			}
		case "userDataOverride":
			v.UserDataOverride = d.Text(k)
			d.Length(k, v.UserDataOverride, 1, 21847)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AmiDistributionConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 127)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "targetAccountIds":
			v.TargetAccountIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TargetAccountIds = append(v.TargetAccountIds, *e)
				}
			}
			d.Count(k, len(v.TargetAccountIds), 1, 1536)
		case "amiTags":
			v.AmiTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.AmiTags[name] = *e
				}
			}
			d.Count(k, len(v.AmiTags), 1, 50)
		case "kmsKeyId":
			d.Refuse(k)
		case "launchPermission":
			if e := new(LaunchPermissionConfiguration); d.Given(e, k) {
				v.LaunchPermission = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AutoDisablePolicy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "failureCount":
			v.FailureCount = d.Int(k, 32)
			d.InRange(k, v.FailureCount, 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FailureCount != nil, n, "failureCount")
}

// DecodeQuery implements query.Decodable.
func (v *CancelImageCreationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageBuildVersionArn":
			v.ImageBuildVersionArn = d.Text(k)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageBuildVersionArn != nil, n, "imageBuildVersionArn")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *ComponentConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "componentArn":
			v.ComponentArn = d.Text(k)
		case "parameters":
			v.Parameters = []*ComponentParameter{}
			for k := range d.Items(k, "") {
				e := new(ComponentParameter)
				e.DecodeQuery(d, k)
				v.Parameters = append(v.Parameters, e)
			}
			d.Count(k, len(v.Parameters), 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ComponentArn != nil, n, "componentArn")
}

// DecodeQuery implements query.Decodable.
func (v *ComponentParameter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 256)
		case "value":
			v.Value = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Value = append(v.Value, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "name")
	d.Require(v.Value != nil, n, "value")
}

// DecodeQuery implements query.Decodable.
func (v *CreateComponentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
		case "semanticVersion":
			v.SemanticVersion = d.Text(k)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "changeDescription":
			v.ChangeDescription = d.Text(k)
			d.Length(k, v.ChangeDescription, 1, 1024)
		case "platform":
			v.Platform = d.Enum(k, valuesPlatform, "Windows", "macOS")
		case "supportedOsVersions":
			v.SupportedOsVersions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SupportedOsVersions = append(v.SupportedOsVersions, *e)
				}
			}
			d.Count(k, len(v.SupportedOsVersions), 1, 25)
		case "data":
			v.Data = d.Text(k)
			d.Length(k, v.Data, 1, 16000)
		case "uri":
			d.Refuse(k)
		case "kmsKeyId":
			d.Refuse(k)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "dryRun":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "name")
	d.Require(v.SemanticVersion != nil, n, "semanticVersion")
	d.Require(v.Platform != nil, n, "platform")
	d.Require(v.Data != nil, n, "data")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *CreateDistributionConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "distributions":
			v.Distributions = []*Distribution{}
			for k := range d.Items(k, "") {
				e := new(Distribution)
				e.DecodeQuery(d, k)
				v.Distributions = append(v.Distributions, e)
			}
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "dryRun":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "name")
	d.Require(v.Distributions != nil, n, "distributions")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *CreateImagePipelineRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "imageRecipeArn":
			v.ImageRecipeArn = d.Text(k)
		case "containerRecipeArn":
			d.Refuse(k)
		case "infrastructureConfigurationArn":
			v.InfrastructureConfigurationArn = d.Text(k)
		case "distributionConfigurationArn":
			v.DistributionConfigurationArn = d.Text(k)
		case "imageTestsConfiguration":
			if e := new(ImageTestsConfiguration); d.Given(e, k) {
				v.ImageTestsConfiguration = e
			}
		case "enhancedImageMetadataEnabled":
			v.EnhancedImageMetadataEnabled = d.Bool(k)
		case "schedule":
			if e := new(Schedule); d.Given(e, k) {
				v.Schedule = e
			}
		case "status":
			v.Status = d.Enum(k, valuesPipelineStatus)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		case "imageTags":
			v.ImageTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.ImageTags[name] = *e
				}
			}
			d.Count(k, len(v.ImageTags), 1, 50)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "imageScanningConfiguration":
			if e := new(ImageScanningConfiguration); d.Given(e, k) {
				v.ImageScanningConfiguration = e
			}
		case "workflows":
			d.Refuse(k, "false", "0")
		case "executionRole":
			v.ExecutionRole = d.Text(k)
			d.Length(k, v.ExecutionRole, 1, 2048)
		case "loggingConfiguration":
			d.Refuse(k, "false", "0")
		case "dryRun":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "name")
	d.Require(v.ImageRecipeArn != nil, n, "imageRecipeArn")
	d.Require(v.InfrastructureConfigurationArn != nil, n, "infrastructureConfigurationArn")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *CreateImageRecipeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "semanticVersion":
			v.SemanticVersion = d.Text(k)
		case "components":
			v.Components = []*ComponentConfiguration{}
			for k := range d.Items(k, "") {
				e := new(ComponentConfiguration)
				e.DecodeQuery(d, k)
				v.Components = append(v.Components, e)
			}
			d.Count(k, len(v.Components), 1, 2147483647)
		case "parentImage":
			v.ParentImage = d.Text(k)
			d.Length(k, v.ParentImage, 1, 1024)
		case "blockDeviceMappings":
			v.BlockDeviceMappings = []*InstanceBlockDeviceMapping{}
			for k := range d.Items(k, "") {
				e := new(InstanceBlockDeviceMapping)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		case "workingDirectory":
			v.WorkingDirectory = d.Text(k)
			d.Length(k, v.WorkingDirectory, 1, 1024)
		case "additionalInstanceConfiguration":
			if e := new(AdditionalInstanceConfiguration); d.Given(e, k) {
				v.AdditionalInstanceConfiguration = e
			}
		case "amiTags":
			v.AmiTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.AmiTags[name] = *e
				}
			}
			d.Count(k, len(v.AmiTags), 1, 50)
		case "amiWatermarks":
			d.Refuse(k)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "dryRun":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "name")
	d.Require(v.SemanticVersion != nil, n, "semanticVersion")
	d.Require(v.ParentImage != nil, n, "parentImage")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *CreateImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageRecipeArn":
			v.ImageRecipeArn = d.Text(k)
		case "containerRecipeArn":
			d.Refuse(k)
		case "distributionConfigurationArn":
			v.DistributionConfigurationArn = d.Text(k)
		case "infrastructureConfigurationArn":
			v.InfrastructureConfigurationArn = d.Text(k)
		case "imageTestsConfiguration":
			if e := new(ImageTestsConfiguration); d.Given(e, k) {
				v.ImageTestsConfiguration = e
			}
		case "enhancedImageMetadataEnabled":
			v.EnhancedImageMetadataEnabled = d.Bool(k)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "imageScanningConfiguration":
			if e := new(ImageScanningConfiguration); d.Given(e, k) {
				v.ImageScanningConfiguration = e
			}
		case "workflows":
			d.Refuse(k, "false", "0")
		case "executionRole":
			v.ExecutionRole = d.Text(k)
			d.Length(k, v.ExecutionRole, 1, 2048)
		case "loggingConfiguration":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageRecipeArn != nil, n, "imageRecipeArn")
	d.Require(v.InfrastructureConfigurationArn != nil, n, "infrastructureConfigurationArn")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *CreateInfrastructureConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "instanceTypes":
			v.InstanceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceTypes = append(v.InstanceTypes, *e)
				}
			}
		case "instanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 256)
		case "securityGroupIds":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "subnetId":
			v.SubnetId = d.Text(k)
			d.Length(k, v.SubnetId, 1, 1024)
		case "logging":
			d.Refuse(k, "false", "0")
		case "keyPair":
			v.KeyPair = d.Text(k)
			d.Length(k, v.KeyPair, 1, 1024)
		case "terminateInstanceOnFailure":
			v.TerminateInstanceOnFailure = d.Bool(k)
		case "snsTopicArn":
			v.SnsTopicArn = d.Text(k)
		case "resourceTags":
			v.ResourceTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.ResourceTags[name] = *e
				}
			}
			d.Count(k, len(v.ResourceTags), 1, 30)
		case "instanceMetadataOptions":
			if e := new(InstanceMetadataOptions); d.Given(e, k) {
				v.InstanceMetadataOptions = e
			}
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		case "placement":
			if e := new(Placement); d.Given(e, k) {
				v.Placement = e
			}
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "dryRun":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "name")
	d.Require(v.InstanceProfileName != nil, n, "instanceProfileName")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteComponentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "componentBuildVersionArn":
			v.ComponentBuildVersionArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ComponentBuildVersionArn != nil, n, "componentBuildVersionArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteDistributionConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "distributionConfigurationArn":
			v.DistributionConfigurationArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DistributionConfigurationArn != nil, n, "distributionConfigurationArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteImagePipelineRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imagePipelineArn":
			v.ImagePipelineArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImagePipelineArn != nil, n, "imagePipelineArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteImageRecipeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageRecipeArn":
			v.ImageRecipeArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageRecipeArn != nil, n, "imageRecipeArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageBuildVersionArn":
			v.ImageBuildVersionArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageBuildVersionArn != nil, n, "imageBuildVersionArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteInfrastructureConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "infrastructureConfigurationArn":
			v.InfrastructureConfigurationArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InfrastructureConfigurationArn != nil, n, "infrastructureConfigurationArn")
}

// DecodeQuery implements query.Decodable.
func (v *Distribution) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "region":
			v.Region = d.Text(k)
			d.Length(k, v.Region, 1, 1024)
		case "amiDistributionConfiguration":
			if e := new(AmiDistributionConfiguration); d.Given(e, k) {
				v.AmiDistributionConfiguration = e
			}
		case "containerDistributionConfiguration":
			d.Refuse(k, "false", "0")
		case "licenseConfigurationArns":
			d.Refuse(k)
		case "launchTemplateConfigurations":
			v.LaunchTemplateConfigurations = []*LaunchTemplateConfiguration{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateConfiguration)
				e.DecodeQuery(d, k)
				v.LaunchTemplateConfigurations = append(v.LaunchTemplateConfigurations, e)
			}
			d.Count(k, len(v.LaunchTemplateConfigurations), 1, 100)
		case "s3ExportConfiguration":
			d.Refuse(k, "false", "0")
		case "fastLaunchConfigurations":
			d.Refuse(k, "false", "0")
		case "ssmParameterConfigurations":
			v.SsmParameterConfigurations = []*SsmParameterConfiguration{}
			for k := range d.Items(k, "") {
				e := new(SsmParameterConfiguration)
				e.DecodeQuery(d, k)
				v.SsmParameterConfigurations = append(v.SsmParameterConfigurations, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Region != nil, n, "region")
}

// DecodeQuery implements query.Decodable.
func (v *EbsInstanceBlockDeviceSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "encrypted":
			v.Encrypted = d.Bool(k)
		case "deleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		case "iops":
			v.Iops = d.Int(k, 32)
			d.InRange(k, v.Iops, 100, 64000)
		case "kmsKeyId":
			v.KmsKeyId = d.Text(k)
			d.Length(k, v.KmsKeyId, 1, 1024)
		case "snapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 1024)
		case "volumeSize":
			v.VolumeSize = d.Int(k, 32)
			d.InRange(k, v.VolumeSize, 1, 16000)
		case "volumeType":
			v.VolumeType = d.Enum(k, valuesEbsVolumeType)
		case "throughput":
			v.Throughput = d.Int(k, 32)
			d.InRange(k, v.Throughput, 125, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Filter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
		case "values":
			v.Values = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 10)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetComponentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "componentBuildVersionArn":
			v.ComponentBuildVersionArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ComponentBuildVersionArn != nil, n, "componentBuildVersionArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetDistributionConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "distributionConfigurationArn":
			v.DistributionConfigurationArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DistributionConfigurationArn != nil, n, "distributionConfigurationArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetImagePipelineRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imagePipelineArn":
			v.ImagePipelineArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImagePipelineArn != nil, n, "imagePipelineArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetImageRecipeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageRecipeArn":
			v.ImageRecipeArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageRecipeArn != nil, n, "imageRecipeArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageBuildVersionArn":
			v.ImageBuildVersionArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageBuildVersionArn != nil, n, "imageBuildVersionArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetInfrastructureConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "infrastructureConfigurationArn":
			v.InfrastructureConfigurationArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InfrastructureConfigurationArn != nil, n, "infrastructureConfigurationArn")
}

// DecodeQuery implements query.Decodable.
func (v *ImageScanningConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageScanningEnabled":
			d.Refuse(k, "false", "0")
		case "ecrConfiguration":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ImageTestsConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageTestsEnabled":
			v.ImageTestsEnabled = d.Bool(k)
		case "timeoutMinutes":
			v.TimeoutMinutes = d.Int(k, 32)
			d.InRange(k, v.TimeoutMinutes, 60, 1440)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceBlockDeviceMapping) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "deviceName":
			v.DeviceName = d.Text(k)
			d.Length(k, v.DeviceName, 1, 1024)
		case "ebs":
			if e := new(EbsInstanceBlockDeviceSpecification); d.Given(e, k) {
				v.Ebs = e
			}
		case "virtualName":
			v.VirtualName = d.Text(k)
			d.Length(k, v.VirtualName, 1, 1024)
		case "noDevice":
			v.NoDevice = d.Text(k)
			d.Length(k, v.NoDevice, 0, 0)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceMetadataOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "httpTokens":
			v.HttpTokens = d.Text(k)
		case "httpPutResponseHopLimit":
			v.HttpPutResponseHopLimit = d.Int(k, 32)
			d.InRange(k, v.HttpPutResponseHopLimit, 1, 64)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchPermissionConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "userIds":
			v.UserIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.UserIds = append(v.UserIds, *e)
				}
			}
			d.Count(k, len(v.UserIds), 1, 1536)
		case "userGroups":
			v.UserGroups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.UserGroups = append(v.UserGroups, *e)
				}
			}
		case "organizationArns":
			v.OrganizationArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.OrganizationArns = append(v.OrganizationArns, *e)
				}
			}
			d.Count(k, len(v.OrganizationArns), 1, 25)
		case "organizationalUnitArns":
			v.OrganizationalUnitArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.OrganizationalUnitArns = append(v.OrganizationalUnitArns, *e)
				}
			}
			d.Count(k, len(v.OrganizationalUnitArns), 1, 25)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "launchTemplateId":
			v.LaunchTemplateId = d.Text(k)
		case "accountId":
			v.AccountId = d.Text(k)
		case "setDefaultVersion":
			v.SetDefaultVersion = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LaunchTemplateId != nil, n, "launchTemplateId")
}

// DecodeQuery implements query.Decodable.
func (v *ListComponentBuildVersionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "componentVersionArn":
			v.ComponentVersionArn = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListComponentsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "owner":
			v.Owner = d.Enum(k, valuesOwnership)
		case "filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
		case "byName":
			v.ByName = d.Bool(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListDistributionConfigurationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListImageBuildVersionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imageVersionArn":
			v.ImageVersionArn = d.Text(k)
		case "filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListImagePipelineImagesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imagePipelineArn":
			v.ImagePipelineArn = d.Text(k)
		case "filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImagePipelineArn != nil, n, "imagePipelineArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListImagePipelinesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListImageRecipesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "owner":
			v.Owner = d.Enum(k, valuesOwnership)
		case "filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListImagesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "owner":
			v.Owner = d.Enum(k, valuesOwnership)
		case "filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
		case "byName":
			v.ByName = d.Bool(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		case "includeDeprecated":
			v.IncludeDeprecated = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListInfrastructureConfigurationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 1, 10)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListWorkflowExecutionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		case "imageBuildVersionArn":
			v.ImageBuildVersionArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageBuildVersionArn != nil, n, "imageBuildVersionArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListWorkflowStepExecutionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 25)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 65535)
		case "workflowExecutionId":
			v.WorkflowExecutionId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.WorkflowExecutionId != nil, n, "workflowExecutionId")
}

// DecodeQuery implements query.Decodable.
func (v *Placement) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "availabilityZone":
			v.AvailabilityZone = d.Text(k)
			d.Length(k, v.AvailabilityZone, 1, 1024)
		case "tenancy":
			v.Tenancy = d.Enum(k, valuesTenancyType)
		case "hostId":
			v.HostId = d.Text(k)
			d.Length(k, v.HostId, 1, 1024)
		case "hostResourceGroupArn":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Schedule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "scheduleExpression":
			v.ScheduleExpression = d.Text(k)
			d.Length(k, v.ScheduleExpression, 1, 1024)
		case "timezone":
			v.Timezone = d.Text(k)
			d.Length(k, v.Timezone, 3, 100)
		case "pipelineExecutionStartCondition":
			v.PipelineExecutionStartCondition = d.Enum(k, valuesPipelineExecutionStartCondition)
		case "autoDisablePolicy":
			if e := new(AutoDisablePolicy); d.Given(e, k) {
				v.AutoDisablePolicy = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SsmParameterConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "amiAccountId":
			v.AmiAccountId = d.Text(k)
		case "parameterName":
			v.ParameterName = d.Text(k)
			d.Length(k, v.ParameterName, 1, 1011)
		case "dataType":
			v.DataType = d.Enum(k, valuesSsmParameterDataType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ParameterName != nil, n, "parameterName")
}

// DecodeQuery implements query.Decodable.
func (v *StartImagePipelineExecutionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imagePipelineArn":
			v.ImagePipelineArn = d.Text(k)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImagePipelineArn != nil, n, "imagePipelineArn")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *SystemsManagerAgent) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "uninstallAfterBuild":
			v.UninstallAfterBuild = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		case "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.Tags != nil, n, "tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		case "tagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.TagKeys != nil, n, "tagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateDistributionConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "distributionConfigurationArn":
			v.DistributionConfigurationArn = d.Text(k)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "distributions":
			v.Distributions = []*Distribution{}
			for k := range d.Items(k, "") {
				e := new(Distribution)
				e.DecodeQuery(d, k)
				v.Distributions = append(v.Distributions, e)
			}
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DistributionConfigurationArn != nil, n, "distributionConfigurationArn")
	d.Require(v.Distributions != nil, n, "distributions")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateImagePipelineRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "imagePipelineArn":
			v.ImagePipelineArn = d.Text(k)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "imageRecipeArn":
			v.ImageRecipeArn = d.Text(k)
		case "containerRecipeArn":
			d.Refuse(k)
		case "infrastructureConfigurationArn":
			v.InfrastructureConfigurationArn = d.Text(k)
		case "distributionConfigurationArn":
			v.DistributionConfigurationArn = d.Text(k)
		case "imageTestsConfiguration":
			if e := new(ImageTestsConfiguration); d.Given(e, k) {
				v.ImageTestsConfiguration = e
			}
		case "enhancedImageMetadataEnabled":
			v.EnhancedImageMetadataEnabled = d.Bool(k)
		case "schedule":
			if e := new(Schedule); d.Given(e, k) {
				v.Schedule = e
			}
		case "status":
			v.Status = d.Enum(k, valuesPipelineStatus)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		case "imageScanningConfiguration":
			if e := new(ImageScanningConfiguration); d.Given(e, k) {
				v.ImageScanningConfiguration = e
			}
		case "workflows":
			d.Refuse(k, "false", "0")
		case "loggingConfiguration":
			d.Refuse(k, "false", "0")
		case "executionRole":
			v.ExecutionRole = d.Text(k)
			d.Length(k, v.ExecutionRole, 1, 2048)
		case "imageTags":
			v.ImageTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.ImageTags[name] = *e
				}
			}
			d.Count(k, len(v.ImageTags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImagePipelineArn != nil, n, "imagePipelineArn")
	d.Require(v.ImageRecipeArn != nil, n, "imageRecipeArn")
	d.Require(v.InfrastructureConfigurationArn != nil, n, "infrastructureConfigurationArn")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateInfrastructureConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "infrastructureConfigurationArn":
			v.InfrastructureConfigurationArn = d.Text(k)
		case "description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 1, 1024)
		case "instanceTypes":
			v.InstanceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceTypes = append(v.InstanceTypes, *e)
				}
			}
		case "instanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 256)
		case "securityGroupIds":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "subnetId":
			v.SubnetId = d.Text(k)
			d.Length(k, v.SubnetId, 1, 1024)
		case "logging":
			d.Refuse(k, "false", "0")
		case "keyPair":
			v.KeyPair = d.Text(k)
			d.Length(k, v.KeyPair, 1, 1024)
		case "terminateInstanceOnFailure":
			v.TerminateInstanceOnFailure = d.Bool(k)
		case "snsTopicArn":
			v.SnsTopicArn = d.Text(k)
		case "resourceTags":
			v.ResourceTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.ResourceTags[name] = *e
				}
			}
			d.Count(k, len(v.ResourceTags), 1, 30)
		case "instanceMetadataOptions":
			if e := new(InstanceMetadataOptions); d.Given(e, k) {
				v.InstanceMetadataOptions = e
			}
		case "placement":
			if e := new(Placement); d.Given(e, k) {
				v.Placement = e
			}
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InfrastructureConfigurationArn != nil, n, "infrastructureConfigurationArn")
	d.Require(v.InstanceProfileName != nil, n, "instanceProfileName")
	d.Require(v.ClientToken != nil, n, "clientToken")
}

var valuesEbsVolumeType = []string{"standard", "io1", "io2", "gp2", "gp3", "sc1", "st1"}

var valuesOwnership = []string{"Self", "Shared", "Amazon", "ThirdParty", "AWSMarketplace"}

var valuesPipelineExecutionStartCondition = []string{"EXPRESSION_MATCH_ONLY", "EXPRESSION_MATCH_AND_DEPENDENCY_UPDATES_AVAILABLE"}

var valuesPipelineStatus = []string{"DISABLED", "ENABLED"}

var valuesPlatform = []string{"Linux"}

var valuesSsmParameterDataType = []string{"text", "aws:ec2:image"}

var valuesTenancyType = []string{"default", "dedicated", "host"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelImageCreationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelImageCreationRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateComponentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateComponentRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateComponentRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateDistributionConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateDistributionConfigurationRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateDistributionConfigurationRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateImagePipelineRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateImagePipelineRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateImagePipelineRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateImageRecipeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateImageRecipeRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateImageRecipeRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateImageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateImageRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateImageRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateInfrastructureConfigurationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateInfrastructureConfigurationRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateInfrastructureConfigurationRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteComponentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteComponentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteDistributionConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteDistributionConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteImagePipelineRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteImagePipelineRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteImageRecipeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteImageRecipeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteImageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteImageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteInfrastructureConfigurationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteInfrastructureConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetComponentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetComponentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetDistributionConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetDistributionConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetImagePipelineRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetImagePipelineRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetImageRecipeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetImageRecipeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetImageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetImageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetInfrastructureConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetInfrastructureConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListComponentBuildVersionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListComponentBuildVersionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListComponentsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListComponentsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListDistributionConfigurationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListDistributionConfigurationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListImageBuildVersionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListImageBuildVersionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListImagePipelineImagesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListImagePipelineImagesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListImagePipelinesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListImagePipelinesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListImageRecipesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListImageRecipesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListImagesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListImagesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListInfrastructureConfigurationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListInfrastructureConfigurationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListWorkflowExecutionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListWorkflowExecutionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListWorkflowStepExecutionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListWorkflowStepExecutionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartImagePipelineExecutionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartImagePipelineExecutionRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *StartImagePipelineExecutionRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateDistributionConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateDistributionConfigurationRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateImagePipelineRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateImagePipelineRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateInfrastructureConfigurationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateInfrastructureConfigurationRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}
