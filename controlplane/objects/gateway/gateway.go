// Package gateway answers S3's operations on objects. It checks a request, authorizes it with Mica's policies, and streams
// it to the engine. The engine receives only the parameters and headers that this package knows.
package gateway

import (
	"errors"
	"net/http"
	"net/url"
	"time"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// New returns the handler for server.Config.Objects.
func New(env *kit.Env) server.ServeObject {
	return func(w http.ResponseWriter, c *server.ObjectCall) (int, error) {
		x := &exchange{ObjectCall: c, env: env, w: w, op: operations[c.Operation], query: c.Request.URL.Query()}
		serve := x.serve
		if c.Form != nil {
			serve = x.serveForm
		}
		err := serve()
		x.extendWrite() // for an error that comes late
		return x.status, err
	}
}

// exchange is one request and its response.
type exchange struct {
	*server.ObjectCall
	env    *kit.Env
	w      http.ResponseWriter
	op     operation
	query  url.Values
	bucket *objects.Bucket
	source *objects.Bucket // of a copy

	out      objects.Request // to the engine
	document []byte          // the body, if it is XML
	tags     model.Tags      // that the request sets
	lock     lockSettings    // that the request sets
	status   int             // once it is written
}

func (x *exchange) serve() (err error) {
	name, key := protocol.SplitS3Path(x.Request.URL.Path)
	x.out = objects.Request{Ticket: objects.Ticket{Operation: x.Operation}, Method: x.Request.Method, Key: key}
	if err := x.takeQuery(); err != nil {
		return err
	}
	if x.bucket, err = x.findBucket(name, "X-Amz-Expected-Bucket-Owner"); err != nil {
		return err
	}
	for _, step := range []func() error{x.checkKey, x.takeHeaders, x.takeSource, x.takeBody} {
		if err := step(); err != nil {
			return err
		}
	}
	if x.Operation == "DeleteObjects" {
		return x.deleteObjects()
	}
	if err := x.Work(len(x.document), x.authorize); err != nil {
		return err
	}
	if x.op.permission == "PutObject" {
		if err := budget.Check(x.Tx, x.bucket.Account); err != nil {
			return x.ofOwner(err)
		}
	}
	if x.Operation == "GetObjectAcl" || x.Operation == "PutObjectAcl" {
		return x.answerACL()
	}
	return x.relay()
}

// ofOwner hides the details of an error about the bucket's account from other accounts.
func (x *exchange) ofOwner(err error) error {
	if x.Identity.Account == x.bucket.Account {
		return err
	}
	return apierr.New(apierr.From(err).Code, "The account that owns the bucket cannot store more.")
}

func (x *exchange) findBucket(name, ownerHeader string) (*objects.Bucket, error) {
	if _, err := s3.Find(x.Call, &name, ptr.NonZero(x.Request.Header.Get(ownerHeader))); err != nil {
		return nil, err
	}
	b := x.env.Bucket(x.Call, name)
	s3.UseKeysAs(x.env, x.Call, b)
	b.Author = s3.AuthorOf(x.Call)
	b.Author.Form = x.Form != nil
	b.Confirm = func() error { return x.confirmStore(b.Bucket) }
	return b, nil
}

// slowWrite is less than the time in which the other servers can give up on this server.
var slowWrite = time.Second

// confirmStore fails if a bucket has left its store during a slow write. Each request begins with a read that needs the quorum,
// but an upload can outlast the failover of a server that was cut off meanwhile.
func (x *exchange) confirmStore(b *model.Bucket) error {
	state, err := x.Newer(slowWrite)
	if err != nil {
		return err
	}

	if now := store.BucketsByStableID.First(state, b.StableID()); now != nil && now.Store != b.Store {
		return errors.New("the bucket has left its store during the write")
	}
	return nil
}

// answerACL treats each object as private. takeHeaders has refused every other ACL.
func (x *exchange) answerACL() error {
	if x.Operation == "PutObjectAcl" {
		if err := x.checkACL(); err != nil {
			return err
		}
	}
	if _, err := x.bucket.ObjectTags(x.Call, x.out.Key, x.query.Get("versionId")); err != nil { // it fails if the object does not exist
		return err
	}
	var body []byte
	if x.Operation == "GetObjectAcl" {
		body = []byte(`<AccessControlPolicy xmlns="` + namespace + `">` + string(s3.OwnerACL(x.bucket.Bucket).AppendXML(nil)) + "</AccessControlPolicy>")
	}
	x.writeXML(http.StatusOK, body)
	return nil
}
