package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

// packagedMica runs from a package that the real dpkg has installed. The test does the work of systemd.
type packagedMica struct {
	*Mica
	root upkeeptest.Root
}

func startPackaged(t *testing.T, version string) packagedMica {
	m := Start(t, Options{Sim: true})
	p := packagedMica{Mica: m, root: upkeeptest.New(t, upkeeptest.Build(t, version, m.Bin))}

	m.Stop()
	m.Bin = p.root.Path("usr/bin/mica")
	for _, variable := range p.root.Env() {
		name, value, _ := strings.Cut(variable, "=")
		m.Extra[name] = value
	}
	p.startService()
	return p
}

func (p packagedMica) startService() {
	p.Up()
	p.root.Write(p.t, "MainPID", fmt.Sprint(p.process.Pid()))
	p.root.Write(p.t, "ActiveState", "active")
}

// restart waits until a package's script restarts the service, stops it, and leaves the rest to start.
func (p packagedMica) restart(start func()) {
	p.t.Helper()
	testkit.Wait(p.t, patience, "the package to restart Mica", func() bool {
		_, err := os.Stat(p.root.Path("restart"))
		return err == nil
	})

	p.Stop()
	start()
	require.NoError(p.t, os.Remove(p.root.Path("restart")))
}

// nextRelease builds today's mica with another version. As in a real release, none of the console's scripts keeps its name.
func nextRelease(t *testing.T, version string) string {
	file := filepath.Join(t.TempDir(), "mica")
	require.NoError(t, harness.BuildVersion(t.Context(), file, version))
	program, err := os.ReadFile(file)
	require.NoError(t, err)

	// The new names have the same length and order, because the embedded files are a sorted table.
	for from, to := range map[string]string{"main-": "next-", "part-": "rest-"} {
		for _, at := range regexp.MustCompile(from+`[A-Z0-9]{8}\.(js|css)`).FindAllIndex(program, -1) {
			copy(program[at[0]:], to)
		}
	}
	require.NoError(t, os.WriteFile(file, program, 0o755))
	return file
}

// TestConsoleUpgrades installs a broken package and then a good one on the server that serves the page.
//
//testrun:takes 2m
//testrun:covers controlplane/maintenance internal/upkeep
func TestConsoleUpgrades(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	broken, good := upkeeptest.Build(t, "98", "/bin/false"), upkeeptest.Build(t, "99", nextRelease(t, "99.0-next"))
	m := startPackaged(t, "97")
	o := linkOwner(t, m.Mica)
	start := func(file, plan string) {
		o.Click("Upgrade Mica…")
		o.Submit("Package", file)
		o.Sees(plan)
		o.Submit()
		o.Sees("End the job")
	}
	o.open("Maintenance")
	o.Click("Upgrade")

	start(broken, "installs 98 in place of 97")
	m.restart(func() { m.root.Write(t, "ActiveState", "failed") })
	m.restart(m.startService)
	o.Sees("The previous package was put back")
	o.Inspect("page upgrade after a rollback")
	o.lacks("another version than this page")

	start(good, "installs 99 in place of 97")
	o.Do(browserkit.Execute(`window.isOldPage = true`))
	m.restart(func() {
		o.Sees("Waiting for the server")
		o.Inspect("page upgrade while the server restarts")
		m.startService()
	})

	// The reload would interrupt a script that waits inside the page.
	testkit.Wait(t, patience, "the page to load the new scripts", func() bool {
		var loaded bool
		err := chromedp.Do(o.ctx, browserkit.Evaluate(`!window.isOldPage && document.querySelector("script[src*='/next-']") !== null`, &loaded))
		return err == nil && loaded
	})
	o.Sees("runs 99")
	o.Sees("99.0-next")
	o.Inspect("page upgrade after an upgrade")
	o.lacks("another version than this page")
	o.lacks("no machine access")
	if got := m.root.Version(t); got != "99 installed" {
		t.Errorf("the package is %s", got)
	}

	o.Click("Upgrade Mica…")
	o.Submit("Package", good)
	o.Refused("There is nothing to install")
}

// TestConsoleFinishesAnUpgrade begins with the data of the last release that had no machine access.
//
//testrun:takes 4m
//testrun:covers controlplane/cluster/upgrade.go
func TestConsoleFinishesAnUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	old, err := harness.Released(t.Context(), "85c22dc")
	if errors.Is(err, harness.ErrNoHistory) {
		testkit.Skip(t, err.Error())
	}
	require.NoError(t, err)

	m := Start(t, Options{Sim: true, Binary: old})
	m.Stop()
	m.Bin, err = harness.Shared()
	require.NoError(t, err)
	m.Up()
	o := linkOwner(t, m)

	o.open("Maintenance")
	o.Click("Upgrade")
	o.Sees("You can roll back until")
	o.Sees("Until then, no session can get machine access")
	o.Inspect("page upgrade before it is finished")

	o.Click("Finish the upgrade…")
	o.Submit()
	o.Sees(fmt.Sprintf("schema %d is active", store.Schema))
	if got := askAdmin[cluster.Upgrade](o, "/v1/upgrade").InForce; got != store.Schema {
		t.Errorf("schema %d is active", got)
	}
	o.until("the advice to go", `() => !document.body.innerText.includes("Until then, no session")`)

	o.signInByLink()
	o.open("Maintenance")
	o.Click("Upgrade")
	o.Click("Upgrade Mica…")
	o.Sees("Choose one .deb file")
}
