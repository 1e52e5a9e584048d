package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing/fstest"
	"time"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/inspector2"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/inspector"
	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	servicekit "github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// Each inventory has this many packages. Each has 20 advisories, and an instance lacks one or two of the fixes.
const scannedPackages = 500

var scanned = model.Owned{Account: "111111111111", Region: "eu-central-1"}

func inventories(ctx context.Context, instances int) (store.DB, error) {
	files := fstest.MapFS{}
	for n := range 20 * scannedPackages {
		files[fmt.Sprint(n, ".json")] = &fstest.MapFile{Data: fmt.Appendf(nil, `{"id": "CVE-2026-%d", "affected": [{"package": {"ecosystem": "Debian:12", `+
			`"name": "p%d"}, "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "1.%d"}]}]}]}`, n, n/20, n%20)}
	}
	data, err := osv.Read(ctx, files, "debian:12")
	if err != nil {
		return nil, err
	}

	db := store.NewMemory()
	return db, db.Update(ctx, store.Meta{}, func(tx *store.Tx) error {
		err := errors.Join(osv.Save(tx, model.AdvisoryFeed{Release: "debian:12"}, data), store.Inspectors.Put(tx, &model.Inspector{Owned: scanned}))
		for n := range instances {
			x := &model.Inventory{ID: ids.New(ids.Instance), System: "debian:12"}
			for p := range scannedPackages {
				x.Packages = append(x.Packages, model.Package{Name: fmt.Sprint("p", p), Version: fmt.Sprint("1.", 17+(n+p)%2)})
			}
			err = errors.Join(err, store.Inventories.Put(tx, x), store.Instances.Put(tx, &model.Instance{ID: x.ID, Owned: scanned}))
		}
		return err
	})
}

// scanAll counts the findings of all instances with a new service, which remembers no matches.
func scanAll(ctx context.Context, db store.DB) (time.Duration, error) {
	env := servicekit.Install(servicekit.Env{}, iam.New, inspector.New)
	c, err := env.ActFor(ctx, db.Stale().ReadOnly(), scanned, model.Delegation{}, "bench")
	if err != nil {
		return 0, err
	}

	began, findings, in := time.Now(), 0, &api.ListFindingAggregationsRequest{AggregationType: new("AWS_EC2_INSTANCE")}
	for first := true; first || in.NextToken != nil; first = false {
		page, err := servicekit.Do[api.ListFindingAggregationsResponse](env, c, "inspector2:ListFindingAggregations", in)
		if err != nil {
			return 0, err
		}
		for _, r := range page.Responses {
			findings += int(*r.Ec2InstanceAggregation.SeverityCounts.All)
		}
		in.NextToken = page.NextToken
	}
	if findings < store.Instances.Len(c)*scannedPackages*3/2 {
		err = fmt.Errorf("there are only %d findings", findings)
	}
	return time.Since(began), err
}

func scanTimes(ctx context.Context, quick bool) (many, few float64, err error) {
	large, failure := inventories(ctx, pick(quick, 10, 1000))
	small, err := inventories(ctx, pick(quick, 1, 100))
	if err = cmp.Or(failure, err); err != nil {
		return 0, 0, err
	}
	return turns(pick(quick, 1, 5), func() (time.Duration, error) { return scanAll(ctx, large) }, func() (time.Duration, error) { return scanAll(ctx, small) })
}
