package plan_test

import (
	"go/token"
	"net"
	"net/netip"
	"reflect"
	"testing"

	"github.com/micacloud/mica/netplane/plan"
)

// TestEveryFieldOfAnInterfaceIsPlanned names a field of the input that changes nothing in the kernel.
func TestEveryFieldOfAnInterfaceIsPlanned(t *testing.T) {
	build := func(change func(reflect.Value)) string {
		h := dualShop()
		for n := range h.VPCs[0].Interfaces {
			i := &h.VPCs[0].Interfaces[n]
			i.Rate, i.Instance = plan.Rate{BaselineMbps: 10, BurstMbps: 20}, "i-0123456789abcdef0"
		}
		change(reflect.ValueOf(&h.VPCs[0].Interfaces[0]).Elem())
		d, err := plan.Build(h)
		if err != nil {
			return err.Error()
		}
		return d.String()
	}
	for n := range reflect.TypeFor[plan.Interface]().NumField() {
		name := reflect.TypeFor[plan.Interface]().Field(n).Name
		if !token.IsExported(name) { // the plan sets it
			continue
		}
		needsConnect := name == "Balancer" || name == "VPCEndpoint" || name == "DenyInternet6" || name == "ClientVPN" || name == "MountTarget" // these only qualify Connect
		prepare := func(i reflect.Value) {
			i.FieldByName("Connect").SetBool(needsConnect)
			i.FieldByName("Balancer").SetBool(name == "DenyInternet6")
		}
		if build(prepare) == build(func(i reflect.Value) { prepare(i); change(t, i.Field(n)) }) {
			t.Errorf("Interface.%s makes no difference to the plan", name)
		}
	}
}

// change gives a field another value than it has.
func change(t *testing.T, v reflect.Value) {
	t.Helper()
	switch p := v.Addr().Interface().(type) {
	case *bool:
		*p = !*p
	case *int:
		*p++
	case *string:
		*p += "1"
	case *netip.Addr:
		*p = addr("172.31.0.99")
	case *net.HardwareAddr:
		*p = net.HardwareAddr{2, 9, 9, 9, 9, 9}
	case *[]netip.Addr:
		*p = nil
	case *[]netip.Prefix:
		*p = nil
	case *[]string:
		*p = nil
	case *[]plan.PrivateAddress:
		*p = append(*p, plan.PrivateAddress{IP: addr("172.31.0.99")})
	case *[]plan.MirrorSession:
		*p = append(*p, plan.MirrorSession{ID: "tms-0123456789abcdef0"})
	case **plan.ClientVPN:
		*p = withClientVPN().VPCs[0].Interfaces[0].ClientVPN
	case *plan.Rate:
		*p = plan.Rate{}
	default:
		t.Fatalf("no other value for a %s", v.Type())
	}
}
