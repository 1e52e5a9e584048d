package main

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
)

var suggestionLine = regexp.MustCompile(`(?m)^  mica (.+?)   `)

// suggested returns the commands that an error suggests.
func suggested(err error) (paths []string) {
	_, list, _ := strings.Cut(err.Error(), "Did you mean:")
	for _, m := range suggestionLine.FindAllStringSubmatch(list, -1) {
		paths = append(paths, m[1])
	}
	return paths
}

func TestGuessesLeadToCommands(t *testing.T) {
	for guess, want := range map[string]string{
		"migrate web --to h2":       "instance migrate",
		"upgrade":                   "cluster upgrade",
		"ceph status --help":        "storage ceph status",
		"host add":                  "token create",
		"add node":                  "token create",
		"host reboot h1":            "host maintain",
		"vm":                        "instance",
		"vm shutdown web":           "instance stop",
		"instance create":           "instance launch",
		"instance snapshot":         "snapshot",
		"server list":               "instance list",
		"list volumes":              "volume list",
		"create volume data":        "volume create",
		"volume migrate data":       "volume move",
		"snapshot-list web":         "snapshot list",
		"destroy web":               "stop, rm",
		"image improt x.qcow2":      "image import",
		"lanch":                     "launch",
		"snapshot web list":         "snapshot list",
		"snapshot web delete first": "snapshot delete",
		"snapshot web restore":      "rollback",
		"backup delete":             "",
		"volume delte data":         "",
		"rn":                        "",
	} {
		err := execute(t, strings.Fields(guess)...)
		if err == nil {
			t.Errorf("mica %s has succeeded", guess)
		} else if got := strings.Join(suggested(err), ", "); got != want {
			t.Errorf("mica %s suggests %q, want %q", guess, got, want)
		}
	}
}

func TestEveryCommandIsFoundWithItsWordsReversed(t *testing.T) {
	r := root()
	for _, c := range allCommands(r)[1:] {
		words := strings.Fields(pathOf(c))
		slices.Reverse(words)
		found := slices.ContainsFunc(suggestions(r, words), func(s *cobra.Command) bool { return isSameCommand(s, c) })
		if !found && !c.Hidden {
			t.Errorf("mica %s suggests %q, not %s", words, cli.Map(suggestions(r, words), pathOf), pathOf(c))
		}
	}
}

func TestTyposSuggestNothingThatDestroys(t *testing.T) {
	for _, c := range allCommands(root())[1:] {
		if c.Hidden || len(c.Name()) < 3 {
			continue
		}

		meant := suggestions(c.Parent(), []string{c.Name() + "x"})
		if slices.ContainsFunc(meant, destroys) {
			t.Errorf("mica %sx suggests %q", pathOf(c), cli.Map(meant, pathOf))
		}
		if !destroys(c) && !slices.ContainsFunc(meant, func(s *cobra.Command) bool { return isSameCommand(s, c) }) {
			t.Errorf("mica %sx suggests only %q", pathOf(c), cli.Map(meant, pathOf))
		}
	}
}

func TestListedWordsExist(t *testing.T) {
	r := root()
	paths := slices.Clone(ownsTerminal)
	for _, path := range foreignPhrases {
		paths = append(paths, path)
	}
	for _, path := range paths {
		if c, _, _ := r.Find(strings.Fields(path)); pathOf(c) != path {
			t.Errorf("mica %s does not exist", path)
		}
	}

	for word, meanings := range foreignWords {
		for meaning := range strings.FieldsSeq(meanings) {
			if !slices.ContainsFunc(allCommands(r), func(c *cobra.Command) bool { return answersTo(c, meaning) }) {
				t.Errorf("%s leads to %s, which is no command", word, meaning)
			}
		}
	}
}

func TestAVerbNeverBecomesAName(t *testing.T) {
	// These name something that must already exist, or have a syntax that no verb has.
	existing := regexp.MustCompile(`^\[(ACCOUNT|ALIAS|ARG|BACKUP|BUCKET|CLASS|DIRECTORY|DISK|EXERCISE|HOST|INSTANCE|JOB|MACHINE|NAME\|ID|NAME=|` +
		`PATH|PORT|RESOURCE|SNAPSHOT|STUDENT|UNIT|URL|VOLUME|-- COMMAND)`)

	for _, c := range allCommands(root()) {
		for at, word := range argumentsOf(c) {
			if word[0] != '[' || existing.MatchString(word) {
				continue
			}

			args := append(slices.Repeat([]string{"web"}, at), "list")
			if _, refused := errors.AsType[verbAsNameError](c.ValidateArgs(args)); !refused {
				t.Errorf("%s takes a verb for %s; add the word to newNames", c.CommandPath(), word)
			}
			if err := errors.Join(c.ParseFlags(slices.Insert(slices.Clone(args), at, "--")), c.ValidateArgs(args)); err != nil {
				t.Errorf("%s refuses a name after --: %v", c.CommandPath(), err)
			}
		}
	}
}

func TestJobsTypesAndSubnetsAreCompleted(t *testing.T) {
	for _, c := range allCommands(root()) {
		if strings.Contains(c.Use, "JOB") && c.ValidArgsFunction == nil {
			t.Errorf("%s does not complete its job", c.CommandPath())
		}
		for _, flag := range []string{"type", "subnet"} {
			if _, completes := c.GetFlagCompletionFunc(flag); !completes && c.Flags().Lookup(flag) != nil {
				t.Errorf("%s does not complete --%s", c.CommandPath(), flag)
			}
		}
	}
}
