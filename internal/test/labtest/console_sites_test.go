package labtest

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/e2e"
	"github.com/micacloud/mica/internal/test/testkit"
)

// browser signs in to the first server's console, with machine access.
func (c *cluster) browser(t *testing.T) *e2e.Browser {
	c.run(t, "cloud-setting", "set", "machine-access", "any")
	b := e2e.BrowserAt(t, strings.TrimPrefix(c.Spec.Endpoint(c.Spec.Nodes()[0]), "http://"), e2e.Keys{Access: accessKey, Secret: secretKey})
	b.SignIn()
	t.Cleanup(func() {
		for _, s := range b.Trouble {
			t.Error(s)
		}
	})
	return b
}

// TestConsoleConnectsSites goes from two clouds to a passed drill in a browser, and begins and ends a move.
//
//testrun:takes 3m
//testrun:covers controlplane/console/web/src/pages/site.tsx controlplane/console/web/src/forms/site-recovery.tsx
func TestConsoleConnectsSites(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	home, office := twoSites(t)
	home.openShop(t, "web")
	home.named(t, "web")
	home.run(t, "backup", "on", home.backupPlace())
	atHome, atOffice := home.browser(t), office.browser(t)

	var token string
	atOffice.Do(chromedp.Navigate(atOffice.At("/sites")))
	atOffice.Sees("Everything is lost.")
	atOffice.Click("Invite a site…")
	atOffice.Submit("Name", "home", "Storage in GiB", "5")
	atOffice.Do(browserkit.Evaluate(`document.querySelector("dialog[open] .notice code").innerText`, &token))
	atOffice.Inspect("dialog with an invitation")

	atHome.Do(chromedp.Navigate(atHome.At("/sites")))
	atHome.Click("Accept an invitation…")
	atHome.RefusedAndKept("is no invitation", "Name", "office", "Invitation", token[:40])
	atHome.Submit("Invitation", token, "Highest rate in Mbit/s", "500")
	atHome.Sees("500 Mbit/s")
	atHome.Click("Actions")
	atHome.Click("Copy now…")
	atHome.Submit()

	atOffice.Do(chromedp.Navigate(atOffice.At("/sites/home")))
	atOffice.Click("Start a drill…")
	atOffice.Set("Recovery key", strings.TrimSpace(home.run(t, "site", "key")))
	atOffice.Sees("It comes without its public address")
	atOffice.Inspect("dialog drill")
	atOffice.Submit()
	office.run(t, "site", "job", "home")
	atOffice.Sees("1 instance ran after")
	atOffice.Inspect("page site after a drill")

	atHome.Click("Actions")
	atHome.Click("Move instances…")
	atHome.Set("Instances", "web")
	atHome.Sees("nothing is lost")
	atHome.Submit()
	atHome.Sees("accept the move there")
	atOffice.Click("Accept the move…")
	atOffice.Sees("10.77.1.11")
	atOffice.Inspect("dialog accept")
	atHome.Click("End the job…")
	atHome.Submit()
	atHome.Sees("canceled")
	home.named(t, "web")

	atHome.Do(chromedp.Navigate(atHome.At("/sites")))
	atHome.Sees("office can recover 1 instance")
	atHome.Sees("passed on")
	atHome.Inspect("page sites")
}
