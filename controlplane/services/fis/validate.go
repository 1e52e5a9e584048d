package fis

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The limits of a template.
const (
	maxActions        = 20
	maxTargets        = 20
	maxFilters        = 20 // of one target
	maxStopConditions = 5
	maxPlanKiB        = 64
)

var nameForm = regexp.MustCompile(`^[^\pC\pZ]+$`)

// checkPlan validates everything that does not depend on the state.
func checkPlan(owner model.Owned, p *model.ExperimentPlan) error {
	text, _ := json.Marshal(p) // a plan has only what JSON can hold
	switch {
	case len(text) > maxPlanKiB<<10:
		return fmt.Errorf("it is larger than %d KiB", maxPlanKiB)
	case len(p.Actions) == 0 || len(p.Actions) > maxActions:
		return fmt.Errorf("it must have 1 to %d actions", maxActions)
	case len(p.Targets) > maxTargets:
		return fmt.Errorf("it has more than %d targets", maxTargets)
	case p.LogGroup != "" && p.LogVersion != 1 && p.LogVersion != 2:
		return errors.New("logSchemaVersion must be 1 or 2")
	}
	for _, name := range slices.Concat(sortedKeys(p.Targets), sortedKeys(p.Actions)) {
		if utf8.RuneCountInString(name) > 64 || !nameForm.MatchString(name) {
			return fmt.Errorf("the name %q must have 1 to 64 characters, and no spaces", apierr.Clip(name))
		}
	}
	for _, name := range sortedKeys(p.Targets) {
		if err := checkTarget(owner, p.Targets[name]); err != nil {
			return fmt.Errorf("target %q: %w", name, err)
		}
	}
	for _, name := range sortedKeys(p.Actions) {
		if err := checkAction(owner, p, p.Actions[name]); err != nil {
			return fmt.Errorf("action %q: %w", name, err)
		}
	}
	return cmp.Or(checkOrder(p.Actions), checkStopConditions(owner, p.StopConditions))
}

func checkTarget(owner model.Owned, t model.ExperimentTarget) error {
	kind, criteria := targetTypes[t.Type], len(t.Tags)+len(t.Filters)+len(t.Parameters)
	switch {
	case kind == nil:
		return fmt.Errorf("the resource type %q is not supported; use one of %s", t.Type, choices(targetTypes))
	case len(t.ARNs) > 0 && len(t.Tags)+len(t.Filters) > 0:
		return errors.New("resourceArns cannot be combined with resourceTags or filters")
	case len(t.ARNs)+criteria == 0:
		return errors.New("it needs resourceArns, resourceTags, filters or parameters")
	case len(t.Filters) > maxFilters:
		return fmt.Errorf("it has more than %d filters", maxFilters)
	}
	for _, resource := range t.ARNs {
		if prefix := kind.arnPrefix(owner); !strings.HasPrefix(resource, prefix) {
			return fmt.Errorf("%.200q must begin with %s, because experiments act only in their own account and region", resource, prefix)
		}
	}
	for _, f := range t.Filters {
		if _, ok := attributeAt(kind.shape, f.Path); !ok {
			return fmt.Errorf("the filter path %q is not an attribute in the output of `aws ec2 describe-%ss`", f.Path, kind.resource)
		}
		if len(f.Values) == 0 {
			return fmt.Errorf("the filter %q has no values", f.Path)
		}
	}
	if _, ok := selectionSize(t.Selection, 0); !ok {
		return fmt.Errorf("the selection mode %q must be ALL, COUNT(n) with n from 1, or PERCENT(n) with n from 1 to 100", t.Selection)
	}
	return checkParameters(kind.parameters, t.Parameters)
}

func checkAction(owner model.Owned, p *model.ExperimentPlan, a model.ExperimentAction) error {
	kind := actionTypes[a.Type]
	if kind == nil {
		return fmt.Errorf("the action ID %q is not supported; use one of %s", a.Type, choices(actionTypes))
	}
	switch target, named := a.Targets[kind.targetKey]; {
	case kind.targetKey == "" && len(a.Targets) > 0:
		return fmt.Errorf("%s takes no targets", a.Type)
	case kind.targetKey != "" && (!named || len(a.Targets) > 1):
		return fmt.Errorf("%s needs exactly one target, with the key %s", a.Type, kind.targetKey)
	case p.Targets[target].Type != kind.targetType:
		return fmt.Errorf("the template has no target %q of the type %s", apierr.Clip(target), kind.targetType)
	}
	for _, earlier := range a.StartAfter {
		if _, ok := p.Actions[earlier]; !ok {
			return fmt.Errorf("startAfter names %q, which is not an action of the template", apierr.Clip(earlier))
		}
	}
	if err := checkParameters(kind.parameters, a.Parameters); err != nil || kind.check == nil {
		return err
	}
	return kind.check(owner, a.Parameters)
}

func checkParameters(known map[string]parameter, values map[string]string) error {
	for _, name := range sortedKeys(values) {
		p, ok := known[name]
		if !ok {
			return fmt.Errorf("the parameter %q is unknown (valid parameters: %s)", apierr.Clip(name), choices(known))
		}
		if p.check == nil {
			continue
		}
		if err := p.check(values[name]); err != nil {
			return fmt.Errorf("the parameter %s is %q, but %w", name, apierr.Clip(values[name]), err)
		}
	}
	for _, name := range sortedKeys(known) {
		if known[name].required && values[name] == "" {
			return fmt.Errorf("the parameter %s is required", name)
		}
	}
	return nil
}

// checkOrder refuses a cycle in startAfter. It removes the actions that can start until none is left.
func checkOrder(actions map[string]model.ExperimentAction) error {
	waiting := maps.Clone(actions)
	isWaiting := func(name string) bool { _, ok := waiting[name]; return ok }
	for range actions {
		maps.DeleteFunc(waiting, func(_ string, a model.ExperimentAction) bool { return !slices.ContainsFunc(a.StartAfter, isWaiting) })
	}
	if len(waiting) > 0 {
		return fmt.Errorf("startAfter has a cycle, so these actions would never start: %s", choices(waiting))
	}
	return nil
}

func checkStopConditions(owner model.Owned, all []model.StopCondition) error {
	if len(all) == 0 || len(all) > maxStopConditions {
		return fmt.Errorf("it must have 1 to %d stop conditions; use the source none to run without an alarm", maxStopConditions)
	}
	for _, s := range all {
		switch {
		case s.Source == "aws:cloudwatch:alarm":
			if err := checkAlarmARN(owner, s.Alarm); err != nil {
				return fmt.Errorf("stop condition: %w", err)
			}
		case s.Source != "none" || s.Alarm != "":
			return errors.New("the source of a stop condition must be aws:cloudwatch:alarm, or none without a value")
		}
	}
	return nil
}

var isoDuration = regexp.MustCompile(`^p(?:0d)?t((?:[\d.]+h)?(?:[\d.]+m)?(?:[\d.]+s)?)$`)

// parseDuration reads an ISO 8601 duration of hours, minutes and seconds. It returns 0 for any other text.
func parseDuration(text string) time.Duration {
	match := isoDuration.FindStringSubmatch(strings.ToLower(text))
	if match == nil {
		return 0
	}
	d, _ := time.ParseDuration(match[1])
	return d
}

func durationBetween(shortest, longest string) func(string) error {
	return func(value string) error {
		if d := parseDuration(value); d < parseDuration(shortest) || d > parseDuration(longest) {
			return fmt.Errorf("it must be an ISO 8601 duration from %s to %s, such as PT5M for five minutes", shortest, longest)
		}
		return nil
	}
}

func oneOf(values ...string) func(string) error {
	return func(value string) error {
		if !slices.Contains(values, value) {
			return fmt.Errorf("it must be one of %s", strings.Join(values, ", "))
		}
		return nil
	}
}
