package delivery

import (
	"context"
	"io"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

const imageService = "vmie.amazonaws.com"

// imageSource is aws:SourceArn for the trust policy of a role.
func imageSource(owner model.Owned) string { return owner.ARNOf("vmie", "*") }

// GrantImage lets an import (GetObject) or an export (PutObject) use an object with the permissions of the named role, or
// with the caller's if role is empty.
func GrantImage(env *kit.Env, c *action.Call, permission string, b *model.Bucket, key, role string) (g model.BucketGrant, err error) {
	if err := objects.CheckKey(key); err != nil {
		return g, apierr.New("InvalidParameterValue", "%s", apierr.From(err).Message)
	}
	if store.Accounts.Get(c, b.Account).Locked() {
		return g, s3.ErrDisabled
	}
	if found := store.IdentitiesByName.First(c, store.IAMName(c.Account, model.IAMRole, role)); found != nil {
		role = found.ARN()
	} else if role != "" && !arn.Is(role) {
		role = arn.IAM(c.Account, "role/"+role)
	}
	g = model.BucketGrant{Name: b.Name, Account: b.Account}
	if g.Caller, err = env.Delegate(c, imageService, role, imageSource(c.Owner())); err != nil {
		return g, err
	}
	acting, err := env.ActFor(c.Context, c.Tx, c.Owner(), g.Caller, imageSource(c.Owner()))
	if err != nil {
		return g, err
	}
	need := s3.Permission(acting, permission, b, key)
	if permission == "GetObject" && env.Access.UsesKey(acting, need, existingTags) {
		return g, nil // a transaction must not wait for the tags; ReadImport decides
	}
	return g, env.Require(acting, need)
}

func (s Service) actForImage(ctx context.Context, owner model.Owned, g model.BucketGrant) (*action.Call, *objects.Bucket, error) {
	c, err := s.Env.ActFor(ctx, s.DB.Stale().ReadOnly(), owner, g.Caller, imageSource(owner))
	if err != nil {
		return nil, nil, err
	}
	b, err := open(s.Env, c, g)
	return c, b, err
}

// ReadImport opens the file that a snapshot is imported from.
func (s Service) ReadImport(ctx context.Context, snapshot *model.Snapshot) (file io.ReadCloser, size int64, err error) {
	c, b, err := s.actForImage(ctx, snapshot.Owned, snapshot.Import.Grant)
	if err != nil {
		return nil, 0, err
	}
	resp, err := Read(s.Env, c, b, snapshot.Import.Object, "")
	if err != nil {
		return nil, 0, err
	}
	return resp.Body, resp.ContentLength, nil
}

// WriteExport stores the file of an export.
func (s Service) WriteExport(ctx context.Context, t *model.ImageTask, file io.Reader, size int64) error {
	c, b, err := s.actForImage(ctx, t.Owned, t.Grant)
	if err != nil {
		return err
	}
	if err := s.Env.Require(c, s3.Permission(c, "PutObject", b.Bucket, t.Object)); err != nil {
		return err
	}
	s3.UseKeysAs(s.Env, c, b)
	return b.Put(ctx, t.Object, nil, file, size)
}
