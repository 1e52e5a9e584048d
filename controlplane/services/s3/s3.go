// Package s3 implements S3's actions on buckets, whose settings are rows, and expires objects by lifecycle rules. The
// operations on objects are in package objects/gateway.
package s3

import (
	"context"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// API implements the actions.
type API struct {
	env      *kit.Env
	regions  []string // the first one has the quotas, which count all regions
	limits   quota.Limits
	checkLog CheckLog
}

// CheckLog returns an error if a bucket's server access log may not be written. Package delivery implements it.
type CheckLog func(context.Context, *kit.Env, *store.Tx, *model.Bucket) error

var (
	quotaBuckets = quota.Quota{Name: "buckets", Default: 100, AWS: "s3/L-DC2B2D3D", Title: "General purpose buckets"}
	quotaStorage = quota.Quota{Name: "bucket-storage", Default: 100, AWS: "s3", Title: "Storage in buckets, in TiB", Capacity: true, Per: 1024}
)

var managedPolicies = []kit.Policy{
	{Name: "AmazonS3FullAccess", Description: "Provides full access to S3.", Statements: []string{kit.AllowAll("s3:*")}},
	{
		Name: "AmazonS3ReadOnlyAccess", Description: "Provides read-only access to S3.",
		Statements: []string{kit.AllowAll("s3:Describe*", "s3:Get*", "s3:List*")},
	},
}

// With returns the service's constructor. quotas replace the default values of quotas, by name.
func With(regions []string, quotas map[string]int, checkLog CheckLog) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		a := &API{env: env, regions: regions, limits: quota.Limits{Cloud: quotas}, checkLog: checkLog}
		env.Bucket = a.bucketForServices
		return kit.Service{
			API: s3.Service, Register: a.register, Quotas: []quota.Quota{quotaBuckets, quotaStorage}, Policies: managedPolicies,
			Tags: tagsOf, TagIndex: tagIndex, TagKey: tagKey, ResourcePolicy: policyOf, UnsetKeys: unsetKeys,
			Problems: problems,
			Loops:    []reconcile.Loop{a.expiryLoop(), a.sizeLoop(), a.scrubLoop(), a.keyLoop(), a.replicationLoop()},
			Findings: func(ctx context.Context, tx *store.Tx) []kit.Finding {
				return append(a.findings(ctx, tx), replicationFindings(tx)...)
			},
			Title: "Amazon Simple Storage Service (Amazon S3)",
			Reading: kit.Reading{
				ReadOnly: []string{"Get*", "List*"},
				Audit:    []string{"GetBucket*", "Get*Configuration", "ListAllMyBuckets"},
			},
		}
	}
}

func reads(name string) wire.Spec { return wire.Spec{Service: "s3", Name: name, Resource: "bucket"} }

func writes(name string) wire.Spec {
	return wire.Spec{Service: "s3", Name: name, Resource: "bucket", Mutates: true}
}

func (a *API) register(r *kit.Registry) {
	a.registerBuckets(r)
	a.registerVersioning(r)
	a.registerLock(r)
	registerEncryption(r)
	registerCORS(r)
	a.registerNotifications(r)
	a.registerLogging(r)
	a.registerReplication(r)
	registerTags(r)
	registerPolicy(r)
	registerACL(r)
	registerLifecycle(r)
	registerAbsentSettings(r)
	r.ResourcesOf("s3", resources)
}

// bucketForServices is Env.Bucket. The check is in the client, so that no service can forget it.
func (a *API) bucketForServices(r store.Reader, name string) *objects.Bucket {
	b := a.bucketNamed(r, name)
	if b != nil && store.Accounts.Get(r, b.Account).Locked() {
		b.Refusal = ErrDisabled
	}
	return b
}

func (a *API) bucketNamed(r store.Reader, name string) *objects.Bucket {
	b := store.Buckets.Get(r, name)
	if b == nil || a.env.Objects == nil {
		return nil
	}
	client := a.client(b)
	client.KMS = &objects.KMS{Ring: a.env.Keys, State: r}
	client.Changed = a.changeReporter(b)
	if gib := a.limits.Of(r, b.Account, a.regions[0], &quotaStorage); gib < quota.Unlimited {
		client.Limit = new(max(int64(gib)<<30-objects.UsedElsewhere(r, b), 0))
	}
	return &client
}

func (a *API) client(b *model.Bucket) objects.Bucket {
	return objects.Bucket{Bucket: b, Stores: a.env.Objects}
}

// Find returns any account's bucket. The caller's permissions are checked separately. expectedOwner may be nil.
func Find(c *action.Call, name, expectedOwner *string) (*model.Bucket, error) {
	b := store.Buckets.Get(c, *name)
	if b == nil {
		return nil, errNoSuchBucket
	}
	if b.Account != c.Account && store.Accounts.Get(c, b.Account).Locked() { // the owner gets the reason from Authorize
		return nil, ErrDisabled
	}
	if expectedOwner != nil && *expectedOwner != b.Account {
		return nil, denied("The bucket does not belong to the expected account.")
	}
	return b, nil
}

// change applies edit to a copy of a bucket's row, and stores the copy.
func change[Out any](c *action.Call, name, expectedOwner *string, edit func(*model.Bucket) error) (*Out, error) {
	b, err := Find(c, name, expectedOwner)
	if err != nil {
		return nil, err
	}
	next := *b
	if err := edit(&next); err != nil {
		return nil, err
	}
	return new(Out), store.Buckets.Put(c.Tx, &next)
}

// ErrDisabled is for the buckets of a locked account.
var ErrDisabled = apierr.WithStatus(http.StatusForbidden, "AllAccessDisabled", "All access to this bucket has been disabled.")

var errNoSuchBucket = notFound("NoSuchBucket", "The specified bucket does not exist.")

func notFound(code, format string, args ...any) error {
	return apierr.WithStatus(http.StatusNotFound, code, format, args...)
}

func denied(message string) error {
	return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "%s", message)
}

func invalid(format string, args ...any) error { return apierr.New("InvalidArgument", format, args...) }

func malformed(format string, args ...any) error { return apierr.New("MalformedXML", format, args...) }
