package e2e

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// credentialProbes creates credentials of each sort in an account, and returns functions that report whether they work.
func credentialProbes(t *testing.T, user *Mica) map[string]func() bool {
	var urls map[string]string
	err := json.Unmarshal([]byte(user.Python(`
def s3(version, **keys):
    return boto3.client("s3", endpoint_url=os.environ["MICA_ENDPOINT"], config=Config(signature_version=version), **keys)
s3("s3v4").create_bucket(Bucket="data", CreateBucketConfiguration={"LocationConstraint": os.environ["AWS_REGION"]})
s3("s3v4").put_object(Bucket="data", Key="report", Body=b"text")
c = sts.get_session_token()["Credentials"]
session = boto3.client("sts", endpoint_url=os.environ["MICA_ENDPOINT"], aws_access_key_id=c["AccessKeyId"],
    aws_secret_access_key=c["SecretAccessKey"], aws_session_token=c["SessionToken"])
urls = {v + " URL": s3(v).generate_presigned_url("get_object", {"Bucket": "data", "Key": "report"}) for v in ("s3", "s3v4")}
urls["session"] = session.generate_presigned_url("get_caller_identity", HttpMethod="GET")
print(json.dumps(urls))`)), &urls)
	require.NoError(t, err)
	jar, _ := cookiejar.New(nil)
	works := func(method, url, body string) bool {
		r, _ := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
		r.Header.Set("X-Mica-Console", "1")
		resp, err := (&http.Client{Jar: jar}).Do(r)
		require.NoError(t, err)
		defer resp.Body.Close()
		return resp.StatusCode == http.StatusOK
	}
	urls["cookie"] = "http://" + user.HTTP + "/console/session"
	works(http.MethodPost, urls["cookie"], fmt.Sprintf(`{"AccessKey":%q,"Secret":%q}`, user.Keys.Access, user.Keys.Secret))
	probes := map[string]func() bool{"key": func() bool { _, err := user.Call("DescribeVpcs"); return err == nil }}
	for name, url := range urls {
		probes[name] = func() bool { return works(http.MethodGet, url, "") }
	}
	return probes
}

//testrun:covers cmd/mica controlplane/adminapi cmd/mica/cli controlplane/client/operator
func TestAccountCommands(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	m := Start(t, Options{Sim: true})
	const name = "Team A/B ü"
	user := m.NewAccount(name)
	probes := credentialProbes(t, user)
	credentialsWork := func(want bool) {
		t.Helper()
		for sort, works := range probes {
			if works() != want {
				t.Errorf("the %s works: %v", sort, !want)
			}
		}
	}
	for want, args := range map[string][]string{
		"add --yes": {"delete", name}, "operator's account": {"delete", "root", "--yes"}, "cannot be suspended": {"suspend", Account},
		"no account has": {"stop", "nobody"},
	} {
		if out, err := m.tryCLI(append([]string{"account"}, args...)...); err == nil || !strings.Contains(out+err.Error(), want) {
			t.Errorf("%v: got %v, want %q\n%s", args, err, want, out)
		}
	}
	if out := m.CLI("account", "delete", name, "--dry-run"); !strings.Contains(out, "1  S3 buckets") {
		t.Errorf("the list lacks the bucket:\n%s", out)
	}
	credentialsWork(true)
	m.CLI("account", "suspend", name)
	credentialsWork(false)
	m.CLI("account", "resume", name)
	credentialsWork(true)

	user.MustAWS(nil, "cloudwatch", "put-metric-data", "--namespace", "Lab", "--metric-name", "heat", "--value", "1")
	hasMetric := func() bool { return strings.Contains(user.MustAWS(nil, "cloudwatch", "list-metrics"), "heat") }
	testkit.Wait(t, patience, "the metric", hasMetric)
	m.CLI("account", "reset", name, "--yes")
	testkit.Wait(t, patience, "the metric to be erased", func() bool { return !hasMetric() })
	if strings.Contains(user.MustAWS(nil, "cloudtrail", "lookup-events"), "CreateBucket") {
		t.Error("the account sees calls from before its reset")
	}

	var deleted adminapi.AccountContents
	if err := json.Unmarshal([]byte(m.CLI("account", "delete", name, "--yes", "--json")), &deleted); err != nil || deleted.State != "deleted" {
		t.Errorf("the state is %q: %v", deleted.State, err)
	}
	credentialsWork(false)
	m.NewAccount(name)
}

// TestAccountDeletionCleansTheHost deletes an account with a real guest, and kills Mica after the first batch.
func TestAccountDeletionCleansTheHost(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	testkit.NeedProgram(t, "openvpn", "setpriv")
	m, libvirtd := ownLibvirtd(t)
	image, user := m.ImportTiny(), m.NewAccount("team")
	id := user.Run("--image-id", image, "--instance-type", "t3.nano", "--disable-api-termination", "--block-device-mappings",
		"DeviceName=/dev/sdf,Ebs={VolumeSize=1,Encrypted=true,DeleteOnTermination=false}")
	user.WaitState(id, "running")
	described := user.must("DescribeInstances")
	if out, err := user.asUser("vpn", "add", "laptop", "--subnet", member(described, "subnetId"), "--output", "-"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	testkit.Wait(t, patience, "OpenVPN to start", m.runsOpenVPN)

	m.CLI("account", "suspend", "team")
	testkit.Wait(t, patience, "OpenVPN to end", func() bool { return !m.runsOpenVPN() })
	m.CLI("account", "resume", "team")
	testkit.Wait(t, patience, "OpenVPN to start again", m.runsOpenVPN)
	user.WaitState(id, "stopped")
	user.must("CreateImage", "InstanceId", id, "Name", "copy", "NoReboot", "true")
	testkit.Wait(t, patience, "the image", func() bool {
		return member(user.must("DescribeImages", "Owner.1", "self"), "imageState") == "available"
	})
	user.must("StartInstances", "InstanceId.1", id)
	user.WaitState(id, "running")

	traces := []string{id, member(described, "vpcId"), member(user.must("DescribeInstances"), "ipAddress")}
	for _, v := range user.disksOf(id) {
		traces = append(traces, v.ID, member(user.must("DescribeSnapshots", "Filter.1.Name", "volume-id", "Filter.1.Value.1", v.ID), "snapshotId"))
	}
	for _, trace := range traces {
		if len(m.onHost(trace)) == 0 {
			t.Errorf("the host has nothing of %s before the deletion", trace)
		}
	}
	m.Stop()
	m.arm(t, "accounts.batch")
	_, _ = m.tryCLI("account", "delete", "team", "--yes", "--no-wait") // the server may die before it answers
	m.WaitDeath()
	m.disarm(t)
	testkit.Wait(t, patience, "the account to be deleted", func() bool { return !strings.Contains(m.CLI("account", "list"), "team") })
	defer func() { t.Logf("left on the host: %q", m.onHost(traces...)) }()
	testkit.Wait(t, patience, "a clean host", func() bool { return len(m.onHost(traces...))+len(libvirtd.Guests()) == 0 && !m.runsOpenVPN() })
}

// runsOpenVPN reports whether a process has its root in m's directory. Only a VPN server has.
func (m *Mica) runsOpenVPN() bool {
	roots, _ := filepath.Glob("/proc/[0-9]*/root")
	return slices.ContainsFunc(roots, func(link string) bool {
		root, _ := os.Readlink(link)
		return strings.HasPrefix(root, m.Dir+"/")
	})
}

// onHost returns the files, namespaces, links and routes that contain one of the texts. It omits the boot record and the
// console log, which the agent keeps for seven days after any termination.
func (m *Mica) onHost(texts ...string) []string {
	network, err := exec.Command("sh", "-ec", "ip netns; ip -br link; ip route show table all").Output()
	require.NoError(m.t, err)
	all := strings.Split(string(network), "\n")
	_ = filepath.WalkDir(m.Dir, func(path string, d fs.DirEntry, err error) error { // files vanish during the walk
		if err == nil && !d.IsDir() && !strings.HasPrefix(d.Name(), "console.log") && d.Name() != "boot.json" && d.Name() != "disk-deleted" {
			all = append(all, path)
		}
		return nil
	})
	return slices.DeleteFunc(all, func(name string) bool {
		return !slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(name, text) })
	})
}

//testrun:covers controlplane/tenancy/accounts
func TestConsoleAccountStates(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	image, user := m.ImportTiny(), m.NewAccount("team")
	id := user.Run("--image-id", image, "--instance-type", "t3.nano")
	user.WaitState(id, "running")
	m.must("CreateVpcPeeringConnection", "VpcId", member(m.must("CreateVpc", "CidrBlock", "10.1.0.0/16"), "vpcId"),
		"PeerVpcId", member(user.must("DescribeVpcs"), "vpcId"), "PeerOwnerId", user.Keys.Account)
	o := newOwner(t, m)
	o.open("Accounts")
	o.Sees("active")
	o.Inspect("page accounts with states")
	o.ClickInRow("team", "team")
	o.Click("Suspend…")
	o.Submit("Reason", "<b>The term has ended</b>")
	o.Sees("Reason: <b>The term has ended</b>")
	o.Sees("routes to it become blackholes")
	o.Inspect("page of a suspended account")
	o.Click("Resume…")
	o.Submit()
	user.WaitState(id, "stopped")
	o.Click("Reset…")
	o.Refused("Nothing was deleted", "Account name or ID", "other")
	o.Click("Delete…")
	o.Submit("Account name or ID", "team")
	o.Sees("was deleted, or never existed")

	m.MustAWS(nil, "autoscaling", "create-launch-configuration", "--launch-configuration-name", "web", "--image-id", image,
		"--instance-type", "t3.nano")
	m.MustAWS(nil, "autoscaling", "create-auto-scaling-group", "--auto-scaling-group-name", "web", "--launch-configuration-name", "web",
		"--min-size", "0", "--max-size", "1", "--availability-zones", Region+"a")
	m.CLI("account", "stop", "root")
	o.Do(chromedp.Navigate(o.At("/scaling/" + Region + "/web")))
	o.Sees("Suspended processes: HealthCheck, Launch, Terminate")
	o.Click("Resume processes…")
	o.Submit()
	if out := m.MustAWS(nil, "autoscaling", "describe-auto-scaling-groups"); strings.Contains(out, "ProcessName") {
		t.Errorf("processes are still suspended: %s", out)
	}
}
