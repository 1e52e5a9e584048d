package console

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io"
)

const (
	// maxScreenPixels is the largest screen that is read. The guest chooses the size of its screen, and could otherwise
	// exhaust this process's memory.
	maxScreenPixels = 4096 * 2304
	// maxScreenshotBytes is the size limit of a screenshot in EC2's API. The JPEG quality is lowered until the picture
	// fits.
	maxScreenshotBytes = 100 << 10
)

// Screenshot reads one picture of a guest's screen from QEMU's server for VNC, the remote display protocol of RFC 6143,
// and returns it as a JPEG. Other viewers stay connected.
func Screenshot(vnc io.ReadWriter) ([]byte, error) {
	c := &vncClient{r: bufio.NewReader(vnc), w: vnc}
	picture := c.readScreen()
	if c.err != nil {
		return nil, fmt.Errorf("guest display: %w", c.err)
	}

	var out bytes.Buffer
	for _, quality := range []int{85, 60, 35, 10} {
		out.Reset()
		if err := jpeg.Encode(&out, picture, &jpeg.Options{Quality: quality}); err != nil || out.Len() <= maxScreenshotBytes {
			return out.Bytes(), err
		}
	}
	return out.Bytes(), nil
}

// vncClient is a minimal VNC client. After the first error, it reads and writes nothing.
type vncClient struct {
	r   *bufio.Reader
	w   io.Writer
	err error
}

func (c *vncClient) read(n int) []byte {
	b := make([]byte, n)
	if c.err == nil {
		_, c.err = io.ReadFull(c.r, b)
	}
	return b
}

func (c *vncClient) skip(n uint32) {
	if c.err == nil {
		_, c.err = io.CopyN(io.Discard, c.r, int64(n))
	}
}

func (c *vncClient) write(b ...byte) {
	if c.err == nil {
		_, c.err = c.w.Write(b)
	}
}

// fail sets the client's error, unless it already has one.
func (c *vncClient) fail(why string) {
	if c.err == nil {
		c.err = errors.New(why)
	}
}

// readScreen performs the VNC handshake and reads one full picture. The caller must check c.err.
func (c *vncClient) readScreen() *image.RGBA {
	u16 := func(b []byte) int { return int(binary.BigEndian.Uint16(b)) }
	const noPassword, shared = 1, 1

	// Agree on the protocol version and on no authentication.
	c.read(12) // the server's version
	c.write([]byte("RFB 003.008\n")...)
	if !bytes.Contains(c.read(int(c.read(1)[0])), []byte{noPassword}) {
		c.fail("the VNC server requires a password")
	}
	c.write(noPassword)
	c.read(4)       // the result of the authentication; after a failure, the server disconnects
	c.write(shared) // ClientInit: share the display, and do not disconnect other viewers

	// The ServerInit message has the screen's size and the desktop's name.
	head := c.read(24)
	c.skip(binary.BigEndian.Uint32(head[20:])) // the name is not needed
	size := image.Rect(0, 0, u16(head), u16(head[2:]))
	if size.Empty() || size.Dx()*size.Dy() > maxScreenPixels {
		c.fail(fmt.Sprintf("unsupported size of %d by %d pixels", size.Dx(), size.Dy()))
		return nil
	}

	// SetPixelFormat: four bytes per pixel, in the order of image.RGBA.
	c.write(0, 0, 0, 0, 32, 24, 0, 1, 0, 255, 0, 255, 0, 255, 0, 8, 16, 0, 0, 0)
	c.write(2, 0, 0, 1, 0, 0, 0, 0)                           // SetEncodings: uncompressed pixels only
	c.write(append([]byte{3, 0, 0, 0, 0, 0}, head[:4]...)...) // FramebufferUpdateRequest: the whole screen

	const update, bell = 0, 2
	kind := c.read(1)[0]
	for kind == bell {
		kind = c.read(1)[0]
	}
	if kind != update {
		c.fail("the VNC server sent no image")
	}

	// The update is a list of rectangles, each with a header and raw pixels.
	picture := image.NewRGBA(size)
	for n := u16(c.read(3)[1:]); n > 0 && c.err == nil; n-- {
		h := c.read(12)
		part := image.Rect(0, 0, u16(h[4:]), u16(h[6:])).Add(image.Pt(u16(h), u16(h[2:])))
		if !part.In(size) || binary.BigEndian.Uint32(h[8:]) != 0 {
			c.fail("the size changed during the screenshot")
		}
		// Skip an empty rectangle: its position may be outside the picture, and would index out of range.
		for y := part.Min.Y; y < part.Max.Y && !part.Empty() && c.err == nil; y++ {
			copy(picture.Pix[picture.PixOffset(part.Min.X, y):], c.read(4*part.Dx())) // JPEG ignores the fourth byte
		}
	}
	return picture
}
