package engine

import (
	"cmp"
	"io"
	"net/http"

	"github.com/gofiber/fiber/v3"
	"github.com/versity/versitygw/s3api/middlewares"
	"github.com/versity/versitygw/s3api/utils"

	"github.com/micacloud/mica/controlplane/objects"
)

var errIncomplete = refusal(http.StatusBadRequest, "IncompleteBody", "The request's body is shorter than its Content-Length.")

// requestBody fails if the connection ends early. fasthttp reports that as the end of the body, and versitygw would then
// store the part that had arrived.
type requestBody struct {
	from    io.Reader
	missing int64 // bytes; negative if the length is unknown
	ended   bool
}

func newRequestBody(c fiber.Ctx) *requestBody {
	const chunked = -1
	b := &requestBody{from: c.Request().BodyStream(), missing: int64(c.Request().Header.ContentLength())}
	b.ended = b.from == nil || b.missing <= 0 && b.missing != chunked
	return b
}

func (b *requestBody) Read(p []byte) (int, error) {
	if b.ended {
		return 0, io.EOF
	}
	n, err := b.from.Read(p)
	b.missing -= int64(n)
	if err != nil && (err != io.EOF || b.missing > 0) {
		return n, errIncomplete
	}
	b.ended = err == io.EOF || b.missing == 0
	return n, nil
}

// prepareBody makes the handler see only a body that matches the request's digests and signatures.
func prepareBody(c fiber.Ctx, t *objects.Ticket, body *requestBody) (err error) {
	if t.Operation != "PutObject" && t.Operation != "UploadPart" {
		document, err := io.ReadAll(body) // the gateway has bounded and checked it
		c.Request().SetBodyRaw(document)
		return err
	}
	var checked io.Reader = body
	switch digest := c.Get("X-Amz-Content-Sha256"); {
	case utils.IsStreamingPayload(digest):
		s := cmp.Or(t.Chunks, &objects.ChunkSigning{})
		checked, err = utils.NewChunkReader(c, body, utils.AuthData{Signature: s.Seed, Region: s.Region}, "", s.Key, s.Time)
	case digest != "" && !utils.IsSpecialPayload(digest):
		checked, err = utils.NewHashReader(body, digest, utils.HashTypeSha256Hex)
	}
	if err != nil {
		return err
	}
	utils.ContextKeyBodyReader.Set(c, checked)
	return middlewares.VerifyChecksums(true, false, false)(c)
}
