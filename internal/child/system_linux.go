package child

import (
	"syscall"

	"golang.org/x/sys/unix"
)

func endingWithParent() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}
}

func inOwnSession() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }

// peerPID returns the ID of the process at the other end of a Unix socket, or 0.
func peerPID(fd uintptr) int {
	peer, err := unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED)
	if err != nil {
		return 0
	}
	return int(peer.Pid)
}

// SetNice sets the nice value of the worker's process group.
func (w *Worker) SetNice(nice int) error { return syscall.Setpriority(syscall.PRIO_PGRP, w.Pid, nice) }
