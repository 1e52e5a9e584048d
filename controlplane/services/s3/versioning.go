package s3

import (
	"context"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerVersioning(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketVersioning"), getVersioning)
	wire.HandlePrepared(r, writes("PutBucketVersioning"), a.setVersioningInStore, putVersioning)
}

func getVersioning(c *action.Call, in *s3.GetBucketVersioningRequest) (*s3.GetBucketVersioningOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	return &s3.GetBucketVersioningOutput{Status: ptr.NonZero(ptr.Val(b).Versioning)}, err
}

func (a *API) setVersioningInStore(ctx context.Context, in *s3.PutBucketVersioningRequest) (any, error) {
	b, err := Find(action.Of(ctx), in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if in.VersioningConfiguration.Status == nil {
		return nil, apierr.New("IllegalVersioningConfigurationException", "The configuration must have a Status of Enabled or Suspended.")
	}
	if err := checkSuspension(b, *in.VersioningConfiguration.Status); err != nil {
		return nil, err
	}
	return b.ID, a.client(b).SetVersioning(ctx, *in.VersioningConfiguration.Status)
}

func putVersioning(c *action.Call, in *s3.PutBucketVersioningRequest) (*s3.PutBucketVersioningResult, error) {
	return change[s3.PutBucketVersioningResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		if c.Prepared != b.ID {
			return errReplaced
		}
		b.Versioning = *in.VersioningConfiguration.Status
		return checkSuspension(b, b.Versioning)
	})
}
