// Package engine is the child process that stores S3 objects. It runs versitygw's request handlers on a Unix socket, over a
// directory or an external store. ../DESIGN.md says what Mica adds to versitygw, and why.
package engine

import (
	"context"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"syscall"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/gofiber/fiber/v3"
	"github.com/gofiber/fiber/v3/middleware/recover"
	"github.com/versity/versitygw/auth"
	"github.com/versity/versitygw/backend"
	"github.com/versity/versitygw/s3api/controllers"
	"github.com/versity/versitygw/s3api/middlewares"
	"github.com/versity/versitygw/s3api/utils"
	"github.com/versity/versitygw/s3err"

	"github.com/micacloud/mica/controlplane/objects"
)

// maxParts is S3's limit for one upload.
const maxParts = 10_000

// store is a back end that can count its bytes.
type store interface {
	backend.Backend
	// usage returns the bytes that count for the quota, in all buckets whose IDs have a prefix.
	usage(ctx context.Context, prefix string) (int64, error)
}

// Main reads an objects.EngineConfig from in, and serves until in is closed. It changes the working directory and the umask.
func Main(in io.Reader, out io.Writer) error {
	var cfg objects.EngineConfig
	if err := json.NewDecoder(in).Decode(&cfg); err != nil {
		return fmt.Errorf("read the configuration from standard input: %w", err)
	}
	syscall.Umask(0o077)
	open := openFolder
	if cfg.Location.Dir == "" {
		open = openExternal
	}
	s, err := open(cfg.Location)
	if err != nil {
		return err
	}
	_ = os.Remove(cfg.Socket) // of an earlier engine; Listen reports any problem
	l, err := net.Listen("unix", cfg.Socket)
	if err != nil {
		return err
	}
	ended := make(chan error, 2)
	go func() {
		ended <- newApp(newMetered(s), cfg.Secret).Listener(l, fiber.ListenConfig{DisableStartupMessage: true})
	}()
	go func() {
		_, err := io.Copy(io.Discard, in)
		ended <- err
	}()
	fmt.Fprintln(out, objects.EngineReady)
	return <-ended
}

// newApp dispatches by the ticket instead of versitygw's router, so the operation that runs is the one that was authorized.
func newApp(be store, secret string) *fiber.App {
	app := fiber.New(fiber.Config{
		StreamRequestBody: true, DisablePreParseMultipartForm: true, DisableDefaultContentType: true,
		ReadBufferSize: 32 << 10, WriteBufferSize: 128 << 10,
	})
	handlers := operations(be)
	app.Use(recover.New(recover.Config{EnableStackTrace: true}))
	app.All("/:bucket/*", func(c fiber.Ctx) error {
		if subtle.ConstantTimeCompare([]byte(c.Get(objects.HeaderSecret)), []byte(secret)) != 1 {
			c.Response().SetConnectionClose()
			return fiber.ErrForbidden
		}
		body := newRequestBody(c)
		defer func() {
			if !body.ended { // fasthttp would read the rest as the next request
				c.Response().SetConnectionClose()
			}
		}()
		return controllers.ProcessController(c, func(c fiber.Ctx) (*controllers.Response, error) {
			t, err := prepare(c, body)
			if err != nil {
				return &controllers.Response{}, err
			}
			if handlers[t.Operation] == nil {
				return &controllers.Response{}, s3err.GetAPIError(s3err.ErrNotImplemented)
			}
			resp, err := handlers[t.Operation](c)
			return resp, clientError(err)
		}, "", &controllers.Services{})
	})
	return app
}

type ticketKey struct{}

func ticketOf(ctx context.Context) *objects.Ticket { return ctx.Value(ticketKey{}).(*objects.Ticket) }

// prepare does what versitygw's middleware would do after it had authenticated its root user.
func prepare(c fiber.Ctx, body *requestBody) (*objects.Ticket, error) {
	t, err := objects.ParseTicket(c.Get(objects.HeaderTicket))
	if err != nil {
		return nil, err
	}
	if err := middlewares.DecodeURL(c); err != nil {
		return nil, err
	}
	c.Locals(ticketKey{}, t)
	utils.ContextKeyAccount.Set(c, auth.Account{Role: auth.RoleAdmin})
	utils.ContextKeyIsRoot.Set(c, true)
	utils.ContextKeyRegion.Set(c, "")
	utils.ContextKeyParsedAcl.Set(c, auth.ACL{})
	if s := t.Source; s != nil {
		source := s.BucketID + "/" + strings.NewReplacer("+", "%20", "%2F", "/").Replace(url.QueryEscape(s.Key))
		if s.Version != "" {
			source += "?versionId=" + url.QueryEscape(s.Version)
		}
		c.Request().Header.Set("X-Amz-Copy-Source", source)
	}
	return t, prepareBody(c, t, body)
}

func operations(be store) map[string]controllers.Controller {
	c := controllers.New(be, auth.NewIAMServiceSingle(auth.Account{}), nil, nil, nil, false, true, "", maxParts)
	onBucket := func(do func(ctx context.Context, bucket string) error) controllers.Controller {
		return func(c fiber.Ctx) (*controllers.Response, error) {
			return &controllers.Response{}, do(c.RequestCtx(), c.Params("bucket"))
		}
	}
	return map[string]controllers.Controller{
		"GetObject": c.GetObject, "HeadObject": c.HeadObject, "GetObjectAttributes": c.GetObjectAttributes,
		"PutObject": c.PutObject, "CopyObject": c.CopyObject, "DeleteObject": c.DeleteObject,
		"GetObjectTagging": c.GetObjectTagging, "PutObjectTagging": c.PutObjectTagging, "DeleteObjectTagging": c.DeleteObjectTagging,
		"ListObjects": c.ListObjects, "ListObjectsV2": c.ListObjectsV2, "ListObjectVersions": withMilliseconds(c.ListObjectVersions),
		"CreateMultipartUpload": c.CreateMultipartUpload, "UploadPart": c.UploadPart, "UploadPartCopy": c.UploadPartCopy,
		"CompleteMultipartUpload": c.CompleteMultipartUpload, "AbortMultipartUpload": c.AbortMultipartUpload,
		"ListParts": c.ListParts, "ListMultipartUploads": c.ListMultipartUploads,

		"DeleteBucket": onBucket(be.DeleteBucket),
		"CreateBucket": onBucket(func(ctx context.Context, bucket string) error {
			return be.CreateBucket(ctx, &s3.CreateBucketInput{Bucket: &bucket}, nil)
		}),
		"HeadBucket": onBucket(func(ctx context.Context, bucket string) error {
			_, err := be.HeadBucket(ctx, &s3.HeadBucketInput{Bucket: &bucket})
			return err
		}),
		"MeasureBucket": func(c fiber.Ctx) (*controllers.Response, error) {
			size, err := be.usage(c.RequestCtx(), c.Params("bucket"))
			return &controllers.Response{Headers: map[string]*string{"Mica-Bucket-Size": new(strconv.FormatInt(size, 10))}}, err
		},
		"PutBucketVersioning": onBucket(func(ctx context.Context, bucket string) error {
			return be.PutBucketVersioning(ctx, bucket, types.BucketVersioningStatus(ticketOf(ctx).Versioning))
		}),
	}
}

var errDiskFull = refusal(http.StatusInsufficientStorage, "InsufficientStorage",
	"The disk that holds the buckets is full. Delete objects, or ask the operator for more space.")

func refusal(status int, code, format string, args ...any) error {
	return s3err.APIError{HTTPStatusCode: status, Code: code, Description: fmt.Sprintf(format, args...)}
}

// clientError unwraps an S3 error, because versitygw reports a wrapped one as an internal error.
func clientError(err error) error {
	if e, ok := errors.AsType[s3err.S3Error](err); ok {
		return e
	}
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return errDiskFull
	}
	return err
}
