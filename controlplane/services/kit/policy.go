package kit

import "strings"

// Policy is an AWS managed policy, which every account can attach. Its name and purpose are AWS's. Its statements are
// written for the actions that Mica has.
type Policy struct {
	Name        string
	Path        string // empty is "/"
	Description string
	Statements  []string // JSON
}

// AllowAll returns a statement that allows actions on all resources.
func AllowAll(actions ...string) string {
	return `{"Effect":"Allow","Action":["` + strings.Join(actions, `","`) + `"],"Resource":"*"}`
}
