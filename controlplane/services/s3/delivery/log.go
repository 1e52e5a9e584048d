package delivery

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"net/http"
	"path"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// Log is a trail, a flow log, a bucket's access log or one of a load balancer's logs.
type Log struct {
	owner   model.Owned
	grant   model.BucketGrant
	service string // the principal in bucket policies
	source  string // aws:SourceArn
	// folder returns the folder of the objects of a time in UTC.
	folder func(time.Time) string
}

// logService is the principal for flow logs and network load balancers.
const logService = "delivery.logs.amazonaws.com"

func dailyFolder(prefix string, owner model.Owned, service string) func(time.Time) string {
	return func(at time.Time) string {
		return path.Join(prefix, "AWSLogs", owner.Account, service, owner.Region, at.Format("2006/01/02"))
	}
}

// Grant returns the log's grant after the caller has named a bucket, or the zero value if the name is only a folder's.
// previous is the name that the log had before. Clients repeat unchanged settings, so repeating a name never selects a
// bucket that a stranger has created since.
func (l Log) Grant(env *kit.Env, c *action.Call, name, previous string) (g model.BucketGrant, err error) {
	switch b := store.Buckets.Get(c, name); {
	case b != nil && (name != previous || b.Account == c.Account):
		g = model.BucketGrant{Name: name, Account: b.Account, Token: cmp.Or(l.grant.Token, rand.Text())}
	case name == previous && l.grant.Is():
		g = l.grant
	default:
		return g, nil
	}
	g.Caller, err = env.Delegate(c, l.service, "", l.source)
	return g, err
}

// Check returns an error if the log has a bucket and may not write to it now.
func (l Log) Check(ctx context.Context, env *kit.Env, tx *store.Tx) error {
	if !l.grant.Is() {
		return nil
	}
	const longestName = 200
	folder := l.folder(tx.Now().UTC())
	if objects.CheckKey(folder+"/"+strings.Repeat("x", longestName)) != nil || objects.HasOddSegment(folder) {
		return apierr.New("InvalidArgument", "The prefix is too long, or cannot be a part of an object's key.")
	}
	if strings.Count("/"+folder+"/", "/AWSLogs/") > 1 { // it could pass for the folder of the account that the prefix names
		return apierr.New("InvalidArgument", "The prefix must not contain the folder AWSLogs.")
	}
	return l.checkKey(ctx, env, tx, folder+"/*")
}

// checkKey returns an error if the bucket's policy or its default encryption would refuse a key.
func (l Log) checkKey(ctx context.Context, env *kit.Env, tx *store.Tx, key string) error {
	b, err := l.authorize(ctx, env, tx, key)
	if err != nil || b.Encryption.Algorithm != model.EncryptionKMS {
		return err
	}
	l.useKeys(ctx, env, tx, b)
	return b.CheckDefaultEncryption(key)
}

// authorize returns the bucket if its policy allows the service to write a key. In the log's own account, the permission
// of the user who configured the log is also enough, unless the policy denies the service.
func (l Log) authorize(ctx context.Context, env *kit.Env, tx *store.Tx, key string) (*objects.Bucket, error) {
	b, err := open(env, tx, l.grant)
	if err != nil {
		return nil, err
	}
	need := func(c *action.Call) wire.Resource {
		return s3.Permission(c, "PutObject", b.Bucket, key).With("s3:x-amz-acl", "bucket-owner-full-control")
	}
	asService := need(&action.Call{Identity: action.Identity{Account: l.owner.Account}}).
		With("aws:SourceAccount", l.owner.Account).With("aws:SourceArn", l.source)
	effect, err := iam.DecideForService(tx, l.service, asService)
	if err != nil || effect == policy.Allowed {
		return b, err
	}

	cause := ""
	if effect == policy.ImplicitDeny && b.Account == l.owner.Account {
		c, err := env.ActFor(ctx, tx, l.owner, l.grant.Caller, l.source)
		if err != nil {
			cause = ", because the user or role that set up the delivery is gone"
		} else if env.Require(c, need(c)) == nil {
			return b, nil
		}
	}
	return nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied",
		"Access denied for the bucket %s%s. Allow s3:PutObject for the service %s in the bucket's policy.", b.Name, cause, l.service)
}

// put keeps an object that exists. A repeated delivery then adds no version, and no host can change delivered records.
func (s Service) put(ctx context.Context, l Log, key string, content []byte) error {
	tx := s.DB.Stale().ReadOnly()
	b, err := l.authorize(ctx, s.Env, tx, key)
	if err != nil {
		return err
	}
	l.useKeys(ctx, s.Env, tx, b)
	err = b.Put(ctx, key, http.Header{"If-None-Match": {"*"}}, bytes.NewReader(content), int64(len(content)))
	if apierr.Is(err, "PreconditionFailed") {
		return nil
	}
	return err
}

// useKeys lets a log use a KMS key whose policy allows the service, or that the user who configured the log may use.
func (l Log) useKeys(ctx context.Context, env *kit.Env, tx *store.Tx, b *objects.Bucket) {
	b.KMS.Allow = func(operation string, k *model.KMSKey, encryption map[string]string) error {
		asService := s3.KeyPermission(operation, k, encryption).With("aws:SourceAccount", l.owner.Account).With("aws:SourceArn", l.source)
		if !k.Managed && env.Access.KeyAllows(&action.Call{Context: ctx, Tx: tx, Identity: action.Identity{Account: k.Account}}, l.service, asService) {
			return nil
		}
		c, err := env.ActFor(ctx, tx, l.owner, l.grant.Caller, l.source)
		if err != nil {
			return err
		}
		return s3.MayUseKey(env, c, operation, k, encryption)
	}
}

// Trail describes a trail.
func Trail(t *model.Trail) Log {
	return Log{t.Owned, t.Grant, "cloudtrail.amazonaws.com", t.ARNOf("cloudtrail", "trail/"+t.Name), dailyFolder(t.Prefix, t.Owned, "CloudTrail")}
}

// PutTrail writes an object of a trail that has a grant.
func (s Service) PutTrail(ctx context.Context, t *model.Trail, key string, content []byte) error {
	return s.put(ctx, Trail(t), key, content)
}

// minuteLayout is the form of the time in an object's name.
const minuteLayout = "20060102T1504Z"

// identify returns a batch's time, and the part of its object's name that is random at AWS.
func identify(batch *agentpb.LogBatch) (at time.Time, id string) {
	sum := sha256.Sum256(fmt.Append(nil, batch.HostId, " ", batch.BeganUnixNano))
	return time.Unix(0, batch.BeganUnixNano).UTC(), fmt.Sprintf("%x", sum[:8])
}

func gzipped(content []byte) []byte {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write(content) // a buffer does not fail
	_ = z.Close()
	return packed.Bytes()
}
