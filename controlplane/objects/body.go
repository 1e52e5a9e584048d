package objects

import (
	"io"
	"sync"
)

// SharedBody lends a request's body to an HTTP client, which may go on reading after it has returned a response.
type SharedBody struct {
	From io.Reader

	mu       sync.Mutex
	detached bool
	err      error // the first one of From, which may be io.EOF
}

// Read implements io.Reader.
func (b *SharedBody) Read(p []byte) (n int, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case b.err != nil:
	case b.detached:
		return 0, io.ErrClosedPipe
	default:
		n, b.err = b.From.Read(p)
	}
	return n, b.err
}

// Detach waits for a read in progress, and makes later reads fail. It returns the error of From, if there was one.
func (b *SharedBody) Detach() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.detached = true
	if b.err == io.EOF {
		return nil
	}
	return b.err
}
