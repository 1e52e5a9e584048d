package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
)

// commandVerbs has the words that a user much more likely means as a command than as the name of something new.
var commandVerbs = strings.Fields("list ls show info help create add delete del rm remove destroy restore rollback revert")

// newNames has the optional arguments whose value is stored. Other optional arguments are looked up, so a verb fails there by itself.
var newNames = []string{"[NAME]", "[FILE]", "[virtio|scsi|compatible]"}

// verbAsNameError refuses a command line such as `mica snapshot web list`.
type verbAsNameError struct {
	verb  string
	meant []*cobra.Command
}

// Error implements error.
func (e verbAsNameError) Error() string {
	text := fmt.Sprintf("nothing was done, because %q looks like a command; to use it as a name, put -- before it", e.verb)
	if len(e.meant) > 0 {
		text += "\n\n" + didYouMean(e.meant)
	}
	return text
}

// refuseVerbAsName keeps a command from taking a misplaced verb for its optional name.
func refuseVerbAsName(c *cobra.Command) {
	check := c.Args
	at := slices.IndexFunc(argumentsOf(c), func(word string) bool { return slices.Contains(newNames, word) })
	if check == nil || at < 0 {
		return
	}

	c.Args = func(c *cobra.Command, args []string) error {
		afterDash := c.ArgsLenAtDash() >= 0 && c.ArgsLenAtDash() <= at
		exists := cli.Bool(c, "delete") // `mica snapshot --delete` looks the name up
		if len(args) <= at || afterDash || exists || !slices.Contains(commandVerbs, args[at]) {
			return check(c, args)
		}

		meant := bestMatches(c.Root(), strings.Fields(pathOf(c)), args[at:at+1], means)
		if slices.Contains([]string{"restore", "rollback", "revert"}, args[at]) && c.Name() == "snapshot" {
			meant = []match{{command: subcommand(c.Root(), "rollback")}}
		}
		return verbAsNameError{verb: args[at], meant: commandsOf(meant)}
	}
}
