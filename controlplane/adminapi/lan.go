package adminapi

import (
	"cmp"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
)

// PathLANs lists and creates LANs. Below a LAN's name, /change takes a LANChange, and /remove deletes the LAN.
const PathLANs = "/v1/lans"

// NewLAN is a request to create a LAN.
type NewLAN struct {
	Name   string `json:"name"`
	Region string `json:"region,omitempty"` // empty is the first region
	LANChange
}

// LANChange has the settings to change. Fields that are left out keep their values.
type LANChange struct {
	Device *string `json:"device,omitempty"`
	VLAN   *int    `json:"vlan,omitempty"`
	// HostDevices are by host name or ID. A value is a device name, NoDevice or DefaultDevice.
	HostDevices map[string]string `json:"host_devices,omitempty"`
	Grant       []string          `json:"grant,omitempty"` // names or IDs of accounts
	Revoke      []string          `json:"revoke,omitempty"`
}

// The values of LANChange.HostDevices that are not device names.
const (
	NoDevice      = "none"    // the host does not have the LAN
	DefaultDevice = "default" // the host uses the LAN's Device
)

// LANView is a LAN with its state on the hosts.
type LANView struct {
	Name   string `json:"name"`
	ID     string `json:"id"`
	ARN    string `json:"outpost_arn"`
	Region string `json:"region"`
	Device string `json:"device"`
	// HostDevices has the exceptions to Device by host name, each a device name or NoDevice.
	HostDevices map[string]string `json:"host_devices"`
	VLAN        int               `json:"vlan"`
	Accounts    []LANAccount      `json:"accounts"`
	// Instances have an interface on the LAN, whether they are running or stopped.
	Instances []string `json:"instances"`
	// Hosts are those that have a device for the LAN.
	Hosts []LANHost `json:"hosts"`
}

// LANAccount is an account that may use a LAN.
type LANAccount struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// LANHost is the state of a LAN on one host. A host that is neither usable nor has a problem has not reported yet.
type LANHost struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Device  string `json:"device"`
	Usable  bool   `json:"usable"`
	Problem string `json:"problem,omitempty"`
	Warning string `json:"warning,omitempty"`
}

func (a *API) registerLANs(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathLANs, answer(a.lans))
	handle("POST "+PathLANs, withBody(a.addLAN))
	handle("POST "+PathLANs+"/{name}/change", withBody(a.changeLAN))
	handle("POST "+PathLANs+"/{name}/remove", answer(a.removeLAN))
}

func (a *API) lans(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []LANView{}
	for l := range store.LANs.List(v) {
		out = append(out, lanView(v, l))
	}
	slices.SortFunc(out, func(x, y LANView) int { return cmp.Compare(x.Name, y.Name) })
	return out, nil
}

func lanView(r store.Reader, l *model.LAN) LANView {
	out := LANView{
		Name: l.Name, ID: l.ID, ARN: l.ARN(), Region: l.Region, Device: l.Device, VLAN: l.VLAN,
		HostDevices: map[string]string{}, Accounts: []LANAccount{}, Instances: instancesOnLAN(r, l.ID), Hosts: []LANHost{},
	}
	for _, id := range l.Accounts {
		account := LANAccount{ID: id, Name: id}
		if row := store.Accounts.Get(r, id); row != nil {
			account.Name = cmp.Or(row.Name, id)
		}
		out.Accounts = append(out.Accounts, account)
	}
	for h := range store.HostsByZone.Prefix(r, store.Key(l.Region, "")) {
		if device, listed := l.HostDevices[h.ID]; listed {
			out.HostDevices[h.Name] = cmp.Or(device, NoDevice)
		}
		if l.DeviceOn(h) == "" {
			continue
		}
		on := LANHost{
			ID: h.ID, Name: h.Name, Device: l.DeviceOn(h), Usable: h.Up && lifecycle.HasLAN(h, l),
			Problem: h.LANs.Problems[l.ID], Warning: h.LANs.Warnings[l.ID],
		}
		switch {
		case !slices.Contains(h.Features, model.FeatureLAN):
			on.Problem = "the host runs an older release; upgrade it"
		case !h.Up:
			on.Problem = "the host is down"
		}
		out.Hosts = append(out.Hosts, on)
	}
	slices.SortFunc(out.Hosts, func(x, y LANHost) int { return cmp.Compare(x.Name, y.Name) })
	return out
}

// instancesOnLAN returns the sorted IDs of the instances that have an interface on a LAN.
func instancesOnLAN(r store.Reader, lan string) []string {
	out := []string{}
	for s := range store.Subnets.List(r) {
		if s.LAN.ID != lan {
			continue
		}
		for n := range store.InterfacesBySubnet.All(r, s.ID) {
			if n.LAN == lan {
				out = append(out, n.Instance)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

var (
	lanName    = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$`)
	deviceName = regexp.MustCompile(`^[A-Za-z0-9_][A-Za-z0-9_.@+-]{0,14}$`)
)

func (a *API) addLAN(r *http.Request, in NewLAN) (out any, err error) {
	region := cmp.Or(in.Region, a.Quotas.Regions[0])
	switch {
	case !lanName.MatchString(in.Name):
		return nil, invalidLAN("invalid LAN name %q: use up to 63 letters, digits, dots, dashes and underscores", apierr.Clip(in.Name))
	case !slices.Contains(a.Quotas.Regions, region):
		return nil, invalidLAN("the region %q does not exist; the regions are %s", apierr.Clip(region), strings.Join(a.Quotas.Regions, ", "))
	}
	if len(in.Grant) == 0 {
		in.Grant = []string{a.Access.Account}
	}
	err = a.DB.Update(r.Context(), store.Meta{Action: "CreateLAN", Actor: "operator"}, func(tx *store.Tx) error {
		if !tx.Knows(schema.LANs) {
			return store.ErrUpgrading
		}
		if store.LANsByName.Has(tx, in.Name) {
			return invalidLAN("the LAN %s exists already; change it with `mica lan set`", in.Name)
		}
		l := &model.LAN{ID: ids.New(ids.LAN), Owned: model.Owned{Account: a.Access.Account, Region: region}, Name: in.Name, Created: tx.Now()}
		if err := in.apply(tx, l); err != nil {
			return err
		}
		out = lanView(tx, l)
		return store.LANs.Put(tx, l)
	})
	return out, err
}

func (a *API) changeLAN(r *http.Request, in LANChange) (out any, err error) {
	err = a.DB.Update(r.Context(), store.Meta{Action: "ModifyLAN", Actor: "operator"}, func(tx *store.Tx) error {
		l, err := findLAN(tx, r.PathValue("name"))
		if err != nil {
			return err
		}
		next := *l
		if err := in.apply(tx, &next); err != nil {
			return err
		}
		out = lanView(tx, &next)
		return store.LANs.Put(tx, &next)
	})
	return out, err
}

// apply changes a LAN, without modifying the slices and maps that it shares with the stored row.
func (c LANChange) apply(r store.Reader, l *model.LAN) error {
	if c.VLAN != nil {
		if l.VLAN = *c.VLAN; l.VLAN < 0 || l.VLAN > 4094 {
			return invalidLAN("invalid VLAN %d: use 1 to 4094, or 0 for untagged frames", l.VLAN)
		}
	}
	if err := c.applyDevices(r, l); err != nil {
		return err
	}
	l.Accounts = slices.Clone(l.Accounts)
	for n, name := range slices.Concat(c.Grant, c.Revoke) {
		account, err := accountNamed(r, name)
		if err != nil {
			return err
		}
		l.Accounts = slices.DeleteFunc(l.Accounts, func(id string) bool { return id == account.ID })
		if n < len(c.Grant) {
			l.Accounts = append(l.Accounts, account.ID)
		}
	}
	slices.Sort(l.Accounts)
	return nil
}

func (c LANChange) applyDevices(r store.Reader, l *model.LAN) error {
	if c.Device != nil {
		if l.Device = *c.Device; l.Device == NoDevice {
			l.Device = ""
		}
	}
	devices := map[string]string{}
	maps.Copy(devices, l.HostDevices)
	for name, device := range c.HostDevices {
		h, err := lifecycle.FindHost(r, name)
		switch {
		case err != nil:
			return err
		case h.Region != l.Region:
			return invalidLAN("the host %s is in %s, but the LAN is in %s", h.Name, h.Region, l.Region)
		case device == DefaultDevice:
			delete(devices, h.ID)
		case device == NoDevice:
			devices[h.ID] = ""
		default:
			devices[h.ID] = device
		}
	}
	l.HostDevices = devices
	names := slices.DeleteFunc(append(slices.Collect(maps.Values(devices)), l.Device), func(name string) bool { return name == "" })
	if len(names) == 0 {
		return invalidLAN("the LAN needs a device: name one for all hosts, or for at least one host")
	}
	for _, name := range names {
		if !deviceName.MatchString(name) {
			return invalidLAN("invalid device name %q: use a name from `ip link`, which has at most 15 characters", apierr.Clip(name))
		}
	}
	return nil
}

// removeLAN deletes a LAN. With force it does so although instances are on the LAN, and they are disconnected.
func (a *API) removeLAN(r *http.Request) (any, error) {
	return struct{}{}, a.DB.Update(r.Context(), store.Meta{Action: "DeleteLAN", Actor: "operator"}, func(tx *store.Tx) error {
		l, err := findLAN(tx, r.PathValue("name"))
		if err != nil {
			return err
		}
		if on := instancesOnLAN(tx, l.ID); len(on) > 0 && r.URL.Query().Get("force") != "true" {
			return apierr.New("DependencyViolation", "the LAN %s has %d instances, such as %s; terminate them or detach their "+
				"interfaces, or use --force to disconnect them", l.Name, len(on), on[0])
		}
		return store.LANs.Delete(tx, l.ID)
	})
}

func findLAN(r store.Reader, name string) (*model.LAN, error) {
	if l := cmp.Or(store.LANsByName.First(r, name), store.LANs.Get(r, name)); l != nil {
		return l, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "NotFound", "no LAN is named %q; `mica lan ls` lists the LANs", apierr.Clip(name))
}

func invalidLAN(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}
