package snapshot

// ReplicaBitmap returns the name of the dirty bitmap in a volume's file that has all changes since a replica's snapshot. It returns ""
// unless that snapshot is the last that this host has sent of the volume.
func (m *Maker) ReplicaBitmap(volume, snapshot string) string {
	last := m.last(volume + replicaSuffix)
	if snapshot == "" || last.Snapshot != snapshot {
		return ""
	}
	return last.Checkpoint
}
