package e2e

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleHome follows the first page from a new cloud to a cloud with load, and uses the parts that all pages share.
func TestConsoleHome(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "2", "--sim-load"}})
	o := newOwner(t, m)
	o.Sees("1 of 5 done")
	o.Sees("2 of 2 up")
	o.Inspect("page Home of a new cloud")

	m.WaitState(m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano"), "running")
	o.Sees("3 of 5 done")
	o.Sees("1 instance running on 2 hosts")
	o.Sees("has no backup")
	o.Sees("1 without a copy")

	// A failed read is in the audit trail, but it is no change.
	o.open("Password and MFA")
	o.open("Home")
	o.Sees("root launched")
	o.lacks("GetAccountPasswordPolicy", "started a session")

	o.zoomIntoChart()
	o.Click("Dark")
	o.Do(chromedp.Reload())
	o.Sees("Load of the hosts")
	o.holds(`getComputedStyle(document.documentElement).colorScheme === "dark"`)
	o.holds(`document.fonts.check("1em Inter") && [...document.fonts].some((font) => font.status === "loaded")`)
	o.holds(`performance.getEntriesByType("resource").every((r) => r.name.startsWith(location.origin))`)
}

// zoomIntoChart drags over a part of the first chart.
func (o *owner) zoomIntoChart() {
	o.t.Helper()
	o.Sees("peak")
	var at struct{ X, Y float64 }
	o.Do(browserkit.Evaluate(`{
		const plot = document.querySelector(".u-over");
		plot.scrollIntoView({ block: "center" });
		plot.getBoundingClientRect().toJSON();
	}`, &at), chromedp.Sleep(100*time.Millisecond))

	left, y := chromedp.MouseOption(chromedp.ButtonLeft), at.Y+20
	o.Do(chromedp.MouseEvent(chromedp.MouseMoved, at.X+50, y))
	o.Sees("Drag to zoom")
	o.Do(
		chromedp.MouseEvent(chromedp.MousePressed, at.X+50, y, left),
		chromedp.MouseEvent(chromedp.MouseMoved, at.X+150, y, left),
		chromedp.MouseEvent(chromedp.MouseReleased, at.X+150, y, left),
	)
	o.Click("Reset zoom")
	o.holds(`!document.body.innerText.includes("Reset zoom")`)
}

// TestConsoleKeepsTypedText closes a form with Escape, which keeps its text, and with Cancel, which discards it.
func TestConsoleKeepsTypedText(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	const typed = `document.querySelector("dialog[open] textarea")?.value`
	o.open("Stacks")
	o.Click("Create stack…")
	o.Do(chromedp.SendKeys("dialog[open] textarea", "Resources: {}"))
	o.Keys(kb.Escape)
	o.holds(typed + ` === undefined`)

	o.Click("Create stack…")
	o.holds(typed + ` === "Resources: {}"`)
	o.Click("Cancel")
	o.Click("Create stack…")
	o.holds(typed + ` === ""`)

	// The template also survives an Escape in a later step, and after Back.
	const template = "Resources: {Clerk: {Type: 'AWS::IAM::User'}}"
	o.Set("Stack name", "shop")
	o.Set("Template", template)
	for _, goesBack := range []bool{false, true} {
		o.Submit()
		o.Sees(allowIAM)
		if goesBack {
			o.Click("Back")
			o.holds(typed + ` !== undefined`)
		}
		o.Keys(kb.Escape)
		o.holds(`document.querySelector("dialog[open]") === null`)

		o.Click("Create stack…")
		o.holds(typed + ` === "` + template + `"`)
	}
}
