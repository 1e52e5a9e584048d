package main

import (
	"bytes"
	"os/exec"
	"runtime"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestACommandsPeakLeavesOutItsParents(t *testing.T) {
	const size = 128 << 20
	held := bytes.Repeat([]byte{1}, size)
	defer runtime.KeepAlive(held)

	peak, err := runForPeak(exec.Command("sleep", "2"))
	require.NoError(t, err)
	if peak <= 0 || peak >= size/2 {
		t.Errorf("the peak of sleep is %.0f bytes", peak)
	}
}
