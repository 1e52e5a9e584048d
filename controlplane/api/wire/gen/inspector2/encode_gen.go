// Code generated from gen/models and gen/members/inspector2.txt; DO NOT EDIT.

package inspector2

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *Account) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.ResourceStatus != nil {
			w.Name("resourceStatus")
			v.ResourceStatus.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AccountAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.ExploitAvailableCount != nil {
			w.Name("exploitAvailableCount")
			w.Int(*v.ExploitAvailableCount)
		}
		if v.FixAvailableCount != nil {
			w.Name("fixAvailableCount")
			w.Int(*v.FixAvailableCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AccountState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.State != nil {
			w.Name("state")
			v.State.AppendDocument(w)
		}
		if v.ResourceState != nil {
			w.Name("resourceState")
			v.ResourceState.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountAggregation != nil {
			w.Name("accountAggregation")
			v.AccountAggregation.AppendDocument(w)
		}
		if v.AmiAggregation != nil {
			w.Name("amiAggregation")
			v.AmiAggregation.AppendDocument(w)
		}
		if v.AwsEcrContainerAggregation != nil {
			w.Name("awsEcrContainerAggregation")
			v.AwsEcrContainerAggregation.AppendDocument(w)
		}
		if v.Ec2InstanceAggregation != nil {
			w.Name("ec2InstanceAggregation")
			v.Ec2InstanceAggregation.AppendDocument(w)
		}
		if v.FindingTypeAggregation != nil {
			w.Name("findingTypeAggregation")
			v.FindingTypeAggregation.AppendDocument(w)
		}
		if v.ImageLayerAggregation != nil {
			w.Name("imageLayerAggregation")
			v.ImageLayerAggregation.AppendDocument(w)
		}
		if v.PackageAggregation != nil {
			w.Name("packageAggregation")
			v.PackageAggregation.AppendDocument(w)
		}
		if v.RepositoryAggregation != nil {
			w.Name("repositoryAggregation")
			v.RepositoryAggregation.AppendDocument(w)
		}
		if v.TitleAggregation != nil {
			w.Name("titleAggregation")
			v.TitleAggregation.AppendDocument(w)
		}
		if v.LambdaLayerAggregation != nil {
			w.Name("lambdaLayerAggregation")
			v.LambdaLayerAggregation.AppendDocument(w)
		}
		if v.LambdaFunctionAggregation != nil {
			w.Name("lambdaFunctionAggregation")
			v.LambdaFunctionAggregation.AppendDocument(w)
		}
		if v.CodeRepositoryAggregation != nil {
			w.Name("codeRepositoryAggregation")
			v.CodeRepositoryAggregation.AppendDocument(w)
		}
		if v.VmInstanceAggregation != nil {
			w.Name("vmInstanceAggregation")
			v.VmInstanceAggregation.AppendDocument(w)
		}
		if v.ContainerImageAggregation != nil {
			w.Name("containerImageAggregation")
			v.ContainerImageAggregation.AppendDocument(w)
		}
		if v.ServerlessFunctionAggregation != nil {
			w.Name("serverlessFunctionAggregation")
			v.ServerlessFunctionAggregation.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AmiAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Ami != nil {
			w.Name("ami")
			w.String(*v.Ami)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.CloudProvider != nil {
			w.Name("cloudProvider")
			w.String(*v.CloudProvider)
		}
		if v.CloudPartition != nil {
			w.Name("cloudPartition")
			w.String(*v.CloudPartition)
		}
		if v.CloudRegion != nil {
			w.Name("cloudRegion")
			w.String(*v.CloudRegion)
		}
		if v.CloudOrgId != nil {
			w.Name("cloudOrgId")
			w.String(*v.CloudOrgId)
		}
		if v.CloudAccountId != nil {
			w.Name("cloudAccountId")
			w.String(*v.CloudAccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.AffectedInstances != nil {
			w.Name("affectedInstances")
			w.Int(*v.AffectedInstances)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AwsEc2InstanceDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.ImageId != nil {
			w.Name("imageId")
			w.String(*v.ImageId)
		}
		if v.IpV4Addresses != nil {
			w.Name("ipV4Addresses")
			w.List()
			for _, e := range v.IpV4Addresses {
				w.String(e)
			}
			w.EndList()
		}
		if v.IpV6Addresses != nil {
			w.Name("ipV6Addresses")
			w.List()
			for _, e := range v.IpV6Addresses {
				w.String(e)
			}
			w.EndList()
		}
		if v.KeyName != nil {
			w.Name("keyName")
			w.String(*v.KeyName)
		}
		if v.IamInstanceProfileArn != nil {
			w.Name("iamInstanceProfileArn")
			w.String(*v.IamInstanceProfileArn)
		}
		if v.VpcId != nil {
			w.Name("vpcId")
			w.String(*v.VpcId)
		}
		if v.SubnetId != nil {
			w.Name("subnetId")
			w.String(*v.SubnetId)
		}
		if v.LaunchedAt != nil {
			w.Name("launchedAt")
			w.Time(*v.LaunchedAt)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AwsEcrContainerAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.ImageSha != nil {
			w.Name("imageSha")
			w.String(*v.ImageSha)
		}
		if v.Repository != nil {
			w.Name("repository")
			w.String(*v.Repository)
		}
		if v.Architecture != nil {
			w.Name("architecture")
			w.String(*v.Architecture)
		}
		if v.ImageTags != nil {
			w.Name("imageTags")
			w.List()
			for _, e := range v.ImageTags {
				w.String(e)
			}
			w.EndList()
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.LastInUseAt != nil {
			w.Name("lastInUseAt")
			w.Time(*v.LastInUseAt)
		}
		if v.InUseCount != nil {
			w.Name("inUseCount")
			w.Int(*v.InUseCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AwsEcrContainerImageDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RepositoryName != nil {
			w.Name("repositoryName")
			w.String(*v.RepositoryName)
		}
		if v.ImageTags != nil {
			w.Name("imageTags")
			w.List()
			for _, e := range v.ImageTags {
				w.String(e)
			}
			w.EndList()
		}
		if v.PushedAt != nil {
			w.Name("pushedAt")
			w.Time(*v.PushedAt)
		}
		if v.Author != nil {
			w.Name("author")
			w.String(*v.Author)
		}
		if v.Architecture != nil {
			w.Name("architecture")
			w.String(*v.Architecture)
		}
		if v.ImageHash != nil {
			w.Name("imageHash")
			w.String(*v.ImageHash)
		}
		if v.Registry != nil {
			w.Name("registry")
			w.String(*v.Registry)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.LastInUseAt != nil {
			w.Name("lastInUseAt")
			w.Time(*v.LastInUseAt)
		}
		if v.InUseCount != nil {
			w.Name("inUseCount")
			w.Int(*v.InUseCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AwsLambdaFunctionDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FunctionName != nil {
			w.Name("functionName")
			w.String(*v.FunctionName)
		}
		if v.Runtime != nil {
			w.Name("runtime")
			w.String(*v.Runtime)
		}
		if v.CodeSha256 != nil {
			w.Name("codeSha256")
			w.String(*v.CodeSha256)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.ExecutionRoleArn != nil {
			w.Name("executionRoleArn")
			w.String(*v.ExecutionRoleArn)
		}
		if v.Layers != nil {
			w.Name("layers")
			w.List()
			for _, e := range v.Layers {
				w.String(e)
			}
			w.EndList()
		}
		if v.VpcConfig != nil {
			w.Name("vpcConfig")
			v.VpcConfig.AppendDocument(w)
		}
		if v.PackageType != nil {
			w.Name("packageType")
			w.String(*v.PackageType)
		}
		if v.Architectures != nil {
			w.Name("architectures")
			w.List()
			for _, e := range v.Architectures {
				w.String(e)
			}
			w.EndList()
		}
		if v.LastModifiedAt != nil {
			w.Name("lastModifiedAt")
			w.Time(*v.LastModifiedAt)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BatchGetAccountStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Accounts != nil {
			w.Name("accounts")
			w.List()
			for _, e := range v.Accounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.FailedAccounts != nil {
			w.Name("failedAccounts")
			w.List()
			for _, e := range v.FailedAccounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CodeFilePath) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FileName != nil {
			w.Name("fileName")
			w.String(*v.FileName)
		}
		if v.FilePath != nil {
			w.Name("filePath")
			w.String(*v.FilePath)
		}
		if v.StartLine != nil {
			w.Name("startLine")
			w.Int(*v.StartLine)
		}
		if v.EndLine != nil {
			w.Name("endLine")
			w.Int(*v.EndLine)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CodeRepositoryAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ProjectNames != nil {
			w.Name("projectNames")
			w.String(*v.ProjectNames)
		}
		if v.ProviderType != nil {
			w.Name("providerType")
			w.String(*v.ProviderType)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.ExploitAvailableActiveFindingsCount != nil {
			w.Name("exploitAvailableActiveFindingsCount")
			w.Int(*v.ExploitAvailableActiveFindingsCount)
		}
		if v.FixAvailableActiveFindingsCount != nil {
			w.Name("fixAvailableActiveFindingsCount")
			w.Int(*v.FixAvailableActiveFindingsCount)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CodeRepositoryDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ProjectName != nil {
			w.Name("projectName")
			w.String(*v.ProjectName)
		}
		if v.IntegrationArn != nil {
			w.Name("integrationArn")
			w.String(*v.IntegrationArn)
		}
		if v.ProviderType != nil {
			w.Name("providerType")
			w.String(*v.ProviderType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CodeRepositoryMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ProjectName != nil {
			w.Name("projectName")
			w.String(*v.ProjectName)
		}
		if v.IntegrationArn != nil {
			w.Name("integrationArn")
			w.String(*v.IntegrationArn)
		}
		if v.ProviderType != nil {
			w.Name("providerType")
			w.String(*v.ProviderType)
		}
		if v.ProviderTypeVisibility != nil {
			w.Name("providerTypeVisibility")
			w.String(*v.ProviderTypeVisibility)
		}
		if v.LastScannedCommitId != nil {
			w.Name("lastScannedCommitId")
			w.String(*v.LastScannedCommitId)
		}
		if v.ScanConfiguration != nil {
			w.Name("scanConfiguration")
			v.ScanConfiguration.AppendDocument(w)
		}
		if v.OnDemandScan != nil {
			w.Name("onDemandScan")
			v.OnDemandScan.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CodeRepositoryOnDemandScan) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LastScannedCommitId != nil {
			w.Name("lastScannedCommitId")
			w.String(*v.LastScannedCommitId)
		}
		if v.LastScanAt != nil {
			w.Name("lastScanAt")
			w.Time(*v.LastScanAt)
		}
		if v.ScanStatus != nil {
			w.Name("scanStatus")
			v.ScanStatus.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CodeVulnerabilityDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FilePath != nil {
			w.Name("filePath")
			v.FilePath.AppendDocument(w)
		}
		if v.DetectorTags != nil {
			w.Name("detectorTags")
			w.List()
			for _, e := range v.DetectorTags {
				w.String(e)
			}
			w.EndList()
		}
		if v.ReferenceUrls != nil {
			w.Name("referenceUrls")
			w.List()
			for _, e := range v.ReferenceUrls {
				w.String(e)
			}
			w.EndList()
		}
		if v.RuleId != nil {
			w.Name("ruleId")
			w.String(*v.RuleId)
		}
		if v.SourceLambdaLayerArn != nil {
			w.Name("sourceLambdaLayerArn")
			w.String(*v.SourceLambdaLayerArn)
		}
		if v.DetectorId != nil {
			w.Name("detectorId")
			w.String(*v.DetectorId)
		}
		if v.DetectorName != nil {
			w.Name("detectorName")
			w.String(*v.DetectorName)
		}
		if v.Cwes != nil {
			w.Name("cwes")
			w.List()
			for _, e := range v.Cwes {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ContainerImageAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.CloudProvider != nil {
			w.Name("cloudProvider")
			w.String(*v.CloudProvider)
		}
		if v.CloudAccountId != nil {
			w.Name("cloudAccountId")
			w.String(*v.CloudAccountId)
		}
		if v.CloudPartition != nil {
			w.Name("cloudPartition")
			w.String(*v.CloudPartition)
		}
		if v.CloudRegion != nil {
			w.Name("cloudRegion")
			w.String(*v.CloudRegion)
		}
		if v.CloudOrgId != nil {
			w.Name("cloudOrgId")
			w.String(*v.CloudOrgId)
		}
		if v.ImageDigest != nil {
			w.Name("imageDigest")
			w.String(*v.ImageDigest)
		}
		if v.Repository != nil {
			w.Name("repository")
			w.String(*v.Repository)
		}
		if v.Registry != nil {
			w.Name("registry")
			w.String(*v.Registry)
		}
		if v.Architecture != nil {
			w.Name("architecture")
			w.String(*v.Architecture)
		}
		if v.ImageTags != nil {
			w.Name("imageTags")
			w.List()
			for _, e := range v.ImageTags {
				w.String(e)
			}
			w.EndList()
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.LastInUseAt != nil {
			w.Name("lastInUseAt")
			w.Time(*v.LastInUseAt)
		}
		if v.InUseCount != nil {
			w.Name("inUseCount")
			w.Int(*v.InUseCount)
		}
		if v.ExploitAvailableActiveFindingsCount != nil {
			w.Name("exploitAvailableActiveFindingsCount")
			w.Int(*v.ExploitAvailableActiveFindingsCount)
		}
		if v.FixAvailableActiveFindingsCount != nil {
			w.Name("fixAvailableActiveFindingsCount")
			w.Int(*v.FixAvailableActiveFindingsCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ContainerImageMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ImageTags != nil {
			w.Name("imageTags")
			w.List()
			for _, e := range v.ImageTags {
				w.String(e)
			}
			w.EndList()
		}
		if v.ImagePulledAt != nil {
			w.Name("imagePulledAt")
			w.Time(*v.ImagePulledAt)
		}
		if v.LastInUseAt != nil {
			w.Name("lastInUseAt")
			w.Time(*v.LastInUseAt)
		}
		if v.InUseCount != nil {
			w.Name("inUseCount")
			w.Int(*v.InUseCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ContainerRegistryMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ContainerRepositoryMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.ScanFrequency != nil {
			w.Name("scanFrequency")
			w.String(*v.ScanFrequency)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CoveredResource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.ScanType != nil {
			w.Name("scanType")
			w.String(*v.ScanType)
		}
		if v.ScanStatus != nil {
			w.Name("scanStatus")
			v.ScanStatus.AppendDocument(w)
		}
		if v.ResourceMetadata != nil {
			w.Name("resourceMetadata")
			v.ResourceMetadata.AppendDocument(w)
		}
		if v.LastScannedAt != nil {
			w.Name("lastScannedAt")
			w.Time(*v.LastScannedAt)
		}
		if v.ScanMode != nil {
			w.Name("scanMode")
			w.String(*v.ScanMode)
		}
		if v.Provider != nil {
			w.Name("provider")
			w.String(*v.Provider)
		}
		if v.ProviderAccountId != nil {
			w.Name("providerAccountId")
			w.String(*v.ProviderAccountId)
		}
		if v.ProviderOrgId != nil {
			w.Name("providerOrgId")
			w.String(*v.ProviderOrgId)
		}
		if v.ProviderRegion != nil {
			w.Name("providerRegion")
			w.String(*v.ProviderRegion)
		}
		if v.ProviderPartition != nil {
			w.Name("providerPartition")
			w.String(*v.ProviderPartition)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CvssScore) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BaseScore != nil {
			w.Name("baseScore")
			w.Float(*v.BaseScore)
		}
		if v.ScoringVector != nil {
			w.Name("scoringVector")
			w.String(*v.ScoringVector)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Source != nil {
			w.Name("source")
			w.String(*v.Source)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CvssScoreAdjustment) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Metric != nil {
			w.Name("metric")
			w.String(*v.Metric)
		}
		if v.Reason != nil {
			w.Name("reason")
			w.String(*v.Reason)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CvssScoreDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ScoreSource != nil {
			w.Name("scoreSource")
			w.String(*v.ScoreSource)
		}
		if v.CvssSource != nil {
			w.Name("cvssSource")
			w.String(*v.CvssSource)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.Score != nil {
			w.Name("score")
			w.Float(*v.Score)
		}
		if v.ScoringVector != nil {
			w.Name("scoringVector")
			w.String(*v.ScoringVector)
		}
		if v.Adjustments != nil {
			w.Name("adjustments")
			w.List()
			for _, e := range v.Adjustments {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DisableResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Accounts != nil {
			w.Name("accounts")
			w.List()
			for _, e := range v.Accounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.FailedAccounts != nil {
			w.Name("failedAccounts")
			w.List()
			for _, e := range v.FailedAccounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Ec2InstanceAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.InstanceId != nil {
			w.Name("instanceId")
			w.String(*v.InstanceId)
		}
		if v.Ami != nil {
			w.Name("ami")
			w.String(*v.Ami)
		}
		if v.OperatingSystem != nil {
			w.Name("operatingSystem")
			w.String(*v.OperatingSystem)
		}
		if v.InstanceTags != nil {
			w.Name("instanceTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.InstanceTags)) {
				e := v.InstanceTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.NetworkFindings != nil {
			w.Name("networkFindings")
			w.Int(*v.NetworkFindings)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Ec2Metadata) AppendDocument(w *document.Writer) {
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
		if v.AmiId != nil {
			w.Name("amiId")
			w.String(*v.AmiId)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EcrContainerImageMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("tags")
			w.List()
			for _, e := range v.Tags {
				w.String(e)
			}
			w.EndList()
		}
		if v.ImagePulledAt != nil {
			w.Name("imagePulledAt")
			w.Time(*v.ImagePulledAt)
		}
		if v.LastInUseAt != nil {
			w.Name("lastInUseAt")
			w.Time(*v.LastInUseAt)
		}
		if v.InUseCount != nil {
			w.Name("inUseCount")
			w.Int(*v.InUseCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EcrRepositoryMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.ScanFrequency != nil {
			w.Name("scanFrequency")
			w.String(*v.ScanFrequency)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EnableResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Accounts != nil {
			w.Name("accounts")
			w.List()
			for _, e := range v.Accounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.FailedAccounts != nil {
			w.Name("failedAccounts")
			w.List()
			for _, e := range v.FailedAccounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EpssDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Score != nil {
			w.Name("score")
			w.Float(*v.Score)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExploitabilityDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LastKnownExploitAt != nil {
			w.Name("lastKnownExploitAt")
			w.Time(*v.LastKnownExploitAt)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FailedAccount) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.ResourceStatus != nil {
			w.Name("resourceStatus")
			v.ResourceStatus.AppendDocument(w)
		}
		if v.ErrorCode != nil {
			w.Name("errorCode")
			w.String(*v.ErrorCode)
		}
		if v.ErrorMessage != nil {
			w.Name("errorMessage")
			w.String(*v.ErrorMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Finding) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FindingArn != nil {
			w.Name("findingArn")
			w.String(*v.FindingArn)
		}
		if v.AwsAccountId != nil {
			w.Name("awsAccountId")
			w.String(*v.AwsAccountId)
		}
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.Title != nil {
			w.Name("title")
			w.String(*v.Title)
		}
		if v.Remediation != nil {
			w.Name("remediation")
			v.Remediation.AppendDocument(w)
		}
		if v.Severity != nil {
			w.Name("severity")
			w.String(*v.Severity)
		}
		if v.FirstObservedAt != nil {
			w.Name("firstObservedAt")
			w.Time(*v.FirstObservedAt)
		}
		if v.LastObservedAt != nil {
			w.Name("lastObservedAt")
			w.Time(*v.LastObservedAt)
		}
		if v.UpdatedAt != nil {
			w.Name("updatedAt")
			w.Time(*v.UpdatedAt)
		}
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.Resources != nil {
			w.Name("resources")
			w.List()
			for _, e := range v.Resources {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.InspectorScore != nil {
			w.Name("inspectorScore")
			w.Float(*v.InspectorScore)
		}
		if v.InspectorScoreDetails != nil {
			w.Name("inspectorScoreDetails")
			v.InspectorScoreDetails.AppendDocument(w)
		}
		if v.NetworkReachabilityDetails != nil {
			w.Name("networkReachabilityDetails")
			v.NetworkReachabilityDetails.AppendDocument(w)
		}
		if v.PackageVulnerabilityDetails != nil {
			w.Name("packageVulnerabilityDetails")
			v.PackageVulnerabilityDetails.AppendDocument(w)
		}
		if v.FixAvailable != nil {
			w.Name("fixAvailable")
			w.String(*v.FixAvailable)
		}
		if v.ExploitAvailable != nil {
			w.Name("exploitAvailable")
			w.String(*v.ExploitAvailable)
		}
		if v.ExploitabilityDetails != nil {
			w.Name("exploitabilityDetails")
			v.ExploitabilityDetails.AppendDocument(w)
		}
		if v.CodeVulnerabilityDetails != nil {
			w.Name("codeVulnerabilityDetails")
			v.CodeVulnerabilityDetails.AppendDocument(w)
		}
		if v.Epss != nil {
			w.Name("epss")
			v.Epss.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FindingTypeAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.ExploitAvailableCount != nil {
			w.Name("exploitAvailableCount")
			w.Int(*v.ExploitAvailableCount)
		}
		if v.FixAvailableCount != nil {
			w.Name("fixAvailableCount")
			w.Int(*v.FixAvailableCount)
		}
		if v.CloudProvider != nil {
			w.Name("cloudProvider")
			w.String(*v.CloudProvider)
		}
		if v.CloudAccountId != nil {
			w.Name("cloudAccountId")
			w.String(*v.CloudAccountId)
		}
		if v.CloudOrgId != nil {
			w.Name("cloudOrgId")
			w.String(*v.CloudOrgId)
		}
		if v.CloudRegion != nil {
			w.Name("cloudRegion")
			w.String(*v.CloudRegion)
		}
		if v.CloudPartition != nil {
			w.Name("cloudPartition")
			w.String(*v.CloudPartition)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Image) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RepositoryName != nil {
			w.Name("repositoryName")
			w.String(*v.RepositoryName)
		}
		if v.Registry != nil {
			w.Name("registry")
			w.String(*v.Registry)
		}
		if v.ImageTags != nil {
			w.Name("imageTags")
			w.List()
			for _, e := range v.ImageTags {
				w.String(e)
			}
			w.EndList()
		}
		if v.ImageDigest != nil {
			w.Name("imageDigest")
			w.String(*v.ImageDigest)
		}
		if v.PushedAt != nil {
			w.Name("pushedAt")
			w.Time(*v.PushedAt)
		}
		if v.Architecture != nil {
			w.Name("architecture")
			w.String(*v.Architecture)
		}
		if v.Author != nil {
			w.Name("author")
			w.String(*v.Author)
		}
		if v.InUseCount != nil {
			w.Name("inUseCount")
			w.Int(*v.InUseCount)
		}
		if v.LastInUseAt != nil {
			w.Name("lastInUseAt")
			w.Time(*v.LastInUseAt)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImageLayerAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Repository != nil {
			w.Name("repository")
			w.String(*v.Repository)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.LayerHash != nil {
			w.Name("layerHash")
			w.String(*v.LayerHash)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.CloudProvider != nil {
			w.Name("cloudProvider")
			w.String(*v.CloudProvider)
		}
		if v.CloudAccountId != nil {
			w.Name("cloudAccountId")
			w.String(*v.CloudAccountId)
		}
		if v.CloudOrgId != nil {
			w.Name("cloudOrgId")
			w.String(*v.CloudOrgId)
		}
		if v.CloudRegion != nil {
			w.Name("cloudRegion")
			w.String(*v.CloudRegion)
		}
		if v.CloudPartition != nil {
			w.Name("cloudPartition")
			w.String(*v.CloudPartition)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InspectorScoreDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AdjustedCvss != nil {
			w.Name("adjustedCvss")
			v.AdjustedCvss.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LambdaFunctionAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.FunctionName != nil {
			w.Name("functionName")
			w.String(*v.FunctionName)
		}
		if v.Runtime != nil {
			w.Name("runtime")
			w.String(*v.Runtime)
		}
		if v.LambdaTags != nil {
			w.Name("lambdaTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.LambdaTags)) {
				e := v.LambdaTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.LastModifiedAt != nil {
			w.Name("lastModifiedAt")
			w.Time(*v.LastModifiedAt)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LambdaFunctionMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FunctionTags != nil {
			w.Name("functionTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.FunctionTags)) {
				e := v.FunctionTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Layers != nil {
			w.Name("layers")
			w.List()
			for _, e := range v.Layers {
				w.String(e)
			}
			w.EndList()
		}
		if v.FunctionName != nil {
			w.Name("functionName")
			w.String(*v.FunctionName)
		}
		if v.Runtime != nil {
			w.Name("runtime")
			w.String(*v.Runtime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LambdaLayerAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FunctionName != nil {
			w.Name("functionName")
			w.String(*v.FunctionName)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.LayerArn != nil {
			w.Name("layerArn")
			w.String(*v.LayerArn)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LambdaVpcConfig) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SubnetIds != nil {
			w.Name("subnetIds")
			w.List()
			for _, e := range v.SubnetIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.SecurityGroupIds != nil {
			w.Name("securityGroupIds")
			w.List()
			for _, e := range v.SecurityGroupIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.VpcId != nil {
			w.Name("vpcId")
			w.String(*v.VpcId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListCoverageResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
		if v.CoveredResources != nil {
			w.Name("coveredResources")
			w.List()
			for _, e := range v.CoveredResources {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListFindingAggregationsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AggregationType != nil {
			w.Name("aggregationType")
			w.String(*v.AggregationType)
		}
		if v.Responses != nil {
			w.Name("responses")
			w.List()
			for _, e := range v.Responses {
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
func (v *ListFindingsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
		if v.Findings != nil {
			w.Name("findings")
			w.List()
			for _, e := range v.Findings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *NetworkPath) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Steps != nil {
			w.Name("steps")
			w.List()
			for _, e := range v.Steps {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *NetworkReachabilityDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OpenPortRange != nil {
			w.Name("openPortRange")
			v.OpenPortRange.AppendDocument(w)
		}
		if v.Protocol != nil {
			w.Name("protocol")
			w.String(*v.Protocol)
		}
		if v.NetworkPath != nil {
			w.Name("networkPath")
			v.NetworkPath.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PackageAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PackageName != nil {
			w.Name("packageName")
			w.String(*v.PackageName)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PackageVulnerabilityDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.VulnerabilityId != nil {
			w.Name("vulnerabilityId")
			w.String(*v.VulnerabilityId)
		}
		if v.VulnerablePackages != nil {
			w.Name("vulnerablePackages")
			w.List()
			for _, e := range v.VulnerablePackages {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Source != nil {
			w.Name("source")
			w.String(*v.Source)
		}
		if v.Cvss != nil {
			w.Name("cvss")
			w.List()
			for _, e := range v.Cvss {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.RelatedVulnerabilities != nil {
			w.Name("relatedVulnerabilities")
			w.List()
			for _, e := range v.RelatedVulnerabilities {
				w.String(e)
			}
			w.EndList()
		}
		if v.SourceUrl != nil {
			w.Name("sourceUrl")
			w.String(*v.SourceUrl)
		}
		if v.VendorSeverity != nil {
			w.Name("vendorSeverity")
			w.String(*v.VendorSeverity)
		}
		if v.VendorCreatedAt != nil {
			w.Name("vendorCreatedAt")
			w.Time(*v.VendorCreatedAt)
		}
		if v.VendorUpdatedAt != nil {
			w.Name("vendorUpdatedAt")
			w.Time(*v.VendorUpdatedAt)
		}
		if v.ReferenceUrls != nil {
			w.Name("referenceUrls")
			w.List()
			for _, e := range v.ReferenceUrls {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PortRange) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Begin != nil {
			w.Name("begin")
			w.Int(*v.Begin)
		}
		if v.End != nil {
			w.Name("end")
			w.Int(*v.End)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ProjectCodeSecurityScanConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PeriodicScanConfigurations != nil {
			w.Name("periodicScanConfigurations")
			w.List()
			for _, e := range v.PeriodicScanConfigurations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ContinuousIntegrationScanConfigurations != nil {
			w.Name("continuousIntegrationScanConfigurations")
			w.List()
			for _, e := range v.ContinuousIntegrationScanConfigurations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ProjectContinuousIntegrationScanConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SupportedEvent != nil {
			w.Name("supportedEvent")
			w.String(*v.SupportedEvent)
		}
		if v.RuleSetCategories != nil {
			w.Name("ruleSetCategories")
			w.List()
			for _, e := range v.RuleSetCategories {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ProjectPeriodicScanConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FrequencyExpression != nil {
			w.Name("frequencyExpression")
			w.String(*v.FrequencyExpression)
		}
		if v.RuleSetCategories != nil {
			w.Name("ruleSetCategories")
			w.List()
			for _, e := range v.RuleSetCategories {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Recommendation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Text != nil {
			w.Name("text")
			w.String(*v.Text)
		}
		if v.Url != nil {
			w.Name("Url")
			w.String(*v.Url)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Remediation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Recommendation != nil {
			w.Name("recommendation")
			v.Recommendation.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RepositoryAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Repository != nil {
			w.Name("repository")
			w.String(*v.Repository)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.CloudProvider != nil {
			w.Name("cloudProvider")
			w.String(*v.CloudProvider)
		}
		if v.CloudPartition != nil {
			w.Name("cloudPartition")
			w.String(*v.CloudPartition)
		}
		if v.CloudRegion != nil {
			w.Name("cloudRegion")
			w.String(*v.CloudRegion)
		}
		if v.CloudOrgId != nil {
			w.Name("cloudOrgId")
			w.String(*v.CloudOrgId)
		}
		if v.CloudAccountId != nil {
			w.Name("cloudAccountId")
			w.String(*v.CloudAccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.AffectedImages != nil {
			w.Name("affectedImages")
			w.Int(*v.AffectedImages)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Resource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Id != nil {
			w.Name("id")
			w.String(*v.Id)
		}
		if v.Partition != nil {
			w.Name("partition")
			w.String(*v.Partition)
		}
		if v.Region != nil {
			w.Name("region")
			w.String(*v.Region)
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
		if v.Details != nil {
			w.Name("details")
			v.Details.AppendDocument(w)
		}
		if v.Provider != nil {
			w.Name("provider")
			w.String(*v.Provider)
		}
		if v.ProviderAccountId != nil {
			w.Name("providerAccountId")
			w.String(*v.ProviderAccountId)
		}
		if v.ProviderOrgId != nil {
			w.Name("providerOrgId")
			w.String(*v.ProviderOrgId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AwsEc2Instance != nil {
			w.Name("awsEc2Instance")
			v.AwsEc2Instance.AppendDocument(w)
		}
		if v.AwsEcrContainerImage != nil {
			w.Name("awsEcrContainerImage")
			v.AwsEcrContainerImage.AppendDocument(w)
		}
		if v.AwsLambdaFunction != nil {
			w.Name("awsLambdaFunction")
			v.AwsLambdaFunction.AppendDocument(w)
		}
		if v.CodeRepository != nil {
			w.Name("codeRepository")
			v.CodeRepository.AppendDocument(w)
		}
		if v.Vm != nil {
			w.Name("vm")
			v.Vm.AppendDocument(w)
		}
		if v.Image != nil {
			w.Name("image")
			v.Image.AppendDocument(w)
		}
		if v.ServerlessFunction != nil {
			w.Name("serverlessFunction")
			v.ServerlessFunction.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceScanMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EcrRepository != nil {
			w.Name("ecrRepository")
			v.EcrRepository.AppendDocument(w)
		}
		if v.EcrImage != nil {
			w.Name("ecrImage")
			v.EcrImage.AppendDocument(w)
		}
		if v.Ec2 != nil {
			w.Name("ec2")
			v.Ec2.AppendDocument(w)
		}
		if v.LambdaFunction != nil {
			w.Name("lambdaFunction")
			v.LambdaFunction.AppendDocument(w)
		}
		if v.CodeRepository != nil {
			w.Name("codeRepository")
			v.CodeRepository.AppendDocument(w)
		}
		if v.VmInstance != nil {
			w.Name("vmInstance")
			v.VmInstance.AppendDocument(w)
		}
		if v.ContainerImage != nil {
			w.Name("containerImage")
			v.ContainerImage.AppendDocument(w)
		}
		if v.ContainerRepository != nil {
			w.Name("containerRepository")
			v.ContainerRepository.AppendDocument(w)
		}
		if v.ContainerRegistry != nil {
			w.Name("containerRegistry")
			v.ContainerRegistry.AppendDocument(w)
		}
		if v.ServerlessFunction != nil {
			w.Name("serverlessFunction")
			v.ServerlessFunction.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceState) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Ec2 != nil {
			w.Name("ec2")
			v.Ec2.AppendDocument(w)
		}
		if v.Ecr != nil {
			w.Name("ecr")
			v.Ecr.AppendDocument(w)
		}
		if v.Lambda != nil {
			w.Name("lambda")
			v.Lambda.AppendDocument(w)
		}
		if v.LambdaCode != nil {
			w.Name("lambdaCode")
			v.LambdaCode.AppendDocument(w)
		}
		if v.CodeRepository != nil {
			w.Name("codeRepository")
			v.CodeRepository.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Ec2 != nil {
			w.Name("ec2")
			w.String(*v.Ec2)
		}
		if v.Ecr != nil {
			w.Name("ecr")
			w.String(*v.Ecr)
		}
		if v.Lambda != nil {
			w.Name("lambda")
			w.String(*v.Lambda)
		}
		if v.LambdaCode != nil {
			w.Name("lambdaCode")
			w.String(*v.LambdaCode)
		}
		if v.CodeRepository != nil {
			w.Name("codeRepository")
			w.String(*v.CodeRepository)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScanStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StatusCode != nil {
			w.Name("statusCode")
			w.String(*v.StatusCode)
		}
		if v.Reason != nil {
			w.Name("reason")
			w.String(*v.Reason)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ServerlessFunction) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ServerlessFunctionName != nil {
			w.Name("serverlessFunctionName")
			w.String(*v.ServerlessFunctionName)
		}
		if v.Runtime != nil {
			w.Name("runtime")
			w.String(*v.Runtime)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.CodeDigest != nil {
			w.Name("codeDigest")
			w.String(*v.CodeDigest)
		}
		if v.LastModifiedAt != nil {
			w.Name("lastModifiedAt")
			w.Time(*v.LastModifiedAt)
		}
		if v.NetworkId != nil {
			w.Name("networkId")
			w.String(*v.NetworkId)
		}
		if v.SubnetIds != nil {
			w.Name("subnetIds")
			w.List()
			for _, e := range v.SubnetIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.SecurityGroupIds != nil {
			w.Name("securityGroupIds")
			w.List()
			for _, e := range v.SecurityGroupIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.ExecutionRole != nil {
			w.Name("executionRole")
			w.String(*v.ExecutionRole)
		}
		if v.PackageType != nil {
			w.Name("packageType")
			w.String(*v.PackageType)
		}
		if v.Architectures != nil {
			w.Name("architectures")
			w.List()
			for _, e := range v.Architectures {
				w.String(e)
			}
			w.EndList()
		}
		if v.Layers != nil {
			w.Name("layers")
			w.List()
			for _, e := range v.Layers {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ServerlessFunctionAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.CloudProvider != nil {
			w.Name("cloudProvider")
			w.String(*v.CloudProvider)
		}
		if v.CloudAccountId != nil {
			w.Name("cloudAccountId")
			w.String(*v.CloudAccountId)
		}
		if v.CloudPartition != nil {
			w.Name("cloudPartition")
			w.String(*v.CloudPartition)
		}
		if v.CloudRegion != nil {
			w.Name("cloudRegion")
			w.String(*v.CloudRegion)
		}
		if v.CloudOrgId != nil {
			w.Name("cloudOrgId")
			w.String(*v.CloudOrgId)
		}
		if v.FunctionName != nil {
			w.Name("functionName")
			w.String(*v.FunctionName)
		}
		if v.Runtime != nil {
			w.Name("runtime")
			w.String(*v.Runtime)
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
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.LastModifiedAt != nil {
			w.Name("lastModifiedAt")
			w.Time(*v.LastModifiedAt)
		}
		if v.ExploitAvailableActiveFindingsCount != nil {
			w.Name("exploitAvailableActiveFindingsCount")
			w.Int(*v.ExploitAvailableActiveFindingsCount)
		}
		if v.FixAvailableActiveFindingsCount != nil {
			w.Name("fixAvailableActiveFindingsCount")
			w.Int(*v.FixAvailableActiveFindingsCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ServerlessFunctionMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ServerlessFunctionName != nil {
			w.Name("serverlessFunctionName")
			w.String(*v.ServerlessFunctionName)
		}
		if v.Runtime != nil {
			w.Name("runtime")
			w.String(*v.Runtime)
		}
		if v.FunctionTags != nil {
			w.Name("functionTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.FunctionTags)) {
				e := v.FunctionTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SeverityCounts) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.All != nil {
			w.Name("all")
			w.Int(*v.All)
		}
		if v.Medium != nil {
			w.Name("medium")
			w.Int(*v.Medium)
		}
		if v.High != nil {
			w.Name("high")
			w.Int(*v.High)
		}
		if v.Critical != nil {
			w.Name("critical")
			w.Int(*v.Critical)
		}
		if v.Low != nil {
			w.Name("low")
			w.Int(*v.Low)
		}
		if v.Informational != nil {
			w.Name("informational")
			w.Int(*v.Informational)
		}
		if v.Untriaged != nil {
			w.Name("untriaged")
			w.Int(*v.Untriaged)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *State) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("status")
			w.String(*v.Status)
		}
		if v.ErrorCode != nil {
			w.Name("errorCode")
			w.String(*v.ErrorCode)
		}
		if v.ErrorMessage != nil {
			w.Name("errorMessage")
			w.String(*v.ErrorMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Step) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComponentId != nil {
			w.Name("componentId")
			w.String(*v.ComponentId)
		}
		if v.ComponentType != nil {
			w.Name("componentType")
			w.String(*v.ComponentType)
		}
		if v.ComponentArn != nil {
			w.Name("componentArn")
			w.String(*v.ComponentArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TitleAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Title != nil {
			w.Name("title")
			w.String(*v.Title)
		}
		if v.VulnerabilityId != nil {
			w.Name("vulnerabilityId")
			w.String(*v.VulnerabilityId)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Vm) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.VmName != nil {
			w.Name("vmName")
			w.String(*v.VmName)
		}
		if v.VmImageReference != nil {
			w.Name("vmImageReference")
			w.String(*v.VmImageReference)
		}
		if v.IpV4Addresses != nil {
			w.Name("ipV4Addresses")
			w.List()
			for _, e := range v.IpV4Addresses {
				w.String(e)
			}
			w.EndList()
		}
		if v.IpV6Addresses != nil {
			w.Name("ipV6Addresses")
			w.List()
			for _, e := range v.IpV6Addresses {
				w.String(e)
			}
			w.EndList()
		}
		if v.NetworkId != nil {
			w.Name("networkId")
			w.String(*v.NetworkId)
		}
		if v.SubnetIds != nil {
			w.Name("subnetIds")
			w.List()
			for _, e := range v.SubnetIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.SecurityGroupIds != nil {
			w.Name("securityGroupIds")
			w.List()
			for _, e := range v.SecurityGroupIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.LaunchedAt != nil {
			w.Name("launchedAt")
			w.Time(*v.LaunchedAt)
		}
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.ExecutionRole != nil {
			w.Name("executionRole")
			w.String(*v.ExecutionRole)
		}
		if v.KeyName != nil {
			w.Name("keyName")
			w.String(*v.KeyName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *VmInstanceAggregationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.CloudProvider != nil {
			w.Name("cloudProvider")
			w.String(*v.CloudProvider)
		}
		if v.CloudAccountId != nil {
			w.Name("cloudAccountId")
			w.String(*v.CloudAccountId)
		}
		if v.CloudPartition != nil {
			w.Name("cloudPartition")
			w.String(*v.CloudPartition)
		}
		if v.CloudRegion != nil {
			w.Name("cloudRegion")
			w.String(*v.CloudRegion)
		}
		if v.CloudOrgId != nil {
			w.Name("cloudOrgId")
			w.String(*v.CloudOrgId)
		}
		if v.VmImageReference != nil {
			w.Name("vmImageReference")
			w.String(*v.VmImageReference)
		}
		if v.OperatingSystem != nil {
			w.Name("operatingSystem")
			w.String(*v.OperatingSystem)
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
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.SeverityCounts != nil {
			w.Name("severityCounts")
			v.SeverityCounts.AppendDocument(w)
		}
		if v.NetworkFindings != nil {
			w.Name("networkFindings")
			w.Int(*v.NetworkFindings)
		}
		if v.ExploitAvailableActiveFindingsCount != nil {
			w.Name("exploitAvailableActiveFindingsCount")
			w.Int(*v.ExploitAvailableActiveFindingsCount)
		}
		if v.FixAvailableActiveFindingsCount != nil {
			w.Name("fixAvailableActiveFindingsCount")
			w.Int(*v.FixAvailableActiveFindingsCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *VmInstanceMetadata) AppendDocument(w *document.Writer) {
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
		if v.Platform != nil {
			w.Name("platform")
			w.String(*v.Platform)
		}
		if v.InventoryHash != nil {
			w.Name("inventoryHash")
			w.String(*v.InventoryHash)
		}
		if v.VmImageReference != nil {
			w.Name("vmImageReference")
			w.String(*v.VmImageReference)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *VulnerablePackage) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.SourceLayerHash != nil {
			w.Name("sourceLayerHash")
			w.String(*v.SourceLayerHash)
		}
		if v.Epoch != nil {
			w.Name("epoch")
			w.Int(*v.Epoch)
		}
		if v.Release != nil {
			w.Name("release")
			w.String(*v.Release)
		}
		if v.Arch != nil {
			w.Name("arch")
			w.String(*v.Arch)
		}
		if v.PackageManager != nil {
			w.Name("packageManager")
			w.String(*v.PackageManager)
		}
		if v.FilePath != nil {
			w.Name("filePath")
			w.String(*v.FilePath)
		}
		if v.FixedInVersion != nil {
			w.Name("fixedInVersion")
			w.String(*v.FixedInVersion)
		}
		if v.Remediation != nil {
			w.Name("remediation")
			w.String(*v.Remediation)
		}
		if v.SourceLambdaLayerArn != nil {
			w.Name("sourceLambdaLayerArn")
			w.String(*v.SourceLambdaLayerArn)
		}
	}
	w.EndMap()
}
