package doctor

import "testing"

func TestDistribution(t *testing.T) {
	for release, want := range map[string]struct {
		status Status
		detail string
	}{
		"PRETTY_NAME=\"Debian GNU/Linux 13 (trixie)\"\nVERSION_ID=\"13\"\nID=debian\n": {Pass, "Debian GNU/Linux 13 (trixie)"},
		"VERSION_ID=\"24.04\"\nID=ubuntu\nID_LIKE=debian\n":                            {Pass, "not run there"},
		"VERSION_ID=\"22.04\"\nID=ubuntu\nID_LIKE=debian\n":                            {Warn, "ubuntu is unsupported"},
		"PRETTY_NAME=\"Debian GNU/Linux forky/sid\"\nID=debian\n":                      {Warn, "forky/sid is unsupported"},
		"ID=\"rocky\"\nVERSION_ID=\"9.5\"\n":                                           {Warn, "rocky is unsupported"},
		"":                                                                             {Warn, "an unknown system is unsupported"},
	} {
		h := sick(t, map[string]string{"usr/lib/os-release": release}, nil)
		expect(t, h.distribution(t.Context(), Config{}), want.status, want.detail, "")
	}
}
