package delivery_test

import (
	"compress/gzip"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestMain(m *testing.M) {
	objectstest.Main()
	os.Exit(m.Run())
}

// cloud has a real object store with the caller's bucket "mine", and a host's connection to the server.
type cloud struct {
	*servicetest.Caller
	t        *testing.T
	stranger *servicetest.Caller
	service  delivery.Service
	host     agentpb.ControlClient
}

func newCloud(t *testing.T) *cloud {
	t.Parallel()
	c := &cloud{t: t, Caller: servicetest.NewCaller(t, "s3", func(cfg *services.Config) {
		cfg.Objects = objectstest.New(t, objects.Location{})
		cfg.EC2.ImageBuckets = map[string]string{"disks": "/srv/disks"}
	})}
	c.stranger, c.service = c.Root(servicetest.Operator, servicetest.Region), delivery.Service{Env: c.Env, DB: c.DB}
	c.Do(`CreateBucket {"Bucket":"mine"}`)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	c.must(err)
	server := (&dispatch.Server{DB: c.DB, Buckets: c.service}).NewGRPCServer()
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	conn, err := grpc.NewClient(l.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	c.must(err)
	t.Cleanup(func() { conn.Close() })
	c.host = agentpb.NewControlClient(conn)
	return c
}

func (c *cloud) must(err error) {
	c.t.Helper()
	require.NoError(c.t, err)
}

func (c *cloud) fails(err error, want string) {
	c.t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		c.t.Errorf("the error is %v, want %q", err, want)
	}
}

func (c *cloud) bucket(name string) *objects.Bucket { return c.Env.Bucket(c.DB.Stale(), name) }

func (c *cloud) put(bucket, key, text string, header http.Header) {
	c.t.Helper()
	c.must(c.bucket(bucket).Put(c.t.Context(), key, header, strings.NewReader(text), int64(len(text))))
}

// get unpacks a .gz file.
func (c *cloud) get(bucket, key string) string {
	c.t.Helper()
	resp, err := c.bucket(bucket).Get(c.t.Context(), key, "")
	c.must(err)
	defer resp.Body.Close()
	body := resp.Body
	if strings.HasSuffix(key, ".gz") {
		body, err = gzip.NewReader(body)
		c.must(err)
	}
	text, err := io.ReadAll(body)
	c.must(err)
	return string(text)
}

// setPolicy gives a bucket a policy about its objects.
func setPolicy(owner *servicetest.Caller, bucket, effect, principal, condition string) {
	if condition != "" {
		condition = `,"Condition":` + condition
	}
	owner.Do(`PutBucketPolicy {"Bucket":%q,"Policy":%q}`, bucket, fmt.Sprintf(
		`{"Statement":{"Effect":%q,"Principal":%s,"Action":"s3:*","Resource":"arn:aws:s3:::%s/*"%s}}`, effect, principal, bucket, condition))
}

const (
	allButS3 = `{"Effect":"Allow","NotAction":"s3:*","Resource":"*"}`
	allOfS3  = `{"Effect":"Allow","Action":"s3:*","Resource":"*"}`
)
