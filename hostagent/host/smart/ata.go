package smart

import (
	"slices"
	"strconv"
	"strings"
)

// attribute is a line of an ATA drive's table. Vendors use the same ID for different things, so only the name that smartctl
// has found in its drivedb.h says what an attribute means.
type attribute struct {
	ID         int
	Name       string
	Value      int    // normalized; lower is worse
	WhenFailed string `json:"when_failed"`
	Raw        struct{ String string }
}

// damage has the attributes that count lost data, and sectors or flash blocks that failed in use. It leaves out the counters
// that include the factory's bad blocks.
var damage = map[string][]string{
	"reallocated sectors":   {"Reallocated_Sector_Ct"},
	"unreadable sectors":    {"Current_Pending_Sector", "Pending_Sector_Count"},
	"uncorrectable sectors": {"Offline_Uncorrectable", "Uncorrectable_Sectors", "Uncorrectable_Sector_Ct"},
	"retired blocks": {
		"Reallocate_NAND_Blk_Cnt", "Reallocated_Block_Count", "Retired_Block_Count",
		"Grown_Bad_Blocks", "Grown_Bad_Block_Ct", "Grown_Bad_Block_Count",
	},
	"uncorrectable errors": {
		"Reported_Uncorrect", "Uncorrectable_Error_Cnt", "Uncorrectable_Err_Ct", "Uncorrectable_ECC_Ct", "Uncorrectable_ECC_Cnt",
		"ECC_Uncorr_Error_Count", "SATA_UNC_Count", "Lifetime_UECC_Ct",
	},
}

// The attributes that show an SSD's wear.
var (
	// The normalized value counts down from 100. The raw value is something else, such as erase cycles.
	leftInValue = []string{"Wear_Leveling_Count", "Percent_Lifetime_Remain", "Media_Wearout_Indicator"}

	// The raw value is the percentage that is left, unless the drive has it only in the normalized value.
	leftInRaw = []string{
		"SSD_Life_Left", "SSD_Life_Left_Perc", "Remaining_Lifetime_Perc", "Lifetime_Remaining%", "Lifetime_Left", "Remaining_Life",
		"Percent_Life_Remaining", "Perc_Rated_Life_Remain", "PCT_Life_Remaining", "Drive_Life_Remaining%", "DriveLife_Remaining%",
	}

	// The raw value is the percentage that is used.
	usedInRaw = []string{"Percent_Lifetime_Used", "Perc_Rated_Life_Used", "Percent_Life_Used", "Drive_Life_Used%", "DriveLife_Used%"}
)

// wearoutCountsUp is the ID under which Western Digital and SanDisk report Media_Wearout_Indicator. A new drive has a value near 0.
const wearoutCountsUp = 230

// count returns the main counter. The raw number can pack several counters, and its text begins with the main one.
func (a attribute) count() string {
	count, _, _ := strings.Cut(a.Raw.String, " ")
	return count
}

// symptom describes the damage that an attribute shows. It is empty if there is none.
func (a attribute) symptom() string {
	for what, names := range damage {
		if slices.Contains(names, a.Name) && a.count() != "0" {
			return a.count() + " " + what
		}
	}

	if a.WhenFailed == "now" {
		return a.Name + " has reached its threshold"
	}
	return ""
}

// enduranceUsed returns the percentage of the rated endurance that is used, if this attribute shows it.
func (a attribute) enduranceUsed() (percent int, known bool) {
	raw, err := strconv.Atoi(a.count())
	rawIsPercentage := err == nil && raw > 0 && raw <= 100

	switch {
	case slices.Contains(usedInRaw, a.Name):
		return raw, err == nil && raw <= 255
	case slices.Contains(leftInRaw, a.Name) && rawIsPercentage:
		return 100 - raw, true
	case slices.Contains(leftInRaw, a.Name), slices.Contains(leftInValue, a.Name) && a.ID != wearoutCountsUp:
		return 100 - a.Value, a.Value > 0 && a.Value <= 100 // a drive that does not use the value leaves it at 0
	}
	return 0, false
}
