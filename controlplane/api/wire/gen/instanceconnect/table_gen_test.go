// Code generated from gen/models and gen/members/instanceconnect.txt; DO NOT EDIT.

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
