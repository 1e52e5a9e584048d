// Package fis implements AWS Fault Injection Service. An experiment injects faults into its own account's instances and
// subnets with the permissions of a role, and undoes them afterwards. DESIGN.md explains how faults are undone.
package fis

import (
	"cmp"
	"crypto/rand"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	service = "fis"
	// principal is the service that an experiment's role must trust.
	principal = "fis.amazonaws.com"

	codeInvalid = "ValidationException"
	codeQuota   = "ServiceQuotaExceededException"
)

var (
	quotaTemplates = quota.Quota{
		Name: "experiment-templates", Default: 500, Error: codeQuota, Noun: "experiment templates", AWS: service, Title: "Experiment templates",
	}
	quotaActive = quota.Quota{
		Name: "active-experiments", Default: 5, Error: codeQuota, Noun: "active experiments", AWS: service, Title: "Active experiments",
	}
	pager = kit.Pager{Max: 100, Invalid: codeInvalid}
)

type api struct {
	*kit.Env
	limits *quota.Limits
	logs   *logs.Writer
}

// With returns the service's constructor. quotas are the operator's limits by name. Without a writer, experiments log nothing.
func With(quotas map[string]int, writer *logs.Writer) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		a := &api{env, &quota.Limits{All: []quota.Quota{quotaTemplates, quotaActive}, Cloud: quotas}, writer}
		return kit.Service{
			Problems: kit.FindingProblems(templateCannotAct, a.findings),
			API:      fis.Service, Register: a.register, Loops: []reconcile.Loop{a.runLoop(), history.Loop("experiment expiry")}, Findings: a.findings,
			Quotas: a.limits.All, Policies: managedPolicies, Taggable: taggable{}, TagIndex: tagIndex, UnsetKeys: unsetKeys,
			Title: "AWS Fault Injection Service",
			Reading: kit.Reading{
				ReadOnly: []string{"Get*", "List*"},
			},
		}
	}
}

func (a *api) register(r *kit.Registry) {
	reads := func(name, resource string) wire.Spec {
		return wire.Spec{Service: service, Name: name, Resource: resource}
	}
	writes := func(name, resource string) wire.Spec {
		return wire.Spec{Service: service, Name: name, Resource: resource, Mutates: true}
	}
	create := writes("CreateExperimentTemplate", "experiment-template")
	create.Partial = "only the actions that ListActions returns; no reports, logs in S3 or targets in other accounts"
	wire.Handle(r, create, a.createTemplate)
	wire.Handle(r, reads("GetExperimentTemplate", "experiment-template"), getTemplate)
	wire.Handle(r, reads("ListExperimentTemplates", "experiment-template"), listTemplates)
	wire.Handle(r, writes("UpdateExperimentTemplate", "experiment-template"), a.updateTemplate)
	wire.Handle(r, writes("DeleteExperimentTemplate", "experiment-template"), deleteTemplate)
	wire.Handle(r, writes("StartExperiment", "experiment"), a.startExperiment)
	wire.Handle(r, reads("GetExperiment", "experiment"), getExperiment)
	wire.Handle(r, reads("ListExperiments", "experiment"), listExperiments)
	wire.Handle(r, writes("StopExperiment", "experiment"), stopExperiment)
	wire.Handle(r, reads("ListExperimentResolvedTargets", "experiment"), listResolvedTargets)
	wire.Handle(r, reads("ListActions", "action"), listActions)
	wire.Handle(r, reads("GetAction", "action"), getAction)
	wire.Handle(r, reads("ListTargetResourceTypes", "action"), listTargetTypes)
	wire.Handle(r, reads("GetTargetResourceType", "action"), getTargetType)
	r.ResourcesOf(service, resources)
}

// checkQuota returns an error if the caller, who has n resources of a kind, may not have another.
func (a *api) checkQuota(c *action.Call, q *quota.Quota, n int) error {
	if limit := a.limits.Of(c, c.Account, c.Region, q); n >= limit {
		return apierr.WithStatus(http.StatusPaymentRequired, q.Error,
			"You can have at most %d %s in this region. Request an increase of the quota %s.", limit, q.Noun, q.Name)
	}
	return nil
}

func invalid(format string, args ...any) error { return apierr.New(codeInvalid, format, args...) }

func notFound(kind, id string) error {
	return apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The %s %q does not exist.", kind, apierr.Clip(id))
}

func newID(prefix string) string { return prefix + rand.Text()[:15] }

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// choices lists a map's keys for an error message.
func choices[V any](m map[string]V) string { return cmp.Or(strings.Join(sortedKeys(m), ", "), "none") }

// mapValues converts the values of a map. The result is never nil.
func mapValues[From, To any](m map[string]From, convert func(From) To) map[string]To {
	out := make(map[string]To, len(m))
	for key, value := range m {
		out[key] = convert(value)
	}
	return out
}
