package guestfiles

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestMissingLibguestfs(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	if err := Installed(); !errors.Is(err, ErrNotInstalled) {
		t.Errorf("got %v", err)
	}
}

func TestArgumentsReachGuestfishUnchanged(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole) // which installs guestfish
	testkit.NeedProgram(t, "guestfish")
	g, err := startGuestfish(t.Context(), t.TempDir())
	require.NoError(t, err)
	defer func() { g.stop(); <-g.ended }()

	for _, text := range []string{"a b", "one\n!echo two", `" | echo '\`, "\xff\x1b[2J", "é1", "# <<EOF"} {
		if got, err := g.run("echo", text); got != text || err != nil {
			t.Errorf("%q came back as %q: %v", text, got, err)
		}
	}
	for _, text := range []string{"a\x00", strings.Repeat(" ", maxLine)} {
		if _, err := g.run("echo", text); err == nil {
			t.Errorf("%.10q was accepted", text)
		}
	}

	// A failed command leaves guestfish usable.
	if _, err := g.run("ls", "/"); err == nil || errors.Is(err, errEnded) {
		t.Errorf("without an appliance: %v", err)
	}
	_, err = g.run("echo", "again")
	require.NoError(t, err)
}

func TestAnIdleApplianceEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ended := make(chan time.Time, 1)
		r := &Reader{turn: make(chan struct{}, 1), close: func() { ended <- time.Now() }}
		r.endWhenIdle()
		time.Sleep(idleLimit / 2)

		r.turn <- struct{}{}
		r.endWhenIdle()
		<-r.turn
		if last := time.Now(); (<-ended).Sub(last) != idleLimit {
			t.Error("the second request did not postpone the end")
		}
	})
}
