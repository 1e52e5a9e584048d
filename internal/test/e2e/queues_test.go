package e2e

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestEventsReachQueues sets up what the AWS Node Termination Handler and Karpenter read. Debian's boto3 speaks the Query
// protocol, and the CLI of TestEveryServiceByCLI may speak JSON.
func TestEventsReachQueues(t *testing.T) {
	testkit.NotShort(t)
	t.Parallel()
	m := Start(t, Options{Sim: true})

	m.Python(`image = "` + m.ImportTiny() + `"
sqs, sns, events, groups, iam = (boto3.client(s, endpoint_url=os.environ["MICA_ENDPOINT"]) for s in ("sqs", "sns", "events", "autoscaling", "iam"))
def queue(name, service=None):
    url = sqs.create_queue(QueueName=name, Attributes={"ReceiveMessageWaitTimeSeconds": "20"})["QueueUrl"]
    arn = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    if service:
        statement = {"Effect": "Allow", "Principal": {"Service": service}, "Action": "sqs:SendMessage", "Resource": arn}
        sqs.set_queue_attributes(QueueUrl=url, Attributes={"Policy": json.dumps({"Statement": statement})})
    return url, arn
def take(url):
    for _ in range(6):
        for message in sqs.receive_message(QueueUrl=url, MessageAttributeNames=["All"]).get("Messages", []):
            sqs.delete_message(QueueUrl=url, ReceiptHandle=message["ReceiptHandle"])
            return message
    raise AssertionError("nothing arrived in " + url)

states, arn = queue("states", "events.amazonaws.com")
events.put_rule(Name="running", EventPattern=json.dumps({"source": ["aws.ec2"], "detail": {"state": ["running"]}}))
events.put_targets(Rule="running", Targets=[{"Id": "1", "Arn": arn}])

hooks, arn = queue("hooks")
ec2.create_launch_template(LaunchTemplateName="web", LaunchTemplateData={"ImageId": image, "InstanceType": "t3.nano"})
groups.create_auto_scaling_group(AutoScalingGroupName="web", LaunchTemplate={"LaunchTemplateName": "web"}, MinSize=0, MaxSize=1,
    AvailabilityZones=[ec2.meta.region_name + "a"])
hook = dict(AutoScalingGroupName="web", LifecycleHookName="drain", LifecycleTransition="autoscaling:EC2_INSTANCE_LAUNCHING")
fails("ValidationError", groups.put_lifecycle_hook, NotificationTargetARN=arn + "-missing", **hook)

iam.create_user(UserName="scaler")
iam.put_user_policy(UserName="scaler", PolicyName="p", PolicyDocument=json.dumps({"Statement": {
    "Effect": "Allow", "Action": ["autoscaling:*", "events:*", "cloudwatch:*", "iam:PassRole"], "Resource": "*"}}))
key = iam.create_access_key(UserName="scaler")["AccessKey"]
def limited(service):
    return boto3.client(service, endpoint_url=os.environ["MICA_ENDPOINT"], aws_access_key_id=key["AccessKeyId"], aws_secret_access_key=key["SecretAccessKey"])

# A user who may not send to a queue cannot make a hook, a rule or an alarm do it.
assert "sqs:SendMessage" in fails("ValidationError", limited("autoscaling").put_lifecycle_hook, NotificationTargetARN=arn, **hook)
trust = {"Statement": {"Effect": "Allow", "Principal": {"Service": "events.amazonaws.com"}, "Action": "sts:AssumeRole"}}
role = iam.create_role(RoleName="rules", AssumeRolePolicyDocument=json.dumps(trust))["Role"]["Arn"]
events.put_rule(Name="never", EventPattern=json.dumps({"source": ["never"]}))
target = dict(Rule="never", Targets=[{"Id": "1", "Arn": arn, "RoleArn": role}])
assert "sqs:SendMessage" in fails("AccessDeniedException", limited("events").put_targets, **target)
iam.put_role_policy(RoleName="rules", PolicyName="p", PolicyDocument=json.dumps({"Statement": {"Effect": "Allow", "Action": "sqs:SendMessage", "Resource": arn}}))
assert limited("events").put_targets(**target)["FailedEntryCount"] == 0
alarm = dict(AlarmName="a", Namespace="App", MetricName="m", Statistic="Sum", Period=60, EvaluationPeriods=1, Threshold=1, ComparisonOperator="GreaterThanThreshold")
limited("cloudwatch").put_metric_alarm(**alarm)
fails("ValidationError", limited("cloudwatch").put_metric_alarm, AlarmActions=[arn], **alarm)

groups.put_lifecycle_hook(NotificationTargetARN=arn, **hook)
assert json.loads(take(hooks)["Body"])["Event"] == "autoscaling:TEST_NOTIFICATION"
groups.set_desired_capacity(AutoScalingGroupName="web", DesiredCapacity=1)
action = json.loads(take(hooks)["Body"])
groups.complete_lifecycle_action(AutoScalingGroupName="web", LifecycleHookName="drain", LifecycleActionResult="CONTINUE",
    LifecycleActionToken=action["LifecycleActionToken"])
assert json.loads(take(states)["Body"])["detail"]["instance-id"] == action["EC2InstanceId"]

topic = sns.create_topic(Name="news")["TopicArn"]
(wrapped, first), (raw, second) = queue("wrapped", "sns.amazonaws.com"), queue("raw", "sns.amazonaws.com")
sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=first)
sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=second, Attributes={"RawMessageDelivery": "true"})
sns.publish(TopicArn=topic, Message="hello <world>", MessageAttributes={"icon": {"DataType": "Binary", "BinaryValue": b"\0\xff"}})
envelope, message = json.loads(take(wrapped)["Body"]), take(raw)
assert (envelope["TopicArn"], envelope["Message"]) == (topic, "hello <world>"), envelope
assert (message["Body"], message["MessageAttributes"]["icon"]["BinaryValue"]) == ("hello <world>", b"\0\xff"), message

fails("AWS.SimpleQueueService.NonExistentQueue", sqs.get_queue_url, QueueName="missing")
sqs.send_message(QueueUrl=raw, MessageBody="&" * 2**20)
assert len(take(raw)["Body"]) == 2**20
`)

	// A poll that finds nothing writes nothing.
	receives := func() int { return strings.Count(m.CLI("log", "show"), "sqs:ReceiveMessage") }
	before := receives()
	m.Python(`assert "Messages" not in boto3.client("sqs", endpoint_url=os.environ["MICA_ENDPOINT"]).receive_message(QueueUrl="raw", WaitTimeSeconds=1)`)
	if after := receives(); before == 0 || after != before {
		t.Errorf("the log had %d receives before an idle poll, and %d after it", before, after)
	}
}
