package e2e

import (
	"bufio"
	"bytes"
	"encoding/json"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

const ec2Trust = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole"}}`

// TestAccess checks that users and roles have the permissions of their policies, and lose them as soon as their key is
// revoked.
func TestAccess(t *testing.T) {
	m := Start(t, Options{Sim: true})
	m.Extra["AMI"] = m.ImportTiny()
	m.Python(`ami = "` + m.Extra["AMI"] + `"
account = sts.get_caller_identity()["Account"]
iam = boto3.client("iam", endpoint_url=os.environ["MICA_ENDPOINT"])
def as_(key, service):
    return boto3.client(service, endpoint_url=os.environ["MICA_ENDPOINT"], aws_access_key_id=key["AccessKeyId"], aws_secret_access_key=key["SecretAccessKey"], aws_session_token=key.get("SessionToken"))
user = iam.create_user(UserName="amy")["User"]
iam.attach_user_policy(UserName="amy", PolicyArn="arn:aws:iam::aws:policy/AmazonEC2ReadOnlyAccess")
iam.put_user_policy(UserName="amy", PolicyName="own", PolicyDocument=json.dumps({"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": "ec2:StopInstances", "Resource": "*", "Condition": {"StringEquals": {"aws:ResourceTag/owner": "${aws:username}"}}}}))
key = iam.create_access_key(UserName="amy")["AccessKey"]
run = lambda **kw: ec2.run_instances(ImageId=ami, InstanceType="t3.nano", MinCount=1, MaxCount=1, **kw)["Instances"][0]["InstanceId"]
hers, other = run(TagSpecifications=[{"ResourceType": "instance", "Tags": [{"Key": "owner", "Value": "amy"}]}]), run()
amy = as_(key, "ec2")
assert len(amy.describe_instances()["Reservations"]) == 2
amy.stop_instances(InstanceIds=[hers])
message = fails("UnauthorizedOperation", amy.stop_instances, InstanceIds=[other])
assert user["Arn"] in message and other in message, message
sealed = message.split("Encoded authorization failure message: ")[1]
why = json.loads(sts.decode_authorization_message(EncodedMessage=sealed)["DecodedMessage"])
assert why["context"]["action"] == "ec2:StopInstances" and other in why["context"]["resource"] and not why["allowed"], why
fails("InvalidAuthorizationMessageException", sts.decode_authorization_message, EncodedMessage=sealed[:-2])
fails("AccessDenied", as_(key, "sts").decode_authorization_message, EncodedMessage=sealed)
fails("AccessDenied", as_(key, "iam").list_users)

trust = {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Principal": {"AWS": user["Arn"]}, "Action": "sts:AssumeRole"}}
role = iam.create_role(RoleName="builder", AssumeRolePolicyDocument=json.dumps(trust))["Role"]["Arn"]
iam.attach_role_policy(RoleName="builder", PolicyArn="arn:aws:iam::aws:policy/AmazonEC2FullAccess")
session = as_(key, "sts").assume_role(RoleArn=role, RoleSessionName="s1")["Credentials"]
assert as_(session, "sts").get_caller_identity()["Arn"] == f"arn:aws:sts::{account}:assumed-role/builder/s1"
as_(session, "ec2").stop_instances(InstanceIds=[other])
for _ in range(300): # it is written down in the background
    used, role = iam.get_access_key_last_used(AccessKeyId=key["AccessKeyId"])["AccessKeyLastUsed"], iam.get_role(RoleName="builder")["Role"]["RoleLastUsed"]
    if "LastUsedDate" in used and "LastUsedDate" in role:
        break
    time.sleep(0.1)
assert used["ServiceName"] == "ec2" and used["Region"] == role["Region"], (used, role)
iam.update_access_key(UserName="amy", AccessKeyId=key["AccessKeyId"], Status="Inactive")
fails("AuthFailure", amy.describe_instances)
iam.detach_role_policy(RoleName="builder", PolicyArn="arn:aws:iam::aws:policy/AmazonEC2FullAccess")
fails("UnauthorizedOperation", as_(session, "ec2").describe_instances)
`)
}

// TestAGuestHasItsRole checks that the credentials in a guest's metadata let it call the API as its role.
func TestAGuestHasItsRole(t *testing.T) {
	m := real(t)
	ami := m.ImportTiny()
	m.webRole()
	const find = `at=http://169.254.169.254/latest/meta-data/iam
echo PROBE $(timeout 20 wget -q -O - $at/info)
echo PROBE $(timeout 20 wget -q -O - $at/security-credentials/$(timeout 20 wget -q -O - $at/security-credentials/)) END`
	id := m.Run("--image-id", ami, "--instance-type", "t3.nano", "--iam-instance-profile", "Name=web", "--user-data", UserData(find))
	var found struct{ AccessKeyId, SecretAccessKey, Token string } //nolint:revive // EC2's spelling
	require.NoError(t, json.Unmarshal([]byte(m.WaitConsole(id, `PROBE (\{ "Code": "Success", .*"AccessKeyId".*\}) END`, patience)[1]), &found))
	if !strings.Contains(m.Console(id), ":instance-profile/web") {
		t.Error("the guest does not know its instance profile")
	}
	m.Python(`guest = dict(endpoint_url=os.environ["MICA_ENDPOINT"], aws_access_key_id="` + found.AccessKeyId + `", aws_secret_access_key="` + found.SecretAccessKey + `", aws_session_token="` + found.Token + `")
assert boto3.client("sts", **guest).get_caller_identity()["Arn"].endswith(":assumed-role/web/` + id + `")
assert boto3.client("ec2", **guest).describe_instances()["Reservations"]
fails("UnauthorizedOperation", boto3.client("ec2", **guest).create_vpc, CidrBlock="10.0.0.0/16")
`)
}

// webRole creates a read-only role for guests, and its instance profile.
func (m *Mica) webRole() {
	m.MustAWS(nil, "iam", "create-role", "--role-name", "web", "--assume-role-policy-document", ec2Trust)
	m.MustAWS(nil, "iam", "attach-role-policy", "--role-name", "web", "--policy-arn", "arn:aws:iam::aws:policy/AmazonEC2ReadOnlyAccess")
	m.MustAWS(nil, "iam", "create-instance-profile", "--instance-profile-name", "web")
	m.MustAWS(nil, "iam", "add-role-to-instance-profile", "--instance-profile-name", "web", "--role-name", "web")
}

// callsByRole runs boto3 in a guest that has no stored key. The client calls the API by its DNS name in the VPC,
// verifies the certificate, is denied what the role lacks, and continues with new credentials when the old ones expire.
func (m *Mica) callsByRole(key string, g Guest) {
	m.t.Helper()
	const from = "/usr/lib/python3/dist-packages"
	var models []string
	for _, at := range []string{"botocore/data/*.json", "botocore/data/ec2/2016-11-15", "botocore/data/sts"} {
		found, err := filepath.Glob(filepath.Join(from, at))
		if err != nil || len(found) == 0 {
			m.t.Fatalf("%s: %v", at, err)
		}
		for _, f := range found {
			models = append(models, strings.TrimPrefix(f, from+"/"))
		}
	}
	pack := exec.Command("sh", append([]string{"-c", `tar -C "$0" --exclude=botocore/data --exclude=__pycache__ -cf - boto3 botocore jmespath dateutil s3transfer six.py urllib3 &&
		tar -C "$0" -cf - "$@"`, from}, models...)...)
	archive, err := pack.Output() // a pipe would block tar forever if ssh failed
	if err != nil {
		m.t.Fatalf("pack boto3: %v", err)
	}
	unpack := ssh(key, g.PublicIP, "mkdir -p client && tar -C client -ixf -")
	unpack.Stdin = bytes.NewReader(archive)
	if out, err := unpack.CombinedOutput(); err != nil {
		m.t.Fatalf("copy boto3 to the guest: %v: %s", err, out)
	}
	const script = `
import datetime, os, sys, urllib.request
sys.path.insert(0, "client")
import boto3, botocore.exceptions
def imds(path, method="GET", **headers):
    return urllib.request.urlopen(urllib.request.Request("http://169.254.169.254/" + path, method=method, headers={"X-aws-ec2-metadata-" + k: v for k, v in headers.items()}), timeout=20).read()
token = imds("latest/api/token", "PUT", **{"token-ttl-seconds": "600"}).decode()
open("ca.pem", "wb").write(imds("mica/ca.pem", token=token))
session = boto3.Session(region_name="` + Region + `")
at = dict(endpoint_url="https://api.mica.internal", verify="ca.pem")
print(session.client("sts", **at).get_caller_identity()["Arn"])
ec2 = session.client("ec2", **at)
print(ec2.describe_instances()["Reservations"][0]["Instances"][0]["InstanceId"])
try:
    ec2.create_vpc(CidrBlock="10.0.0.0/16")
except botocore.exceptions.ClientError as e:
    print(e.response["Error"]["Code"])
first = session.get_credentials()
before = first.access_key
print("again?", flush=True)
sys.stdin.readline()
first._expiry_time = datetime.datetime.now(datetime.timezone.utc)
print(session.client("sts", **at).get_caller_identity()["Arn"])
print(session.get_credentials().access_key != before)
`
	call := ssh(key, g.PublicIP, "cat > call.py; echo written")
	call.Stdin = strings.NewReader(script)
	if out, err := call.CombinedOutput(); err != nil {
		m.t.Fatalf("%v: %s", err, out)
	}
	call = ssh(key, g.PublicIP, "python3 call.py")
	var said bytes.Buffer
	call.Stderr = &said
	in, err := call.StdinPipe()
	require.NoError(m.t, err)
	out, err := call.StdoutPipe()
	require.NoError(m.t, err)
	require.NoError(m.t, call.Start())
	lines := bufio.NewScanner(out)
	want := []string{":assumed-role/web/" + g.InstanceID, g.InstanceID, "UnauthorizedOperation", "again?", ":assumed-role/web/" + g.InstanceID, "True"}
	for _, w := range want {
		if !lines.Scan() || !strings.HasSuffix(lines.Text(), w) {
			_ = in.Close()
			m.t.Errorf("the guest's client said %q, want %q: %v %s", lines.Text(), w, call.Wait(), &said)
			return
		}
		if w == "again?" { // a restarted metadata service requests new credentials
			m.Stop()
			m.Up()
			if _, err := in.Write([]byte("\n")); err != nil {
				m.t.Fatal(err)
			}
		}
	}
	if err := call.Wait(); err != nil {
		m.t.Errorf("%v: %s", err, &said)
	}
}
