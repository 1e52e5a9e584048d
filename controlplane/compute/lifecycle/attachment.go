package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// AttachmentReport is a host's report about the attachment of an interface or a volume. It confirms either that the
// guest has the device or, if Gone is set, that a requested detachment is complete.
type AttachmentReport struct {
	ID   string // eni-attach-... or vol-attach-...
	Gone bool   // the device has been removed from the guest
}

// hasLiveBoot reports whether an instance's current boot has not ended, so that a guest may be using its interfaces and
// volumes. A boot is one run of the instance's guest on a host.
func hasLiveBoot(r store.Reader, instance string) bool {
	i := store.Instances.Get(r, instance)
	if i == nil {
		return false
	}
	b := Boot(r, i)
	return b != nil && b.Phase < model.PhaseEnded
}

// Detach requests that the network interface with the ID eni be detached from its guest. If the instance has no guest,
// the interface is detached immediately. While a detachment is pending, another request has no effect, except that
// force makes the detachment a forced one.
func Detach(tx *store.Tx, eni string, force bool) error {
	i := store.Interfaces.Get(tx, eni)
	switch {
	case i == nil || i.Instance == "" || i.Leaving == model.LeaveForced || (i.Leaving == model.LeaveAsked && !force):
		return nil
	case !hasLiveBoot(tx, i.Instance):
		return completeInterfaceDetach(tx, eni)
	}

	next := *i
	next.Leaving = model.LeaveAsked
	if force {
		next.Leaving = model.LeaveForced
	}
	return store.Interfaces.Put(tx, &next)
}

// completeInterfaceDetach ends an interface's attachment. It is called when the guest can no longer send packets
// through the interface.
func completeInterfaceDetach(tx *store.Tx, eni string) error {
	if err := ReleasePublicAddress(tx, eni); err != nil {
		return err
	}

	row := store.Interfaces.Get(tx, eni)
	if i := store.Instances.Get(tx, row.Instance); i != nil {
		changed := *i
		changed.Interfaces = slices.DeleteFunc(slices.Clone(i.Interfaces), func(other string) bool { return other == eni })
		if err := store.Instances.Put(tx, &changed); err != nil {
			return err
		}
	}
	return store.Interfaces.Put(tx, withoutAttachment(row))
}

// withoutAttachment returns a copy of an interface without its attachment.
func withoutAttachment(i *model.Interface) *model.Interface {
	next := *i
	next.Instance, next.AttachmentID, next.DeviceIndex, next.DeleteOnTermination = "", "", 0, false
	next.Arriving, next.Leaving, next.LAN = false, model.LeaveNot, ""
	return &next
}

// reportAttachments applies a host's reports about the attachments of a guest that it runs. A report about an
// attachment that has since been replaced is ignored. An attachment ends only if a detachment was requested.
func reportAttachments(tx *store.Tx, instance string, reports []AttachmentReport) error {
	for _, s := range reports {
		for i := range store.InterfacesByInstance.All(tx, instance) {
			if i.AttachmentID != s.ID {
				continue
			}
			if err := reportInterfaceAttachment(tx, i, s.Gone); err != nil {
				return err
			}
			break
		}

		if !ids.Valid(ids.VolumeAttach, s.ID) {
			continue
		}
		for _, v := range volumesOf(tx, instance) {
			if v.Attachment != s.ID {
				continue
			}
			if err := reportVolumeAttachment(tx, v, s.Gone); err != nil {
				return err
			}
		}
	}
	return nil
}

// reportInterfaceAttachment applies a host's report that an interface was plugged into the guest or, if gone is set, unplugged.
func reportInterfaceAttachment(tx *store.Tx, i *model.Interface, gone bool) error {
	switch {
	case gone && i.Leaving != model.LeaveNot:
		return completeInterfaceDetach(tx, i.ID)
	case !gone && i.Arriving:
		next := *i
		next.Arriving = false
		return store.Interfaces.Put(tx, &next)
	}
	return nil
}

// finishPendingAttachments completes the pending attachments and detachments of an instance whose guest has ended.
// Nothing has to be plugged in any more, because the next guest starts with all attached devices. If restarting is set,
// that guest is about to start, and attachments stay pending until its host confirms them.
func finishPendingAttachments(tx *store.Tx, instance string, restarting bool) error {
	for i := range store.InterfacesByInstance.All(tx, instance) {
		var err error
		switch {
		case i.Leaving != model.LeaveNot:
			err = completeInterfaceDetach(tx, i.ID)
		case i.Arriving && !restarting:
			err = reportInterfaceAttachment(tx, i, false)
		}
		if err != nil {
			return err
		}
	}

	for _, v := range volumesOf(tx, instance) {
		var err error
		switch {
		case v.Leaving != model.LeaveNot:
			err = completeVolumeDetach(tx, v)
		case !restarting:
			next := *v
			next.Arriving = false
			completeModification(&next, tx.Now())
			err = putVolume(tx, v, &next)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
