package engine

import (
	"bufio"
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"hash"
	"io"
	"net/http"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var (
	errChunks         = apierr.New("InvalidRequest", "The aws-chunked encoding of the body is malformed.")
	errChunkSignature = apierr.WithStatus(http.StatusForbidden, "SignatureDoesNotMatch", "The signature of a chunk or of the trailer does not match.")
)

// maxTrailerLines has room for a checksum, a signature and the empty lines between them.
const maxTrailerLines = 16

// chunkReader decodes an aws-chunked body. It returns a chunk's data before it has checked the chunk's signature, which is safe
// because nothing is published before the end.
type chunkReader struct {
	from       *bufio.Reader
	signing    *objects.ChunkSigning // nil if the chunks are not signed
	hasTrailer bool
	trailer    map[string]string

	left              int64 // in the current chunk
	begun             bool
	hash              hash.Hash
	claimed, previous string // signatures
	err               error
}

func newChunkReader(r io.Reader, signing *objects.ChunkSigning, hasTrailer bool) *chunkReader {
	c := &chunkReader{from: bufio.NewReader(r), signing: signing, hasTrailer: hasTrailer, trailer: map[string]string{}}
	if signing != nil {
		c.hash, c.previous = sha256.New(), signing.Seed
	}
	return c
}

func (c *chunkReader) Read(p []byte) (int, error) {
	if c.left == 0 && c.err == nil {
		c.err = c.nextChunk()
	}
	if c.err != nil {
		return 0, c.err
	}
	n, err := c.from.Read(p[:min(int64(len(p)), c.left)])
	c.left -= int64(n)
	if c.signing != nil {
		c.hash.Write(p[:n])
	}
	if err == io.EOF {
		err = errIncomplete
	}
	return n, err
}

func (c *chunkReader) line() (string, error) {
	text, err := c.from.ReadSlice('\n')
	switch err {
	case io.EOF:
		err = errIncomplete
	case bufio.ErrBufferFull:
		err = errChunks
	}
	return strings.TrimRight(string(text), "\r\n"), err
}

// nextChunk ends the current chunk and begins the next one. It returns io.EOF after the last chunk.
func (c *chunkReader) nextChunk() error {
	if c.begun {
		if rest, err := c.line(); err != nil {
			return err
		} else if rest != "" {
			return errChunks
		}
		if err := c.checkChunk(); err != nil {
			return err
		}
	}

	head, err := c.line()
	if err != nil {
		return err
	}
	size, signature, _ := strings.Cut(head, ";chunk-signature=")
	n, err := strconv.ParseUint(size, 16, 63)
	if err != nil {
		return errChunks
	}
	c.left, c.claimed, c.begun = int64(n), signature, true
	if n > 0 {
		return nil
	}
	if err := c.checkChunk(); err != nil {
		return err
	}
	return c.readTrailer()
}

func (c *chunkReader) checkChunk() error {
	if c.signing == nil {
		return nil
	}
	defer c.hash.Reset()
	return c.checkSignature("PAYLOAD", fmt.Sprintf("%x\n%x", sha256.Sum256(nil), c.hash.Sum(nil)))
}

func (c *chunkReader) checkSignature(kind, digests string) error {
	at, mac := c.signing.Time.UTC(), hmac.New(sha256.New, c.signing.Key)
	fmt.Fprintf(mac, "AWS4-HMAC-SHA256-%s\n%s\n%s/%s/s3/aws4_request\n%s\n%s",
		kind, at.Format("20060102T150405Z"), at.Format("20060102"), c.signing.Region, c.previous, digests)
	if c.previous = fmt.Sprintf("%x", mac.Sum(nil)); !hmac.Equal([]byte(c.previous), []byte(c.claimed)) {
		return errChunkSignature
	}
	return nil
}

// readTrailer reads to the end of the body. SDKs differ in their line ends and empty lines.
func (c *chunkReader) readTrailer() error {
	signed := ""
	for lines := 0; ; lines++ {
		text, err := c.line()
		if err != nil && err != errIncomplete {
			return err
		}
		if name, value, found := strings.Cut(text, ":"); lines == maxTrailerLines || (text != "" && (!found || !c.hasTrailer)) {
			return errChunks
		} else {
			value = strings.TrimSpace(value)
			if name == "x-amz-trailer-signature" {
				c.claimed = value
			} else if found {
				c.trailer[http.CanonicalHeaderKey(name)] = value
				signed += strings.ToLower(name) + ":" + value + "\n"
			}
		}
		if err != nil {
			break
		}
	}
	if c.signing != nil && c.hasTrailer {
		if err := c.checkSignature("TRAILER", fmt.Sprintf("%x", sha256.Sum256([]byte(signed)))); err != nil {
			return err
		}
	}
	return io.EOF
}
