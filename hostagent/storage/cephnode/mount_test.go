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
