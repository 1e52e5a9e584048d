package s3_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// newOwner returns the root user of an account that has the bucket "data", in a store that accepts everything.
func newOwner(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "s3", func(cfg *services.Config) { cfg.Objects = servicetest.EmptyStore{} }).Root(servicetest.Account, servicetest.Region)
	c.Do(`CreateBucket {"Bucket":"data"}`)
	return c
}

func secretOf(t *testing.T, c *servicetest.Caller, name string) []byte {
	t.Helper()
	v := c.DB.Stale()
	b := store.Buckets.Get(v, name)
	secret, err := envelope.Decrypt(c.Env.Keys, envelope.Find(v, b.Account, b.Region, envelope.S3Alias), b.Key, model.BucketKeyContext)
	require.NoError(t, err)
	if len(secret) != 32 {
		t.Fatalf("the secret has %d bytes", len(secret))
	}
	return secret
}

func TestEachBucketKeepsItsOwnKey(t *testing.T) {
	c := newOwner(t)
	c.Do(`CreateBucket {"Bucket":"old"}`)
	c.Update(func(tx *store.Tx) error {
		b := *store.Buckets.Get(tx, "old")
		b.Key = nil
		return store.Buckets.Put(tx, &b)
	})
	before := secretOf(t, c, "data")

	loops := s3.With([]string{servicetest.Region}, nil, nil)(c.Env).Loops
	loop := loops[slices.IndexFunc(loops, func(l reconcile.Loop) bool { return l.Name == "bucket-key" })]
	if due := slices.Collect(loop.Keys(c.DB.Stale())); !slices.Equal(due, []string{"old"}) {
		t.Errorf("buckets without a key: %v", due)
	}
	for _, name := range []string{"old", "data", "absent"} {
		_, err := loop.Do(t.Context(), c.DB, name, time.Now())
		require.NoError(t, err)
	}
	c.Do(`DeleteBucketEncryption {"Bucket":"data"}`)
	if !bytes.Equal(secretOf(t, c, "data"), before) || bytes.Equal(secretOf(t, c, "old"), before) {
		t.Error("a key has changed, or two buckets share one")
	}

	id := envelope.Find(c.DB.Stale(), servicetest.Account, servicetest.Region, envelope.S3Alias).ID
	c.Refused("AccessDeniedException", `kms:ScheduleKeyDeletion {"KeyId":%q}`, id)
	c.Refused("AccessDeniedException", `kms:DisableKey {"KeyId":%q}`, id)
	c.Refused("NotAuthorizedException", `kms:DeleteAlias {"AliasName":%q}`, envelope.S3Alias)
}

func TestDefaultEncryption(t *testing.T) {
	const (
		put  = `PutBucketEncryption {"Bucket":"data","ServerSideEncryptionConfiguration":{"Rule":[%s]}}`
		get  = `GetBucketEncryption {"Bucket":"data"}`
		rule = "ServerSideEncryptionConfiguration.Rules.0."
	)
	c := newOwner(t)
	c.Refused("MalformedXML", put, `{},{}`)
	c.Refused("InvalidArgument", put, `{"ApplyServerSideEncryptionByDefault":{"SSEAlgorithm":"AES256","KMSMasterKeyID":"alias/a"}}`)

	c.Do(put, `{"ApplyServerSideEncryptionByDefault":{"SSEAlgorithm":"aws:kms","KMSMasterKeyID":"alias/a"},"BucketKeyEnabled":true}`)
	c.Do(get).Want(rule+"ApplyServerSideEncryptionByDefault.KMSMasterKeyID", "alias/a").Want(rule+"BucketKeyEnabled", "true")
	c.Do(put, `{"BlockedEncryptionTypes":{"EncryptionType":["SSE-C"]}}`)
	c.Do(get).Want(rule+"ApplyServerSideEncryptionByDefault.SSEAlgorithm", "AES256").Want(rule+"BlockedEncryptionTypes.EncryptionType.0", "SSE-C")

	c.Do(`DeleteBucketEncryption {"Bucket":"data"}`)
	c.Refused("ServerSideEncryptionConfigurationNotFoundError", get)
}
