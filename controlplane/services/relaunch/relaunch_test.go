package relaunch

import (
	"encoding/json"
	"errors"
	"net/netip"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// notCopied has the fields that do not reach the request, by reason. A new field must be copied or listed here.
var notCopied = map[string]string{
	"identifies one launch": "Instance.ID Instance.ReservationID Instance.LaunchIndex Instance.ClientToken Instance.LaunchTime Instance.Created " +
		"Instance.HostPrivateDNS Instance.Password Interface.ID Interface.MAC Interface.PrivateIP Interface.AttachmentID Interface.Attached " +
		"Interface.Created Interface.Instance Interface.Owned Instance.IdentitySignatures",
	"is state": "Instance.Desired Instance.DesiredAt Instance.Epoch Instance.LastEpoch Instance.ForceStop Instance.RebootCount Instance.Reason " +
		"Instance.Transition Instance.Outcome Instance.Terminated Instance.Memory Instance.Saved Instance.ReplicaLate Instance.ReplicaPlan " +
		"Interface.Arriving Interface.Leaving",
	"follows from the image, the type, the key pair or the subnet": "Instance.Arch Instance.Platform Instance.Firmware Instance.ImageHardware " +
		"Instance.CPUClass Instance.Store Instance.CDDrives Instance.Placement.Accel Instance.PublicKey Instance.Zone Instance.SubnetID " +
		"Instance.VPCID Instance.RootDevice Interface.VPC Interface.Zone Interface.Kind Interface.DeleteOnTermination Instance.ImageRequirements",
	"is added by the caller":                                "Instance.ImageID Instance.RootVolume Instance.Interfaces Instance.Tags Interface.Tags Interface.SourceDestCheck",
	"stays with the original, and the clone's plan says so": "Instance.Devices Instance.Spot",
	"matters only if another field is empty": "Instance.Placement.Chosen Instance.Placement.Preference Interface.LAN Interface.PublicIP " +
		"Interface.AutoPublicIP",
}

// fill sets every part of a value to something other than zero.
func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString("x")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(2)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() {
				fill(value)
			}
		}
	}
}

// checkFields clears each field in turn, and expects the request to change unless the field is listed.
func checkFields(t *testing.T, path string, v reflect.Value, request func() any) {
	var listed []string
	for _, names := range notCopied {
		listed = append(listed, strings.Fields(names)...)
	}
	for field, value := range v.Fields() {
		name := path + "." + field.Name
		if slices.Contains([]string{"Metadata", "Placement", "CPU", "Tracking"}, field.Name) {
			checkFields(t, name, value, request)
			continue
		}

		before, saved := marshal(t, request()), reflect.ValueOf(value.Interface())
		value.SetZero()
		copied := marshal(t, request()) != before
		value.Set(saved)
		if copied == slices.Contains(listed, name) {
			t.Errorf("%s: copied is %t, and so is listed in notCopied", name, copied)
		}
	}
}

func marshal(t *testing.T, v any) string {
	text, err := json.Marshal(v)
	require.NoError(t, err)
	return string(text)
}

func TestEverySettingIsCopiedOrExcluded(t *testing.T) {
	var i model.Instance
	var n model.Interface
	fill(reflect.ValueOf(&i).Elem())
	fill(reflect.ValueOf(&n).Elem())
	i.Placement.Tenancy, i.Placement.Chosen, n.LAN, n.PublicIP = "host", false, "", netip.MustParseAddr("100.127.0.1")
	i.StoreDevices = []string{"/dev/sdb"}

	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(
			store.KeyPairs.Put(tx, &model.KeyPair{ID: "x", Owned: i.Owned, Name: "x"}),
			store.InstanceProfiles.Put(tx, &model.InstanceProfile{ID: "x"}),
			store.DedicatedHosts.Put(tx, &model.DedicatedHost{ID: "x"}),
			store.PlacementGroups.Put(tx, &model.PlacementGroup{ID: "x"}),
			store.CapacityReservations.Put(tx, &model.CapacityReservation{ID: "x", State: model.ReservationActive, Total: 1, Slots: map[string]int{"h": 1}}),
		)
	})
	require.NoError(t, err)

	checkFields(t, "Instance", reflect.ValueOf(&i).Elem(), func() any { return Request(db.Stale(), &i) })
	checkFields(t, "Interface", reflect.ValueOf(&n).Elem(), func() any { return Interface(&n) })
}
