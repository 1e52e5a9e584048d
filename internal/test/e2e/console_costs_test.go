package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleCosts follows a launch into the report and its export, and lets the operator's budget stop the instance.
//
//testrun:covers controlplane/adminapi/safecsv controlplane/services/costexplorer controlplane/tenancy/billing
func TestConsoleCosts(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	ami, o := m.ImportTiny(), newOwner(t, m)
	o.Click("Launch")
	o.Sees("12.49 USD per month") // 730 hours of 2 vCPUs and 1 GiB at 0.012 and an address at 0.005, and 1 GiB at 0.08
	o.Inspect("launch price")

	o.open("Usage")
	o.Click("Set cost allocation tags…")
	o.Submit("Tag keys", "team")
	m.Python(`ec2.run_instances(ImageId="` + ami + `", InstanceType="t3.large", MinCount=1, MaxCount=1,
    TagSpecifications=[{"ResourceType": "instance", "Tags": [{"Key": "team", "Value": " =<b>1"}]}])`)
	testkit.Wait(t, time.Minute, "the instance's usage", func() bool { return strings.Contains(m.CLI("usage", "--by", "usage-type"), "BoxUsage") })
	o.Set("Group by", "Tag: team")
	o.Sees("=<b>1")
	o.Inspect("costs")
	o.wantExport(`"' =<b>1",BoxUsage:t3.large`)

	o.open("Budgets")
	o.Click("Create budget…")
	o.Submit("Name", "lab", "Amount", "25", "Email address", "team@mail.test")
	o.Sees("actual > 80%")
	o.ClickInRow("lab", "Edit…")
	o.Submit("Amount", "30.5")
	o.Sees("30.50 USD")
	o.Click("Set account budget…")
	o.Submit("Amount", "0")
	o.Sees("Used up, instances stopped")
	o.Inspect("budgets")
	o.ClickInRow("lab", "Remove alert…")
	o.Submit()
	o.Click("Launch")
	o.Sees("has used up its budget")

	// Everybody except the operator reads Cost Explorer.
	m.Python(codes + `iam.create_user(UserName="viewer")
iam.create_login_profile(UserName="viewer", Password="Correct-horse-1")
iam.attach_user_policy(UserName="viewer", PolicyArn="arn:aws:iam::aws:policy/ReadOnlyAccess")`)
	o.SignOut()
	o.enterPassword("viewer", "Correct-horse-1")
	o.signedInAs("viewer")
	o.open("Usage")
	o.Sees("Amazon Elastic Compute Cloud - Compute")
	o.Sees("Forecast until")
	o.Set("Period", "Last 12 months")
	o.Set("Group by", "Tag: team")
	o.Sees("=<b>1")
	o.Inspect("costs of a user")
	o.wantExport(`"' =<b>1"`)
}

func (o *owner) wantExport(text string) {
	o.t.Helper()
	dir := o.Saves()
	o.Click("Export CSV")
	testkit.Wait(o.t, time.Minute, "an export with "+text, func() bool {
		files, _ := filepath.Glob(filepath.Join(dir, "usage-*.csv"))
		return slices.ContainsFunc(files, func(name string) bool {
			saved, _ := os.ReadFile(name)
			return strings.Contains(string(saved), text)
		})
	})
}
