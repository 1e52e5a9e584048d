package main

import (
	"strings"
	"testing"
)

func TestAFullDiskStopsTheRun(t *testing.T) {
	r := &runner{minFree: 1 << 60}
	if err := r.run(t.Context(), job{packages: []string{sample}}); err == nil || !strings.Contains(err.Error(), "GiB free, and the tests need 1073741824 GiB") {
		t.Errorf("run on a full disk: %v", err)
	}
	if err := checkFreeSpace(t.TempDir(), 1); err != nil {
		t.Error(err)
	}
}
