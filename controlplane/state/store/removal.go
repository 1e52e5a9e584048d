package store

// A Phase is a place in the order in which an account's rows are removed. Package accounts puts its own steps between
// the phases.
type Phase int

// The phases, in their order. A row must be removed before the rows that it refers to.
const (
	// Observers watch all other resources, and would report or repair their end.
	Observers Phase = iota + 1
	// Orchestrators control the resources of other services, including their automation.
	Orchestrators
	// Automation creates, copies or retains instances, volumes and images, which are removed next.
	Automation
	// Data is used by instances and automation, and uses only networks, keys and identities.
	Data
	// Unreferenced rows need no particular place.
	Unreferenced
)

// A Removal says where one table has the rows of an account, or those of a parent row.
type Removal struct {
	Table *Table[any]
	// Index is nil if the table's own keys find the rows. The keys of an account's rows begin with the account's ID. The key
	// of a child is its parent's key.
	Index *Index[any]
	// Label names the rows in an account's inventory, such as "Backup vaults". Rows without a label are not listed.
	Label string
	// Children are deleted before each row.
	Children []Removal
}

// removals is complete when the package is initialized.
var removals = map[Phase][]Removal{}

// RemovedIn returns the tables that have declared a phase, in the order of their removal.
func RemovedIn(phase Phase) []Removal { return removals[phase] }

// removeWithAccount declares tables whose rows are simply deleted with their account, in the given order. Do not rely on
// the order of two calls with the same phase.
func removeWithAccount(phase Phase, tables ...Removal) {
	removals[phase] = append(removals[phase], tables...)
}

// inTable finds rows by the table's own keys.
//
//go:noinline
func inTable[R any](t *Table[R]) Removal { return Removal{Table: &Table[any]{t.table}} }

// inIndex finds rows by the keys of an index.
//
//go:noinline
func inIndex[R any](x *Index[R]) Removal {
	rows := inTable(x.table)
	rows.Index = &Index[any]{rows.Table, x.index}
	return rows
}

func (r Removal) listedAs(label string) Removal {
	r.Label = label
	return r
}

func (r Removal) after(children ...Removal) Removal {
	r.Children = children
	return r
}
