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

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelJobRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelJobRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteJobRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteJobRequest) Idempotency() (token *string, has bool) { return nil, false }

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
func (v *PlanRollbackRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PlanRollbackRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartCloneRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartCloneRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartRollbackRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartRollbackRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }
