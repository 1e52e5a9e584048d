package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// cdkVariable has the application's directory, in the process that runs inside the network namespace.
const cdkVariable = "MICA_TEST_CDK_APP"

// TestCDK takes an application through the commands of the real CDK, with the recommended feature flags.
func TestCDK(t *testing.T) {
	testkit.Long(t, testkit.GroupStacks)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "node", "npm")
	if dir := os.Getenv(cdkVariable); dir != "" {
		useCDK(cdkApp{Start(t, Options{Sim: true}), dir})
	} else {
		guestimg.Tiny(t) // building it may need the network
		rerunInNamespace(t, cdkVariable+"="+buildCDKApp(t))
	}
}

func buildCDKApp(t *testing.T) (dir string) {
	dir = t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/cdk")))
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", "npm ci --ignore-scripts --no-audit --prefer-offline; node_modules/.bin/tsc")
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build the application: %v\n%s", err, out)
	}

	flags, err := os.ReadFile(filepath.Join(dir, "node_modules/aws-cdk-lib/recommended-feature-flags.json"))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "cdk.json"), []byte(`{"app": "node app.js", "context": `+string(flags)+"}"), 0o600))
	return dir
}

func useCDK(a cdkApp) {
	a.CLI("image", "alias", a.ImportTiny(), "--as", "amazon-linux-2023")
	var key struct {
		AccessKey struct{ AccessKeyId, SecretAccessKey string }
	}
	a.MustAWS(nil, "iam", "create-user", "--user-name", "dev")
	a.MustAWS(nil, "iam", "attach-user-policy", "--user-name", "dev", "--policy-arn", "arn:aws:iam::aws:policy/AdministratorAccess")
	a.MustAWS(&key, "iam", "create-access-key", "--user-name", "dev")
	a.Keys.Access, a.Keys.Secret = key.AccessKey.AccessKeyId, key.AccessKey.SecretAccessKey

	const deploy, groups = "deploy --require-approval never", "autoscaling describe-auto-scaling-groups"
	a.cdk(0, "bootstrap", "bootstrapped", "no registry exists")
	a.cdk(0, deploy, `Shop.Address = \S+`)
	a.want(groups, "AutoScalingGroups[].Instances[].InstanceType", "t3.nano")
	a.want("ec2 describe-security-groups", "length(SecurityGroups[?GroupName=='default'&&!IpPermissions&&!IpPermissionsEgress])", "1")
	for _, key := range []string{"kept", "kept", "removed"} {
		a.MustAWS(nil, "s3api", "put-object", "--bucket", "shop-files", "--key", key, "--body", filepath.Join(a.dir, "app.ts"))
	}
	a.MustAWS(nil, "s3api", "delete-object", "--bucket", "shop-files", "--key", "removed")

	// This method fails instead of comparing only the templates.
	a.cdk(0, "diff --method change-set -c stage=changed",
		`TargetGroup .* replace\n`, `Port \(requires replacement\)`, `\[\+\] 8080`, `\[-\] t3.nano`, `\[\+\] t3.micro`, "KNOWN_AFTER_APPLY")
	a.cdk(0, deploy+" -c stage=changed")
	a.want(groups, "AutoScalingGroups[].Instances[?LifecycleState=='InService'].InstanceType", "t3.micro")
	a.want("elbv2 describe-target-groups", "TargetGroups[].Port", "8080")

	a.cdk(1, deploy+" -c stage=broken", `(?s)failed to deploy.*Orphan.*InvalidVpcID.NotFound`)
	a.want("cloudformation describe-stacks --stack-name Shop", "Stacks[].StackStatus", "UPDATE_ROLLBACK_COMPLETE")
	a.want(groups, "AutoScalingGroups[].MaxSize", "2")
	a.want("s3api list-object-versions --bucket shop-files", "length(Versions)", "3")

	a.cdk(0, "destroy --force", "destroyed")
	a.want("cloudformation describe-stacks", "Stacks[].StackName", "CDKToolkit")
	a.want("ec2 describe-vpcs", "Vpcs[].IsDefault", "True")
	a.want("s3api list-buckets", "Buckets[].Name", "cdk-hnb659fds-assets-"+Account+"-"+Region)
}

type cdkApp struct {
	*Mica
	dir string
}

// cdk runs a command, and checks its exit code and that its output matches some patterns.
func (a cdkApp) cdk(code int, command string, patterns ...string) {
	a.t.Helper()
	cmd := exec.CommandContext(a.t.Context(), "node_modules/.bin/cdk", append(strings.Fields(command), "--no-notices", "--no-color")...)
	cmd.Dir = a.dir
	cmd.Env = append(a.Env(), "HOME="+a.dir, "CDK_DISABLE_CLI_TELEMETRY=true", "CDK_S3_FORCE_PATH_STYLE=true", "no_proxy=*",
		"AWS_ENDPOINT_URL=https://"+a.HTTPS, "AWS_CA_BUNDLE="+filepath.Join(a.Dir, "data/pki/ca.pem"))

	out, err := cmd.CombinedOutput()
	a.t.Logf("cdk %s:\n%s", command, out)
	if cmd.ProcessState.ExitCode() != code {
		a.t.Fatalf("cdk %s: %v, want the exit code %d", command, err, code)
	}
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).Match(out) {
			a.t.Errorf("the output of cdk %s does not match %s", command, pattern)
		}
	}
}

// want checks the result of a query of the AWS CLI.
func (a cdkApp) want(command, query, want string) {
	a.t.Helper()
	if got := a.MustAWS(nil, append(strings.Fields(command), "--query", query, "--output", "text")...); got != want {
		a.t.Errorf("%s is %q, want %q", query, got, want)
	}
}
