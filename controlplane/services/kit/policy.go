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

// Reading has the patterns of the actions, such as "Get*", that each of three AWS managed policies allows in one service.
// They have no prefix. They are not derived from the actions, because some reading actions return secrets.
type Reading struct {
	ReadOnly []string // ReadOnlyAccess: configuration and data
	Audit    []string // SecurityAudit: configuration, but no data
	ViewOnly []string // ViewOnlyAccess: lists of resources
}

// IsZero reports whether the service has no part in the policies.
func (r Reading) IsZero() bool { return len(r.ReadOnly)+len(r.Audit)+len(r.ViewOnly) == 0 }

// AllowAll returns a statement that allows actions on all resources.
func AllowAll(actions ...string) string {
	return `{"Effect":"Allow","Action":["` + strings.Join(actions, `","`) + `"],"Resource":"*"}`
}
