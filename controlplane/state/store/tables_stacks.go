package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of CloudFormation.
var (
	Stacks        = Define("stacks", byQuota, func(r *model.Stack) string { return r.ID }).Since(21).Shown()
	StacksByOwner = byOwner(Stacks)
	// StacksByName has the stacks that are not deleted. Like the next two, it is by Key(account, region, name).
	StacksByName = unique(Stacks, "name", func(r *model.Stack) string {
		if r.Status == model.StackDeleted {
			return ""
		}
		return Key(r.Account, r.Region, r.Name)
	})
	StacksByExport = uniqueEach(Stacks, "export", func(r *model.Stack) (keys []string) {
		for _, o := range r.Outputs {
			if o.Export != "" {
				keys = append(keys, Key(r.Account, r.Region, o.Export))
			}
		}
		return keys
	})
	StacksByImport = byEach(Stacks, "import", func(r *model.Stack) (keys []string) {
		for _, name := range r.Imports {
			keys = append(keys, Key(r.Account, r.Region, name))
		}
		return keys
	})

	// The keys of StackTemplates, StackVersions, StackResources and StackEvents begin with the account.
	StackTemplates = Define("stack_templates", byQuota, func(r *model.StackTemplate) string { return r.ID }).Since(21)

	StackVersions           = Define("stack_versions", byQuota, func(r *model.StackVersion) string { return r.ID }).Since(21)
	StackVersionsByTemplate = byEach(StackVersions, "template", (*model.StackVersion).Templates)

	StackResources           = Define("stack_resources", byQuota, func(r *model.StackResource) string { return r.ID }).Since(21)
	StackResourcesByPhysical = by(StackResources, "physical",
		func(r *model.StackResource) string { return Key(r.Account, r.Region, r.Physical) })

	StackEvents = Define("stack_events", byCountAndAge, func(r *model.StackEvent) string { return r.ID }).Since(21)

	ChangeSets        = Define("change_sets", byQuota, func(r *model.ChangeSet) string { return r.ID }).Since(21).Shown()
	ChangeSetsByOwner = byOwner(ChangeSets)
	ChangeSetsByStack = by(ChangeSets, "stack", func(r *model.ChangeSet) string { return r.Stack })
)

func init() {
	removeWithAccount(Orchestrators,
		inIndex(ChangeSetsByOwner),
		inIndex(StacksByName).listedAs("CloudFormation stacks"),
		inIndex(StacksByOwner),
		inTable(StackResources),
		inTable(StackEvents),
		inTable(StackVersions),
		inTable(StackTemplates),
	)
}
