package cfn

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
)

// versioning includes replication and Object Lock, which both need it. It is the bucket's last Setting, because Object Lock
// cannot be turned off again.
var versioning = provider.Setting{
	Properties: []string{"VersioningConfiguration", replication.property, "ObjectLockEnabled", "ObjectLockConfiguration"},
	Set: provider.Op{Func: func(r *provider.Resource, _ provider.Map) {
		if r.Changed(replication.property) && !r.Props.Has(replication.property) {
			r.Step("stop replication", func() { replication.set(r, nil) })
		}
		r.Step("versioning", func() { setVersioning(r) })
		if r.Changed("ObjectLockEnabled", "ObjectLockConfiguration") {
			r.Step("lock", func() { setLock(r) })
		}
		if r.Changed(replication.property) && r.Props.Has(replication.property) {
			r.Step("replication", func() { replication.set(r, nil) })
		}
	}},
	Get: provider.Op{Action: "s3:GetBucketVersioning", Func: func(r *provider.Resource, found provider.Map) {
		found.Move("Status", "VersioningConfiguration.Status")
		lock := readLock(r)
		found["ObjectLockEnabled"], found["ObjectLockConfiguration"] = len(lock) > 0, lock
		replication.get(r, found)
	}},
}

func wantsLock(properties provider.Map) bool {
	return properties.Bool("ObjectLockEnabled") || properties.Has("ObjectLockConfiguration")
}

func readLock(r *provider.Resource) provider.Map {
	return r.Try("s3:GetObjectLockConfiguration", provider.Map{"Bucket": r.ID}).Map("ObjectLockConfiguration")
}

// setVersioning suspends versioning if the template no longer has it, because a bucket never becomes unversioned again.
func setVersioning(r *provider.Resource) {
	wanted := r.Props.Text("VersioningConfiguration.Status")
	actual := r.Call("s3:GetBucketVersioning", provider.Map{"Bucket": r.ID}).Text("Status")
	switch {
	case wanted == "" && wantsLock(r.Props):
		wanted = model.VersioningEnabled
	case !r.Changed("VersioningConfiguration"), wanted == actual:
		return
	case (wanted == "" || r.RollingBack()) && len(readLock(r)) > 0:
		r.Event("Versioning stays enabled, because the bucket has Object Lock")
		return
	case wanted == "":
		wanted = "Suspended"
	}

	if wanted != actual {
		r.Call("s3:PutBucketVersioning", provider.Map{"Bucket": r.ID, "VersioningConfiguration": provider.Map{"Status": wanted}})
	}
}

// setLock removes only the default retention if the template no longer has Object Lock.
func setLock(r *provider.Resource) {
	if !wantsLock(r.Props) {
		if !wantsLock(r.Old) || len(readLock(r)) == 0 {
			return
		}
		r.Event("Object Lock stays enabled, because it cannot be turned off")
	}

	lock := r.Props.Map("ObjectLockConfiguration").Clone()
	lock["ObjectLockEnabled"] = cmp.Or(lock.Text("ObjectLockEnabled"), "Enabled")
	r.Call("s3:PutObjectLockConfiguration", provider.Map{"Bucket": r.ID, "ObjectLockConfiguration": lock})
}
