// Code generated from gen/models and gen/members/cloudwatch.txt; DO NOT EDIT.

package cloudwatch

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AnomalyDetectorConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ExcludedTimeRanges":
			v.ExcludedTimeRanges = []*Range{}
			for k := range d.Items(k, "member") {
				e := new(Range)
				e.DecodeQuery(d, k)
				v.ExcludedTimeRanges = append(v.ExcludedTimeRanges, e)
			}
		case "MetricTimezone":
			v.MetricTimezone = d.Text(k)
			d.Length(k, v.MetricTimezone, 0, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAlarmsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AlarmNames":
			v.AlarmNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AlarmNames = append(v.AlarmNames, *e)
				}
			}
			d.Count(k, len(v.AlarmNames), 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.AlarmNames) > 0, n, "AlarmNames")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAnomalyDetectorInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AnomalyDetectorId":
			v.AnomalyDetectorId = d.Text(k)
			d.Length(k, v.AnomalyDetectorId, 1, 128)
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		case "Stat":
			v.Stat = d.Text(k)
			d.Length(k, v.Stat, 0, 50)
		case "SingleMetricAnomalyDetector":
			if e := new(SingleMetricAnomalyDetector); d.Given(e, k) {
				v.SingleMetricAnomalyDetector = e
			}
		case "MetricMathAnomalyDetector":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteDashboardsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DashboardNames":
			v.DashboardNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.DashboardNames = append(v.DashboardNames, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.DashboardNames) > 0, n, "DashboardNames")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAlarmHistoryInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AlarmName":
			v.AlarmName = d.Text(k)
			d.Length(k, v.AlarmName, 1, 255)
		case "AlarmContributorId":
			d.Refuse(k)
		case "AlarmTypes":
			v.AlarmTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesAlarmType); e != nil {
					v.AlarmTypes = append(v.AlarmTypes, *e)
				}
			}
		case "HistoryItemType":
			v.HistoryItemType = d.Enum(k, valuesHistoryItemType)
		case "StartDate":
			v.StartDate = d.Time(k)
		case "EndDate":
			v.EndDate = d.Time(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
			d.InRange(k, v.MaxRecords, 1, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "ScanBy":
			v.ScanBy = d.Enum(k, valuesScanBy)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAlarmsForMetricInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "Statistic":
			v.Statistic = d.Enum(k, valuesStatistic)
		case "ExtendedStatistic":
			v.ExtendedStatistic = d.Text(k)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		case "Period":
			v.Period = d.Int(k, 32)
			d.InRange(k, v.Period, 1, 9223372036854775807)
		case "Unit":
			v.Unit = d.Enum(k, valuesStandardUnit)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MetricName != nil, n, "MetricName")
	d.Require(v.Namespace != nil, n, "Namespace")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAlarmsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AlarmNames":
			v.AlarmNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AlarmNames = append(v.AlarmNames, *e)
				}
			}
			d.Count(k, len(v.AlarmNames), 0, 100)
		case "AlarmNamePrefix":
			v.AlarmNamePrefix = d.Text(k)
			d.Length(k, v.AlarmNamePrefix, 1, 255)
		case "AlarmTypes":
			v.AlarmTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesAlarmType); e != nil {
					v.AlarmTypes = append(v.AlarmTypes, *e)
				}
			}
		case "ChildrenOfAlarmName":
			v.ChildrenOfAlarmName = d.Text(k)
			d.Length(k, v.ChildrenOfAlarmName, 1, 255)
		case "ParentsOfAlarmName":
			v.ParentsOfAlarmName = d.Text(k)
			d.Length(k, v.ParentsOfAlarmName, 1, 255)
		case "StateValue":
			v.StateValue = d.Enum(k, valuesStateValue)
		case "ActionPrefix":
			v.ActionPrefix = d.Text(k)
			d.Length(k, v.ActionPrefix, 1, 1024)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
			d.InRange(k, v.MaxRecords, 1, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAnomalyDetectorsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AnomalyDetectorIds":
			v.AnomalyDetectorIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AnomalyDetectorIds = append(v.AnomalyDetectorIds, *e)
				}
			}
			d.Count(k, len(v.AnomalyDetectorIds), 0, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		case "AnomalyDetectorTypes":
			v.AnomalyDetectorTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesAnomalyDetectorType); e != nil {
					v.AnomalyDetectorTypes = append(v.AnomalyDetectorTypes, *e)
				}
			}
			d.Count(k, len(v.AnomalyDetectorTypes), 0, 2)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Dimension) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 255)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *DimensionFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 255)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DisableAlarmActionsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AlarmNames":
			v.AlarmNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AlarmNames = append(v.AlarmNames, *e)
				}
			}
			d.Count(k, len(v.AlarmNames), 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.AlarmNames) > 0, n, "AlarmNames")
}

// DecodeQuery implements query.Decodable.
func (v *EnableAlarmActionsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AlarmNames":
			v.AlarmNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AlarmNames = append(v.AlarmNames, *e)
				}
			}
			d.Count(k, len(v.AlarmNames), 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.AlarmNames) > 0, n, "AlarmNames")
}

// DecodeQuery implements query.Decodable.
func (v *Entity) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyAttributes":
			v.KeyAttributes = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.KeyAttributes[name] = *e
				}
			}
			d.Count(k, len(v.KeyAttributes), 2, 4)
		case "Attributes":
			v.Attributes = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Attributes[name] = *e
				}
			}
			d.Count(k, len(v.Attributes), 0, 10)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EntityMetricData) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Entity":
			if e := new(Entity); d.Given(e, k) {
				v.Entity = e
			}
		case "MetricData":
			v.MetricData = []*MetricDatum{}
			for k := range d.Items(k, "member") {
				e := new(MetricDatum)
				e.DecodeQuery(d, k)
				v.MetricData = append(v.MetricData, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetDashboardInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DashboardName":
			v.DashboardName = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DashboardName != nil, n, "DashboardName")
}

// DecodeQuery implements query.Decodable.
func (v *GetMetricDataInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricDataQueries":
			v.MetricDataQueries = []*MetricDataQuery{}
			for k := range d.Items(k, "member") {
				e := new(MetricDataQuery)
				e.DecodeQuery(d, k)
				v.MetricDataQueries = append(v.MetricDataQueries, e)
			}
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "ScanBy":
			v.ScanBy = d.Enum(k, valuesScanBy)
		case "MaxDatapoints":
			v.MaxDatapoints = d.Int(k, 32)
		case "LabelOptions":
			if e := new(LabelOptions); d.Given(e, k) {
				v.LabelOptions = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.MetricDataQueries) > 0, n, "MetricDataQueries")
	d.Require(v.StartTime != nil, n, "StartTime")
	d.Require(v.EndTime != nil, n, "EndTime")
}

// DecodeQuery implements query.Decodable.
func (v *GetMetricStatisticsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		case "Period":
			v.Period = d.Int(k, 32)
			d.InRange(k, v.Period, 1, 9223372036854775807)
		case "Statistics":
			v.Statistics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesStatistic); e != nil {
					v.Statistics = append(v.Statistics, *e)
				}
			}
			d.Count(k, len(v.Statistics), 1, 5)
		case "ExtendedStatistics":
			v.ExtendedStatistics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ExtendedStatistics = append(v.ExtendedStatistics, *e)
				}
			}
			d.Count(k, len(v.ExtendedStatistics), 1, 10)
		case "Unit":
			v.Unit = d.Enum(k, valuesStandardUnit)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Namespace != nil, n, "Namespace")
	d.Require(v.MetricName != nil, n, "MetricName")
	d.Require(v.StartTime != nil, n, "StartTime")
	d.Require(v.EndTime != nil, n, "EndTime")
	d.Require(v.Period != nil, n, "Period")
}

// DecodeQuery implements query.Decodable.
func (v *LabelOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Timezone":
			v.Timezone = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListDashboardsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DashboardNamePrefix":
			v.DashboardNamePrefix = d.Text(k)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListMetricsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Dimensions":
			v.Dimensions = []*DimensionFilter{}
			for k := range d.Items(k, "member") {
				e := new(DimensionFilter)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 10)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "RecentlyActive":
			v.RecentlyActive = d.Enum(k, valuesRecentlyActive)
		case "IncludeLinkedAccounts":
			v.IncludeLinkedAccounts = d.Bool(k)
		case "OwningAccount":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
}

// DecodeQuery implements query.Decodable.
func (v *Metric) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MetricCharacteristics) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PeriodicSpikes":
			v.PeriodicSpikes = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MetricDataQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 1, 255)
		case "MetricStat":
			if e := new(MetricStat); d.Given(e, k) {
				v.MetricStat = e
			}
		case "Expression":
			v.Expression = d.Text(k)
			d.Length(k, v.Expression, 1, 2048)
		case "Label":
			v.Label = d.Text(k)
		case "ReturnData":
			v.ReturnData = d.Bool(k)
		case "Period":
			v.Period = d.Int(k, 32)
			d.InRange(k, v.Period, 1, 9223372036854775807)
		case "AccountId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *MetricDatum) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		case "Timestamp":
			v.Timestamp = d.Time(k)
		case "Value":
			v.Value = d.Float(k)
		case "StatisticValues":
			if e := new(StatisticSet); d.Given(e, k) {
				v.StatisticValues = e
			}
		case "Values":
			v.Values = []float64{}
			for k := range d.Items(k, "member") {
				if e := d.Float(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		case "Counts":
			v.Counts = []float64{}
			for k := range d.Items(k, "member") {
				if e := d.Float(k); e != nil {
					v.Counts = append(v.Counts, *e)
				}
			}
		case "Unit":
			v.Unit = d.Enum(k, valuesStandardUnit)
		case "StorageResolution":
			v.StorageResolution = d.Int(k, 32)
			d.InRange(k, v.StorageResolution, 1, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MetricName != nil, n, "MetricName")
}

// DecodeQuery implements query.Decodable.
func (v *MetricStat) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Metric":
			if e := new(Metric); d.Given(e, k) {
				v.Metric = e
			}
		case "Period":
			v.Period = d.Int(k, 32)
			d.InRange(k, v.Period, 1, 9223372036854775807)
		case "Stat":
			v.Stat = d.Text(k)
		case "Unit":
			v.Unit = d.Enum(k, valuesStandardUnit)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Metric != nil, n, "Metric")
	d.Require(v.Period != nil, n, "Period")
	d.Require(v.Stat != nil, n, "Stat")
}

// DecodeQuery implements query.Decodable.
func (v *PutAnomalyDetectorInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		case "Stat":
			v.Stat = d.Text(k)
			d.Length(k, v.Stat, 0, 50)
		case "Configuration":
			if e := new(AnomalyDetectorConfiguration); d.Given(e, k) {
				v.Configuration = e
			}
		case "MetricCharacteristics":
			if e := new(MetricCharacteristics); d.Given(e, k) {
				v.MetricCharacteristics = e
			}
		case "SingleMetricAnomalyDetector":
			if e := new(SingleMetricAnomalyDetector); d.Given(e, k) {
				v.SingleMetricAnomalyDetector = e
			}
		case "MetricMathAnomalyDetector":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PutCompositeAlarmInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ActionsEnabled":
			v.ActionsEnabled = d.Bool(k)
		case "AlarmActions":
			v.AlarmActions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AlarmActions = append(v.AlarmActions, *e)
				}
			}
			d.Count(k, len(v.AlarmActions), 0, 5)
		case "AlarmDescription":
			v.AlarmDescription = d.Text(k)
			d.Length(k, v.AlarmDescription, 0, 1024)
		case "AlarmName":
			v.AlarmName = d.Text(k)
			d.Length(k, v.AlarmName, 1, 255)
		case "AlarmRule":
			v.AlarmRule = d.Text(k)
			d.Length(k, v.AlarmRule, 1, 10240)
		case "InsufficientDataActions":
			v.InsufficientDataActions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InsufficientDataActions = append(v.InsufficientDataActions, *e)
				}
			}
			d.Count(k, len(v.InsufficientDataActions), 0, 5)
		case "OKActions":
			v.OKActions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.OKActions = append(v.OKActions, *e)
				}
			}
			d.Count(k, len(v.OKActions), 0, 5)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "ActionsSuppressor":
			v.ActionsSuppressor = d.Text(k)
			d.Length(k, v.ActionsSuppressor, 1, 1600)
		case "ActionsSuppressorWaitPeriod":
			v.ActionsSuppressorWaitPeriod = d.Int(k, 32)
		case "ActionsSuppressorExtensionPeriod":
			v.ActionsSuppressorExtensionPeriod = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AlarmName != nil, n, "AlarmName")
	d.Require(v.AlarmRule != nil, n, "AlarmRule")
}

// DecodeQuery implements query.Decodable.
func (v *PutDashboardInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DashboardName":
			v.DashboardName = d.Text(k)
		case "DashboardBody":
			v.DashboardBody = d.Text(k)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DashboardName != nil, n, "DashboardName")
	d.Require(v.DashboardBody != nil, n, "DashboardBody")
}

// DecodeQuery implements query.Decodable.
func (v *PutMetricAlarmInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AlarmName":
			v.AlarmName = d.Text(k)
			d.Length(k, v.AlarmName, 1, 255)
		case "AlarmDescription":
			v.AlarmDescription = d.Text(k)
			d.Length(k, v.AlarmDescription, 0, 1024)
		case "ActionsEnabled":
			v.ActionsEnabled = d.Bool(k)
		case "OKActions":
			v.OKActions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.OKActions = append(v.OKActions, *e)
				}
			}
			d.Count(k, len(v.OKActions), 0, 5)
		case "AlarmActions":
			v.AlarmActions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AlarmActions = append(v.AlarmActions, *e)
				}
			}
			d.Count(k, len(v.AlarmActions), 0, 5)
		case "InsufficientDataActions":
			v.InsufficientDataActions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InsufficientDataActions = append(v.InsufficientDataActions, *e)
				}
			}
			d.Count(k, len(v.InsufficientDataActions), 0, 5)
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "Statistic":
			v.Statistic = d.Enum(k, valuesStatistic)
		case "ExtendedStatistic":
			v.ExtendedStatistic = d.Text(k)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		case "Period":
			v.Period = d.Int(k, 32)
			d.InRange(k, v.Period, 1, 9223372036854775807)
		case "Unit":
			v.Unit = d.Enum(k, valuesStandardUnit)
		case "EvaluationPeriods":
			v.EvaluationPeriods = d.Int(k, 32)
			d.InRange(k, v.EvaluationPeriods, 1, 9223372036854775807)
		case "DatapointsToAlarm":
			v.DatapointsToAlarm = d.Int(k, 32)
			d.InRange(k, v.DatapointsToAlarm, 1, 9223372036854775807)
		case "Threshold":
			v.Threshold = d.Float(k)
		case "ComparisonOperator":
			v.ComparisonOperator = d.Enum(k, valuesComparisonOperator)
		case "TreatMissingData":
			v.TreatMissingData = d.Text(k)
			d.Length(k, v.TreatMissingData, 1, 255)
		case "EvaluateLowSampleCountPercentile":
			v.EvaluateLowSampleCountPercentile = d.Text(k)
			d.Length(k, v.EvaluateLowSampleCountPercentile, 1, 255)
		case "Metrics":
			v.Metrics = []*MetricDataQuery{}
			for k := range d.Items(k, "member") {
				e := new(MetricDataQuery)
				e.DecodeQuery(d, k)
				v.Metrics = append(v.Metrics, e)
			}
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "ThresholdMetricId":
			v.ThresholdMetricId = d.Text(k)
			d.Length(k, v.ThresholdMetricId, 1, 255)
		case "EvaluationWindow":
			d.Refuse(k, "false", "0")
		case "WarmUpConfiguration":
			d.Refuse(k, "false", "0")
		case "EvaluationCriteria":
			d.Refuse(k, "false", "0")
		case "EvaluationInterval":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AlarmName != nil, n, "AlarmName")
	d.Require(v.EvaluationPeriods != nil, n, "EvaluationPeriods")
	d.Require(v.ComparisonOperator != nil, n, "ComparisonOperator")
}

// DecodeQuery implements query.Decodable.
func (v *PutMetricDataInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "MetricData":
			v.MetricData = []*MetricDatum{}
			for k := range d.Items(k, "member") {
				e := new(MetricDatum)
				e.DecodeQuery(d, k)
				v.MetricData = append(v.MetricData, e)
			}
		case "EntityMetricData":
			v.EntityMetricData = []*EntityMetricData{}
			for k := range d.Items(k, "member") {
				e := new(EntityMetricData)
				e.DecodeQuery(d, k)
				v.EntityMetricData = append(v.EntityMetricData, e)
			}
		case "StrictEntityValidation":
			v.StrictEntityValidation = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Namespace != nil, n, "Namespace")
}

// DecodeQuery implements query.Decodable.
func (v *Range) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StartTime != nil, n, "StartTime")
	d.Require(v.EndTime != nil, n, "EndTime")
}

// DecodeQuery implements query.Decodable.
func (v *SetAlarmStateInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AlarmName":
			v.AlarmName = d.Text(k)
			d.Length(k, v.AlarmName, 1, 255)
		case "StateValue":
			v.StateValue = d.Enum(k, valuesStateValue)
		case "StateReason":
			v.StateReason = d.Text(k)
			d.Length(k, v.StateReason, 0, 1023)
		case "StateReasonData":
			v.StateReasonData = d.Text(k)
			d.Length(k, v.StateReasonData, 0, 4000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AlarmName != nil, n, "AlarmName")
	d.Require(v.StateValue != nil, n, "StateValue")
	d.Require(v.StateReason != nil, n, "StateReason")
}

// DecodeQuery implements query.Decodable.
func (v *SingleMetricAnomalyDetector) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 1, 255)
		case "Namespace":
			v.Namespace = d.Text(k)
			d.Length(k, v.Namespace, 1, 255)
		case "MetricName":
			v.MetricName = d.Text(k)
			d.Length(k, v.MetricName, 1, 255)
		case "Dimensions":
			v.Dimensions = []*Dimension{}
			for k := range d.Items(k, "member") {
				e := new(Dimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
			d.Count(k, len(v.Dimensions), 0, 30)
		case "Stat":
			v.Stat = d.Text(k)
			d.Length(k, v.Stat, 0, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *StatisticSet) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SampleCount":
			v.SampleCount = d.Float(k)
		case "Sum":
			v.Sum = d.Float(k)
		case "Minimum":
			v.Minimum = d.Float(k)
		case "Maximum":
			v.Maximum = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SampleCount != nil, n, "SampleCount")
	d.Require(v.Sum != nil, n, "Sum")
	d.Require(v.Minimum != nil, n, "Minimum")
	d.Require(v.Maximum != nil, n, "Maximum")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1024)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1024)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

var valuesAlarmType = []string{"CompositeAlarm", "MetricAlarm", "LogAlarm"}

var valuesAnomalyDetectorType = []string{"SINGLE_METRIC", "METRIC_MATH"}

var valuesComparisonOperator = []string{"GreaterThanOrEqualToThreshold", "GreaterThanThreshold", "LessThanThreshold", "LessThanOrEqualToThreshold", "LessThanLowerOrGreaterThanUpperThreshold", "LessThanLowerThreshold", "GreaterThanUpperThreshold"}

var valuesHistoryItemType = []string{"ConfigurationUpdate", "StateUpdate", "Action", "AlarmContributorStateUpdate", "AlarmContributorAction"}

var valuesRecentlyActive = []string{"PT3H"}

var valuesScanBy = []string{"TimestampDescending", "TimestampAscending"}

var valuesStandardUnit = []string{"Seconds", "Microseconds", "Milliseconds", "Bytes", "Kilobytes", "Megabytes", "Gigabytes", "Terabytes", "Bits", "Kilobits", "Megabits", "Gigabits", "Terabits", "Percent", "Count", "Bytes/Second", "Kilobytes/Second", "Megabytes/Second", "Gigabytes/Second", "Terabytes/Second", "Bits/Second", "Kilobits/Second", "Megabits/Second", "Gigabits/Second", "Terabits/Second", "Count/Second", "None"}

var valuesStateValue = []string{"OK", "ALARM", "INSUFFICIENT_DATA"}

var valuesStatistic = []string{"SampleCount", "Average", "Sum", "Minimum", "Maximum"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAlarmsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAlarmsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAnomalyDetectorInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAnomalyDetectorInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteDashboardsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteDashboardsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAlarmHistoryInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAlarmHistoryInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAlarmsForMetricInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAlarmsForMetricInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAlarmsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAlarmsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAnomalyDetectorsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAnomalyDetectorsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableAlarmActionsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableAlarmActionsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableAlarmActionsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableAlarmActionsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetDashboardInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetDashboardInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetMetricDataInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetMetricDataInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetMetricStatisticsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetMetricStatisticsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListDashboardsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListDashboardsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListMetricsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListMetricsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutAnomalyDetectorInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutAnomalyDetectorInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutCompositeAlarmInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutCompositeAlarmInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *PutCompositeAlarmInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutDashboardInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutDashboardInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *PutDashboardInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutMetricAlarmInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutMetricAlarmInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *PutMetricAlarmInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutMetricDataInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutMetricDataInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetAlarmStateInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetAlarmStateInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceInput) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceInput) RemovedTagKeys() []string { return v.TagKeys }
