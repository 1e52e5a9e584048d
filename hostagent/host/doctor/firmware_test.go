package doctor

import (
	"encoding/json"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestUEFI(t *testing.T) {
	h := sick(t, nil, nil)
	expect(t, h.uefi(t.Context(), Config{}), Warn, "UEFI firmware for guests is not installed", "ovmf")

	const description = "/usr/share/qemu/firmware/60-edk2-x86_64.json"
	install(t, h, description)
	expect(t, h.uefi(t.Context(), Config{}), Warn, "UEFI firmware for guests is not installed", "ovmf") // the files that it names are missing

	var d struct {
		Mapping struct {
			Executable struct{ Filename string }
			Variables  struct{ Filename string } `json:"nvram-template"`
		}
	}
	require.NoError(t, json.Unmarshal([]byte(h.read(description)), &d))
	install(t, h, d.Mapping.Executable.Filename, d.Mapping.Variables.Filename)
	expect(t, h.uefi(t.Context(), Config{}), Pass, "can boot with UEFI", "")
}
