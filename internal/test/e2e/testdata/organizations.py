"""The steps of organizations_test.go. Mica.Python provides ec2 and fails, and the test sets image."""
import urllib.error
import urllib.request

SCP, REASON = "SERVICE_CONTROL_POLICY", "service control policy"
FAST = {"Delay": 1, "MaxAttempts": 120}


def client(service, **options):
    return boto3.client(service, endpoint_url=os.environ["MICA_ENDPOINT"], **options)


org, scaling, stacks = client("organizations"), client("autoscaling"), client("cloudformation")
s3 = client("s3", config=Config(signature_version="s3v4"))


def document(**statement):
    return json.dumps({"Version": "2012-10-17", "Statement": [statement]})


def denied(call, code="UnauthorizedOperation", **request):
    message = fails(code, call, **request)
    assert REASON in message, message


def until(text, call, **request):
    """Repeats a call until its response contains a text."""
    for _ in range(240):
        response = str(call(**request))
        if text in response:
            return
        time.sleep(0.5)
    raise AssertionError(f"no {text!r} in {response}")


def instances(name, value):
    found = ec2.describe_instances(Filters=[{"Name": name, "Values": [value]}])
    return [i["InstanceId"] for r in found["Reservations"] for i in r["Instances"]]


def new_bucket(name):
    s3.create_bucket(Bucket=name, CreateBucketConfiguration={"LocationConstraint": s3.meta.region_name})
    s3.put_object(Bucket=name, Key="notes", Body=b"notes")


# The operator and the teacher.

def root():
    return org.list_roots()["Roots"][0]["Id"]


def unit():
    only, = org.list_organizational_units_for_parent(ParentId=root())["OrganizationalUnits"]
    return only


def create_organization():
    org.create_organization()
    org.enable_policy_type(RootId=root(), PolicyType=SCP)


def share_image():
    source = launch("source", "t3.nano")
    own = ec2.create_image(InstanceId=source, Name="lesson", NoReboot=True)["ImageId"]
    ec2.get_waiter("image_available").wait(ImageIds=[own], WaiterConfig=FAST)
    ec2.terminate_instances(InstanceIds=[source])
    ec2.modify_image_attribute(ImageId=own, LaunchPermission={"Add": [{"OrganizationalUnitArn": unit()["Arn"]}]})
    return own


def share_bucket():
    new_bucket("handouts")
    path = "/".join([org.describe_organization()["Organization"]["Id"], root(), unit()["Id"], ""])
    s3.put_bucket_policy(Bucket="handouts", Policy=document(
        Effect="Allow", Principal="*", Action="s3:GetObject", Resource="arn:aws:s3:::handouts/*",
        Condition={"ForAnyValue:StringEquals": {"aws:PrincipalOrgPaths": path}}))


def attach(name, content):
    policy = org.create_policy(Name=name, Description="", Type=SCP, Content=content)["Policy"]["PolicySummary"]["Id"]
    org.attach_policy(PolicyId=policy, TargetId=unit()["Id"])
    return policy


def deny(*actions):
    return attach("deny", document(Effect="Deny", Action=actions, Resource="*"))


def detach(policy):
    org.detach_policy(PolicyId=policy, TargetId=unit()["Id"])


# Instances.

def launch(name, size):
    tags = [{"ResourceType": "instance", "Tags": [{"Key": "Name", "Value": name}]}]
    instance, = ec2.run_instances(ImageId=image, InstanceType=size, MinCount=1, MaxCount=1, TagSpecifications=tags)["Instances"]
    ec2.get_waiter("instance_running").wait(InstanceIds=[instance["InstanceId"]], WaiterConfig=FAST)
    return instance["InstanceId"]


def check_image_is_hidden():
    assert image not in str(ec2.describe_images())
    fails("InvalidAMIID.NotFound", ec2.run_instances, ImageId=image, InstanceType="t3.nano", MinCount=1, MaxCount=1)


def check_policy_is_fixed(policy):
    fails("AccessDeniedException", org.update_policy, PolicyId=policy, Content=document(Effect="Deny", Action="sqs:*", Resource="*"))
    fails("AccessDeniedException", org.detach_policy, PolicyId=policy, TargetId=sts.get_caller_identity()["Account"])
    fails("UnsupportedOperationException", org.leave_organization)


def template(size):
    return {"LaunchTemplateName": size, "Version": "$Latest"}


def create_group(name, size, count=1):
    scaling.create_auto_scaling_group(AutoScalingGroupName=name, LaunchTemplate=template(size), MinSize=count, MaxSize=1,
                                      VPCZoneIdentifier=ec2.describe_subnets()["Subnets"][0]["SubnetId"])


def create_fleet(kind, size, count=1):
    return ec2.create_fleet(
        Type=kind, TargetCapacitySpecification={"TotalTargetCapacity": count, "DefaultTargetCapacityType": "on-demand"},
        LaunchTemplateConfigs=[{"LaunchTemplateSpecification": template("t3.nano"), "Overrides": [{"InstanceType": size}]}])


def create_idle_launchers():
    """Creates a group and a fleet for large instances while those are still allowed."""
    for size in "t3.nano", "t3.large":
        ec2.create_launch_template(LaunchTemplateName=size, LaunchTemplateData={"ImageId": image, "InstanceType": size})
    create_group("idle", "t3.large", 0)
    create_fleet("maintain", "t3.large", 0)


def check_idle_launchers():
    scaling.set_desired_capacity(AutoScalingGroupName="idle", DesiredCapacity=1)
    until(REASON, scaling.describe_scaling_activities, AutoScalingGroupName="idle")

    fleet, = ec2.describe_fleets()["Fleets"]
    ec2.modify_fleet(FleetId=fleet["FleetId"], TargetCapacitySpecification={"TotalTargetCapacity": 1})
    until(REASON, ec2.describe_fleets)


def check_launches():
    large, one = {"ImageId": image, "InstanceType": "t3.large"}, {"MinCount": 1, "MaxCount": 1}
    denied(ec2.run_instances, **large, **one)
    denied(ec2.run_instances, ImageId=image, **one)  # the default type is too large
    denied(ec2.run_instances, LaunchTemplate=template("t3.large"), **one)
    denied(ec2.run_instances, InstanceMarketOptions={"MarketType": "spot"}, **large, **one)
    denied(create_group, "AccessDenied", name="large", size="t3.large")
    denied(create_fleet, kind="instant", size="t3.large")
    denied(create_fleet, kind="maintain", size="t3.large")
    denied(ec2.request_spot_fleet, SpotFleetRequestConfig={
        "IamFleetRole": f"arn:aws:iam::{sts.get_caller_identity()['Account']}:role/fleet",
        "TargetCapacity": 1, "LaunchSpecifications": [large]})
    denied(ec2.request_spot_instances, LaunchSpecification=large)

    body = {"Resources": {"Large": {"Type": "AWS::EC2::Instance", "Properties": large}}}
    stacks.create_stack(StackName="large", TemplateBody=json.dumps(body))
    until(REASON, stacks.describe_stack_events, StackName="large")

    # Small instances still launch.
    assert create_fleet("instant", "t3.nano")["Instances"]
    create_group("small", "t3.nano")
    until("InService", scaling.describe_auto_scaling_groups, AutoScalingGroupNames=["small"])
    ec2.request_spot_instances(LaunchSpecification={**large, "InstanceType": "t3.nano"})
    until("fulfilled", ec2.describe_spot_instance_requests)


def check_stopped_instances(small, large):
    ec2.stop_instances(InstanceIds=[small, large])
    ec2.get_waiter("instance_stopped").wait(InstanceIds=[small, large], WaiterConfig=FAST)
    denied(ec2.start_instances, InstanceIds=[large])
    denied(ec2.modify_instance_attribute, InstanceId=small, InstanceType={"Value": "t3.large"})
    denied(ec2.modify_instance_attribute, InstanceId=small, Attribute="instanceType", Value="t3.large")
    assert instances("instance-type", "t3.large") == [large]

    ec2.modify_instance_attribute(InstanceId=small, DisableApiTermination={"Value": True})
    ec2.modify_instance_attribute(InstanceId=large, InstanceType={"Value": "t3.micro"})
    ec2.start_instances(InstanceIds=[small, large])


def check_restored(original):
    copy, = set(instances("tag-key", "mica:restored-from")) - {original}
    ec2.get_waiter("instance_running").wait(InstanceIds=[copy], WaiterConfig=FAST)
    assert instances("instance-state-name", "stopped") == [original]


# Objects.

NOTES = {"Bucket": "homework", "Key": "notes"}


def create_bucket():
    new_bucket("homework")
    return json.dumps({"GET": s3.generate_presigned_url("get_object", NOTES), "PUT": s3.generate_presigned_url("put_object", NOTES)})


def check_objects(urls, want):
    other = {"Bucket": "homework", "Key": "other"}
    for call, request in [
        (s3.get_object, NOTES),
        (s3.get_object, {"Bucket": "handouts", "Key": "notes"}),
        (s3.put_object, other),
        (s3.copy_object, {"CopySource": NOTES, **other}),
        (s3.create_multipart_upload, other),
        (s3.delete_object, other),
    ]:
        if want == "denied":
            denied(call, "AccessDenied", **request)
        else:
            call(**request)

    errors = s3.delete_objects(Bucket="homework", Delete={"Objects": [{"Key": "other"}]}).get("Errors", [])
    assert [e["Code"] for e in errors] == (["AccessDenied"] if want == "denied" else []), errors
    assert s3.list_objects_v2(Bucket="homework")["KeyCount"] == 1

    for method, url in json.loads(urls).items():
        request = urllib.request.Request(url, b"new" if method == "PUT" else None, {"Content-Type": "text/plain"}, method=method)
        try:
            status = urllib.request.urlopen(request).status
        except urllib.error.HTTPError as e:
            status = e.code
        assert status == (403 if want == "denied" else 200), (method, status)
