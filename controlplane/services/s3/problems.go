package s3

import (
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	replicationFailing = problem.Define(problem.Kind{
		Name: "bucket-replication-failing", Severity: problem.Warning, Needs: "s3:GetReplicationConfiguration",
		Title: "The replication of bucket {name} is failing", Page: "/buckets/{name}/settings",
		Many: "buckets are not replicated", List: "/buckets",
		Remedy:     problem.Remedy{Label: "Show settings", Command: "aws s3api get-bucket-replication --bucket {name}"},
		QuotesHost: true,
	})
	bucketKept = problem.Define(problem.Kind{
		Name: "bucket-awaits-recovery", Severity: problem.Warning,
		Title: "Bucket {name} may lack its last writes", Page: "/hosts",
		Many:   "buckets may lack their last writes",
		Remedy: problem.Remedy{Label: "Show hosts", Command: "mica bucket recover {name}"},
	})
)

// problems shares its checks with `mica doctor`. A bucket's ARN has no account, so kit.FindingProblems does not fit.
func problems(v store.View, _ problem.Scope) (out []problem.Problem) {
	for _, f := range replicationFindings(v.ReadOnly()) {
		if b := store.Buckets.Get(v, strings.TrimPrefix(f.Resource, model.BucketARN(""))); b != nil {
			out = append(out, replicationFailing.Of(b.Owned, f.Resource, b.Name, f.Problem))
		}
	}
	for _, f := range keptFindings(v) {
		out = append(out, bucketKept.OfMachine(f.Resource, strings.TrimPrefix(f.Resource, model.BucketARN("")), f.Problem))
	}
	return out
}
