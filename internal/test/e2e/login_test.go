package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"

	"github.com/micacloud/mica/controlplane/services/iam"
)

// codes defines the codes of an MFA device for Python. The first two are from the past, so that the next codes need no
// waiting.
const codes = `
import base64, hashlib, hmac, struct
def code(seed, step):
    mac = hmac.new(base64.b32decode(seed), struct.pack(">Q", step), hashlib.sha1).digest()
    at = mac[-1] & 15
    return "%06d" % ((struct.unpack(">I", mac[at:at+4])[0] & 0x7fffffff) % 1000000)
account = sts.get_caller_identity()["Account"]
iam = boto3.client("iam", endpoint_url=os.environ["MICA_ENDPOINT"])
def as_(key, service):
    return boto3.client(service, endpoint_url=os.environ["MICA_ENDPOINT"], aws_access_key_id=key["AccessKeyId"], aws_secret_access_key=key["SecretAccessKey"], aws_session_token=key.get("SessionToken"))
`

// TestMFA checks that a user who has entered an MFA code may do what policies allow only with MFA. boto3 creates the
// device, the password and the sessions.
func TestMFA(t *testing.T) {
	m := Start(t, Options{Sim: true})
	m.Python(codes + `
iam.create_user(UserName="amy")
iam.create_login_profile(UserName="amy", Password="A-word-for-1", PasswordResetRequired=True)
iam.update_account_password_policy(MinimumPasswordLength=12, RequireNumbers=True)
fails("PasswordPolicyViolation", iam.update_login_profile, UserName="amy", Password="too-short-1")
device = iam.create_virtual_mfa_device(VirtualMFADeviceName="amy")["VirtualMFADevice"]
serial, seed, step = device["SerialNumber"], device["Base32StringSeed"], int(time.time()) // 30 - 1
assert device["QRCodePNG"].startswith(b"\x89PNG")
iam.enable_mfa_device(UserName="amy", SerialNumber=serial, AuthenticationCode1=code(seed, step), AuthenticationCode2=code(seed, step + 1))
iam.put_user_policy(UserName="amy", PolicyName="own", PolicyDocument=json.dumps({"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": "ec2:*", "Resource": "*", "Condition": {"Bool": {"aws:MultiFactorAuthPresent": "true"}}}}))
key = iam.create_access_key(UserName="amy")["AccessKey"]
fails("UnauthorizedOperation", as_(key, "ec2").describe_instances)
fails("AccessDenied", as_(key, "sts").get_session_token, SerialNumber=serial, TokenCode=code(seed, step + 1))
session = as_(key, "sts").get_session_token(SerialNumber=serial, TokenCode=code(seed, step + 2))["Credentials"]
assert as_(session, "ec2").describe_instances()["Reservations"] == []
visitor = sts.get_federation_token(Name="visitor", PolicyArns=[{"arn": "arn:aws:iam::aws:policy/AmazonEC2ReadOnlyAccess"}])
assert visitor["FederatedUser"]["Arn"] == f"arn:aws:sts::{account}:federated-user/visitor" == as_(visitor["Credentials"], "sts").get_caller_identity()["Arn"]
as_(visitor["Credentials"], "ec2").describe_instances()
fails("UnauthorizedOperation", as_(visitor["Credentials"], "ec2").create_vpc, CidrBlock="10.0.0.0/16")
from botocore import UNSIGNED
from botocore.config import Config
nobody = dict(endpoint_url=os.environ["MICA_ENDPOINT"], config=Config(signature_version=UNSIGNED))
fails("InvalidIdentityToken", boto3.client("sts", **nobody).assume_role_with_web_identity, RoleArn=f"arn:aws:iam::{account}:role/x", RoleSessionName="s1", WebIdentityToken="none")
fails("MissingAuthenticationToken", boto3.client("sts", **nobody).get_caller_identity)
`)
	var why iam.Explanation
	if err := json.Unmarshal([]byte(m.CLI("explain", "access", "amy", "ec2:DescribeInstances", "--json")), &why); err != nil || why.Decision != "implicitDeny" {
		t.Errorf("%+v, %v", why, err)
	}
	if text := m.CLI("explain", "access", "amy", "DescribeInstances", "--given", "aws:MultiFactorAuthPresent=true"); !strings.Contains(text, "own of the user amy, statement 1") {
		t.Error(text)
	}
}

// TestReplacedKeys replaces an account's root key as the operator. The old key must stop working, also for connected
// clients.
func TestReplacedKeys(t *testing.T) {
	m := Start(t, Options{Sim: true})
	team := m.NewAccount("team")
	if _, err := team.Call("DescribeVpcs"); err != nil {
		t.Fatal(err)
	}
	var key struct {
		AccessKey string `json:"access_key"`
		SecretKey string `json:"secret_key"`
	}
	require.NoError(t, json.Unmarshal([]byte(m.CLI("account", "key", "team", "--json")), &key))
	if _, err := team.Call("DescribeVpcs"); err == nil || !strings.Contains(err.Error(), "AuthFailure") {
		t.Errorf("the old key: %v", err)
	}
	next := *team
	next.Keys = Keys{team.Keys.Account, key.AccessKey, key.SecretKey}
	if _, err := next.Call("DescribeVpcs"); err != nil {
		t.Errorf("the new key: %v", err)
	}
	m.CLI("account", "end-key", key.AccessKey)
	if _, err := next.Call("DescribeVpcs"); err == nil {
		t.Error("an ended key goes on")
	}
}

// laptop is a user's computer. It has a home directory, and no access to the server's socket.
type laptop struct {
	t         *testing.T
	bin, home string
}

func (m *Mica) newLaptop(t *testing.T) laptop { return laptop{t, m.Bin, t.TempDir()} }

func (l laptop) env() []string {
	return []string{"HOME=" + l.home, "PATH=" + os.Getenv("PATH"), "BROWSER=true", "AWS_EC2_METADATA_DISABLED=true",
		"MICA_DATA_DIR=" + l.home + "/none", "MICA_RUN_DIR=" + l.home + "/none"}
}

func (l laptop) command(args ...string) *exec.Cmd {
	c := exec.CommandContext(l.t.Context(), l.bin, args...)
	c.Env = l.env()
	return c
}

func (l laptop) run(args ...string) (string, error) {
	out, err := l.command(args...).CombinedOutput()
	return string(out), err
}

func (l laptop) must(args ...string) string {
	l.t.Helper()
	out, err := l.run(args...)
	if err != nil {
		l.t.Fatalf("mica %q: %v: %s", args, err, out)
	}
	return out
}

var loginLink = regexp.MustCompile(`http\S+/login\?challenge=([\w-]+)\S*\s`)

// link returns the link that a running `mica login` prints.
func (l laptop) link(login *testkit.Interactive) string {
	return strings.TrimSpace(login.Expect(loginLink.String())[0])
}

// approveLogin does the browser's part for the link of `mica login --no-browser`, as the user of m.Keys. It returns the code.
func (m *Mica) approveLogin(link string) string {
	m.t.Helper()
	jar, err := cookiejar.New(nil)
	require.NoError(m.t, err)
	var approved struct{ Code string }
	for _, step := range [][2]string{
		{"session", fmt.Sprintf(`{"AccessKey": %q, "Secret": %q}`, m.Keys.Access, m.Keys.Secret)},
		{"approve-login", fmt.Sprintf(`{"Challenge": %q}`, loginLink.FindStringSubmatch(link + " ")[1])},
	} {
		r, err := http.NewRequest(http.MethodPost, "http://"+m.HTTP+"/console/"+step[0], strings.NewReader(step[1]))
		require.NoError(m.t, err)
		r.Header.Set("X-Mica-Console", "1")
		response, err := (&http.Client{Jar: jar}).Do(r)
		require.NoError(m.t, err)
		require.NoError(m.t, errors.Join(json.NewDecoder(response.Body).Decode(&approved), response.Body.Close()))
	}
	return approved.Code
}

func TestLoginGivesTemporaryCredentials(t *testing.T) {
	t.Parallel()
	m := Start(t, Options{Sim: true})
	user, l := m.NewAccount("physics"), m.newLaptop(t)
	refused := func(want string, args ...string) string {
		t.Helper()
		out, err := l.run(args...)
		if err == nil || !strings.Contains(out, want) {
			t.Fatalf("mica %q: %v, want %q in: %s", args, err, want, out)
		}
		return out
	}
	signIn := func(args ...string) {
		t.Helper()
		login := testkit.Interact(t, l.command(append(args, "--no-browser")...))
		login.Type(user.approveLogin(l.link(login)) + "\r\n")
		login.Expect("account physics as root(?s).*try")
	}

	fingerprint := regexp.MustCompile(`(\w\w:){31}\w\w`).FindString(refused("--fingerprint", "login", m.HTTPS))
	refused("another fingerprint", "login", m.HTTPS, "--fingerprint", strings.Repeat("0", 64))
	refused("HTTPS", "login", "http://cloud.invalid")
	signIn("login", "https://"+m.HTTPS+"/instances?x=1", "--fingerprint", "sha256 Fingerprint="+fingerprint)
	l.must("ls")
	refused("root user of the operator account", "host", "list")

	// A command that is meant for this machine does not go to the profile's cloud.
	refused("typo.yaml", "host", "list", "--config", "typo.yaml")
	onHost, hostData := l.command("host", "list"), t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(hostData, "agent"), 0o700))
	onHost.Env = append(onHost.Env, "MICA_DATA_DIR="+hostData)
	if out, _ := onHost.CombinedOutput(); !strings.Contains(string(out), "cannot reach mica at") {
		t.Errorf("mica host list on a host: %s", out)
	}

	testkit.NeedProgram(t, "/usr/bin/aws")
	aws := exec.Command("/usr/bin/aws", "--profile", "mica", "--endpoint-url", "https://"+m.HTTPS, "sts", "get-caller-identity")
	aws.Env = l.env() // the preloaded CLI has already read its profiles
	if out, err := aws.CombinedOutput(); !strings.Contains(string(out), user.Keys.Account) {
		t.Errorf("the AWS CLI: %v: %s", err, out)
	}

	file := filepath.Join(l.home, ".aws", "mica", "mica.json")
	copied, err := os.ReadFile(file)
	require.NoError(t, err)
	l.must("logout")
	refused("run `mica login`", "ls")
	require.NoError(t, os.WriteFile(file, copied, 0o600))
	refused("AuthFailure", "ls")
	refused("run `mica login`", "ls")
	refused("run `mica login`", "host", "ls")
	signIn("login")
	l.must("ls")

	require.NoError(t, os.WriteFile(filepath.Join(l.home, ".aws", "credentials"), []byte("[work]\naws_access_key_id = AKIA\n"), 0o600))
	refused("choose another name", "login", m.HTTPS, "--profile", "work")
}

func TestATeacherRunsAClassFromALaptop(t *testing.T) {
	t.Parallel()
	m := Start(t, Options{Sim: true})
	staff, l := m.NewAccount("staff"), m.newLaptop(t)
	m.CLI("class", "create", "mine", "--teacher", "staff")
	m.CLI("class", "create", "other")
	login := testkit.Interact(t, l.command("login", "http://"+m.HTTP, "--no-browser"))
	login.Type(staff.approveLogin(l.link(login)) + "\n")
	login.Expect("try:")

	roster := filepath.Join(l.home, "roster.csv")
	require.NoError(t, os.WriteFile(roster, []byte("Name,Email\nAmy Adams,amy@campus.example\nTest User,test@campus.example\n"), 0o600))
	for _, step := range []struct {
		command, want string
		fails         bool
	}{
		{"class import mine " + roster + " --dry-run", "Check line 3", false},
		{"class import mine " + roster + " --exclude 3 --yes", "mine-amy,https://", false},
		{"class set mine --idle-stop 1h", "1h", false},
		{"class reset mine amy@campus.example --yes", "was reset", false},
		{"class usage mine", "Amy Adams", false},
		{"course progress mine --csv", "amy@campus.example", false},
		{"class stop mine", "stopping: 0", false},
		{"class set mine --quota memory-gib=999", "ask the operator", true},
		{"class show other", "a teacher of the class", true},
		{"class delete mine --yes", "operator account", true},
		{"backup list", "operator account", true},
	} {
		if out, err := l.run(strings.Fields(step.command)...); (err != nil) != step.fails || !strings.Contains(out, step.want) {
			t.Errorf("mica %s: %v, want %q in:\n%s", step.command, err, step.want, out)
		}
	}
	if out := l.must("class", "list"); !strings.Contains(out, "mine") || strings.Contains(out, "other") {
		t.Errorf("the teacher lists:\n%s", out)
	}
}
