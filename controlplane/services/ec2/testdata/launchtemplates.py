"""Makes, changes and uses launch templates as boto3's users do."""

import sys

import boto3

endpoint, image = sys.argv[1:]
ec2 = boto3.client("ec2", endpoint_url=endpoint)

made = ec2.create_launch_template(
    LaunchTemplateName="web",
    VersionDescription="first",
    LaunchTemplateData={"ImageId": image, "InstanceType": "t3.micro", "NetworkInterfaces": [{"DeviceIndex": 0, "AssociatePublicIpAddress": True, "DeleteOnTermination": True}]},
    TagSpecifications=[{"ResourceType": "launch-template", "Tags": [{"Key": "team", "Value": "web"}]}],
)["LaunchTemplate"]
ec2.create_launch_template_version(LaunchTemplateId=made["LaunchTemplateId"], SourceVersion="1", LaunchTemplateData={"InstanceType": "t3.small"})
ec2.modify_launch_template(LaunchTemplateName="web", DefaultVersion="2")

pages = ec2.get_paginator("describe_launch_template_versions").paginate(LaunchTemplateName="web", PaginationConfig={"PageSize": 1})
versions = [v for page in pages for v in page["LaunchTemplateVersions"]]
assert [(v["VersionNumber"], v["LaunchTemplateData"]["InstanceType"]) for v in versions] == [(2, "t3.small"), (1, "t3.micro")], versions
assert versions[0]["LaunchTemplateData"]["NetworkInterfaces"][0]["AssociatePublicIpAddress"], versions

instance = ec2.run_instances(LaunchTemplate={"LaunchTemplateName": "web"}, MinCount=1, MaxCount=1)["Instances"][0]
assert instance["InstanceType"] == "t3.small", instance
again = ec2.run_instances(LaunchTemplate={"LaunchTemplateName": "web", "Version": "1"}, InstanceType="t3.nano", MinCount=1, MaxCount=1)["Instances"][0]
assert again["InstanceType"] == "t3.nano", again

data = ec2.get_launch_template_data(InstanceId=instance["InstanceId"])["LaunchTemplateData"]
ec2.create_launch_template(LaunchTemplateName="alike", LaunchTemplateData=data)
ec2.run_instances(LaunchTemplate={"LaunchTemplateName": "alike"}, MinCount=1, MaxCount=1)

(found,) = ec2.describe_launch_templates(Filters=[{"Name": "tag:team", "Values": ["web"]}])["LaunchTemplates"]
assert found["LatestVersionNumber"] == found["DefaultVersionNumber"] == 2, found
ec2.delete_launch_template(LaunchTemplateId=found["LaunchTemplateId"])
print("fine")
