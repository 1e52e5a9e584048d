// Code generated from gen/models and gen/members/inspector2.txt; DO NOT EDIT.

// Package inspector2 holds the generated types of Inspector2; see package gen.
package inspector2

import "time"

// Account is the structure of that name in the model.
type Account struct {
	AccountId      *string         `wire:"accountId"`
	Status         *string         `wire:"status"`
	ResourceStatus *ResourceStatus `wire:"resourceStatus"`
}

// AccountAggregationResponse is the structure of that name in the model.
type AccountAggregationResponse struct {
	AccountId             *string         `wire:"accountId"`
	SeverityCounts        *SeverityCounts `wire:"severityCounts"`
	ExploitAvailableCount *int64          `wire:"exploitAvailableCount"`
	FixAvailableCount     *int64          `wire:"fixAvailableCount"`
}

// AccountState is the structure of that name in the model.
type AccountState struct {
	AccountId     *string        `wire:"accountId"`
	State         *State         `wire:"state"`
	ResourceState *ResourceState `wire:"resourceState"`
}

// AggregationRequest is the structure of that name in the model.
type AggregationRequest struct {
	Ec2InstanceAggregation *Ec2InstanceAggregation `wire:"ec2InstanceAggregation"`
}

// AggregationResponse is the structure of that name in the model.
type AggregationResponse struct {
	AccountAggregation            *AccountAggregationResponse            `wire:"accountAggregation"`
	AmiAggregation                *AmiAggregationResponse                `wire:"amiAggregation"`
	AwsEcrContainerAggregation    *AwsEcrContainerAggregationResponse    `wire:"awsEcrContainerAggregation"`
	Ec2InstanceAggregation        *Ec2InstanceAggregationResponse        `wire:"ec2InstanceAggregation"`
	FindingTypeAggregation        *FindingTypeAggregationResponse        `wire:"findingTypeAggregation"`
	ImageLayerAggregation         *ImageLayerAggregationResponse         `wire:"imageLayerAggregation"`
	PackageAggregation            *PackageAggregationResponse            `wire:"packageAggregation"`
	RepositoryAggregation         *RepositoryAggregationResponse         `wire:"repositoryAggregation"`
	TitleAggregation              *TitleAggregationResponse              `wire:"titleAggregation"`
	LambdaLayerAggregation        *LambdaLayerAggregationResponse        `wire:"lambdaLayerAggregation"`
	LambdaFunctionAggregation     *LambdaFunctionAggregationResponse     `wire:"lambdaFunctionAggregation"`
	CodeRepositoryAggregation     *CodeRepositoryAggregationResponse     `wire:"codeRepositoryAggregation"`
	VmInstanceAggregation         *VmInstanceAggregationResponse         `wire:"vmInstanceAggregation"`
	ContainerImageAggregation     *ContainerImageAggregationResponse     `wire:"containerImageAggregation"`
	ServerlessFunctionAggregation *ServerlessFunctionAggregationResponse `wire:"serverlessFunctionAggregation"`
}

// AmiAggregationResponse is the structure of that name in the model.
type AmiAggregationResponse struct {
	Ami               *string         `wire:"ami"`
	AccountId         *string         `wire:"accountId"`
	CloudProvider     *string         `wire:"cloudProvider"`
	CloudPartition    *string         `wire:"cloudPartition"`
	CloudRegion       *string         `wire:"cloudRegion"`
	CloudOrgId        *string         `wire:"cloudOrgId"`
	CloudAccountId    *string         `wire:"cloudAccountId"`
	SeverityCounts    *SeverityCounts `wire:"severityCounts"`
	AffectedInstances *int64          `wire:"affectedInstances"`
}

// AwsEc2InstanceDetails is the structure of that name in the model.
type AwsEc2InstanceDetails struct {
	Type                  *string    `wire:"type"`
	ImageId               *string    `wire:"imageId"`
	IpV4Addresses         []string   `wire:"ipV4Addresses"`
	IpV6Addresses         []string   `wire:"ipV6Addresses"`
	KeyName               *string    `wire:"keyName"`
	IamInstanceProfileArn *string    `wire:"iamInstanceProfileArn"`
	VpcId                 *string    `wire:"vpcId"`
	SubnetId              *string    `wire:"subnetId"`
	LaunchedAt            *time.Time `wire:"launchedAt"`
	Platform              *string    `wire:"platform"`
}

// AwsEcrContainerAggregationResponse is the structure of that name in the model.
type AwsEcrContainerAggregationResponse struct {
	ResourceId     *string         `wire:"resourceId"`
	ImageSha       *string         `wire:"imageSha"`
	Repository     *string         `wire:"repository"`
	Architecture   *string         `wire:"architecture"`
	ImageTags      []string        `wire:"imageTags"`
	AccountId      *string         `wire:"accountId"`
	SeverityCounts *SeverityCounts `wire:"severityCounts"`
	LastInUseAt    *time.Time      `wire:"lastInUseAt"`
	InUseCount     *int64          `wire:"inUseCount"`
}

// AwsEcrContainerImageDetails is the structure of that name in the model.
type AwsEcrContainerImageDetails struct {
	RepositoryName *string    `wire:"repositoryName"`
	ImageTags      []string   `wire:"imageTags"`
	PushedAt       *time.Time `wire:"pushedAt"`
	Author         *string    `wire:"author"`
	Architecture   *string    `wire:"architecture"`
	ImageHash      *string    `wire:"imageHash"`
	Registry       *string    `wire:"registry"`
	Platform       *string    `wire:"platform"`
	LastInUseAt    *time.Time `wire:"lastInUseAt"`
	InUseCount     *int64     `wire:"inUseCount"`
}

// AwsLambdaFunctionDetails is the structure of that name in the model.
type AwsLambdaFunctionDetails struct {
	FunctionName     *string          `wire:"functionName"`
	Runtime          *string          `wire:"runtime"`
	CodeSha256       *string          `wire:"codeSha256"`
	Version          *string          `wire:"version"`
	ExecutionRoleArn *string          `wire:"executionRoleArn"`
	Layers           []string         `wire:"layers"`
	VpcConfig        *LambdaVpcConfig `wire:"vpcConfig"`
	PackageType      *string          `wire:"packageType"`
	Architectures    []string         `wire:"architectures"`
	LastModifiedAt   *time.Time       `wire:"lastModifiedAt"`
}

// BatchGetAccountStatusRequest is the structure of that name in the model.
type BatchGetAccountStatusRequest struct {
	AccountIds []string `wire:"accountIds"`
}

// BatchGetAccountStatusResponse is the structure of that name in the model.
type BatchGetAccountStatusResponse struct {
	Accounts       []*AccountState  `wire:"accounts"`
	FailedAccounts []*FailedAccount `wire:"failedAccounts"`
}

// CodeFilePath is the structure of that name in the model.
type CodeFilePath struct {
	FileName  *string `wire:"fileName"`
	FilePath  *string `wire:"filePath"`
	StartLine *int64  `wire:"startLine"`
	EndLine   *int64  `wire:"endLine"`
}

// CodeRepositoryAggregationResponse is the structure of that name in the model.
type CodeRepositoryAggregationResponse struct {
	ProjectNames                        *string         `wire:"projectNames"`
	ProviderType                        *string         `wire:"providerType"`
	SeverityCounts                      *SeverityCounts `wire:"severityCounts"`
	ExploitAvailableActiveFindingsCount *int64          `wire:"exploitAvailableActiveFindingsCount"`
	FixAvailableActiveFindingsCount     *int64          `wire:"fixAvailableActiveFindingsCount"`
	AccountId                           *string         `wire:"accountId"`
	ResourceId                          *string         `wire:"resourceId"`
}

// CodeRepositoryDetails is the structure of that name in the model.
type CodeRepositoryDetails struct {
	ProjectName    *string `wire:"projectName"`
	IntegrationArn *string `wire:"integrationArn"`
	ProviderType   *string `wire:"providerType"`
}

// CodeRepositoryMetadata is the structure of that name in the model.
type CodeRepositoryMetadata struct {
	ProjectName            *string                               `wire:"projectName"`
	IntegrationArn         *string                               `wire:"integrationArn"`
	ProviderType           *string                               `wire:"providerType"`
	ProviderTypeVisibility *string                               `wire:"providerTypeVisibility"`
	LastScannedCommitId    *string                               `wire:"lastScannedCommitId"`
	ScanConfiguration      *ProjectCodeSecurityScanConfiguration `wire:"scanConfiguration"`
	OnDemandScan           *CodeRepositoryOnDemandScan           `wire:"onDemandScan"`
}

// CodeRepositoryOnDemandScan is the structure of that name in the model.
type CodeRepositoryOnDemandScan struct {
	LastScannedCommitId *string     `wire:"lastScannedCommitId"`
	LastScanAt          *time.Time  `wire:"lastScanAt"`
	ScanStatus          *ScanStatus `wire:"scanStatus"`
}

// CodeVulnerabilityDetails is the structure of that name in the model.
type CodeVulnerabilityDetails struct {
	FilePath             *CodeFilePath `wire:"filePath"`
	DetectorTags         []string      `wire:"detectorTags"`
	ReferenceUrls        []string      `wire:"referenceUrls"`
	RuleId               *string       `wire:"ruleId"`
	SourceLambdaLayerArn *string       `wire:"sourceLambdaLayerArn"`
	DetectorId           *string       `wire:"detectorId"`
	DetectorName         *string       `wire:"detectorName"`
	Cwes                 []string      `wire:"cwes"`
}

// ContainerImageAggregationResponse is the structure of that name in the model.
type ContainerImageAggregationResponse struct {
	ResourceId                          *string         `wire:"resourceId"`
	CloudProvider                       *string         `wire:"cloudProvider"`
	CloudAccountId                      *string         `wire:"cloudAccountId"`
	CloudPartition                      *string         `wire:"cloudPartition"`
	CloudRegion                         *string         `wire:"cloudRegion"`
	CloudOrgId                          *string         `wire:"cloudOrgId"`
	ImageDigest                         *string         `wire:"imageDigest"`
	Repository                          *string         `wire:"repository"`
	Registry                            *string         `wire:"registry"`
	Architecture                        *string         `wire:"architecture"`
	ImageTags                           []string        `wire:"imageTags"`
	AccountId                           *string         `wire:"accountId"`
	SeverityCounts                      *SeverityCounts `wire:"severityCounts"`
	LastInUseAt                         *time.Time      `wire:"lastInUseAt"`
	InUseCount                          *int64          `wire:"inUseCount"`
	ExploitAvailableActiveFindingsCount *int64          `wire:"exploitAvailableActiveFindingsCount"`
	FixAvailableActiveFindingsCount     *int64          `wire:"fixAvailableActiveFindingsCount"`
}

// ContainerImageMetadata is the structure of that name in the model.
type ContainerImageMetadata struct {
	ImageTags     []string   `wire:"imageTags"`
	ImagePulledAt *time.Time `wire:"imagePulledAt"`
	LastInUseAt   *time.Time `wire:"lastInUseAt"`
	InUseCount    *int64     `wire:"inUseCount"`
}

// ContainerRegistryMetadata is the structure of that name in the model.
type ContainerRegistryMetadata struct {
	Name *string `wire:"name"`
}

// ContainerRepositoryMetadata is the structure of that name in the model.
type ContainerRepositoryMetadata struct {
	Name          *string `wire:"name"`
	ScanFrequency *string `wire:"scanFrequency"`
}

// CoverageFilterCriteria is the structure of that name in the model.
type CoverageFilterCriteria struct {
	ScanStatusCode   []*CoverageStringFilter `wire:"scanStatusCode"`
	ScanStatusReason []*CoverageStringFilter `wire:"scanStatusReason"`
	AccountId        []*CoverageStringFilter `wire:"accountId"`
	ResourceId       []*CoverageStringFilter `wire:"resourceId"`
	ResourceType     []*CoverageStringFilter `wire:"resourceType"`
	ScanType         []*CoverageStringFilter `wire:"scanType"`
	Ec2InstanceTags  []*CoverageMapFilter    `wire:"ec2InstanceTags"`
}

// CoverageMapFilter is the structure of that name in the model.
type CoverageMapFilter struct {
	Comparison *string `wire:"comparison"`
	Key        *string `wire:"key"`
	Value      *string `wire:"value"`
}

// CoverageStringFilter is the structure of that name in the model.
type CoverageStringFilter struct {
	Comparison *string `wire:"comparison"`
	Value      *string `wire:"value"`
}

// CoveredResource is the structure of that name in the model.
type CoveredResource struct {
	ResourceType      *string               `wire:"resourceType"`
	ResourceId        *string               `wire:"resourceId"`
	AccountId         *string               `wire:"accountId"`
	ScanType          *string               `wire:"scanType"`
	ScanStatus        *ScanStatus           `wire:"scanStatus"`
	ResourceMetadata  *ResourceScanMetadata `wire:"resourceMetadata"`
	LastScannedAt     *time.Time            `wire:"lastScannedAt"`
	ScanMode          *string               `wire:"scanMode"`
	Provider          *string               `wire:"provider"`
	ProviderAccountId *string               `wire:"providerAccountId"`
	ProviderOrgId     *string               `wire:"providerOrgId"`
	ProviderRegion    *string               `wire:"providerRegion"`
	ProviderPartition *string               `wire:"providerPartition"`
}

// CvssScore is the structure of that name in the model.
type CvssScore struct {
	BaseScore     *float64 `wire:"baseScore"`
	ScoringVector *string  `wire:"scoringVector"`
	Version       *string  `wire:"version"`
	Source        *string  `wire:"source"`
}

// CvssScoreAdjustment is the structure of that name in the model.
type CvssScoreAdjustment struct {
	Metric *string `wire:"metric"`
	Reason *string `wire:"reason"`
}

// CvssScoreDetails is the structure of that name in the model.
type CvssScoreDetails struct {
	ScoreSource   *string                `wire:"scoreSource"`
	CvssSource    *string                `wire:"cvssSource"`
	Version       *string                `wire:"version"`
	Score         *float64               `wire:"score"`
	ScoringVector *string                `wire:"scoringVector"`
	Adjustments   []*CvssScoreAdjustment `wire:"adjustments"`
}

// DisableRequest is the structure of that name in the model.
type DisableRequest struct {
	AccountIds    []string `wire:"accountIds"`
	ResourceTypes []string `wire:"resourceTypes"`
}

// DisableResponse is the structure of that name in the model.
type DisableResponse struct {
	Accounts       []*Account       `wire:"accounts"`
	FailedAccounts []*FailedAccount `wire:"failedAccounts"`
}

// Ec2InstanceAggregation is the structure of that name in the model.
type Ec2InstanceAggregation struct {
	Amis             []*StringFilter `wire:"amis"`
	OperatingSystems []*StringFilter `wire:"operatingSystems"`
	InstanceIds      []*StringFilter `wire:"instanceIds"`
	InstanceTags     []*MapFilter    `wire:"instanceTags"`
}

// Ec2InstanceAggregationResponse is the structure of that name in the model.
type Ec2InstanceAggregationResponse struct {
	InstanceId      *string           `wire:"instanceId"`
	Ami             *string           `wire:"ami"`
	OperatingSystem *string           `wire:"operatingSystem"`
	InstanceTags    map[string]string `wire:"instanceTags"`
	AccountId       *string           `wire:"accountId"`
	SeverityCounts  *SeverityCounts   `wire:"severityCounts"`
	NetworkFindings *int64            `wire:"networkFindings"`
}

// Ec2Metadata is the structure of that name in the model.
type Ec2Metadata struct {
	Tags     map[string]string `wire:"tags"`
	AmiId    *string           `wire:"amiId"`
	Platform *string           `wire:"platform"`
}

// EcrContainerImageMetadata is the structure of that name in the model.
type EcrContainerImageMetadata struct {
	Tags          []string   `wire:"tags"`
	ImagePulledAt *time.Time `wire:"imagePulledAt"`
	LastInUseAt   *time.Time `wire:"lastInUseAt"`
	InUseCount    *int64     `wire:"inUseCount"`
}

// EcrRepositoryMetadata is the structure of that name in the model.
type EcrRepositoryMetadata struct {
	Name          *string `wire:"name"`
	ScanFrequency *string `wire:"scanFrequency"`
}

// EnableRequest is the structure of that name in the model.
type EnableRequest struct {
	AccountIds    []string `wire:"accountIds"`
	ResourceTypes []string `wire:"resourceTypes"`
	ClientToken   *string  `wire:"clientToken"`
}

// EnableResponse is the structure of that name in the model.
type EnableResponse struct {
	Accounts       []*Account       `wire:"accounts"`
	FailedAccounts []*FailedAccount `wire:"failedAccounts"`
}

// EpssDetails is the structure of that name in the model.
type EpssDetails struct {
	Score *float64 `wire:"score"`
}

// ExploitabilityDetails is the structure of that name in the model.
type ExploitabilityDetails struct {
	LastKnownExploitAt *time.Time `wire:"lastKnownExploitAt"`
}

// FailedAccount is the structure of that name in the model.
type FailedAccount struct {
	AccountId      *string         `wire:"accountId"`
	Status         *string         `wire:"status"`
	ResourceStatus *ResourceStatus `wire:"resourceStatus"`
	ErrorCode      *string         `wire:"errorCode"`
	ErrorMessage   *string         `wire:"errorMessage"`
}

// FilterCriteria is the structure of that name in the model.
type FilterCriteria struct {
	FindingArn         []*StringFilter  `wire:"findingArn"`
	AwsAccountId       []*StringFilter  `wire:"awsAccountId"`
	FindingType        []*StringFilter  `wire:"findingType"`
	Severity           []*StringFilter  `wire:"severity"`
	FindingStatus      []*StringFilter  `wire:"findingStatus"`
	Title              []*StringFilter  `wire:"title"`
	InspectorScore     []*NumberFilter  `wire:"inspectorScore"`
	ResourceType       []*StringFilter  `wire:"resourceType"`
	ResourceId         []*StringFilter  `wire:"resourceId"`
	ResourceTags       []*MapFilter     `wire:"resourceTags"`
	Ec2InstanceImageId []*StringFilter  `wire:"ec2InstanceImageId"`
	VulnerabilityId    []*StringFilter  `wire:"vulnerabilityId"`
	VulnerablePackages []*PackageFilter `wire:"vulnerablePackages"`
	FixAvailable       []*StringFilter  `wire:"fixAvailable"`
}

// Finding is the structure of that name in the model.
type Finding struct {
	FindingArn                  *string                      `wire:"findingArn"`
	AwsAccountId                *string                      `wire:"awsAccountId"`
	Type                        *string                      `wire:"type"`
	Description                 *string                      `wire:"description"`
	Title                       *string                      `wire:"title"`
	Remediation                 *Remediation                 `wire:"remediation"`
	Severity                    *string                      `wire:"severity"`
	FirstObservedAt             *time.Time                   `wire:"firstObservedAt"`
	LastObservedAt              *time.Time                   `wire:"lastObservedAt"`
	UpdatedAt                   *time.Time                   `wire:"updatedAt"`
	Status                      *string                      `wire:"status"`
	Resources                   []*Resource                  `wire:"resources"`
	InspectorScore              *float64                     `wire:"inspectorScore"`
	InspectorScoreDetails       *InspectorScoreDetails       `wire:"inspectorScoreDetails"`
	NetworkReachabilityDetails  *NetworkReachabilityDetails  `wire:"networkReachabilityDetails"`
	PackageVulnerabilityDetails *PackageVulnerabilityDetails `wire:"packageVulnerabilityDetails"`
	FixAvailable                *string                      `wire:"fixAvailable"`
	ExploitAvailable            *string                      `wire:"exploitAvailable"`
	ExploitabilityDetails       *ExploitabilityDetails       `wire:"exploitabilityDetails"`
	CodeVulnerabilityDetails    *CodeVulnerabilityDetails    `wire:"codeVulnerabilityDetails"`
	Epss                        *EpssDetails                 `wire:"epss"`
}

// FindingTypeAggregationResponse is the structure of that name in the model.
type FindingTypeAggregationResponse struct {
	AccountId             *string         `wire:"accountId"`
	SeverityCounts        *SeverityCounts `wire:"severityCounts"`
	ExploitAvailableCount *int64          `wire:"exploitAvailableCount"`
	FixAvailableCount     *int64          `wire:"fixAvailableCount"`
	CloudProvider         *string         `wire:"cloudProvider"`
	CloudAccountId        *string         `wire:"cloudAccountId"`
	CloudOrgId            *string         `wire:"cloudOrgId"`
	CloudRegion           *string         `wire:"cloudRegion"`
	CloudPartition        *string         `wire:"cloudPartition"`
}

// Image is the structure of that name in the model.
type Image struct {
	RepositoryName *string    `wire:"repositoryName"`
	Registry       *string    `wire:"registry"`
	ImageTags      []string   `wire:"imageTags"`
	ImageDigest    *string    `wire:"imageDigest"`
	PushedAt       *time.Time `wire:"pushedAt"`
	Architecture   *string    `wire:"architecture"`
	Author         *string    `wire:"author"`
	InUseCount     *int64     `wire:"inUseCount"`
	LastInUseAt    *time.Time `wire:"lastInUseAt"`
	Platform       *string    `wire:"platform"`
}

// ImageLayerAggregationResponse is the structure of that name in the model.
type ImageLayerAggregationResponse struct {
	Repository     *string         `wire:"repository"`
	ResourceId     *string         `wire:"resourceId"`
	LayerHash      *string         `wire:"layerHash"`
	AccountId      *string         `wire:"accountId"`
	CloudProvider  *string         `wire:"cloudProvider"`
	CloudAccountId *string         `wire:"cloudAccountId"`
	CloudOrgId     *string         `wire:"cloudOrgId"`
	CloudRegion    *string         `wire:"cloudRegion"`
	CloudPartition *string         `wire:"cloudPartition"`
	SeverityCounts *SeverityCounts `wire:"severityCounts"`
}

// InspectorScoreDetails is the structure of that name in the model.
type InspectorScoreDetails struct {
	AdjustedCvss *CvssScoreDetails `wire:"adjustedCvss"`
}

// LambdaFunctionAggregationResponse is the structure of that name in the model.
type LambdaFunctionAggregationResponse struct {
	ResourceId     *string           `wire:"resourceId"`
	FunctionName   *string           `wire:"functionName"`
	Runtime        *string           `wire:"runtime"`
	LambdaTags     map[string]string `wire:"lambdaTags"`
	AccountId      *string           `wire:"accountId"`
	SeverityCounts *SeverityCounts   `wire:"severityCounts"`
	LastModifiedAt *time.Time        `wire:"lastModifiedAt"`
}

// LambdaFunctionMetadata is the structure of that name in the model.
type LambdaFunctionMetadata struct {
	FunctionTags map[string]string `wire:"functionTags"`
	Layers       []string          `wire:"layers"`
	FunctionName *string           `wire:"functionName"`
	Runtime      *string           `wire:"runtime"`
}

// LambdaLayerAggregationResponse is the structure of that name in the model.
type LambdaLayerAggregationResponse struct {
	FunctionName   *string         `wire:"functionName"`
	ResourceId     *string         `wire:"resourceId"`
	LayerArn       *string         `wire:"layerArn"`
	AccountId      *string         `wire:"accountId"`
	SeverityCounts *SeverityCounts `wire:"severityCounts"`
}

// LambdaVpcConfig is the structure of that name in the model.
type LambdaVpcConfig struct {
	SubnetIds        []string `wire:"subnetIds"`
	SecurityGroupIds []string `wire:"securityGroupIds"`
	VpcId            *string  `wire:"vpcId"`
}

// ListCoverageRequest is the structure of that name in the model.
type ListCoverageRequest struct {
	MaxResults     *int64                  `wire:"maxResults"`
	NextToken      *string                 `wire:"nextToken"`
	FilterCriteria *CoverageFilterCriteria `wire:"filterCriteria"`
}

// ListCoverageResponse is the structure of that name in the model.
type ListCoverageResponse struct {
	NextToken        *string            `wire:"nextToken"`
	CoveredResources []*CoveredResource `wire:"coveredResources"`
}

// ListFindingAggregationsRequest is the structure of that name in the model.
type ListFindingAggregationsRequest struct {
	AggregationType    *string             `wire:"aggregationType"`
	NextToken          *string             `wire:"nextToken"`
	MaxResults         *int64              `wire:"maxResults"`
	AccountIds         []*StringFilter     `wire:"accountIds"`
	AggregationRequest *AggregationRequest `wire:"aggregationRequest"`
}

// ListFindingAggregationsResponse is the structure of that name in the model.
type ListFindingAggregationsResponse struct {
	AggregationType *string                `wire:"aggregationType"`
	Responses       []*AggregationResponse `wire:"responses"`
	NextToken       *string                `wire:"nextToken"`
}

// ListFindingsRequest is the structure of that name in the model.
type ListFindingsRequest struct {
	MaxResults     *int64          `wire:"maxResults"`
	NextToken      *string         `wire:"nextToken"`
	FilterCriteria *FilterCriteria `wire:"filterCriteria"`
	SortCriteria   *SortCriteria   `wire:"sortCriteria"`
}

// ListFindingsResponse is the structure of that name in the model.
type ListFindingsResponse struct {
	NextToken *string    `wire:"nextToken"`
	Findings  []*Finding `wire:"findings"`
}

// MapFilter is the structure of that name in the model.
type MapFilter struct {
	Comparison *string `wire:"comparison"`
	Key        *string `wire:"key"`
	Value      *string `wire:"value"`
}

// NetworkPath is the structure of that name in the model.
type NetworkPath struct {
	Steps []*Step `wire:"steps"`
}

// NetworkReachabilityDetails is the structure of that name in the model.
type NetworkReachabilityDetails struct {
	OpenPortRange *PortRange   `wire:"openPortRange"`
	Protocol      *string      `wire:"protocol"`
	NetworkPath   *NetworkPath `wire:"networkPath"`
}

// NumberFilter is the structure of that name in the model.
type NumberFilter struct {
	UpperInclusive *float64 `wire:"upperInclusive"`
	LowerInclusive *float64 `wire:"lowerInclusive"`
}

// PackageAggregationResponse is the structure of that name in the model.
type PackageAggregationResponse struct {
	PackageName    *string         `wire:"packageName"`
	AccountId      *string         `wire:"accountId"`
	SeverityCounts *SeverityCounts `wire:"severityCounts"`
}

// PackageFilter is the structure of that name in the model.
type PackageFilter struct {
	Name *StringFilter `wire:"name"`
}

// PackageVulnerabilityDetails is the structure of that name in the model.
type PackageVulnerabilityDetails struct {
	VulnerabilityId        *string              `wire:"vulnerabilityId"`
	VulnerablePackages     []*VulnerablePackage `wire:"vulnerablePackages"`
	Source                 *string              `wire:"source"`
	Cvss                   []*CvssScore         `wire:"cvss"`
	RelatedVulnerabilities []string             `wire:"relatedVulnerabilities"`
	SourceUrl              *string              `wire:"sourceUrl"`
	VendorSeverity         *string              `wire:"vendorSeverity"`
	VendorCreatedAt        *time.Time           `wire:"vendorCreatedAt"`
	VendorUpdatedAt        *time.Time           `wire:"vendorUpdatedAt"`
	ReferenceUrls          []string             `wire:"referenceUrls"`
}

// PortRange is the structure of that name in the model.
type PortRange struct {
	Begin *int64 `wire:"begin"`
	End   *int64 `wire:"end"`
}

// ProjectCodeSecurityScanConfiguration is the structure of that name in the model.
type ProjectCodeSecurityScanConfiguration struct {
	PeriodicScanConfigurations              []*ProjectPeriodicScanConfiguration              `wire:"periodicScanConfigurations"`
	ContinuousIntegrationScanConfigurations []*ProjectContinuousIntegrationScanConfiguration `wire:"continuousIntegrationScanConfigurations"`
}

// ProjectContinuousIntegrationScanConfiguration is the structure of that name in the model.
type ProjectContinuousIntegrationScanConfiguration struct {
	SupportedEvent    *string  `wire:"supportedEvent"`
	RuleSetCategories []string `wire:"ruleSetCategories"`
}

// ProjectPeriodicScanConfiguration is the structure of that name in the model.
type ProjectPeriodicScanConfiguration struct {
	FrequencyExpression *string  `wire:"frequencyExpression"`
	RuleSetCategories   []string `wire:"ruleSetCategories"`
}

// Recommendation is the structure of that name in the model.
type Recommendation struct {
	Text *string `wire:"text"`
	Url  *string
}

// Remediation is the structure of that name in the model.
type Remediation struct {
	Recommendation *Recommendation `wire:"recommendation"`
}

// RepositoryAggregationResponse is the structure of that name in the model.
type RepositoryAggregationResponse struct {
	Repository     *string         `wire:"repository"`
	AccountId      *string         `wire:"accountId"`
	CloudProvider  *string         `wire:"cloudProvider"`
	CloudPartition *string         `wire:"cloudPartition"`
	CloudRegion    *string         `wire:"cloudRegion"`
	CloudOrgId     *string         `wire:"cloudOrgId"`
	CloudAccountId *string         `wire:"cloudAccountId"`
	SeverityCounts *SeverityCounts `wire:"severityCounts"`
	AffectedImages *int64          `wire:"affectedImages"`
}

// Resource is the structure of that name in the model.
type Resource struct {
	Type              *string           `wire:"type"`
	Id                *string           `wire:"id"`
	Partition         *string           `wire:"partition"`
	Region            *string           `wire:"region"`
	Tags              map[string]string `wire:"tags"`
	Details           *ResourceDetails  `wire:"details"`
	Provider          *string           `wire:"provider"`
	ProviderAccountId *string           `wire:"providerAccountId"`
	ProviderOrgId     *string           `wire:"providerOrgId"`
}

// ResourceDetails is the structure of that name in the model.
type ResourceDetails struct {
	AwsEc2Instance       *AwsEc2InstanceDetails       `wire:"awsEc2Instance"`
	AwsEcrContainerImage *AwsEcrContainerImageDetails `wire:"awsEcrContainerImage"`
	AwsLambdaFunction    *AwsLambdaFunctionDetails    `wire:"awsLambdaFunction"`
	CodeRepository       *CodeRepositoryDetails       `wire:"codeRepository"`
	Vm                   *Vm                          `wire:"vm"`
	Image                *Image                       `wire:"image"`
	ServerlessFunction   *ServerlessFunction          `wire:"serverlessFunction"`
}

// ResourceScanMetadata is the structure of that name in the model.
type ResourceScanMetadata struct {
	EcrRepository       *EcrRepositoryMetadata       `wire:"ecrRepository"`
	EcrImage            *EcrContainerImageMetadata   `wire:"ecrImage"`
	Ec2                 *Ec2Metadata                 `wire:"ec2"`
	LambdaFunction      *LambdaFunctionMetadata      `wire:"lambdaFunction"`
	CodeRepository      *CodeRepositoryMetadata      `wire:"codeRepository"`
	VmInstance          *VmInstanceMetadata          `wire:"vmInstance"`
	ContainerImage      *ContainerImageMetadata      `wire:"containerImage"`
	ContainerRepository *ContainerRepositoryMetadata `wire:"containerRepository"`
	ContainerRegistry   *ContainerRegistryMetadata   `wire:"containerRegistry"`
	ServerlessFunction  *ServerlessFunctionMetadata  `wire:"serverlessFunction"`
}

// ResourceState is the structure of that name in the model.
type ResourceState struct {
	Ec2            *State `wire:"ec2"`
	Ecr            *State `wire:"ecr"`
	Lambda         *State `wire:"lambda"`
	LambdaCode     *State `wire:"lambdaCode"`
	CodeRepository *State `wire:"codeRepository"`
}

// ResourceStatus is the structure of that name in the model.
type ResourceStatus struct {
	Ec2            *string `wire:"ec2"`
	Ecr            *string `wire:"ecr"`
	Lambda         *string `wire:"lambda"`
	LambdaCode     *string `wire:"lambdaCode"`
	CodeRepository *string `wire:"codeRepository"`
}

// ScanStatus is the structure of that name in the model.
type ScanStatus struct {
	StatusCode *string `wire:"statusCode"`
	Reason     *string `wire:"reason"`
}

// ServerlessFunction is the structure of that name in the model.
type ServerlessFunction struct {
	ServerlessFunctionName *string    `wire:"serverlessFunctionName"`
	Runtime                *string    `wire:"runtime"`
	Version                *string    `wire:"version"`
	CodeDigest             *string    `wire:"codeDigest"`
	LastModifiedAt         *time.Time `wire:"lastModifiedAt"`
	NetworkId              *string    `wire:"networkId"`
	SubnetIds              []string   `wire:"subnetIds"`
	SecurityGroupIds       []string   `wire:"securityGroupIds"`
	ExecutionRole          *string    `wire:"executionRole"`
	PackageType            *string    `wire:"packageType"`
	Architectures          []string   `wire:"architectures"`
	Layers                 []string   `wire:"layers"`
}

// ServerlessFunctionAggregationResponse is the structure of that name in the model.
type ServerlessFunctionAggregationResponse struct {
	ResourceId                          *string           `wire:"resourceId"`
	CloudProvider                       *string           `wire:"cloudProvider"`
	CloudAccountId                      *string           `wire:"cloudAccountId"`
	CloudPartition                      *string           `wire:"cloudPartition"`
	CloudRegion                         *string           `wire:"cloudRegion"`
	CloudOrgId                          *string           `wire:"cloudOrgId"`
	FunctionName                        *string           `wire:"functionName"`
	Runtime                             *string           `wire:"runtime"`
	Tags                                map[string]string `wire:"tags"`
	AccountId                           *string           `wire:"accountId"`
	SeverityCounts                      *SeverityCounts   `wire:"severityCounts"`
	LastModifiedAt                      *time.Time        `wire:"lastModifiedAt"`
	ExploitAvailableActiveFindingsCount *int64            `wire:"exploitAvailableActiveFindingsCount"`
	FixAvailableActiveFindingsCount     *int64            `wire:"fixAvailableActiveFindingsCount"`
}

// ServerlessFunctionMetadata is the structure of that name in the model.
type ServerlessFunctionMetadata struct {
	ServerlessFunctionName *string           `wire:"serverlessFunctionName"`
	Runtime                *string           `wire:"runtime"`
	FunctionTags           map[string]string `wire:"functionTags"`
}

// SeverityCounts is the structure of that name in the model.
type SeverityCounts struct {
	All           *int64 `wire:"all"`
	Medium        *int64 `wire:"medium"`
	High          *int64 `wire:"high"`
	Critical      *int64 `wire:"critical"`
	Low           *int64 `wire:"low"`
	Informational *int64 `wire:"informational"`
	Untriaged     *int64 `wire:"untriaged"`
}

// SortCriteria is the structure of that name in the model.
type SortCriteria struct {
	Field     *string `wire:"field"`
	SortOrder *string `wire:"sortOrder"`
}

// State is the structure of that name in the model.
type State struct {
	Status       *string `wire:"status"`
	ErrorCode    *string `wire:"errorCode"`
	ErrorMessage *string `wire:"errorMessage"`
}

// Step is the structure of that name in the model.
type Step struct {
	ComponentId   *string `wire:"componentId"`
	ComponentType *string `wire:"componentType"`
	ComponentArn  *string `wire:"componentArn"`
}

// StringFilter is the structure of that name in the model.
type StringFilter struct {
	Comparison *string `wire:"comparison"`
	Value      *string `wire:"value"`
}

// TitleAggregationResponse is the structure of that name in the model.
type TitleAggregationResponse struct {
	Title           *string         `wire:"title"`
	VulnerabilityId *string         `wire:"vulnerabilityId"`
	AccountId       *string         `wire:"accountId"`
	SeverityCounts  *SeverityCounts `wire:"severityCounts"`
}

// Vm is the structure of that name in the model.
type Vm struct {
	Type             *string    `wire:"type"`
	VmName           *string    `wire:"vmName"`
	VmImageReference *string    `wire:"vmImageReference"`
	IpV4Addresses    []string   `wire:"ipV4Addresses"`
	IpV6Addresses    []string   `wire:"ipV6Addresses"`
	NetworkId        *string    `wire:"networkId"`
	SubnetIds        []string   `wire:"subnetIds"`
	SecurityGroupIds []string   `wire:"securityGroupIds"`
	LaunchedAt       *time.Time `wire:"launchedAt"`
	Platform         *string    `wire:"platform"`
	ExecutionRole    *string    `wire:"executionRole"`
	KeyName          *string    `wire:"keyName"`
}

// VmInstanceAggregationResponse is the structure of that name in the model.
type VmInstanceAggregationResponse struct {
	ResourceId                          *string           `wire:"resourceId"`
	CloudProvider                       *string           `wire:"cloudProvider"`
	CloudAccountId                      *string           `wire:"cloudAccountId"`
	CloudPartition                      *string           `wire:"cloudPartition"`
	CloudRegion                         *string           `wire:"cloudRegion"`
	CloudOrgId                          *string           `wire:"cloudOrgId"`
	VmImageReference                    *string           `wire:"vmImageReference"`
	OperatingSystem                     *string           `wire:"operatingSystem"`
	Tags                                map[string]string `wire:"tags"`
	AccountId                           *string           `wire:"accountId"`
	SeverityCounts                      *SeverityCounts   `wire:"severityCounts"`
	NetworkFindings                     *int64            `wire:"networkFindings"`
	ExploitAvailableActiveFindingsCount *int64            `wire:"exploitAvailableActiveFindingsCount"`
	FixAvailableActiveFindingsCount     *int64            `wire:"fixAvailableActiveFindingsCount"`
}

// VmInstanceMetadata is the structure of that name in the model.
type VmInstanceMetadata struct {
	Tags             map[string]string `wire:"tags"`
	Platform         *string           `wire:"platform"`
	InventoryHash    *string           `wire:"inventoryHash"`
	VmImageReference *string           `wire:"vmImageReference"`
}

// VulnerablePackage is the structure of that name in the model.
type VulnerablePackage struct {
	Name                 *string `wire:"name"`
	Version              *string `wire:"version"`
	SourceLayerHash      *string `wire:"sourceLayerHash"`
	Epoch                *int64  `wire:"epoch"`
	Release              *string `wire:"release"`
	Arch                 *string `wire:"arch"`
	PackageManager       *string `wire:"packageManager"`
	FilePath             *string `wire:"filePath"`
	FixedInVersion       *string `wire:"fixedInVersion"`
	Remediation          *string `wire:"remediation"`
	SourceLambdaLayerArn *string `wire:"sourceLambdaLayerArn"`
}
