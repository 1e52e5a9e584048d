package store

import "testing"

// Write.ShownTo would otherwise panic in the console.
func TestShownTablesKnowTheirAccounts(t *testing.T) {
	closeSchema()
	for _, name := range Tables() {
		if table := tableNamed(name); table.shown && table.owner == nil {
			t.Errorf("%s is Shown, but its rows count for no account", name)
		}
	}
}
