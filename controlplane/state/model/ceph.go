package model

// CephID is the ID of the only Ceph row.
const CephID = "ceph"

// FeatureManagedCeph: the host can be a member of the Ceph cluster that Mica sets up. With FeatureCeph, it also copies volumes
// from other storage into Ceph.
const FeatureManagedCeph = "managed-ceph"

// Ceph is the Ceph cluster that Mica has set up. Only package cephcluster writes it.
type Ceph struct {
	ID string
	// Layout is a ceph.Layout as JSON, in the form in which the members store it too.
	Layout []byte `sealed:"own"`
	// BucketStore is the ID of RGW's store while it accepts new buckets.
	BucketStore string
	// Status is a cephcluster.Status as JSON. Nothing is lost without it.
	Status []byte
}
