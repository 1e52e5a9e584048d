package kernellog

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// recordFile has the denials that Record has heard since the machine booted, in the format of auditd's log. Denials belong to
// the machine, so the file does not depend on a run directory.
const recordFile = "/run/mica/denials.log"

// maxRecordBytes is the size at which recordFile replaces its one predecessor. A guest can repeat a denied access forever.
const maxRecordBytes = 256 << 10

// Record saves denials for Read until ctx ends, because they may reach no log. libvirt loads a guest's AppArmor profile about ten
// times in a launch, and each load is an audit record. Without auditd, those records use up the kernel's rate limit just before
// QEMU starts. The kernel's audit socket has no such limit.
//
// Record needs root in the machine's own network namespace. Elsewhere, as in a container, it hears nothing.
func Record(ctx context.Context, log *slog.Logger) {
	socket, err := openAuditSocket()
	if err != nil {
		log.Debug("not listening for security denials", "err", err)
		return
	}
	defer socket.Close()
	defer context.AfterFunc(ctx, func() { _ = socket.Close() })()

	buffer := make([]byte, 16<<10) // an audit record has less than 9000 bytes
	warned := false
	for {
		n, err := socket.Read(buffer)
		if errors.Is(err, unix.ENOBUFS) { // records were lost, but the socket still works
			continue
		}
		if err != nil {
			return
		}

		if err := save(recordFile, buffer[:n]); err != nil && !warned {
			warned = true
			log.Warn("cannot record a security denial", "err", err)
		}
	}
}

func openAuditSocket() (*os.File, error) {
	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, unix.NETLINK_AUDIT)
	if err != nil {
		return nil, fmt.Errorf("open the audit socket: %w", err)
	}
	socket := os.NewFile(uintptr(fd), "audit socket")

	// This group gets a copy of each record, so auditd and the journal still get theirs.
	if err := unix.Bind(fd, &unix.SockaddrNetlink{Family: unix.AF_NETLINK, Groups: unix.AUDIT_NLGRP_READLOG}); err != nil {
		return nil, errors.Join(fmt.Errorf("join the audit group: %w", err), socket.Close())
	}
	return socket, nil
}

// save appends the denial in a netlink message to a file, if the message has a denial that concerns guests.
func save(file string, message []byte) error {
	// Each record is one datagram, and the header has its type after its length.
	if len(message) < unix.NLMSG_HDRLEN || binary.NativeEndian.Uint16(message[4:]) != unix.AUDIT_AVC {
		return nil
	}
	text := strings.TrimRight(string(message[unix.NLMSG_HDRLEN:]), "\x00\n")
	if _, found := denial(record{text: text}); !found {
		return nil
	}

	if info, err := os.Stat(file); err == nil && info.Size() > maxRecordBytes {
		if err := os.Rename(file, file+".1"); err != nil {
			return err
		}
	}

	f, err := os.OpenFile(file, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(f, "type=AVC msg=%s\n", text)
	return errors.Join(err, f.Close())
}

// readRecorded reads the denials that save has written.
func readRecorded(file string, add func(record)) error {
	for _, name := range []string{file + ".1", file} {
		if err := readAuditLog(name, add); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("read the denials that Mica has recorded: %w", err)
		}
	}
	return nil
}
