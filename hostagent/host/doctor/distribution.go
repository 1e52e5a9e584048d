package doctor

import (
	"cmp"
	"context"
	"strings"
)

// distribution checks whether Mica supports the host's system. It only warns, because Mica may work on other systems.
func (h *host) distribution(context.Context, Config) Check {
	release := map[string]string{}
	for line := range strings.Lines(cmp.Or(h.read("/etc/os-release"), h.read("/usr/lib/os-release"))) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		release[name] = strings.Trim(value, `"'`)
	}

	c := Check{Name: "distribution", Status: Pass, Detail: cmp.Or(release["PRETTY_NAME"], release["ID"], "an unknown system")}
	switch release["ID"] + " " + release["VERSION_ID"] {
	case "debian 12", "debian 13":
	case "ubuntu 24.04", "ubuntu 26.04":
		c.Detail += "; Mica is prepared for it, but its tests were not run there"
	default:
		c.Status = Warn
		c.Detail += " is unsupported, so features may fail, and doctor's commands may not fit"
		c.Fix = "use Debian 12 or 13, or Ubuntu 24.04 or 26.04"
	}
	return c
}
