package store

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/schema"
)

// Schema is the newest version of the row encoding that this program knows. It reads rows of older schemas, and writes the
// schema in force; see schemas.go.
const Schema = schema.Newest

// table is a Table without its type.
type table struct {
	name     string
	key      func(row any) string
	new      func() any
	clone    func(row any) any // a shallow copy
	since    int               // the schema that added the table
	bound    Bound
	shown    bool // the web console lists its rows
	indexes  []*index
	slot     int    // the position in db.trees of its tree of rows by key
	codec    *codec // the codec of its rows
	secrets  []secretField
	header   tableHeader
	uncached bool
	owner    func(row any) string // nil if the rows do not count for an account
}

type index struct {
	name   string
	unique bool
	keys   func(row any) []string
	slot   int // the position in db.trees of its tree of entryKeys
}

// program has every table of the program. It is complete before the first replica is created, and does not change
// afterwards.
var program struct {
	sync.Mutex
	tables map[string]*table
	sorted []*table // sorted by name; set when the first replica is created
	trees  int      // the number of trees; set at the same time
}

// Define adds a table to the program's schema. Call it while packages are initialized. The name and the rows' field names
// are stored in the log, so they cannot change. A table that came after the first schema says so with Since.
//
//go:noinline
func Define[T any](name string, limit Bound, key func(*T) string) *Table[*T] {
	t := &table{
		name: name, since: 1, bound: limit,
		new:   func() any { return new(T) },
		clone: func(row any) any { return new(*row.(*T)) },
		key:   func(row any) string { return key(row.(*T)) },
	}
	t.register()
	return &Table[*T]{t}
}

// register adds the table to the schema. It panics if the name is taken, or if a replica exists already.
func (t *table) register() {
	program.Lock()
	defer program.Unlock()

	if program.trees != 0 || program.tables[t.name] != nil {
		panic(fmt.Sprintf("store: table %s: defined twice or too late", t.name))
	}
	if program.tables == nil {
		program.tables = map[string]*table{}
	}
	program.tables[t.name] = t
}

// distinct removes duplicate keys, so that an index lists a row only once under each key.
func distinct(keys []string) []string {
	for i := 1; i < len(keys); i++ {
		if slices.Contains(keys[:i], keys[i]) {
			kept := slices.Clone(keys[:i])
			for _, k := range keys[i:] {
				if !slices.Contains(kept, k) {
					kept = append(kept, k)
				}
			}
			return kept
		}
	}
	return keys
}

// Tables returns the names of all tables in order.
func Tables() []string {
	program.Lock()
	defer program.Unlock()
	return slices.Sorted(maps.Keys(program.tables))
}

// tableNamed returns a table of the program, or nil.
func tableNamed(name string) *table { return program.tables[name] }

// closeSchema assigns slots to the trees of all tables on its first call. It returns the number of trees.
func closeSchema() (trees int) {
	program.Lock()
	defer program.Unlock()
	if program.trees == 0 {
		for _, name := range slices.Sorted(maps.Keys(program.tables)) {
			t := program.tables[name]
			t.slot = program.trees
			t.codec = codecOf(reflect.TypeOf(t.new()).Elem(), Schema)
			t.secrets = secretsOf(name, reflect.TypeOf(t.new()).Elem())
			t.owner = t.findOwner()
			program.trees++
			for i := range t.indexes {
				t.indexes[i].slot = program.trees
				program.trees++
			}
			t.header = t.describe()
			program.sorted = append(program.sorted, t)
		}
	}
	return program.trees
}

// Key joins parts, such as an account and a name, into one key. Only the last part may be arbitrary text.
func Key(parts ...string) string { return strings.Join(parts, "\x1f") }

// terminator ends each key in an index. It cannot occur in an escaped key.
const terminator = "\x00\x01"

// entryKey returns a key in an index's tree: the escaped index key, the terminator, and the row's primary key. With an
// empty id, it returns the prefix of all entries for the index key.
func entryKey(key, id string) string {
	n := strings.Count(key, "\x00")
	out := make([]byte, 0, len(key)+n+2+len(id))
	return string(append(append(appendEscaped(out, key), terminator...), id...))
}

// escaped escapes a key so that no terminated key is a prefix of another. Escaping preserves the sort order, whatever
// bytes the keys contain.
func escaped(key string) string {
	if !strings.Contains(key, "\x00") {
		return key
	}
	return string(appendEscaped(nil, key))
}

func appendEscaped(out []byte, s string) []byte {
	for i := range len(s) {
		out = append(out, s[i])
		if s[i] == 0 {
			out = append(out, 0xff)
		}
	}
	return out
}

// Due returns a time as an index key. Earlier times sort first.
func Due(at time.Time) string { return at.UTC().Format("2006-01-02T15:04:05.000000000") }
