package e2e

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

const watching = `
import datetime
cw, logs = (boto3.client(s, endpoint_url=os.environ["MICA_ENDPOINT"]) for s in ("cloudwatch", "logs"))
now, hour = datetime.datetime.now(datetime.timezone.utc), datetime.timedelta(hours=1)
stream = dict(logGroupName="web", logStreamName="one")
def until(what, f):
    for _ in range(600):
        if f(): return
        time.sleep(0.5)
    raise AssertionError("waited in vain for " + what)
def stat(namespace, name, statistic, **dimensions):
    return [p[statistic] for p in cw.get_metric_statistics(Namespace=namespace, MetricName=name, Statistics=[statistic], Period=7200, StartTime=now - hour, EndTime=now + hour,
        Dimensions=[{"Name": k, "Value": v} for k, v in dimensions.items()])["Datapoints"]]
`

// TestMetricsAndLogsLast checks that data acknowledged just before a kill is stored once, triggers alarms, and is
// hidden from other accounts.
func TestMetricsAndLogsLast(t *testing.T) {
	m := Start(t, Options{Sim: true})
	m.Python(watching + `
logs.create_log_group(logGroupName="web"); logs.create_log_stream(**stream)
logs.put_log_events(logEvents=[{"timestamp": int(now.timestamp()) * 1000, "message": 'line "%d" ü' % i} for i in range(25)], **stream)
import gzip
def pack(params, **_): # as newer clients do with large requests
    body = params["body"]
    params["body"] = gzip.compress(body if isinstance(body, bytes) else botocore.utils.percent_encode_sequence(body).encode())
    params["headers"]["Content-Encoding"] = "gzip"
cw.meta.events.register("before-call.cloudwatch.PutMetricData", pack)
cw.put_metric_data(Namespace="Lab", MetricData=[{"MetricName": "heat", "Values": [10, 20], "Counts": [3, 1], "Timestamp": now - hour / 12}])`)
	m.Kill()
	m.Up()
	m.Python(watching + `
until("the samples", lambda: stat("Lab", "heat", "Sum") == [50])
found = lambda pattern: [e["message"] for p in logs.get_paginator("filter_log_events").paginate(logGroupName="web", filterPattern=pattern, PaginationConfig={"PageSize": 7}) for e in p["events"]]
assert found("ü") == ['line "%d" ü' % i for i in range(25)], found("ü")
assert found("line 3 -1 -2") == ['line "3" ü']
last = logs.get_log_events(limit=2, **stream)
assert [e["message"][6:8] for e in logs.get_log_events(limit=2, nextToken=last["nextBackwardToken"], **stream)["events"] + last["events"]] == ["21", "22", "23", "24"]
assert logs.get_log_events(nextToken=last["nextForwardToken"], **stream)["nextForwardToken"] == last["nextForwardToken"]
fails("InvalidParameterValue", cw.put_metric_data, Namespace="AWS/EC2", MetricData=[{"MetricName": "CPUUtilization", "Value": 1}])
cw.put_metric_alarm(AlarmName="hot", EvaluationPeriods=1, Threshold=20, ComparisonOperator="GreaterThanThreshold", Metrics=[{"Id": "twice", "Expression": "2*a"},
    {"Id": "a", "ReturnData": False, "MetricStat": {"Metric": {"Namespace": "Lab", "MetricName": "heat"}, "Period": 3600, "Stat": "Average"}}])
cw.put_composite_alarm(AlarmName="any", AlarmRule="ALARM(hot)")
until("the alarms", lambda: cw.describe_alarms(StateValue="ALARM", AlarmTypes=["CompositeAlarm"])["CompositeAlarms"])
assert "[25]" in cw.describe_alarms()["MetricAlarms"][0]["StateReason"]`)
	m.NewAccount("other").Python(watching + `
assert stat("Lab", "heat", "Sum") == cw.list_metrics()["Metrics"] == logs.describe_log_groups()["logGroups"] == []
fails("ResourceNotFoundException", logs.get_log_events, **stream)`)
}

// TestGuestMetrics: a real guest's work shows in its metrics, and an alarm on its processor stops it.
//
//testrun:covers controlplane/compute/publisher controlplane/services/cloudwatch hostagent/agent/metrics
func TestGuestMetrics(t *testing.T) {
	testkit.Long(t, testkit.GroupScaling)
	m := real(t)
	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano", "--user-data",
		"#!/bin/sh\nwhile :; do dd if=/dev/urandom of=/disk/x bs=64k count=4 conv=fsync; wget -q -O /dev/null http://169.254.169.254/; done 2>/dev/null &")
	m.Python(watching + `
i = "` + id + `"
for name in ("CPUUtilization", "NetworkIn", "NetworkOut", "EBSWriteBytes", "MemoryUtilization"):
    until(name, lambda: stat("AWS/EC2", name, "Maximum", InstanceId=i) > [1])
until("status checks", lambda: stat("AWS/EC2", "StatusCheckFailed", "Maximum", InstanceId=i) == [0])
until("the volume", lambda: stat("AWS/EBS", "VolumeWriteOps", "Sum", VolumeId=ec2.describe_volumes()["Volumes"][0]["VolumeId"]) > [1])
cw.put_metric_alarm(AlarmName="busy", Namespace="AWS/EC2", MetricName="CPUUtilization", Dimensions=[{"Name": "InstanceId", "Value": i}], Statistic="Average", Period=10,
    EvaluationPeriods=1, Threshold=1, ComparisonOperator="GreaterThanThreshold", AlarmActions=["arn:aws:automate:%s:ec2:stop" % cw.meta.region_name])`)
	m.WaitState(id, "stopped")
}

// TestGuestsInLogGroups: a real guest's console and flows reach the groups that their account has made for them.
//
//testrun:covers controlplane/services/logs hostagent/network/flowlog hostagent/network/logspool
func TestGuestsInLogGroups(t *testing.T) {
	testkit.Long(t, testkit.GroupScaling)
	m := real(t)
	m.Python(watching + `
for name in ("/mica/console", "flows"): logs.create_log_group(logGroupName=name)
ec2.create_flow_logs(ResourceType="VPC", ResourceIds=[ec2.describe_vpcs()["Vpcs"][0]["VpcId"]], TrafficType="ALL", LogGroupName="flows", MaxAggregationInterval=60)`)
	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano", "--user-data", UserData("echo said $((6*7)) >/dev/console"))
	m.WaitConsole(id, "said 42", patience)
	if Reachable(m.Guest(id).PublicIP, 81) {
		t.Error("the default group lets a stranger in")
	}
	m.Python(watching + `
found = lambda group, pattern: [e["logStreamName"] for e in logs.filter_log_events(logGroupName=group, filterPattern=pattern)["events"]]
until("the console", lambda: found("/mica/console", '"said 42"') == ["` + id + `"])
until("the flows", lambda: found("flows", "[version, account, interface = eni-*, from, to, from_port, to_port = 81, ..., action = REJECT, status]"))`)
}
