package engine

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/md5"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"hash"
	"io"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var errIncomplete = apierr.New("IncompleteBody", "The request's body does not have the length that it declares.")

// payload is the data of an upload. It returns its last bytes only after it has checked the length, the digests and the
// signatures, so no store receives a complete body that Mica refuses.
type payload struct {
	from *bufio.Reader
	size int64 // -1 if it is unknown
	read int64
	err  error // io.EOF once all is checked

	sha256, md5 digest
	// given is the checksum that the client asks for. Its value is empty if the client sent none, or sends it in a trailer.
	given     checksum.Sum
	inTrailer bool
	chunks    *chunkReader
	hashes    map[checksum.Algorithm]hash.Hash
	parallel  *parallelHash
}

// digest is a value that the data must have, or nil.
type digest []byte

func newPayload(r objects.Request) (p *payload, err error) {
	p = &payload{size: r.Length, hashes: map[checksum.Algorithm]hash.Hash{}}
	body := cmp.Or(r.Body, io.MultiReader())
	switch form := r.Header.Get("X-Amz-Content-Sha256"); {
	case strings.HasPrefix(form, "STREAMING-"):
		if p.size, err = strconv.ParseInt(r.Header.Get("X-Amz-Decoded-Content-Length"), 10, 64); err != nil || p.size < 0 {
			return nil, errIncomplete
		}
		p.chunks = newChunkReader(body, r.Chunks, strings.HasSuffix(form, "-TRAILER"))
		body = p.chunks
	case len(form) == 2*sha256.Size:
		p.sha256, _ = hex.DecodeString(form) // the gateway has checked its form
		p.compute("SHA256")
	}
	p.from = bufio.NewReaderSize(body, 16) // it only looks ahead

	if values, ok := r.Header["Content-Md5"]; ok {
		if p.md5 = (checksum.Sum{Algorithm: checksum.MD5, Value: values[0]}).Bytes(); p.md5 == nil {
			return nil, apierr.New("InvalidDigest", "The Content-MD5 you specified is not valid.")
		}
		p.compute(checksum.MD5)
	}
	if p.given, err = givenChecksum(r); err != nil {
		return nil, err
	}
	if name := r.Header.Get("X-Amz-Trailer"); name != "" {
		a := checksum.OfHeader(name)
		if a == "" || p.chunks == nil || p.given.Value != "" || cmp.Or(p.given.Algorithm, a) != a {
			return nil, apierr.New("InvalidRequest", "x-amz-trailer must name the request's only checksum, and needs an aws-chunked body.")
		}
		p.given.Algorithm, p.inTrailer = a, true
	}
	if p.given.Algorithm != "" {
		p.compute(p.given.Algorithm)
	}
	return p, nil
}

// givenChecksum returns the checksum in a request's headers, or only the algorithm that they name.
func givenChecksum(r objects.Request) (sum checksum.Sum, err error) {
	for name := range r.Header {
		if a := checksum.OfHeader(name); a != "" && sum.Algorithm != "" {
			return sum, apierr.New("InvalidRequest", "A request can have only one x-amz-checksum header.")
		} else if a != "" {
			sum = checksum.Sum{Algorithm: a, Value: r.Header.Get(name)}
		}
	}
	named := checksum.Algorithm(strings.ToUpper(cmp.Or(r.Header.Get("X-Amz-Sdk-Checksum-Algorithm"), r.Header.Get(checksum.HeaderAlgorithm))))
	if named != "" && !named.Known() {
		return sum, apierr.New("InvalidRequest", "The checksum algorithm %q is not supported.", apierr.Clip(string(named)))
	}
	sum.Algorithm = cmp.Or(sum.Algorithm, named)
	return sum, nil
}

// compute adds an algorithm. Call it before the first Read.
func (p *payload) compute(a checksum.Algorithm) {
	const worthAGoroutine = 1 << 20
	switch {
	case p.hashes[a] != nil:
	case a == checksum.MD5 && p.size >= worthAGoroutine: // MD5 takes longer than all other work together
		p.parallel = newParallelHash(md5.New())
		p.hashes[a] = p.parallel
	default:
		p.hashes[a] = a.New()
	}
}

// sum returns a checksum after the end of the data.
func (p *payload) sum(a checksum.Algorithm) checksum.Sum { return a.Of(p.hashes[a]) }

func (p *payload) etag() string {
	return `"` + hex.EncodeToString(p.hashes[checksum.MD5].Sum(nil)) + `"`
}

func (p *payload) close() {
	if p.parallel != nil {
		p.parallel.wait()
	}
}

func (p *payload) Read(b []byte) (int, error) {
	if p.err != nil || len(b) == 0 {
		return 0, p.err
	}
	n, err := p.from.Read(b)
	for _, h := range p.hashes {
		h.Write(b[:n])
	}
	if p.read += int64(n); err == nil && (p.size < 0 || p.read >= p.size) {
		_, err = p.from.Peek(1)
	}

	switch {
	case p.size >= 0 && p.read > p.size, errors.Is(err, io.ErrUnexpectedEOF):
		err = errIncomplete
	case err == io.EOF:
		err = cmp.Or(p.check(), io.EOF)
	case err == nil && p.read == p.size: // more data follows
		err = errIncomplete
	}
	p.err = err
	if err != nil && err != io.EOF {
		return 0, err
	}
	return n, err
}

func (p *payload) check() error {
	if p.size >= 0 && p.read != p.size {
		return errIncomplete
	}
	if p.sha256 != nil && !bytes.Equal(p.sha256, p.hashes["SHA256"].Sum(nil)) {
		return apierr.New("XAmzContentSHA256Mismatch", "The provided 'x-amz-content-sha256' header does not match what was computed.")
	}
	if p.md5 != nil && !bytes.Equal(p.md5, p.hashes[checksum.MD5].Sum(nil)) {
		return apierr.New("BadDigest", "The Content-MD5 you specified did not match what we received.")
	}
	if p.inTrailer {
		if p.given.Value = p.chunks.trailer[p.given.Algorithm.Header()]; p.given.Value == "" {
			return apierr.New("MalformedTrailerError", "The trailer lacks the checksum that x-amz-trailer names.")
		}
	}
	if p.given.Value != "" && p.sum(p.given.Algorithm) != p.given {
		return badChecksum(p.given.Algorithm)
	}
	return nil
}

func badChecksum(a checksum.Algorithm) error {
	return apierr.New("BadDigest", "The %s you specified did not match the calculated checksum.", a)
}

// parallelHash hashes in a goroutine, while its writer goes on.
type parallelHash struct {
	hash.Hash
	filling    []byte
	full, free chan []byte
	done       chan struct{}
}

func newParallelHash(h hash.Hash) *parallelHash {
	const buffers, size = 4, 128 << 10
	p := &parallelHash{Hash: h, full: make(chan []byte, buffers), free: make(chan []byte, buffers), done: make(chan struct{})}
	for range buffers {
		p.free <- make([]byte, 0, size)
	}
	p.filling = <-p.free
	go func() {
		defer close(p.done)
		for b := range p.full {
			h.Write(b)
			p.free <- b[:0]
		}
	}()
	return p
}

func (p *parallelHash) Write(b []byte) (int, error) {
	for rest := b; len(rest) > 0; {
		n := min(len(rest), cap(p.filling)-len(p.filling))
		if p.filling, rest = append(p.filling, rest[:n]...), rest[n:]; len(p.filling) == cap(p.filling) {
			p.full <- p.filling
			p.filling = <-p.free
		}
	}
	return len(b), nil
}

// wait ends the goroutine. No Write may follow.
func (p *parallelHash) wait() {
	if p.filling != nil {
		p.full <- p.filling
		p.filling = nil
		close(p.full)
	}
	<-p.done
}

func (p *parallelHash) Sum(b []byte) []byte {
	p.wait()
	return p.Hash.Sum(b)
}
