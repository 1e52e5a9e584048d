// Code generated from gen/models and gen/members/inspector2.txt; DO NOT EDIT.

package inspector2

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AggregationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "accountAggregation":
			d.Refuse(k, "false", "0")
		case "amiAggregation":
			d.Refuse(k, "false", "0")
		case "awsEcrContainerAggregation":
			d.Refuse(k, "false", "0")
		case "ec2InstanceAggregation":
			if e := new(Ec2InstanceAggregation); d.Given(e, k) {
				v.Ec2InstanceAggregation = e
			}
		case "findingTypeAggregation":
			d.Refuse(k, "false", "0")
		case "imageLayerAggregation":
			d.Refuse(k, "false", "0")
		case "packageAggregation":
			d.Refuse(k, "false", "0")
		case "repositoryAggregation":
			d.Refuse(k, "false", "0")
		case "titleAggregation":
			d.Refuse(k, "false", "0")
		case "lambdaLayerAggregation":
			d.Refuse(k, "false", "0")
		case "lambdaFunctionAggregation":
			d.Refuse(k, "false", "0")
		case "codeRepositoryAggregation":
			d.Refuse(k, "false", "0")
		case "vmInstanceAggregation":
			d.Refuse(k, "false", "0")
		case "containerImageAggregation":
			d.Refuse(k, "false", "0")
		case "serverlessFunctionAggregation":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BatchGetAccountStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "accountIds":
			v.AccountIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AccountIds = append(v.AccountIds, *e)
				}
			}
			d.Count(k, len(v.AccountIds), 0, 100)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CoverageFilterCriteria) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "scanStatusCode":
			v.ScanStatusCode = []*CoverageStringFilter{}
			for k := range d.Items(k, "") {
				e := new(CoverageStringFilter)
				e.DecodeQuery(d, k)
				v.ScanStatusCode = append(v.ScanStatusCode, e)
			}
			d.Count(k, len(v.ScanStatusCode), 1, 10)
		case "scanStatusReason":
			v.ScanStatusReason = []*CoverageStringFilter{}
			for k := range d.Items(k, "") {
				e := new(CoverageStringFilter)
				e.DecodeQuery(d, k)
				v.ScanStatusReason = append(v.ScanStatusReason, e)
			}
			d.Count(k, len(v.ScanStatusReason), 1, 10)
		case "accountId":
			v.AccountId = []*CoverageStringFilter{}
			for k := range d.Items(k, "") {
				e := new(CoverageStringFilter)
				e.DecodeQuery(d, k)
				v.AccountId = append(v.AccountId, e)
			}
			d.Count(k, len(v.AccountId), 1, 10)
		case "resourceId":
			v.ResourceId = []*CoverageStringFilter{}
			for k := range d.Items(k, "") {
				e := new(CoverageStringFilter)
				e.DecodeQuery(d, k)
				v.ResourceId = append(v.ResourceId, e)
			}
			d.Count(k, len(v.ResourceId), 1, 10)
		case "resourceType":
			v.ResourceType = []*CoverageStringFilter{}
			for k := range d.Items(k, "") {
				e := new(CoverageStringFilter)
				e.DecodeQuery(d, k)
				v.ResourceType = append(v.ResourceType, e)
			}
			d.Count(k, len(v.ResourceType), 1, 10)
		case "scanType":
			v.ScanType = []*CoverageStringFilter{}
			for k := range d.Items(k, "") {
				e := new(CoverageStringFilter)
				e.DecodeQuery(d, k)
				v.ScanType = append(v.ScanType, e)
			}
			d.Count(k, len(v.ScanType), 1, 10)
		case "ecrRepositoryName":
			d.Refuse(k, "false", "0")
		case "ecrImageTags":
			d.Refuse(k, "false", "0")
		case "ec2InstanceTags":
			v.Ec2InstanceTags = []*CoverageMapFilter{}
			for k := range d.Items(k, "") {
				e := new(CoverageMapFilter)
				e.DecodeQuery(d, k)
				v.Ec2InstanceTags = append(v.Ec2InstanceTags, e)
			}
			d.Count(k, len(v.Ec2InstanceTags), 1, 10)
		case "lambdaFunctionName":
			d.Refuse(k, "false", "0")
		case "lambdaFunctionTags":
			d.Refuse(k, "false", "0")
		case "lambdaFunctionRuntime":
			d.Refuse(k, "false", "0")
		case "lastScannedAt":
			d.Refuse(k, "false", "0")
		case "scanMode":
			d.Refuse(k, "false", "0")
		case "imagePulledAt":
			d.Refuse(k, "false", "0")
		case "ecrImageLastInUseAt":
			d.Refuse(k, "false", "0")
		case "ecrImageInUseCount":
			d.Refuse(k, "false", "0")
		case "codeRepositoryProjectName":
			d.Refuse(k, "false", "0")
		case "codeRepositoryProviderType":
			d.Refuse(k, "false", "0")
		case "codeRepositoryProviderTypeVisibility":
			d.Refuse(k, "false", "0")
		case "lastScannedCommitId":
			d.Refuse(k, "false", "0")
		case "cloudProvider":
			d.Refuse(k, "false", "0")
		case "cloudProviderAccountId":
			d.Refuse(k, "false", "0")
		case "cloudProviderRegion":
			d.Refuse(k, "false", "0")
		case "cloudVmInstanceTags":
			d.Refuse(k, "false", "0")
		case "cloudContainerImageTags":
			d.Refuse(k, "false", "0")
		case "cloudContainerRepositoryName":
			d.Refuse(k, "false", "0")
		case "cloudContainerRegistryName":
			d.Refuse(k, "false", "0")
		case "cloudServerlessFunctionName":
			d.Refuse(k, "false", "0")
		case "cloudServerlessFunctionRuntime":
			d.Refuse(k, "false", "0")
		case "cloudServerlessFunctionTags":
			d.Refuse(k, "false", "0")
		case "cloudProviderOrgId":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CoverageMapFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "comparison":
			v.Comparison = d.Enum(k, valuesCoverageMapComparison)
		case "key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 2147483647)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Comparison != nil, n, "comparison")
	d.Require(v.Key != nil, n, "key")
}

// DecodeQuery implements query.Decodable.
func (v *CoverageStringFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "comparison":
			v.Comparison = d.Enum(k, valuesCoverageStringComparison)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Comparison != nil, n, "comparison")
	d.Require(v.Value != nil, n, "value")
}

// DecodeQuery implements query.Decodable.
func (v *DisableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "accountIds":
			v.AccountIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AccountIds = append(v.AccountIds, *e)
				}
			}
			d.Count(k, len(v.AccountIds), 0, 100)
		case "resourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesResourceScanType); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
			d.Count(k, len(v.ResourceTypes), 0, 5)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Ec2InstanceAggregation) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "amis":
			v.Amis = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.Amis = append(v.Amis, e)
			}
			d.Count(k, len(v.Amis), 1, 10)
		case "operatingSystems":
			v.OperatingSystems = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.OperatingSystems = append(v.OperatingSystems, e)
			}
			d.Count(k, len(v.OperatingSystems), 1, 10)
		case "instanceIds":
			v.InstanceIds = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.InstanceIds = append(v.InstanceIds, e)
			}
			d.Count(k, len(v.InstanceIds), 1, 10)
		case "instanceTags":
			v.InstanceTags = []*MapFilter{}
			for k := range d.Items(k, "") {
				e := new(MapFilter)
				e.DecodeQuery(d, k)
				v.InstanceTags = append(v.InstanceTags, e)
			}
			d.Count(k, len(v.InstanceTags), 1, 10)
		case "sortOrder":
			d.Refuse(k)
		case "sortBy":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EnableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "accountIds":
			v.AccountIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AccountIds = append(v.AccountIds, *e)
				}
			}
			d.Count(k, len(v.AccountIds), 0, 100)
		case "resourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesResourceScanType); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
			d.Count(k, len(v.ResourceTypes), 1, 5)
		case "clientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceTypes != nil, n, "resourceTypes")
}

// DecodeQuery implements query.Decodable.
func (v *FilterCriteria) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "findingArn":
			v.FindingArn = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.FindingArn = append(v.FindingArn, e)
			}
			d.Count(k, len(v.FindingArn), 1, 10)
		case "awsAccountId":
			v.AwsAccountId = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.AwsAccountId = append(v.AwsAccountId, e)
			}
			d.Count(k, len(v.AwsAccountId), 1, 10)
		case "findingType":
			v.FindingType = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.FindingType = append(v.FindingType, e)
			}
			d.Count(k, len(v.FindingType), 1, 10)
		case "severity":
			v.Severity = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.Severity = append(v.Severity, e)
			}
			d.Count(k, len(v.Severity), 1, 10)
		case "firstObservedAt":
			d.Refuse(k, "false", "0")
		case "lastObservedAt":
			d.Refuse(k, "false", "0")
		case "updatedAt":
			d.Refuse(k, "false", "0")
		case "findingStatus":
			v.FindingStatus = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.FindingStatus = append(v.FindingStatus, e)
			}
			d.Count(k, len(v.FindingStatus), 1, 10)
		case "title":
			v.Title = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.Title = append(v.Title, e)
			}
			d.Count(k, len(v.Title), 1, 10)
		case "inspectorScore":
			v.InspectorScore = []*NumberFilter{}
			for k := range d.Items(k, "") {
				e := new(NumberFilter)
				e.DecodeQuery(d, k)
				v.InspectorScore = append(v.InspectorScore, e)
			}
			d.Count(k, len(v.InspectorScore), 1, 10)
		case "resourceType":
			v.ResourceType = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.ResourceType = append(v.ResourceType, e)
			}
			d.Count(k, len(v.ResourceType), 1, 10)
		case "resourceId":
			v.ResourceId = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.ResourceId = append(v.ResourceId, e)
			}
			d.Count(k, len(v.ResourceId), 1, 10)
		case "resourceTags":
			v.ResourceTags = []*MapFilter{}
			for k := range d.Items(k, "") {
				e := new(MapFilter)
				e.DecodeQuery(d, k)
				v.ResourceTags = append(v.ResourceTags, e)
			}
			d.Count(k, len(v.ResourceTags), 1, 10)
		case "ec2InstanceImageId":
			v.Ec2InstanceImageId = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.Ec2InstanceImageId = append(v.Ec2InstanceImageId, e)
			}
			d.Count(k, len(v.Ec2InstanceImageId), 1, 10)
		case "ec2InstanceVpcId":
			d.Refuse(k, "false", "0")
		case "ec2InstanceSubnetId":
			d.Refuse(k, "false", "0")
		case "ecrImagePushedAt":
			d.Refuse(k, "false", "0")
		case "ecrImageArchitecture":
			d.Refuse(k, "false", "0")
		case "ecrImageRegistry":
			d.Refuse(k, "false", "0")
		case "ecrImageRepositoryName":
			d.Refuse(k, "false", "0")
		case "ecrImageTags":
			d.Refuse(k, "false", "0")
		case "ecrImageHash":
			d.Refuse(k, "false", "0")
		case "ecrImageLastInUseAt":
			d.Refuse(k, "false", "0")
		case "ecrImageInUseCount":
			d.Refuse(k, "false", "0")
		case "portRange":
			d.Refuse(k, "false", "0")
		case "networkProtocol":
			d.Refuse(k, "false", "0")
		case "componentId":
			d.Refuse(k, "false", "0")
		case "componentType":
			d.Refuse(k, "false", "0")
		case "vulnerabilityId":
			v.VulnerabilityId = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.VulnerabilityId = append(v.VulnerabilityId, e)
			}
			d.Count(k, len(v.VulnerabilityId), 1, 10)
		case "vulnerabilitySource":
			d.Refuse(k, "false", "0")
		case "vendorSeverity":
			d.Refuse(k, "false", "0")
		case "vulnerablePackages":
			v.VulnerablePackages = []*PackageFilter{}
			for k := range d.Items(k, "") {
				e := new(PackageFilter)
				e.DecodeQuery(d, k)
				v.VulnerablePackages = append(v.VulnerablePackages, e)
			}
			d.Count(k, len(v.VulnerablePackages), 1, 10)
		case "relatedVulnerabilities":
			d.Refuse(k, "false", "0")
		case "fixAvailable":
			v.FixAvailable = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.FixAvailable = append(v.FixAvailable, e)
			}
			d.Count(k, len(v.FixAvailable), 1, 10)
		case "lambdaFunctionName":
			d.Refuse(k, "false", "0")
		case "lambdaFunctionLayers":
			d.Refuse(k, "false", "0")
		case "lambdaFunctionRuntime":
			d.Refuse(k, "false", "0")
		case "lambdaFunctionLastModifiedAt":
			d.Refuse(k, "false", "0")
		case "lambdaFunctionExecutionRoleArn":
			d.Refuse(k, "false", "0")
		case "exploitAvailable":
			d.Refuse(k, "false", "0")
		case "codeVulnerabilityDetectorName":
			d.Refuse(k, "false", "0")
		case "codeVulnerabilityDetectorTags":
			d.Refuse(k, "false", "0")
		case "codeVulnerabilityFilePath":
			d.Refuse(k, "false", "0")
		case "epssScore":
			d.Refuse(k, "false", "0")
		case "codeRepositoryProjectName":
			d.Refuse(k, "false", "0")
		case "codeRepositoryProviderType":
			d.Refuse(k, "false", "0")
		case "cloudProvider":
			d.Refuse(k, "false", "0")
		case "cloudProviderRegion":
			d.Refuse(k, "false", "0")
		case "cloudProviderAccountId":
			d.Refuse(k, "false", "0")
		case "cloudProviderOrgId":
			d.Refuse(k, "false", "0")
		case "cloudVmImageReference":
			d.Refuse(k, "false", "0")
		case "cloudVmNetworkId":
			d.Refuse(k, "false", "0")
		case "cloudVmSubnetIds":
			d.Refuse(k, "false", "0")
		case "cloudImageRepositoryName":
			d.Refuse(k, "false", "0")
		case "cloudImageRegistry":
			d.Refuse(k, "false", "0")
		case "cloudImageDigest":
			d.Refuse(k, "false", "0")
		case "cloudImageTags":
			d.Refuse(k, "false", "0")
		case "cloudImagePushedAt":
			d.Refuse(k, "false", "0")
		case "cloudImageArchitecture":
			d.Refuse(k, "false", "0")
		case "cloudImageLastInUseAt":
			d.Refuse(k, "false", "0")
		case "cloudImageInUseCount":
			d.Refuse(k, "false", "0")
		case "cloudServerlessFunctionName":
			d.Refuse(k, "false", "0")
		case "cloudServerlessFunctionRuntime":
			d.Refuse(k, "false", "0")
		case "cloudServerlessFunctionLastModifiedAt":
			d.Refuse(k, "false", "0")
		case "cloudServerlessFunctionExecutionRole":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListCoverageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 200)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 1000000)
		case "filterCriteria":
			if e := new(CoverageFilterCriteria); d.Given(e, k) {
				v.FilterCriteria = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListFindingAggregationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "aggregationType":
			v.AggregationType = d.Enum(k, valuesAggregationType)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 1000000)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "accountIds":
			v.AccountIds = []*StringFilter{}
			for k := range d.Items(k, "") {
				e := new(StringFilter)
				e.DecodeQuery(d, k)
				v.AccountIds = append(v.AccountIds, e)
			}
			d.Count(k, len(v.AccountIds), 1, 10)
		case "aggregationRequest":
			if e := new(AggregationRequest); d.Given(e, k) {
				v.AggregationRequest = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AggregationType != nil, n, "aggregationType")
}

// DecodeQuery implements query.Decodable.
func (v *ListFindingsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 1000000)
		case "filterCriteria":
			if e := new(FilterCriteria); d.Given(e, k) {
				v.FilterCriteria = e
			}
		case "sortCriteria":
			if e := new(SortCriteria); d.Given(e, k) {
				v.SortCriteria = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MapFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "comparison":
			v.Comparison = d.Enum(k, valuesMapComparison)
		case "key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Comparison != nil, n, "comparison")
	d.Require(v.Key != nil, n, "key")
}

// DecodeQuery implements query.Decodable.
func (v *NumberFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "upperInclusive":
			v.UpperInclusive = d.Float(k)
		case "lowerInclusive":
			v.LowerInclusive = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PackageFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			if e := new(StringFilter); d.Given(e, k) {
				v.Name = e
			}
		case "version":
			d.Refuse(k, "false", "0")
		case "epoch":
			d.Refuse(k, "false", "0")
		case "release":
			d.Refuse(k, "false", "0")
		case "architecture":
			d.Refuse(k, "false", "0")
		case "sourceLayerHash":
			d.Refuse(k, "false", "0")
		case "sourceLambdaLayerArn":
			d.Refuse(k, "false", "0")
		case "filePath":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SortCriteria) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "field":
			v.Field = d.Enum(k, valuesSortField)
		case "sortOrder":
			v.SortOrder = d.Enum(k, valuesSortOrder)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Field != nil, n, "field")
	d.Require(v.SortOrder != nil, n, "sortOrder")
}

// DecodeQuery implements query.Decodable.
func (v *StringFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "comparison":
			v.Comparison = d.Enum(k, valuesStringComparison)
		case "value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Comparison != nil, n, "comparison")
	d.Require(v.Value != nil, n, "value")
}

var valuesAggregationType = []string{"FINDING_TYPE", "PACKAGE", "TITLE", "REPOSITORY", "AMI", "AWS_EC2_INSTANCE", "AWS_ECR_CONTAINER", "IMAGE_LAYER", "ACCOUNT", "AWS_LAMBDA_FUNCTION", "LAMBDA_LAYER", "CODE_REPOSITORY", "VM_INSTANCE", "CONTAINER_IMAGE", "SERVERLESS_FUNCTION"}

var valuesCoverageMapComparison = []string{"EQUALS"}

var valuesCoverageStringComparison = []string{"EQUALS", "NOT_EQUALS"}

var valuesMapComparison = []string{"EQUALS"}

var valuesResourceScanType = []string{"EC2", "ECR", "LAMBDA", "LAMBDA_CODE", "CODE_REPOSITORY"}

var valuesSortField = []string{"AWS_ACCOUNT_ID", "FINDING_TYPE", "SEVERITY", "FIRST_OBSERVED_AT", "LAST_OBSERVED_AT", "FINDING_STATUS", "RESOURCE_TYPE", "ECR_IMAGE_PUSHED_AT", "ECR_IMAGE_REPOSITORY_NAME", "ECR_IMAGE_REGISTRY", "NETWORK_PROTOCOL", "COMPONENT_TYPE", "VULNERABILITY_ID", "VULNERABILITY_SOURCE", "INSPECTOR_SCORE", "VENDOR_SEVERITY", "EPSS_SCORE"}

var valuesSortOrder = []string{"ASC", "DESC"}

var valuesStringComparison = []string{"EQUALS", "PREFIX", "NOT_EQUALS"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *BatchGetAccountStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *BatchGetAccountStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListCoverageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListCoverageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListFindingAggregationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListFindingAggregationsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListFindingsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListFindingsRequest) Idempotency() (token *string, has bool) { return nil, false }
