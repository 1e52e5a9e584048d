package e2e

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// useProvider starts a real OpenID provider, and sets it in Mica. Its name differs from the console's, so it is another site.
func (m *Mica) useProvider(t *testing.T, users string) {
	testkit.NeedProgram(t, "node", "npm", "openssl")
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/provider")))
	prepare := exec.Command("sh", "-ec", `npm install --silent --ignore-scripts --no-audit; echo 's3cret +/%' > secret
		openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost -keyout key.pem -out cert.pem`)
	prepare.Dir = dir
	if out, err := prepare.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	_, port, _ := net.SplitHostPort(testkit.FreeAddress(t))
	node, log := exec.Command("node", "main.mjs", port, "http://"+m.HTTP+"/console/sso/callback", users), filepath.Join(dir, "log")
	node.Dir = dir
	provider, err := harness.Start(node, log)
	require.NoError(t, err)
	t.Cleanup(func() { _ = provider.End(syscall.SIGTERM, patience) })
	testkit.Wait(t, patience, "the provider to listen", func() bool { return strings.Contains(harness.Tail(log, 1000), "listening") })

	set := []string{"sso", "set", "--issuer", "https://localhost:" + port, "--client-id", "mica", "--client-secret-file", dir + "/secret", "--name", "Campus ID"}
	if out, err := m.tryCLI(set...); err == nil || !strings.Contains(out, "--ca-file") {
		t.Errorf("a provider with an unknown CA: %v: %s", err, out)
	}
	m.CLI(append(set, "--ca-file", dir+"/cert.pem")...)
}

// signOn signs in at the provider, and waits for a text of the page that follows.
func (b *Browser) signOn(name, then string) {
	b.m.t.Helper()
	b.Click("Sign in with Campus ID")
	b.arrives("Campus name")
	b.Fill("Campus name", name)
	b.Click("Next")
	b.arrives(then)
}

// arrives is Sees across navigations.
func (b *Browser) arrives(text string) {
	b.m.t.Helper()
	testkit.Wait(b.m.t, patience, "a page with "+text, func() bool { return strings.Contains(b.text(), text) })
}

const campusUsers = `{
	"amy": {"email": "Amy@campus.example", "email_verified": true},
	"bob": {"email": "bob@campus.example", "email_verified": true, "groups": ["cloud-admins"]},
	"eve": {"email": "amy@campus.example", "email_verified": false},
	"tom": {"email": "tom@campus.example", "email_verified": true, "groups": ["networks-staff"]}
}`

//testrun:covers controlplane/tenancy/classes controlplane/tenancy/sso cmd/mica/cli/sso
func TestSingleSignOnOfAClass(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	image := m.ImportTiny()
	m.useProvider(t, campusUsers)
	m.CLI("account", "create", "staff")
	for class, students := range map[string]string{"networks": "Amy Adams,amy@campus.example\nBob Brown,bob@campus.example", "databases": "Cat Clark,cat@campus.example"} {
		roster := filepath.Join(t.TempDir(), "roster.csv")
		require.NoError(t, os.WriteFile(roster, []byte("name,email\n"+students+"\n"), 0o600))
		m.CLI("class", "create", class)
		m.CLI("class", "import", class, roster, "--yes")
	}
	m.CLI("class", "set", "networks", "--teacher", "staff")
	m.CLI("sso", "group", "add", "networks-staff", "--account", "staff")
	m.CLI("sso", "group", "add", "cloud-admins", "--operator")
	if out, _ := m.tryCLI("account", "delete", "staff", "--dry-run"); !strings.Contains(out, "class/networks") || !strings.Contains(out, "group/networks-staff") {
		t.Errorf("the preview of a teacher's deletion:\n%s", out)
	}

	t.Log("an unverified address opens nothing")
	m.Browser().signOn("eve", "has not verified your email address")

	t.Log("a student signs in and launches")
	amy := m.Browser()
	amy.signOn("amy", "Amy@campus.example")
	amy.Click("Launch instance")
	amy.Set("Name", "amys-web")
	amy.Launch()
	amy.Sees("Launch time")
	instance := regexp.MustCompile(`\bi-[0-9a-f]{17}`).FindString(amy.text())
	amy.openTab("Activity")
	amy.Sees("network ready")
	m.wantEvent(t, "Amy@campus.example", "RunInstances")

	t.Log("another student signs in from a laptop, and does not see that instance")
	laptop, bob := m.newLaptop(t), m.Browser()
	login := testkit.Interact(t, laptop.command("login", "http://"+m.HTTP))
	bob.Do(chromedp.Navigate(laptop.link(login)))
	bob.signOn("bob", "Operator of the cloud")
	bob.Inspect("page choose an account")
	bob.click(`//button[contains(., "Student in networks")]`)
	bob.Sees("Approve this only")
	bob.Inspect("page approve mica login")
	bob.Click("Approve")
	bob.arrives("return to the terminal")
	login.Expect("as bob@campus.example")
	laptop.must("launch", image, "bobs-db")
	if out := laptop.must("ls"); !strings.Contains(out, "bobs-db") || strings.Contains(out, "amys-web") {
		t.Errorf("bob lists:\n%s", out)
	}
	bob.Do(chromedp.Navigate(bob.At("/instances")))
	bob.Sees("bobs-db")
	bob.Do(chromedp.Navigate(bob.At("/instances/" + instance)))
	bob.Sees("does not exist")
	if instance == "" || strings.Contains(bob.text(), "amys-web") {
		t.Errorf("bob sees %q:\n%s", instance, bob.text())
	}

	t.Log("an assistant has only their own class")
	tom := m.Browser()
	tom.signOn("tom", "tom@campus.example")
	tom.open("Classes")
	tom.Sees("networks")
	if page := tom.text(); strings.Contains(page, "databases") || strings.Contains(page, "Hosts") {
		t.Errorf("the assistant sees:\n%s", page)
	}
	tom.Click("networks")
	tom.Sees("Amy Adams")
	tom.Inspect("page class of a teacher")

	t.Log("the assistant decides about doubtful lines")
	roster := filepath.Join(t.TempDir(), "new.csv")
	require.NoError(t, os.WriteFile(roster, []byte("name,email\nAmy Adams,amy@campus.example\nBob Brown,b.brown@campus.example\nDemo User,\n"), 0o600))
	tom.Click("Import roster…")
	tom.Set("Roster file", roster)
	tom.Sees("2 new, 0 changed, 1 unchanged, 1 not in the file")
	tom.Inspect("form import doubtful roster")
	tom.click(`//label[contains(., "Line 3 is the same person")]/input`)
	tom.click(`//label[contains(., "Leave out line 4")]/input`)
	tom.Sees("0 new, 1 changed, 1 unchanged, 0 not in the file")
	tom.Submit()
	tom.Click("Done")
	if out := m.CLI("class", "show", "networks", "--json"); !strings.Contains(out, "b.brown@") || !strings.Contains(out, `"size": 2`) {
		t.Errorf("the class is %s", out)
	}

	tom.ClickInRow("Amy Adams", "Open console")
	tom.arrives("amys-web")
	m.wantEvent(t, "tom@campus.example", "OpenStudentConsole")

	t.Log("turning it off ends the sessions")
	m.CLI("sso", "delete", "--yes")
	if out, err := laptop.run("ls"); err == nil {
		t.Errorf("bob still lists:\n%s", out)
	}
	for _, b := range []*Browser{amy, bob, tom} {
		for _, trouble := range b.Trouble {
			t.Error(trouble)
		}
	}
}

// wantEvent waits until the audit trail of Amy's account attributes an event to a person.
func (m *Mica) wantEvent(t *testing.T, person, event string) {
	t.Helper()
	student := *m
	require.NoError(t, json.Unmarshal([]byte(m.CLI("account", "key", "networks-amy", "--json")), &student.Keys))
	testkit.Wait(t, patience, fmt.Sprint(event, " by ", person), func() bool {
		return strings.Contains(student.MustAWS(nil, "cloudtrail", "lookup-events", "--lookup-attributes", "AttributeKey=Username,AttributeValue="+person,
			"--query", "Events[].EventName"), event)
	})
}
