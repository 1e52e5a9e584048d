package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleInvitesATeacher follows a teacher from the invitation to the removal.
//
//testrun:covers controlplane/tenancy/classes
func TestConsoleInvitesATeacher(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.CLI("class", "create", "cs")
	o := newOwner(t, m)
	o.Do(chromedp.Navigate(o.At("/classes/cs")))
	o.Click("Invite teacher…")
	o.Submit("Account name", "staff")
	var link string
	o.Do(browserkit.Into(&link, chromedp.Text(chromedp.CSS(".sign-in-link code"))))
	o.Click("Done")

	teacher := &owner{Browser: m.Browser(), t: t}
	teacher.Do(chromedp.Navigate(link))
	teacher.Sees("Welcome to cs")
	teacher.Fill("New password", "Chalk-and-board-1")
	teacher.Fill("Repeat the password", "Chalk-and-board-1")
	teacher.loads("/classes", func() { teacher.Click("Set password and sign in") })
	teacher.Click("cs")

	// The operator sets a limit while the teacher's form is open.
	teacher.Click("Change settings…")
	teacher.Set("Last day", "2099-06-30")
	m.CLI("class", "set", "cs", "--max-run-time", "6h")
	teacher.Submit()
	teacher.Sees("30 Jun 2099")
	if shown := m.CLI("class", "show", "cs"); !strings.Contains(shown, "6h") {
		t.Errorf("the teacher's form removed the operator's limit: %s", shown)
	}

	o.Click("Settings and teachers")
	o.ClickInRow("staff", "Create sign-in link…")
	o.Refused("its root user has a password")
	o.ClickInRow("staff", "Remove")
	o.Submit()
	o.Sees("This class has no teachers")
	o.Click("Appoint existing account…")
	o.Submit("Account", "staff")
	o.Sees("Teachers: staff")
}
