package boot

import "context"

// fence blocks the earlier writers of volumes that the guest is about to open, such as a failed host with the same
// shared storage. It does so only once per attachment, because after a hot plug with an unknown result, the writer may
// be this guest.
func (t *task) fence(ctx context.Context, disks ...Disk) error {
	if t.Fence == nil {
		return nil
	}
	l := t.cacheFor(t.instance, t.want.GetEpoch())
	if l.fenced == nil {
		l.fenced = map[string]bool{}
	}

	for _, d := range disks {
		if l.fenced[d.ID] {
			continue
		}
		if err := t.Fence(ctx, d.ID, t.guard); err != nil {
			return err
		}
		l.fenced[d.ID] = true
	}
	return nil
}
