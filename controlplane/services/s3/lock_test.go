package s3_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
)

const setVersioning = `PutBucketVersioning {"Bucket":%q,"VersioningConfiguration":{"Status":%q}}`

func TestLockConfiguration(t *testing.T) {
	const (
		put = `PutObjectLockConfiguration {"Bucket":"data","ObjectLockConfiguration":{"ObjectLockEnabled":"Enabled","Rule":{"DefaultRetention":{%s}}}}`
		get = `GetObjectLockConfiguration {"Bucket":"data"}`
	)
	c := newOwner(t)
	c.Refused("InvalidBucketState", put, `"Mode":"GOVERNANCE","Days":1`)
	c.Do(setVersioning, "data", "Enabled")
	for retention, code := range map[string]string{
		`"Days":1`: "MalformedXML", `"Mode":"GOVERNANCE"`: "MalformedXML", `"Mode":"GOVERNANCE","Days":1,"Years":1`: "MalformedXML",
		`"Mode":"GOVERNANCE","Days":0`: "InvalidRetentionPeriod", `"Mode":"GOVERNANCE","Years":101`: "InvalidRetentionPeriod",
	} {
		c.Refused(code, put, retention)
	}
	c.Refused("ObjectLockConfigurationNotFoundError", get)

	c.Do(put, `"Mode":"COMPLIANCE","Years":2`)
	c.Do(get).Want("ObjectLockConfiguration.Rule.DefaultRetention.Years", "2")
	c.Refused("InvalidBucketState", setVersioning, "data", "Suspended")
	c.Refused("MalformedXML", `PutObjectLockConfiguration {"Bucket":"data","ObjectLockConfiguration":{}}`)
}

func TestCreateBucketWithLock(t *testing.T) {
	const create = `CreateBucket {"Bucket":"locked","x-amz-bucket-object-lock-enabled":true}`
	c := newOwner(t)
	for _, action := range []string{"s3:PutBucketVersioning", "s3:PutBucketObjectLockConfiguration"} {
		c.User(servicetest.DenyOn(action, "*")).Denied(create)
	}

	c.Do(create)
	c.Do(`GetBucketVersioning {"Bucket":"locked"}`).Want("Status", "Enabled")
	c.Do(`GetObjectLockConfiguration {"Bucket":"locked"}`).Want("ObjectLockConfiguration.ObjectLockEnabled", "Enabled")
	c.Refused("InvalidBucketState", setVersioning, "locked", "Suspended")
}
