package smart

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
)

// report is a part of the output of smartctl --json.
type report struct {
	Smartctl struct {
		Messages []struct{ String, Severity string }
	}
	Model     string                 `json:"model_name"`
	SCSIModel string                 `json:"scsi_model_name"`
	Serial    string                 `json:"serial_number"`
	Status    *struct{ Passed bool } `json:"smart_status"`

	ATA struct {
		Table []attribute
	} `json:"ata_smart_attributes"`

	NVMe struct {
		CriticalWarning int     `json:"critical_warning"`
		PercentageUsed  int     `json:"percentage_used"`
		MediaErrors     float64 `json:"media_errors"` // has 128 bits
	} `json:"nvme_smart_health_information_log"`

	SCSIDefects int `json:"scsi_grown_defect_list"`
	SCSIUsed    int `json:"scsi_percentage_used_endurance_indicator"`

	// Endurance exists since smartctl 7.5, for every kind of drive.
	Endurance struct {
		Percent int `json:"current_percent"`
	} `json:"endurance_used"`
}

// criticalWarnings names the bits of an NVMe drive's critical warning, from the lowest.
var criticalWarnings = []string{
	"few spare blocks are left", "the temperature is out of range", "reliability is degraded", "the drive is read-only",
	"the backup of volatile memory has failed",
}

// onlyTemperature is the critical warning of a drive that needs cooling, and no replacement.
const onlyTemperature = 1 << 1

// wornPercent is the share of the rated endurance at which a drive gets a warning.
const wornPercent = 90

// parse judges the output of smartctl.
func parse(out []byte) Drive {
	var r report
	if err := json.Unmarshal(out, &r); err != nil {
		return Drive{Health: Unknown, Detail: "smartctl printed no valid report; version 7.0 or later is required"}
	}

	d := Drive{Model: cmp.Or(r.Model, r.SCSIModel), Serial: r.Serial, Detail: strings.Join(r.symptoms(), ", ")}
	switch {
	case r.Status != nil && !r.Status.Passed && r.NVMe.CriticalWarning != onlyTemperature:
		d.Health, d.Detail = Failing, cmp.Or(d.Detail, "the drive predicts its failure")
	case d.Detail != "":
		d.Health = Warning
	case r.Status != nil:
		d.Health = OK
	default:
		d.Health, d.Detail = Unknown, "SMART is unavailable or disabled"
		for _, m := range r.Smartctl.Messages {
			if m.Severity == "error" {
				d.Detail = m.String
			}
		}
	}
	return d
}

// symptoms lists the signs of damage and wear. Drives often pass their own assessment long after the first sign.
func (r *report) symptoms() (found []string) {
	for _, a := range r.ATA.Table {
		if symptom := a.symptom(); symptom != "" {
			found = append(found, symptom)
		}
	}

	for bit, text := range criticalWarnings {
		if r.NVMe.CriticalWarning&(1<<bit) != 0 {
			found = append(found, text)
		}
	}
	if r.NVMe.MediaErrors > 0 {
		found = append(found, fmt.Sprintf("%.0f media errors", r.NVMe.MediaErrors))
	}
	if used := r.enduranceUsed(); used >= wornPercent {
		found = append(found, fmt.Sprintf("%d%% of the rated endurance is used", used))
	}

	if r.SCSIDefects > 0 {
		found = append(found, fmt.Sprintf("%d reallocated sectors", r.SCSIDefects))
	}
	return found
}

// enduranceUsed returns the percentage of an SSD's rated endurance that is used, or 0 if that is not known.
func (r *report) enduranceUsed() int {
	used := -1
	for _, a := range r.ATA.Table {
		if percent, known := a.enduranceUsed(); known {
			used = max(used, percent)
		}
	}

	// The table knows which attributes have their percentage in the raw value, so it comes before smartctl's summary.
	if used >= 0 {
		return used
	}
	return max(r.Endurance.Percent, r.NVMe.PercentageUsed, r.SCSIUsed)
}
