package doctor

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestMemorySharing(t *testing.T) {
	const private = ",mem-merge=off"
	for _, c := range []struct {
		on                     bool
		ksm, ksmtuned, machine string
		status                 Status
		detail                 string
	}{
		{false, "1", "", private, Pass, "not merged"},
		{false, "", "", "", Pass, "not merged"},
		{false, "0", "inactive", "", Pass, "earlier: i-1; KSM is not running"},
		{false, "1", "", "", Warn, "earlier: i-1"},
		{false, "0", "active", "", Warn, "earlier: i-1"},
		{true, "", "", "", Warn, "lacks KSM"},
		{true, "0", "inactive", "", Warn, "KSM is not running"},
		{true, "1", "", private, Warn, "no effect on guests that started earlier: i-1"},
		{true, "0", "active", "", Pass, "on: "},
	} {
		h := &host{root: t.TempDir(), run: func(context.Context, string, ...string) (string, error) { return c.ksmtuned, nil }}
		for file, text := range map[string]string{
			"/agent/other": "", "/sys/kernel/mm/ksm/run": c.ksm, "/sys/kernel/mm/ksm/pages_sharing": "0\n",
			"/run/libvirt/qemu/mica-i-1.pid": "7", "/run/libvirt/qemu/mica-i-0.pid": "8",
			"/proc/7/cmdline": "qemu\x00-name\x00guest=mica-i-1,debug-threads=on\x00-machine\x00pc-q35-7.2,usb=off" + c.machine,
		} {
			require.NoError(t, os.MkdirAll(filepath.Dir(h.path(file)), 0o700))
			require.NoError(t, os.WriteFile(h.path(file), []byte(text), 0o600))
		}
		require.NoError(t, RecordMemorySharing(h.root, c.on))

		got := h.memorySharing(t.Context(), Config{DataDir: h.root, Prefix: "mica"})
		if got.Status != c.status || !strings.Contains(got.Detail, c.detail) {
			t.Errorf("%+v: doctor says %s: %s", c, got.Status, got.Detail)
		}
	}
}
