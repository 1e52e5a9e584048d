// Code generated from gen/models and gen/members/instanceconnect.txt; DO NOT EDIT.

package instanceconnect

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS EC2 Instance Connect.
var Service = &protocol.Service{
	Name: "instanceconnect", Signs: "ec2-instance-connect", Policy: "ec2-instance-connect", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2018-04-02", Namespace: "", Target: "AWSEC2InstanceConnectService", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "InvalidArgsException",
	Sensitive: map[string][]string{},
}

// The methods Operation implement client.Request.

func (*SendSSHPublicKeyRequest) Operation() (*protocol.Service, string, *SendSSHPublicKeyResponse) {
	return Service, "SendSSHPublicKey", new(SendSSHPublicKeyResponse)
}
func (*SendSerialConsoleSSHPublicKeyRequest) Operation() (*protocol.Service, string, *SendSerialConsoleSSHPublicKeyResponse) {
	return Service, "SendSerialConsoleSSHPublicKey", new(SendSerialConsoleSSHPublicKeyResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"SendSSHPublicKey",
	"SendSerialConsoleSSHPublicKey",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"SendSSHPublicKey",
	"SendSerialConsoleSSHPublicKey",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"SendSSHPublicKey":              "{\"InstanceId\":\"xxxxxxxxxx\",\"InstanceOSUser\":\"x\",\"SSHPublicKey\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
	"SendSerialConsoleSSHPublicKey": "{\"InstanceId\":\"xxxxxxxxxx\",\"SSHPublicKey\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}",
}
