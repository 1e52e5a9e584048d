package model

// FeatureMigrationBases: the agent migrates a guest by sending the changes since its replica, receives such a guest, and can keep
// the old disk of a volume that fails over while it is loading.
const FeatureMigrationBases = "migration-bases"

// Source returns the snapshot that a host reads to fill the volume's file.
func (v *Volume) Source() string {
	if v.Loading && v.Base != "" {
		return v.Base
	}
	return v.SnapshotID
}

// OnBase returns the volume as it is on the destination of its migration. With a Base, its file there overlays that snapshot instead of
// an image.
func (v *Volume) OnBase() *Volume {
	there := *v
	if v.Base != "" {
		there.ImageDigest, there.Loading, there.Loaded = "", true, 0
	}
	return &there
}
