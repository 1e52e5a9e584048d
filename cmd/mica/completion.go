package main

import (
	"cmp"
	"context"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
)

// nameSource lists names for shell completion. It ignores errors, because a shell has no place to show them.
type nameSource func(cmd *cobra.Command) []string

// argumentSources gives the names for the first argument of a command, by that argument's word in the usage line.
var argumentSources = map[string]nameSource{
	"EXERCISE[/STEP]": courseNames,

	"NAME|ID": instanceNames, "HOST": hostNames, "ACCOUNT": accountNames, "IMAGE": imageNames, "AMI": imageIDs,
	"TEMPLATE": experimentTemplateNames, "EXPERIMENT": experimentIDs,
}

// commandSources takes precedence over argumentSources.
var commandSources = map[string]nameSource{
	"mica launch":    func(cmd *cobra.Command) []string { return append(catalogNames(cmd), imageNames(cmd)...) },
	"mica image get": catalogNames,
}

// completeNames adds completion to a command and its subcommands, unless they have their own.
func completeNames(c *cobra.Command) {
	for _, sub := range c.Commands() {
		completeNames(sub)
	}
	if c.CommandPath() == "mica instance migrate" {
		_ = c.RegisterFlagCompletionFunc("to", func(cmd *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
			return completeFrom(cmd, hostNames)
		}) // fails only if the flag does not exist
	}
	words := strings.Fields(c.Use)
	if len(words) < 2 || c.ValidArgsFunction != nil {
		return
	}
	word, repeats := strings.CutSuffix(words[1], "...")
	source, ok := commandSources[c.CommandPath()]
	if !ok {
		if source, ok = argumentSources[word]; !ok {
			return
		}
	}
	c.ValidArgsFunction = func(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 && word == "AMI" {
			return nil, cobra.ShellCompDirectiveDefault // a file follows
		}
		if len(args) > 0 && !repeats {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		names, directive := completeFrom(cmd, source)
		return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(args, name) }), directive
	}
}

// completeFrom returns a source's names, or none if the cloud does not answer quickly.
func completeFrom(cmd *cobra.Command, source nameSource) ([]string, cobra.ShellCompDirective) {
	ctx, cancel := context.WithTimeout(cmd.Context(), 2*time.Second)
	defer cancel()
	cmd.SetContext(ctx)
	// Completion scripts expand some characters, and other users choose these names.
	names := slices.DeleteFunc(source(cmd), func(name string) bool { return name != printable(name) || strings.ContainsAny(name, "$`<>") })
	slices.Sort(names)
	return slices.Compact(names), cobra.ShellCompDirectiveNoFileComp
}

func instanceNames(cmd *cobra.Command) (names []string) {
	if c, err := newAWSClient(cmd); err == nil {
		all, _ := c.Instances(cmd.Context(), client.Live())
		for _, i := range all {
			names = append(names, cmp.Or(client.Name(i), *i.InstanceId))
		}
	}
	return names
}

func visibleImages(cmd *cobra.Command) (ids, names []string) {
	if c, err := newAWSClient(cmd); err == nil {
		all, _ := c.images(cmd.Context(), &gen.DescribeImagesRequest{})
		for _, i := range all {
			ids, names = append(ids, *i.ImageId), append(names, ptr.Val(i.Name))
		}
	}
	return ids, names
}

func imageNames(cmd *cobra.Command) []string {
	_, names := visibleImages(cmd)
	return names
}

func imageIDs(cmd *cobra.Command) []string {
	ids, _ := visibleImages(cmd)
	return ids
}

func catalogNames(cmd *cobra.Command) (names []string) {
	list, _ := loadCatalog(cmd, cmp.Or(flagValue(cmd, "catalog"), os.Getenv("MICA_CATALOG")))
	for _, i := range list {
		names = append(names, i.Name)
	}
	return names
}

func hostNames(cmd *cobra.Command) []string {
	return adminNames(cmd, "/v1/hosts", func(h adminapi.HostView) string { return cmp.Or(h.Name, h.ID) })
}

func accountNames(cmd *cobra.Command) []string {
	return adminNames(cmd, "/v1/accounts", func(a adminapi.AccountView) string { return cmp.Or(a.Name, a.ID) })
}

// adminNames returns the name of each item of a list on the admin socket.
func adminNames[T any](cmd *cobra.Command, path string, name func(T) string) (names []string) {
	var all []T
	if c, err := newAdminClient(cmd); err == nil {
		_ = c.do(cmd.Context(), http.MethodGet, path, nil, &all)
	}
	for _, item := range all {
		names = append(names, name(item))
	}
	return names
}
