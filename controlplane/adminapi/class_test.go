package adminapi

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/accountname"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// classroom is the operator's API with a class named "c".
type classroom struct {
	*testing.T
	api  *API
	db   *store.Memory
	call func(method, path, body string) (int, string)
}

const threeStudents = "Name,Email\nAa One,a@x.test\nBb Two,b@x.test\nCc Three,c@x.test\n"

func newClassroom(t *testing.T) *classroom {
	c := &classroom{T: t, db: store.NewMemory()}
	c.api = &API{DB: c.db, EnsureAccount: func(*store.Tx, string) error { return nil }, Quotas: Quotas{
		Regions: []string{"r1", "r2"},
		Limits:  quota.Limits{All: []quota.Quota{{Name: "gib-gp2", Default: 100}, {Name: "gib-gp3", Default: 100}}},
	}}
	c.call = bench(t, c.api)
	c.must("POST", PathClasses, `{"name":"c"}`, new(any))
	return c
}

func (c *classroom) must(method, path, body string, out any) {
	c.Helper()
	if status, text := c.call(method, path, body); status != http.StatusOK || json.Unmarshal([]byte(text), out) != nil {
		c.Fatalf("%s %s: %d %s", method, path, status, text)
	}
}

func (c *classroom) refused(want, method, path, body string) {
	c.Helper()
	if status, text := c.call(method, path, body); status/100 != 4 || !strings.Contains(text, want) {
		c.Errorf("%s %s: %d %s, want %q", path, body, status, text, want)
	}
}

func (c *classroom) set(settings string) {
	c.Helper()
	c.must("PUT", PathClasses+"/c/settings", settings, new(any))
}

// imports previews and imports a file. Both must report the wanted changes, and only the import may write.
func (c *classroom) imports(file string, suspend bool, want string) (out RosterResult) {
	c.Helper()
	return c.importsWith(file, classes.Choices{SuspendMissing: suspend}, want)
}

func (c *classroom) importsWith(file string, o classes.Choices, want string) (out RosterResult) {
	c.Helper()
	before := c.db.Stale().Version()
	for _, dryRun := range []bool{true, false} {
		body, _ := json.Marshal(RosterImport{Roster: []byte(file), Choices: o, DryRun: dryRun})
		c.must("POST", PathClasses+"/c/import", string(body), &out)
		var got []string
		for _, change := range out.Changes {
			got = append(got, fmt.Sprint(change.Action, " ", change.AccountName))
		}
		if strings.Join(got, ", ") != want {
			c.Fatalf("got the changes %q, want %q", got, want)
		}
		if (dryRun || want == "") && c.db.Stale().Version() != before {
			c.Fatal("the request changed the state")
		}
	}
	return out
}

func (c *classroom) enroll() []SignInLink {
	return c.imports(threeStudents, false, "add c-a, add c-b, add c-c").Links
}

func (c *classroom) hasStates(want string) {
	c.Helper()
	var class ClassDetails
	c.must("GET", PathClasses+"/c/students", "", &class)
	got := class.State + ":"
	for _, s := range class.Students {
		got += " " + s.State
	}
	if got != want {
		c.Fatalf("the states are %q, want %q", got, want)
	}
}

func (c *classroom) update(fn func(*store.Tx) error) {
	c.Helper()
	if err := c.db.Update(c.Context(), store.Meta{}, fn); err != nil {
		c.Fatal(err)
	}
}

// runLoop runs a new leader's loop once, on the first day of a year.
func (c *classroom) runLoop(year int) {
	loop := classes.Loop()
	for key := range loop.Keys(c.db.Stale()) {
		if _, err := loop.Do(c.Context(), c.db, key, time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC)); err != nil {
			c.Fatal(err)
		}
	}
}

func linkCode(l SignInLink) string { return l.URL[strings.Index(l.URL, "#")+1:] }

func linkUse(l SignInLink, password string) string {
	return fmt.Sprintf(`{"Code":%q,"Password":%q}`, linkCode(l), password)
}

func TestClassImportChangesOnlyWhatDiffers(t *testing.T) {
	c := newClassroom(t)
	links := c.enroll()
	c.imports(threeStudents, true, "")
	c.imports("c@x.test\nb@x.test\na@x.test\n", true, "")

	const corrected = "Name,Email\nAa Uno,a@x.test\nBb Two,bb@x.test\n"
	out := c.imports(corrected+"Cc Three,c@x.test\n", false, "update c-a, update c-b")
	if len(out.Links) != 1 || out.Links[0].Account != links[1].Account || out.Unchanged != 1 {
		t.Errorf("after an address was corrected: %+v", out)
	}
	c.refused("was replaced", "POST", "/v1/invitation", linkUse(links[1], ""))

	c.imports(corrected, false, "keep c-c")
	c.hasStates("active: invited invited invited")
	c.imports(corrected, true, "suspend c-c")
	c.imports(corrected, true, "")
	c.hasStates("active: invited invited dropped")
	c.refused("no longer on the roster", "POST", "/v1/invitation", linkUse(links[2], ""))
	out = c.imports(corrected+"Cc Three,c@x.test\n=1+1,a@y.test\n", true, "restore c-c, add c-a-2")
	c.hasStates("active: invited invited invited invited")
	if !strings.Contains(out.CSV, "\n'=1+1,a@y.test,,,c-a-2,") {
		t.Errorf("the file of links is %q", out.CSV)
	}
}

func TestClassImportGivesNoAccountToAnotherPerson(t *testing.T) {
	c := newClassroom(t)
	c.imports("Student no,Name\n1,Aa\n2,Bb\n", false, "add c-aa, add c-bb")
	c.imports("Student no,Name\n1,Cc\n2,Bb\n", false, "add c-cc, keep c-aa")
	c = newClassroom(t)
	c.imports("Name,Email\nAa,a@x.test\n", false, "add c-a")
	c.imports("Name,Email\nAa,z@x.test\n", false, "add c-z, keep c-a")
}

// join marks every account as used with single sign-on.
func (c *classroom) join() {
	c.update(func(tx *store.Tx) (err error) {
		for _, m := range classes.Members(tx, "c") {
			next := *m
			next.Joined, next.Subject, next.LinkHash = tx.Now(), "issuer "+m.Account, ""
			err = errors.Join(err, store.ClassMembers.Put(tx, &next))
		}
		return err
	})
}

func TestANameDoesNotMoveAnAccountThatIsInUse(t *testing.T) {
	const namesake = "Name,Email\nAa One,a@x.test\nBb Two,b@x.test\nCc Three,new@x.test\n"
	used := func() *classroom {
		c := newClassroom(t)
		c.enroll()
		c.join()
		return c
	}

	c := used()
	c.imports("Name\nAa One\nBb Two\nThree Cc\n", true, "update c-c")
	out := c.importsWith(namesake, classes.Choices{SuspendMissing: true, Exclude: []int{4}}, "exclude , keep c-c")
	if out = c.imports(namesake, true, "add c-new, suspend c-c"); out.Changes[0].Namesake != "c-c" || out.Changes[0].Warning == "" || len(out.Links) != 1 {
		t.Errorf("a namesake: %+v", out)
	}

	c = used()
	out = c.importsWith(namesake, classes.Choices{Same: []int{4}}, "update c-c")
	for _, m := range classes.Members(c.db.Stale(), "c") {
		if (m.Subject == "") != (m.Student.Email == "new@x.test") {
			t.Errorf("after the teacher has confirmed line 4: %+v", m)
		}
	}
	for choices, want := range map[string]string{`"exclude": [1]`: "line 1 of the file has no student", `"same": [2]`: "exactly one namesake"} {
		c.refused(want, "POST", PathClasses+"/c/import", fmt.Sprintf(`{"roster": %q, %s}`, base64.StdEncoding.EncodeToString([]byte("Name\nDd Four\n")), choices))
	}

	c = newClassroom(t)
	c.imports("Student no,Name,Email\n1,Aa,a@x.test\n", false, "add c-a")
	c.join()
	c.imports("Student no,Name,Email\n1,Aa,z@x.test\n", false, "add c-z, keep c-a")
}

func TestCanvasExportsDescribeTheSameStudents(t *testing.T) {
	c := newClassroom(t)
	c.imports("Student,ID,SIS User ID,SIS Login ID\n\"One, Aa\",5551,0012341,aone\n", false, "add c-aone")
	c.join()
	c.imports("Student Name,Student ID,Student SIS ID,Email\nAa One,5551,0012341,a@x.test\n", true, "update c-aone")
}

func TestDoubtfulLinesHaveAWarning(t *testing.T) {
	out := newClassroom(t).imports("Name,Email\nAa Testa,a@x.test\nDemo Student,d@x.test\nGroup Blue,\n", false, "add c-a, add c-d, add c-group-blue")
	for n, change := range out.Changes {
		if change.Line != n+2 || (change.Warning != "") != (n > 0) {
			t.Errorf("%+v", change)
		}
	}
}

func TestLinksAreMailed(t *testing.T) {
	c := newClassroom(t)
	links := c.imports(threeStudents+"Dd Four,\n", false, "add c-a, add c-b, add c-c, add c-dd-four").Links
	const request = `{"mail": true, "console": "https://other.test"}`
	c.refused("--smtp", "POST", PathClasses+"/c/links", request)
	c.must("POST", "/v1/invitation", linkUse(links[0], ""), new(any))

	var sent sync.Map
	c.api.ConsoleURL = func() (string, bool) { return "https://cloud.test", true }
	c.api.SendMail = func(_ context.Context, to, _, text string) error {
		if to == "b@x.test" {
			return errors.New("no such mailbox")
		}
		sent.Store(to, text)
		return nil
	}
	var out SignInLinks
	c.must("POST", PathClasses+"/c/links", request, &out)
	for n, want := range []string{"", "no such mailbox", "", "the roster has no address"} {
		l := out.Links[n]
		text, _ := sent.Load(l.Email)
		if l.MailError != want || l.Mailed != (want == "") || l.Mailed != strings.Contains(fmt.Sprint(text), "\nhttps://cloud.test/join#"+linkCode(l)+"\n") {
			t.Errorf("%+v was mailed as %q", l, text)
		}
	}
}

func TestExportsNameEveryStudent(t *testing.T) {
	c := newClassroom(t)
	c.imports("Name,Email,Student ID\n=Aa One,a@x.test,0012345\n", false, "add c-a")
	for path, want := range map[string]string{
		PathCourse + "?class=c":                      `"'=Aa One",a@x.test,,0012345,c-a,0,0,,0,`,
		"/v1/usage?class=c&by=account&by=usage-type": `,"'=Aa One",a@x.test,,0012345`,
	} {
		if _, text := c.call("GET", path+"&format=csv", ""); !strings.Contains(text, want) || !strings.Contains(text, "name,email,username,student-id") {
			t.Errorf("%s: %q", path, text)
		}
	}
}

func TestAStudentCannotBeATeacher(t *testing.T) {
	c := newClassroom(t)
	c.enroll()
	c.update(func(tx *store.Tx) error { return store.Accounts.Put(tx, &model.Account{ID: "1", Name: "staff"}) })
	c.refused("belongs to a student", "PUT", PathClasses+"/c/settings", `{"teachers": ["staff", "c-a"]}`)
	c.set(`{"teachers": ["staff", "1"]}`)
	c.set(`{"idle_stop": "1h"}`)
	for teacher, want := range map[string]int{"1": 1, "2": 0} {
		var listed []ClassView
		c.must("GET", PathClasses+"?teacher="+teacher, "", &listed)
		if len(listed) != want || (want > 0 && fmt.Sprint(listed[0].Teachers) != "[staff]") {
			t.Errorf("account %s teaches %+v", teacher, listed)
		}
	}
}

func TestClassSettingsReachEveryStudent(t *testing.T) {
	c := newClassroom(t)
	c.set(`{"quotas":{"gib-*":40,"gib-gp2":0},"budget":20,"idle_stop":"1h"}`)
	c.enroll()
	has := func(name, want string) {
		t.Helper()
		v, q := c.db.Stale(), c.api.Quotas
		id := accountname.Resolve(v, name)
		got := fmt.Sprint(q.Of(v, id, "r2", &q.All[0]), q.Of(v, id, "r2", &q.All[1]), runlimit.OfAccount(v, id).IdleStop)
		if b := budget.Of(v, id); b != nil && b.Stops {
			got += fmt.Sprint(" ", b.Limit, " ", b.TimeUnit)
		}
		if got != want {
			t.Errorf("%s has %q, want %q", name, got, want)
		}
	}
	has("c-a", "0 40 1h0m0s 20 CUSTOM")
	c.must("PUT", "/v1/accounts/c-b/quotas", `{"region":"r2","quotas":{"gib-gp3":77}}`, new(any))
	c.set(`{"quotas":{"gib-gp2":null},"budget_period":"month"}`)
	has("c-b", "40 77 1h0m0s 20 MONTHLY")
	c.set(`{"quotas":{"gib-*":null},"budget":0,"idle_stop":"none"}`)
	has("c-c", "100 100 0s")

	for body, want := range map[string]string{
		`{"name":"c"}`: "already exists", `{"name":"a/b"}`: "invalid class name", `{"name":"d","budget":-1}`: "invalid budget",
		`{"name":"d","quotas":{"x":1}}`: "does not exist", `{"name":"d","ends":"2001-01-01"}`: "has passed",
		`{"name":"d","ends":"01/02/2080"}`: "01/02/2080", `{"name":"d","idle_stop":"soon"}`: "soon",
	} {
		c.refused(want, "POST", PathClasses, body)
	}
}

func TestClassEndsAndIsDeleted(t *testing.T) {
	c := newClassroom(t)
	links := c.enroll()
	c.set(`{"ends":"2080-01-01"}`)
	c.update(func(tx *store.Tx) error { return accounts.Suspend(tx, links[0].Account, "another reason") })
	c.runLoop(2080)
	c.hasStates("active: suspended invited invited")
	c.runLoop(2081)
	c.hasStates("ended: suspended suspended suspended")
	c.update(func(tx *store.Tx) error { return accounts.Resume(tx, links[1].Account) })
	c.runLoop(2081)
	c.hasStates("ended: suspended invited suspended")
	c.set(`{"ends":"never"}`)
	c.hasStates("active: suspended invited invited")

	c.must("POST", PathClasses+"/c/delete", "", new(any))
	c.runLoop(2081)
	c.hasStates("deleting: deleting deleting deleting")
	body, _ := json.Marshal(RosterImport{Roster: []byte(threeStudents)})
	c.refused("being deleted", "POST", PathClasses+"/c/import", string(body))
	for _, l := range links {
		c.update(func(tx *store.Tx) error { return store.ClassMembers.Delete(tx, l.Account) })
	}
	c.runLoop(2081)
	c.refused("does not exist", "GET", PathClasses+"/c/students", "")
}

// racingDB holds back updates until all racers have passed their checks.
type racingDB struct {
	store.DB
	ready sync.WaitGroup
}

func (db *racingDB) Update(ctx context.Context, m store.Meta, fn func(*store.Tx) error) error {
	db.ready.Done()
	db.ready.Wait()
	return db.DB.Update(ctx, m, fn)
}

func TestClassLinkWorksOnce(t *testing.T) {
	c := newClassroom(t)
	link := c.enroll()[0]
	signIn := func(password string) error {
		_, err := iam.EnterConsole(t.Context(), c.db, iam.SignIn{Account: "c-a", User: "root", Password: password})
		return err
	}
	if strings.Contains(fmt.Sprint(store.ClassMembers.Get(c.db.Stale(), link.Account)), linkCode(link)) {
		t.Error("the code is stored")
	}
	if _, err := classes.LinkOwner(c.db.Stale(), linkCode(link), link.Expires); !apierr.Is(err, "ExpiredLink") {
		t.Errorf("an expired link: %v", err)
	}
	c.must("POST", "/v1/invitation", linkUse(link, ""), new(any))
	c.refused("minimum length", "POST", "/v1/invitation", linkUse(link, "short"))

	var racers sync.WaitGroup
	db, passwords, errs := &racingDB{DB: c.db}, []string{"Password-0", "Password-1"}, make([]error, 2)
	db.ready.Add(len(passwords))
	for i, password := range passwords {
		racers.Go(func() { errs[i] = classes.UseLink(t.Context(), db, linkCode(link), password) })
	}
	racers.Wait()
	for i, password := range passwords {
		if won := errs[i] == nil; won != apierr.Is(errs[1-i], "InvalidLink") || won != (signIn(password) == nil) {
			t.Fatalf("two uses at once: %v", errs)
		}
	}
	c.hasStates("active: active invited invited")
	c.refused("already used", "POST", "/v1/invitation", `{"Code":""}`)

	var again SignInLinks
	c.must("POST", PathClasses+"/c/links", "{}", &again)
	if len(again.Links) != 2 {
		t.Errorf("the links for those who have not signed in: %+v", again.Links)
	}
	c.update(func(tx *store.Tx) error {
		return store.MFADevices.Put(tx, &model.MFADevice{ID: "lost", Account: link.Account, Holder: "root"})
	})
	c.must("POST", PathClasses+"/c/links", `{"accounts":["`+link.Account+`"]}`, &again)
	c.must("POST", "/v1/invitation", linkUse(again.Links[0], "Password-2"), new(any))
	if err := signIn("Password-2"); err != nil {
		t.Errorf("after a forgotten password was replaced: %v", err)
	}
	c.refused("is not in class", "POST", PathClasses+"/c/links", `{"accounts":["000000000001"]}`)
	c.refused("up to 90d", "POST", PathClasses+"/c/links", `{"valid_for":"91d"}`)
}
