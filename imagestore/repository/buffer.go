package repository

import "sync"

// pageSize is the alignment that O_DIRECT needs of addresses and lengths.
const pageSize = 4096

// buffer holds a block, plain or sealed. Sealing adds less than a page.
type buffer [BlockSize + pageSize]byte

// buffers are reused because the garbage collector would otherwise run for every few blocks.
var buffers = sync.Pool{New: func() any { return new(buffer) }}

func newBuffer() *buffer { return buffers.Get().(*buffer) }

func (b *buffer) free() { buffers.Put(b) }

// alignedBytes returns n bytes for O_DIRECT. Go's allocator gives objects above 32 KiB pages of their own, as it
// does a buffer. If that changed, direct reads would fail with EINVAL and Folder would evict the file instead.
func alignedBytes(n int) []byte { return make([]byte, n, max(n, 64<<10)) }
