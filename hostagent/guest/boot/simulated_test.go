package boot

import (
	"reflect"
	"testing"
	"time"
)

// fill populates every part of a value, and records the addresses of its mutable parts in places.
func fill(v reflect.Value, places map[uintptr]string, name string) {
	switch {
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(1e9, 0)))
		return
	case v.Kind() == reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		places[v.Pointer()] = name
		fill(v.Elem(), places, name)
	case v.Kind() == reflect.Slice:
		if v.Len() == 0 {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		}
		places[v.Pointer()] = name
		fill(v.Index(0), places, name)
	case v.Kind() == reflect.Map:
		panic(name + ": clone does not know maps")
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i), places, name+"."+v.Type().Field(i).Name)
		}
	case v.Kind() == reflect.String:
		v.SetString("x")
	}
}

// TestCloneSharesNothing checks that clone deep-copies every field of a record, including fields added later.
func TestCloneSharesNothing(t *testing.T) {
	r, had := new(Record), map[uintptr]string{}
	fill(reflect.ValueOf(r), had, "Record")
	c, has := r.clone(), map[uintptr]string{}
	if !reflect.DeepEqual(r, c) {
		t.Fatalf("%+v is not %+v", c, r)
	}
	fill(reflect.ValueOf(c), has, "Record")
	for place, name := range has {
		if had[place] != "" {
			t.Errorf("%s is shared", name)
		}
	}
	if len(had) < 5 {
		t.Errorf("only %v can be changed", had)
	}
}
