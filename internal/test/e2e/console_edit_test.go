package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleEdits checks that the launch form's boto3 code launches the same instance. Details are edited in place,
// and the second of two conflicting edits gets a message.
func TestConsoleEdits(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.ImportTiny()
	m.MustAWS(nil, "ec2", "create-key-pair", "--key-name", "me")
	b := m.Browser()
	b.SignIn()
	b.Click("Launch instance")
	b.Sees("--key-name me")
	name, script := `"${it}'s" `+strings.Repeat("long-", 45), ""
	b.Fill("Name", name)
	b.Fill("Root volume (GiB)", "7")
	b.Do(chromedp.SendKeys(".same select", "b"))
	b.Sees("run_instances")
	b.Do(browserkit.Evaluate(`document.querySelector(".same pre").textContent`, &script))
	id := m.Python(strings.Replace(script, "ec2.run_instances", "print(ec2.run_instances", 1) + `["Instances"][0]["InstanceId"])`)
	b.open("Volumes")
	b.Sees(name)
	b.Sees("7 GiB")
	var over int
	b.Do(chromedp.EmulateViewport(1440, 900), browserkit.Evaluate(`Math.round(document.querySelector(".table").getBoundingClientRect().right - innerWidth)`, &over))
	if over > 0 {
		t.Errorf("a long name pushes the table %d pixels off the page", over)
	}

	b.Do(chromedp.Navigate(b.At("/instances/"+id)), chromedp.SendKeys(`[aria-label="New tag"]`, "team=a=b\r"), chromedp.Click(`[aria-label="Edit: team"]`), chromedp.SendKeys(`[aria-label="team"]`, "c"))
	m.must("CreateTags", "ResourceId.1", id, "Tag.1.Key", "team", "Tag.1.Value", "theirs")
	b.Click("Save")
	b.Sees("Someone else changed this value to “theirs”")
	if dir := os.Getenv("MICA_SHOTS"); dir != "" {
		b.Shot(filepath.Join(dir, "details.png"), 1440, 1400, false)
	}
	b.Click("Save")
	m.until("<value>a=bc</value>", "DescribeTags")

	b.openTab("Storage")
	b.Click("Create snapshot")
	b.Click("Restore as a new volume…")
	b.Sees("only to instances in its zone") // no instance is preselected for the copy of a root volume
	b.Submit("Attach to", id)
	b.Sees("/dev/sdf, 7 GiB")

	// A form survives a restart of the server.
	b.Click("Launch")
	b.Fill("Name", "half filled")
	m.Kill()
	b.Sees("reconnecting")
	m.Up()
	b.Sees("Live")
	b.Launch()
	m.until("<value>half filled</value>", "DescribeTags")
	for _, s := range b.Trouble {
		t.Error(s)
	}
}
