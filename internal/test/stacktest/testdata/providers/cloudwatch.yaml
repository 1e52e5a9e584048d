Cases:
- Type: AWS::CloudWatch::Alarm
  Given: {Topic: {Type: AWS::SNS::Topic}}
  Ref: test-It-\w+
  Attributes: {Arn: 'arn:aws:cloudwatch:.*:alarm:test-It-\w+'}
  Create: {Namespace: App, MetricName: Load, Statistic: Sum, Period: 60, EvaluationPeriods: 2, Threshold: 1, ComparisonOperator: LessThanThreshold}
  Changes:
  - ActionsEnabled: false
  - AlarmActions: [!Ref Topic]
  - OKActions: [!Ref Topic]
  - InsufficientDataActions: [!Ref Topic]
  - AlarmDescription: text
  - ComparisonOperator: GreaterThanThreshold
  - DatapointsToAlarm: 1
  - Dimensions: [{Name: b, Value: c}, {Name: a, Value: d}]
  - {Statistic: null, ExtendedStatistic: p99}
  - EvaluateLowSampleCountPercentile: ignore
  - EvaluationPeriods: 3
  - MetricName: Errors
  - Namespace: Other
  - Period: "300"
  - Threshold: 0.5
  - TreatMissingData: ignore
  - Unit: Count
  - Tags: [{Key: a, Value: b}]
  - AlarmName: named alarm
  - {ActionsEnabled: null, AlarmActions: null, AlarmDescription: null, DatapointsToAlarm: null, TreatMissingData: null, Tags: null}
  - {Namespace: null, MetricName: null, ExtendedStatistic: null, Period: null, Dimensions: null, Unit: null, Metrics: [
      {Id: m, ReturnData: false, MetricStat: {Metric: {Namespace: App, MetricName: Load}, Period: 60, Stat: Sum}},
      {Id: e, Expression: m * 2, Label: twice, ReturnData: true}]}
  - {Threshold: null, ThresholdMetricId: band, ComparisonOperator: GreaterThanUpperThreshold, Metrics: [
      {Id: m, ReturnData: true, MetricStat: {Metric: {Namespace: App, MetricName: Load}, Period: 60, Stat: Sum}},
      {Id: band, Expression: ANOMALY_DETECTION_BAND(m), ReturnData: true}]}
- Type: AWS::CloudWatch::Dashboard
  Ref: test-It-\w+
  Create: {DashboardBody: '{"widgets": []}'}
  Changes: [{DashboardBody: '{"widgets": [{"type": "text"}]}'}, {DashboardName: named}]
