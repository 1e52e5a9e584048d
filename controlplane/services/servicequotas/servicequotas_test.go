package servicequotas_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const boto = `
import boto3, botocore.exceptions, sys
q, ec2 = boto3.client("service-quotas"), boto3.client("ec2")
def refused(code, call, **args):
    try:
        call(**args)
    except botocore.exceptions.ClientError as e:
        assert e.response["Error"]["Code"] == code, e.response
        return e.response["Error"]["Message"]
    raise SystemExit("%s was answered: %s" % (call, args))
def value(service, code):
    return q.get_service_quota(ServiceCode=service, QuotaCode=code)["Quota"]["Value"]
def run(kind, least, most):
    return ec2.run_instances(ImageId="ami-0123456789abcdef0", InstanceType=kind, MinCount=least, MaxCount=most)["Instances"]

if sys.argv[1] == "before":
    assert [s["ServiceCode"] for p in q.get_paginator("list_services").paginate() for s in p["Services"]] == sys.argv[2].split()
    pages = list(q.get_paginator("list_service_quotas").paginate(ServiceCode="vpc", PaginationConfig={"PageSize": 7}))
    named = {x["QuotaCode"]: x for p in pages for x in p["Quotas"]}
    assert len(pages) > 1 and named["L-F678F1CE"]["Value"] == 5 and named["L-F678F1CE"]["Adjustable"], named
    assert len(q.list_aws_default_service_quotas(ServiceCode="vpc")["Quotas"]) == len(named)
    assert value("ec2", "L-1216C47A") == 32 and value("ebs", "L-7A658B76") == 1
    refused("NoSuchResourceException", q.get_service_quota, ServiceCode="ec2", QuotaCode="L-00000000")
    refused("NoSuchResourceException", q.list_service_quotas, ServiceCode="lambda")

    # 32 vCPUs: as many as there may be are started, and no more.
    some = run("t3.nano", 1, 20)
    assert len(some) == 16, len(some)
    assert "limit of 32" in refused("VcpuLimitExceeded", run, kind="m5.large", least=1, most=1)
    ec2.terminate_instances(InstanceIds=[some[0]["InstanceId"]])
    one = run("m5.large", 1, 5)
    assert len(one) == 1, one
    refused("VcpuLimitExceeded", ec2.create_capacity_reservation, InstanceType="t3.nano", InstancePlatform="Linux/UNIX", AvailabilityZone="eu-central-1a", InstanceCount=1)
    refused("HostLimitExceeded", ec2.allocate_hosts, InstanceType="m5.large", AvailabilityZone="eu-central-1a", Quantity=1)

    # A TiB of each type of volume; the roots count.
    first = ec2.create_volume(AvailabilityZone="eu-central-1a", Size=1000, VolumeType="gp3")["VolumeId"]
    assert "gp3 storage limit of 1024 GiB" in refused("VolumeLimitExceeded", ec2.create_volume, AvailabilityZone="eu-central-1a", Size=1000, VolumeType="gp3")
    v = ec2.create_volume(AvailabilityZone="eu-central-1a", Size=1000, VolumeType="gp2")["VolumeId"]
    refused("VolumeLimitExceeded", ec2.modify_volume, VolumeId=v, Size=1025)
    for volume in [first, v]:
        ec2.delete_volume(VolumeId=volume)

    asked = q.request_service_quota_increase(ServiceCode="ec2", QuotaCode="L-1216C47A", DesiredValue=64)["RequestedQuota"]
    assert asked["Status"] == "PENDING" and asked["DesiredValue"] == 64, asked
    refused("ResourceAlreadyExistsException", q.request_service_quota_increase, ServiceCode="ec2", QuotaCode="L-1216C47A", DesiredValue=65)
    refused("IllegalArgumentException", q.request_service_quota_increase, ServiceCode="vpc", QuotaCode="L-F678F1CE", DesiredValue=5)
    assert [r["Id"] for r in q.list_requested_service_quota_change_history(ServiceCode="ec2")["RequestedQuotas"]] == [asked["Id"]]
    assert q.list_requested_service_quota_change_history_by_quota(ServiceCode="vpc", QuotaCode="L-F678F1CE")["RequestedQuotas"] == []

    arn = named["L-F678F1CE"]["QuotaArn"]
    q.tag_resource(ResourceARN=arn, Tags=[{"Key": "team", "Value": "a"}, {"Key": "b", "Value": ""}])
    q.untag_resource(ResourceARN=arn, TagKeys=["b"])
    assert q.list_tags_for_resource(ResourceARN=arn)["Tags"] == [{"Key": "team", "Value": "a"}]
    assert value("vpc", "L-F678F1CE") == 5
else:
    asked = q.list_requested_service_quota_change_history(Status="APPROVED")["RequestedQuotas"][0]
    assert q.get_requested_service_quota_change(RequestId=asked["Id"])["RequestedQuota"]["QuotaCode"] == "L-1216C47A"
    assert value("ec2", "L-1216C47A") == 64 and q.get_aws_default_service_quota(ServiceCode="ec2", QuotaCode="L-1216C47A")["Quota"]["Value"] == 32
    more = run("m5.large", 1, 100)
    assert len(more) == 16, len(more)
`

// An account is limited by its quotas, requests an increase with boto3, and gets it once the operator approves.
func TestQuotasByBoto(t *testing.T) {
	c := servicetest.New(t, nil)
	codes := map[string]bool{}
	for _, q := range services.New(services.Config{}).Quotas() {
		codes[q.Service()] = true
	}
	c.Boto(servicetest.Account, boto, "before", strings.Join(slices.Sorted(maps.Keys(codes)), " "))

	limits := quota.Limits{All: ec2.Quotas()}
	err := c.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		for r := range store.QuotaRequests.List(tx) {
			if _, err := limits.Answer(tx, r.ID, true); err != nil {
				return err
			}
		}
		return nil
	})
	require.NoError(t, err)
	c.Boto(servicetest.Account, boto, "after")
	if got := c.CLI(servicetest.Operator, "service-quotas", "get-service-quota", "--service-code", "ec2", "--quota-code", "L-1216C47A", "--query", "Quota.Value", "--output", "text"); got != "1000000000.0" {
		t.Errorf("the operator may have %s vCPUs", got)
	}
}
