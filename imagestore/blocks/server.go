package blocks

import (
	"bufio"
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"os"
	"slices"
	"sync"

	"github.com/micacloud/mica/imagestore/repository"
)

// Disk is a read-only disk that a Server can export.
type Disk interface {
	io.ReaderAt
	Size() int64
	// Extents splits a range of the disk into parts that have data and parts that are zeros.
	Extents(off, length int64) ([]repository.Extent, error)
}

// Server serves read-only disks over the Network Block Device (NBD) protocol. Clients select a disk by name.
type Server struct {
	Open func(ctx context.Context, name string) (Disk, error) // returns the disk that a client asks for
	Log  *slog.Logger
	// HideZeros stops the server from answering queries about which ranges are zeros. Set it for a QEMU that copies a
	// running guest's disk from this server. It avoids a fault in QEMU: if the server dies during such a query, QEMU
	// reports success for the guest's read that caused the query, and gives the guest a buffer that was never filled.
	HideZeros bool
}

// Listen creates the server's Unix socket, and replaces a socket that an earlier process left at the path.
func Listen(path string) (net.Listener, error) {
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	return net.Listen("unix", path)
}

// Run serves until ctx ends, and closes the listener.
func (s *Server) Run(ctx context.Context, l net.Listener) error {
	var all sync.WaitGroup
	defer all.Wait()
	defer context.AfterFunc(ctx, func() { _ = l.Close() })()

	for {
		c, err := l.Accept()
		if ctx.Err() != nil {
			return nil
		} else if err != nil {
			return err
		}

		all.Go(func() {
			defer context.AfterFunc(ctx, func() { _ = c.Close() })()
			defer func() { _ = c.Close() }()
			if err := s.serve(ctx, c); err != nil && !errors.Is(err, io.EOF) && ctx.Err() == nil {
				s.Log.Warn("closed a snapshot client's connection after an error", "err", err)
			}
		})
	}
}

// conn is the connection of one client.
type conn struct {
	net.Conn
	r               *bufio.Reader
	log             *slog.Logger
	structured      bool // the client accepts replies made of typed chunks, which can describe zeros without sending them
	wantsAllocation bool // the client has asked during the handshake for the status of ranges (data or zeros)

	mu sync.Mutex // held while a reply is written
}

var errInvalidRequest = errors.New("the client does not speak NBD")

// serve performs the handshake with a client, and then answers its commands until it disconnects.
func (s *Server) serve(ctx context.Context, raw net.Conn) error {
	c := &conn{Conn: raw, r: bufio.NewReader(raw), log: s.Log}
	if _, err := c.Write([]byte("NBDMAGICIHAVEOPT\x00\x03")); err != nil {
		return err
	}
	var flags [4]byte
	if _, err := io.ReadFull(c.r, flags[:]); err != nil {
		return err
	}

	for {
		var h [16]byte
		if _, err := io.ReadFull(c.r, h[:]); err != nil {
			return err
		}
		opt, n := be.Uint32(h[8:]), be.Uint32(h[12:])
		if be.Uint64(h[:]) != magicOption || n > 1<<16 {
			return errInvalidRequest
		}

		data := make([]byte, n)
		if _, err := io.ReadFull(c.r, data); err != nil {
			return err
		}

		disk, err := s.option(ctx, c, opt, data, flags[3]&2 != 0)
		if err != nil || opt == optAbort {
			return err
		}
		if disk != nil {
			return c.serveCommands(disk)
		}
	}
}

// option answers one option, a request during the handshake. If the option ends the handshake, it returns the disk to
// serve. noZeroes means that the client wants no padding after the reply to optExport.
func (s *Server) option(ctx context.Context, c *conn, opt uint32, data []byte, noZeroes bool) (Disk, error) {
	switch opt {
	case optAbort:
		c.reply(opt, repAck, nil)
	case optStructured:
		c.structured = true
		c.reply(opt, repAck, nil)
	case optListMeta, optSetMeta:
		c.replyContexts(opt, data, !s.HideZeros)
	case optExport:
		d, err := s.Open(ctx, string(data))
		if err != nil {
			return nil, err
		}
		b := be.AppendUint16(be.AppendUint64(nil, uint64(d.Size())), exportFlags)
		if !noZeroes {
			b = append(b, make([]byte, 124)...)
		}
		_, err = c.Write(b)
		return d, err
	case optInfo, optGo:
		if len(data) < 6 || int64(be.Uint32(data))+6 > int64(len(data)) {
			c.reply(opt, repErrInvalid, nil)
			return nil, nil
		}

		name := string(data[4 : 4+be.Uint32(data)])
		d, err := s.Open(ctx, name)
		if err != nil {
			s.Log.Warn("cannot serve a snapshot", "snapshot", name, "err", err)
			c.reply(opt, repErrUnknownExport, []byte(err.Error()))
			return nil, nil
		}

		c.reply(opt, repInfo, be.AppendUint16(be.AppendUint64(be.AppendUint16(nil, infoExport), uint64(d.Size())), exportFlags))
		c.reply(opt, repInfo, be.AppendUint32(be.AppendUint32(be.AppendUint32(be.AppendUint16(nil, infoBlockSize), 1), 64<<10), maxRead))
		c.reply(opt, repAck, nil)
		if opt == optGo {
			return d, nil
		}
	default:
		c.reply(opt, repErrUnsupported, nil)
	}
	return nil, nil
}

// exportFlags tell a client that the disk is read-only, accepts flush and cache commands, and may be opened several
// times. In NBD's terms, they are HAS_FLAGS, READ_ONLY, SEND_FLUSH, CAN_MULTI_CONN and SEND_CACHE.
const exportFlags = 1 | 2 | 4 | 0x100 | 0x400

// reply sends a reply of type typ to the handshake option opt.
func (c *conn) reply(opt, typ uint32, data []byte) {
	b := be.AppendUint64(nil, magicReply)
	b = be.AppendUint32(be.AppendUint32(be.AppendUint32(b, opt), typ), uint32(len(data)))
	_, _ = c.Write(append(b, data...)) // if the connection is broken, the next read reports it
}

// replyContexts answers a request to list or select metadata contexts, the kinds of status that a client can query for
// a range. The server supports only base:allocation, which tells data from zeros, and only if offered is true.
func (c *conn) replyContexts(opt uint32, data []byte, offered bool) {
	queries, ok := parseContexts(data)
	if !ok {
		c.reply(opt, repErrInvalid, nil)
		return
	}

	c.wantsAllocation = false
	found := len(queries) == 0 && opt == optListMeta
	for _, q := range queries {
		found = found || q == allocationContext || (q == "base:" && opt == optListMeta)
	}

	if found && offered {
		c.reply(opt, repMeta, append(be.AppendUint32(nil, 1), allocationContext...))
		c.wantsAllocation = opt == optSetMeta
	}
	c.reply(opt, repAck, nil)
}

// parseContexts returns the names of the metadata contexts in an optListMeta or optSetMeta request. It skips the disk's
// name in front of them.
func parseContexts(b []byte) (out []string, ok bool) {
	text := func() (string, bool) {
		if len(b) < 4 || int64(len(b))-4 < int64(be.Uint32(b)) {
			return "", false
		}
		s := string(b[4 : 4+be.Uint32(b)])
		b = b[4+be.Uint32(b):]
		return s, true
	}

	if _, ok := text(); !ok || len(b) < 4 {
		return nil, false
	}
	n := be.Uint32(b)
	b = b[4:]

	for range n {
		q, ok := text()
		if !ok {
			return nil, false
		}
		out = append(out, q)
	}
	return out, true
}

// serveCommands answers commands, up to eight at once, until the client disconnects.
func (c *conn) serveCommands(d Disk) error {
	slots := make(chan struct{}, 8)
	var wg sync.WaitGroup
	defer wg.Wait()

	for {
		var h [28]byte
		if _, err := io.ReadFull(c.r, h[:]); err != nil {
			return err
		}
		if be.Uint32(h[:]) != magicRequest {
			return errInvalidRequest
		}

		flags, typ, handle, off, n := be.Uint16(h[4:]), be.Uint16(h[6:]), be.Uint64(h[8:]), int64(be.Uint64(h[16:])), be.Uint32(h[24:])
		if typ == cmdDisconnect {
			return nil
		}

		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			c.answer(d, flags, typ, handle, off, n)
		})
	}
}

// answer carries out one command of type typ for n bytes at off. handle is the client's ID for the command, which the
// reply repeats.
func (c *conn) answer(d Disk, flags, typ uint16, handle uint64, off int64, n uint32) {
	switch {
	case off < 0 || off > d.Size()-int64(n), typ == cmdRead && n > maxRead:
		c.fail(handle, einval)
	case typ == cmdRead:
		c.read(d, handle, off, n)
	case typ == cmdFlush, typ == cmdCache:
		c.send(putSimpleReply(make([]byte, 16), 0, handle))
	case typ == cmdStatus && c.wantsAllocation:
		most := maxExtents
		if flags&flagOneExtent != 0 {
			most = 1
		}
		c.status(d, handle, off, n, most)
	case typ == cmdStatus:
		c.fail(handle, einval)
	default: // the export is read-only
		c.fail(handle, eperm)
	}
}

// replyBuffers holds buffers for replies to reads. Without reuse, copying a disk would allocate as many bytes as the
// disk has.
var replyBuffers = sync.Pool{New: func() any { return new([]byte) }}

// read answers a command to read n bytes at off.
func (c *conn) read(d Disk, handle uint64, off int64, n uint32) {
	if c.structured { // if the whole range is zeros, say so in a short chunk instead of sending them
		if e, err := d.Extents(off, int64(n)); err == nil && len(e) == 1 && e[0].Zero && e[0].Len == int64(n) {
			b := make([]byte, 32)
			putChunkHeader(b, chunkHole, handle, 12)
			be.PutUint64(b[20:], uint64(off))
			be.PutUint32(b[28:], n)
			c.send(b)
			return
		}
	}

	head := 16
	if c.structured {
		head = 28
	}
	buf := replyBuffers.Get().(*[]byte)
	defer replyBuffers.Put(buf)
	*buf = slices.Grow((*buf)[:0], head+int(n))
	b := (*buf)[:head+int(n)]

	if k, err := d.ReadAt(b[head:], off); k < int(n) {
		c.log.Error("a guest cannot read a snapshot", "at", off, "err", err)
		c.fail(handle, eio)
		return
	}

	if c.structured {
		putChunkHeader(b, chunkData, handle, 8+n)
		be.PutUint64(b[20:], uint64(off))
	} else {
		putSimpleReply(b, 0, handle)
	}
	c.send(b)
}

// maxExtents limits the ranges (extents) in one status reply, because QEMU accepts a reply of at most 1,000 bytes. QEMU
// then asks again for the rest.
const maxExtents = 100

// status tells the client which parts of the n bytes at off hold data and which are zeros. It lists no more than most
// parts.
func (c *conn) status(d Disk, handle uint64, off int64, n uint32, most int) {
	all, err := d.Extents(off, int64(n))
	if err != nil || len(all) == 0 {
		c.log.Error("a guest cannot read a snapshot's manifest", "at", off, "err", err)
		c.fail(handle, eio)
		return
	}

	all = all[:min(len(all), most)]
	b := make([]byte, 24, 24+8*len(all))
	be.PutUint32(b[20:], 1)
	for _, e := range all {
		f := uint32(0)
		if e.Zero {
			f = 1 | stateZero
		}
		b = be.AppendUint32(be.AppendUint32(b, uint32(e.Len)), f)
	}
	putChunkHeader(b, chunkStatus, handle, uint32(len(b)-20))
	c.send(b)
}

// putSimpleReply writes the header of an unstructured reply with the error number e into b, and returns b.
func putSimpleReply(b []byte, e uint32, handle uint64) []byte {
	be.PutUint32(b, magicSimple)
	be.PutUint32(b[4:], e)
	be.PutUint64(b[8:], handle)
	return b
}

// putChunkHeader writes the header of a structured reply that has a single chunk with n bytes of payload.
func putChunkHeader(b []byte, typ uint16, handle uint64, n uint32) {
	be.PutUint32(b, magicChunk)
	be.PutUint16(b[4:], 1)
	be.PutUint16(b[6:], typ)
	be.PutUint64(b[8:], handle)
	be.PutUint32(b[16:], n)
}

// fail replies to a command with the error number e.
func (c *conn) fail(handle uint64, e uint32) {
	if !c.structured {
		c.send(putSimpleReply(make([]byte, 16), e, handle))
		return
	}
	b := make([]byte, 26)
	putChunkHeader(b, chunkError, handle, 6)
	be.PutUint32(b[20:], e)
	c.send(b)
}

// send writes a complete reply. If that fails, it closes the connection, which ends serveCommands.
func (c *conn) send(b []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, err := c.Write(b); err != nil {
		_ = c.Close()
	}
}
