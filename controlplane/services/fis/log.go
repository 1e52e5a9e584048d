package fis

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// logTimeout keeps a slow log store from delaying an experiment for long.
const logTimeout = 2 * time.Second

// logGroupName returns the name in the ARN of one of the owner's log groups, or "".
func logGroupName(owner model.Owned, resource string) string {
	if name, ok := strings.CutPrefix(resource, owner.ARNOf("logs", "log-group:")); ok {
		return strings.TrimSuffix(name, ":*")
	}
	return ""
}

// writeLog sends the records of a committed step to the experiment's log group. It tries only once.
func (a *api) writeLog(ctx context.Context, db store.DB, before, e *model.Experiment) {
	if a.logs == nil || e.Plan.LogGroup == "" {
		return
	}
	var lines []model.LogEvent
	now := db.Stale().Now()
	eachLogRecord(before, e, func(kind string, details object) {
		text, _ := json.Marshal(object{ // only strings, numbers and times
			"id": e.ID, "log_type": kind, "event_timestamp": now, "version": fmt.Sprint(e.Plan.LogVersion), "details": details,
		})
		lines = append(lines, model.LogEvent{At: now.UnixMilli(), Message: string(text)})
	})
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	if err := a.logs.Write(ctx, db, e.Owned, logGroupName(e.Owned, e.Plan.LogGroup), "/aws/fis/"+e.ID, lines); err != nil {
		a.Log.Warn("failed to write an experiment's log", "experiment", e.ID, "err", err)
	}
}

type object = map[string]any

// eachLogRecord describes the difference between two versions of an experiment, with the field names of AWS's log schema.
func eachLogRecord(before, e *model.Experiment, record func(kind string, details object)) {
	if before.Status == model.ExperimentInitiating {
		record("experiment-start", object{"experiment_template_id": e.Template, "experiment_start_time": e.Started})
		for _, name := range sortedKeys(e.Resolved) {
			record("target-resolution-end", object{
				"target_name": name, "target_type": e.Plan.Targets[name].Type, "resolved_targets_count": len(e.Resolved[name]),
				"resolved_targets": kit.Map(resolvedARNs(e, name), func(resource string) object { return object{"arn": resource} }),
			})
		}
	}
	for _, name := range sortedKeys(e.Progress) {
		was, is, planned := before.Progress[name], e.Progress[name], e.Plan.Actions[name]
		ofAction := func(kind string, details object) {
			details["action_name"], details["action_id"] = name, planned.Type
			record(kind, details)
		}
		if was.Started.IsZero() && !is.Started.IsZero() {
			ofAction("action-start", object{"action_start_time": is.Started, "action_targets": planned.Targets, "parameters": planned.Parameters})
		}
		if is.Status == model.ExperimentFailed && is.Reason != was.Reason {
			ofAction("action-error", object{"error_information": is.Reason})
		}
		if was.Ended.IsZero() && !is.Ended.IsZero() {
			ofAction("action-end", object{"action_end_time": is.Ended, "action_state": object{"status": is.Status, "reason": is.Reason}})
		}
	}
	if !e.Active() {
		record("experiment-end", object{"experiment_end_time": e.Ended, "experiment_state": object{"status": e.Status, "reason": e.Reason}})
	}
}
