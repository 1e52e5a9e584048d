package engine

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/versity/versitygw/backend/s3proxy"
	"github.com/versity/versitygw/s3response"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/base/ptr"
)

// external is versitygw's proxy to another S3 store. Each of Mica's buckets is a bucket there.
type external struct {
	*s3proxy.S3Proxy
	client *s3.Client
}

func openExternal(at objects.Location) (store, error) {
	key, secret := os.Getenv("AWS_ACCESS_KEY_ID"), os.Getenv("AWS_SECRET_ACCESS_KEY")
	if key == "" || secret == "" {
		return nil, errors.New("the external store needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the server's environment")
	}
	client := s3.New(s3.Options{
		BaseEndpoint: &at.Endpoint, Region: at.Region, UsePathStyle: true,
		Credentials:                credentials.NewStaticCredentialsProvider(key, secret, ""),
		Retryer:                    aws.NopRetryer{}, // a body cannot be sent twice
		RequestChecksumCalculation: aws.RequestChecksumCalculationWhenRequired,
		ResponseChecksumValidation: aws.ResponseChecksumValidationWhenRequired,
	})
	proxy, err := s3proxy.NewWithClient(context.Background(), client, "")
	return &external{proxy, client}, err
}

func (e *external) CreateBucket(ctx context.Context, in *s3.CreateBucketInput, acl []byte) error {
	if _, err := e.client.HeadBucket(ctx, &s3.HeadBucketInput{Bucket: in.Bucket}); err == nil {
		return nil
	}
	return e.S3Proxy.CreateBucket(ctx, in, acl)
}

// DeleteBucket checks first, because some stores delete a bucket with its objects.
func (e *external) DeleteBucket(ctx context.Context, bucket string) error {
	page, err := e.ListObjectVersions(ctx, &s3.ListObjectVersionsInput{Bucket: &bucket, MaxKeys: new(int32(1))})
	if err != nil {
		return err
	}
	if len(page.Versions)+len(page.DeleteMarkers) > 0 {
		return refusal(http.StatusConflict, "BucketNotEmpty", "The bucket is not empty. Delete all objects and their versions first.")
	}
	return e.S3Proxy.DeleteBucket(ctx, bucket)
}

// PutObject and UploadPart do not pass on a checksum from a trailer, because it is not known when the request to the store
// begins. The engine checks it.
func (e *external) PutObject(ctx context.Context, in s3response.PutObjectInput) (s3response.PutObjectOutput, error) {
	body := holdLastByte(in.Body)
	in.Body, in.ChecksumAlgorithm = body, ""
	out, err := e.S3Proxy.PutObject(ctx, in)
	return out, cmp.Or(body.Detach(), err)
}

func (e *external) UploadPart(ctx context.Context, in *s3.UploadPartInput) (*s3.UploadPartOutput, error) {
	body := holdLastByte(in.Body)
	in.Body, in.ChecksumAlgorithm = body, ""
	out, err := e.S3Proxy.UploadPart(ctx, in)
	return out, cmp.Or(body.Detach(), err)
}

func (e *external) CreateMultipartUpload(ctx context.Context, in s3response.CreateMultipartUploadInput) (s3response.InitiateMultipartUploadResult, error) {
	in.ChecksumAlgorithm, in.ChecksumType = "", ""
	return e.S3Proxy.CreateMultipartUpload(ctx, in)
}

func (e *external) CopyObject(ctx context.Context, in s3response.CopyObjectInput) (s3response.CopyObjectOutput, error) {
	if ifMatch, ifNoneMatch := writeConditions(ctx); ifMatch != nil || ifNoneMatch != nil {
		return s3response.CopyObjectOutput{}, refusal(http.StatusNotImplemented, "NotImplemented", "This cloud's store does not support conditional copies.")
	}
	return e.S3Proxy.CopyObject(ctx, in)
}

// holdLastByte passes on a body's last byte only after the body's digests have been checked. The store thus never receives
// a complete body that Mica refuses.
func holdLastByte(r io.Reader) *objects.SharedBody {
	return &objects.SharedBody{From: lookahead{bufio.NewReader(r)}}
}

type lookahead struct{ r *bufio.Reader }

func (l lookahead) Read(p []byte) (int, error) {
	n, err := l.r.Read(p)
	if err == nil {
		_, err = l.r.Peek(1)
	}
	if err != nil && err != io.EOF {
		return 0, err
	}
	return n, err
}

func (e *external) usage(ctx context.Context, prefix string) (total int64, err error) {
	for pages := s3.NewListBucketsPaginator(e.client, &s3.ListBucketsInput{}); pages.HasMorePages(); {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return 0, err
		}
		for _, b := range page.Buckets {
			if !strings.HasPrefix(ptr.Val(b.Name), prefix) {
				continue
			}
			if err := errors.Join(e.addVersions(ctx, b.Name, &total), e.addUploads(ctx, b.Name, &total)); err != nil {
				return 0, err
			}
		}
	}
	return total, nil
}

func (e *external) addVersions(ctx context.Context, bucket *string, total *int64) error {
	for pages := s3.NewListObjectVersionsPaginator(e.client, &s3.ListObjectVersionsInput{Bucket: bucket}); pages.HasMorePages(); {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return err
		}
		for _, v := range page.Versions {
			*total += charge(ptr.Val(v.Size))
		}
	}
	return nil
}

func (e *external) addUploads(ctx context.Context, bucket *string, total *int64) error {
	for pages := s3.NewListMultipartUploadsPaginator(e.client, &s3.ListMultipartUploadsInput{Bucket: bucket}); pages.HasMorePages(); {
		page, err := pages.NextPage(ctx)
		if err != nil {
			return err
		}
		for _, u := range page.Uploads {
			for parts := s3.NewListPartsPaginator(e.client, &s3.ListPartsInput{Bucket: bucket, Key: u.Key, UploadId: u.UploadId}); parts.HasMorePages(); {
				page, err := parts.NextPage(ctx)
				if err != nil {
					break // the upload may have ended meanwhile
				}
				for _, p := range page.Parts {
					*total += charge(ptr.Val(p.Size))
				}
			}
		}
	}
	return nil
}
