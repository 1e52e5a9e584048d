package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// codeHibernated is the code with which the EC2 API explains that a stopped instance is hibernated. A host reports this
// code once the guest's memory is saved on disk.
const codeHibernated = "Client.UserInitiatedHibernate"

// Hibernate stops a running instance and has its host save the guest's memory for the next start.
func Hibernate(tx *store.Tx, i *model.Instance) error {
	next := *i
	next.Memory, next.Saved = model.BootID(i.ID, i.Epoch), savedGuest(tx, Boot(tx, i))
	return setDesiredState(tx, &next, model.WantStopped, false)
}

// updateSavedMemory discards an instance's saved memory when a host's report shows that a guest has resumed from it, or
// that saving it failed. It returns the updated instance.
func updateSavedMemory(tx *store.Tx, i *model.Instance, b *model.Boot) (*model.Instance, error) {
	if i.Memory == "" {
		return i, nil
	}

	ran := b.Phase == model.PhaseRunning || slices.ContainsFunc(b.Steps, func(s model.BootEvent) bool { return s.Name == "resumed" })
	next := *i
	switch {
	case i.Memory != b.ID && ran:
		dropMemory(&next, "User initiated shutdown")
	case i.Memory != b.ID && b.Phase >= model.PhaseEnded && b.IsFirst():
		next.Memory = "" // a new instance failed to resume from its image's saved memory, so the next attempt boots normally
	case i.Memory == b.ID && b.Phase >= model.PhaseEnded && b.Reason.Code != codeHibernated:
		dropMemory(&next, cmp.Or(b.Reason.Message, "The guest exited before its memory was saved"))
	default:
		return i, nil
	}
	return &next, store.Instances.Put(tx, &next)
}

// dropMemory discards an instance's saved memory, so that its next guest boots normally. If the instance was shown as
// hibernated, it is now shown as stopped, with why as the explanation.
func dropMemory(i *model.Instance, why string) {
	i.Memory, i.Saved = "", (model.SavedGuest{})
	if i.Reason.Code == codeHibernated {
		i.Reason = model.ReasonFor("Client.UserInitiatedShutdown", why)
	}
}

// ReportTemplate applies a host's report about a fast launch template, which is the saved memory of a booted guest from
// which new instances resume. failure is empty if the host has created the template. The first report decides whether
// fast launch is shown as enabled or failed. Hosts without the template boot their guests normally.
func ReportTemplate(tx *store.Tx, id, failure string) error {
	f := store.FastLaunches.Get(tx, id)
	if f == nil || f.State != model.FastLaunchEnabling {
		return nil
	}
	next := *f
	next.State, next.Changed = model.FastLaunchEnabled, tx.Now()
	if failure != "" {
		next.State, next.Reason = model.FastLaunchFailed, clip(failure)
	}
	return store.FastLaunches.Put(tx, &next)
}

// endFastLaunches disables fast launch (starting instances from saved memory) of an image for all accounts. The hosts
// then delete that saved memory.
func endFastLaunches(tx *store.Tx, i *model.Image) error {
	for _, f := range slices.Collect(store.FastLaunchesByRegion.All(tx, i.Region)) {
		if f.Image != i.ID {
			continue
		}
		if err := store.FastLaunches.Delete(tx, f.ID); err != nil {
			return err
		}
	}
	return nil
}
