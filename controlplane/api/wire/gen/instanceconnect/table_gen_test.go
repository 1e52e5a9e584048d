// Code generated from models/apis/ec2-instance-connect/2018-04-02/api-2.json of github.com/aws/aws-sdk-go@v1.55.8; DO NOT EDIT.

package instanceconnect_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/instanceconnect"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, instanceconnect.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, instanceconnect.Service, table) }

var table = wiretest.Table{
	"SendSSHPublicKey": func() (query.Decodable, protocol.Output) {
		return new(instanceconnect.SendSSHPublicKeyRequest), new(instanceconnect.SendSSHPublicKeyResponse)
	},
	"SendSerialConsoleSSHPublicKey": func() (query.Decodable, protocol.Output) {
		return new(instanceconnect.SendSerialConsoleSSHPublicKeyRequest), new(instanceconnect.SendSerialConsoleSSHPublicKeyResponse)
	},
}
