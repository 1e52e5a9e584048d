package repository

import (
	"sync"

	"golang.org/x/sys/unix"
)

// pageSize is the alignment, in bytes, of the addresses and lengths for O_DIRECT I/O, which bypasses the page cache.
const pageSize = 4096

// buffer holds a block, either plain or sealed (compressed and encrypted). Sealing adds at most a page.
type buffer [BlockSize + pageSize]byte

// buffers holds unused buffers. Without reuse, the garbage collector would run after every few blocks.
var buffers = sync.Pool{New: func() any { return new(buffer) }}

func newBuffer() *buffer { return buffers.Get().(*buffer) }

// free returns the buffer for reuse. The caller must not use it afterwards.
func (b *buffer) free() { buffers.Put(b) }

// hugeBuffers returns a fixed set of buffers in huge (2 MiB) memory pages, if the kernel has them. Such a buffer is
// physically contiguous, so an O_DIRECT write hands the disk one memory segment instead of 129 small pages. That
// doubles the write speed when the repository is on a VM's disk.
var hugeBuffers = sync.OnceValue(func() (all []hugeBuffer) {
	const size = 8 << 20
	memory, err := unix.Mmap(-1, 0, size, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
	if err != nil {
		return nil
	}
	_ = unix.Madvise(memory, unix.MADV_HUGEPAGE) // only a hint

	all = make([]hugeBuffer, size/len(buffer{}))
	for n := range all {
		all[n].buffer = (*buffer)(memory[n*len(buffer{}):])
	}
	return all
})

// hugeBuffer is one of hugeBuffers.
type hugeBuffer struct {
	*buffer
	inUse sync.Mutex // locked while a caller has the buffer
}

// newDirectBuffer returns a buffer for O_DIRECT writes: one of hugeBuffers, or an ordinary buffer if all of them are in
// use. Call free to give it back.
func newDirectBuffer() (b *buffer, free func()) {
	all := hugeBuffers()
	for n := range all {
		if all[n].inUse.TryLock() {
			return all[n].buffer, all[n].inUse.Unlock
		}
	}
	b = newBuffer()
	return b, b.free
}

// alignedBytes returns n page-aligned bytes for O_DIRECT. It relies on Go's allocator, which aligns objects larger than
// 32 KiB to a page. If that changed, direct reads would fail with EINVAL, and Folder would fall back to evicting the
// file from the page cache.
func alignedBytes(n int) []byte { return make([]byte, n, max(n, 64<<10)) }
