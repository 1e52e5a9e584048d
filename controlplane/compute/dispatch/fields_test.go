package dispatch

import (
	"net/netip"
	"reflect"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
)

// TestEveryFieldOfAnInterfaceIsSent names a field that the protocol has and that is not copied from the
// row, or not back to it when a guest is adopted.
func TestEveryFieldOfAnInterfaceIsSent(t *testing.T) {
	var row model.Interface
	fill(reflect.ValueOf(&row).Elem())
	row.Leaving = model.LeaveAsked
	sent := toInterface(&row)
	adopted := fromInterface(new(model.Stray), sent)
	adopted.Leaving = row.Leaving // an adopted guest keeps what it has
	again := toInterface(&adopted).ProtoReflect()
	fields := again.Descriptor().Fields()
	for i := range fields.Len() {
		switch f := fields.Get(i); {
		case !sent.ProtoReflect().Has(f):
			t.Errorf("toInterface does not set %s", f.Name())
		case !again.Get(f).Equal(sent.ProtoReflect().Get(f)):
			t.Errorf("fromInterface does not read %s", f.Name())
		}
	}
}

// fill sets every part of a value to a non-zero value.
func fill(v reflect.Value) {
	switch {
	case !v.CanSet():
	case v.Type() == reflect.TypeFor[netip.Addr]():
		v.Set(reflect.ValueOf(netip.MustParseAddr("10.0.0.1")))
	case v.Type() == reflect.TypeFor[netip.Prefix]():
		v.Set(reflect.ValueOf(netip.MustParsePrefix("2001:db8::/80")))
	case v.CanInt():
		v.SetInt(1)
	case v.CanUint():
		v.SetUint(1)
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.String:
		v.SetString("x")
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0))
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i))
		}
	}
}
