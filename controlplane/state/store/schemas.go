package store

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Servers of two releases share one log while a cluster is upgraded, so the leader writes a schema that all of them know.
// Each entry names its schema, and the newest one in the log is in force. Until the schema of a table or field is in force:
//
//   - A table that was defined with Since refuses rows.
//   - A field with the tag `since:"2"` refuses any value but zero, so that a user's setting is never lost silently.
//   - A field with the tag `since:"2,optional"` is dropped. That suits records that Mica can work without.

// ErrUpgrading is the one error for anything that needs a newer schema than the one in force.
var ErrUpgrading error = apierr.New("UnsupportedOperation", "This operation is not available until all servers of this cloud "+
	"are upgraded. Nothing was changed. The operator sees the next step with `mica cluster upgrade`.")

// since returns the schema that added a field, and whether the field may be dropped under earlier schemas.
func since(f reflect.StructField) (added int, optional bool) {
	tag, ok := f.Tag.Lookup("since")
	if !ok {
		return 1, false
	}

	number, optional := strings.CutSuffix(tag, ",optional")
	added, err := strconv.Atoi(number)
	if err != nil || added < 2 || added > Schema {
		panic(fmt.Sprintf("store: field %s: since %q, and the newest schema is %d", f.Name, tag, Schema))
	}
	return added, optional
}

// Schema returns the schema in force.
func (v View) Schema() int { return v.schema }

// Knows reports whether the schema in force has a feature.
func (v View) Knows(f schema.Feature) bool { return v.schema >= f.Number() }

// Raise puts a schema in force, which every server must know. The schema is never lowered.
func (tx *Tx) Raise(to int) error {
	switch {
	case tx.readOnly:
		return fmt.Errorf("raise the schema: %w", ErrReadOnly)
	case to > Schema:
		return fmt.Errorf("raise the schema to %d: %w", to, ErrNewerSchema)
	}
	tx.schema = max(tx.schema, to)
	return nil
}

// asOf returns a row without the optional fields that came after the schema in force. It returns ErrUpgrading if the row
// needs a later schema.
func (t *table) asOf(inForce int, row any) (any, error) {
	if inForce >= Schema {
		return row, nil
	}
	if t.since > inForce {
		return nil, fmt.Errorf("put into %s: %w", t.name, ErrUpgrading)
	}

	value := reflect.ValueOf(row).Elem()
	c := codecOf(value.Type(), inForce)
	if c.shape == t.codec.shape {
		return row, nil
	}
	if name := newerField(value, inForce); name != "" {
		return nil, fmt.Errorf("put %s into %s: %w", name, t.name, ErrUpgrading)
	}

	encoded, err := c.encode(nil, value)
	if err != nil {
		return nil, fmt.Errorf("store: row of table %s: %w", t.name, err)
	}
	return t.decodeRow(Schema, string(encoded))
}

// newerField returns the name of a field within v that has a value, came after the schema in force and is not optional.
// It returns "" if there is none.
func newerField(v reflect.Value, inForce int) string {
	if v.IsZero() || codecOf(v.Type(), inForce).shape == codecOf(v.Type(), Schema).shape {
		return ""
	}

	switch v.Kind() {
	case reflect.Pointer:
		return newerField(v.Elem(), inForce)
	case reflect.Slice, reflect.Array, reflect.Map:
		for _, element := range v.Seq2() {
			if name := newerField(element, inForce); name != "" {
				return name
			}
		}
	case reflect.Struct:
		for f, value := range v.Fields() {
			switch added, optional := since(f); {
			case added > inForce && !optional && !isEmpty(value):
				return f.Name
			case added <= inForce && (f.IsExported() || f.Anonymous):
				if name := newerField(value, inForce); name != "" {
					return name
				}
			}
		}
	}
	return ""
}

func isEmpty(v reflect.Value) bool {
	return v.IsZero() || ((v.Kind() == reflect.Slice || v.Kind() == reflect.Map) && v.Len() == 0)
}
