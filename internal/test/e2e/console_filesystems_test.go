package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

//testrun:covers controlplane/services/efs
func TestConsoleFileSystems(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.open("File systems")
	o.Click("Create file system…")
	o.Submit("Name", "<b>team", "Size", "5")
	o.Sees("5 GiB")
	o.Inspect("file-systems")

	o.Do(chromedp.SendKeys(chromedp.CSS(`input[type="search"]`), "team\r"))
	o.Sees("file system")
	o.Click("<b>team")
	o.Click("Increase size…")
	o.Submit("Size", "6G")
	o.Sees("mica:size=6G")
	o.Click("Add mount target…")
	o.Submit("default", "on")
	o.ClickInRow("available", "Change security groups…")
	o.Submit()
	o.Inspect("file-system")

	o.ClickInRow("available", "Delete")
	o.Submit()
	o.Sees("No mount targets.")
	o.open("File systems")
	o.ClickInRow("<b>team", "Delete")
	o.Submit()
	o.Sees("No file systems.")
}
