package e2e

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// askAdmin decodes an answer of the operator's API.
func askAdmin[T any](o *owner, path string) (out T) {
	o.t.Helper()
	body, err := o.m.Admin(path)
	if err == nil {
		err = json.Unmarshal(body, &out)
	}
	require.NoError(o.t, err)
	return out
}

// fleetInstance returns the instance of any account that has a name.
func (o *owner) fleetInstance(name string) adminapi.FleetInstance {
	o.t.Helper()
	all := askAdmin[adminapi.Fleet](o, "/v1/fleet").Instances
	n := slices.IndexFunc(all, func(i adminapi.FleetInstance) bool { return i.Name == name })
	if n < 0 {
		o.t.Fatalf("no instance is named %s", name)
	}
	return all[n]
}

// downloaded waits until the browser has saved a file, and returns its text.
func (o *owner) downloaded(file string) string {
	o.t.Helper()
	var text []byte
	testkit.Wait(o.t, patience, "the download of "+file, func() bool {
		text, _ = os.ReadFile(file)
		return len(text) > 0
	})
	return string(text)
}

// drainHost drains the host of "web" and uncordons it. If the drain stopped "web", the console offers to start it.
func (o *owner) drainHost() {
	o.t.Helper()
	web := o.fleetInstance("web")
	host := askAdmin[adminapi.HostView](o, "/v1/hosts/"+web.Host).Name
	o.open("Hosts")
	o.ClickInRow(host, host)
	o.Sees("its copy cannot be read without the state") // the simulated hosts share the only server's machine
	o.Inspect("page host with data")
	o.open("Hosts")
	o.ClickInRow(host, "Drain…")
	o.Submit()
	o.until(host+" to be drained", `(host) => [...document.querySelectorAll("table.hosts tr")].some((row) =>
		row.innerText.includes(host) && row.querySelector(".state")?.innerText === "drained")`, host)
	if h := askAdmin[adminapi.HostView](o, "/v1/hosts/"+web.Host); !h.Draining || h.Guests > 0 {
		o.t.Fatalf("the page says that %s is drained: %+v", host, h)
	}
	stopped := o.fleetInstance("web").State != "running"
	if stopped {
		o.Sees("stopped by the drain")
	}
	o.Inspect("page hosts")
	o.ClickInRow(host, "Uncordon")
	if stopped {
		o.Sees(host + " accepts instances again")
		o.Submit()
	}
	testkit.Wait(o.t, patience, "web to run and its former host to be uncordoned", func() bool {
		return o.fleetInstance("web").State == "running" && !askAdmin[adminapi.HostView](o, "/v1/hosts/"+web.Host).Cordoned
	})
	o.open("Home")
	o.Sees("root uncordoned " + host)
	o.Inspect("page home")
	for _, action := range []string{"DrainHost", "UncordonHost"} {
		got := o.m.MustAWS(nil, "cloudtrail", "lookup-events", "--lookup-attributes", "AttributeKey=EventName,AttributeValue="+action)
		if !strings.Contains(got, web.Host) {
			o.t.Errorf("the audit trail has no %s of %s: %s", action, web.Host, got)
		}
	}
}

// createAccounts creates a class of 30 from a pasted list. One student signs in and launches up to the quota.
func (o *owner) createAccounts() {
	o.t.Helper()
	const anna = "Anna Müller"
	names := "\ufeffAnna\tMu\u0308ller \r\n\r\n\"O'Neil, \"\"Sam\"\"\"\r\n" // two columns, a combining accent, and a quoted cell
	for n := 3; n <= 30; n++ {
		names += fmt.Sprintf("student%02d\r\n", n)
	}
	dir := o.Saves()
	o.open("Accounts")
	o.Click("Create accounts…")
	o.Submit("Names", names, "vCPU quota", "2", "Storage quota", "40")
	o.Sees("Created 30 accounts.")
	o.Inspect("result create accounts")
	o.Click("Download CSV")
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(o.downloaded(filepath.Join(dir, "accounts.csv")), "\ufeff"))).ReadAll()
	if err != nil || len(rows) != 31 || rows[1][0] != anna || rows[2][0] != `O'Neil, "Sam"` {
		o.t.Fatalf("the CSV file has %q, %v", rows, err)
	}
	o.Click("Done")

	call := o.signInWithoutBrowser(anna, rows[1][2], rows[1][3])
	image := member(o.m.must("DescribeImages", "Filter.1.Name", "name", "Filter.1.Value.1", "tiny*"), "imageId")
	o.m.must("ModifyImageAttribute", "ImageId", image, "LaunchPermission.Add.1.UserId", rows[1][1])
	launch := []string{
		"ImageId", image, "InstanceType", "t3.micro", "MinCount", "1", "MaxCount", "1",
		"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "homework",
	}
	if got := call("RunInstances", launch...); !strings.Contains(got, "<instanceId>") {
		o.t.Fatalf("a launch within the quota: %s", got)
	}
	if got := call("RunInstances", launch...); !strings.Contains(got, "VcpuLimitExceeded") {
		o.t.Errorf("a launch past the quota: %s", got)
	}
	if got := call("CreateVolume", "AvailabilityZone", Region+"a", "VolumeType", "gp2", "Size", "41"); !strings.Contains(got, "VolumeLimitExceeded") {
		o.t.Errorf("a volume past the quota: %s", got)
	}
	o.Sees("2 of 2")
	o.Inspect("page accounts")
	o.ClickInRow(anna, "Quotas…")
	o.Submit("vCPU quota", "6", "Another quota", "vpcs-per-region", "New limit", "1")
	o.Sees("2 of 6")
	if got := call("CreateVpc", "CidrBlock", "10.1.0.0/16"); !strings.Contains(got, "VpcLimitExceeded") {
		o.t.Errorf("a VPC past the quota: %s", got)
	}
	o.seeOtherAccountsInstance("homework", anna)
	call("TerminateInstances", "InstanceId.1", o.fleetInstance("homework").ID)
}

// seeOtherAccountsInstance finds the only running instance of other accounts from Home, from Hosts and by search.
func (o *owner) seeOtherAccountsInstance(name, account string) {
	o.t.Helper()
	o.open("Home")
	o.Click("1 of them in other accounts")
	o.Sees("Instances of all accounts")
	o.Sees(name)
	o.Inspect("page instances of all accounts")
	i := o.fleetInstance(name)
	host := askAdmin[adminapi.HostView](o, "/v1/hosts/"+i.Host).Name
	o.open("Hosts")
	o.ClickInRow(host, host)
	o.Do(chromedp.Click(`.tabs a[href$="/instances"]`))
	o.Click("Show in All instances")
	o.Sees("Instances on " + host)
	o.until("the row of "+name, `(...texts) => [...document.querySelectorAll("tr")].some((row) => texts.every((text) => row.innerText.includes(text)))`,
		name, account, host, i.Type, i.PrivateIP, "running")
	o.Do(chromedp.SendKeys("input.find", strings.ToLower(strings.Fields(account)[0])+"\r"))
	o.Sees(name + " (" + account + ")")
	o.Sees(i.Account)
	o.Inspect("page search")
}

// signInWithoutBrowser signs in to the console's server as a user who must choose a new password. It returns a function
// that calls EC2 as that user.
func (o *owner) signInWithoutBrowser(account, user, password string) func(action string, params ...string) string {
	o.t.Helper()
	jar, _ := cookiejar.New(nil) // it fails only for options
	client := &http.Client{Jar: jar}
	o.t.Cleanup(client.CloseIdleConnections)
	post := func(path, kind, body string) string {
		r, err := http.NewRequestWithContext(o.t.Context(), http.MethodPost, o.At("/console/"+path), strings.NewReader(body))
		require.NoError(o.t, err)
		r.Header = http.Header{"X-Mica-Console": {"1"}, "Content-Type": {kind}}
		resp, err := client.Do(r)
		require.NoError(o.t, err)
		defer resp.Body.Close()
		text, _ := io.ReadAll(resp.Body) // the caller checks the text
		return string(text)
	}
	for _, try := range [][2]string{{"", "PasswordChangeRequired"}, {"My-own-password-1", `"operator":false`}} {
		login, _ := json.Marshal(map[string]string{"Account": account, "User": user, "Password": password, "NewPassword": try[0]})
		if got := post("session", "application/json", string(login)); !strings.Contains(got, try[1]) {
			o.t.Fatalf("signing in as %s answers %s, want %s", account, got, try[1])
		}
	}
	if got := post("operator/accounts", "application/json", `{"name":"mine"}`); !strings.Contains(got, "requires the root user") {
		o.t.Errorf("%s creates an account: %s", account, got)
	}
	return func(action string, params ...string) string {
		form := harness.Form(action, "", params...)
		form.Set("Version", "2016-11-15")
		return post("api/"+Region+"/ec2/", "application/x-www-form-urlencoded", form.Encode())
	}
}

// turnOnBackups turns backups on, backs up, verifies, restores a copy of the root volume of "web", and overwrites a
// spare volume. Simulated hosts cannot store backups, so in a simulated cloud the job ends with that refusal.
func (o *owner) turnOnBackups() {
	o.t.Helper()
	place, downloads := filepath.Join(o.t.TempDir(), "my backups"), o.Saves()
	settings := []string{"Directory", place, "Interval", "Every 6 hours", "Time of day", "2:30", "Backups to keep", "3"}
	o.open("Backups")
	o.Sees("Backups are off")
	o.Inspect("page backups off")
	o.Click("Turn on backups…")
	if o.m.opt.Sim {
		o.Refused("No host that can store backups is up", settings...)
		return
	}
	spare := member(o.m.must("CreateVolume", "AvailabilityZone", Region+"a", "Size", "1"), "volumeId")
	o.m.until("<status>available</status>", "DescribeVolumes", "VolumeId.1", spare)
	o.Submit(settings...)
	o.Inspect("result turn on backups")
	o.Click("Download key")
	s := askAdmin[backup.Status](o, "/v1/backups")
	if key := o.downloaded(filepath.Join(downloads, "backup.key")); key != s.Key+"\n" || s.Place != place || s.Hours != 6 || s.At != "02:30" || s.Keep != 3 {
		o.t.Fatalf("the saved key is %q, and the status %+v", key, s)
	}
	o.Click("Done")
	o.Click("Back up now")
	o.Sees("is complete:")
	o.Sees("Healthy")
	o.Click("Verify")
	o.Sees("is intact.")
	o.Inspect("page backups")
	o.Click("Restore…")
	o.Sees("Volume of web")
	o.Inspect("page backup contents")
	o.ClickInRow("Volume of web", "Restore a copy…")
	o.Submit()
	o.Sees("is a copy of")
	o.Inspect("result restore a copy")
	o.Click("Done")
	o.m.until("<status>available</status>", "DescribeVolumes", "Filter.1.Name", "tag-key", "Filter.1.Value.1", "mica:restored-from")
	o.ClickInRow(spare, "Overwrite…")
	o.Submit()
	o.Sees(spare + " was restored. Its previous data is in snap-")
	o.Inspect("result overwrite")
	o.Click("Done")
	if got := o.m.must("DescribeSnapshots", "Filter.1.Name", "volume-id", "Filter.1.Value.1", spare); !strings.Contains(got, "before it was restored") {
		o.t.Errorf("no snapshot has the overwritten data: %s", got)
	}
}

// TestConsoleOperatorRefusals checks what the operator's forms say when they cannot do all that was asked.
//
//testrun:covers controlplane/adminapi controlplane/client/operator
func TestConsoleOperatorRefusals(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.NewAccount("taken")
	o := newOwner(t, m)
	o.open("Accounts")
	o.Click("Create accounts…")
	o.Refused("is in the list twice", "Names", "amy\n amy ")
	o.Click("Create accounts…")
	o.Submit("Names", "amy\ntaken\nbob")
	o.Sees("Created 2 of 3 accounts.")
	o.Sees("taken: Not created (")
	o.Inspect("result some accounts")
	// A page on plain HTTP has no clipboard API, and copies the selection instead.
	o.Do(browserkit.Execute(`Object.defineProperty(window, "isSecureContext", {value: false});
		addEventListener("copy", () => { window.copied = document.activeElement.value }); 0`), chromedp.Click(chromedp.CSS("dialog[open] .copy")))
	o.until("the passwords to be copied", `() => window.copied?.includes('"bob"') === true`)
	o.Do(browserkit.Execute(`document.execCommand = () => false; document.querySelector("dialog[open] .copy").click(); 0`))
	o.Sees("Copy blocked by browser")
	o.Click("Done")
	if got := len(askAdmin[[]adminapi.AccountView](o, "/v1/accounts")); got != 4 {
		t.Errorf("there are %d accounts, want the operator's, taken, amy and bob", got)
	}
	o.open("Backups")
	o.Click("Turn on backups…")
	o.Refused("is a system directory", "Directory", "/mnt/../etc/mica")
	// A leader of the previous release has no list of all accounts' instances. Its hosts can still be drained.
	o.Do(browserkit.Execute(`{const real = fetch;
		window.fetch = async (url, init) => url.includes("operator/fleet") ? new Response("old leader", {status: 404}) : real(url, init)}; 0`))
	o.open("Hosts")
	o.Sees("old leader")
	o.Do(chromedp.WaitVisible("table.hosts"))
	m.CLI("host", "drain", askAdmin[[]adminapi.HostView](o, "/v1/hosts")[0].Name)
	o.Sees("drained")
	o.Inspect("page hosts with an old leader")
	o.open("Event history")
	o.Sees("DrainHost")
	o.Sees("ScheduleBackups")
	o.Sees("is a system directory")
}
