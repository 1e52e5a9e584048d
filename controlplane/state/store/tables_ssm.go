package store

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of Systems Manager.
var (
	Parameters        = Define("parameters", byQuota, func(r *model.Parameter) string { return r.ID }).Since(2)
	ParametersByOwner = byOwner(Parameters)

	ParameterVersions = Define("parameter_versions", byQuota,
		func(r *model.ParameterVersion) string { return r.ID }).Since(2)

	ManagedNodes = Define("managed_nodes", perResource,
		func(r *model.ManagedNode) string { return r.ID }).Since(11)
	ManagedNodesByOwner = byOwner(ManagedNodes)

	Inventories = Define("inventories", onePerResource, func(r *model.Inventory) string { return r.ID }).Since(11)

	PatchStates = Define("patch_states", onePerResource, func(r *model.PatchState) string { return r.ID }).Since(11)

	// Documents and their versions are also indexed by their primary keys, because Count needs an index.
	SSMDocuments      = Define("ssm_documents", byQuota, func(r *model.SSMDocument) string { return r.ID }).Since(11).Shown()
	SSMDocumentsByKey = by(SSMDocuments, "key", func(r *model.SSMDocument) string { return r.ID })

	SSMDocumentVersions = Define("ssm_document_versions", byQuota,
		func(r *model.SSMDocumentVersion) string { return r.ID }).Since(11)
	SSMDocumentVersionsByKey = by(SSMDocumentVersions, "key", func(r *model.SSMDocumentVersion) string { return r.ID })

	Commands         = Define("commands", byCountAndAge, func(r *model.Command) string { return r.ID }).Since(11).Shown()
	CommandsByNewest = by(Commands, "newest",
		func(r *model.Command) string { return Key(r.Account, r.Region, NewestFirst(r.Requested, r.ID)) })
	CommandsByEnded = by(Commands, "ended", func(r *model.Command) string { return endedKey(r.Owned, r.Ended) })

	Invocations = Define("invocations", byCountAndAge,
		func(r *model.Invocation) string { return r.ID }).Since(11)
	InvocationsByOwner   = byOwner(Invocations)
	InvocationsByCommand = by(Invocations, "command", func(r *model.Invocation) string { return r.Command })
	InvocationsByStatus  = by(Invocations, "status",
		func(r *model.Invocation) string { return Key(string(r.Status), r.Command) })

	// StepOutputsByBlock has a key for each block, so that Count returns the space that an account uses.
	StepOutputs = Define("step_outputs", oldestDeleted,
		func(r *model.StepOutput) string { return r.ID }).Since(11)
	StepOutputsByBlock = byEach(StepOutputs, "block", func(r *model.StepOutput) (keys []string) {
		for n := range int(r.Blocks) {
			keys = append(keys, Key(r.Account, Due(r.Created), strconv.Itoa(n)))
		}
		return keys
	})

	SSMAssociations = Define("ssm_associations", byQuota,
		func(r *model.SSMAssociation) string { return r.ID }).Since(11).Shown()
	SSMAssociationsByOwner = byOwner(SSMAssociations)

	AssociationResults = Define("association_results", onePerResource,
		func(r *model.AssociationResult) string { return r.ID }).Since(11)
	AssociationResultsByAssociation = by(AssociationResults, "association",
		func(r *model.AssociationResult) string { return r.Association })
	AssociationResultsByInstance = by(AssociationResults, "instance",
		func(r *model.AssociationResult) string { return r.Instance })

	SSMSessions = Define("ssm_sessions", byCountAndAge,
		func(r *model.SSMSession) string { return r.ID }).Since(11).Shown()
	SSMSessionsByNewest = by(SSMSessions, "newest",
		func(r *model.SSMSession) string { return Key(r.Account, r.Region, NewestFirst(r.Started, r.ID)) })
	SSMSessionsByEnded = by(SSMSessions, "ended",
		func(r *model.SSMSession) string { return endedKey(r.Owned, r.Ended) })
)

// NewestFirst returns a key by which later rows sort before earlier ones.
func NewestFirst(at time.Time, id string) string {
	return fmt.Sprintf("%019d%s", math.MaxInt64-at.UnixNano(), id)
}

// endedKey is Key("no", account, region, "") for a row that has not ended, and otherwise Key("yes", account, region, Due).
func endedKey(o model.Owned, ended time.Time) string {
	if ended.IsZero() {
		return Key("no", o.Account, o.Region, "")
	}
	return Key("yes", o.Account, o.Region, Due(ended))
}

func init() {
	removeWithAccount(Automation, inIndex(SSMAssociationsByOwner).listedAs("State Manager associations").after(inIndex(AssociationResultsByAssociation)))
}
