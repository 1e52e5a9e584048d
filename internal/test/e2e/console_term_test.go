package e2e

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"golang.org/x/text/encoding/charmap"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	termClass   = "cloud-101"
	termAccount = termClass + "-student01"
	termStudent = "Студент 01"
)

// schoolTerm is a teacher and a student, each with a browser.
type schoolTerm struct {
	*owner    // the teacher
	student   *owner
	downloads string // the teacher's
	instance  string // the student's
}

// TestConsoleTerm runs a class from its roster to its deletion, with a real guest.
//
//testrun:covers controlplane/compute/quota controlplane/tenancy/accounts controlplane/tenancy/billing
//testrun:covers controlplane/tenancy/classes
func TestConsoleTerm(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := real(t)
	m.ImportTiny()
	s := &schoolTerm{owner: newOwner(t, m), student: &owner{Browser: m.Browser(), t: t}}
	s.downloads = s.Saves()
	s.join(s.importClass())
	s.doFirstExercise()
	s.visitStudent()
	s.useUpBudget()
	s.exportUsage()
	s.resetStudent()
	s.deleteClass()
	for _, trouble := range s.student.Trouble {
		t.Error(trouble)
	}
}

// loads waits until the browser has loaded a new document at a path, after fn made it leave.
func (o *owner) loads(path string, fn func()) {
	o.t.Helper()
	o.Do(browserkit.Execute(`window.previous = true`))
	fn()
	testkit.Wait(o.t, patience, "the browser to load "+path, func() bool {
		var at string
		return chromedp.Do(o.ctx, browserkit.Evaluate(`window.previous ? "" : location.pathname`, &at)) == nil && at == path
	})
}

func (s *schoolTerm) table(file string) [][]string {
	s.t.Helper()
	text := strings.TrimPrefix(s.downloaded(filepath.Join(s.downloads, file)), "\ufeff")
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	require.NoError(s.t, err)
	return rows
}

// seesInRow waits until a row about the student shows a text.
func (s *schoolTerm) seesInRow(text string) {
	s.t.Helper()
	s.until(text+" in the student's row", `(name, text) => [...document.querySelectorAll("tr")].some((row) =>
		row.innerText.includes(name) && row.innerText.includes(text))`, termAccount, text)
}

func (s *schoolTerm) students() []adminapi.StudentView {
	return askAdmin[adminapi.ClassDetails](s.owner, adminapi.PathClasses+"/"+termClass+"/students").Students
}

// importClass imports 30 students as a Russian Excel saves them, and returns the first student's link.
func (s *schoolTerm) importClass() string {
	text := "Список группы;\r\n;\r\nФИО;Эл. почта\r\n=<b>Formula</b>;student30@example.edu\r\n"
	for n := 1; n < 30; n++ {
		text += fmt.Sprintf("Студент %02d;student%02[1]d@example.edu\r\n", n)
	}
	file := filepath.Join(s.t.TempDir(), "roster.csv")
	data, err := charmap.Windows1251.NewEncoder().Bytes([]byte(text))
	if err == nil {
		err = os.WriteFile(file, data, 0o600)
	}
	require.NoError(s.t, err)
	s.open("Classes")
	s.Click("Create class…")
	lastDay := fmt.Sprint(time.Now().Year()+1, "-06-30")
	s.Submit("Name", termClass, "Last day", lastDay, "Memory quota (GiB)", "4", "Budget", "20", "Idle stop", "1h")
	s.Sees("30 Jun " + lastDay[:4])
	s.Click("Import roster…")
	s.Set("Roster file", file)
	s.Sees("30 new, 0 changed")
	s.Sees("=<b>Formula</b>")
	s.Submit()
	s.Inspect("result import roster")
	s.Click("Download CSV")
	links := s.table(termClass + "-links.csv")
	if len(links) != 31 || links[1][0] != termStudent || links[30][0] != "'=<b>Formula</b>" {
		s.t.Fatalf("the links are %q", links)
	}
	s.Click("Done")
	if out := s.m.CLI("class", "import", termClass, file, "--dry-run"); !strings.Contains(out, "0 new, 0 changed, 30 unchanged") {
		s.t.Errorf("the second import printed %s", out)
	}
	return links[1][slices.Index(links[0], "link")]
}

// join opens the link twice, as after a mail scanner, and sets a password.
func (s *schoolTerm) join(link string) {
	b := s.student
	for _, open := range []browserkit.Step{chromedp.Navigate(link), chromedp.Reload()} {
		b.Do(open)
		b.Sees("Welcome to " + termClass + ", " + termStudent)
	}
	b.Inspect("page join")
	b.Fill("New password", "Term-password-1")
	b.Fill("Repeat the password", "Term-password-1")
	b.loads("/learn", func() { b.Click("Set password and sign in") })
	b.Do(chromedp.Navigate(link))
	b.Sees("This link was already used")
	b.Do(chromedp.Navigate(b.At("/classes")))
	b.Sees("Only the operator and teachers can use this page.")
}

func (s *schoolTerm) awaitState(state string) {
	s.t.Helper()
	testkit.Wait(s.t, 3*patience, "the student's instance to be "+state, func() bool { return s.fleetInstance("first").State == state })
}

// awaitBoot reads the serial console in the student's session until the guest is ready. Only then does it react to a stop.
func (s *schoolTerm) awaitBoot() {
	s.t.Helper()
	s.awaitState("running")
	s.student.until("the guest to boot", `async (region, InstanceId) => {
		const body = new URLSearchParams({ Action: "GetConsoleOutput", Version: "2016-11-15", InstanceId, Latest: "true" });
		const answer = await fetch("/console/api/" + region + "/ec2/", { method: "POST", headers: { "X-Mica-Console": "1" }, body });
		return atob((await answer.text()).match(/<output>([^<]*)/)?.[1] ?? "").includes("MICA-TINY: ready");
	}`, Region, s.instance)
}

func (s *schoolTerm) doFirstExercise() {
	b := s.student
	b.Saves() // the launch saves a private key
	check := func(step int, want string) {
		b.open("Learn")
		b.Click("Your first instance")
		b.Click(fmt.Sprint("Check step ", step))
		b.Sees(want)
	}
	b.Click("Launch")
	b.Set("Name", "first")
	b.Set("Other size", "on")
	b.Set("Instance type", "t2.small") // one vCPU: an emulated guest with several can hang
	b.Sees("t2.small")
	b.Launch()
	b.seesState("running")
	s.instance = s.fleetInstance("first").ID
	s.awaitBoot()
	check(1, "The check passed.")
	check(2, "The check passed.")
	check(3, "Stop it and start it.")

	s.seesInRow("1 of 1")
	s.Click("Stop all instances…") // the lesson is over
	s.Submit()
	s.Sees("Stopping 1 instance.")
	s.Click("Done")
	s.awaitState("stopped")
	b.openInstance("first")
	b.Click("Start")
	s.awaitBoot()
	check(3, "Exercise complete")
	s.seesInRow("3/3")
}

func (s *schoolTerm) visitStudent() {
	s.loads("/", func() { s.ClickInRow(termAccount, "Open console") })
	s.openInstance("first")
	s.Sees("You are in the account of " + termStudent)
	s.Inspect("page visit")
	s.openTab("Storage")
	s.Click("Add volume…")
	s.Submit("Name", "data", "Size (GiB)", "1")
	s.loads("/classes/"+termClass, func() { s.Click("Back to the class") })
	s.student.open("Home")
	s.student.Sees("mica:operator opened the console of")
	s.student.Sees("mica:operator created a volume")
	trail := s.m.MustAWS(nil, "cloudtrail", "lookup-events")
	if !strings.Contains(trail, "OpenStudentConsole") || strings.Contains(trail, `\"roster\"`) {
		s.t.Errorf("the teacher's trail must have the visit, and no roster: %s", trail)
	}
}

// useUpBudget raises a price until the running guest spends the term's budget in five seconds.
func (s *schoolTerm) useUpBudget() {
	s.awaitState("running")
	s.m.CLI("price", "set", "instance:t2.small=14400")
	s.awaitState("stopped")
	s.student.open("Home")
	s.student.Sees("The account's budget is used up")
	s.student.lacks("failed", "unexpectedly")
	s.student.open("Instances")
	s.student.seesCell("State", "^stopped by a budget$")
	s.student.openInstance("first")
	s.student.Click("Start")
	s.student.Sees("BudgetExceeded")
	s.seesInRow("used up")
	s.seesInRow("0 of 1")
	s.Inspect("page class")
	s.open("Home")
	s.Sees("The budget of account " + termAccount + " is used up")
	s.open("Classes")
	s.Click(termClass)
}

func (s *schoolTerm) exportUsage() {
	s.Click("Export usage")
	rows, total := s.table(termClass+"-usage.csv"), 0.0
	listed := map[string]bool{}
	for _, row := range rows[1:] {
		cost, err := strconv.ParseFloat(row[slices.Index(rows[0], "cost")], 64)
		total += cost
		if err != nil || (cost > 0 && row[0] != termAccount) {
			s.t.Errorf("the export has the row %q", row)
		}
		listed[row[slices.Index(rows[0], "email")]] = true
	}
	if len(listed) != len(s.students()) {
		s.t.Errorf("the export names %d of %d students", len(listed), len(s.students()))
	}
	if spent := s.students()[0].Spent; total < 20 || math.Abs(total-spent) > 0.01 {
		s.t.Errorf("the export adds up to %v, and the student has spent %v of 20: %q", total, spent, rows)
	}
}

// resetStudent resets another student's account, and leaves the first student's resources for the deletion.
func (s *schoolTerm) resetStudent() {
	other := s.students()[1]
	vpcs := func() []string {
		return slices.DeleteFunc(s.rowsWith(other.Account), func(row string) bool { return !strings.HasPrefix(row, "vpcs ") })
	}
	before := vpcs()
	s.ClickInRow(other.AccountName, "Reset…")
	s.Submit("Account name or ID", other.AccountName)
	testkit.Wait(s.t, patience, "a new default VPC", func() bool { return len(vpcs()) > 0 && !slices.Equal(vpcs(), before) })
}

// rowsWith replays the log, and returns the existing rows of any table that contain one of the texts.
func (s *schoolTerm) rowsWith(texts ...string) []string {
	s.t.Helper()
	log, err := s.m.Admin("/v1/log")
	require.NoError(s.t, err)
	found := map[string]bool{}
	for in := json.NewDecoder(bytes.NewReader(log)); in.More(); {
		var record consensus.LogRecord
		require.NoError(s.t, in.Decode(&record))
		for _, row := range record.Rows {
			key, content := row.Table+" "+row.ID, fmt.Sprint(row)
			delete(found, key)
			if !row.Deleted && slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(content, text) }) {
				found[key] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// deleteClass kills the server as soon as the deletion has begun.
func (s *schoolTerm) deleteClass() {
	traces := []string{termClass, "example.edu", s.instance}
	for _, student := range s.students() {
		traces = append(traces, student.Account)
	}
	if len(s.rowsWith(traces...)) < 90 || len(s.m.stored("volumes/vol-*")) == 0 {
		s.t.Fatal("the search for traces does not find the existing class")
	}
	s.open("Classes")
	s.Sees("per student and term")
	s.Inspect("page classes")
	s.Click(termClass)
	s.Click("Delete class…")
	s.Submit("Class name", termClass)
	s.m.Kill()
	s.m.Up()
	s.Sees("There are no classes.")
	onHost := slices.DeleteFunc(HostObjects(s.t), func(object string) bool { return !strings.Contains(object, s.instance) })
	if left := slices.Concat(s.rowsWith(traces...), s.m.stored("volumes/vol-*"), onHost); len(left) > 0 {
		s.t.Errorf("the class left behind %q", left)
	}
	s.student.Do(chromedp.Navigate(s.At("/")))
	s.student.Sees("mica console-login")
}
