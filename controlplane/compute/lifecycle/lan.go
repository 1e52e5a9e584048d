package lifecycle

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// LANReport is the result of a host's check of the network device that connects it to the LAN with the given ID. A LAN
// is a physical network that guests can join directly. A Problem makes the LAN unusable on that host, and a Warning
// does not.
type LANReport struct{ ID, Problem, Warning string }

// hostLANs converts a host's LAN reports to their stored form. It leaves out LANs that do not exist.
func hostLANs(r store.Reader, reports []LANReport) (out model.HostLANs) {
	note := func(notes *map[string]string, id, text string) {
		if *notes == nil {
			*notes = map[string]string{}
		}
		(*notes)[id] = clip(text)
	}

	for _, l := range reports {
		switch {
		case store.LANs.Get(r, l.ID) == nil:
		case l.Problem != "":
			note(&out.Problems, l.ID, l.Problem)
		default:
			out.Usable = append(out.Usable, l.ID)
			if l.Warning != "" {
				note(&out.Warnings, l.ID, l.Warning)
			}
		}
	}
	slices.Sort(out.Usable)
	return out
}

// HasLAN reports whether guests can join a LAN on a host.
func HasLAN(h *model.Host, l *model.LAN) bool {
	return h != nil && l.DeviceOn(h) != "" && slices.Contains(h.Features, model.FeatureLAN) && slices.Contains(h.LANs.Usable, l.ID)
}

// LocalInterfaces returns the interfaces of an instance that are on LANs.
func LocalInterfaces(r store.Reader, i *model.Instance) (out []*model.Interface) {
	for _, id := range i.Interfaces {
		if n := store.Interfaces.Get(r, id); n != nil && n.LAN != "" {
			out = append(out, n)
		}
	}
	return out
}

// RequireLANs restricts a scheduler request to the hosts that can connect an instance's interfaces to their LANs. If
// the account's access to a LAN was revoked, the interface stays unconnected, so it needs only a host whose release
// supports LANs.
func RequireLANs(r store.Reader, i *model.Instance, request *scheduler.Request) {
	local := LocalInterfaces(r, i)
	if len(local) > 0 {
		request.Features = append(request.Features, model.FeatureLAN)
	}
	for _, n := range local {
		if store.LANs.Get(r, n.LAN).GrantedTo(n.Owned) {
			request.LANs = append(request.LANs, n.LAN)
		}
	}
}

// DescribeLANs names LANs for a message, such as "the LAN home and the LAN iot".
func DescribeLANs(r store.Reader, ids []string) string {
	var names []string
	for _, id := range ids {
		if l := store.LANs.Get(r, id); l != nil {
			names = append(names, "the LAN "+l.Name)
		}
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), " and ")
}
