package agentpb

import (
	"io"
)

// SendObject sends first, and then first.Size bytes of a file. It returns io.EOF only if send does.
func SendObject(send func(*ObjectData) error, first *ObjectData, file io.Reader) error {
	err := send(first)
	for left := first.Size; left > 0 && err == nil; left -= ObjectChunk {
		data := make([]byte, min(left, ObjectChunk))
		if _, err := io.ReadFull(file, data); err != nil {
			return unexpected(err)
		}
		err = send(&ObjectData{Data: data})
	}
	return err
}

// ObjectReader reads the messages that SendObject sends after the first one.
type ObjectReader struct {
	Recv    func() (*ObjectData, error)
	Missing int64 // bytes that have not been read

	data []byte
}

// Read implements io.Reader. A stream that ends early is an error.
func (r *ObjectReader) Read(p []byte) (int, error) {
	if r.Missing <= 0 {
		return 0, io.EOF
	}
	for len(r.data) == 0 {
		next, err := r.Recv()
		if err != nil {
			return 0, unexpected(err)
		}
		r.data = next.Data
	}
	n := copy(p, r.data)
	r.data, r.Missing = r.data[n:], r.Missing-int64(n)
	return n, nil
}

func unexpected(err error) error {
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	return err
}
