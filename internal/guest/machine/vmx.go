package machine

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"github.com/micacloud/mica/internal/base/userdoc"
)

var vmxSetting = regexp.MustCompile(`(?m)^[ \t\x{feff}]*([\w.]+)[ \t\x{a0}]*=[ \t\x{a0}]*"?([^"\r\n]*)`)

// UUIDOfVMX returns the system UUID that the guest of a VMX file sees, or "".
func UUIDOfVMX(text []byte) string {
	settings := map[string]string{}
	for _, m := range vmxSetting.FindAllStringSubmatch(userdoc.Text(text), -1) {
		settings[strings.ToLower(m[1])] = m[2]
	}
	id, err := uuid.Parse(strings.NewReplacer(" ", "", "-", "").Replace(settings["uuid.bios"]))
	if err != nil {
		return ""
	}

	// From hardware version 13, the firmware has an SMBIOS version in which a guest reads the first three fields as little-endian.
	if version, _ := strconv.Atoi(settings["virtualhw.version"]); version >= 13 {
		slices.Reverse(id[:4])
		slices.Reverse(id[4:6])
		slices.Reverse(id[6:8])
	}
	return id.String()
}
