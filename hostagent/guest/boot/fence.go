package boot

import "context"

// fence makes shared storage reject further writes from the earlier users, such as a failed host, of the volumes that
// the guest is about to open. It does so only once for each attached volume. When an attach is retried, the first
// attempt may have succeeded, and a second fence would lock out this very guest.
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
