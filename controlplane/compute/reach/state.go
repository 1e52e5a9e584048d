package reach

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Down returns the state of an interface's instance, and whether that state blocks paths. A pending instance does not
// block them, because tools such as Terraform analyze a path right after a launch.
func Down(r store.Reader, i *model.Interface) (model.State, bool) {
	instance := store.Instances.Get(r, i.Instance)
	if instance == nil {
		return model.State{}, false
	}

	state := model.StateOf(instance, store.Boots.Get(r, model.BootID(instance.ID, instance.Epoch)))
	return state, state != model.StateRunning && state != model.StatePending
}

func (w *walker) isDown(i *model.Interface) bool {
	if !w.checkState {
		return false
	}
	_, down := Down(w.r, i)
	return down
}
