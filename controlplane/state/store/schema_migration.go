package store

import (
	"crypto/sha256"
	"fmt"
	"net/netip"
	"reflect"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/store/tree"
)

// describe returns the snapshot header of a table as this release defines it.
func (t *table) describe() tableHeader {
	h := tableHeader{Name: t.name, Shape: digest(t.codec.shape)}
	for i := range t.indexes {
		h.Indexes = append(h.Indexes, indexHeader{t.indexes[i].name, t.indexes[i].shape(t)})
	}
	return h
}

func digest(s string) []byte {
	sum := sha256.Sum256([]byte(s))
	return sum[:8]
}

// shape returns a digest of the keys that an index gives to a few synthetic rows. It detects most changes to the
// index's key function.
func (x *index) shape(t *table) []byte {
	text := fmt.Sprint(t.codec.shape, x.unique)
	for seed := range 4 {
		row := t.new()
		probe(reflect.ValueOf(row).Elem(), t.name, seed)
		text += fmt.Sprintf("%q", x.keys(row))
	}
	return digest(text)
}

// probe fills every field within v with a value that is derived from the field's path.
func probe(v reflect.Value, path string, seed int) {
	n := len(path) + seed
	switch v.Interface().(type) {
	case time.Time:
		v.Set(reflect.ValueOf(time.Unix(int64(1<<30+n), 0).UTC()))
		return
	case netip.Addr:
		v.Set(reflect.ValueOf(netip.AddrFrom4([4]byte{10, 0, byte(seed), byte(n)})))
		return
	case netip.Prefix:
		v.Set(reflect.ValueOf(netip.PrefixFrom(netip.AddrFrom4([4]byte{10, byte(n), 0, 0}), 16)))
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(fmt.Sprint(path, seed))
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(int64(n % 100))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		v.SetUint(uint64(n % 100))
	case reflect.Float64:
		v.SetFloat(float64(n))
	case reflect.Bool:
		v.SetBool(seed%2 == 0)
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				probe(v.Field(i), path+"."+v.Type().Field(i).Name, seed)
			}
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		probe(v.Elem(), path, seed)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), seed, seed))
		for i := range seed {
			probe(v.Index(i), fmt.Sprint(path, i), seed)
		}
	case reflect.Array:
		for i := range v.Len() {
			probe(v.Index(i), fmt.Sprint(path, i), seed)
		}
	case reflect.Map:
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		probe(key, path+".key", seed)
		probe(value, path, seed)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(key, value)
	}
}

// recode decodes all rows of a table that another release wrote, and encodes them as this release does.
func (t *table) recode(rows tree.Tree, schema int) (tree.Tree, error) {
	l := tree.NewLoad(true)
	p := tree.NewPack(true, l.Add)
	c := rows.Cursor()
	var buf []byte
	for ok := c.Seek(""); ok; ok = c.Next() {
		row, err := t.decodeRow(schema, string(c.Value(nil)))
		if err != nil {
			return rows, err
		}
		if id := t.key(row); id != c.Key() {
			return rows, fmt.Errorf("store: the row %q of table %s has the key %q", id, t.name, c.Key())
		}
		if buf, err = t.encodeRow(buf[:0], row); err != nil {
			return rows, err
		}
		if err := p.Add(c.Key(), buf); err != nil {
			return rows, err
		}
	}
	if err := p.Close(); err != nil {
		return rows, err
	}
	return l.Tree(), nil
}

// reindex rebuilds the given indexes from the table's rows.
func (t *table) reindex(d *db, indexes []*index) error {
	entries := make([][]string, len(indexes))
	for row := range t.list(View{db: d}) {
		for i, x := range indexes {
			for _, k := range x.keys(row) {
				entries[i] = append(entries[i], entryKey(k, t.key(row)))
			}
		}
	}
	for i, x := range indexes {
		slices.Sort(entries[i])
		l := tree.NewLoad(false)
		p := tree.NewPack(false, l.Add)
		for _, k := range entries[i] {
			if err := p.Add(k, nil); err != nil {
				return err
			}
		}
		if err := p.Close(); err != nil {
			return err
		}
		d.trees[x.slot] = l.Tree()
	}
	return nil
}

// sampleEvery is the number of leaves for each row that is checked when a snapshot is read.
const sampleEvery = 16

// sample checks that a few rows are indexed under the keys that this release expects. If one is not, it rebuilds all of
// the table's indexes.
func (t *table) sample(d *db) error {
	for id, encoded := range d.trees[t.slot].Sample(sampleEvery) {
		row, err := t.decodeRow(Schema, string(encoded))
		if err != nil {
			return err
		}
		for i := range t.indexes {
			for _, k := range t.indexes[i].keys(row) {
				if !d.trees[t.indexes[i].slot].Has(entryKey(k, id)) {
					return t.reindex(d, t.indexes)
				}
			}
		}
	}
	return nil
}
