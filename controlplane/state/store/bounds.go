package store

import (
	"reflect"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
)

// A Bound says why a table cannot grow without limit.
type Bound int

// The rows of these tables count for their accounts' sizes, which the quota state-mib limits.
const (
	byQuota       Bound = iota + 1 // the quota is checked when an action or a loop adds to it
	perResource                    // a few rows for each counted resource
	byCountAndAge                  // the oldest rows of an account or resource are deleted beyond a number and an age
	oldestDeleted                  // the oldest rows of an account are deleted at a size
	newestDropped                  // new rows of an account are dropped at a size
)

// The rows of these tables do not count for any account.
const (
	onePerResource Bound = -iota // one row of limited size for each counted resource
	perPeriod                    // one row for each account and day, month or region
	byOperator                   // the operator creates the rows
	perMachine                   // the number of servers, hosts and zones
)

func (b Bound) counted() bool { return b > 0 }

// owners find the account of the counted rows that have no field Account. They look only at the row, because its parent
// may have been deleted first.
var owners = map[string]func(row any) string{
	"client_tokens":         func(row any) string { return upTo(row.(*model.ClientToken).ID, "/") },
	"connect_keys":          func(row any) string { return accountIn(row.(*model.ConnectKey).By) },
	"parameter_versions":    func(row any) string { return upTo(row.(*model.ParameterVersion).ID, Key("", "")) },
	"peerings":              func(row any) string { return row.(*model.Peering).Requester.Account },
	"secret_versions":       func(row any) string { return accountIn(row.(*model.SecretVersion).Secret) },
	"ssm_document_versions": func(row any) string { return upTo(row.(*model.SSMDocumentVersion).ID, Key("", "")) },
}

func upTo(text, separator string) string {
	before, _, _ := strings.Cut(text, separator)
	return before
}

func accountIn(text string) string {
	a, _ := arn.Parse(text)
	return a.Account
}

// findOwner returns the function that finds a row's account, or nil if the table is not counted.
func (t *table) findOwner() func(row any) string {
	if !t.bound.counted() {
		return nil
	}
	if owner := owners[t.name]; owner != nil {
		return owner
	}
	f, ok := reflect.TypeOf(t.new()).Elem().FieldByName("Account")
	if !ok {
		return nil
	}
	return func(row any) string { return reflect.ValueOf(row).Elem().FieldByIndex(f.Index).String() }
}
