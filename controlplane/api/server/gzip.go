package server

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
)

// unpack decompresses a body. Amazon's clients gzip a PutMetricData of more than 10 KB. The signature covers the
// compressed body, and the limits apply to the decompressed body.
func (c *exchange) unpack(raw []byte) ([]byte, error) {
	if c.r.Header.Get("Content-Encoding") != "gzip" {
		return raw, nil
	}
	z, err := gzip.NewReader(bytes.NewReader(raw))
	if err == nil {
		c.body.from = http.MaxBytesReader(c.w, z, c.maxBody())
		raw, err = io.ReadAll(c.body)
	}
	if err != nil {
		return nil, bodyError(err, c.maxBody())
	}
	c.r.Header.Del("Content-Encoding")
	return raw, nil
}
