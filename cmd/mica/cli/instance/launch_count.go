package instance

import (
	"context"
	"fmt"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
)

// maxCount keeps a typo from making a huge list of names. The account's quotas are usually lower.
const maxCount = 1000

// numberedNames returns the first names of stem-1, stem-2 and so on that no instance has.
func numberedNames(ctx context.Context, api *cli.API, stem string, count int) (names []string, _ error) {
	all, err := api.Instances(ctx, client.Live(), client.Filter("tag:Name", client.Literal(stem)+"-*"))
	taken := map[string]bool{}
	for _, i := range all {
		taken[client.Name(i)] = true
	}

	for n := 1; len(names) < count; n++ {
		if name := fmt.Sprintf("%s-%d", stem, n); !taken[name] {
			names = append(names, name)
		}
	}
	return names, err
}

// reportAll prints the result of a launch with --count.
func (l *launch) reportAll(all []*gen.Instance, ownKey bool) error {
	// The instances were described before they got their own names.
	for n, i := range all {
		for _, tag := range i.Tags {
			if *tag.Key == "Name" {
				tag.Value = &l.names[n]
			}
		}
	}
	if cli.WantsJSON(l.cmd) {
		return cli.PrintJSON(l.cmd, cli.Map(all, listInstance))
	}

	for n, i := range all {
		l.name = l.names[n]
		if err := l.report(i, ownKey); err != nil {
			return err
		}
	}
	return nil
}
