package recovery

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/requirements"
	"github.com/micacloud/mica/internal/test/require"
)

// notDescribed has the fields that change neither a description nor its list of omissions, by reason.
var notDescribed = map[string]string{
	"identifies one launch": "Instance.ReservationID Instance.LaunchIndex Instance.ClientToken Instance.LaunchTime Instance.Created " +
		"Instance.HostPrivateDNS Instance.Password Instance.IdentitySignatures Instance.ImageID Interface.AttachmentID Interface.Attached " +
		"Interface.Created Interface.Instance Interface.Owned",
	"is state": "Instance.Saved Instance.DesiredAt Instance.LastEpoch Instance.ForceStop Instance.RebootCount Instance.Reason " +
		"Instance.Transition Instance.Outcome Instance.Terminated Instance.ReplicaLate Instance.ReplicaPlan Interface.Arriving Interface.Leaving",
	"follows from the type, the interfaces or the disks": "Instance.Zone Instance.SubnetID Instance.RootDevice Instance.EBSOptimized " +
		"Instance.CPUClass Instance.Placement.Accel Instance.CDDrives Interface.VPC Interface.Zone Interface.Kind Interface.DeleteOnTermination",
	"is a detail of something that is named as omitted": "Instance.AAAARecord Instance.StoreDevices Instance.Placement.Affinity " +
		"Instance.Placement.HostID Instance.Placement.Partition Instance.Placement.Chosen Instance.Placement.Preference Interface.PrimaryIPv6",
	"matters only if another field is empty": "Interface.LAN Interface.AutoPublicIP Interface.IPv6Prefixes",
}

// fill gives each empty part of a value some content.
func fill(v reflect.Value) {
	switch {
	case v.Kind() == reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() {
				fill(value)
			}
		}
	case !v.IsZero():
	case v.Kind() == reflect.String:
		v.SetString("x/y")
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(2)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	}
}

// checkFields clears each field in turn, and expects the description to change unless the field is listed.
func checkFields(t *testing.T, path string, v reflect.Value, describe func() any) {
	listed := strings.Fields(strings.Join(slices.Collect(maps.Values(notDescribed)), " "))
	text := func() string {
		text, err := json.Marshal(describe())
		require.NoError(t, err)
		return string(text)
	}

	for field, value := range v.Fields() {
		name := path + "." + field.Name
		if slices.Contains([]string{"Metadata", "Placement", "CPU"}, field.Name) {
			checkFields(t, name, value, describe)
			continue
		}

		before, saved := text(), reflect.ValueOf(value.Interface())
		value.SetZero()
		described := text() != before
		value.Set(saved)
		if described == slices.Contains(listed, name) {
			t.Errorf("%s: described is %t, and so is listed in notDescribed", name, described)
		}
	}
}

// A new field must come along, be named as omitted, or be listed.
func TestEveryFieldIsDescribedOrExcluded(t *testing.T) {
	c := newShop(t)
	s := senderOf(c, "office")
	i := *store.Instances.Get(s.State, c.Vars["router"])
	n := *store.Interfaces.Get(s.State, i.Interfaces[0])
	fill(reflect.ValueOf(&i).Elem())
	fill(reflect.ValueOf(&n).Elem())
	i.Platform, i.Placement.Tenancy, i.Outcome, i.ImageRequirements = model.PlatformWindows, "host", model.Outcome{}, requirements.Set{CPULevel: 3}.String()
	n.Tags = i.Tags
	n.LAN = "" // such an interface is only named

	checkFields(t, "Instance", reflect.ValueOf(&i).Elem(), func() any {
		out, _ := s.instance(&i) // a missing part changes the result too
		return out
	})
	checkFields(t, "Interface", reflect.ValueOf(&n).Elem(), func() any {
		var out Instance
		s.addInterface(&out, &n)
		return out
	})

	if sent := slices.Sorted(maps.Keys(settingsOf(&i))); !slices.Equal(sent, slices.Sorted(slices.Values(launchSettings))) {
		t.Errorf("a sender writes the settings %q, and a receiver allows %q", sent, launchSettings)
	}
}
