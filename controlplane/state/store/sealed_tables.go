package store

import "reflect"

// SealedTable describes a table whose rows have secrets. With it, a test can check every secret without listing them.
type SealedTable struct {
	*Table[any]
	Row    reflect.Type // a struct; the table's rows are pointers to it
	Fields []string     // the names of the sealed fields
}

// SealedTables returns the tables that have sealed fields, in the order of their names.
func SealedTables() (all []SealedTable) {
	for _, name := range Tables() {
		t := tableNamed(name)
		sealed := SealedTable{Table: &Table[any]{t}, Row: reflect.TypeOf(t.new()).Elem()}

		for _, secret := range t.secrets {
			sealed.Fields = append(sealed.Fields, sealed.Row.FieldByIndex(secret.index).Name)
		}
		if sealed.Fields != nil {
			all = append(all, sealed)
		}
	}
	return all
}
