package proof

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The codes of RFC 6238's appendix B, with its last six digits.
func TestCodes(t *testing.T) {
	for at, want := range map[int64]string{59: "287082", 1111111109: "081804", 1111111111: "050471", 1234567890: "005924", 2000000000: "279037", 20000000000: "353130"} {
		if got := Code([]byte("12345678901234567890"), at/codeSeconds); got != want {
			t.Errorf("at %d: %s, want %s", at, got, want)
		}
	}
}

// A code is accepted only once, and earlier codes are refused after it. Clock drift is tracked.
func TestCodesCountOnce(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	step := now.Unix() / codeSeconds
	d := &model.MFADevice{Seed: []byte("seed")}
	if _, ok := Synchronise(d, Code(d.Seed, step-30), Code(d.Seed, step-29), now); ok {
		t.Error("codes of a quarter of an hour ago were taken")
	}
	if _, ok := Synchronise(d, Code(d.Seed, step), Code(d.Seed, step+2), now); ok {
		t.Error("codes that do not follow each other were taken")
	}
	d, ok := Synchronise(d, Code(d.Seed, step+9), Code(d.Seed, step+10), now)
	if !ok || d.Drift != 10 {
		t.Fatalf("a device that is five minutes ahead: %+v", d)
	}
	if _, ok := UseCode(d, Code(d.Seed, step+10), now); ok {
		t.Error("a code was taken twice")
	}
	next, ok := UseCode(d, Code(d.Seed, step+11), now)
	if !ok {
		t.Fatal("the next code was refused")
	}
	for _, wrong := range []string{Code(d.Seed, step+11), Code(d.Seed, step+20), Code(d.Seed, step), "", "12345"} {
		if _, ok := UseCode(next, wrong, now); ok {
			t.Errorf("%q was taken", wrong)
		}
	}
}

// Guesses, including concurrent ones, are throttled until a correct code arrives.
func TestGuesses(t *testing.T) {
	var g Throttle
	now := time.Unix(1_800_000_000, 0)
	try := func() bool { return g.Begin("amy", now) == nil }
	for range freeGuesses {
		if !try() {
			t.Fatal("refused too early")
		}
	}
	if try() {
		t.Error("one guess too many")
	}
	now = now.Add(firstPause)
	if !try() || try() {
		t.Error("after the first pause there is one guess")
	}
	now = now.Add(firstPause)
	if try() {
		t.Error("the second pause is no longer than the first")
	}
	now = now.Add(firstPause)
	if !try() {
		t.Error("the second pause has no end")
	}
	g.Right("amy")
	for range 2 {
		if !try() {
			t.Error("who was right is still slowed down")
		}
	}
}
