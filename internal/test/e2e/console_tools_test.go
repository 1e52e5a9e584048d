package e2e

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// markup is planted wherever users' text goes.
const markup = `<img src=x onerror=alert(1)>`

// stayedText fails if planted markup became an element, or the page complained.
func (b *Browser) stayedText() {
	b.m.t.Helper()
	var images int
	b.Do(browserkit.Evaluate(`document.querySelectorAll("img[src=x]").length`, &images))
	if images > 0 || len(b.Trouble) > 0 {
		b.m.t.Errorf("%d texts became markup; %q", images, b.Trouble)
	}
}

// did waits until the page's footer names the action, and returns the last action as code for a tool.
func (b *Browser) did(action, tool string) (code string) {
	b.m.t.Helper()
	b.Sees(action)
	b.Click("Terraform, boto3")
	b.Do(browserkit.Into(&code, chromedp.TextContent(fmt.Sprintf(`[data-tool=%q]`, tool))), chromedp.Click("dialog .again > .btn"), chromedp.WaitNotPresent("dialog"))
	return code
}

// TestConsoleTools checks the search, the spreadsheet behavior of lists and the launch form's warnings. It also checks
// that the command shown for a click has the same effect as the click.
//
//testrun:covers controlplane/compute/reach
func TestConsoleTools(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--cluster-listen", testkit.FreeAddress(t)}})
	m.ImportTiny()
	const name = markup + ` it's "${a}" `
	for size := 4; size <= 11; size++ {
		m.must("CreateVolume", "AvailabilityZone", Region+"a", "Size", fmt.Sprint(size), "TagSpecification.1.ResourceType", "volume",
			"TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", fmt.Sprint(name, "disk", size))
	}
	b := m.Browser()
	b.SignIn()
	b.Do(chromedp.SendKeys(".find", "disk7\r"))
	b.Do(chromedp.Click(`.table a[href^="/storage?find=vol-"]`))
	b.Sees("1 match")
	b.Sees(name + "disk7")

	b.Click("Create snapshot")
	m.Python(fmt.Sprintf("real = boto3.client\nboto3.client = lambda s: real(s, endpoint_url=os.environ['MICA_ENDPOINT'])\n%s", b.did("create-snapshot", "boto3")))
	shell := exec.Command("sh", "-c", `/usr/bin/aws --endpoint-url "$MICA_ENDPOINT"`+strings.TrimPrefix(b.did("create-snapshot", "AWS CLI"), "aws"))
	shell.Env = m.Env()
	if out, err := shell.CombinedOutput(); err != nil {
		t.Errorf("%s: %v\n%s", shell, err, out)
	}
	if got := m.query("Snapshots[].Description", "ec2", "describe-snapshots"); strings.Count(got, name+"disk7") != 3 {
		t.Errorf("a click, boto3 and the CLI made: %s", got)
	}
	if got := b.did("create-snapshot", "Terraform"); !strings.Contains(got, `"aws_ebs_snapshot"`) || !strings.Contains(got, `\"$${a}\"`) {
		t.Errorf("for Terraform: %s", got)
	}

	b.open("Volumes")
	b.Sees("8 matches")
	b.Click("Size")
	b.Do(chromedp.WaitVisible(`[aria-sort=ascending]`))
	b.Click("Size")
	b.Do(chromedp.WaitVisible(`[aria-sort=descending]`), chromedp.Reload(), chromedp.WaitVisible(`[aria-sort=descending]`))
	b.Do(chromedp.Click(`.part:first-of-type tbody tr:nth-child(1) .check`), chromedp.Click(`.part:first-of-type tbody tr:nth-child(2) .check`), chromedp.Click(`//*[@class="tray"]/button[.="Delete"]`), chromedp.Click("dialog .danger"))
	b.Sees("6 matches")
	if got := m.query("max(Volumes[].Size)", "ec2", "describe-volumes"); strings.TrimSpace(got) != "9" {
		t.Errorf("the two largest were to go, and one of %s GiB is left", got)
	}
	b.Click("Columns")
	b.Do(chromedp.Click(`//label[.="Size"]`), chromedp.WaitNotPresent(`[aria-sort]`))
	b.stayedText()

	b.Do(chromedp.Navigate(b.At("/launch")))
	b.Click("Why this host?")
	b.Sees("hosts has capacity")
	b.Fill("User data (script or cloud-config)", "#cloud-config\rpackage: [git]")
	b.Sees("Line 2: Unknown cloud-config key package. Did you mean packages?")
	b.Do(browserkit.Execute(`document.querySelector("#f-count").select()`))
	b.Fill("Count", "100")
	b.Set("Other size", "on")
	b.Do(chromedp.SendKeys(`#f-instance-type`, "m5.4xlarge"), chromedp.WaitVisible(".plan .error"))
	if got := m.query("Reservations", "ec2", "describe-instances"); strings.TrimSpace(got) != "" {
		t.Errorf("a plan launched: %s", got)
	}

	b.Click("Home")
	b.Do(chromedp.Navigate(b.At("/cluster")))
	b.Click("Raft log")
	b.Sees("ec2:DeleteVolume") // in the servers' log
	b.open("Hosts")
	b.Click("Add host")
	b.Submit()
	b.Sees("mica agent --join https://127.0.0.1:")
	if got := m.CLI("token", "list"); !strings.Contains(got, "host") || strings.Contains(got, "server") {
		t.Errorf("the tokens are:\n%s", got)
	}
	b.stayedText()
}

// elastic makes a scaling group behind a load balancer, an alarm that fires, a dashboard and a Spot request.
func (m *Mica) elastic(image string) {
	m.t.Helper()
	m.Python(fmt.Sprintf(`
import datetime
image, markup = %q, %q
asg, elb, cw = (boto3.client(s, endpoint_url=os.environ["MICA_ENDPOINT"]) for s in ("autoscaling", "elbv2", "cloudwatch"))
subnets = ec2.describe_subnets()["Subnets"]
ids = [s["SubnetId"] for s in subnets]
group = elb.create_target_group(Name="web", Protocol="HTTP", Port=80, VpcId=subnets[0]["VpcId"])["TargetGroups"][0]["TargetGroupArn"]
elb.create_listener(LoadBalancerArn=elb.create_load_balancer(Name="web", Subnets=ids)["LoadBalancers"][0]["LoadBalancerArn"], Protocol="HTTP", Port=80, DefaultActions=[{"Type": "forward", "TargetGroupArn": group}])
ec2.create_launch_template(LaunchTemplateName="web", LaunchTemplateData={"ImageId": image, "InstanceType": "t3.nano"})
asg.create_auto_scaling_group(AutoScalingGroupName="web", LaunchTemplate={"LaunchTemplateName": "web"}, MinSize=1, MaxSize=3, VPCZoneIdentifier=",".join(ids), TargetGroupARNs=[group])
ec2.request_spot_instances(LaunchSpecification={"ImageId": image, "InstanceType": "t3.nano"})
now = datetime.datetime.utcnow()
cw.put_metric_data(Namespace="App", MetricData=[{"MetricName": "Jobs", "Dimensions": [{"Name": "Queue", "Value": q}], "Value": v + n %% 7, "Timestamp": now - datetime.timedelta(minutes=n)} for q, v in (("a", 21), ("b", 40)) for n in range(40)])
cw.put_metric_alarm(AlarmName=markup, Namespace="App", MetricName="Jobs", Dimensions=[{"Name": "Queue", "Value": "a"}], Statistic="Maximum", Period=60, EvaluationPeriods=1, Threshold=1, ComparisonOperator="GreaterThanThreshold")
cw.put_dashboard(DashboardName="jobs", DashboardBody=json.dumps({"widgets": [{"type": "text", "properties": {"markdown": markup}}, {"type": "metric", "properties": {"title": markup, "region": ec2.meta.region_name,
    "metrics": [["App", "Jobs", "Queue", "a", {"id": "a"}], ["...", "b", {"id": "b"}], [{"expression": "a+b", "label": "both"}]]}}]}))
`, image, markup))
}

// TestConsoleScales checks that the console shows groups, targets, alarms and dashboards, and enlarges a group.
//
//testrun:covers controlplane/services/autoscaling
func TestConsoleScales(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.elastic(m.ImportTiny())
	b := m.Browser()
	b.SignIn()
	b.Sees("has no backup")
	b.Sees("saved dashboard")
	b.open("Target groups")
	b.Sees("healthy")
	b.open("Auto Scaling groups")
	b.Click("Scale out")
	b.Sees("aws autoscaling set-desired-capacity --auto-scaling-group-name web --desired-capacity 2")
	b.Do(chromedp.Click(`a[href$="/web"]`))
	b.Sees("from 1 to 2")
	b.open("Alarms")
	b.Sees(markup)
	b.Click("Mute")
	b.until("the alarm to be muted", `() => document.querySelector("tbody").textContent.includes("Unmute")`)
	b.stayedText()
	b.open("Dashboards")
	b.Click("jobs")
	b.Sees("peak 73") // 27 and 46
	b.Sees("Jobs b")
	b.stayedText()
}
