package lifecycle

import (
	"cmp"
	"fmt"
	"net/http"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// A stray guest runs on a host although the cluster's database does not assign it there, usually because the database
// was restored from an older backup. Adoption creates the missing rows, so that the guest becomes an ordinary instance.
// A boot is one run of an instance's guest. Its epoch numbers it among the boots of that instance.

// Adoption contains the database rows to create for a stray guest, built from what its host knows about the guest.
type Adoption struct {
	Instance   model.Instance
	Boot       model.Boot
	Interfaces []model.Interface // primary first
	Volume     model.Volume      // the root volume
	Disks      []model.Volume    // the other volumes
}

func (a *Adoption) volumes() []model.Volume { return append([]model.Volume{a.Volume}, a.Disks...) }

// skippedEpochs is how many boot numbers (epochs) an adopted instance skips if the database had no row for it. Failed
// migrations may have used the numbers just after the guest's own, and a host refuses to run a number twice.
const skippedEpochs = 100

// Adopt turns a stray guest into an instance, without stopping the guest. Rows that the database already has for the
// instance are kept and merged with the host's information. The notes describe anything that could not be preserved.
func Adopt(tx *store.Tx, s *model.Stray, a *Adoption) (notes []string, err error) {
	if store.Accounts.Get(tx, a.Instance.Account) == nil {
		return nil, notAdopted(s, "its account %s does not exist", a.Instance.Account)
	}

	i := &a.Instance
	if old := store.Instances.Get(tx, i.ID); old != nil {
		if old.Desired == model.WantTerminated || old.Epoch > s.Epoch {
			return nil, notAdopted(s, "the instance has since been terminated or started again; end the guest instead")
		}

		next := *old
		next.Epoch, next.Interfaces, next.Type, next.RebootCount = i.Epoch, i.Interfaces, cmp.Or(i.Type, old.Type), max(old.RebootCount, i.RebootCount)
		next.Memory, next.Saved, next.ForceStop, next.CDDrives = "", model.SavedGuest{}, false, old.CDDrives || i.CDDrives
		next.CPUClass = i.CPUClass
		if i.CPUClass == model.CPUDedicated {
			next.CPU = i.CPU // a restart needs the same number of dedicated cores
		}
		next.Desired, next.DesiredAt, next.Reason, next.Transition = i.Desired, tx.Now(), model.Reason{}, ""
		if i.LaunchTime.After(old.LaunchTime) { // it was started after the backup
			next.LaunchTime = i.LaunchTime
		}
		i = &next
		if err := retireBoots(tx, i.ID, s.Epoch); err != nil {
			return nil, err
		}
	} else {
		i.LastEpoch = i.Epoch + skippedEpochs
	}
	i.DesiredAt = tx.Now()

	// Delete the stray's row; the instance takes over the capacity and addresses that it reserved.
	if err := ForgetStray(tx, s.ID); err != nil {
		return nil, err
	}
	for n := range a.Interfaces {
		more, err := adoptInterface(tx, s, &a.Interfaces[n])
		if err != nil {
			return nil, err
		}
		notes = append(notes, more...)
	}

	if i.ReservationID != "" && store.Reservations.Get(tx, i.ReservationID) == nil {
		if err := store.Reservations.Put(tx, &model.Reservation{ID: i.ReservationID, Owned: i.Owned, Created: i.Created}); err != nil {
			return nil, err
		}
	}

	b := a.Boot
	b.LastChange = tx.Now()
	i.Devices = deviceNeedsOf(tx, &b)
	i.ImageRequirements = ImageRequirements(store.Images.Get(tx, i.ImageID)).String()
	if b.Phase < model.PhaseEnded {
		if err := reserveResources(tx, &b); err != nil {
			return nil, err
		}
	}
	if err := firstError(store.Boots.Put(tx, &b), store.Instances.Put(tx, i)); err != nil {
		return nil, err
	}

	for _, v := range a.volumes() {
		if err := adoptVolume(tx, s, &v); err != nil {
			return nil, err
		}
	}
	return notes, nil
}

// notAdopted returns the API error that says why a stray guest cannot be adopted.
func notAdopted(s *model.Stray, format string, args ...any) error {
	return apierr.WithStatus(http.StatusConflict, "IncorrectState", "%s cannot be adopted: "+format, append([]any{s.Instance}, args...)...)
}

// retireBoots marks as ended an instance's boots (runs of its guest) whose sequence number is at most adopted, the
// number of the adopted guest. After the database was restored, the control plane may have started the instance on
// another host under such a number, before it learned of the stray guest. Hosts are then asked to end the guests of
// those boots.
func retireBoots(tx *store.Tx, instance string, adopted int64) error {
	for _, b := range slices.Collect(store.BootsByInstance.All(tx, instance)) {
		if b.Epoch > adopted || b.Phase >= model.PhaseEnded {
			continue
		}
		next := *b
		next.Phase, next.Cause, next.LastChange = model.PhaseEnded, model.EndAsked, tx.Now()
		if err := firstError(releaseUsage(tx, b), store.Boots.Put(tx, &next)); err != nil {
			return err
		}
	}
	return nil
}

// adoptInterface creates or updates the row of a stray guest's network interface. It fails if another interface has one
// of its private addresses. If another resource now uses one of its public addresses, the interface loses that address,
// and a note says so.
func adoptInterface(tx *store.Tx, s *model.Stray, n *model.Interface) (notes []string, err error) {
	subnet := store.Subnets.Get(tx, n.Subnet)
	if subnet == nil {
		return nil, notAdopted(s, "its subnet %s does not exist; restore a backup that contains the subnet, or end the guest", n.Subnet)
	}

	n.Zone, n.Created, n.Attached = subnet.Zone, tx.Now(), tx.Now()
	if old := store.Interfaces.Get(tx, n.ID); old != nil {
		if old.Instance != "" && old.Instance != s.Instance {
			return nil, notAdopted(s, "its interface %s is attached to %s", n.ID, old.Instance)
		}
		n.Description, n.Tags, n.Created, n.DeleteOnTermination = old.Description, old.Tags, old.Created, old.DeleteOnTermination
	}

	// Check all subnets of the VPC, because its IPv6-only subnets all use the same range of link-local IPv4 addresses.
	for sibling := range store.SubnetsByVPC.All(tx, subnet.VPC) {
		for _, a := range n.GuestIPs() {
			if other := store.InterfacesByAddress.First(tx, store.Key(sibling.ID, a.String())); other != nil && other.ID != n.ID {
				return nil, notAdopted(s, "%s now uses its address %s", other.ID, a)
			}
		}
	}

	known := n.Groups[:0:0]
	for _, g := range n.Groups {
		if store.SecurityGroups.Get(tx, g) != nil {
			known = append(known, g)
		} else {
			notes = append(notes, fmt.Sprintf("%s: the security group %s does not exist", n.ID, g))
		}
	}
	if len(known) == 0 {
		if g := store.SecurityGroupsByName.First(tx, store.Key(n.VPC, "default")); g != nil {
			known, notes = append(known, g.ID), append(notes, n.ID+" now uses the VPC's default security group")
		}
	}
	n.Groups = known

	notes = append(notes, dropUnavailableIPv6(tx, subnet, n)...)
	return append(notes, adoptPublicAddresses(tx, n)...), store.Interfaces.Put(tx, n)
}

// adoptPublicAddresses removes from an interface the public addresses that it can no longer have, and returns a note
// about each.
func adoptPublicAddresses(tx *store.Tx, n *model.Interface) (notes []string) {
	keep := func(private netip.Addr, public *netip.Addr) {
		if !public.IsValid() {
			return
		}
		other, eip := store.InterfacesByPublic.First(tx, public.String()), store.ElasticIPsByPublic.First(tx, public.String())
		switch {
		case store.ClientVPNEndpointsByPublic.Has(tx, public.String()), store.VPNConnectionsByPublic.Has(tx, public.String()),
			other != nil && other.ID != n.ID, eip != nil && eip.Interface != n.ID && (eip.Interface != "" || eip.Account != n.Account):
			notes = append(notes, fmt.Sprintf("%s: its public address %s is now used by another resource", n.ID, public))
			*public = netip.Addr{}
		case eip != nil && eip.Interface == "":
			notes = append(notes, fmt.Sprintf("%s: its public address %s is an Elastic IP address; associate it again", n.ID, public))
			*public = netip.Addr{}
		case eip == nil && private == n.PrivateIP:
			n.AutoPublicIP = true
		}
	}

	keep(n.PrivateIP, &n.PublicIP)
	for k := range n.Secondary {
		keep(n.Secondary[k].IP, &n.Secondary[k].Public)
	}
	return notes
}

// adoptVolume creates or updates the row of a stray guest's volume, and attaches the volume to the instance.
func adoptVolume(tx *store.Tx, s *model.Stray, v *model.Volume) error {
	v.Instance = s.Instance
	if v.Attached.IsZero() { // the host did not report an attachment time
		v.Created, v.Attached = cmp.Or(v.Created, tx.Now()), tx.Now()
	}

	row := store.Volumes.Get(tx, v.ID)
	switch {
	case cannotLoad(tx, v):
		return notAdopted(s, "its volume %s is still loading from a snapshot that the state does not have; try again later", v.ID)
	case row == nil:
		row = detachedCopy(tx, v)
	case row.Instance != "" && row.Instance != s.Instance && hasLiveBoot(tx, row.Instance):
		return notAdopted(s, "its volume %s is attached to %s", v.ID, row.Instance)
	case Obsolete(row, s.Host, v.Filled):
		return notAdopted(s, "its volume %s has since been restored from a backup; end the guest instead", v.ID)
	default:
		row = withFile(tx, row, s.Host, v)
	}

	if err := firstError(store.Volumes.Put(tx, row), attachFound(tx, v)); err != nil {
		return err
	}
	if store.Volumes.Get(tx, v.ID).Instance != s.Instance {
		return notAdopted(s, "another volume has since been attached as %s; detach that volume, or end the guest", v.Device)
	}
	return nil
}
