package blocks

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"

	"github.com/micacloud/mica/imagestore/repository"
)

// Client reads and writes a disk that QEMU exports over the Network Block Device (NBD) protocol. Snapshots are read
// through it. Its methods are safe for concurrent use, but it sends only one request at a time.
type Client struct {
	mu           sync.Mutex
	conn         net.Conn
	r            *bufio.Reader
	size         int64       // of the disk, in bytes
	allocationID uint32      // the ID under which status replies report which ranges are zeros
	bitmapID     uint32      // the ID under which status replies report which ranges the guest has written
	allChanged   bool        // Dial was given no bitmap, so every range counts as changed
	handle       uint64      // ID of the latest request
	stopWatching func() bool // stops the context passed to Dial from closing the connection
}

// Dial opens an export (a named disk) of the NBD server at a Unix socket. bitmap names a QEMU dirty bitmap, which
// records the ranges that the guest has written. If bitmap is empty, the whole disk counts as changed. When ctx ends,
// the connection closes and pending requests fail.
func Dial(ctx context.Context, socket, export, bitmap string) (*Client, error) {
	c, err := (&net.Dialer{}).DialContext(ctx, "unix", socket)
	if err != nil {
		return nil, err
	}

	n := &Client{conn: c, r: bufio.NewReaderSize(c, 1<<16), stopWatching: context.AfterFunc(ctx, func() { _ = c.Close() })}
	if err := n.negotiate(export, bitmap); err != nil {
		n.stopWatching()
		_ = c.Close()
		return nil, fmt.Errorf("NBD export %s at %s: %w", export, socket, err)
	}
	return n, nil
}

// negotiate performs the NBD handshake. It enables structured replies (replies that consist of typed chunks), selects
// the metadata contexts (the kinds of status that the server reports for a range), and opens the export.
func (n *Client) negotiate(export, bitmap string) error {
	var h [18]byte
	if _, err := io.ReadFull(n.r, h[:]); err != nil {
		return err
	}
	if string(h[:16]) != "NBDMAGICIHAVEOPT" {
		return errors.New("not an NBD server")
	}

	// Send the client flags FIXED_NEWSTYLE (use the current handshake) and NO_ZEROES (omit its padding).
	if _, err := n.conn.Write([]byte{0, 0, 0, 3}); err != nil {
		return err
	}
	if _, err := n.option(optStructured, nil); err != nil {
		return err
	}

	contexts := []string{allocationContext}
	if n.allChanged = bitmap == ""; !n.allChanged {
		contexts = append(contexts, "qemu:dirty-bitmap:"+bitmap)
	}
	q := be.AppendUint32(appendText(nil, export), uint32(len(contexts)))
	for _, x := range contexts {
		q = appendText(q, x)
	}
	replies, err := n.option(optSetMeta, q)
	if err != nil {
		return err
	}
	if len(replies) != len(contexts) {
		return fmt.Errorf("requested metadata contexts %q, but the server supports %d of them", contexts, len(replies))
	}

	for _, r := range replies {
		if len(r) < 4 {
			return errInvalidReply
		}
		if string(r[4:]) == allocationContext {
			n.allocationID = be.Uint32(r)
		} else {
			n.bitmapID = be.Uint32(r)
		}
	}

	replies, err = n.option(optGo, append(appendText(nil, export), 0, 0))
	for _, r := range replies {
		if len(r) >= 10 && be.Uint16(r) == infoExport {
			n.size = int64(be.Uint64(r[2:]))
		}
	}
	return err
}

var errInvalidReply = errors.New("invalid NBD reply")

// appendText appends a string with its 32-bit length in front.
func appendText(b []byte, s string) []byte { return append(be.AppendUint32(b, uint32(len(s))), s...) }

// option sends a handshake option, and returns the payloads of the server's replies up to its acknowledgement.
func (n *Client) option(opt uint32, data []byte) (replies [][]byte, err error) {
	b := be.AppendUint64(nil, magicOption)
	b = be.AppendUint32(be.AppendUint32(b, opt), uint32(len(data)))
	if _, err := n.conn.Write(append(b, data...)); err != nil {
		return nil, err
	}

	for {
		var h [20]byte
		if _, err := io.ReadFull(n.r, h[:]); err != nil {
			return nil, err
		}
		length := be.Uint32(h[16:])
		if be.Uint64(h[:]) != magicReply || length > 1<<20 {
			return nil, errInvalidReply
		}

		d := make([]byte, length)
		if _, err := io.ReadFull(n.r, d); err != nil {
			return nil, err
		}
		switch t := be.Uint32(h[12:]); {
		case t == repAck:
			return replies, nil
		case t>>31 == 1:
			return nil, fmt.Errorf("refused (%#x) %s", t, d)
		}
		replies = append(replies, d)
	}
}

// Size returns the size of the disk in bytes.
func (n *Client) Size() int64 { return n.size }

// Close ends the connection.
func (n *Client) Close() error {
	n.stopWatching()
	n.mu.Lock()
	defer n.mu.Unlock()
	_ = n.request(cmdDisconnect, 0, 0)
	return n.conn.Close()
}

// request sends the header of a command of type typ, for a range of the disk. It does not wait for the reply.
func (n *Client) request(typ uint16, off int64, length uint32) error {
	n.handle++
	var b [28]byte
	be.PutUint32(b[:], magicRequest)
	be.PutUint16(b[6:], typ)
	be.PutUint64(b[8:], n.handle)
	be.PutUint64(b[16:], uint64(off))
	be.PutUint32(b[24:], length)
	_, err := n.conn.Write(b[:])
	return err
}

// readReply reads the reply to the latest request. A structured reply consists of chunks: readReply calls f for each
// chunk that is not an error, and f must read the chunk's payload from n.r.
func (n *Client) readReply(f func(typ uint16, length uint32) error) error {
	var bad error
	for {
		var h [20]byte
		if _, err := io.ReadFull(n.r, h[:16]); err != nil {
			return err
		}

		switch be.Uint32(h[:]) {
		case magicSimple:
			if e := be.Uint32(h[4:]); e != 0 {
				return serverError(e)
			}
			return bad
		case magicChunk:
		default:
			return errInvalidReply
		}

		if _, err := io.ReadFull(n.r, h[16:]); err != nil {
			return err
		}
		typ, length := be.Uint16(h[6:]), be.Uint32(h[16:])
		if length > 64<<20 {
			return errInvalidReply
		}

		if typ>>15 == 1 { // the top bit marks an error chunk
			d := make([]byte, max(length, 4))
			if _, err := io.ReadFull(n.r, d[:length]); err != nil {
				return err
			}
			bad = serverError(be.Uint32(d))
		} else if err := f(typ, length); err != nil {
			return err
		}

		if be.Uint16(h[4:])&1 != 0 { // the flag DONE marks the last chunk
			return bad
		}
	}
}

// ReadAt reads a part of the disk.
func (n *Client) ReadAt(p []byte, off int64) (int, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for done := 0; done < len(p); {
		part := p[done:min(done+maxRead, len(p))]
		if err := n.read(part, off+int64(done)); err != nil {
			_ = n.conn.Close() // the unread rest of this reply would be mistaken for the next reply
			return done, err
		}
		done += len(part)
	}
	return len(p), nil
}

// read fills p with one read command. The reply has chunks of data, and holes that stand for zeros.
func (n *Client) read(p []byte, off int64) error {
	if err := n.request(cmdRead, off, uint32(len(p))); err != nil {
		return err
	}
	return n.readReply(func(typ uint16, length uint32) error {
		var h [12]byte
		head := map[uint16]int{chunkData: 8, chunkHole: 12}[typ]
		if int(length) < head {
			return errInvalidReply
		}
		if _, err := io.ReadFull(n.r, h[:head]); err != nil || head == 0 {
			return err
		}

		at, size := int64(be.Uint64(h[:]))-off, int64(length)-8
		if typ == chunkHole {
			size = int64(be.Uint32(h[8:]))
		}
		if at < 0 || size < 0 || at+size > int64(len(p)) {
			return errInvalidReply
		}

		if typ == chunkHole {
			clear(p[at : at+size])
			return nil
		}
		_, err := io.ReadFull(n.r, p[at:at+size])
		return err
	})
}

// statusRun is a range of consecutive bytes for which the server reports the same status.
type statusRun struct {
	len   int64  // in bytes
	flags uint32 // the status, such as "reads as zeros" or "was written"
}

// Changes returns the parts of a range that the guest has written according to Dial's bitmap, in ascending order. Each
// extent also says whether it reads as zeros.
func (n *Client) Changes(ctx context.Context, off, length int64) ([]repository.Extent, error) {
	n.mu.Lock()
	defer n.mu.Unlock()

	var out []repository.Extent
	for end := min(off+length, n.size); off < end; {
		if err := ctx.Err(); err != nil {
			return nil, err
		}

		found, err := n.status(off, min(end-off, 1<<30))
		if err != nil {
			_ = n.conn.Close()
			return nil, err
		}
		zeros, dirty := found[n.allocationID], found[n.bitmapID]
		if n.allChanged {
			dirty = []statusRun{{end - off, 1}}
		}

		// The two lists have different boundaries, so advance through both by the shorter run.
		begun := off
		for len(zeros) > 0 && len(dirty) > 0 && off < end {
			step := min(zeros[0].len, dirty[0].len, end-off)
			if dirty[0].flags&1 != 0 {
				out = appendExtent(out, repository.Extent{Off: off, Len: step, Zero: zeros[0].flags&stateZero != 0})
			}
			off += step
			zeros, dirty = consumeRun(zeros, step), consumeRun(dirty, step)
		}
		if off == begun {
			return nil, errInvalidReply
		}
	}
	return out, nil
}

// consumeRun removes n bytes from the first run, and drops that run when it is empty.
func consumeRun(f []statusRun, n int64) []statusRun {
	if f[0].len -= n; f[0].len <= 0 {
		return f[1:]
	}
	return f
}

// appendExtent appends e, or merges it into the last extent if the two are adjacent and both are zeros or both are
// data.
func appendExtent(all []repository.Extent, e repository.Extent) []repository.Extent {
	if l := len(all) - 1; l >= 0 && all[l].Zero == e.Zero && all[l].Off+all[l].Len == e.Off {
		all[l].Len += e.Len
		return all
	}
	return append(all, e)
}

// status asks the server for the status of a range of the disk. The result has a list for each kind of status, under
// n.allocationID and n.bitmapID. The server may describe only the beginning of the range.
func (n *Client) status(off, length int64) (map[uint32][]statusRun, error) {
	out := map[uint32][]statusRun{}
	if err := n.request(cmdStatus, off, uint32(length)); err != nil {
		return nil, err
	}

	return out, n.readReply(func(typ uint16, length uint32) error {
		b := make([]byte, length)
		if _, err := io.ReadFull(n.r, b); err != nil || typ != chunkStatus {
			return err
		}
		if len(b) < 4 {
			return errInvalidReply
		}

		id := be.Uint32(b)
		for b = b[4:]; len(b) >= 8; b = b[8:] {
			if be.Uint32(b) == 0 {
				return errInvalidReply
			}
			out[id] = append(out[id], statusRun{int64(be.Uint32(b)), be.Uint32(b[4:])})
		}
		return nil
	})
}
