//go:build !linux

package child

import (
	"errors"
	"syscall"
)

// Other systems run only the client, which imports this package for the server's types and starts no children with it.

func endingWithParent() *syscall.SysProcAttr { return nil }

func inOwnSession() *syscall.SysProcAttr { return nil }

func peerPID(uintptr) int { return 0 }

// SetNice needs Linux.
func (*Worker) SetNice(int) error { return errors.ErrUnsupported }
