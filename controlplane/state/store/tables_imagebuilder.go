package store

import (
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of Image Builder.
var (
	BuilderResources        = Define("builder_resources", byQuota, func(r *model.BuilderResource) string { return r.ID }).Since(22).Shown()
	BuilderResourcesByOwner = byOwner(BuilderResources)
	BuilderResourcesByUse   = byEach(BuilderResources, "use", func(r *model.BuilderResource) []string { return r.Uses })

	ImageBuilds           = Define("image_builds", perResource, func(r *model.ImageBuild) string { return r.ID }).Since(22).Shown()
	ImageBuildsByOwner    = byOwner(ImageBuilds)
	ImageBuildsByPipeline = by(ImageBuilds, "pipeline", func(r *model.ImageBuild) string { return r.Pipeline })
	ImageBuildsByEnded    = by(ImageBuilds, "ended", func(r *model.ImageBuild) string { return endedKey(r.Owned, r.Ended) })
)

func init() {
	removeWithAccount(Automation,
		inIndex(ImageBuildsByOwner),
		inIndex(BuilderResourcesByOwner).listedAs("Image Builder resources"),
	)
}
