package cloudtrail_test

import (
	"context"
	"log/slog"
	"testing"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

const boto = `
import boto3, botocore.exceptions, datetime, json
ct, ec2 = boto3.client("cloudtrail"), boto3.client("ec2")
def refused(code, call, **args):
    try:
        call(**args)
    except botocore.exceptions.ClientError as e:
        assert e.response["Error"]["Code"] == code, e.response
        return
    raise SystemExit("%s was answered: %s" % (call, args))
def found(key, value, **more):
    return [e["EventName"] for e in ct.lookup_events(LookupAttributes=[{"AttributeKey": key, "AttributeValue": value}], **more)["Events"]]

begin = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(seconds=2)
i = ec2.run_instances(ImageId="ami-0123456789abcdef0", InstanceType="t3.nano", MinCount=1, MaxCount=1, UserData="a secret")["Instances"][0]["InstanceId"]
ec2.describe_instances()
refused("InvalidInstanceID.NotFound", ec2.stop_instances, InstanceIds=["i-00000000000000000"])
for n in range(12):
    ec2.create_key_pair(KeyName="k%d" % n)

events = ct.lookup_events(LookupAttributes=[{"AttributeKey": "EventName", "AttributeValue": "RunInstances"}])["Events"]
e, = events
record = json.loads(e["CloudTrailEvent"])
assert e["Username"] == "root" and e["ReadOnly"] == "false" and e["EventSource"] == "ec2.amazonaws.com" and begin <= e["EventTime"], e
assert {"ResourceType": "AWS::EC2::Instance", "ResourceName": i} in e["Resources"], e
assert record["requestParameters"]["instanceType"] == "t3.nano" and record["userIdentity"]["type"] == "Root" and record["sourceIPAddress"] == "127.0.0.1", record
assert "secret" not in e["CloudTrailEvent"].lower().replace("hidden_due_to_security_reasons", ""), record
stop = json.loads(ct.lookup_events(LookupAttributes=[{"AttributeKey": "EventName", "AttributeValue": "StopInstances"}])["Events"][0]["CloudTrailEvent"])
assert stop["errorCode"] == "Client.InvalidInstanceID.NotFound", stop
assert found("ResourceName", i) == ["RunInstances"] and found("EventName", "DescribeInstances") == []
assert found("EventName", "CreateKeyPair", EndTime=begin) == [] and len(found("EventName", "CreateKeyPair", StartTime=begin)) == 12

pages = list(ct.get_paginator("lookup_events").paginate(PaginationConfig={"PageSize": 5}))
names = [e["EventName"] for p in pages for e in p["Events"]]
assert len(pages) >= 3 and names == 12 * ["CreateKeyPair"] + ["StopInstances", "RunInstances"], names

t = ct.create_trail(Name="all", S3BucketName="calls", S3KeyPrefix="mica", IsMultiRegionTrail=True)
refused("TrailAlreadyExistsException", ct.create_trail, Name="all", S3BucketName="calls")
refused("InvalidS3BucketNameException", ct.create_trail, Name="other", S3BucketName="../x")
refused("TrailNotFoundException", ct.start_logging, Name="none")
assert not ct.get_trail_status(Name="all")["IsLogging"]
ct.start_logging(Name=t["TrailARN"])
assert ct.get_trail_status(Name="all")["IsLogging"] and ct.get_trail(Name="all")["Trail"]["S3KeyPrefix"] == "mica"
ct.put_event_selectors(TrailName="all", EventSelectors=[{"ReadWriteType": "WriteOnly"}])
assert ct.get_event_selectors(TrailName="all")["EventSelectors"][0]["ReadWriteType"] == "WriteOnly"
ct.update_trail(Name="all", S3BucketName="others")
ct.add_tags(ResourceId=t["TrailARN"], TagsList=[{"Key": "a", "Value": "b"}])
assert ct.list_tags(ResourceIdList=[t["TrailARN"]])["ResourceTagList"][0]["TagsList"] == [{"Key": "a", "Value": "b"}]
assert [x["S3BucketName"] for x in ct.describe_trails()["trailList"]] == ["others"] and ct.list_trails()["Trails"][0]["Name"] == "all"
ct.stop_logging(Name="all")
ct.delete_trail(Name="all")
assert ct.describe_trails()["trailList"] == []
`

// With boto3, an account finds the events of its own calls, and other accounts do not.
func TestByBoto(t *testing.T) {
	j := trail.New(&trail.Journal{Dir: t.TempDir(), What: trail.What{Changes: true, Refused: true}, Log: slog.New(slog.DiscardHandler)})
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { j.Run(ctx); close(done) }()
	defer func() { cancel(); <-done }()
	c := servicetest.New(t, func(d *services.Config, s *server.Config) { d.LookupCalls, s.Audit = j.Lookup, j })
	c.Boto(servicetest.Account, boto)
	if got := c.CLI(servicetest.Operator, "cloudtrail", "lookup-events", "--query", "length(Events)"); got != "0" {
		t.Errorf("another account finds %s events", got)
	}
}
