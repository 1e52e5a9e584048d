// Code generated from gen/models and gen/members/jobs.txt; DO NOT EDIT.

package jobs

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *CancelJobRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "JobId":
			v.JobId = d.Text(k)
			d.Length(k, v.JobId, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.JobId != nil, n, "JobId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteJobRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "JobId":
			v.JobId = d.Text(k)
			d.Length(k, v.JobId, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.JobId != nil, n, "JobId")
}

// DecodeQuery implements query.Decodable.
func (v *GetImportRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "JobId":
			v.JobId = d.Text(k)
			d.Length(k, v.JobId, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.JobId != nil, n, "JobId")
}

// DecodeQuery implements query.Decodable.
func (v *GetJobRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "JobId":
			v.JobId = d.Text(k)
			d.Length(k, v.JobId, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.JobId != nil, n, "JobId")
}

// DecodeQuery implements query.Decodable.
func (v *Interface) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubnetId":
			v.SubnetId = d.Text(k)
			d.Length(k, v.SubnetId, 1, 64)
		case "MacAddress":
			v.MacAddress = d.Text(k)
			d.Length(k, v.MacAddress, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *ListJobsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Subject":
			v.Subject = d.Text(k)
			d.Length(k, v.Subject, 1, 64)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Machine) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 400)
		case "Architecture":
			v.Architecture = d.Enum(k, valuesArchitecture)
		case "InstanceType":
			v.InstanceType = d.Text(k)
			d.Length(k, v.InstanceType, 1, 64)
		case "Windows":
			v.Windows = d.Bool(k)
		case "Uefi":
			v.Uefi = d.Bool(k)
		case "UefiData":
			v.UefiData = d.Text(k)
			d.Length(k, v.UefiData, 0, 64000)
		case "SecureBoot":
			v.SecureBoot = d.Bool(k)
		case "Tpm":
			v.Tpm = d.Bool(k)
		case "DiskSizes":
			v.DiskSizes = []int64{}
			for k := range d.Items(k, "member") {
				if e := d.Int(k, 32); e != nil {
					v.DiskSizes = append(v.DiskSizes, *e)
				}
			}
			d.Count(k, len(v.DiskSizes), 1, 26)
		case "VolumeType":
			v.VolumeType = d.Text(k)
			d.Length(k, v.VolumeType, 1, 64)
		case "Interfaces":
			v.Interfaces = []*Interface{}
			for k := range d.Items(k, "member") {
				e := new(Interface)
				e.DecodeQuery(d, k)
				v.Interfaces = append(v.Interfaces, e)
			}
			d.Count(k, len(v.Interfaces), 1, 16)
		case "SecurityGroupIds":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
			d.Count(k, len(v.SecurityGroupIds), 0, 16)
		case "InstanceTags":
			v.InstanceTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.InstanceTags[name] = *e
				}
			}
			d.Count(k, len(v.InstanceTags), -9223372036854775808, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Architecture != nil, n, "Architecture")
	d.Require(v.InstanceType != nil, n, "InstanceType")
	d.Require(v.DiskSizes != nil, n, "DiskSizes")
	d.Require(v.Interfaces != nil, n, "Interfaces")
}

// DecodeQuery implements query.Decodable.
func (v *PlanCloneRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 64)
		case "SnapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 64)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 400)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *PlanImportRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Machine":
			if e := new(Machine); d.Given(e, k) {
				v.Machine = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Machine != nil, n, "Machine")
}

// DecodeQuery implements query.Decodable.
func (v *PlanResizeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 64)
		case "InstanceType":
			v.InstanceType = d.Text(k)
			d.Length(k, v.InstanceType, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.InstanceType != nil, n, "InstanceType")
}

// DecodeQuery implements query.Decodable.
func (v *PlanRollbackRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 64)
		case "SnapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 64)
		case "KeptDisks":
			v.KeptDisks = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *StartCloneRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 64)
		case "SnapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 64)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 400)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *StartImportRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Machine":
			if e := new(Machine); d.Given(e, k) {
				v.Machine = e
			}
		case "Checkpoint":
			v.Checkpoint = d.Text(k)
			d.Length(k, v.Checkpoint, 0, 8192)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Machine != nil, n, "Machine")
}

// DecodeQuery implements query.Decodable.
func (v *StartResizeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 64)
		case "InstanceType":
			v.InstanceType = d.Text(k)
			d.Length(k, v.InstanceType, 1, 64)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.InstanceType != nil, n, "InstanceType")
}

// DecodeQuery implements query.Decodable.
func (v *StartRollbackRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 64)
		case "SnapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 64)
		case "KeptDisks":
			v.KeptDisks = d.Bool(k)
		case "PlanId":
			v.PlanId = d.Text(k)
			d.Length(k, v.PlanId, 1, 64)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateImportRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "JobId":
			v.JobId = d.Text(k)
			d.Length(k, v.JobId, 1, 64)
		case "Checkpoint":
			v.Checkpoint = d.Text(k)
			d.Length(k, v.Checkpoint, 0, 8192)
		case "Percent":
			v.Percent = d.Int(k, 32)
			d.InRange(k, v.Percent, 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.JobId != nil, n, "JobId")
	d.Require(v.Checkpoint != nil, n, "Checkpoint")
	d.Require(v.Percent != nil, n, "Percent")
}

var valuesArchitecture = []string{"x86_64", "arm64"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelJobRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelJobRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteJobRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteJobRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetImportRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetImportRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetJobRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetJobRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListJobsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListJobsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PlanCloneRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PlanCloneRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PlanImportRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PlanImportRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PlanResizeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PlanResizeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PlanRollbackRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PlanRollbackRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartCloneRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartCloneRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartImportRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartImportRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartResizeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartResizeRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartRollbackRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartRollbackRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateImportRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateImportRequest) Idempotency() (token *string, has bool) { return nil, false }
