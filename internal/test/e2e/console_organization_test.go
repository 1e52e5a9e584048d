package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleOrganization has the operator restrict a unit, and a teacher restrict a class and share an image with it.
//
//testrun:covers controlplane/services/organizations
func TestConsoleOrganization(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	image, staff := m.ImportTiny(), m.NewAccount("staff")
	roster := filepath.Join(t.TempDir(), "roster.csv")
	require.NoError(t, os.WriteFile(roster, []byte("Name,Email\nAda Lovelace,ada@example.edu\n"), 0o600))
	m.CLI("class", "create", "networks", "--teacher", "staff")
	m.CLI("class", "create", "databases")
	m.CLI("class", "import", "networks", roster, "--yes")

	teacher := newOwner(t, staff)
	teacher.open("Organization")
	teacher.Sees("This cloud has no organization.")
	teacher.lacks("Create organization")

	o := newOwner(t, m)
	o.open("Organization")
	o.Click("Create organization…")
	o.Submit()
	o.Click("Enable service control policies…")
	o.Submit()
	o.Sees("Disable service control policies")
	o.restrictUnit(teacher)

	teacher.restrictClass(image)

	o.Click("Disable service control policies…")
	o.Submit()
	o.ClickInRow("Allows only some instance types", "Delete")
	o.Submit()
	o.Click("Delete organization…")
	o.Submit()
	o.Sees("This cloud has no organization.")
}

// restrictUnit moves the teacher's account into a unit that denies everything, and undoes each step.
func (o *owner) restrictUnit(teacher *owner) {
	o.Click("Create unit…")
	o.Submit("Name", "guests")
	o.Sees("aws organizations create-organizational-unit")
	o.ClickInRow("guests", "Rename…")
	o.Submit("Name", "locked")
	o.Click("Create policy…")
	o.Submit("Name", "freeze", "Template", "Custom", "Attach to", "locked",
		"Policy document", `{"Statement":{"Effect":"Deny","Action":"s3:*","Resource":"*"}}`)
	o.Sees("freeze, FullAWSAccess")
	o.Inspect("organization")

	teacher.putS3("notes", "200")
	teacher.putS3("notes/first", "200")
	o.Click("Root")
	o.ClickInRow("staff", "Move…")
	o.Submit("Destination", "locked")
	o.open("Organization")
	o.Click("freeze")
	o.Click("Edit policy…")
	o.Submit("Policy document", `{"Statement":{"Effect":"Deny","Action":"*","Resource":"*"}}`)
	teacher.Do(chromedp.Reload())
	teacher.Sees("organizations:ListRoots")
	teacher.Inspect("organization denied")
	teacher.putS3("notes/second", "403")

	o.Click("locked")
	o.ClickInRow("freeze", "Detach")
	o.Submit()
	o.ClickInRow("staff", "Move…")
	o.Submit("Destination", "Root")
	o.open("Organization")
	for _, name := range []string{"freeze", "locked"} {
		o.ClickInRow(name, "Delete")
		o.Submit()
	}
	teacher.Do(chromedp.Reload())
}

// putS3 creates a bucket or uploads an empty object through the console's server.
func (o *owner) putS3(path, status string) {
	o.t.Helper()
	o.Do(browserkit.Execute(fmt.Sprintf(`window.put = 0;
		fetch("/console/s3/%s?Path=%s", {method: "POST", headers: {"X-Mica-Console": "1", "X-Mica-Method": "PUT"}})
			.then((r) => put = r.status); 0`, Region, path)))
	o.holds("put === " + status)
}

// restrictClass checks the template and a shared image from within a student's account.
func (o *owner) restrictClass(base string) {
	o.Sees("networks")
	o.lacks("databases", "Create unit")
	o.Click("Create policy…")
	o.Refused("Enter instance types", "Name", "small", "Instance types", "micro")
	o.Click("Create policy…")
	o.Submit("Name", "small", "Instance types", "t3.micro, *.nano")

	var lab struct{ ImageID string }
	source := o.m.Run("--image-id", base, "--instance-type", "t3.nano")
	o.m.WaitState(source, "running")
	o.m.MustAWS(&lab, "ec2", "create-image", "--instance-id", source, "--name", "lab-1", "--no-reboot")
	share := func(pairs ...string) {
		o.Do(chromedp.Navigate(o.At("/images"))) // a pending reload of the list may have run during a visit
		o.ClickInRow("lab-1", "Share with units…")
		o.Submit(pairs...)
	}
	launch := "RunInstances&MinCount=1&MaxCount=1&ImageId=" + lab.ImageID + "&InstanceType="
	o.asStudent(launch+"t3.small", "InvalidAMIID")
	share("networks", "on")
	o.Inspect("shared image")
	o.fitsLaptop("AMIs")
	_, id, _ := strings.Cut(o.asStudent(launch+"t3.small", "<instanceId>"), "<instanceId>")
	id, _, _ = strings.Cut(id, "<")

	o.open("Organization")
	o.Click("networks")
	o.Click("Attach policy…")
	o.Submit("Policy", "small")
	o.Sees("Allows only some instance types")
	o.Inspect("unit")
	o.click(`//section[.//h2="Accounts"]//td/a`)
	o.Sees("aws organizations describe-account")
	o.Click("small")
	o.Sees("RunOnlyTheseTypes")
	o.Inspect("service control policy")

	const allowed, denied = "DryRunOperation", "service control policy"
	modify := "ModifyInstanceAttribute&InstanceId=" + id
	for request, want := range map[string]string{
		launch + "t3.nano":                           allowed,
		launch + "t3.small":                          denied,
		"StartInstances&InstanceId.1=" + id:          denied,
		modify + "&InstanceType.Value=t3.large":      denied,
		modify + "&InstanceType.Value=t3.micro":      allowed,
		modify + "&DisableApiTermination.Value=true": allowed,
	} {
		o.asStudent(request+"&DryRun=true", want)
	}

	share("networks", "off")
	o.asStudent(launch+"t3.nano", "InvalidAMIID")
	share("The whole organization", "on")
	o.asStudent(launch+"t3.nano", "<instanceId>")
}

// asStudent calls EC2 during a visit to the student of the class networks, and returns the response, which must contain a text.
func (o *owner) asStudent(request, want string) (response string) {
	o.t.Helper()
	// The requests are synchronous, so that the page sends nothing during the visit.
	o.Do(browserkit.Evaluate(fmt.Sprintf(`{
		const send = (method, path, body) => {
			const r = new XMLHttpRequest();
			r.open(method, "/console/" + path, false);
			r.setRequestHeader("X-Mica-Console", "1");
			r.send(body);
			return r.responseText;
		};
		send("POST", "visit/" + JSON.parse(send("GET", "operator/classes/networks/students")).students[0].account);
		const response = send("POST", "api/%s/ec2/", new URLSearchParams(%q));
		send("DELETE", "visit");
		response;
	}`, Region, "Version=2016-11-15&Action="+request), &response))
	if !strings.Contains(response, want) {
		o.t.Errorf("%s: want %q in %s", request, want, response)
	}
	return response
}
