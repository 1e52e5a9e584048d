package e2e

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestExperimentOnBalancedGroup disconnects the subnets of a scaling group's real guests, and then terminates a guest.
// It watches the requests that pass through the group's load balancer.
//
//testrun:covers controlplane/services/elbv2 controlplane/services/fis
func TestExperimentOnBalancedGroup(t *testing.T) {
	testkit.Long(t, testkit.GroupScaling)
	testkit.NeedProgram(t, "haproxy")
	m := real(t)
	// The guests have their own subnets, because a network ACL does not filter traffic within a subnet.
	created := strings.Fields(m.Python(balanced + fmt.Sprintf("image, group = %q, %q", m.ImportTiny(), m.Group("web", TCP(80))) + `
scaling, vpc = boto3.client("autoscaling", endpoint_url=os.environ["MICA_ENDPOINT"]), subnets[0]["VpcId"]
private = [ec2.create_subnet(VpcId=vpc, CidrBlock="172.31.%d.0/24" % (200 + n), AvailabilityZone=s["AvailabilityZone"])["Subnet"]["SubnetId"]
    for n, s in enumerate(subnets)]
ec2.create_tags(Resources=private, Tags=[{"Key": "tier", "Value": "web"}])
web = elb.create_target_group(Name="web", Protocol="HTTP", Port=80, VpcId=vpc, HealthCheckIntervalSeconds=5, HealthCheckTimeoutSeconds=2,
    HealthyThresholdCount=2, UnhealthyThresholdCount=2)["TargetGroups"][0]["TargetGroupArn"]
elb.modify_target_group_attributes(TargetGroupArn=web, Attributes=[{"Key": "deregistration_delay.timeout_seconds", "Value": "0"}])
listen(balancer("app", SecurityGroups=[group]), "HTTP", 80, web)
ec2.create_launch_template(LaunchTemplateName="web", LaunchTemplateData={"ImageId": image, "InstanceType": "t3.nano", "SecurityGroupIds": [group]})
scaling.create_auto_scaling_group(AutoScalingGroupName="web", LaunchTemplate={"LaunchTemplateName": "web"}, MinSize=2, MaxSize=2,
    VPCZoneIdentifier=",".join(private), TargetGroupARNs=[web])
cw.put_metric_alarm(AlarmName="errors", Namespace="shop", MetricName="errors", Statistic="Sum", Period=10, EvaluationPeriods=1,
    Threshold=0, ComparisonOperator="GreaterThanThreshold")
def nodes(): return ec2.describe_network_interfaces(Filters=[{"Name": "description", "Values": ["ELB app/*"]}])["NetworkInterfaces"]
until("the load balancer's address", lambda: nodes() and "Association" in nodes()[0])
print(nodes()[0]["Association"]["PublicIp"], web)`))
	address := created[0]
	waitHealth := func(state string) {
		m.Python(balanced + fmt.Sprintf("web, state = %q, %q", created[1], state) + `
until(state, lambda: [d["TargetHealth"]["State"] for d in elb.describe_target_health(TargetGroupArn=web)["TargetHealthDescriptions"]] == [state] * 2)`)
	}
	waitHealth("healthy")
	guests, acls := twoServingGuests(t, address), m.MustAWS(nil, "ec2", "describe-network-acls")

	m.CLI("experiment", "create", "cut", "--fault", "disconnect", "--tag", "tier=web", "--duration", "1h", "--stop-on", "errors")
	id := strings.TrimSpace(m.CLI("experiment", "start", "cut", "--yes", "--no-wait"))
	waitHealth("unhealthy")
	m.Kill()
	m.Up()
	for range guests {
		if guest := servingGuest(address); guest != "" {
			t.Errorf("%s answers although its subnet is disconnected", guest)
		}
	}
	testkit.Wait(t, patience, "the alarm to stop the experiment", func() bool {
		m.MustAWS(nil, "cloudwatch", "put-metric-data", "--namespace", "shop", "--metric-name", "errors", "--value", "1", "--storage-resolution", "1")
		return strings.Contains(m.CLI("experiment", "show", id), "stopped: The alarm errors")
	})
	if got := twoServingGuests(t, address); !slices.Equal(got, guests) {
		t.Errorf("after the experiment %v serve requests, want %v", got, guests)
	}
	if got := m.MustAWS(nil, "ec2", "describe-network-acls"); got != acls {
		t.Errorf("the network ACLs were not restored:\n got %s\nwant %s", got, acls)
	}

	m.CLI("experiment", "create", "loss", "--fault", "terminate", "--tag", "aws:autoscaling:groupName=web", "--percent", "50")
	result := m.CLI("experiment", "start", "loss", "--yes")
	survivors := slices.DeleteFunc(guests, func(guest string) bool { return strings.Contains(result, guest) })
	if got := twoServingGuests(t, address); len(survivors) != 1 || !slices.Contains(got, survivors[0]) {
		t.Errorf("%v serve requests, want %v and a replacement, after:\n%s", got, survivors, result)
	}
}

// servingGuest returns the ID of the tiny guest that answers a request, or "" if none does.
func servingGuest(address string) string {
	client := &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := client.Get("http://" + address)
	if err != nil {
		return ""
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		return ""
	}
	return strings.TrimSpace(string(body))
}

// twoServingGuests sends requests until two different guests have answered, and returns their sorted IDs.
func twoServingGuests(t *testing.T, address string) []string {
	t.Helper()
	seen := map[string]bool{}
	testkit.Wait(t, patience, "two guests to serve requests", func() bool {
		if guest := servingGuest(address); guest != "" {
			seen[guest] = true
		}
		return len(seen) == 2
	})
	return slices.Sorted(maps.Keys(seen))
}

// TestExperimentCommands checks the files and the mistakes that `mica experiment` must handle. The how-to guide runs the usual path.
func TestExperimentCommands(t *testing.T) {
	m := Start(t, Options{Sim: true})
	file := filepath.Join(t.TempDir(), "exported.json")
	const exported = `{"experimentTemplate": {"id": "EXT1", "creationTime": 1, "description": "wait", "stopConditions": [{"source": "none"}],
		"actions": {"wait": {"actionId": "aws:fis:wait", "parameters": {"duration": "PT1M"}}}}}`
	require.NoError(t, os.WriteFile(file, []byte("\ufeff"+exported+"\r\n"), 0o600))
	m.CLI("experiment", "create", "copy", "--file", file)
	m.CLI("experiment", "create", "empty", "--fault", "reboot", "--tag", "app=none")
	for command, want := range map[string]string{
		"start empty --yes":          "failed: The target Instances is empty",
		"start copy":                 "add --yes",
		"start other --yes":          `no experiment template is named "other"`,
		"show EXP1":                  `The experiment "EXP1" does not exist`,
		"create copy --file " + file: "already exists",
		"create a --fault stop":      "either --tag or --target",
		"create a --fault stop --tag a=b --count 0":          "selection mode",
		"create a --fault stop --tag a=b --role other":       "GetRole: NoSuchEntity",
		"create a --fault terminate --tag a=b --duration 1m": "does not apply",
	} {
		if out, err := m.tryCLI(strings.Fields("experiment " + command)...); err == nil || !strings.Contains(out, want) {
			t.Errorf("mica experiment %s: %v\n%s\nwant an error with %q", command, err, out, want)
		}
	}
}
