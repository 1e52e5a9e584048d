package kernel

import (
	"net"
	"net/netip"
	"reflect"
	"testing"
)

// TestEveryFieldIsCompared changes each field that Update must compare. A new field of the plan that Update forgets
// would reach the kernel only with the next full Apply.
func TestEveryFieldIsCompared(t *testing.T) {
	t.Run("neighbours", func(t *testing.T) { eachField(t, sameNeighbour) })
	t.Run("entries of tunnels", func(t *testing.T) { eachField(t, sameFDBEntry) })
	t.Run("ports", func(t *testing.T) { eachField(t, samePort) })
}

func eachField[T any](t *testing.T, same func(a, b T) bool) {
	var zero T
	if !same(zero, zero) {
		t.Fatal("equal values differ")
	}
	for i := range reflect.TypeFor[T]().NumField() {
		var changed T
		field := reflect.ValueOf(&changed).Elem().Field(i)
		other(t, field)
		if same(zero, changed) {
			t.Errorf("%s is not compared", reflect.TypeFor[T]().Field(i).Name)
		}
	}
}

// other sets v to a non-zero value.
func other(t *testing.T, v reflect.Value) {
	t.Helper()
	switch v.Interface().(type) {
	case net.HardwareAddr:
		v.Set(reflect.ValueOf(net.HardwareAddr{2, 0, 0, 0, 0, 1}))
		return
	case netip.Addr:
		v.Set(reflect.ValueOf(netip.MustParseAddr("10.0.0.1")))
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString("x")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(1)
	case reflect.Uint64, reflect.Uint32:
		v.SetUint(1)
	case reflect.Struct:
		other(t, v.Field(0))
	default:
		t.Fatalf("no other value for a %s", v.Type())
	}
}
