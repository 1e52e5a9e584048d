package cephnode

import (
	"context"
	"errors"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyAStuckMountIsGivenUp(t *testing.T) {
	const answersAfter = time.Hour
	for _, c := range []struct {
		name  string
		works func(since time.Duration) bool
		want  error
	}{
		{"the server works", func(time.Duration) bool { return true }, errStuck},
		{"the server has long been back", func(d time.Duration) bool { return d > answersAfter/2 }, errStuck},
		{"the server is just back", func(d time.Duration) bool { return d > answersAfter-2*time.Minute }, syscall.EIO},
		{"the server is down", func(time.Duration) bool { return false }, syscall.EIO},
		{"the server comes and goes", func(d time.Duration) bool { return d/time.Minute%2 == 0 }, syscall.EIO},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			request := func() error {
				time.Sleep(answersAfter)
				return syscall.EIO
			}
			err := unlessStuck(t.Context(), request, func(context.Context) bool { return c.works(time.Since(began)) })
			if !errors.Is(err, c.want) {
				t.Errorf("%s: got %v, want %v", c.name, err, c.want)
			}
			time.Sleep(answersAfter) // lets the request end
		})
	}
}

func TestAMissingMountIsRetriedOnceAMinute(t *testing.T) {
	var a absence
	for _, probe := range []struct {
		second       int64
		missing, due bool
	}{
		{0, true, false},
		{59, true, false},
		{60, true, true},
		{65, true, false},
		{120, true, true},
		{125, false, false},
		{200, true, false},
		{260, true, true},
	} {
		if got := a.note(probe.missing, time.Unix(probe.second, 0)); got != probe.due {
			t.Errorf("at second %d: got %v, want %v", probe.second, got, probe.due)
		}
	}
}
