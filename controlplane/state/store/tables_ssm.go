package store

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of Run Command, State Manager and Session Manager. An index "owner" is by Key(account, region).
var (
	ManagedNodes = Define("managed_nodes", func(r *model.ManagedNode) string { return r.ID },
		by("owner", func(r *model.ManagedNode) string { return Key(r.Account, r.Region) })).Since(11)
	Inventories = Define("inventories", func(r *model.Inventory) string { return r.ID }).Since(11)
	PatchStates = Define("patch_states", func(r *model.PatchState) string { return r.ID }).Since(11)

	// Documents and their versions have an index "key", because Count needs an index.
	SSMDocuments = Define("ssm_documents", func(r *model.SSMDocument) string { return r.ID },
		by("key", func(r *model.SSMDocument) string { return r.ID })).Since(11)
	SSMDocumentVersions = Define("ssm_document_versions", func(r *model.SSMDocumentVersion) string { return r.ID },
		by("key", func(r *model.SSMDocumentVersion) string { return r.ID })).Since(11)

	// Commands have an index "newest" by Key(account, region, NewestFirst), and "ended" by endedKey.
	Commands = Define("commands", func(r *model.Command) string { return r.ID },
		by("newest", func(r *model.Command) string { return Key(r.Account, r.Region, NewestFirst(r.Requested, r.ID)) }),
		by("ended", func(r *model.Command) string { return endedKey(r.Owned, r.Ended) })).Since(11)

	// Invocations have an index "status" by Key(status, command).
	Invocations = Define("invocations", func(r *model.Invocation) string { return r.ID },
		by("owner", func(r *model.Invocation) string { return Key(r.Account, r.Region) }),
		by("command", func(r *model.Invocation) string { return r.Command }),
		by("status", func(r *model.Invocation) string { return Key(string(r.Status), r.Command) })).Since(11)

	// StepOutputs have an index "block" with one Key(account, Due(created), number) for each block, so that Count returns
	// the space that an account uses.
	StepOutputs = Define("step_outputs", func(r *model.StepOutput) string { return r.ID },
		Index[*model.StepOutput]{Name: "block", Keys: func(r *model.StepOutput) (keys []string) {
			for n := range int(r.Blocks) {
				keys = append(keys, Key(r.Account, Due(r.Created), strconv.Itoa(n)))
			}
			return keys
		}}).Since(11)

	SSMAssociations = Define("ssm_associations", func(r *model.SSMAssociation) string { return r.ID },
		by("owner", func(r *model.SSMAssociation) string { return Key(r.Account, r.Region) })).Since(11)
	AssociationResults = Define("association_results", func(r *model.AssociationResult) string { return r.ID },
		by("association", func(r *model.AssociationResult) string { return r.Association }),
		by("instance", func(r *model.AssociationResult) string { return r.Instance })).Since(11)

	// SSMSessions have the same indexes as Commands.
	SSMSessions = Define("ssm_sessions", func(r *model.SSMSession) string { return r.ID },
		by("newest", func(r *model.SSMSession) string { return Key(r.Account, r.Region, NewestFirst(r.Started, r.ID)) }),
		by("ended", func(r *model.SSMSession) string { return endedKey(r.Owned, r.Ended) })).Since(11)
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
