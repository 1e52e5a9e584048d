// Package classes manages the accounts of a class together: it creates them from a roster, gives them the class's
// settings and sign-in links, suspends them at the end date, and deletes them. A student's account is an ordinary
// account, so no service needs to know about classes (see DESIGN.md).
package classes

import (
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
)

// Cloud has what this package needs of the server's configuration.
type Cloud struct {
	Regions []string
	// Quotas returns the quotas that a name or a pattern such as "vcpus-*" stands for.
	Quotas func(name string) []*quota.Quota
	// EnsureAccount creates the resources that every account starts with.
	EnsureAccount func(tx *store.Tx, account string) error
}

// validName leaves room for the student's part of an account name.
var validName = lazy.Regexp(`^[\pL\pN][\pL\pM\pN._-]{0,23}$`)

// Create adds a class without students or settings.
func Create(tx *store.Tx, name string) error {
	switch {
	case !tx.Knows(schema.Classes):
		return store.ErrUpgrading
	case !validName.MatchString(name):
		return invalid("invalid class name %q: use up to 24 letters, digits, dots, hyphens and underscores, as in cloud-101", apierr.Clip(name))
	case store.Classes.Get(tx, name) != nil:
		return invalid("class %q already exists", name)
	}
	if err := org.AddClass(tx, name); err != nil {
		return err
	}
	return store.Classes.Put(tx, &model.Class{Name: name, Created: tx.Now(), BudgetUnit: model.BudgetCustom})
}

// Find returns a class, or an error for the user.
func Find(r store.Reader, name string) (*model.Class, error) {
	if c := store.Classes.Get(r, name); c != nil {
		return c, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "NotFound",
		"class %q does not exist; `mica class list` shows the classes", apierr.Clip(name))
}

// Members returns a class's students, without those whose accounts are being deleted.
func Members(r store.Reader, class string) []*model.ClassMember {
	return slices.DeleteFunc(slices.Collect(store.ClassMembersByClass.All(r, class)), func(m *model.ClassMember) bool {
		a := store.Accounts.Get(r, m.Account)
		return a == nil || a.State() == model.AccountDeleting
	})
}

// Stop stops the instances of all students, and returns the IDs of those that were running.
func Stop(tx *store.Tx, c *model.Class) ([]string, error) {
	all := []string{}
	for _, m := range Members(tx, c.Name) {
		stopped, err := accounts.StopAll(tx, m.Account, "The teacher stopped all instances of the class")
		if err != nil {
			return nil, err
		}
		all = append(all, stopped...)
	}
	return all, nil
}

// BeginDelete starts to delete all accounts of a class. Loop removes the class after them.
func BeginDelete(tx *store.Tx, c *model.Class) error {
	for _, m := range Members(tx, c.Name) {
		if err := accounts.BeginDelete(tx, m.Account); err != nil {
			return err
		}
	}
	next := *c
	next.Deleting = true
	return store.Classes.Put(tx, &next)
}

// checkOpen returns an error if students can no longer join a class.
func checkOpen(c *model.Class) error {
	switch {
	case c.Deleting:
		return apierr.New("IncorrectState", "class %q is being deleted", c.Name)
	case c.Ended:
		return apierr.New("IncorrectState", "class %q has ended; set a later end date first", c.Name)
	}
	return nil
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}
