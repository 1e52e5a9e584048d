package instancesnapshot

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/internal/apierr"
)

// errTakenOver ends an attempt when a later attempt has begun on the same instance.
var errTakenOver = errors.New("another rollback of this instance has taken over; check the instance when that rollback has ended")

// attempt is one run of a Rollback.
type attempt struct {
	Client
	*Rollback
	token string
}

// RollBack carries out a plan. It deletes the old volumes last. After an error or an interruption, a new plan for any
// snapshot of the instance finishes the work. That plan restores all volumes again, since the guest may have run meanwhile.
func (c Client) RollBack(ctx context.Context, confirmed *Rollback) error {
	// The user may have taken a long time to confirm the plan.
	r, err := c.currentPlan(ctx, confirmed.target.ID, confirmed.Snapshot.ID)
	if err != nil {
		return err
	}
	if !r.sameAs(confirmed) {
		return fmt.Errorf("%s or its volumes changed after the rollback was planned, so it was not begun; try again", r.target.name())
	}
	a := attempt{c, r, newToken()}
	if err := c.tag(ctx, r.target.ID, map[string]string{tagRollback: a.claim()}); err != nil {
		return err
	}
	restore := a.swapVolumes
	if r.inPlace() {
		restore = a.replaceRoot
	}
	err = restore(ctx)
	if err == nil {
		err = a.finish(ctx)
	}
	switch {
	case err == nil || errors.Is(err, errTakenOver):
		return err
	case ctx.Err() == nil && a.takenOver(ctx): // the other attempt probably caused the error
		return fmt.Errorf("%w (%w)", errTakenOver, err)
	case ctx.Err() == nil && a.withdraw(ctx):
		return fmt.Errorf("%s was not changed: %w", r.target.name(), err)
	}
	return fmt.Errorf("the rollback of %s is unfinished; roll back again to finish it: %w", r.target.name(), err)
}

// claim returns this attempt's value of tagRollback on the instance.
func (a attempt) claim() string {
	state := stopped
	if a.start {
		state = running
	}
	return a.Snapshot.ID + " " + state + " " + a.token
}

// owned waits until the instance is running or stopped, and checks that no later attempt has begun.
func (a attempt) owned(ctx context.Context) (*instance, error) {
	i, err := a.settled(ctx, a.target.ID)
	if err == nil && i.Tags.rollbackTag()[2] != a.token {
		err = errTakenOver
	}
	return i, err
}

func (a attempt) takenOver(ctx context.Context) bool {
	_, err := a.owned(ctx)
	return errors.Is(err, errTakenOver)
}

// replaceRoot restores the root volume of a running instance.
func (a attempt) replaceRoot(ctx context.Context) error {
	w, id := a.swaps[0], a.target.ID
	if err := a.tag(ctx, w.old.ID, map[string]string{tagRollback: a.mark(w)}); err != nil {
		return err
	}
	if _, err := a.owned(ctx); err != nil {
		return err
	}
	a.step("Restarting %s with the restored root volume", a.target.name())
	if err := a.EC2(ctx, "CreateReplaceRootVolumeTask", nil, "InstanceId", id, "ImageId", a.Snapshot.ID, "ClientToken", a.token); err != nil {
		return err
	}
	if err := a.awaitRootTasks(ctx, id); err != nil {
		return err
	}
	attached, err := a.attachedVolumes(ctx, id)
	if err != nil {
		return err
	}
	root := find(attached, func(v *volume) bool { return v.Device == w.old.Device && v.ID != w.old.ID && v.Snapshot == w.Snapshot })
	if root == nil { // a task that fails puts the old volume back
		return errors.New("the instance did not start with the restored root volume")
	}
	w.created = root.ID
	return a.tag(ctx, root.ID, a.newTags(w))
}

// swapVolumes restores the volumes while the instance is stopped. It creates them first, so a quota cannot end it half way.
func (a attempt) swapVolumes(ctx context.Context) error {
	for _, w := range a.swaps {
		a.step("Creating %s from the snapshot", w.Device)
		var made volume
		if err := a.EC2(ctx, "CreateVolume", &made, append(a.createVolumeParams(w), "ClientToken", a.token+w.Device)...); err != nil {
			return err
		}
		w.created = made.ID
		if err := a.available(ctx, made.ID); err != nil {
			return err
		}
	}
	if err := a.stop(ctx); errors.Is(err, errTakenOver) { // the other attempt may not know the new volumes
		return errors.Join(err, a.deleteCreated(ctx))
	} else if err != nil {
		return err
	}
	a.step("Replacing the volumes")
	if err := a.detachOld(ctx); err != nil {
		return err
	}
	for _, w := range slices.Backward(a.swaps) { // the root volume is last, so the instance cannot start before it has all volumes
		if err := a.EC2(ctx, "AttachVolume", nil, "VolumeId", w.created, "InstanceId", a.target.ID, "Device", w.Device); err != nil {
			return err
		}
		if err := a.EC2(ctx, "ModifyInstanceAttribute", nil, a.deleteOnTerminationParams(w)...); err != nil {
			return err
		}
	}
	if _, err := a.owned(ctx); err != nil || !a.start {
		return err
	}
	a.step("Starting %s", a.target.name())
	if err := a.EC2(ctx, "StartInstances", nil, "InstanceId.1", a.target.ID); err != nil {
		return err
	}
	_, err := a.started(ctx, a.target.ID)
	return err
}

func (a attempt) stop(ctx context.Context) error {
	i, err := a.owned(ctx)
	if err != nil || i.State == stopped {
		return err
	}
	if !a.start {
		return fmt.Errorf("%s was started after the rollback was planned", i.name())
	}
	a.step("Stopping %s", i.name())
	switch err := a.EC2(ctx, "StopInstances", nil, "InstanceId.1", i.ID); {
	case apierr.Is(err, "OperationNotPermitted"):
		return errors.New("it has stop protection; turn that off and try again")
	case err != nil:
		return err
	}
	if i, err = a.owned(ctx); err == nil && i.State != stopped {
		err = fmt.Errorf("%s was started again during the rollback", i.name())
	}
	return err
}

// detachOld frees the snapshot's devices. The root volume is first in a.swaps, so the instance cannot start with some volumes missing.
func (a attempt) detachOld(ctx context.Context) error {
	var leaving []*volume
	for _, w := range a.swaps {
		if w.old == nil {
			continue
		}
		if err := a.tag(ctx, w.old.ID, map[string]string{tagRollback: a.mark(w)}); err != nil {
			return err
		}
		leaving = append(leaving, w.old)
	}
	for _, v := range append(leaving, a.displaced...) {
		if err := a.EC2(ctx, "DetachVolume", nil, "VolumeId", v.ID, "InstanceId", a.target.ID); err != nil {
			return err
		}
		if err := a.available(ctx, v.ID); err != nil {
			return err
		}
	}
	return nil
}

// finish checks that all new volumes are attached, and only then deletes the old volumes.
func (a attempt) finish(ctx context.Context) error {
	i, err := a.owned(ctx)
	if err != nil {
		return err
	}
	attached, err := a.attachedVolumes(ctx, i.ID)
	if err != nil {
		return err
	}
	discard := slices.Clone(a.leftovers)
	for _, w := range a.swaps {
		if find(attached, func(v *volume) bool { return v.ID == w.created }) == nil {
			return fmt.Errorf("the restored volume %s is no longer attached at %s", w.created, w.Device)
		}
		if w.old != nil {
			discard = append(discard, w.old)
		}
	}
	a.step("Deleting the old volumes")
	for _, v := range discard {
		if err := a.deleteVolume(ctx, v.ID); err != nil {
			return err
		}
	}
	return a.unmark(ctx, append(attached, a.displaced...))
}

func (a attempt) deleteVolume(ctx context.Context, id string) error {
	if err := a.EC2(ctx, "DeleteVolume", nil, "VolumeId", id); !apierr.Is(err, "InvalidVolume.NotFound") {
		return err
	}
	return nil
}

// deleteCreated deletes the new volumes of an attempt that has not attached any of them.
func (a attempt) deleteCreated(ctx context.Context) (failures error) {
	for _, w := range a.swaps {
		if w.created != "" {
			failures = errors.Join(failures, a.deleteVolume(ctx, w.created))
		}
	}
	return failures
}

// unmark removes tagRollback from volumes that are to be kept, and then from the instance, unless a later attempt has set it.
func (a attempt) unmark(ctx context.Context, kept []*volume) error {
	for _, v := range kept {
		if v.Tags.get(tagRollback) == "" {
			continue
		}
		if err := a.untag(ctx, v.ID, tagRollback, ""); err != nil {
			return err
		}
	}
	return a.untag(ctx, a.target.ID, tagRollback, a.claim())
}

// withdraw removes the traces of a failed attempt if the instance still has its state and all its old volumes.
// It reports whether it did.
func (a attempt) withdraw(ctx context.Context) bool {
	if a.inPlace() && a.awaitRootTasks(ctx, a.target.ID) != nil { // another attempt's task may be replacing the root volume
		return false
	}
	i, err := a.owned(ctx)
	if err != nil || a.target.Tags.get(tagRollback) != "" || i.State != a.target.State {
		return false
	}
	attached, err := a.attachedVolumes(ctx, i.ID)
	if err != nil {
		return false
	}
	isAttached := func(id string) bool { return find(attached, func(v *volume) bool { return v.ID == id }) != nil }
	if slices.ContainsFunc(a.swaps, func(w *swap) bool { return isAttached(w.created) || w.old != nil && !isAttached(w.old.ID) }) ||
		slices.ContainsFunc(a.displaced, func(v *volume) bool { return !isAttached(v.ID) }) {
		return false
	}
	return a.deleteCreated(ctx) == nil && a.unmark(ctx, attached) == nil
}
