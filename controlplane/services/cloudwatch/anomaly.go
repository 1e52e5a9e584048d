package cloudwatch

import (
	"cmp"
	"iter"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/base/ptr"
)

// AWS's limits.
const maxDetectors, maxExcluded = 500, 10

func (a *api) registerDetectors(r *kit.Registry) {
	spec := func(name string) wire.Spec { return kit.Spec(cloudwatch.Service, name, "metric") }
	wire.Handle(r, spec("PutAnomalyDetector"), putDetector)
	wire.Handle(r, spec("DescribeAnomalyDetectors"), a.describeDetectors)
	wire.Handle(r, spec("DeleteAnomalyDetector"), deleteDetector)
}

func checkBand(a *model.Alarm) error {
	_, onBand := alarm.BandComparisons[a.Compare]
	switch {
	case onBand != (a.Band != "") || (onBand && a.Limit != 0):
		return invalid("ThresholdMetricId replaces Threshold, and belongs with the comparison operators that name a lower or upper threshold.")
	case !onBand:
	case !slices.ContainsFunc(a.Queries, func(q model.MetricQuery) bool { return q.ID == a.Band && metric.IsBand(q.Expression) }):
		return invalid("ThresholdMetricId must be the Id of a query with the expression %s.", metric.BandFunction)
	case slices.ContainsFunc(a.AllActions(), func(target string) bool { return strings.Contains(target, ":scalingPolicy:") }):
		return invalid("An alarm on a band cannot have Auto Scaling actions.")
	}
	return nil
}

func thresholdOf(a *model.Alarm) *float64 {
	if a.Band != "" {
		return nil
	}
	return &a.Limit
}

// detectorOf reads the metric from its structure, or else from the request's own members.
func detectorOf(c *action.Call, in wire.Input, single *cloudwatch.SingleMetricAnomalyDetector) (*model.AnomalyDetector, error) {
	of := cmp.Or(single, kit.Alike[cloudwatch.SingleMetricAnomalyDetector](in))
	if of.Namespace == nil || of.MetricName == nil || of.Stat == nil || ptr.Or(of.AccountId, c.Account) != c.Account {
		return nil, badCombination("Specify the Namespace, MetricName and Stat of a metric in this account.")
	}
	d := &model.AnomalyDetector{Owned: c.Owner(), Metric: metricOf(*of.Namespace, *of.MetricName, of.Dimensions), Stat: *of.Stat}
	return d, checkStat(model.MetricQuery{Stat: d.Stat, Period: 60})
}

func detectorID(d *model.AnomalyDetector) string { return model.DetectorID(d.Metric, d.Stat) }

func putDetector(c *action.Call, in *cloudwatch.PutAnomalyDetectorInput) (*cloudwatch.PutAnomalyDetectorOutput, error) {
	d, err := detectorOf(c, in, in.SingleMetricAnomalyDetector)
	if err != nil {
		return nil, err
	}
	settings := ptr.Val(in.Configuration)
	d.TimeZone, d.Spikes = ptr.Val(settings.MetricTimezone), ptr.Val(ptr.Val(in.MetricCharacteristics).PeriodicSpikes)
	if _, err := cron.Zone(d.TimeZone); err != nil {
		return nil, badValue("MetricTimezone is not valid: %v.", err)
	}
	for n, x := range settings.ExcludedTimeRanges {
		if n == maxExcluded || !x.StartTime.Before(*x.EndTime) || x.StartTime.Unix() < 0 || x.EndTime.Year() > 2200 {
			return nil, badValue("A detector can exclude %d ranges in the years 1970 to 2200, and each must start before its end.", maxExcluded)
		}
		d.Excluded = append(d.Excluded, model.TimeRange{Start: x.StartTime.UTC(), End: x.EndTime.UTC()})
	}

	err = store.AnomalyDetectors.Put(c.Tx, d)
	if len(slices.Collect(detectorsOf(c))) > maxDetectors {
		return nil, apierr.New("LimitExceededException", "An account can have %d anomaly detectors in a region.", maxDetectors)
	}
	return &cloudwatch.PutAnomalyDetectorOutput{AnomalyDetectorId: new(detectorID(d))}, err
}

func detectorsOf(c *action.Call) iter.Seq[*model.AnomalyDetector] {
	return store.AnomalyDetectors.Prefix(c, store.Key(c.Account, c.Region, ""))
}

func deleteDetector(c *action.Call, in *cloudwatch.DeleteAnomalyDetectorInput) (*cloudwatch.DeleteAnomalyDetectorOutput, error) {
	id := ptr.Val(in.AnomalyDetectorId)
	if id == "" {
		d, err := detectorOf(c, in, in.SingleMetricAnomalyDetector)
		if err != nil {
			return nil, err
		}
		id = detectorID(d)
	}
	key := store.Key(c.Account, c.Region, id)
	if store.AnomalyDetectors.Get(c, key) == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The anomaly detector does not exist.")
	}
	return nil, store.AnomalyDetectors.Delete(c.Tx, key)
}

func (a *api) describeDetectors(c *action.Call, in *cloudwatch.DescribeAnomalyDetectorsInput) (*cloudwatch.DescribeAnomalyDetectorsOutput, error) {
	allows := func(list []string, item string) bool { return len(list) == 0 || slices.Contains(list, item) }
	dimensions := metricOf("", "", in.Dimensions).Dimensions
	rows, next, err := kit.Page(c, pager(100), in.MaxResults, in.NextToken, kit.Listing[*model.AnomalyDetector]{
		Name: "DescribeAnomalyDetectors", Rows: detectorsOf(c), Key: detectorID,
		Match: func(d *model.AnomalyDetector) bool {
			m := d.Metric
			return allows(in.AnomalyDetectorTypes, "SINGLE_METRIC") && allows(in.AnomalyDetectorIds, detectorID(d)) &&
				ptr.Or(in.Namespace, m.Namespace) == m.Namespace && ptr.Or(in.MetricName, m.Name) == m.Name &&
				!slices.ContainsFunc(dimensions, func(x model.Dimension) bool { return !slices.Contains(m.Dimensions, x) })
		},
	})

	list := kit.Map(rows, func(d *model.AnomalyDetector) *cloudwatch.AnomalyDetector {
		state, failure := a.trainingOf(c, d)
		err = cmp.Or(err, failure)
		out := kit.Alike[cloudwatch.AnomalyDetector](toMetric(d.Metric))
		out.AnomalyDetectorId, out.Stat, out.StateValue = new(detectorID(d)), &d.Stat, &state
		out.SingleMetricAnomalyDetector = kit.Alike[cloudwatch.SingleMetricAnomalyDetector](out)
		out.MetricCharacteristics = &cloudwatch.MetricCharacteristics{PeriodicSpikes: &d.Spikes}
		out.Configuration = &cloudwatch.AnomalyDetectorConfiguration{
			MetricTimezone: ptr.NonZero(d.TimeZone),
			ExcludedTimeRanges: kit.Map(d.Excluded, func(x model.TimeRange) *cloudwatch.Range {
				return &cloudwatch.Range{StartTime: &x.Start, EndTime: &x.End}
			}),
		}
		return out
	})
	return &cloudwatch.DescribeAnomalyDetectorsOutput{AnomalyDetectors: list, NextToken: next}, err
}

// trainingOf says whether a detector's metric has a band now.
func (a *api) trainingOf(c *action.Call, d *model.AnomalyDetector) (string, error) {
	now := time.Now().Truncate(time.Minute)
	lines, err := metric.Request{
		Owner: d.Owned, From: now.Add(-5 * time.Minute), To: now, Detector: alarm.Detectors(c, d.Owned),
		Queries: []model.MetricQuery{{ID: "m", Metric: d.Metric, Stat: d.Stat, Period: 300}, {ID: "band", Expression: metric.BandFunction + "(m)"}},
	}.Answer(c, a.Metrics)
	if err != nil || len(lines["band"][0].Values) == 0 {
		return "TRAINED_INSUFFICIENT_DATA", refusal(err)
	}
	return "TRAINED", nil
}
