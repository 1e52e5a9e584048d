package main

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

// keptSetting tells guests which resolver to use, so that a machine can keep its tests from sending DNS queries.
const keptSetting = "MICA_GUEST_RESOLVERS"

var flagInHelp = regexp.MustCompile(`(?m)^ +(?:-\w, )?--([a-z0-9-]+)`)

// withoutSettings removes Mica's settings from an environment. The shell of an owner may have MICA_CONFIG or MICA_STORAGE_DIR,
// which would lead the tests to that owner's volumes. The program's help has the names of all settings.
func withoutSettings(ctx context.Context, env []string, mica string) ([]string, error) {
	settings := map[string]bool{}
	for _, command := range []string{"up", "server", "agent"} {
		help, err := exec.CommandContext(ctx, mica, command, "--help").Output()
		if err != nil {
			return nil, fmt.Errorf("list the settings of mica %s: %w", command, err)
		}
		for _, m := range flagInHelp.FindAllStringSubmatch(string(help), -1) {
			settings["MICA_"+strings.ToUpper(strings.ReplaceAll(m[1], "-", "_"))] = true
		}
	}

	return slices.DeleteFunc(env, func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return settings[name] && name != keptSetting
	}), nil
}
