package repository

import (
	"sync"

	"golang.org/x/sys/unix"
)

// pageSize is the alignment that O_DIRECT needs of addresses and lengths.
const pageSize = 4096

// buffer holds a block, plain or sealed. Sealing adds at most a page.
type buffer [BlockSize + pageSize]byte

// buffers are reused because the garbage collector would otherwise run for every few blocks.
var buffers = sync.Pool{New: func() any { return new(buffer) }}

func newBuffer() *buffer { return buffers.Get().(*buffer) }

func (b *buffer) free() { buffers.Put(b) }

// hugeBuffers lie in huge pages, if the kernel has them. A direct write from such a buffer is one segment for the disk instead of
// 129, which has doubled the speed of a virtual disk.
var hugeBuffers = sync.OnceValue(func() (all []lentBuffer) {
	const size = 8 << 20
	memory, err := unix.Mmap(-1, 0, size, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
	if err != nil {
		return nil
	}
	_ = unix.Madvise(memory, unix.MADV_HUGEPAGE) // only a hint

	all = make([]lentBuffer, size/len(buffer{}))
	for n := range all {
		all[n].buffer = (*buffer)(memory[n*len(buffer{}):])
	}
	return all
})

type lentBuffer struct {
	*buffer
	inUse sync.Mutex
}

// newDirectBuffer returns one of hugeBuffers, or an ordinary buffer if all of them are in use.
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

// alignedBytes returns n bytes for O_DIRECT. Go's allocator gives objects above 32 KiB pages of their own, as it
// does a buffer. If that changed, direct reads would fail with EINVAL and Folder would evict the file instead.
func alignedBytes(n int) []byte { return make([]byte, n, max(n, 64<<10)) }
