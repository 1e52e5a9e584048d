package lifetime

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
)

// failOverSpread fills a spread placement group with one instance on each host, and fails one of these hosts over. The group leaves
// no host for its instance, and `mica status` must say so beforehand. The group exists only during the step, because it would also
// refuse the migrations of later steps. With "automatic", failover is automatic meanwhile.
func (o *Owner) failOverSpread(args []string) func() {
	skipUnless(len(o.hosts) > 1 && o.makesPromises())
	group := fmt.Sprint("spread", len(o.Played))
	do := func(operation func()) {
		operation()
		o.settle()
		o.check()
	}

	return func() {
		o.must(o.ec2("CreatePlacementGroup", "GroupName", group, "Strategy", "spread"))
		var members []string
		for n := range o.hosts {
			i := &instance{name: fmt.Sprint(group, "-", n+1), disks: map[string]*disk{rootDevice: newDisk(data{}, 1)}}
			members = append(members, i.name)
			do(func() { o.run(i, o.w.Image(false), "Placement.GroupName", group) })
		}

		first := members[:1]
		do(o.write(first))
		do(o.replicate(first))
		if slices.Contains(args, "automatic") {
			o.setAutomatic(true)
		}

		i := o.instances[first[0]]
		host := o.hostOf(i)
		if p, _ := promised(o.promiseFor(host), i.id); p.Fate == adminapi.FateByItself || p.Stopped == "" {
			o.fail(KeepsPromises, "no other host may run %s, but the promise is %+v", i.name, p)
		}
		do(o.goAway([]string{host, "now"}))
		do(o.comeBack(nil))
		do(o.start(first))

		for _, name := range members {
			do(o.terminate([]string{name}))
		}
		o.must(o.ec2("DeletePlacementGroup", "GroupName", group))
		o.swapped = time.Now() // a restore of an earlier state would bring the group back
	}
}
