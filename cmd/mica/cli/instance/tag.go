package instance

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// listedTag is a tag in the output of --json.
type listedTag struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

func tagCommand() *cobra.Command {
	group := &cobra.Command{Use: "tag", Short: "Set, delete and list the tags of an instance"}
	return cli.Group(group, setTagsCommand(), deleteTagsCommand(), listTagsCommand())
}

// parseTags reads KEY=VALUE pairs. A value can be empty, and can contain further equal signs.
func parseTags(pairs []string) (tags []*gen.Tag, _ error) {
	for _, pair := range pairs {
		key, value, found := strings.Cut(pair, "=")
		if !found || key == "" {
			return nil, fmt.Errorf("%q is not a tag; write KEY=VALUE", pair)
		}
		if key == "Name" {
			return nil, fmt.Errorf("%q would set the instance's name; pass the name to `mica launch` or `mica rename`, which check it", pair)
		}
		tags = append(tags, &gen.Tag{Key: &key, Value: &value})
	}
	return tags, nil
}

func setTagsCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "set INSTANCE KEY=VALUE...", Short: "Add or change tags of an instance", Args: cobra.MinimumNArgs(2),
		Example: "  mica tag set web env=prod team=shop",
	}
	return onInstance(c, func(api *cli.API, i *gen.Instance, pairs []string) error {
		tags, err := parseTags(pairs)
		if err != nil {
			return err
		}

		err = client.Call(c.Context(), api.Client, &gen.CreateTagsRequest{Resources: []string{*i.InstanceId}, Tags: tags})
		return cli.Report(c, err, "Set %s of %s.\n", cli.Counted(len(tags), "tag"), client.Label(i))
	})
}

func deleteTagsCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "delete INSTANCE KEY...", Short: "Remove tags from an instance", Args: cobra.MinimumNArgs(2),
		Example: "  mica tag delete web team",
	}
	return onInstance(c, func(api *cli.API, i *gen.Instance, keys []string) error {
		var tags []*gen.Tag
		for _, key := range keys {
			// EC2 ignores an unknown key, so a typo would look like a success.
			if _, found := tagsOf(i)[key]; !found {
				return fmt.Errorf("%s has no tag %q; `mica tag list` shows its tags", client.Label(i), key)
			}
			tags = append(tags, &gen.Tag{Key: &key})
		}

		err := client.Call(c.Context(), api.Client, &gen.DeleteTagsRequest{Resources: []string{*i.InstanceId}, Tags: tags})
		return cli.Report(c, err, "Removed %s from %s.\n", cli.Counted(len(tags), "tag"), client.Label(i))
	})
}

func listTagsCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "list INSTANCE", Short: "List the tags of an instance", Args: cobra.ExactArgs(1),
		Example: "  mica tag list web",
	})
	return onInstance(c, func(_ *cli.API, i *gen.Instance, _ []string) error {
		tags := cli.Map(i.Tags, func(t *gen.Tag) listedTag { return listedTag{*t.Key, ptr.Val(t.Value)} })
		slices.SortFunc(tags, func(a, b listedTag) int { return strings.Compare(a.Key, b.Key) })

		return cli.Result(c, tags, nil, func() {
			cli.Table(c, tags, cli.Row{"key", "value"}, func(t listedTag) cli.Row {
				return cli.Row{cli.Printable(t.Key), cli.Printable(t.Value)}
			})
		})
	})
}

func tagsOf(i *gen.Instance) map[string]string {
	tags := map[string]string{}
	for _, tag := range i.Tags {
		tags[*tag.Key] = ptr.Val(tag.Value)
	}
	return tags
}
