package nodes

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxTargetText = 512

var rate = regexp.MustCompile(`^(0|[1-9]\d{0,6}|[1-9]?\d%|100%)$`)

func targetsOf(in []*ssm.Target) []model.NodeTarget {
	return kit.Map(in, func(t *ssm.Target) model.NodeTarget { return model.NodeTarget{Key: ptr.Val(t.Key), Values: t.Values} })
}

func targetList(targets []model.NodeTarget) []*ssm.Target {
	return kit.Map(targets, func(t model.NodeTarget) *ssm.Target { return &ssm.Target{Key: &t.Key, Values: t.Values} })
}

func byID(t model.NodeTarget) bool { return strings.EqualFold(t.Key, "InstanceIds") }

// checkRun validates the targets and rates of a request.
func checkRun(run model.RunRequest) error {
	switch {
	case (len(run.InstanceIDs) == 0) == (len(run.Targets) == 0):
		return invalid("Specify either instance IDs or Targets.")
	case run.MaxConcurrency != "" && (!rate.MatchString(run.MaxConcurrency) || run.MaxConcurrency[0] == '0'):
		return invalid("MaxConcurrency must be a positive number or a percentage, such as 10 or 10%%.")
	case run.MaxErrors != "" && !rate.MatchString(run.MaxErrors):
		return invalid("MaxErrors must be a number or a percentage, such as 0 or 10%%.")
	}
	for _, t := range run.Targets {
		switch {
		case !byID(t) && !isTagKey(t.Key):
			return invalid("The target key %q is not supported. Use InstanceIds, tag:KEY or tag-key.", t.Key)
		case byID(t) && len(run.Targets) > 1:
			return invalid("The target key InstanceIds cannot be combined with other targets.")
		case len(t.Values) == 0 || slices.ContainsFunc(t.Values, func(v string) bool { return len(v) > maxTargetText }):
			return invalid("The target %s needs values of at most %d bytes.", t.Key, maxTargetText)
		}
	}
	for _, id := range named(run) {
		if !ids.Valid(ids.Instance, id) {
			return apierr.New("InvalidInstanceId", "%q is not an instance ID.", apierr.Clip(id))
		}
	}
	return nil
}

// share turns a checked number or percentage into a number of instances, rounded down. Empty means all.
func share(text string, total int) int {
	digits, percent := strings.CutSuffix(cmp.Or(text, "100%"), "%")
	n, _ := strconv.Atoi(digits)
	if percent {
		return total * n / 100
	}
	return n
}

// named returns the instance IDs that a request lists, sorted.
func named(run model.RunRequest) []string {
	all := slices.Clone(run.InstanceIDs)
	for _, t := range run.Targets {
		if byID(t) && !slices.Equal(t.Values, []string{"*"}) {
			all = append(all, t.Values...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// selected returns the instances that a request lists, or else the running, registered instances that match all of its
// targets. It includes guests that do not answer at the moment, so that a command does not skip them silently.
func selected(r store.Reader, owner model.Owned, run model.RunRequest) (out []string) {
	if out = named(run); len(out) > 0 || len(run.Targets) == 0 {
		return out
	}
	for n := range store.ManagedNodesByOwner.All(r, ownerKey(owner)) {
		i := store.Instances.Get(r, n.ID)
		if i == nil || n.LastPing.IsZero() || n.Problem == errRole.Error() || lifecycle.State(r, i).Name != "running" {
			continue
		}
		if !slices.ContainsFunc(run.Targets, func(t model.NodeTarget) bool { return !byID(t) && !matchesTags(i.Tags, t.Key, t.Values) }) {
			out = append(out, n.ID)
		}
	}
	return out
}
