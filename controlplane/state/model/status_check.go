package model

import "time"

// TagSimulate with the value SimulateHang keeps a simulated guest from answering its status check. Real guests ignore it.
const (
	TagSimulate  = "mica:simulate"
	SimulateHang = "hang"
)

// Status is the result of one of EC2's status checks, in EC2's words.
type Status string

// The results of a status check.
const (
	StatusOK            Status = "ok"
	StatusInitializing  Status = "initializing"
	StatusImpaired      Status = "impaired"
	StatusUnknown       Status = "insufficient-data"
	StatusNotApplicable Status = "not-applicable"
)

// StatusCheck is what a host's probes have shown of a running guest. Package lifecycle writes it.
type StatusCheck struct {
	// Status is StatusInitializing, StatusOK or StatusImpaired. It is empty if the probes prove nothing.
	Status Status
	// Since and Reason are set while Status is StatusImpaired.
	Since  time.Time `json:",omitzero"`
	Reason string    `json:",omitempty"`
	// Required means that a guest which never answers is impaired. It is false for an instance that has run without
	// probes, until its first answer: that instance may be healthy, and may never have answered ARP.
	Required bool
}

// Check is a status with its explanation. Since and Reason are set only for StatusImpaired.
type Check struct {
	Status Status
	Since  time.Time
	Reason string
}

// InstanceCheck returns the instance status of a boot, as its host last reported it. Every reader of that status must
// use this method, or lifecycle.StatusChecks, which also considers whether the host is up.
func (b *Boot) InstanceCheck() Check {
	switch {
	case b.Phase >= PhaseEnded:
		return Check{Status: StatusNotApplicable}
	case b.Impaired != "":
		return Check{Status: StatusImpaired, Since: b.ImpairedSince, Reason: b.Impaired}
	case b.Phase < PhaseRunning:
		return Check{Status: StatusInitializing}
	case b.StatusCheck.Status == "":
		return Check{Status: StatusOK}
	}

	return Check{Status: b.StatusCheck.Status, Since: b.StatusCheck.Since, Reason: b.StatusCheck.Reason}
}
