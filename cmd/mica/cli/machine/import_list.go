package machine

import (
	"cmp"
	"context"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// listMachines prints the source's machines. A machine that cannot be imported now has an Error, and does not fail the command.
func (o *importer) listMachines(ctx context.Context, names []string) error {
	var all []*machineImport
	for _, name := range names {
		i := &machineImport{importer: o, Source: name}
		if err := i.survey(ctx); err != nil {
			i.Error = err.Error()
		}
		all = append(all, i)
	}

	return cli.Result(o.cmd, all, ctx.Err(), func() {
		header := cli.Row{"machine", "name", "CPUs", "MiB", "instance", "problem"}
		cli.Table(o.cmd, all, header, func(i *machineImport) cli.Row {
			m := ptr.Val(i.Machine)
			return cli.Row{cli.Printable(i.Source), cli.Printable(m.Name), m.CPUs, m.MemoryMiB, cmp.Or(i.InstanceID, "-"), cli.Printable(i.Error)}
		})
	})
}

// survey reads a machine's definition, and finds the instance of an earlier import.
func (i *machineImport) survey(ctx context.Context) (err error) {
	defer cli.BeginActivity("Reading the definition of " + i.Source)()

	i.Machine, err = i.source.describe(ctx, i.Source)
	if err != nil {
		return err
	}

	found, err := i.api.Instances(ctx, client.Live(), client.Filter("tag:"+tagSource, client.Literal(i.origin())))
	if err != nil {
		return err
	}
	if len(found) > 0 {
		i.InstanceID = *found[0].InstanceId
	}

	return i.source.stopped(ctx, i.Source)
}
