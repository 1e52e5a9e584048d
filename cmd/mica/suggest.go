package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
)

const (
	maxSuggestions = 4
	// maxGuessWords is the length of the longest command. Further words are arguments.
	maxGuessWords = 3
)

// adviseGuess returns a better error for a command line that has failed, if its words look like another command. Nothing else is run.
func adviseGuess(root *cobra.Command, args []string, err error) error {
	c, rest, _ := root.Find(args) // the error is about the unknown word
	if c.DisableFlagParsing {
		return err
	}

	// The flags may be those of the command that the user meant.
	c.FParseErrWhitelist.UnknownFlags = true
	_ = c.ParseFlags(rest) // the words before a bad flag are enough
	words := c.Flags().Args()
	if len(words) == 0 {
		return err
	}
	if c.HasSubCommands() && c.Args == nil {
		return unknownCommand(c, words)
	}

	// In `mica list volumes` and `mica server list`, the first word is a command, and the second was taken for its argument.
	if _, refused := errors.AsType[verbAsNameError](err); refused || c.Parent() != root {
		return err
	}
	meant := bestMatches(root, []string{cmp.Or(c.CalledAs(), c.Name())}, words[:1], means)
	meant = slices.DeleteFunc(meant, func(m match) bool { return m.words < 2 || m.command.Short == c.Short })
	if len(meant) == 0 {
		return err
	}
	return fmt.Errorf("%w\n\n%s", err, didYouMean(commandsOf(meant)))
}

// unknownCommand returns the error for words that are not a command of a group.
func unknownCommand(group *cobra.Command, words []string) error {
	meant := suggestions(group, words)
	if len(meant) == 0 {
		return fmt.Errorf("%q has no command %q (see %[1]s --help)", group.CommandPath(), words[0])
	}
	return fmt.Errorf("%q has no command %q\n\n%s", group.CommandPath(), words[0], didYouMean(meant))
}

func didYouMean(commands []*cobra.Command) string {
	width := slices.Max(cli.Map(commands, func(c *cobra.Command) int { return len(c.CommandPath()) }))
	text := "Did you mean:"
	for _, c := range commands {
		text += fmt.Sprintf("\n  %-*s   %s", width, c.CommandPath(), c.Short)
	}
	return text
}

// suggestions returns the commands of the whole tree that a user may have meant. The first word is unknown in the group.
func suggestions(group *cobra.Command, words []string) []*cobra.Command {
	root, known := group.Root(), strings.Fields(pathOf(group))
	words = cli.Map(words[:min(len(words), maxGuessWords)], strings.ToLower)
	if c := phraseOf(root, slices.Concat(known, words)); c != nil {
		return []*cobra.Command{c}
	}

	if meant := bestMatches(root, known, words, means); len(meant) > 0 {
		return commandsOf(meant)
	}

	// virsh joins a noun and a verb, as in snapshot-list.
	parts := strings.Split(words[0], "-")
	if meant := bestMatches(root, known, parts, means); len(meant) > 0 && meant[0].words >= len(known)+2 {
		return commandsOf(meant)
	}

	// A typo says too little about the user's intention to offer a command that destroys.
	return slices.DeleteFunc(commandsOf(bestMatches(root, known, words, resembles)), destroys)
}

// phraseOf returns the command that foreignPhrases has for the first words, or nil.
func phraseOf(root *cobra.Command, words []string) *cobra.Command {
	phrase := words[0]
	if len(words) > 1 {
		phrase = cmp.Or(foreignWords[words[0]], words[0]) + " " + words[1]
	}

	path := cmp.Or(foreignPhrases[phrase], foreignPhrases[words[0]])
	if len(words) > 1 {
		path = cmp.Or(foreignPhrases[phrase], foreignPhrases[cmp.Or(foreignWords[words[1]], words[1])+" "+words[0]], path)
	}
	if path == "" {
		return nil
	}
	c, _, _ := root.Find(strings.Fields(path)) // a test checks the paths
	return c
}

// A match is a command that has some of the typed words.
type match struct {
	command *cobra.Command
	words   int // the number of typed words that it explains
	untyped int // the number of its words that were not typed
}

func commandsOf(matches []match) []*cobra.Command {
	return cli.Map(matches, func(m match) *cobra.Command { return m.command })
}

// bestMatches returns the commands that explain the most words, in any order. known has the words that led to a command or a group.
// A match must explain the first of the other words.
func bestMatches(root *cobra.Command, known, words []string, fits func(string, *cobra.Command) bool) []match {
	var all []match
	for _, c := range allCommands(root)[1:] {
		if m, ok := matchOf(c, known, words, fits); ok && !c.Hidden {
			all = append(all, m)
		}
	}

	// A common verb, such as delete, says nothing without the noun that the user gave it.
	if len(all) > maxSuggestions || slices.ContainsFunc(commandsOf(all), destroys) {
		all = slices.DeleteFunc(all, func(m match) bool { return len(known) > 0 && m.words < 2 })
	}

	better := func(a, b match) int { return cmp.Or(cmp.Compare(b.words, a.words), cmp.Compare(a.untyped, b.untyped)) }
	danger := func(m match) int { return cli.Either(destroys(m.command), 1, 0) }
	slices.SortStableFunc(all, func(a, b match) int { return cmp.Or(better(a, b), cmp.Compare(danger(a), danger(b))) })

	var best []match
	for _, m := range all {
		shared := slices.ContainsFunc(best, func(other match) bool { return isSameCommand(other.command, m.command) })
		if better(all[0], m) == 0 && !shared && len(best) < maxSuggestions {
			best = append(best, m)
		}
	}
	return best
}

// isSameCommand reports whether two commands are one, such as `mica stop` and `mica instance stop`.
func isSameCommand(a, b *cobra.Command) bool { return a.Short == b.Short }

func matchOf(c *cobra.Command, known, words []string, fits func(string, *cobra.Command) bool) (match, bool) {
	m := match{command: c}
	typed, first := slices.Concat(known, words), len(known)
	explained := make([]bool, len(typed))

	// explain marks the first typed word that stands for a level of the command.
	explain := func(level *cobra.Command) bool {
		for n, word := range typed {
			if !explained[n] && (means(word, level) || (n == first && fits(word, level))) {
				explained[n] = true
				m.words++
				return true
			}
		}
		return false
	}

	top := c
	for level := c; level.HasParent(); level = level.Parent() {
		top = level
		if explain(level) {
			continue
		}
		if level == c {
			return m, false
		}
		m.untyped++
	}

	// `mica snapshot` also answers `mica vm snapshot`, but `mica stop` does not answer `mica vm`.
	if top.GroupID == instancesGroup && top.Name() != "volume" {
		explain(subcommand(c.Root(), "instance"))
	}
	return m, explained[first]
}

// means reports whether a word is a command's name or alias, also in the plural or as another tool says it.
func means(word string, c *cobra.Command) bool {
	for _, form := range []string{word, strings.TrimSuffix(word, "s"), strings.TrimSuffix(word, "es")} {
		meanings := append(strings.Fields(foreignWords[form]), form)
		if slices.ContainsFunc(meanings, func(meaning string) bool { return answersTo(c, meaning) }) {
			return true
		}
	}
	return false
}

// resembles reports whether a word is the beginning of a command's name, or that name with a typo.
func resembles(word string, c *cobra.Command) bool {
	if len(word) < 3 {
		return false
	}
	return strings.HasPrefix(c.Name(), word) || typos(word, c.Name()) <= cli.Either(len(word) > 6, 2, 1)
}

// typos returns how many letters must be added, removed, replaced or swapped to turn one word into another.
func typos(a, b string) int {
	d := make([][]int, len(a)+1)
	for i := range d {
		d[i] = make([]int, len(b)+1)
		for j := range d[i] {
			if i == 0 || j == 0 {
				d[i][j] = i + j
				continue
			}

			d[i][j] = min(d[i-1][j]+1, d[i][j-1]+1, d[i-1][j-1]+cli.Either(a[i-1] == b[j-1], 0, 1))
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				d[i][j] = min(d[i][j], d[i-2][j-2]+1)
			}
		}
	}
	return d[len(a)][len(b)]
}

var (
	// destructiveVerbs has the commands that can lose data or access, also if they do not ask.
	destructiveVerbs = strings.Fields("delete terminate end end-key down kill revoke drop-old forget-key begin-anew recover restore roll-back")
	// cautiousVerbs has the commands that may ask for confirmation, although they destroy nothing by default.
	cautiousVerbs = strings.Fields("stop resize snapshot import open close")
)

// destroys reports whether a command can lose data. A new command that asks for confirmation counts as such.
func destroys(c *cobra.Command) bool {
	_, asks := cli.UnattendedOf(c)
	if asks && !slices.Contains(cautiousVerbs, c.Name()) {
		return true
	}
	return slices.ContainsFunc(destructiveVerbs, func(verb string) bool { return answersTo(c, verb) })
}
