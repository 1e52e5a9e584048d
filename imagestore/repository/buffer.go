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

// directBuffers lends buffers that lie in huge pages, if the kernel has them. A direct write from such a buffer is one segment
// for the disk instead of 129, which has doubled the speed of a virtual disk.
var directBuffers = sync.OnceValue(func() chan *buffer {
	const size = 8 << 20
	memory, err := unix.Mmap(-1, 0, size, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
	if err != nil {
		memory = alignedBytes(size)
	} else {
		_ = unix.Madvise(memory, unix.MADV_HUGEPAGE) // only a hint
	}

	free := make(chan *buffer, size/len(buffer{}))
	for n := range cap(free) {
		free <- (*buffer)(memory[n*len(buffer{}):])
	}
	return free
})

// alignedBytes returns n bytes for O_DIRECT. Go's allocator gives objects above 32 KiB pages of their own, as it
// does a buffer. If that changed, direct reads would fail with EINVAL and Folder would evict the file instead.
func alignedBytes(n int) []byte { return make([]byte, n, max(n, 64<<10)) }
