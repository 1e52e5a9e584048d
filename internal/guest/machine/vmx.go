package machine

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"github.com/micacloud/mica/internal/base/userdoc"
)

var vmxSetting = regexp.MustCompile(`(?m)^[ \t\x{feff}]*([\w.]+)[ \t\x{a0}]*=[ \t\x{a0}]*"?([^"\r\n]*)`)

// UUIDOfVMX returns the system UUID that the guest of a VMX file sees, or "" if the file has none.
func UUIDOfVMX(text []byte) (string, error) {
	settings := map[string]string{}
	for _, m := range vmxSetting.FindAllStringSubmatch(userdoc.Text(text), -1) {
		settings[strings.ToLower(m[1])] = strings.TrimSpace(m[2])
	}

	given := settings["uuid.bios"]
	if given == "" {
		return "", nil
	}
	id, err := uuid.Parse(strings.NewReplacer(" ", "", "-", "").Replace(given))
	if err != nil {
		return "", fmt.Errorf("uuid.bios in the VMX file is %.60q, which is not 16 hexadecimal bytes; correct or remove that line", given)
	}

	hardware := cmp.Or(settings["virtualhw.version"], "0")
	version, err := strconv.Atoi(hardware)
	if err != nil {
		return "", fmt.Errorf("virtualHW.version in the VMX file is %.60q, which is not a number; correct that line", hardware)
	}

	// From hardware version 13, the firmware has an SMBIOS version in which a guest reads the first three fields as little-endian.
	if version >= 13 {
		slices.Reverse(id[:4])
		slices.Reverse(id[4:6])
		slices.Reverse(id[6:8])
	}
	return id.String(), nil
}
