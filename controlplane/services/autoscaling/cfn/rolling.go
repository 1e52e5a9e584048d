package cfn

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
)

// This file implements the update policy AutoScalingRollingUpdate. Each round waits for the new instances, and then terminates
// a batch of obsolete ones, which the group replaces. If MinInstancesInService leaves no batch, the round grows the group
// instead, and the last obsolete instances are not replaced.

// The notes of a rolling update. Lists are separated by spaces. A rollback takes over the notes of the update that it interrupts.
const (
	noteOriginal  = "original"  // the instances from before the latest change of the launch settings, which a rollback keeps
	noteObsolete  = "obsolete"  // the instances to replace
	noteKnown     = "known"     // the instances that no later round waits for
	noteAwaited   = "awaited"   // the new instances of this round
	noteFailed    = "failed"    // the new instances that have not signaled success
	noteRound     = "round"     // the number of the round, if one is left
	noteCapacity  = "capacity"  // the desired capacity to return to
	noteSuspended = "suspended" // the processes to resume
)

// launchPatience is how long a group can retry failed launches before its stack gives up.
const launchPatience = 2 * time.Minute

func noted(r *provider.Resource, name string) []string { return strings.Fields(r.Notes[name]) }

func addToNote(r *provider.Resource, name string, items ...string) {
	r.Notes[name] = strings.Join(append(noted(r, name), items...), " ")
}

func without(list, other []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(s string) bool { return slices.Contains(other, s) })
}

func rollingPolicy(r *provider.Resource) Map {
	return r.Definition.UpdatePolicy.Map("AutoScalingRollingUpdate")
}

// members returns the instances that count towards a group's capacity.
func members(found Map) []Map {
	return slices.DeleteFunc(found.Maps("Instances"), func(i Map) bool {
		return !model.LifecycleState(i.Text("LifecycleState")).Counts()
	})
}

func idsOf(instances []Map) (ids []string) {
	for _, i := range instances {
		ids = append(ids, i.Text("InstanceId"))
	}
	return ids
}

func units(instances ...Map) (n int) {
	for _, i := range instances {
		n += i.Int("WeightedCapacity", 1)
	}
	return n
}

func inService(instance Map) bool { return instance.Text("LifecycleState") == "InService" }

func suspended(found Map) []string { return found.Texts("SuspendedProcesses.*.ProcessName") }

// beginRolling decides which instances to replace. It runs in the transaction that changes the launch settings.
func beginRolling(r *provider.Resource) {
	found, policy := r.Find(), rollingPolicy(r)
	all := idsOf(members(found))
	obsolete := all
	if r.RollingBack() {
		obsolete = without(all, noted(r, noteOriginal))
	} else if r.Notes[noteRound] == "" {
		r.Notes[noteOriginal] = strings.Join(found.Texts("Instances.*.InstanceId"), " ")
	}

	interrupted := r.Notes[noteRound] != ""
	delete(r.Notes, noteRound)
	if !r.Definition.UpdatePolicy.Has("AutoScalingRollingUpdate") || (len(obsolete) == 0 && !interrupted) {
		return
	}

	pauseTime(r)
	switch {
	case policy.Int("MaxBatchSize", 1) < 1:
		r.Fail("MaxBatchSize of the rolling update must be at least 1.")
	case policy.Int("MinInstancesInService", 0) >= found.Int("MaxSize", 0) && found.Int("DesiredCapacity", 0) > 0:
		r.Fail("MinInstancesInService of the rolling update must be less than the group's MaxSize.")
	case slices.Contains(append(suspended(found), policy.Texts("SuspendProcesses")...), "Launch"):
		r.Fail("A rolling update cannot replace instances while the process Launch is suspended.")
	}
	if processes := without(policy.Texts("SuspendProcesses"), suspended(found)); len(processes) > 0 {
		call(r, "SuspendProcesses", Map{"ScalingProcesses": processes})
		addToNote(r, noteSuspended, processes...)
	}

	r.Notes[noteObsolete], r.Notes[noteKnown] = strings.Join(obsolete, " "), strings.Join(all, " ")
	r.Notes[noteRound], r.Notes[noteFailed] = "1", ""
	r.Event("Rolling update initiated. Replacing %d obsolete instance(s) in batches of %d", len(obsolete), policy.Int("MaxBatchSize", 1))
}

// roll runs the remaining rounds, and undoes the temporary changes to the group.
func roll(r *provider.Resource) {
	for r.Notes[noteRound] != "" && !r.Stopped() {
		round, _ := strconv.Atoi(r.Notes[noteRound])
		r.Step("round "+r.Notes[noteRound], func() {
			r.Step("launched", func() {
				awaitCapacity(r, noted(r, noteObsolete))
				added := without(idsOf(members(r.Find())), noted(r, noteKnown))
				r.Notes[noteAwaited] = strings.Join(added, " ")
				addToNote(r, noteKnown, added...)
			})
			r.Step("paused", func() { pause(r) })

			r.Notes[noteRound] = strconv.Itoa(round + 1)
			if !nextBatch(r) {
				delete(r.Notes, noteRound)
			}
		})
	}

	r.Step("restore", func() {
		if r.Notes[noteCapacity] != "" {
			call(r, "UpdateAutoScalingGroup", Map{"DesiredCapacity": finalCapacity(r, r.Find())})
		}
		if processes := noted(r, noteSuspended); len(processes) > 0 {
			call(r, "ResumeProcesses", Map{"ScalingProcesses": processes})
		}
		maps.DeleteFunc(r.Notes, func(name, _ string) bool { return name != noteOriginal })
	})
}

// finalCapacity returns the group's desired capacity without the temporary instances.
func finalCapacity(r *provider.Resource, found Map) int {
	capacity, _ := strconv.Atoi(cmp.Or(r.Notes[noteCapacity], found.Text("DesiredCapacity")))
	return max(found.Int("MinSize", 0), min(capacity, found.Int("MaxSize", 0)))
}

// nextBatch terminates some obsolete instances, or grows the group. It returns false if none is left.
func nextBatch(r *provider.Resource) bool {
	found, policy, obsolete := r.Find(), rollingPolicy(r), noted(r, noteObsolete)
	left := slices.DeleteFunc(members(found), func(i Map) bool { return !slices.Contains(obsolete, i.Text("InstanceId")) })
	desired, final := found.Int("DesiredCapacity", 0), finalCapacity(r, found)
	if len(left) == 0 {
		return false
	}

	size := min(policy.Int("MaxBatchSize", 1), len(left))
	spare := len(slices.DeleteFunc(members(found), func(i Map) bool { return !inService(i) }))
	if final > 0 {
		spare -= policy.Int("MinInstancesInService", 0)
	}
	var batch []Map
	for _, i := range left {
		if inService(i) {
			spare--
		}
		if len(batch) < size && (spare >= 0 || !inService(i)) {
			batch = append(batch, i)
		}
	}

	if len(batch) == 0 {
		grown := min(desired+units(left[:size]...), found.Int("MaxSize", 0))
		if grown == desired {
			r.Fail("The rolling update cannot keep MinInstancesInService within the group's MaxSize. Raise MaxSize.")
		}
		r.Notes[noteCapacity] = strconv.Itoa(final)
		call(r, "UpdateAutoScalingGroup", Map{"DesiredCapacity": grown})
		r.Event("Temporarily setting the group's DesiredCapacity to %d", grown)
		return true
	}

	remaining := units(left...)
	for _, i := range batch {
		shrink := desired-final >= remaining
		remaining -= units(i)
		if shrink {
			desired -= units(i)
		}
		request := Map{"InstanceId": i["InstanceId"], "ShouldDecrementDesiredCapacity": shrink}
		r.Call("autoscaling:TerminateInstanceInAutoScalingGroup", request)
	}
	r.Event("Terminating instance(s) %v", idsOf(batch))
	return true
}

func pauseTime(r *provider.Resource) time.Duration {
	if policy := rollingPolicy(r); policy.Bool("WaitOnResourceSignals") {
		return r.Duration(policy.Text("PauseTime"), 5*time.Minute)
	}
	return r.Duration(rollingPolicy(r).Text("PauseTime"), 0)
}

// pause waits for the signals of the round's new instances, or else for PauseTime. A missing signal counts as a failure.
func pause(r *provider.Resource) {
	policy, silent := rollingPolicy(r), noted(r, noteAwaited)
	early := len(silent) > 0 && r.Elapsed() < pauseTime(r)
	if !policy.Bool("WaitOnResourceSignals") {
		if early {
			r.Wait("the rolling update pauses for %v", pauseTime(r))
		}
		return
	}

	total := max(len(noted(r, noteObsolete)), len(silent))
	tolerated := total - (total*policy.Int("MinSuccessfulInstancesPercent", 100)+50)/100
	failed := func(id, reason string) {
		addToNote(r, noteFailed, id)
		if len(noted(r, noteFailed)) > tolerated {
			r.Fail("%s", strings.TrimSpace(reason))
		}
	}
	for _, s := range r.Row.Signals {
		if slices.Contains(silent, s.ID) && !s.Success {
			failed(s.ID, "Received FAILURE signal with UniqueId "+s.ID+". "+s.Reason)
		}
		silent = without(silent, []string{s.ID})
	}

	if early && len(silent) > 0 {
		r.Wait("the instance(s) %v have not sent a signal", silent)
	}
	for _, id := range silent {
		failed(id, fmt.Sprintf("Failed to receive a resource signal from %s within the PauseTime of %v.", id, pauseTime(r)))
	}
}

// isEnoughActive reports whether MinActiveInstancesPercent lets an update go on although the group cannot launch the rest.
func isEnoughActive(policy Map, has, desired int) bool {
	percent, err := strconv.ParseFloat(policy.Text("MinActiveInstancesPercent"), 64)
	return err == nil && float64(100*has) >= percent*float64(desired)
}

// awaitCapacity waits until the group's desired capacity is in service. Obsolete instances count even if they are pending.
func awaitCapacity(r *provider.Resource, obsolete []string) {
	found := r.Find()
	ready := slices.DeleteFunc(members(found), func(i Map) bool {
		return !inService(i) && !slices.Contains(obsolete, i.Text("InstanceId"))
	})
	has, desired := units(ready...), found.Int("DesiredCapacity", 0)
	if has >= desired || (r.Notes[noteRound] == "" && slices.Contains(suspended(found), "Launch")) {
		return
	}

	if elapsed := r.Elapsed(); elapsed >= launchPatience && len(ready) == len(members(found)) {
		for _, a := range call(r, "DescribeScalingActivities", nil).Maps("Activities") {
			began, _ := time.Parse(time.RFC3339, a.Text("StartTime"))
			if a.Text("StatusCode") == "Failed" && r.As.Now().Sub(began) < elapsed {
				if !r.Creating() && isEnoughActive(rollingPolicy(r), has, desired) {
					return
				}
				r.Fail("The group has reached only %d of its desired capacity of %d. %s", has, desired, a.Text("StatusMessage"))
			}
		}
	}
	r.Wait("%d of the desired capacity of %d is in service", has, desired)
}
