"""Walks the life of volumes as boto3's users do, every waiter included."""

import sys

import boto3
from botocore.exceptions import ClientError

endpoint, image = sys.argv[1:]
ec2 = boto3.client("ec2", endpoint_url=endpoint)


def wait(name, **params):
    ec2.get_waiter(name).wait(WaiterConfig={"Delay": 0, "MaxAttempts": 200}, **params)


def refused(code, call, **params):
    try:
        call(**params)
    except ClientError as e:
        assert e.response["Error"]["Code"] == code, e
        return
    raise AssertionError(f"{call} {params} was not refused with {code}")


def until(look, want):
    for _ in range(200):
        got = look()
        if got == want:
            return
    raise AssertionError(f"{got}, want {want}")


def volume(vid):
    return ec2.describe_volumes(VolumeIds=[vid])["Volumes"][0]


# An instance with two volumes besides its root, one of which stays when it is terminated.
launched = ec2.run_instances(ImageId=image, InstanceType="t3.micro", MinCount=1, MaxCount=1, BlockDeviceMappings=[
    {"DeviceName": "/dev/sdg", "Ebs": {"VolumeSize": 5, "VolumeType": "gp3", "DeleteOnTermination": True}},
    {"DeviceName": "/dev/sdh", "Ebs": {"VolumeSize": 6}},
])["Instances"][0]
iid, zone = launched["InstanceId"], launched["Placement"]["AvailabilityZone"]
wait("instance_running", InstanceIds=[iid])
disks = {m["DeviceName"]: m["Ebs"]["VolumeId"] for m in ec2.describe_instances(InstanceIds=[iid])["Reservations"][0]["Instances"][0]["BlockDeviceMappings"]}
assert len(disks) == 3 and [volume(disks[d])["VolumeType"] for d in ("/dev/sdg", "/dev/sdh")] == ["gp3", "gp2"], disks

# One of its own, made once for a token, attached, enlarged, detached.
new = dict(AvailabilityZone=zone, Size=10, ClientToken="one", TagSpecifications=[{"ResourceType": "volume", "Tags": [{"Key": "Name", "Value": "data"}]}])
vid = ec2.create_volume(**new)["VolumeId"]
assert ec2.create_volume(**new)["VolumeId"] == vid
refused("IdempotentParameterMismatch", ec2.create_volume, **{**new, "Size": 11})
refused("DryRunOperation", ec2.create_volume, DryRun=True, AvailabilityZone=zone, Size=1)
wait("volume_available", VolumeIds=[vid])
assert [v["VolumeId"] for v in ec2.describe_volumes(Filters=[{"Name": "tag:Name", "Values": ["data"]}])["Volumes"]] == [vid]
ec2.attach_volume(VolumeId=vid, InstanceId=iid, Device="/dev/sdf")
wait("volume_in_use", VolumeIds=[vid])
until(lambda: volume(vid)["Attachments"][0]["State"], "attached")
ec2.modify_volume(VolumeId=vid, Size=12, VolumeType="gp3")
until(lambda: ec2.describe_volumes_modifications(VolumeIds=[vid])["VolumesModifications"][0]["ModificationState"], "completed")
assert (volume(vid)["Size"], volume(vid)["Iops"], volume(vid)["Throughput"]) == (12, 3000, 125), volume(vid)
refused("VolumeInUse", ec2.delete_volume, VolumeId=vid)
ec2.detach_volume(VolumeId=vid, InstanceId=iid, Device="/dev/sdf", Force=True)
wait("volume_available", VolumeIds=[vid])
refused("IncorrectState", ec2.detach_volume, VolumeId=vid)

ec2.terminate_instances(InstanceIds=[iid])
wait("instance_terminated", InstanceIds=[iid])
wait("volume_deleted", VolumeIds=[disks["/dev/sdg"]])
wait("volume_available", VolumeIds=[disks["/dev/sdh"]])
for one in (vid, disks["/dev/sdh"]):
    ec2.delete_volume(VolumeId=one)
    wait("volume_deleted", VolumeIds=[one])
print("fine")
