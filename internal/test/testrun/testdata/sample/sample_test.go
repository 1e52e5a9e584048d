// Package sample has a test for each outcome that the runner distinguishes.
package sample

import (
	"os"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

// failsOnce fails unless the file SAMPLE_MARK exists, and creates that file.
func failsOnce(t *testing.T) {
	if _, err := os.Stat(os.Getenv("SAMPLE_MARK")); err != nil {
		t.Error("the first try fails", os.WriteFile(os.Getenv("SAMPLE_MARK"), nil, 0o600))
	}
}

func TestPasses(t *testing.T) {}

func TestFlakyGuest(t *testing.T) {
	t.Run("boot", func(t *testing.T) {
		t.Attr(testkit.AttrGuest, "tcg")
		failsOnce(t)
	})
}

func TestFlakyWithoutGuest(t *testing.T) { failsOnce(t) }

func TestBrokenGuest(t *testing.T) {
	t.Attr(testkit.AttrGuest, "tcg")
	t.Error("it always fails\nafter some output\nwith this error\n")
}

func TestGuestPanics(t *testing.T) {
	t.Attr(testkit.AttrGuest, "tcg")
	if failsOnce(t); t.Failed() {
		panic("the tests after this one never run")
	}
}

func TestOneOfManyFails(t *testing.T) {
	for n := range 30 {
		t.Run("case", func(t *testing.T) {
			if n == 15 {
				t.Fatal("case 15 is wrong")
			}
			t.Log("it passes")
		})
	}
}

func TestPlainSkip(t *testing.T) { t.Run("case", func(t *testing.T) { t.Skip("later") }) }

func TestLong(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	t.Error("it ran")
}

func TestLongByHelper(t *testing.T) { long(t) }

func long(t *testing.T) { testkit.Long(t, testkit.GroupLab) }

func TestUsesAProgram(t *testing.T) { testkit.NeedProgram(t, "sh") }

func TestLongPasses(t *testing.T) { testkit.Long(t, testkit.GroupLab) }

func TestLongFlaky(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	TestFlakyGuest(t)
}

func TestLongInPart(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	TestPlainSkip(t)
}

func TestBeforeTheHang(t *testing.T) { testkit.Long(t, testkit.GroupGuests) }

func TestHangs(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	testkit.Wait(t, time.Hour, "the interrupt", func() bool { return false })
}
