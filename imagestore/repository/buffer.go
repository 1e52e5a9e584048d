package repository

import (
	"sync"
	"unsafe"
)

// pageSize is the alignment that O_DIRECT needs of addresses and lengths.
const pageSize = 4096

// buffer holds a block, plain or sealed. Sealing adds less than a page.
type buffer [BlockSize + pageSize]byte

// buffers are reused because the garbage collector would otherwise run for every few blocks.
var buffers = sync.Pool{New: func() any { return (*buffer)(alignedBytes(len(buffer{}))) }}

func newBuffer() *buffer { return buffers.Get().(*buffer) }

func (b *buffer) free() { buffers.Put(b) }

// alignedBytes returns n bytes that begin at a page boundary.
func alignedBytes(n int) []byte {
	b := make([]byte, n+pageSize)
	skip := int(-uintptr(unsafe.Pointer(&b[0])) % pageSize)
	return b[skip : skip+n : skip+n]
}
