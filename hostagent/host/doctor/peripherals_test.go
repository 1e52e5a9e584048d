package doctor

import (
	"context"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

func TestPeripherals(t *testing.T) {
	testkit.NeedProgram(t, "qemu-system-x86_64")
	var cfg Config
	cfg.setDefaults()
	h := &host{run: command}
	expect(t, h.peripherals(t.Context(), cfg), Pass, "SATA", "")
	h.run = func(ctx context.Context, name string, args ...string) (string, error) {
		out, err := command(ctx, name, args...)
		return strings.ReplaceAll(out, `"e1000e"`, ""), err
	}
	expect(t, h.peripherals(t.Context(), cfg), Warn, "without e1000e:", "a full build of QEMU")
}
