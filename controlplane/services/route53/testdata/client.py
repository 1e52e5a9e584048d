# A zone's life through boto3, which signs for us-east-1 although the cloud has no such region.
import sys
import boto3
from botocore.exceptions import ClientError

r53 = boto3.client("route53", endpoint_url=sys.argv[1], region_name="us-east-1")


def refused(code, status, call, **params):
    try:
        call(**params)
    except ClientError as e:
        assert (e.response["Error"]["Code"], e.response["ResponseMetadata"]["HTTPStatusCode"]) == (code, status), e.response
        return e.response["Error"]["Message"]
    raise AssertionError("not refused: %s" % params)


def record(name, kind, value, **more):
    return dict(Name=name, Type=kind, TTL=60, ResourceRecords=[{"Value": value}], **more)


def batch(action, sets):
    return {"Changes": [{"Action": action, "ResourceRecordSet": s} for s in sets]}


def pages(action, member, **params):
    return [row for page in r53.get_paginator(action).paginate(PaginationConfig={"PageSize": 1}, **params) for row in page[member]]


shared = r53.create_reusable_delegation_set(CallerReference="set")["DelegationSet"]
made = r53.create_hosted_zone(Name="Example.org", CallerReference="1", HostedZoneConfig={"Comment": "<a> & b"}, DelegationSetId=shared["Id"])
zone = made["HostedZone"]["Id"]
assert made["ResponseMetadata"]["HTTPStatusCode"] == 201 and made["Location"].endswith(zone), made
got = r53.get_hosted_zone(Id=zone)
assert got["HostedZone"]["Name"] == "example.org." and got["HostedZone"]["Config"] == {"Comment": "<a> & b", "PrivateZone": False}, got
assert got["DelegationSet"] == shared and pages("list_hosted_zones", "HostedZones", DelegationSetId=shared["Id"]) == [got["HostedZone"]], got
refused("DelegationSetInUse", 400, r53.delete_reusable_delegation_set, Id=shared["Id"])
refused("NoSuchHostedZone", 404, r53.get_hosted_zone, Id="ZNONE")

for name in ["a.example.org", "example.net", "z.example.com"]:
    r53.create_hosted_zone(Name=name, CallerReference=name)
assert len(pages("list_hosted_zones", "HostedZones")) == r53.get_hosted_zone_count()["HostedZoneCount"] == 4
first = r53.list_hosted_zones_by_name(MaxItems="2")
rest = r53.list_hosted_zones_by_name(DNSName=first["NextDNSName"], HostedZoneId=first["NextHostedZoneId"])
assert [z["Name"] for z in first["HostedZones"] + rest["HostedZones"]] == ["z.example.com.", "example.net.", "example.org.", "a.example.org."]

check = r53.create_health_check(CallerReference="1", HealthCheckConfig={"Type": "HTTP", "IPAddress": "198.51.100.1"})["HealthCheck"]["Id"]
assert [h["Id"] for h in pages("list_health_checks", "HealthChecks")] == [check]
in_order = [
    record("example.org.", "TXT", '"v=spf1 <&> \\"x\\" \\344""more"'),
    record("\\052.example.org.", "CNAME", "www.example.org"),
    record("a-b.example.org.", "A", "198.51.100.1"),
    record("a.example.org.", "A", "198.51.100.1", SetIdentifier="blue", Weight=0, HealthCheckId=check),
    record("a.example.org.", "A", "198.51.100.2", SetIdentifier="green & red", Weight=255),
    record("a.example.org.", "AAAA", "2001:db8::1", SetIdentifier="one", MultiValueAnswer=True),
    record("z.a.example.org.", "MX", "10 mail.example.org"),
    {"Name": "www.example.org.", "Type": "A",
     "AliasTarget": {"HostedZoneId": zone.split("/")[-1], "DNSName": "a.example.org.", "EvaluateTargetHealth": True}},
]
change = r53.change_resource_record_sets(HostedZoneId=zone, ChangeBatch=batch("CREATE", reversed(in_order)))["ChangeInfo"]
r53.get_waiter("resource_record_sets_changed").wait(Id=change["Id"], WaiterConfig={"MaxAttempts": 1})
listed = pages("list_resource_record_sets", "ResourceRecordSets", HostedZoneId=zone)
assert [s["Type"] for s in listed[:2]] == ["NS", "SOA"] and listed[2:] == in_order, listed
assert r53.list_resource_record_sets(HostedZoneId=zone, StartRecordName="*.example.org", MaxItems="1")["ResourceRecordSets"] == in_order[1:2]
assert r53.test_dns_answer(HostedZoneId=zone, RecordName="www.example.org", RecordType="A")["RecordData"] == ["198.51.100.2"]

said = refused("InvalidChangeBatch", 400, r53.change_resource_record_sets, HostedZoneId=zone, ChangeBatch=batch("CREATE", in_order[:1]))
assert said == "[Tried to create resource record set [name='example.org.', type='TXT'] but it already exists]", said
geo = record("geo.example.org", "A", "198.51.100.1", SetIdentifier="eu", GeoLocation={"ContinentCode": "EU"})
r53.change_resource_record_sets(HostedZoneId=zone, ChangeBatch=batch("CREATE", [geo]))
r53.change_resource_record_sets(HostedZoneId=zone, ChangeBatch=batch("DELETE", [geo]))
assert "GetCheckerIpRanges" in refused("UnsupportedOperation", 400, r53.get_checker_ip_ranges)

for kind, name in [("hostedzone", zone.split("/")[-1]), ("healthcheck", check)]:
    r53.change_tags_for_resource(ResourceType=kind, ResourceId=name, AddTags=[{"Key": "a", "Value": "1"}, {"Key": "b", "Value": ""}])
    r53.change_tags_for_resource(ResourceType=kind, ResourceId=name, RemoveTagKeys=["a"])
    assert r53.list_tags_for_resources(ResourceType=kind, ResourceIds=[name])["ResourceTagSets"][0]["Tags"] == [{"Key": "b", "Value": ""}]

assert "Comment" not in r53.update_hosted_zone_comment(Id=zone)["HostedZone"]["Config"]
assert r53.get_dnssec(HostedZoneId=zone)["Status"]["ServeSignature"] == "NOT_SIGNING"
r53.change_resource_record_sets(HostedZoneId=zone, ChangeBatch=batch("DELETE", listed[2:]))
r53.get_change(Id=r53.delete_hosted_zone(Id=zone)["ChangeInfo"]["Id"])
r53.delete_reusable_delegation_set(Id=shared["Id"])
r53.delete_health_check(HealthCheckId=check)
