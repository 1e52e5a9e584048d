package clustertest

import (
	"regexp"
	"strings"
	"testing"
)

// TestMigrateCommandNamesTheHosts moves an instance there and back while it runs, and again while it is stopped.
func TestMigrateCommandNamesTheHosts(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 0)
	s := c.Servers[0]
	c.migratingHost("left", "Haswell")
	c.migratingHost("right", "Haswell")
	for _, host := range []string{"left", "right"} {
		c.prints("new guests get the host's own processor", "host", "show", host)
	}

	s.MustCLI("host", "cordon", "right")
	id := c.launch()
	s.MustCLI("host", "uncordon", "right")
	s.Must("CreateTags", "ResourceId.1", id, "Tag.1.Key", "Name", "Tag.1.Value", "web")

	migrate := func(pattern string, args ...string) {
		t.Helper()
		out := s.MustCLI(append([]string{"instance", "migrate"}, args...)...)
		pattern = strings.ReplaceAll(pattern, "LABEL", `web \(`+id+`\)`)
		if !regexp.MustCompile(`(?s)^`+pattern+`\n?$`).MatchString(out) || strings.Contains(out, "host-") {
			t.Errorf("want %q, and no host's ID:\n%s", pattern, out)
		}
	}
	migrate(`migrating LABEL from left to right, as boot 2 .*\+[0-9.]+s +resumed.*\nLABEL is now running on right\.`, id, "--to", "right")
	migrate(`migrating LABEL from right to left\nLABEL is now running on left\.`, "web", "--timeline=false")

	s.MustCLI("stop", "web")
	migrate(`moving the volumes of LABEL from left to right\n.*LABEL is now on right, and is still stopped\.`, "web")
}
