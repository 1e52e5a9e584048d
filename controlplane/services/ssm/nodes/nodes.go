// Package nodes has the parts of Systems Manager that work on instances: Run Command, documents, associations,
// inventory, patch compliance, Automation, maintenance windows and Session Manager.
// DESIGN.md explains how they reach a guest.
package nodes

import (
	"context"
	"iter"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// service answers the actions and runs the loops.
type service struct {
	env    *kit.Env
	limits quota.Limits
	lines  *logs.Writer

	polling  turns    // calls to guests for invocations
	sessions sync.Map // has the ID of each session that this server relays
}

// Extend adds this package's actions, loops, quotas and tags to the service.
func Extend(base kit.Service, env *kit.Env, quotas map[string]int, lines *logs.Writer) kit.Service {
	s, out := &service{env: env, limits: quota.Limits{Cloud: quotas}, lines: lines}, base
	env.OpenSession = s.openSession
	out.Register = func(r *kit.Registry) {
		base.Register(r)
		s.register(r)
		s.registerAutomation(r)
		s.registerWindows(r)
	}
	out.Tags = func(c *action.Call, a arn.ARN) model.Tags {
		switch kind, id, _ := strings.Cut(a.Resource, "/"); kind {
		case "document":
			return documentTags.Of(c, a)
		case "association", "maintenancewindow", "automation-execution":
			tags, _ := Taggable[TaggedKinds[kind]].Get(c, id)
			return tags
		}
		return base.Tags(c, a)
	}
	out.Loops = append(out.Loops, s.pingLoop(), s.invocationLoop(), s.associationLoop(), s.sessionLoop(),
		commandHistory.Loop("ssm-history"), sessionHistory.Loop("ssm-session-history"), automationHistory.Loop("ssm-automation-history"),
		s.automationLoop(), s.windowLoop(), s.openingLoop())
	out.Quotas = append(out.Quotas, quotaDocuments, quotaAssociations, quotaCommands, quotaSessions, quotaAutomations, quotaWindows)
	out.Problems = problem.Join(windowProblems, associationProblems, automationProblems)
	out.Findings, out.UnsetKeys = findings, unsetKeys
	for _, name := range []string{"SendCommand", "CreateAssociation", "UpdateAssociation", "StartSession", "StartAutomationExecution",
		"RegisterTaskWithMaintenanceWindow", "UpdateMaintenanceWindowTask"} {
		out.Sensitive[name] = "Parameters"
	}
	out.Sensitive["CreateDocument"], out.Sensitive["UpdateDocument"] = "Content", "Content"
	return out
}

// partial has the notes of docs/reference/api.md.
var partial = map[string]string{
	"SendCommand":                "Linux guests with qemu-guest-agent",
	"StartSession":               "Linux guests with qemu-guest-agent; sessions are not recorded",
	"ResumeSession":              "ends the session, because a session does not outlive its connection",
	"CreateDocument":             "Command documents with shell steps, Automation runbooks without scripts, and Session documents",
	"DescribeDocumentPermission": "documents cannot be shared",
	"DescribeAssociation":        "only the latest version",
	"ListInventoryEntries":       "AWS:Application and AWS:InstanceInformation",
}

func reads(name, resource string) wire.Spec {
	return wire.Spec{Service: "ssm", Name: name, Resource: resource, Partial: partial[name]}
}

func writes(name, resource string) wire.Spec {
	spec := reads(name, resource)
	spec.Mutates = true
	return spec
}

func (s *service) register(r *kit.Registry) {
	wire.Handle(r, writes("SendCommand", "command"), s.sendCommand)
	wire.Handle(r, writes("CancelCommand", "command"), cancelCommand)
	wire.Handle(r, reads("GetCommandInvocation", "command"), getCommandInvocation)
	wire.Handle(r, reads("ListCommands", "command"), listCommands)
	wire.Handle(r, reads("ListCommandInvocations", "command"), listCommandInvocations)

	wire.Handle(r, writes("CreateDocument", "document"), s.createDocument)
	wire.Handle(r, writes("UpdateDocument", "document"), updateDocument)
	wire.Handle(r, writes("UpdateDocumentDefaultVersion", "document"), updateDocumentDefaultVersion)
	wire.Handle(r, writes("DeleteDocument", "document"), deleteDocument)
	wire.Handle(r, reads("GetDocument", "document"), getDocument)
	wire.Handle(r, reads("DescribeDocument", "document"), describeDocument)
	wire.Handle(r, reads("DescribeDocumentPermission", "document"), describeDocumentPermission)
	wire.Handle(r, reads("ListDocuments", "document"), listDocuments)
	wire.Handle(r, reads("ListDocumentVersions", "document"), listDocumentVersions)

	wire.Handle(r, writes("CreateAssociation", "association"), s.createAssociation)
	wire.Handle(r, writes("UpdateAssociation", "association"), s.updateAssociation)
	wire.Handle(r, writes("DeleteAssociation", "association"), deleteAssociation)
	wire.Handle(r, writes("StartAssociationsOnce", "association"), startAssociationsOnce)
	wire.Handle(r, reads("DescribeAssociation", "association"), describeAssociation)
	wire.Handle(r, reads("ListAssociations", "association"), listAssociations)
	wire.Handle(r, reads("DescribeAssociationExecutions", "association"), describeAssociationExecutions)
	wire.Handle(r, reads("DescribeAssociationExecutionTargets", "association"), describeAssociationExecutionTargets)

	wire.Handle(r, reads("DescribeInstanceInformation", "instance"), s.describeInstanceInformation)
	wire.Handle(r, reads("GetConnectionStatus", "instance"), s.getConnectionStatus)
	wire.Handle(r, reads("ListInventoryEntries", "instance"), listInventoryEntries)
	wire.Handle(r, reads("DescribeInstancePatchStates", "instance"), describeInstancePatchStates)
	wire.Handle(r, reads("DescribeInstancePatches", "instance"), describeInstancePatches)
	wire.Handle(r, reads("ListComplianceItems", "instance"), listComplianceItems)
	wire.Handle(r, reads("ListResourceComplianceSummaries", "instance"), listResourceComplianceSummaries)

	wire.Handle(r, writes("StartSession", "session"), s.startSession)
	wire.Handle(r, writes("TerminateSession", "session"), terminateSession)
	wire.Handle(r, writes("ResumeSession", "session"), resumeSession)
	wire.Handle(r, reads("DescribeSessions", "session"), describeSessions)

	// These parse a document, or match values against its patterns.
	r.Rehearse("ssm:CreateDocument", "ssm:UpdateDocument", "ssm:SendCommand", "ssm:StartSession", "ssm:CreateAssociation", "ssm:UpdateAssociation")
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

// optional returns nil for a zero value, which leaves the member out of a response.
func optional[T comparable](value T) *T {
	var zero T
	if value == zero {
		return nil
	}
	return &value
}

func findings(ctx context.Context, tx *store.Tx) []kit.Finding {
	return append(associationFindings(ctx, tx), windowFindings(tx)...)
}

// reason returns an error as a text for a status.
func reason(err error) string { return note("%v", err) }

func ownerKey(o model.Owned) string { return store.Key(o.Account, o.Region) }

// keysOf returns the keys of rows, for a loop.
func keysOf[R any](rows iter.Seq[R], key func(R) string) iter.Seq[string] {
	return func(yield func(string) bool) { rows(func(r R) bool { return yield(key(r)) }) }
}
