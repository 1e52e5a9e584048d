package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const usingBuckets = balanced + `
import gzip
s3 = boto3.client("s3", endpoint_url=os.environ["MICA_ENDPOINT"])
def content(key):
    return s3.get_object(Bucket="files", Key=key)["Body"].read()
def logged(prefix):
    return "".join(gzip.decompress(content(o["Key"])).decode() for o in s3.list_objects_v2(Bucket="files", Prefix=prefix).get("Contents", []))
`

// TestDebianGuestUsesBuckets runs testdata/bucket_guest.py in a subnet whose only route is a gateway endpoint.
//
//testrun:covers controlplane/services/s3 hostagent/network/api
func TestDebianGuestUsesBuckets(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	m := withSavedDebian(t, "--guest-resolvers", testkit.FreeAddress(t))
	script, err := os.ReadFile("testdata/bucket_guest.py")
	require.NoError(t, err)
	m.webRole()
	m.MustAWS(nil, "iam", "attach-role-policy", "--role-name", "web", "--policy-arn", "arn:aws:iam::aws:policy/AmazonS3FullAccess")
	subnet := m.Python(usingBuckets + `
for name in "files", "other":
    s3.create_bucket(Bucket=name)
    s3.put_object(Bucket=name, Key="hello", Body=b"hello")
s3.put_object(Bucket="files", Key="large", Body=os.urandom(64 << 20))
vpc = ec2.create_vpc(CidrBlock="10.9.0.0/16")["Vpc"]["VpcId"]
table = ec2.describe_route_tables(Filters=[{"Name": "vpc-id", "Values": [vpc]}])["RouteTables"][0]["RouteTableId"]
ec2.create_vpc_endpoint(VpcId=vpc, ServiceName="com.amazonaws.` + Region + `.s3", RouteTableIds=[table],
    PolicyDocument=json.dumps({"Statement": {"Effect": "Allow", "Principal": "*", "Action": "s3:*", "Resource": "arn:aws:s3:::files/*"}}))
print(ec2.create_subnet(VpcId=vpc, CidrBlock="10.9.0.0/24", AvailabilityZone="` + Region + `a")["Subnet"]["SubnetId"])`)
	id := m.run("--iam-instance-profile", "Name=web", "--subnet-id", strings.TrimSpace(subnet), "--user-data", string(script))
	if got := m.WaitConsole(id, "MICA-TEST: buckets (.*) end", 5*patience)[1]; got != "ok" {
		t.Fatal(got)
	}
	m.Python(usingBuckets + `assert content("copy") == content("large")`)
}

// TestHostsUseBuckets boots an image that went through a bucket, and finds its traffic in logs that waited for a restart.
//
//testrun:covers controlplane/services/s3
func TestHostsUseBuckets(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	testkit.NeedProgram(t, "haproxy")
	m := real(t)
	made := strings.Fields(m.Python(usingBuckets + fmt.Sprintf("ami, front = %q, %q", m.ImportTiny(), m.Group("front", TCP(80))) + `
s3.create_bucket(Bucket="files")
def ended(describe):
    until("the task", lambda: describe()["Status"] != "active")
    return describe()
def imported(key):
    tasks = []
    def begun(): # the host reports its repository after libvirt has listed its machine types, which can be slow
        try: tasks.append(ec2.import_image(DiskContainers=[{"Url": "s3://files/" + key}])["ImportTaskId"])
        except ec2.exceptions.ClientError as e:
            if "no host that is up has a repository" not in str(e): raise
        return tasks
    until("the host's repository", begun)
    task = tasks[0]
    return ended(lambda: ec2.describe_import_image_tasks(ImportTaskIds=[task])["ImportImageTasks"][0])
ec2.export_image(ImageId=ami, DiskImageFormat="VMDK", S3ExportLocation={"S3Bucket": "files", "S3Prefix": "out/"})
export = ended(lambda: ec2.describe_export_image_tasks()["ExportImageTasks"][0])
assert export["Status"] == "completed", export
image, absent = imported("out/" + export["ExportImageTaskId"] + ".vmdk"), imported("absent")
assert image["Status"] == "completed" and absent["StatusMessage"].startswith("ClientError"), (image, absent)

ec2.create_flow_logs(ResourceType="VPC", ResourceIds=[subnets[0]["VpcId"]], TrafficType="ALL",
    LogDestinationType="s3", LogDestination="arn:aws:s3:::files/flows")
app = balancer("app", SecurityGroups=[front])
elb.modify_load_balancer_attributes(LoadBalancerArn=app["LoadBalancerArn"],
    Attributes=[{"Key": "access_logs.s3." + k, "Value": v} for k, v in dict(enabled="true", bucket="files", prefix="web").items()])
elb.create_listener(LoadBalancerArn=app["LoadBalancerArn"], Protocol="HTTP", Port=80,
    DefaultActions=[{"Type": "fixed-response", "FixedResponseConfig": {"StatusCode": "200", "ContentType": "text/plain", "MessageBody": "served"}}])
print(image["ImageId"], app["DNSName"])`))
	id := m.launch(t, made[0], m.withShell()...)
	testkit.Wait(t, patience, "the load balancer", func() bool {
		return strings.Contains(m.sh(t, id, "wget -q -O- http://"+made[1]+"/marker; echo"), "served")
	})
	m.must("TerminateInstances", "InstanceId.1", id) // long before the flow log's interval ends
	m.WaitState(id, "terminated")
	m.Stop()
	m.Up()
	m.Python(usingBuckets + `
until("the access log", lambda: "/marker" in logged("web/AWSLogs/"))
until("the flow log", lambda: "ACCEPT OK" in logged("flows/AWSLogs/"))`)
}
