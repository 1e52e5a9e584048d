"""The steps of TestAnomalyAlarmNotifies. Mica.Python provides the imports."""
cloudwatch, sns, sqs = (boto3.client(name, endpoint_url=os.environ["MICA_ENDPOINT"]) for name in ("cloudwatch", "sns", "sqs"))
METRIC = {"Namespace": "App", "MetricName": "Load"}
NOW, WEEK = int(time.time()) // 60 * 60, 7 * 86400
queue = sqs.create_queue(QueueName="pages")["QueueUrl"]


def wait(read):
    deadline = time.monotonic() + 300
    while not (got := read()):
        assert time.monotonic() < deadline, cloudwatch.describe_alarms()
        time.sleep(0.5)
    return got


def subscribe():
    arn = sqs.get_queue_attributes(QueueUrl=queue, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    allow = {"Effect": "Allow", "Principal": {"Service": "sns.amazonaws.com"}, "Action": "sqs:SendMessage", "Resource": arn}
    sqs.set_queue_attributes(QueueUrl=queue, Attributes={"Policy": json.dumps({"Statement": allow})})

    topic = sns.create_topic(Name="pages")["TopicArn"]
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn, Attributes={"RawMessageDelivery": "true"})
    return topic


def publish(value, minutes, weeks_ago=0):
    """Returns when the samples can be read, which takes some seconds."""
    times = [NOW - weeks_ago * WEEK + 60 * n for n in minutes]
    cloudwatch.put_metric_data(Namespace="App", MetricData=[{"MetricName": "Load", "Value": value, "Timestamp": t} for t in times])
    wait(lambda: len(times) == len(cloudwatch.get_metric_statistics(
        **METRIC, Statistics=["Sum"], Period=60, StartTime=times[0], EndTime=times[-1] + 60)["Datapoints"]))


def band():
    results = cloudwatch.get_metric_data(StartTime=NOW - 300, EndTime=NOW, MetricDataQueries=[
        {"Id": "load", "MetricStat": {"Metric": METRIC, "Stat": "Average", "Period": 300}, "ReturnData": False},
        {"Id": "band", "Expression": "ANOMALY_DETECTION_BAND(load, 2)"}])["MetricDataResults"]
    return sorted({value for result in results for value in result["Values"]})


def publish_history():
    publish(100, range(-30, 30), weeks_ago=1)
    assert band() == [], band()

    publish(100, range(5, 30), weeks_ago=2)  # PutMetricData refuses older samples
    assert band() == [80, 120], band()
    publish(115, range(-20, 20))


def check_alarm():
    def state():
        return cloudwatch.describe_alarms()["MetricAlarms"][0]["StateValue"]

    wait(lambda: state() == "OK")
    publish(285, range(-25, 25))

    message = json.loads(wait(lambda: sqs.receive_message(QueueUrl=queue).get("Messages"))[0]["Body"])
    assert [message["OldStateValue"], message["NewStateValue"], state()] == ["OK", "ALARM", "ALARM"], message
    assert "was outside the band from 80 to 120" in message["NewStateReason"], message


def check_exclusion():
    last_week = {"StartTime": NOW - WEEK - 7200, "EndTime": NOW - WEEK + 7200}
    for excluded, edges, state in ([], [80, 120], "TRAINED"), ([last_week], [], "TRAINED_INSUFFICIENT_DATA"):
        cloudwatch.put_anomaly_detector(**METRIC, Stat="Average", Configuration={"ExcludedTimeRanges": excluded})
        detector, = cloudwatch.describe_anomaly_detectors()["AnomalyDetectors"]
        assert (band(), detector["StateValue"]) == (edges, state), (band(), detector)
