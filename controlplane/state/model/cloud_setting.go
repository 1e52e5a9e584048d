package model

// CloudSetting is the stored value of one of CloudOptions. Unlike the flags of a process, it is the same on all servers,
// and is part of a backup.
type CloudSetting struct {
	Name  string
	Value string
}

// CloudOption describes a setting that the operator can choose for the whole cloud.
type CloudOption struct {
	Name, About string
	// Values are the allowed values. The first value applies if no row exists, so it must be the behaviour from before
	// the option was added.
	Values []string
	// ForNewClouds is stored when a cloud is created, unless it is empty. Upgraded and restored clouds do not get it.
	ForNewClouds string
}

// The values of the options.
const (
	DataVolumesKeep   = "keep"
	DataVolumesDelete = "delete"

	CreditsCount   = "count"
	CreditsEnforce = "enforce"

	MachineAccessLink = "link"
	MachineAccessAny  = "any"
)

// The options.
var (
	OptionDataVolumes = CloudOption{
		Name:   "data-volumes",
		About:  "Whether a termination deletes a data volume whose mapping has no DeleteOnTermination",
		Values: []string{DataVolumesKeep, DataVolumesDelete}, ForNewClouds: DataVolumesDelete,
	}
	OptionCPUCredits = CloudOption{
		Name:   "cpu-credits",
		About:  "Whether a burstable instance in the mode standard is slowed down when it has no CPU credits",
		Values: []string{CreditsCount, CreditsEnforce},
	}
	OptionMachineAccess = CloudOption{
		Name:   "machine-access",
		About:  "Which of the operator's console sessions may install packages and use the machines' disks and files",
		Values: []string{MachineAccessLink, MachineAccessAny},
	}
)

// CloudOptions lists all options, by name.
var CloudOptions = []CloudOption{OptionCPUCredits, OptionDataVolumes, OptionMachineAccess}
