"""The steps of TestAWSConfigClosesPort22. Mica.Python provides the imports and the client ec2."""
config, events, sns, sqs, ssm = (
    boto3.client(name, endpoint_url=os.environ["MICA_ENDPOINT"]) for name in ("config", "events", "sns", "sqs", "ssm"))
TYPE = "AWS::EC2::SecurityGroup"


def wait(read, want):
    deadline = time.monotonic() + 300
    while (got := read()) != want:
        assert time.monotonic() < deadline, (got, want)
        time.sleep(0.2)


def group():
    return ec2.describe_security_groups(Filters=[{"Name": "group-name", "Values": ["web"]}])["SecurityGroups"][0]


def compliance():
    """Returns the result of the whole rule, and its result for the group."""
    rule, = config.describe_compliance_by_config_rule()["ComplianceByConfigRules"]
    results = config.get_compliance_details_by_resource(ResourceType=TYPE, ResourceId=group()["GroupId"])["EvaluationResults"]
    return [x["ComplianceType"] for x in [rule["Compliance"], *results]]


def create_queue(name, sender):
    url = sqs.create_queue(QueueName=name)["QueueUrl"]
    arn = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    allow = {"Effect": "Allow", "Principal": {"Service": sender + ".amazonaws.com"}, "Action": "sqs:SendMessage", "Resource": arn}
    sqs.set_queue_attributes(QueueUrl=url, Attributes={"Policy": json.dumps({"Statement": allow})})
    return arn


def subscribe(name):
    topic = sns.create_topic(Name=name)["TopicArn"]
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=create_queue(name, "sns"), Attributes={"RawMessageDelivery": "true"})
    return topic


def flush_events():
    """Waits until EventBridge has matched all earlier events with its rules."""
    events.put_rule(Name="markers", EventPattern='{"source": ["test"]}')
    events.put_targets(Rule="markers", Targets=[{"Id": "1", "Arn": create_queue("markers", "events")}])
    url = sqs.get_queue_url(QueueName="markers")["QueueUrl"]

    marker = events.put_events(Entries=[{"Source": "test", "DetailType": "marker", "Detail": "{}"}])["Entries"][0]["EventId"]
    wait(lambda: marker in str(sqs.receive_message(QueueUrl=url, VisibilityTimeout=3600)), True)


def evaluate_everything():
    config.start_config_rules_evaluation(ConfigRuleNames=["ssh"])
    wait(lambda: "LastSuccessfulEvaluationTime" in config.describe_config_rule_evaluation_status()["ConfigRulesEvaluationStatus"][0], True)


def create_group():
    # The queues are connected only after all other resources have been recorded.
    evaluate_everything()
    flush_events()

    subscribe("violations")
    channel, = config.describe_delivery_channels()["DeliveryChannels"]
    config.put_delivery_channel(DeliveryChannel=channel | {"snsTopicARN": subscribe("channel")})
    events.put_rule(Name="all", EventPattern='{"source": ["aws.config"], "detail-type": [{"prefix": "Config "}]}')
    events.put_targets(Rule="all", Targets=[{"Id": "1", "Arn": create_queue("events", "events")}])

    ec2.create_security_group(GroupName="web", Description="web")
    wait(compliance, ["COMPLIANT"] * 2)


def open_port():
    ec2.authorize_security_group_ingress(GroupId=group()["GroupId"], IpProtocol="tcp", FromPort=22, ToPort=22, CidrIp="0.0.0.0/0")


def await_closing(automations):
    wait(lambda: group()["IpPermissions"], [])
    wait(lambda: config.describe_remediation_execution_status(ConfigRuleName="ssh")["RemediationExecutionStatuses"][0]["State"], "SUCCEEDED")
    assert compliance() == ["COMPLIANT"] * 2, compliance()
    assert len(ssm.describe_automation_executions()["AutomationExecutionMetadataList"]) == automations


def open_and_await_closing():
    open_port()
    await_closing(automations=1)


def open_while_stopped():
    config.stop_configuration_recorder(ConfigurationRecorderName="default")
    open_port()
    assert compliance() == ["INSUFFICIENT_DATA"] * 2, compliance()


def resume():
    assert group()["IpPermissions"], "the port was closed while the recorder was stopped"
    config.start_configuration_recorder(ConfigurationRecorderName="default")
    await_closing(automations=2)


def port_state(configuration):
    rules = [(p["fromPort"], r["cidrIp"]) for p in configuration["ipPermissions"] for r in p["ipRanges"]]
    assert rules in ([], [(22, "0.0.0.0/0")]), configuration
    return "open" if rules else "closed"


def drain(queue):
    """Empties a queue, and yields one word for each message. All messages must be about the group."""
    url = sqs.get_queue_url(QueueName=queue)["QueueUrl"]
    while messages := sqs.receive_message(QueueUrl=url).get("Messages"):
        sqs.delete_message(QueueUrl=url, ReceiptHandle=messages[0]["ReceiptHandle"])
        body = json.loads(messages[0]["Body"])
        detail = body if queue == "channel" else body["detail"]

        item = detail.get("configurationItem")
        assert (item or detail)["resourceId"] == group()["GroupId"], body
        if item and queue == "events":
            assert body["resources"] == [item["ARN"]], body
        yield port_state(item["configuration"]) if item else detail["newEvaluationResult"]["complianceType"]


def report():
    items = config.get_resource_config_history(resourceType=TYPE, resourceId=group()["GroupId"])["configurationItems"]
    print("history [%s]" % " ".join(port_state(json.loads(x["configuration"])) for x in items))
    for queue in "events", "channel", "violations":
        print(queue, "[%s]" % " ".join(sorted(drain(queue))))
