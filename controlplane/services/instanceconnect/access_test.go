package instanceconnect_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const allowAll = `{"Effect":"Allow","Action":"*","Resource":"*"}`

func TestPolicies(t *testing.T) {
	c := servicetest.NewCaller(t, "instanceconnect")
	c.Vars["id"] = c.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`, servicetest.Image).
		Get("Instances.0.InstanceId")
	const (
		send    = `SendSSHPublicKey {"InstanceId":"$id","InstanceOSUser":%q,"SSHPublicKey":"` + key + `"}`
		pending = "EC2InstanceStateInvalidException" // the request was authorized
	)
	user := c.User(allowAll, servicetest.DenyIf("StringEquals", "ec2:osuser", "root"), servicetest.DenyIf("StringEquals", "ec2:ResourceTag/team", "a"))
	user.Denied(send, "root")
	user.Refused(pending, send, "admin")
	user.Refused("InvalidArgsException", send, "1000")
	c.Update(func(tx *store.Tx) error {
		i := *store.Instances.Get(tx, c.Vars["id"])
		i.Tags = model.Tags{"team": "a"}
		return store.Instances.Put(tx, &i)
	})
	user.Denied(send, "admin")
	user.Denied(`SendSerialConsoleSSHPublicKey {"InstanceId":"$id","SSHPublicKey":%q}`, key)
}
