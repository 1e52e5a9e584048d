package smart

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// QEMU has no SSDs, so each case adds one attribute to the report of its disk.
func TestSATASSDs(t *testing.T) {
	const worn = "% of the rated endurance is used"

	for _, c := range []struct {
		drive     string
		id        int
		name      string
		value     int
		raw       string
		summary   int // smartctl 7.5's endurance_used
		wantCause string
	}{
		{"a worn Samsung", 177, "Wear_Leveling_Count", 1, "2950", 0, "99" + worn},
		{"a used Samsung", 177, "Wear_Leveling_Count", 11, "95", 0, ""},
		{"a worn Crucial", 202, "Percent_Lifetime_Remain", 3, "97", 0, "97" + worn},
		{"a worn Intel", 233, "Media_Wearout_Indicator", 5, "0", 0, "95" + worn},
		{"a new Western Digital", 230, "Media_Wearout_Indicator", 1, "0x011400140114", 0, ""},
		{"a drive without normalized values", 233, "Media_Wearout_Indicator", 0, "8812", 0, ""},
		{"a drive whose raw value counts down", 231, "SSD_Life_Left", 100, "4", 0, "96" + worn},
		{"a drive whose normalized value counts up", 231, "SSD_Life_Left", 3, "97", 97, ""},
		{"a drive without raw values", 231, "SSD_Life_Left", 10, "0", 0, "90" + worn},
		{"a drive that counts its use", 202, "Percent_Lifetime_Used", 100, "104", 0, "104" + worn},
		{"a drive that only smartctl knows", 250, "Unknown_Attribute", 100, "0", 92, "92" + worn},
		{"lost data", 187, "Uncorrectable_Error_Cnt", 99, "40", 0, "40 uncorrectable errors"},
		{"failed flash", 5, "Reallocate_NAND_Blk_Cnt", 100, "12", 0, "12 retired blocks"},
		{"the factory's bad blocks", 170, "Initial_Bad_Block_Count", 100, "12", 0, ""},
	} {
		text, err := os.ReadFile("testdata/ata.json")
		require.NoError(t, err)
		var report map[string]any
		require.NoError(t, json.Unmarshal(text, &report))

		table := report["ata_smart_attributes"].(map[string]any)
		table["table"] = append(table["table"].([]any), map[string]any{"id": c.id, "name": c.name, "value": c.value, "raw": map[string]any{"string": c.raw}})
		report["endurance_used"] = map[string]any{"current_percent": c.summary}
		text, err = json.Marshal(report)
		require.NoError(t, err)

		if d := parse(text); d.Detail != c.wantCause || (d.Health == Warning) != (c.wantCause != "") {
			t.Errorf("%s: got %+v, want the cause %q", c.drive, d, c.wantCause)
		}
	}
}

// A misspelled name would never match.
func TestAttributesAreInSmartctlsDatabase(t *testing.T) {
	database, err := os.ReadFile("/usr/share/smartmontools/drivedb.h")
	if err != nil {
		testkit.Skip(t, "needs smartmontools: "+err.Error())
	}

	for _, name := range slices.Concat(append(slices.Collect(maps.Values(damage)), leftInValue, leftInRaw, usedInRaw)...) {
		if !strings.Contains(string(database), ","+name) {
			t.Errorf("smartctl knows no attribute %s", name)
		}
	}
}
