// Code generated from gen/models and gen/members/instanceconnect.txt; DO NOT EDIT.

// Package instanceconnect holds the generated types of AWS EC2 Instance Connect; see package gen.
package instanceconnect

// SendSSHPublicKeyRequest is the structure of that name in the model.
type SendSSHPublicKeyRequest struct {
	InstanceId       *string
	InstanceOSUser   *string
	SSHPublicKey     *string
	AvailabilityZone *string
}

// SendSSHPublicKeyResponse is the structure of that name in the model.
type SendSSHPublicKeyResponse struct {
	RequestId *string
	Success   *bool
}

// SendSerialConsoleSSHPublicKeyRequest is the structure of that name in the model.
type SendSerialConsoleSSHPublicKeyRequest struct {
	InstanceId   *string
	SerialPort   *int64
	SSHPublicKey *string
}

// SendSerialConsoleSSHPublicKeyResponse is the structure of that name in the model.
type SendSerialConsoleSSHPublicKeyResponse struct {
	RequestId *string
	Success   *bool
}
