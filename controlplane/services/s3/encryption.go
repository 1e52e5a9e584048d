package s3

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/seal"
)

const (
	// maxKeyID is the limit of KMS for the name of a key.
	maxKeyID = 2048
	// customerKeys is the name of SSE-C among the blocked types of encryption.
	customerKeys = "SSE-C"
)

func registerEncryption(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketEncryption"), getEncryption)
	wire.Handle(r, writes("PutBucketEncryption"), putEncryption)
	wire.Handle(r, writes("DeleteBucketEncryption"), deleteEncryption)
}

func getEncryption(c *action.Call, in *s3.GetBucketEncryptionRequest) (*s3.GetBucketEncryptionOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	e := b.Encryption
	if e.Algorithm == "" {
		return nil, lacks("ServerSideEncryptionConfigurationNotFoundError", "encryption")
	}

	rule := &s3.ServerSideEncryptionRule{
		ApplyServerSideEncryptionByDefault: &s3.ServerSideEncryptionByDefault{SSEAlgorithm: &e.Algorithm, KMSMasterKeyID: ptr.NonZero(e.KeyID)},
		BucketKeyEnabled:                   &e.BucketKey,
	}
	if e.BlockCustomerKeys {
		rule.BlockedEncryptionTypes = &s3.BlockedEncryptionTypes{EncryptionType: []string{customerKeys}}
	}
	cfg := &s3.ServerSideEncryptionConfiguration{Rules: []*s3.ServerSideEncryptionRule{rule}}
	return &s3.GetBucketEncryptionOutput{ServerSideEncryptionConfiguration: cfg}, nil
}

// putEncryption does not look for the KMS key, as S3 does not. Each upload needs the key, and its caller's permission to use it.
func putEncryption(c *action.Call, in *s3.PutBucketEncryptionRequest) (*s3.PutBucketEncryptionResult, error) {
	return change[s3.PutBucketEncryptionResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		rules := in.ServerSideEncryptionConfiguration.Rules
		if len(rules) != 1 {
			return malformed("The encryption configuration must have exactly one rule.")
		}

		byDefault, blocked := ptr.Val(rules[0].ApplyServerSideEncryptionByDefault), ptr.Val(rules[0].BlockedEncryptionTypes).EncryptionType
		b.Encryption = model.BucketEncryption{
			Algorithm: ptr.Or(byDefault.SSEAlgorithm, model.EncryptionS3), KeyID: ptr.Val(byDefault.KMSMasterKeyID),
			BucketKey: ptr.Val(rules[0].BucketKeyEnabled), BlockCustomerKeys: slices.Contains(blocked, customerKeys),
		}
		switch e := b.Encryption; {
		case e.KeyID != "" && e.Algorithm != model.EncryptionKMS:
			return invalid("KMSMasterKeyID requires the algorithm aws:kms.")
		case len(e.KeyID) > maxKeyID:
			return invalid("KMSMasterKeyID is longer than %d characters.", maxKeyID)
		case e.BlockCustomerKeys && slices.Contains(blocked, "NONE"):
			return invalid("The blocked encryption types cannot have both NONE and SSE-C.")
		}
		return nil
	})
}

func deleteEncryption(c *action.Call, in *s3.DeleteBucketEncryptionRequest) (*s3.DeleteBucketEncryptionResult, error) {
	return change[s3.DeleteBucketEncryptionResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		b.Encryption = model.BucketEncryption{}
		return nil
	})
}

// needsKey is also true for a key that was lost with the servers' key file. It is false during an account's removal, which could
// otherwise leave a new KMS key behind.
func (a *API) needsKey(r store.Reader, b *model.Bucket) bool {
	if b == nil || !r.Knows(schema.BucketEncryption) || store.Accounts.Get(r, b.Account).Removing() {
		return false
	}
	k := envelope.Of(r, b.Key)
	if k == nil {
		return true
	}
	_, err := envelope.DecryptEvenIfDisabled(a.env.Keys, k, b.Key, model.BucketKeyContext)
	return errors.Is(err, seal.ErrNoKey)
}

// addKey sets b.Key if the bucket needs a key. The caller stores the row. While the servers have no key file, it does nothing.
func (a *API) addKey(tx *store.Tx, b *model.Bucket) error {
	if !a.needsKey(tx, b) {
		return nil
	}
	managed, err := envelope.Managed(tx, a.env.Keys, b.Owned, envelope.S3Alias)
	if errors.Is(err, seal.ErrNoKey) {
		return nil
	} else if err != nil {
		return fmt.Errorf("create the KMS key %s: %w", envelope.S3Alias, err)
	}

	b.Key, err = envelope.Encrypt(a.env.Keys, managed, sse.Random(sse.SecretSize), model.BucketKeyContext)
	return err
}

// keyLoop gives keys to the buckets that need one, including those of suspended accounts.
func (a *API) keyLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "bucket-key", Interval: 10 * time.Second,
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.Buckets, store.Buckets.List(v), func(b *model.Bucket) bool { return a.needsKey(v, b) })
		},
		Do: func(ctx context.Context, db store.DB, name string, _ time.Time) (time.Duration, error) {
			return 0, db.Update(ctx, store.Meta{Action: "CreateBucketKey", Actor: "s3"}, func(tx *store.Tx) error {
				b := store.Buckets.Get(tx, name)
				if !a.needsKey(tx, b) {
					return nil
				}
				next := *b
				if err := a.addKey(tx, &next); err != nil || bytes.Equal(next.Key, b.Key) {
					return err
				}
				return store.Buckets.Put(tx, &next)
			})
		},
	}
}
