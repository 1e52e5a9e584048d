package classes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
)

// Action is what an import does for one student.
type Action string

// The actions of an import. None of them deletes anything.
const (
	Add     Action = "add"     // create an account
	Update  Action = "update"  // store the student's new details
	Restore Action = "restore" // resume the account of a student who is listed again
	Keep    Action = "keep"    // leave the account of a student who is not listed
	Suspend Action = "suspend" // suspend the account of a student who is not listed
	Exclude Action = "exclude" // ignore a line, as the teacher has asked
)

// Difference is a difference between a roster and a class.
type Difference struct {
	Action      Action
	AccountName string
	Student     model.Student
	// Member is the student's current row. It is nil for Add and Exclude.
	Member *model.ClassMember

	Line    int    // of the roster; 0 for a student who is not listed
	Warning string // why the teacher should check the line
	// Namesake is the account of the only unlisted student with a new student's name.
	Namesake string
}

// Choices are the teacher's decisions about a roster.
type Choices struct {
	// SuspendMissing suspends the accounts of students whom the roster does not list.
	SuspendMissing bool `json:"suspend_missing,omitempty"`
	// Exclude has the lines to leave out. Their students' accounts stay as they are.
	Exclude []int `json:"exclude,omitempty"`
	// Same has the lines whose Namesake is the same person.
	Same []int `json:"same,omitempty"`
}

// Compare returns what importing a roster would do. A value that the roster lacks is kept.
func Compare(r store.Reader, c *model.Class, entries []roster.Entry, o Choices) (out []Difference, err error) {
	if err := cmp.Or(checkOpen(c), o.check(entries)); err != nil {
		return nil, err
	}
	members, names := Members(r, c.Name), takenNames(r)
	x, size := match(entries, members, o.Same), len(members)
	namesakes, spared := x.remaining(nameOf), map[string]bool{}
	accountName := func(m *model.ClassMember) string { return store.Accounts.Get(r, m.Account).Name }

	for i, e := range entries {
		d, m := Difference{Student: e.Student, Line: e.Line}, x.found[i]
		others := namesakes[roster.Key(e.Student).Name]
		switch {
		case slices.Contains(o.Exclude, e.Line):
			d.Action = Exclude
			for _, other := range others {
				spared[other.Account] = true
			}
		case m == nil && slices.Contains(o.Same, e.Line):
			return nil, invalid("line %d does not have exactly one namesake among the students who are not in the file", e.Line)
		case m == nil:
			size++
			d.Action, d.AccountName, d.Warning = Add, newAccountName(names, c.Name, e.Student), e.Doubt
			if len(others) > 0 {
				d.Warning = fmt.Sprintf("%s has the same name and is not in the file, so this may be a second account", accountName(others[0]))
			}
			if len(others) == 1 {
				d.Namesake = accountName(others[0])
			}
		default:
			d.Action, d.AccountName, d.Member, d.Student = Update, accountName(m), m, roster.Merge(e.Student, m.Student)
			d.Warning = doubtAbout(m, d.Student)
			if m.Dropped {
				d.Action = Restore
			} else if d.Student == m.Student {
				continue
			}
		}
		out = append(out, d)
	}
	if size > roster.MaxStudents {
		return nil, invalid("the class would have %d students, and the limit is %d", size, roster.MaxStudents)
	}

	for _, m := range members {
		d := Difference{Action: Keep, AccountName: accountName(m), Student: m.Student, Member: m}
		if o.SuspendMissing && !spared[m.Account] {
			d.Action = Suspend
		}
		if !x.taken[m.Account] && !(m.Dropped && store.Accounts.Get(r, m.Account).Locked()) {
			out = append(out, d)
		}
	}
	return out, nil
}

// check refuses a line without a student, because a mistyped number would import the row that the teacher meant to leave out.
func (o Choices) check(entries []roster.Entry) error {
	if len(o.Exclude)+len(o.Same) > 2*roster.MaxStudents {
		return invalid("too many lines are named")
	}
	for _, line := range slices.Concat(o.Exclude, o.Same) {
		if !slices.ContainsFunc(entries, func(e roster.Entry) bool { return e.Line == line }) {
			return invalid("line %d of the file has no student; the preview shows the lines", line)
		}
	}
	return nil
}

// doubtAbout warns of new details that may be another person's.
func doubtAbout(m *model.ClassMember, next model.Student) string {
	a, b := roster.Key(m.Student), roster.Key(next)
	if inUse(m) && (differ(a.Name, b.Name) || differ(a.Email, b.Email) || differ(a.Username, b.Username) || differ(a.Number, b.Number)) {
		return "the account is in use, so check that this is the same person"
	}
	return ""
}

// Import applies what Compare returned in the same transaction. It returns the accounts that need a sign-in link: the
// new accounts, and those whose unused link may have been sent to a wrong address.
func (cl Cloud) Import(tx *store.Tx, c *model.Class, differences []Difference) (invite []string, err error) {
	for _, d := range differences {
		var m model.ClassMember
		switch d.Action {
		case Keep, Exclude:
			continue
		case Add:
			m.Account, err = cl.createAccount(tx, c, d.AccountName)
		default:
			m = *d.Member
			err = setSuspended(tx, m.Account, reasonDropped, d.Action == Suspend)
		}
		if err != nil {
			return nil, err
		}
		readdressed := differ(roster.Key(m.Student).Email, roster.Key(d.Student).Email)
		if d.Action == Add || (m.LinkHash != "" && readdressed) {
			invite = append(invite, m.Account)
		}
		if readdressed { // the owner of a wrong address must not keep the account through single sign-on
			m.Subject = ""
		}
		m.Class, m.Student, m.Dropped = c.Name, d.Student, d.Action == Suspend
		if err := store.ClassMembers.Put(tx, &m); err != nil {
			return nil, err
		}
	}
	return invite, nil
}

// createAccount creates an account without credentials, and returns its ID.
func (cl Cloud) createAccount(tx *store.Tx, c *model.Class, name string) (id string, err error) {
	if id, err = accounts.Create(tx, name); err != nil {
		return "", err
	}
	if err := cl.EnsureAccount(tx, id); err != nil {
		return "", err
	}
	return id, cl.apply(tx, id, &model.Class{}, c)
}

// takenNames returns the names that already lead to an account at sign-in.
func takenNames(r store.Reader) map[string]bool {
	taken := map[string]bool{}
	for a := range store.Accounts.List(r) {
		taken[a.Name], taken[a.Alias] = true, true
	}
	return taken
}

// newAccountName returns a name that the student can type, such as "cloud-101-student01", and adds it to taken.
func newAccountName(taken map[string]bool, class string, s model.Student) string {
	const maxLength = 45 // an account's name can have 50 characters, including a suffix
	handle, _, _ := strings.Cut(cmp.Or(s.Username, s.Email, s.Name, s.Number), "@")
	words := strings.FieldsFunc(strings.ToLower(handle), func(c rune) bool {
		return c != '.' && c != '_' && !unicode.In(c, unicode.L, unicode.M, unicode.N)
	})
	base := fmt.Sprintf("%.*s", maxLength, class+"-"+cmp.Or(strings.Join(words, "-"), "student"))
	name := base
	for n := 2; taken[name]; n++ {
		name = fmt.Sprintf("%s-%d", base, n)
	}
	taken[name] = true
	return name
}
