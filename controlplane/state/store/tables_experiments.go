package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of the Fault Injection Service. Each has an index "account".
var (
	ExperimentTemplates = Define("experiment_templates", func(r *model.ExperimentTemplate) string { return r.ID },
		by("account", func(r *model.ExperimentTemplate) string { return r.Account })).Since(12)

	// Experiments that have not ended are in the index "active", by account. The others are in "ended", by their end.
	Experiments = Define("experiments", func(r *model.Experiment) string { return r.ID },
		by("account", func(r *model.Experiment) string { return r.Account }),
		by("active", func(r *model.Experiment) string {
			if !r.Active() {
				return ""
			}
			return r.Account
		}),
		by("ended", func(r *model.Experiment) string {
			if r.Active() {
				return ""
			}
			return Due(r.Ended)
		})).Since(12)

	// Faults are stored by Key(experiment, action, resource). The index "action" is by Key(experiment, action).
	Faults = Define("faults", func(r *model.Fault) string { return Key(r.Experiment, r.Action, r.Resource) },
		by("account", func(r *model.Fault) string { return r.Account }),
		by("action", func(r *model.Fault) string { return Key(r.Experiment, r.Action) }),
		by("resource", func(r *model.Fault) string { return r.Resource })).Since(12)
)
