package store

import (
	"errors"
	"fmt"
	"reflect"
	"strconv"
)

// Servers of two versions share one log while a cluster is upgraded, so what is written is
// of a schema that all of them know. Each entry says its own; the newest that the log has is
// in force. A field that came later has a tag, `since:"2"`, and reads as zero until its schema
// is in force; a table that came later takes no rows until then.

// ErrUpgrading says that a table cannot be written yet: some servers do not know it.
var ErrUpgrading = errors.New("all servers must be upgraded first; run `mica cluster upgrade` to see the next step")

// since returns the schema that a field came with.
func since(f reflect.StructField) int {
	tag, ok := f.Tag.Lookup("since")
	if !ok {
		return 1
	}
	n, err := strconv.Atoi(tag)
	if err != nil || n < 2 || n > Schema {
		panic(fmt.Sprintf("store: field %s: since %q, and the newest schema is %d", f.Name, tag, Schema)) // a mistake in the program
	}
	return n
}

// Schema returns the schema in force.
func (v View) Schema() int { return v.schema }

// Knows reports whether a schema is in force: fields and tables that came with it are kept.
func (v View) Knows(schema int) bool { return v.schema >= schema }

// Raise puts a schema in force, which every server must know. It stays so for good.
func (tx *Tx) Raise(schema int) error {
	switch {
	case tx.readOnly:
		return fmt.Errorf("raise the schema: %w", ErrReadOnly)
	case schema > Schema:
		return fmt.Errorf("raise the schema to %d: %w", schema, ErrNewerSchema)
	}
	tx.schema = max(tx.schema, schema)
	return nil
}

// asOf returns a row without what came after a schema.
func (t *table) asOf(schema int, row any) (any, error) {
	if schema >= Schema {
		return row, nil
	}
	if t.since > schema {
		return nil, fmt.Errorf("put into %s: %w", t.name, ErrUpgrading)
	}
	c := codecOf(reflect.TypeOf(row).Elem(), schema)
	if c.shape == t.codec.shape {
		return row, nil
	}
	encoded, err := c.encode(nil, reflect.ValueOf(row).Elem())
	if err != nil {
		return nil, fmt.Errorf("store: row of table %s: %w", t.name, err)
	}
	return t.decodeRow(Schema, string(encoded))
}
