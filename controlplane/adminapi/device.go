package adminapi

import (
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (a *API) registerDevices(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/devices", answer(a.devices))
	handle("POST /v1/hosts/{id}/add-device", withBody(a.addDevice))
	handle("POST /v1/hosts/{id}/remove-device", a.onDevice("RemoveDevice", func(tx *store.Tx, d *model.Device, _ DeviceChange) error {
		return lifecycle.RemoveDevice(tx, d)
	}))
	handle("POST /v1/hosts/{id}/disable-device", a.onDevice("DisableDevice", func(tx *store.Tx, d *model.Device, _ DeviceChange) error {
		return lifecycle.EnableDevice(tx, d, false, false)
	}))
	handle("POST /v1/hosts/{id}/enable-device", a.onDevice("EnableDevice", func(tx *store.Tx, d *model.Device, in DeviceChange) error {
		return lifecycle.EnableDevice(tx, d, true, in.Wiped)
	}))
}

// The states of a DeviceView. A device in the first two is not in the inventory.
const (
	DeviceCandidate    = "candidate"
	DeviceRefused      = "refused"
	DeviceFree         = "free"
	DeviceInUse        = "in-use"
	DeviceReleasing    = "releasing"  // its boot has ended, but the host has not confirmed that
	DeviceKept         = "kept"       // for a stopped instance
	DeviceNeedsWipe    = "needs-wipe" // only its last account can take it
	DeviceDisabled     = "disabled"
	DeviceOutOfService = "out-of-service"
)

// DeviceView is a device that a host reports, or a device of the inventory.
type DeviceView struct {
	Host        string   `json:"host"`
	HostName    string   `json:"host_name"`
	Kind        string   `json:"kind"`
	ID          string   `json:"id"` // unique on its host
	Description string   `json:"description"`
	State       string   `json:"state"`
	Reason      string   `json:"reason,omitempty"` // why it is refused, or why its host cannot provide it
	Class       string   `json:"class,omitempty"`
	Account     string   `json:"account,omitempty"`  // that it is granted to
	Instance    string   `json:"instance,omitempty"` // that has or keeps it
	UsedBy      string   `json:"used_by,omitempty"`  // the last account that had it
	NoWipe      bool     `json:"no_wipe,omitempty"`
	Disabled    bool     `json:"disabled,omitempty"`
	Aliases     []string `json:"aliases,omitempty"`
	Members     []string `json:"members,omitempty"` // of its IOMMU group
	GPU         bool     `json:"gpu,omitempty"`
	Network     bool     `json:"network,omitempty"`
	SizeMiB     int      `json:"size_mib,omitempty"`
}

// devices lists the devices of the host in the query, or of all hosts. With inventory=true it leaves out the devices that
// were not added.
func (a *API) devices(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	hosts := store.Hosts.List(v)
	if name := r.FormValue("host"); name != "" {
		h, err := lifecycle.FindHost(v, name)
		if err != nil {
			return nil, err
		}
		hosts = slices.Values([]*model.Host{h})
	}
	out, candidates := []DeviceView{}, r.FormValue("inventory") != "true"
	for h := range hosts {
		found := lifecycle.ReportedDevices(v, h.ID)
		for d := range lifecycle.DevicesOf(v, h.ID) {
			out = append(out, deviceView(v, h, d, found))
		}
		for n := range found {
			if candidates && store.Devices.Get(v, model.DeviceID(h.ID, found[n].Name)) == nil {
				out = append(out, candidateView(h, &found[n]))
			}
		}
	}
	return out, nil
}

func candidateView(h *model.Host, f *model.FoundDevice) DeviceView {
	out := DeviceView{
		Host: h.ID, HostName: h.Name, Kind: f.Kind, ID: f.Name, Description: f.Description, State: DeviceCandidate, Reason: f.Refusal,
		Aliases: f.Aliases, Members: f.Members, GPU: f.GPU, Network: f.Network, SizeMiB: f.SizeMiB,
	}
	if f.Refusal != "" {
		out.State = DeviceRefused
	}
	return out
}

func deviceView(r store.Reader, h *model.Host, d *model.Device, found []model.FoundDevice) DeviceView {
	f := model.FoundDevice{DeviceRef: d.DeviceRef, Description: d.Description}
	if n := slices.IndexFunc(found, func(f model.FoundDevice) bool { return f.DeviceRef == d.DeviceRef }); n >= 0 {
		f = found[n]
	}
	out := candidateView(h, &f)
	out.Class, out.Account, out.UsedBy, out.NoWipe, out.Disabled, out.Reason = d.Class, d.Grant, d.UsedBy, d.NoWipe, d.Disabled, d.Fault
	out.Instance = lifecycle.DeviceOwner(r, d)
	boot := store.Boots.Get(r, model.BootID(d.Holder.Instance, d.Holder.Epoch))
	switch stray := lifecycle.StrayWith(r, d); {
	case stray != nil:
		out.State, out.Instance = DeviceInUse, stray.Instance
	case boot != nil && boot.Phase < model.PhaseEnded:
		out.State = DeviceInUse
	case d.Holder.Instance != "":
		out.State = DeviceReleasing
	case d.Fault != "":
		out.State = DeviceOutOfService
	case d.Disabled:
		out.State = DeviceDisabled
	case out.Instance != "":
		out.State = DeviceKept
	case d.Grant == "" && d.Pool().Account != "":
		out.State = DeviceNeedsWipe
	default:
		out.State = DeviceFree
	}
	return out
}

// NewDevice adds a device to the inventory.
type NewDevice struct {
	Kind    string `json:"kind,omitempty"` // pci, mdev, usb or disk; empty is any
	Device  string `json:"device"`         // its ID or an alias
	Class   string `json:"class"`
	Account string `json:"account,omitempty"` // the ID or name of the account to grant it to
	NoWipe  bool   `json:"no_wipe,omitempty"`
}

func (a *API) addDevice(r *http.Request, in NewDevice) (any, error) {
	var out DeviceView
	err := a.DB.Update(r.Context(), store.Meta{Action: "AddDevice", Actor: "operator"}, func(tx *store.Tx) error {
		h, err := lifecycle.FindHost(tx, r.PathValue("id"))
		if err != nil {
			return err
		}
		offer := lifecycle.DeviceOffer{Kind: in.Kind, Name: in.Device, Class: in.Class, NoWipe: in.NoWipe}
		if in.Account != "" {
			if offer.Grant, _, err = a.quotaPlace(tx, in.Account, ""); err != nil {
				return err
			}
		}
		d, err := lifecycle.AddDevice(tx, h, offer)
		if err == nil {
			out = deviceView(tx, h, d, lifecycle.ReportedDevices(tx, h.ID))
		}
		return err
	})
	return out, err
}

// DeviceChange names a device of the inventory. It is in the body, because the ID of a disk is a path.
type DeviceChange struct {
	Device string `json:"device"`          // its ID, an alias, or its class if the host has only one device of that class
	Wiped  bool   `json:"wiped,omitempty"` // for enable
}

// onDevice returns a handler for a change to one device.
func (a *API) onDevice(action string, change func(*store.Tx, *model.Device, DeviceChange) error) http.HandlerFunc {
	return withBody(func(r *http.Request, in DeviceChange) (any, error) {
		return a.onHost(action, func(tx *store.Tx, host string) ([]string, error) {
			d, err := lifecycle.FindDevice(tx, store.Hosts.Get(tx, host), in.Device)
			if err != nil {
				return nil, err
			}
			return nil, change(tx, d, in)
		})(r)
	})
}
