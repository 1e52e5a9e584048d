package ec2

import (
	"iter"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The quotas of volumes, image tasks and launch templates. An operator can change them.
var (
	quotaVolumes = resource.NewQuota(quota.Quota{
		Name: "volumes-per-region", Default: 5000, Error: "VolumeLimitExceeded",
		Noun: "volumes", AWS: "ebs", Title: "Volumes per Region",
	}, resource.Total(store.VolumesByAccount, nil))
	quotaImageTasks = resource.NewQuota(quota.Quota{
		Name: "image-tasks-per-region", Default: 5, Error: "ResourceLimitExceeded",
		Noun: "concurrent image import and export tasks",
		AWS:  "ec2", Title: "Concurrent image import and export tasks per Region",
	}, resource.Total(store.ImageTasksByAccount, func(t *model.ImageTask) bool { return t.State == model.TaskActive }))
	quotaTemplates = resource.NewQuota(quota.Quota{
		Name: "launch-templates-per-region", Default: 5000, Error: "LaunchTemplateLimitExceeded",
		Noun: "launch templates", AWS: "ec2/L-FB451C26", Title: "Launch templates per Region",
	}, resource.Total(store.LaunchTemplatesByAccount, nil))
	quotaVersions = resource.NewQuota(quota.Quota{
		Name: "versions-per-launch-template", Default: 10000, Error: "LaunchTemplateVersionLimitExceeded",
		Noun: "versions of the launch template", AWS: "ec2/L-142B4294", Title: "Versions per launch template",
	}, resource.Highest(store.LaunchTemplatesByAccount, func(r store.Reader, t *model.LaunchTemplate) int {
		return resource.Count(store.LaunchTemplateVersionsByTemplate.All(r, t.ID), nil)
	}))
)

// Quotas returns all quotas of EC2, EBS and VPCs.
func Quotas() []quota.Quota {
	return slices.Concat(resource.Quotas(), capacityQuotas())
}

// QuotaNames returns the names of the quotas that Deps.Quotas may have, sorted, with their
// defaults.
func QuotaNames() iter.Seq2[string, int] {
	all := map[string]int{}
	for _, q := range Quotas() {
		all[q.Name] = q.Default
	}
	return func(yield func(string, int) bool) {
		for _, name := range slices.Sorted(maps.Keys(all)) {
			if !yield(name, all[name]) {
				return
			}
		}
	}
}
