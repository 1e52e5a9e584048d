package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/base/units/unitflag"
)

// applyGrammar gives a command what all commands have in common.
func applyGrammar(c *cobra.Command) {
	restrictOrAddProfile(c)
	addSynonyms(c)
	acceptYes(c)
	explainArguments(c)
	refuseVerbAsName(c)
	showActivity(c)
	refuseUnknown(c)
	completeNames(c)
	completeFlags(c)
	unitflag.Extend(c.Flags())
	unitflag.Extend(c.PersistentFlags())
}

// synonyms lists the aliases that a command gets if word is its name or one of its aliases.
var synonyms = []struct{ word, others string }{
	{"list", "ls"}, {"delete", "rm remove"}, {"create", "add"}, {"add", "create"}, {"status", "show"},
}

func answersTo(c *cobra.Command, word string) bool { return c.Name() == word || c.HasAlias(word) }

// subcommand returns the command of a group that answers to a word, or nil.
func subcommand(group *cobra.Command, word string) *cobra.Command {
	for _, c := range group.Commands() {
		if answersTo(c, word) {
			return c
		}
	}
	return nil
}

// addSynonyms adds aliases to a group's commands. A word that already names a command keeps its meaning.
func addSynonyms(group *cobra.Command) {
	for _, s := range synonyms {
		for other := range strings.FieldsSeq(s.others) {
			if c := subcommand(group, s.word); c != nil && subcommand(group, other) == nil {
				c.Aliases = append(c.Aliases, other)
			}
		}
	}
}

// acceptYes lets a script pass --yes to every delete command, even to one that does not ask.
func acceptYes(c *cobra.Command) {
	if answersTo(c, "delete") && c.Flags().Lookup("yes") == nil {
		c.Flags().BoolP("yes", "y", false, "has no effect, because this command does not ask")
		c.Flags().Lookup("yes").Hidden = true
	}
}

// usageWord matches a flag with its value, an optional argument or a required argument in a usage line.
var usageWord = regexp.MustCompile(`--\w\S* \S+|\[[^\]]*\]|\S+`)

// argumentsOf returns the arguments in a command's usage line. Optional arguments keep their brackets.
func argumentsOf(c *cobra.Command) []string {
	return slices.DeleteFunc(usageWord.FindAllString(c.Use, -1)[1:], func(word string) bool { return strings.HasPrefix(word, "--") })
}

// requiredArguments returns the words of a command's usage line that have no brackets.
func requiredArguments(c *cobra.Command) []string {
	return slices.DeleteFunc(argumentsOf(c), func(word string) bool { return word[0] == '[' })
}

// repeats reports whether a command takes any number of arguments. The dots in A[,A...] are inside one argument.
func repeats(c *cobra.Command) bool {
	return strings.Contains(c.Use, "...") && !strings.Contains(c.Use, "[,")
}

// explainArguments makes a command say which argument is missing or surplus, with its usage and its examples.
func explainArguments(c *cobra.Command) {
	check := c.Args
	if check == nil {
		return
	}
	c.Args = func(c *cobra.Command, args []string) error {
		err := check(c, args)
		if err == nil {
			return nil
		}

		words, required := argumentsOf(c), requiredArguments(c)
		if len(args) < len(required) {
			err = fmt.Errorf("missing %s", strings.TrimSuffix(strings.Join(required[len(args):], " and "), "..."))
		} else if len(args) > len(words) && !repeats(c) {
			err = fmt.Errorf("unexpected argument %q", args[len(words)])
		}
		return cli.UsageError(c, err)
	}
}

// refuseUnknown makes a mistyped subcommand an error at every level. Below the first level, Cobra would print the help
// and exit with 0, so a script would continue.
func refuseUnknown(c *cobra.Command) {
	if c.Runnable() || !c.HasSubCommands() {
		return
	}
	c.RunE = func(c *cobra.Command, args []string) error {
		if len(args) == 0 {
			return c.Help()
		}
		return unknownCommand(c, args)
	}
}
