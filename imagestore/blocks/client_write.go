package blocks

import (
	"fmt"
	"syscall"
)

// serverError is the error number with which an NBD server failed a command; the connection stays usable. NBD uses
// Linux's error numbers, so errors.Is can match it with syscall.ENOSPC, for example.
type serverError syscall.Errno

// Error implements error.
func (e serverError) Error() string {
	return fmt.Sprintf("the NBD server returned error %d", uint32(e))
}

// Unwrap returns the number as a syscall.Errno.
func (e serverError) Unwrap() error { return syscall.Errno(e) }

// Put writes p to the disk at an offset. p must not exceed 32 MiB.
func (n *Client) Put(p []byte, off int64) error { return n.sendWrite(cmdWrite, off, uint32(len(p)), p) }

// Zero makes a range read as zeros, and lets the server free its space.
func (n *Client) Zero(off, length int64) error {
	const step = 1 << 30 // the most bytes in one command, whose length field has only 32 bits
	for end := off + length; off < end; off += step {
		if err := n.sendWrite(cmdZero, off, uint32(min(end-off, step)), nil); err != nil {
			return err
		}
	}
	return nil
}

// Flush makes all completed writes durable. QEMU also flushes the writes that arrived on other connections.
func (n *Client) Flush() error { return n.sendWrite(cmdFlush, 0, 0, nil) }

// sendWrite sends a write, zero or flush command with its data, and waits for the reply.
func (n *Client) sendWrite(command uint16, off int64, length uint32, data []byte) error {
	n.mu.Lock()
	defer n.mu.Unlock()

	if err := n.request(command, off, length); err != nil {
		return err
	}
	if _, err := n.conn.Write(data); err != nil {
		return err
	}
	return n.readReply(func(_ uint16, length uint32) error {
		if length > 0 {
			return errInvalidReply
		}
		return nil
	})
}
