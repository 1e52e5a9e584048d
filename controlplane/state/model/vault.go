package model

import (
	"time"
)

// This file has the rows of AWS Backup, which accounts use themselves. The operator's backups are in backup.go.

// Vault groups recovery points, and can keep them from being deleted.
type Vault struct {
	ID string // its ARN
	Owned
	Name, KMSKey string
	Created      time.Time
	Tags         Tags

	Locked           bool
	MinDays, MaxDays int64     // the retention that new recovery points must have; zero is any
	LockFinal        time.Time // from when the lock cannot be changed; zero is never

	Topic  string
	Events []string
}

// VaultPlan backs up the resources of its VaultSelections on the schedules of its rules.
type VaultPlan struct {
	ID string
	Owned
	Name, Version    string
	Rules            []VaultRule
	Tags             Tags
	Created, LastRun time.Time
	Problem          string // why the last run has left out resources, or had none
}

// ARN returns the plan's ARN.
func (p *VaultPlan) ARN() string { return p.ARNOf("backup", "backup-plan:"+p.ID) }

// VaultRule is one schedule of a plan.
type VaultRule struct {
	ID, Name, Vault               string
	Schedule, TimeZone            string
	StartMinutes, CompleteMinutes int64
	KeepDays                      int64 // zero is forever
	Tags                          Tags  // for its recovery points
	Due                           time.Time
	Copies                        []VaultCopyAction `since:"26"`
}

// VaultCopyAction copies a recovery point into another vault of its account.
type VaultCopyAction struct {
	Vault string // its ARN
	// KeepDays is the request's DeleteAfterDays: -1 is forever, and zero is the retention of the original.
	KeepDays int64
}

// VaultSelection assigns resources to a plan.
type VaultSelection struct {
	ID string
	Owned
	Plan     string
	Criteria string // the API's BackupSelection, as JSON
	ActsFor  Delegation
	Created  time.Time
}

// VaultSource describes the resource, vault and plan of a job or a recovery point.
type VaultSource struct {
	Vault, Resource, Role string // ARNs
	Type                  string // EC2, EBS or EFS
	Name                  string // the resource's Name tag
	Plan, Rule            string // IDs; empty for a backup on demand
	SizeGiB               int
}

// VaultOriginal names the recovery point that a job copies, or that a recovery point is a copy of.
type VaultOriginal struct {
	Point, Vault string // ARNs
}

// VaultJob creates, copies or restores a recovery point.
type VaultJob struct {
	ID string
	Owned
	Source  VaultSource
	Restore bool
	Point   string // the ARN of the recovery point, once it exists
	Result  string // the ARN of the restored resource
	// Volumes are the new volumes of a restore.
	Volumes []string

	// Original is set for a copy. The job is in the original's region, while Source.Vault and Point are the destination.
	// Like the other optional fields, it is dropped when the cloud is restored to a backup of an older schema.
	Original VaultOriginal `since:"26,optional" json:",omitzero"`
	// BackupJob is the backup whose plan has asked for this copy.
	BackupJob string `since:"26,optional"`
	// Copies begin when this backup has completed.
	Copies []VaultCopyAction `since:"26,optional"`

	// These fields are for the recovery point that a backup or a copy will create.
	ActsFor  Delegation
	KeepDays int64
	Tags     Tags
	StartBy  time.Time
	Patience time.Duration // the time limit from the job's start to its end

	State, Message string
	Created, Ended time.Time
}

// The kinds of VaultJob.
const (
	VaultBackup  = "Backup"
	VaultCopy    = "Copy"
	VaultRestore = "Restore"
)

// Kind returns VaultBackup, VaultCopy or VaultRestore.
func (j *VaultJob) Kind() string {
	switch {
	case j.Restore:
		return VaultRestore
	case j.Original.Point != "":
		return VaultCopy
	}
	return VaultBackup
}

// RecoveryPoint is a backup of one resource: an image with its snapshots, or one snapshot.
type RecoveryPoint struct {
	ID string // its ARN
	Owned
	Source    VaultSource
	Image     string
	Snapshots []string
	// Host is the host that had the resource's data. The recovery point is complete only when it would survive the loss
	// of that host.
	Host string
	// Metadata has the settings for a restore, as GetRecoveryPointRestoreMetadata shows them.
	Metadata         map[string]string
	Tags, SourceTags Tags
	KeepDays         int64
	// Original is set for a copy, which also has its original's Host and Created.
	Original VaultOriginal `since:"26,optional" json:",omitzero"`

	Created, Completed time.Time
}

// IsCopy reports whether a copy job has created the recovery point.
func (p *RecoveryPoint) IsCopy() bool { return p.Original.Point != "" }

// Expires returns when a completed recovery point is deleted, or the zero time.
func (p *RecoveryPoint) Expires() time.Time {
	if p.KeepDays == 0 || p.Completed.IsZero() {
		return time.Time{}
	}
	return p.Created.AddDate(0, 0, int(p.KeepDays))
}

// Parts returns the IDs of the image and the snapshots.
func (p *RecoveryPoint) Parts() []string {
	if p.Image == "" {
		return p.Snapshots
	}
	return append([]string{p.Image}, p.Snapshots...)
}
