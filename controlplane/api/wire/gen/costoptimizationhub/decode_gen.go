// Code generated from gen/models and gen/members/costoptimizationhub.txt; DO NOT EDIT.

package costoptimizationhub

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *Filter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "restartNeeded":
			v.RestartNeeded = d.Bool(k)
		case "rollbackPossible":
			v.RollbackPossible = d.Bool(k)
		case "implementationEfforts":
			v.ImplementationEfforts = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesImplementationEffort); e != nil {
					v.ImplementationEfforts = append(v.ImplementationEfforts, *e)
				}
			}
			d.Count(k, len(v.ImplementationEfforts), 1, 100)
		case "accountIds":
			v.AccountIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AccountIds = append(v.AccountIds, *e)
				}
			}
			d.Count(k, len(v.AccountIds), 1, 100)
		case "regions":
			v.Regions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Regions = append(v.Regions, *e)
				}
			}
			d.Count(k, len(v.Regions), 1, 100)
		case "resourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesResourceType); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
			d.Count(k, len(v.ResourceTypes), 1, 100)
		case "actionTypes":
			v.ActionTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesActionType); e != nil {
					v.ActionTypes = append(v.ActionTypes, *e)
				}
			}
			d.Count(k, len(v.ActionTypes), 1, 100)
		case "tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 100)
		case "resourceIds":
			v.ResourceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceIds = append(v.ResourceIds, *e)
				}
			}
			d.Count(k, len(v.ResourceIds), 1, 100)
		case "resourceArns":
			v.ResourceArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceArns = append(v.ResourceArns, *e)
				}
			}
			d.Count(k, len(v.ResourceArns), 1, 100)
		case "recommendationIds":
			v.RecommendationIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.RecommendationIds = append(v.RecommendationIds, *e)
				}
			}
			d.Count(k, len(v.RecommendationIds), 1, 100)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListRecommendationSummariesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "filter":
			if e := new(Filter); d.Given(e, k) {
				v.Filter = e
			}
		case "groupBy":
			v.GroupBy = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 0, 1000)
		case "metrics":
			v.Metrics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesSummaryMetrics); e != nil {
					v.Metrics = append(v.Metrics, *e)
				}
			}
			d.Count(k, len(v.Metrics), 1, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupBy != nil, n, "groupBy")
}

// DecodeQuery implements query.Decodable.
func (v *ListRecommendationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "filter":
			if e := new(Filter); d.Given(e, k) {
				v.Filter = e
			}
		case "orderBy":
			if e := new(OrderBy); d.Given(e, k) {
				v.OrderBy = e
			}
		case "includeAllRecommendations":
			v.IncludeAllRecommendations = d.Bool(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 0, 1000)
		case "nextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *OrderBy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "dimension":
			v.Dimension = d.Text(k)
		case "order":
			v.Order = d.Enum(k, valuesOrder)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "key":
			v.Key = d.Text(k)
		case "value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

var valuesActionType = []string{"Rightsize", "Stop", "Upgrade", "PurchaseSavingsPlans", "PurchaseReservedInstances", "MigrateToGraviton", "Delete", "ScaleIn"}

var valuesImplementationEffort = []string{"VeryLow", "Low", "Medium", "High", "VeryHigh"}

var valuesOrder = []string{"Asc", "Desc"}

var valuesResourceType = []string{"Ec2Instance", "LambdaFunction", "EbsVolume", "EcsService", "Ec2AutoScalingGroup", "Ec2InstanceSavingsPlans", "ComputeSavingsPlans", "SageMakerSavingsPlans", "Ec2ReservedInstances", "RdsReservedInstances", "OpenSearchReservedInstances", "RedshiftReservedInstances", "ElastiCacheReservedInstances", "RdsDbInstanceStorage", "RdsDbInstance", "AuroraDbClusterStorage", "DynamoDbReservedCapacity", "MemoryDbReservedInstances", "NatGateway", "DynamoDBTable", "ElastiCacheCluster", "MemoryDBCluster", "DocumentDBCluster", "WorkSpaces", "SageMakerEndpoint"}

var valuesSummaryMetrics = []string{"SavingsPercentage"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRecommendationSummariesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRecommendationSummariesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRecommendationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRecommendationsRequest) Idempotency() (token *string, has bool) { return nil, false }
