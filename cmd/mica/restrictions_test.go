package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/instance"
)

func TestRestrictionsNameCommands(t *testing.T) {
	r := root()
	for path, restriction := range restrictions {
		if c, _, err := r.Find(strings.Fields(path)); err != nil || pathOf(c) != path {
			t.Errorf("mica %s does not exist: %v", path, err)
		}
		if restriction.Local+restriction.Socket+restriction.Linux == "" {
			t.Errorf("mica %s has no reason; its route may be open to profiles by now", path)
		}
	}
}

// TestCommandsTakeAProfileOrSayWhyNot runs each restricted command with --profile. TestCommandsFromAnotherMachine in
// internal/test/e2e runs the others.
func TestCommandsTakeAProfileOrSayWhyNot(t *testing.T) {
	var ownFlag []string
	for _, c := range allCommands(root()) {
		if (c.HasSubCommands() && c.Args == nil) || c.Hidden {
			continue
		}
		reason, restricted := strings.CutPrefix(c.Annotations[cli.RestrictionKey], "This command ")
		restricted = restricted && strings.Contains(reason, "cannot use a profile")

		switch hasFlag := c.Flags().Lookup("profile") != nil; {
		case !restricted && (!hasFlag || c.Flags().Lookup("endpoint-url") == nil || c.Flags().Lookup("region") == nil):
			t.Errorf("%s has neither the flags of a profile nor a restriction", c.CommandPath())
		case restricted && hasFlag:
			ownFlag = append(ownFlag, pathOf(c))
		case restricted:
			for _, flag := range []string{"--profile=lab", "--endpoint-url=http://127.0.0.1:1"} {
				// --help keeps the command from acting on this machine if the flag is accepted by mistake.
				err := execute(t, slices.Concat(strings.Fields(pathOf(c)), []string{flag, "--help"})...)
				if err == nil || !strings.Contains(err.Error()+".", reason) {
					t.Errorf("%s %s: %v", c.CommandPath(), flag, err)
				}
			}
		}
	}
	const own = "the flag names the profile that the command changes"
	exceptions{"aws-config": own, "login": own, "logout": own}.check(t, "remove the flag --profile", ownFlag)
}

func TestAUserWithoutACloudIsToldWhatToDo(t *testing.T) {
	const login = "run `mica login URL`"
	for line, want := range map[string]string{
		"ls": login, "host list": login, "image list": login, "console web": login,
		"backup on /mnt": "needs root on a server",
	} {
		if err := execute(t, strings.Fields(line)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("mica %s: %v", line, err)
		}
	}
}

// TestTheClientLacksOnlyRestrictedCommands builds the tree as it is on macOS and Windows.
func TestTheClientLacksOnlyRestrictedCommands(t *testing.T) {
	client, refusals := newRoot(instance.Machine{}, addRefusals), 0
	for _, c := range allCommands(root()) {
		found, rest, _ := client.Find(strings.Fields(pathOf(c)))
		switch {
		case found.Hidden && found.DisableFlagParsing:
			refusals++
			if err := found.RunE(found, nil); err == nil || !strings.Contains(err.Error(), "needs Linux") {
				t.Errorf("%s does not say that it needs Linux: %v", c.CommandPath(), err)
			}
		case len(rest) > 0:
			t.Errorf("the client lacks %s; add it in newRoot, or give it a restriction", c.CommandPath())
		case restrictions[pathOf(c)].Linux != "":
			t.Errorf("the client has %s, so it does not need Linux", c.CommandPath())
		}
	}
	if refusals == 0 {
		t.Error("the client has the commands that need Linux")
	}
}
