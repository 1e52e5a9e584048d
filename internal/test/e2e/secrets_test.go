package e2e

import (
	"bytes"
	"encoding/base64"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestPlantedSecrets checks that no secret appears in a server's files other than the key file, in a backup, in a log
// or in a program's arguments. The secrets must still work after a restart.
func TestPlantedSecrets(t *testing.T) {
	m := Start(t, Options{Sim: true, Flags: []string{"--cluster-listen", testkit.FreeAddress(t)}})
	m.Extra["AMI"] = m.ImportTiny()
	planted := strings.Fields(m.Python(`ami = "` + m.Extra["AMI"] + `"
iam, ssm, events = [boto3.client(s, endpoint_url=os.environ["MICA_ENDPOINT"]) for s in ("iam", "ssm", "events")]
iam.create_user(UserName="amy")
key = iam.create_access_key(UserName="amy")["AccessKey"]
seed = iam.create_virtual_mfa_device(VirtualMFADeviceName="amy")["VirtualMFADevice"]["Base32StringSeed"].decode()
iam.create_login_profile(UserName="amy", Password="Planted-password-1")
ec2.run_instances(ImageId=ami, InstanceType="t3.nano", MinCount=1, MaxCount=1, UserData="planted-user-data", ClientToken="once")
ec2.create_launch_template(LaunchTemplateName="web", ClientToken="once", LaunchTemplateData={"UserData": "cGxhbnRlZC10ZW1wbGF0ZQ=="})
ssm.put_parameter(Name="/db", Type="SecureString", Value="planted-parameter")
assert ssm.get_parameter(Name="/db", WithDecryption=True)["Parameter"]["Value"] == "planted-parameter"
events.put_rule(Name="new", EventPattern='{"source": ["nobody"]}')
events.put_targets(Rule="new", Targets=[{"Id": "chat", "Arn": "https://chat.example/planted-hook", "HttpParameters": {"HeaderParameters": {"X-Token": "planted-token"}}}])
assert events.list_targets_by_rule(Rule="new")["Targets"][0]["HttpParameters"]["HeaderParameters"]["X-Token"] == "planted-token"
print(key["AccessKeyId"], key["SecretAccessKey"], seed, "Planted-password-1", "planted-user-data", "planted-template", "planted-parameter", "planted-hook", "planted-token")
`))
	if len(planted) != 9 {
		t.Fatal(planted)
	}
	id, planted := planted[0], planted[1:]
	m.CLI("cluster", "backup", filepath.Join(m.Dir, "backup"))
	for range 2 { // after the restart, too
		files := 0
		look := func(path string) {
			b, err := os.ReadFile(path)
			if err != nil {
				return // it is gone, or a socket
			}
			files++
			for _, s := range planted {
				if bytes.Contains(b, []byte(s)) || bytes.Contains(b, []byte(base64.StdEncoding.EncodeToString([]byte(s)))) {
					t.Errorf("%s has the secret %s", path, s)
				}
			}
		}
		err := filepath.WalkDir(m.Dir, func(path string, d fs.DirEntry, err error) error {
			if err == nil && d.Type().IsRegular() {
				look(path)
			}
			return nil
		})
		arguments, _ := filepath.Glob("/proc/[0-9]*/cmdline")
		for _, path := range arguments {
			look(path)
		}
		if err != nil || files < 10 {
			t.Errorf("%d files were looked at, %v", files, err)
		}
		m.Stop()
		m.Up()
	}
	amy := *m
	amy.Keys = Keys{m.Keys.Account, id, planted[0]}
	if _, err := amy.Call("DescribeVpcs"); err == nil || !strings.Contains(err.Error(), "UnauthorizedOperation") {
		t.Errorf("her key does not sign any more: %v", err)
	}
}
