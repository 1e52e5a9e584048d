package doctor

import (
	"strings"
	"testing"
)

func TestMissingEnlightenmentsAreAWarning(t *testing.T) {
	passed := Check{Status: Pass, Detail: "KVM works"}
	if c := withHyperV(passed, nil); c.Status != Pass || c.Detail != passed.Detail {
		t.Errorf("with all enlightenments: %+v", c)
	}
	if c := withHyperV(passed, []string{"synic", "ipi"}); c.Status != Warn || !strings.Contains(c.Detail, "synic, ipi") || c.Fix == "" {
		t.Errorf("without two: %+v", c)
	}
}
