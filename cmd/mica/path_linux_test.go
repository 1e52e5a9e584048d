package main

import (
	"os"
	"testing"
)

func TestSystemProgramsAreFoundAfterSu(t *testing.T) {
	for given, want := range map[string]string{
		"/usr/local/bin:/usr/bin:/bin":         "/usr/local/bin:/usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin",
		"/sbin:/usr/sbin:/usr/local/sbin:/bin": "/sbin:/usr/sbin:/usr/local/sbin:/bin",
		"":                                     "/usr/local/sbin:/usr/sbin:/sbin", // an empty entry would be the current directory
	} {
		t.Setenv("PATH", given)
		addSystemPath()

		if got := os.Getenv("PATH"); got != want {
			t.Errorf("%q became %q, want %q", given, got, want)
		}
	}
}
