package classes

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"unicode"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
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
)

// Difference is a difference between a roster and a class.
type Difference struct {
	Action      Action
	AccountName string
	Student     model.Student
	// Member is the student's current row. It is nil for Add.
	Member *model.ClassMember
}

// Compare returns what importing a roster would do. A value that the roster lacks is kept.
func Compare(r store.Reader, c *model.Class, entries []roster.Entry, suspendMissing bool) (out []Difference, err error) {
	if err := checkOpen(c); err != nil {
		return nil, err
	}
	members, names := Members(r, c.Name), takenNames(r)
	matched, size := match(entries, members), len(members)
	differs := func(action Action, m *model.ClassMember, s model.Student) {
		out = append(out, Difference{action, store.Accounts.Get(r, m.Account).Name, s, m})
	}
	for i, e := range entries {
		if m := matched[i]; m == nil {
			size++
			out = append(out, Difference{Add, newAccountName(names, c.Name, e.Student), e.Student, nil})
		} else if s := roster.Merge(e.Student, m.Student); m.Dropped {
			differs(Restore, m, s)
		} else if s != m.Student {
			differs(Update, m, s)
		}
	}
	if size > roster.MaxStudents {
		return nil, invalid("the class would have %d students, and the limit is %d", size, roster.MaxStudents)
	}
	for _, m := range members {
		listed := slices.ContainsFunc(matched, func(other *model.ClassMember) bool { return other != nil && other.Account == m.Account })
		switch {
		case listed || m.Dropped && store.Accounts.Get(r, m.Account).Locked():
		case suspendMissing:
			differs(Suspend, m, m.Student)
		default:
			differs(Keep, m, m.Student)
		}
	}
	return out, nil
}

// Import applies what Compare returned in the same transaction. It returns the accounts that need a sign-in link: the
// new accounts, and those whose unused link may have been sent to a wrong address.
func (cl Cloud) Import(tx *store.Tx, c *model.Class, differences []Difference) (invite []string, err error) {
	for _, d := range differences {
		var m model.ClassMember
		switch d.Action {
		case Keep:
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
		if d.Action == Add || m.LinkHash != "" && differ(roster.Key(m.Student).Email, roster.Key(d.Student).Email) {
			invite = append(invite, m.Account)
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
	for id == "" || store.Accounts.Get(tx, id) != nil {
		n, err := rand.Int(rand.Reader, big.NewInt(1e12))
		if err != nil {
			return "", err
		}
		id = fmt.Sprintf("%012d", n)
	}
	if err := store.Accounts.Put(tx, &model.Account{ID: id, Name: name, Created: tx.Now(), Limited: true, QuotaSchema: store.Schema}); err != nil {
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
