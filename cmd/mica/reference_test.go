package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/test/require"
)

const generatedNotice = "`make docs` generates this page from the program's help texts. Do not edit it.\n\n"

// daemons are the commands whose flags are settings.
var daemons = []string{"up", "server", "agent"}

// TestReferencePages keeps the reference of commands and settings equal to the help texts. MICA_UPDATE=1 rewrites it.
func TestReferencePages(t *testing.T) {
	for name, want := range map[string]string{
		"commands.md": commandsPage(root()), "settings.md": settingsPage(t, root()),
	} {
		file := filepath.Join("..", "..", "docs", "reference", name)
		if os.Getenv("MICA_UPDATE") == "1" {
			require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
		}
		if got, err := os.ReadFile(file); err != nil || string(got) != want {
			t.Errorf("%s is out of date; run make docs (%v)", file, err)
		}
	}
}

func commandsPage(r *cobra.Command) string {
	var b strings.Builder
	b.WriteString("# Commands\n\n" + generatedNotice + "| Command | Purpose |\n|---|---|\n")
	for _, c := range available(r) {
		fmt.Fprintf(&b, "| [`mica %s`](#mica-%[1]s) | %s |\n", c.Name(), plainText(c.Short))
	}
	b.WriteString("\nEvery command accepts these flags:\n\n" + flagTable(r.PersistentFlags()))
	b.WriteString("\nEvery command also accepts these flags, unless its section says that it cannot use a profile:\n\n" + flagTable(profileFlags))
	for _, c := range available(r) {
		describeCommand(&b, c, "##")
	}
	return b.String()
}

func available(c *cobra.Command) []*cobra.Command {
	return slices.DeleteFunc(slices.Clone(c.Commands()), func(s *cobra.Command) bool { return !s.IsAvailableCommand() })
}

func describeCommand(b *strings.Builder, c *cobra.Command, level string) {
	fmt.Fprintf(b, "\n%s %s\n\n%s.\n", level, c.CommandPath(), plainText(c.Short))
	help := "Usage: " + c.UseLine()
	if c.HasAvailableSubCommands() {
		help = "Usage: " + c.CommandPath() + " COMMAND"
	}
	if c.Long != "" {
		help += "\n\n" + strings.TrimSpace(c.Long)
	}
	fmt.Fprintf(b, "\n```text\n%s\n```\n", help)
	if len(c.Aliases) > 0 {
		fmt.Fprintf(b, "\nAliases: `%s`\n", strings.Join(c.Aliases, "`, `"))
	}
	if restriction := c.Annotations[cli.RestrictionKey]; restriction != "" {
		fmt.Fprintf(b, "\n%s\n", plainText(restriction))
	}
	if c.Example != "" {
		fmt.Fprintf(b, "\n```sh\n%s\n```\n",
			strings.TrimPrefix(strings.ReplaceAll("\n"+strings.Trim(c.Example, "\n"), "\n  ", "\n"), "\n"))
	}
	if c.Parent() == c.Root() && slices.Contains(daemons, c.Name()) {
		b.WriteString("\nIts flags are listed in [Settings](settings.md).\n")
	} else if own := ownFlags(c); own.HasAvailableFlags() {
		b.WriteString("\n" + flagTable(own))
	}
	for _, sub := range available(c) {
		describeCommand(b, sub, "###")
	}
}

// profileFlags are the flags that choose a cloud.
var profileFlags = cli.WithProfile(new(cobra.Command)).Flags()

// ownFlags returns a command's flags, without those that the top of the page describes.
func ownFlags(c *cobra.Command) *pflag.FlagSet {
	own := pflag.NewFlagSet("", pflag.ContinueOnError)
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if common := profileFlags.Lookup(f.Name); common == nil || common.Usage != f.Usage {
			own.AddFlag(f)
		}
	})
	return own
}

func flagTable(flags *pflag.FlagSet) string {
	table := "| Flag | Default | Description |\n|---|---|---|\n"
	flags.VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			name, rest := flagCells(f)
			table += fmt.Sprintf("| %s | %s |\n", name, rest)
		}
	})
	return table
}

// flagCells returns a flag's cell with its name, and its cells with the default and the description.
func flagCells(f *pflag.Flag) (name, rest string) {
	value, usage := pflag.UnquoteUsage(f)
	name = "`" + strings.TrimSpace("--"+f.Name+" "+value) + "`"
	if f.Shorthand != "" {
		name += ", `-" + f.Shorthand + "`"
	}
	byDefault := ""
	if !slices.Contains([]string{"", "[]", "false", "0", "0s"}, f.DefValue) {
		byDefault = "`" + strings.Trim(f.DefValue, "[]") + "`"
	}
	return name, byDefault + " | " + plainText(usage)
}

// plainText keeps Markdown from reading a help text as a table, a tag or emphasis.
var plainText = strings.NewReplacer("|", `\|`, "<", `\<`, "*", `\*`, "\n", " ").Replace

func settingsPage(t *testing.T, r *cobra.Command) string {
	usedBy := map[[2]string][]string{} // a setting has a row for each default or description that it has
	for _, daemon := range daemons {
		c, _, err := r.Find([]string{daemon})
		require.NoError(t, err)
		for _, flags := range []*pflag.FlagSet{c.LocalFlags(), c.InheritedFlags()} {
			flags.VisitAll(func(f *pflag.Flag) {
				if !f.Hidden {
					name, rest := flagCells(f)
					usedBy[[2]string{name, rest}] = append(usedBy[[2]string{name, rest}], daemon)
				}
			})
		}
	}
	page := "# Settings\n\n" + generatedNotice +
		"These are the settings of `mica up`, `mica server` and `mica agent`. Each can be a flag (`--listen-http`), " +
		"an environment\n" +
		"variable (`MICA_LISTEN_HTTP`) or a key in the configuration file (`listen-http`). " +
		"[Operations](../how-to/operations.md)\n" +
		"explains the file.\n\n| Setting | Used by | Default | Description |\n|---|---|---|---|\n"
	for _, row := range slices.SortedFunc(maps.Keys(usedBy), func(a, b [2]string) int {
		return slices.Compare(a[:], b[:])
	}) {
		page += fmt.Sprintf("| %s | %s | %s |\n", row[0], strings.Join(usedBy[row], ", "), row[1])
	}
	return page
}
