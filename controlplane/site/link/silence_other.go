//go:build !linux

package link

import "syscall"

// limitSilence does nothing, because other systems only download copies.
func limitSilence(_, _ string, _ syscall.RawConn) error { return nil }
