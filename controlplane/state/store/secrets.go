package store

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"reflect"
	"strings"
)

// Secrets are sealed in the encoding of their rows: in the log, in snapshots, in backups and in memory. Whoever reads a
// row finds them open. A field of text or bytes says so by a tag:
//
//	Secret string `sealed:"own"`   // for its row alone: it does not open in another one
//	Data   []byte `sealed:"alike"` // the same in many rows, which then have the same bytes, and take no more room in the log
//
// Only the leader seals, when a row is put; everybody else takes the leader's bytes.

// Keys seal and open secrets. See package seal, whose Keyring it is.
type Keys interface {
	SealSame(secret []byte, place string) ([]byte, error)
	Open(sealed []byte, place string) ([]byte, error)
	Old(sealed []byte) bool
}

// sealsSince is the schema from which on secrets are sealed: programs that do not know it read them as they are.
const sealsSince = 2

// sealedMark begins what is sealed, in the encoding.
const sealedMark = "\x00mica sealed\x00"

// closedMark begins, in a row that was read, what could not be opened. It is made by chance, so that nothing that somebody
// sends begins with it.
var closedMark = func() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // it never fails: it ends the program instead
	return string(b[:])
}()

// Closed reports whether a secret of a row could not be opened, as this server's key file lacks the key.
func Closed[T string | []byte](secret T) bool { return strings.HasPrefix(string(secret), closedMark) }

// secretField is one that is sealed.
type secretField struct {
	index []int
	place string // table and field
	own   bool   // the row's key is a part of the place
}

// secretsOf finds the fields of a row type that are sealed, also in embedded structs.
func secretsOf(table string, t reflect.Type) (out []secretField) {
	for _, f := range reflect.VisibleFields(t) {
		how, ok := f.Tag.Lookup("sealed")
		if !ok {
			continue
		}
		if isText := f.Type.Kind() == reflect.String || f.Type == reflect.TypeFor[[]byte](); !isText || how != "own" && how != "alike" {
			panic(fmt.Sprintf("store: table %s: field %s cannot be sealed %q", table, f.Name, how)) // a mistake in the program
		}
		out = append(out, secretField{f.Index, table + "/" + f.Name, how == "own"})
	}
	return out
}

func (f *secretField) placeIn(id string) string {
	if f.own {
		return f.place + "/" + id
	}
	return f.place
}

func (f *secretField) get(row reflect.Value) []byte {
	v := row.FieldByIndex(f.index)
	if v.Kind() == reflect.String {
		return []byte(v.String())
	}
	return v.Bytes()
}

func (f *secretField) set(row reflect.Value, b []byte) {
	v := row.FieldByIndex(f.index)
	if v.Kind() == reflect.String {
		v.SetString(string(b))
		return
	}
	v.SetBytes(b)
}

// seal returns a row as it is encoded. As long as there is no key a secret stays readable, and Reseal seals it when there is one: a cloud
// whose key file is lost, or that was upgraded at this moment, goes on.
func (c *cache) seal(t *table, schema int, row any) any {
	keys := c.keys.Load()
	if len(t.secrets) == 0 || keys == nil || schema < sealsSince {
		return row
	}
	from, id := reflect.ValueOf(row).Elem(), t.key(row)
	var out reflect.Value
	for i := range t.secrets {
		f := &t.secrets[i]
		secret := f.get(from)
		if len(secret) == 0 {
			continue
		}
		sealed, closed := bytes.CutPrefix(secret, []byte(closedMark))
		if !closed {
			var err error
			if sealed, err = (*keys).SealSame(secret, f.placeIn(id)); err != nil {
				continue
			}
		}
		if !out.IsValid() {
			out = reflect.New(from.Type())
			out.Elem().Set(from)
		}
		f.set(out.Elem(), append([]byte(sealedMark), sealed...))
	}
	if !out.IsValid() {
		return row
	}
	return out.Interface()
}

// open opens the secrets of a row that was decoded and that nobody else has yet. It reports whether all could be.
func (c *cache) open(t *table, row any) (all bool) {
	if len(t.secrets) == 0 || row == nil {
		return true
	}
	all = true
	keys, v := c.keys.Load(), reflect.ValueOf(row).Elem()
	for i := range t.secrets {
		f := &t.secrets[i]
		sealed, ok := bytes.CutPrefix(f.get(v), []byte(sealedMark))
		if !ok {
			continue
		}
		if keys != nil {
			if secret, err := (*keys).Open(sealed, f.placeIn(t.key(row))); err == nil {
				f.set(v, secret)
				continue
			}
		}
		all = false
		f.set(v, append([]byte(closedMark), sealed...))
	}
	return all
}

// SealWith has the secrets of rows sealed from now on, and opened. It is called before the replica has any rows.
func (r *Replica) SealWith(keys Keys) { r.committed.Load().db.cache.keys.Store(&keys) }

// sameKeys gives a database that takes the place of another one's its keys.
func (d *db) sameKeys(old *db) *db {
	d.cache.keys.Store(old.cache.keys.Load())
	return d
}

// Place is how far Reseal came.
type Place struct{ table, id string }

// atOnce is how many rows Reseal looks at in one update.
const atOnce = 1000

// Reseal seals again what is readable in the state or sealed by an old key, from a place on. The next place is the zero
// one when nothing is left.
func Reseal(tx *Tx, from Place) (next Place, err error) {
	c, looked := tx.work.db.cache, 0
	keys := c.keys.Load()
	if keys == nil || tx.schema < sealsSince {
		return Place{}, nil
	}
	for _, t := range schema.sorted {
		if len(t.secrets) == 0 || t.name < from.table {
			continue
		}
		start := ""
		if t.name == from.table {
			start = from.id
		}
		rows := tx.tree(t.slot).Cursor()
		var old []string
		for ok := rows.Seek(start); ok; ok = rows.Next() {
			if looked++; looked > atOnce {
				next = Place{t.name, rows.Key()}
				break
			}
			row, err := t.decodeRow(Schema, string(rows.Value(nil)))
			if err != nil {
				return Place{}, err
			}
			if t.isOld(*keys, row) {
				old = append(old, rows.Key())
			}
		}
		for _, id := range old {
			k := rowKey{t, id}
			row := tx.work.get(k)
			if err := tx.set(k, row, row); err != nil {
				return Place{}, err
			}
		}
		if next != (Place{}) {
			return next, nil
		}
	}
	return Place{}, nil
}

// isOld reports whether a row, as it is encoded, has a secret that is readable or sealed by an old key.
func (t *table) isOld(keys Keys, row any) bool {
	v := reflect.ValueOf(row).Elem()
	for i := range t.secrets {
		secret := t.secrets[i].get(v)
		if sealed, ok := bytes.CutPrefix(secret, []byte(sealedMark)); len(secret) > 0 && (!ok || keys.Old(sealed)) {
			return true
		}
	}
	return false
}
