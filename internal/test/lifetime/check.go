package lifetime

import (
	"fmt"
	"maps"
	"slices"

	"github.com/micacloud/mica/internal/test/harness"
)

// retriesAMinute is more often than any loop that backs off repeats a warning, even for several volumes.
const retriesAMinute = 150

// check compares a settled cloud with the model.
func (o *Owner) check() {
	l := o.look()
	for _, i := range sorted(o.instances) {
		if !i.away {
			o.checkInstance(i, l.instances[i.id])
		}
	}
	for name, d := range o.detached {
		if state := l.volumes[d.volume].State; state != "available" {
			o.fail(NamesFirst, "the detached volume %s (%s) is %q", name, d.volume, state)
		}
	}
	o.checkSnapshots(l)
	o.checkObjects()
	o.checkVault()
	o.checkFiles()
	o.checkGateway()
	o.checkNames()

	if message, times := o.w.MostRepeated(); times > retriesAMinute {
		o.fail(Settles, "%q was logged %d times in one minute", message, times)
	}
}

func (o *Owner) checkInstance(i *instance, have harness.Instance) {
	switch {
	case have.State != running && have.State != stopped:
		o.fail(NamesFirst, "%s is %q: %s", i.name, have.State, have.Reason)
	case have.State != i.state && !o.disturbed:
		o.fail(Usable, "%s is %s instead of %s: %s", i.name, have.State, i.state, have.Reason)
	case have.State == stopped && have.Reason == "":
		o.fail(Settles, "%s is stopped without a reason", i.name)
	}
	i.state = have.State
	if o.disturbed {
		i.memory = ""
	}

	o.learnVolumes(i, have)
	if i.state == running {
		if difference := o.compare(i); difference != "" {
			o.fail(KeepsData, "%s", difference)
		}
	}
}

// learnVolumes notes which volumes hold an instance's disks now.
func (o *Owner) learnVolumes(i *instance, have harness.Instance) {
	var devices []string
	for _, d := range have.Disks {
		devices = append(devices, d.Device)
		if i.disks[d.Device] != nil {
			i.disks[d.Device].volume = d.Volume
		}
	}
	if want := slices.Sorted(maps.Keys(i.disks)); !slices.Equal(slices.Sorted(slices.Values(devices)), want) {
		o.fail(KeepsData, "%s has the devices %v instead of %v", i.name, devices, want)
	}
}

// compare reads everything that a running guest has, and returns the first difference from the model.
func (o *Owner) compare(i *instance) string {
	for _, device := range slices.Sorted(maps.Keys(i.disks)) {
		d := i.disks[device]
		content, size, err := o.w.Read(i.id, d.volume, device == rootDevice)
		switch {
		case err != nil:
			o.fail(Usable, "%s cannot read %s: %v", i.name, device, err)
		case content != d.now().Content:
			return fmt.Sprintf("%s of %s has %q instead of %q", device, i.name, content, d.now().Content)
		case size < d.sizeGiB:
			return fmt.Sprintf("%s of %s has %d GiB instead of %d", device, i.name, size, d.sizeGiB)
		}
	}

	have, err := o.w.Firmware(i.id)
	o.must(err)
	switch variable := i.disks[rootDevice].now().variable; {
	case i.tpm != "" && have.TPM != i.tpm:
		return i.name + " has another TPM"
	case have.Variable != variable:
		return fmt.Sprintf("the UEFI variable of %s is %q instead of %q", i.name, have.Variable, variable)
	case i.memory != "" && have.Memory != i.memory:
		return i.name + " has lost its memory, and booted again"
	}
	for _, other := range o.instances {
		if other != i && have.TPM != "" && other.tpm == have.TPM && !i.sharesTPM && !other.sharesTPM {
			return fmt.Sprintf("%s has the TPM of %s", i.name, other.name)
		}
	}
	i.tpm, i.memory = have.TPM, have.Memory
	return ""
}

func (o *Owner) checkSnapshots(l listed) {
	usable := map[string]bool{}
	for _, uefi := range []bool{false, true} { // an imported image has a file instead of a snapshot
		for _, id := range l.images[o.w.Image(uefi)].Snapshots {
			usable[id] = true
		}
	}
	for _, s := range l.snapshots {
		if s.State == "completed" && !usable[s.ID] && !o.w.Stores(s.ID) && slices.Contains(o.look().snapshots, s) { // it may have just expired
			o.fail(Usable, "%s of %s is listed as completed, but no repository has it", s.ID, s.Volume)
		}
		usable[s.ID] = usable[s.ID] || s.State == "completed"
	}

	for _, image := range l.images {
		for _, id := range image.Snapshots {
			if image.State == "available" && !usable[id] {
				o.fail(Usable, "%s is listed as available, but its snapshot %s cannot be used", image.ID, id)
			}
		}
	}
	for name, s := range o.snapshots {
		if state := l.images[s.id].State; state != "available" {
			o.fail(NamesFirst, "the snapshot %s (%s) is %q", name, s.id, state)
		}
	}
}

// Audit uses everything that a step's checks cannot look into: pending replicas, stopped instances, detached volumes and
// snapshots.
func (o *Owner) Audit() error {
	script := append(slices.Repeat(Script{{Op: "come-back"}}, len(o.absent)), Step{Op: "allow-replication"})
	for _, i := range sorted(o.instances) {
		script = append(script, Step{Op: "start", Args: []string{i.name}})
	}
	for _, name := range slices.Sorted(maps.Keys(o.snapshots)) {
		script = append(script, Step{Op: "launch-from", Args: []string{name, "audit"}}, Step{Op: "terminate", Args: []string{"audit"}})
	}
	if len(o.detached) > 0 {
		script = append(script, Step{Op: "launch", Args: []string{"audit"}})
	}
	for _, name := range slices.Sorted(maps.Keys(o.detached)) {
		script = append(script, Step{Op: "attach", Args: []string{"audit", name}}, Step{Op: "detach", Args: []string{"audit", name}})
	}

	for _, step := range script {
		if err := o.Do(step); err != nil {
			return err
		}
	}
	return nil
}
