package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleSecrets creates a secret, rolls its value back, finds it in the tag editor, and deletes and restores it.
//
//testrun:covers controlplane/services/secretsmanager
func TestConsoleSecrets(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.open("Secrets")
	o.Click("Create secret…")
	o.Submit("Name", "shop/db", "Value", "<b>sesame")
	o.Sees("shop/db")
	o.Inspect("secrets")
	o.Click("shop/db")
	o.Click("Store new value…")
	o.Submit("Value", "second")
	o.ClickInRow("AWSPREVIOUS", "Make current")
	o.Submit()
	o.Click("Edit resource policy…")
	o.Submit("Policy", `{"Statement":{"Effect":"Allow","Principal":{"AWS":"210987654321"},"Action":"*","Resource":"*"}}`)
	o.Click("Set tag…")
	o.Submit("Tag key", "course", "Tag value", "net")
	o.Sees("course=net")
	o.Inspect("secret")

	o.open("Tags")
	o.Sees("secret:shop/db")
	o.Click("Tag all results…")
	o.Submit("Tag key", "term", "Tag value", "winter")
	o.Sees("course=net\nterm=winter")
	o.Inspect("tags")
	o.Do(chromedp.SendKeys(chromedp.CSS(`input[name="key"]`), "other"))
	o.Click("Find resources")
	o.Sees("No resource matches.")

	o.open("Secrets")
	o.ClickInRow("shop/db", "Delete…")
	o.Submit()
	o.ClickInRow("shop/db", "Restore")
	o.ClickInRow("shop/db", "Show value…")
	o.Click("Show value")
	o.Sees("<b>sesame")
}
