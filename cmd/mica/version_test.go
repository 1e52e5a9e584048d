package main

import (
	"runtime/debug"
	"testing"
)

func TestBuiltVersion(t *testing.T) {
	for _, c := range []struct{ name, linked, module, want string }{
		{"go install of a tag", "dev", "v1.2.0", "v1.2.0"},
		{"go install of a commit", "dev", "v0.0.0-20261226044849-70a4567a1b2c", "v0.0.0-20261226044849-70a4567a1b2c"},
		{"make build", "v1.2-3-g70a4567", "v1.2.1-0.20261226044849-70a4567a1b2c", "v1.2-3-g70a4567"},
		{"source archive", "dev", "(devel)", "dev"},
		{"no module", "dev", "", "dev"},
	} {
		if got := builtVersion(c.linked, &debug.BuildInfo{Main: debug.Module{Version: c.module}}); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
