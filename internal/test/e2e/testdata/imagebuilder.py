"""The client of TestImageBuilder."""
builder, ssm, logs = (boto3.client(name, endpoint_url=os.environ["MICA_ENDPOINT"]) for name in ("imagebuilder", "ssm", "logs"))


def add_newer_members(params, model, **_):
    """Debian 12's boto3 does not know these members."""
    body = json.loads(params["body"])
    if model.name == "CreateImagePipeline":
        body["executionRole"] = "pipeline"
    else:
        body["distributions"][0]["ssmParameterConfigurations"] = [{"parameterName": "/images/" + body["name"], "dataType": "aws:ec2:image"}]
    params["body"] = json.dumps(body).encode()


for action in "CreateImagePipeline", "CreateDistributionConfiguration":
    builder.meta.events.register("before-call.imagebuilder." + action, add_newer_members)


def bash(name, *commands):
    return {"name": name, "action": "ExecuteBash", "onFailure": "Continue", "inputs": {"commands": ["set -ex", *commands]}}


def start_builds(parent, instance_type, reader, repository):
    infrastructure = builder.create_infrastructure_configuration(
        name="small", instanceProfileName="imagebuilder", instanceTypes=[instance_type])["infrastructureConfigurationArn"]

    def start(name, **phases):
        document = {"schemaVersion": "1.0", "phases": [{"name": phase, "steps": steps} for phase, steps in phases.items()]}
        component = builder.create_component(name=name, semanticVersion="1.0.0", platform="Linux", data=json.dumps(document))
        recipe = builder.create_image_recipe(
            name=name, semanticVersion="1.0.0", parentImage=parent, components=[{"componentArn": component["componentBuildVersionArn"]}])
        template = ec2.create_launch_template(LaunchTemplateName=name, LaunchTemplateData={"ImageId": parent})["LaunchTemplate"]
        distribution = builder.create_distribution_configuration(name=name, distributions=[{
            "region": ec2.meta.region_name, "amiDistributionConfiguration": {"launchPermission": {"userIds": [reader]}},
            "launchTemplateConfigurations": [{"launchTemplateId": template["LaunchTemplateId"], "setDefaultVersion": True}]}])
        pipeline = builder.create_image_pipeline(
            name=name, imageRecipeArn=recipe["imageRecipeArn"], infrastructureConfigurationArn=infrastructure,
            distributionConfigurationArn=distribution["distributionConfigurationArn"])
        builder.start_image_pipeline_execution(imagePipelineArn=pipeline["imagePipelineArn"])

    start("broken", test=[bash("Fail", "echo the test has failed", "exit 3")])
    start("good", build=[
        bash("Prepare", "test -e /var/lib/cloud/instance/boot-finished", repository, "cat /proc/sys/kernel/random/boot_id >/srv/boot"),
        {"name": "Write", "action": "CreateFile",
         "inputs": [{"path": "/etc/team/a note", "content": "it's $HOME", "owner": "debian", "permissions": "0640"}]},
        {"name": "Update", "action": "UpdateOS"},
        {"name": "Restart", "action": "Reboot"},
    ], validate=[
        bash("Remember", 'test "$(cat /srv/boot)" != "$(cat /proc/sys/kernel/random/boot_id)"',
             "cp /etc/machine-id /etc/ssh/ssh_host_ed25519_key.pub /srv", "test -s /srv/machine-id",
             "ls /var/lib/mica/commands/*/stdout >/srv/outputs"),
    ], test=[
        bash("Contents", r'''test "$(cat '/etc/team/a note')" = "it's \$HOME"''', "stat -c %U:%a '/etc/team/a note' | grep -x debian:640",
             "dpkg-query -W leaky | grep -w 2"),
        bash("Identity", "grep -vFf /srv/machine-id /etc/machine-id",
             "grep -vFf <(cut -d' ' -f2 /srv/ssh_host_ed25519_key.pub) /etc/ssh/ssh_host_ed25519_key.pub",
             'test ! -e "/var/log/journal/$(cat /srv/machine-id)"', 'while read -r file; do test ! -e "$file"; done </srv/outputs'),
    ])


def image(name):
    pipeline, = builder.list_image_pipelines(filters=[{"name": "name", "values": [name]}])["imagePipelineList"]
    return builder.list_image_pipeline_images(imagePipelineArn=pipeline["arn"])["imageSummaryList"][0]


def print_commands():
    for run in ssm.list_command_invocations(Details=True)["CommandInvocations"]:
        print(run["RequestedDateTime"], run["InstanceId"], run["Comment"], run["Status"], run["CommandPlugins"][0].get("Output"))


def check_results(parent):
    """Prints the ID of the good AMI."""
    good, broken = image("good"), image("broken")
    assert good["state"]["status"] == "AVAILABLE", (good, broken)
    assert broken["state"]["status"] == "FAILED", broken
    assert "broken/test/Fail" in broken["state"]["reason"] and "exit code 3" in broken["state"]["reason"], broken

    ami = good["outputResources"]["amis"][0]["image"]
    parameters = {p["Name"]: p["Value"] for p in ssm.get_parameters_by_path(Path="/images")["Parameters"]}
    assert parameters == {"/images/good": ami}, parameters
    for name, want in ("good", ami), ("broken", parent):
        version, = ec2.describe_launch_template_versions(LaunchTemplateName=name, Versions=["$Default"])["LaunchTemplateVersions"]
        assert version["LaunchTemplateData"]["ImageId"] == want, version

    built = [{"Name": "tag:CreatedBy", "Values": ["EC2 Image Builder"]}]
    ec2.get_waiter("instance_terminated").wait(Filters=built, WaiterConfig={"Delay": 1, "MaxAttempts": 300})
    for left in ec2.describe_images(Filters=built)["Images"], ec2.describe_snapshots(Filters=built)["Snapshots"]:
        assert len(left) == 1, left

    events = logs.filter_log_events(logGroupName="/aws/imagebuilder/broken")["events"]
    assert any("the test has failed" in e["message"] for e in events), events
    print(ami)
