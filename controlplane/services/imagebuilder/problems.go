package imagebuilder

import (
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	buildFailed = problem.Define(problem.Kind{
		Name: "image-build-failed", Severity: problem.Warning, Needs: "imagebuilder:ListImages",
		Title: "The build of image {name} has failed", Page: "/image-builds",
		Many:       "image builds have failed",
		Remedy:     problem.Remedy{Label: "Show builds", Command: "aws imagebuilder get-image --image-build-version-arn {id}"},
		QuotesHost: true,
	})
	pipelineFailed = problem.Define(problem.Kind{
		Name: "image-pipeline-failed", Severity: problem.Warning, Needs: "imagebuilder:ListImagePipelines",
		Title: "The scheduled build of pipeline {name} has failed", Page: "/image-pipelines/{region}/{name}",
		Many: "image pipelines have failed", List: "/image-pipelines",
		Remedy:     problem.Remedy{Label: "Show pipeline", Command: "aws imagebuilder list-image-pipeline-images --image-pipeline-arn {id}"},
		QuotesHost: true,
	})
)

// problems reports the last build of each image. A pipeline has its own problem only if its build could not begin.
func problems(v store.View, scope problem.Scope) (out []problem.Problem) {
	latest, reported := problem.Latest{}, map[string]bool{}
	for b := range store.ImageBuildsByOwner.Prefix(v, scope.Account) {
		_, path, _ := strings.Cut(b.ID, "/") // NAME/VERSION/BUILD
		name, _, _ := strings.Cut(path, "/")
		work := store.Key(b.Account, b.Region, name)
		switch b.Status {
		case available:
			latest.Succeeded(work, b.Ended)
		case failed:
			latest.Failed(work, b.Ended, buildFailed.Of(b.Owned, b.ID, name, b.Reason))
		}
	}
	out = latest.Problems(v)
	for _, p := range out {
		reported[store.ImageBuilds.Get(v, p.Subject).Pipeline] = true
	}

	for p := range store.BuilderResourcesByOwner.Prefix(v, scope.Account) {
		if p.Problem != "" && !reported[p.ID] {
			_, name, _ := strings.Cut(p.ID, "/")
			out = append(out, pipelineFailed.Of(p.Owned, p.ID, name, p.Problem))
		}
	}
	return out
}
