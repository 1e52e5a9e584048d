// Code generated from gen/models and gen/members/instanceconnect.txt; DO NOT EDIT.

package instanceconnect

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *SendSSHPublicKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 10, 32)
		case "InstanceOSUser":
			v.InstanceOSUser = d.Text(k)
			d.Length(k, v.InstanceOSUser, 1, 32)
		case "SSHPublicKey":
			v.SSHPublicKey = d.Text(k)
			d.Length(k, v.SSHPublicKey, 80, 4096)
		case "AvailabilityZone":
			v.AvailabilityZone = d.Text(k)
			d.Length(k, v.AvailabilityZone, 6, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.InstanceOSUser != nil, n, "InstanceOSUser")
	d.Require(v.SSHPublicKey != nil, n, "SSHPublicKey")
}

// DecodeQuery implements query.Decodable.
func (v *SendSerialConsoleSSHPublicKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 10, 32)
		case "SerialPort":
			v.SerialPort = d.Int(k, 32)
			d.InRange(k, v.SerialPort, 0, 0)
		case "SSHPublicKey":
			v.SSHPublicKey = d.Text(k)
			d.Length(k, v.SSHPublicKey, 80, 4096)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.SSHPublicKey != nil, n, "SSHPublicKey")
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SendSSHPublicKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SendSSHPublicKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SendSerialConsoleSSHPublicKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SendSerialConsoleSSHPublicKeyRequest) Idempotency() (token *string, has bool) {
	return nil, false
}
