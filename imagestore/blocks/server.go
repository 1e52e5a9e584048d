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

// Disk is what a server serves.
type Disk interface {
	io.ReaderAt
	Size() int64
	Extents(off, length int64) ([]repository.Extent, error)
}

// Server serves disks by name, read-only.
type Server struct {
	Open func(ctx context.Context, name string) (Disk, error)
	Log  *slog.Logger
	// Opaque says that clients are not told where a disk is zero. A guest's QEMU that brings a disk over must not ask: when
	// that question fails, as the server has died, QEMU takes the read for done and gives the guest what was in memory.
	Opaque bool
}

// Listen makes the server's socket, in place of one that an earlier process left there.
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

type conn struct {
	net.Conn
	r          *bufio.Reader
	log        *slog.Logger
	structured bool
	meta       bool // it has asked for base:allocation

	mu sync.Mutex // held while a reply is written
}

var errClient = errors.New("the client does not speak NBD")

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
			return errClient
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
			return c.transmit(disk)
		}
	}
}

// option answers one, and returns the disk that it begins to serve, if it does.
func (s *Server) option(ctx context.Context, c *conn, opt uint32, data []byte, noZeroes bool) (Disk, error) {
	switch opt {
	case optAbort:
		c.reply(opt, repAck, nil)
	case optStructured:
		c.structured = true
		c.reply(opt, repAck, nil)
	case optListMeta, optSetMeta:
		c.contexts(opt, data, !s.Opaque)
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
			c.reply(opt, errInvalid, nil)
			return nil, nil
		}
		name := string(data[4 : 4+be.Uint32(data)])
		d, err := s.Open(ctx, name)
		if err != nil {
			s.Log.Warn("cannot serve a snapshot", "snapshot", name, "err", err)
			c.reply(opt, errUnknown, []byte(err.Error()))
			return nil, nil
		}
		c.reply(opt, repInfo, be.AppendUint16(be.AppendUint64(be.AppendUint16(nil, infoExport), uint64(d.Size())), exportFlags))
		c.reply(opt, repInfo, be.AppendUint32(be.AppendUint32(be.AppendUint32(be.AppendUint16(nil, infoBlockSize), 1), 64<<10), maxRead))
		c.reply(opt, repAck, nil)
		if opt == optGo {
			return d, nil
		}
	default:
		c.reply(opt, errUnsup, nil)
	}
	return nil, nil
}

// exportFlags: there are flags, read-only, flushes do nothing, several connections see the same, caching.
const exportFlags = 1 | 2 | 4 | 0x100 | 0x400

func (c *conn) reply(opt, typ uint32, data []byte) {
	b := be.AppendUint64(nil, magicReply)
	b = be.AppendUint32(be.AppendUint32(be.AppendUint32(b, opt), typ), uint32(len(data)))
	_, _ = c.Write(append(b, data...)) // the next read fails too
}

func (c *conn) contexts(opt uint32, data []byte, has bool) {
	queries, ok := parseContexts(data)
	if !ok {
		c.reply(opt, errInvalid, nil)
		return
	}
	c.meta = false
	found := len(queries) == 0 && opt == optListMeta
	for _, q := range queries {
		found = found || q == allocation || (q == "base:" && opt == optListMeta)
	}
	if found && has {
		c.reply(opt, repMeta, append(be.AppendUint32(nil, 1), allocation...))
		c.meta = opt == optSetMeta
	}
	c.reply(opt, repAck, nil)
}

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

func (c *conn) transmit(d Disk) error {
	slots := make(chan struct{}, 8)
	var wg sync.WaitGroup
	defer wg.Wait()
	for {
		var h [28]byte
		if _, err := io.ReadFull(c.r, h[:]); err != nil {
			return err
		}
		if be.Uint32(h[:]) != magicRequest {
			return errClient
		}
		flags, typ, handle, off, n := be.Uint16(h[4:]), be.Uint16(h[6:]), be.Uint64(h[8:]), int64(be.Uint64(h[16:])), be.Uint32(h[24:])
		if typ == cmdDisc {
			return nil
		}
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			c.answer(d, flags, typ, handle, off, n)
		})
	}
}

func (c *conn) answer(d Disk, flags, typ uint16, handle uint64, off int64, n uint32) {
	switch {
	case off < 0 || off > d.Size()-int64(n), typ == cmdRead && n > maxRead:
		c.fail(handle, einval)
	case typ == cmdRead:
		c.read(d, handle, off, n)
	case typ == cmdFlush, typ == cmdCache:
		c.send(simple(make([]byte, 16), 0, handle))
	case typ == cmdStatus && c.meta:
		most := mostExtents
		if flags&flagOne != 0 {
			most = 1
		}
		c.status(d, handle, off, n, most)
	case typ == cmdStatus:
		c.fail(handle, einval)
	default: // it is read-only
		c.fail(handle, eperm)
	}
}

// replyBuffers are reused because a restore would otherwise allocate as many bytes as the disk has.
var replyBuffers = sync.Pool{New: func() any { return new([]byte) }}

func (c *conn) read(d Disk, handle uint64, off int64, n uint32) {
	if c.structured { // who brings over all of a disk reads what is zero, too
		if e, err := d.Extents(off, int64(n)); err == nil && len(e) == 1 && e[0].Zero && e[0].Len == int64(n) {
			b := make([]byte, 32)
			chunk(b, chunkHole, handle, 12)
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
		chunk(b, chunkData, handle, 8+n)
		be.PutUint64(b[20:], uint64(off))
	} else {
		simple(b, 0, handle)
	}
	c.send(b)
}

// mostExtents are sent at once: QEMU takes an answer of at most 1,000 bytes. For the rest it asks again.
const mostExtents = 100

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
	chunk(b, chunkStatus, handle, uint32(len(b)-20))
	c.send(b)
}

func simple(b []byte, e uint32, handle uint64) []byte {
	be.PutUint32(b, magicSimple)
	be.PutUint32(b[4:], e)
	be.PutUint64(b[8:], handle)
	return b
}

// chunk writes the head of a reply's only chunk.
func chunk(b []byte, typ uint16, handle uint64, n uint32) {
	be.PutUint32(b, magicChunk)
	be.PutUint16(b[4:], 1)
	be.PutUint16(b[6:], typ)
	be.PutUint64(b[8:], handle)
	be.PutUint32(b[16:], n)
}

func (c *conn) fail(handle uint64, e uint32) {
	if !c.structured {
		c.send(simple(make([]byte, 16), e, handle))
		return
	}
	b := make([]byte, 26)
	chunk(b, chunkError, handle, 6)
	be.PutUint32(b[20:], e)
	c.send(b)
}

func (c *conn) send(b []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, err := c.Write(b); err != nil {
		_ = c.Close()
	}
}
