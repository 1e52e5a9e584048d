package store

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"reflect"
	"strings"
)

// Secrets are sealed in their rows' encoding: in the log, in snapshots, in backups and in memory. Reading a row unseals
// them. A struct tag marks a string or []byte field as a secret:
//
//	Secret string `sealed:"own"`   // bound to its row: it cannot be unsealed in another row
//	Data   []byte `sealed:"alike"` // equal values seal to equal bytes in all rows, so the log can compress them
//
// Only the leader seals a secret, when its row is put. The other servers store the leader's bytes.

// Keys seals and unseals secrets. The Keyring of package seal implements it.
type Keys interface {
	SealSame(secret []byte, place string) ([]byte, error)
	Open(sealed []byte, place string) ([]byte, error)
	Old(sealed []byte) bool
}

// sealsSince is the first schema in which secrets are sealed. Older releases would read sealed bytes as the secret
// itself.
const sealsSince = 2

// sealedMark is the prefix of a sealed secret in a row's encoding.
const sealedMark = "\x00mica sealed\x00"

// closedMark is the prefix, in a decoded row, of a secret that could not be unsealed. It is random, so that no user
// input can begin with it.
var closedMark = func() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never returns an error; it crashes the program instead
	return string(b[:])
}()

// Closed reports whether a row's secret could not be unsealed, because this server's key file lacks the key.
func Closed[T string | []byte](secret T) bool { return strings.HasPrefix(string(secret), closedMark) }

// secretField is a struct field that is sealed.
type secretField struct {
	index []int
	place string // table and field
	own   bool   // the row's key is part of place
}

// secretsOf returns the sealed fields of a row type, including those of embedded structs.
func secretsOf(table string, t reflect.Type) (out []secretField) {
	for _, f := range reflect.VisibleFields(t) {
		how, ok := f.Tag.Lookup("sealed")
		if !ok {
			continue
		}
		if isText := f.Type.Kind() == reflect.String || f.Type == reflect.TypeFor[[]byte](); !isText || (how != "own" && how != "alike") {
			panic(fmt.Sprintf("store: table %s: field %s cannot be sealed %q", table, f.Name, how)) // a bug in Mica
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

// seal returns the row to encode, with its secrets sealed. While there is no key, a secret stays in plain text, and
// Reseal seals it later. A cloud therefore keeps working if its key file is lost or it has just been upgraded.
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

// open unseals, in place, the secrets of a newly decoded row that is not shared yet. It reports whether all of them
// could be unsealed.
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

// SealWith sets the keys that seal and unseal the secrets in rows. Call it before the replica has any rows.
func (r *Replica) SealWith(keys Keys) { r.committed.Load().db.cache.keys.Store(&keys) }

// sameKeys gives d the keys of the database that it replaces, and returns d.
func (d *db) sameKeys(old *db) *db {
	d.cache.keys.Store(old.cache.keys.Load())
	return d
}

// Place is the position at which Reseal continues.
type Place struct{ table, id string }

// atOnce is the number of rows that Reseal examines in one update.
const atOnce = 1000

// Reseal seals the secrets that are in plain text or sealed with an old key, starting at from. It examines a limited
// number of rows, and returns the position at which to continue. That position is zero when no rows are left.
func Reseal(tx *Tx, from Place) (next Place, err error) {
	c, looked := tx.work.db.cache, 0
	keys := c.keys.Load()
	if keys == nil || tx.schema < sealsSince {
		return Place{}, nil
	}
	for _, t := range program.sorted {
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
			looked++
			if looked > atOnce {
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

// isOld reports whether a row, decoded but not unsealed, has a secret that is in plain text or sealed with an old key.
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
