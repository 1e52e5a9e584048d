package main

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/cli"
)

// exceptions has the reason for each command, verb or flag that breaks a rule.
type exceptions map[string]string

// check fails if the breaches of a rule are not exactly the exceptions.
func (reasons exceptions) check(t *testing.T, rule string, breaches []string) {
	t.Helper()
	for _, b := range breaches {
		if reasons[b] == "" {
			t.Errorf("mica %s: %s, or list the exception with its reason", b, rule)
		}
	}
	for b := range reasons {
		if !slices.Contains(breaches, b) {
			t.Errorf("mica %s is no exception any more; remove it from the list", b)
		}
	}
}

// execute runs a command line on a machine without a server or a profile.
func execute(t *testing.T, args ...string) error {
	t.Helper()
	dir := t.TempDir()
	for _, name := range []string{"HOME", "MICA_RUN_DIR", "MICA_DATA_DIR", "MICA_LAB_DIR"} {
		t.Setenv(name, dir)
	}
	for _, name := range []string{"AWS_PROFILE", "AWS_ENDPOINT_URL", "AWS_ACCESS_KEY_ID", "AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"} {
		t.Setenv(name, "")
	}

	r := root()
	r.SetOut(io.Discard)
	r.SetErr(io.Discard)
	_, err := run(t.Context(), r, args)
	return err
}

func TestGroupsHaveTheSameVerbs(t *testing.T) {
	const setting, reports = "it is one setting, which is turned on and off", "it stores nothing"
	// withoutItems has the groups that have nothing to list or delete.
	withoutItems := exceptions{
		"cluster address": "a cluster has one address", "cluster authority": "a cluster has one CA", "encryption": setting,
		"explain": reports, "lab": "a machine has one lab", "log": "a cluster has one log", "mail": reports, "peer-copies": setting,
		"geolocation":    "a cloud has one table of locations",
		"instance admin": "`mica ls --all-accounts` lists the instances",
		"rebalance":      setting, "replication": setting, "sso": "a cloud has one provider", "storage ceph": "a cloud has one Ceph cluster",
	}
	missingVerbs := exceptions{
		"backup delete":         "backups expire by their schedule",
		"bucket delete":         "an S3 client creates, fills and deletes buckets",
		"cd delete":             "a CD is ejected",
		"cloud-setting delete":  "every cloud has every setting",
		"cluster job delete":    "the jobs expire after seven days",
		"cluster keys delete":   "backups need the old keys",
		"course delete":         "the exercises are built in",
		"explain show":          "each of its commands shows something",
		"host cpu-model delete": "the model auto restores the default",
		"mail show":             "the mail server is a setting of each server",
		"instance admin show":   "`mica explain instance` shows an instance of any account",
		"job admin delete":      "a job's record belongs to its account",
		"port delete":           "a port is closed",
		"port show":             "the list has all of a rule's settings",
		"tag show":              "the list has the values",
		"price delete":          "the price default restores the default",
		"problem delete":        "a problem ends with its cause",
		"problem notify show":   "the list has all of a target's settings",
		"sso group show":        "the list has all of a group's settings",
		"quota delete":          "every account has every quota",
	}

	var noItems, noVerb []string
	for _, group := range allCommands(root()) {
		if !group.HasSubCommands() {
			continue
		}
		if subcommand(group, "list") == nil {
			noItems = append(noItems, pathOf(group))
		} else if subcommand(group, "delete") == nil {
			noVerb = append(noVerb, pathOf(group)+" delete")
		}
		if subcommand(group, "show") == nil {
			noVerb = append(noVerb, pathOf(group)+" show")
		}

		for verb, alias := range map[string]string{"list": "ls", "delete": "rm"} {
			if subcommand(group, verb) != subcommand(group, alias) {
				t.Errorf("in %s, %s and %s differ; name the command %[2]s", group.CommandPath(), verb, alias)
			}
		}
	}
	withoutItems.check(t, "add the command list", noItems)
	missingVerbs.check(t, "add this command", noVerb)
}

func TestOldWordsKeepWorking(t *testing.T) {
	r := root()
	for old, now := range map[string]string{
		"budget remove": "budget delete", "cluster address unset": "cluster address delete", "cluster members": "cluster list",
		"cluster remove": "cluster delete", "host device ls": "host device list", "host remove": "host delete",
		"image alias remove": "image alias delete", "lan remove": "lan delete", "offering rm": "offering delete", "price ls": "price list",
		"snapshot web list": "snapshot", "storage ceph remove": "storage ceph delete", "token revoke": "token delete", "vpn rm": "vpn delete",
	} {
		if c, _, err := r.Find(strings.Fields(old)); err != nil || pathOf(c) != now {
			t.Errorf("mica %s runs %s: %v", old, c.CommandPath(), err)
		}
	}
}

func TestWrongArgumentsAreNamed(t *testing.T) {
	var unchecked []string
	for _, c := range allCommands(root()) {
		words, required := argumentsOf(c), requiredArguments(c)
		if c.Hidden || (c.HasSubCommands() && c.Args == nil) {
			continue
		}
		if len(words) > 0 && c.Example == "" {
			t.Errorf("%s takes arguments, and has no example", c.CommandPath())
		}

		refuses := func(count int, want string) bool {
			err := c.ValidateArgs(slices.Repeat([]string{"x"}, count))
			parts := []string{want, "Usage:\n  " + c.UseLine(), "Examples:\n  "}
			if err != nil && slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(err.Error(), part) }) {
				t.Errorf("%s with %d arguments: want %q in: %v", c.CommandPath(), count, parts, err)
			}
			return err != nil
		}
		if n := len(required); n > 0 && !refuses(n-1, "missing "+strings.TrimSuffix(required[n-1], "...")) {
			unchecked = append(unchecked, pathOf(c))
		}
		if !repeats(c) && !refuses(len(words)+1, `unexpected argument "x"`) {
			unchecked = append(unchecked, pathOf(c))
		}
	}
	exceptions{"backup copy": "--off takes the place of the argument"}.check(t, "make Args agree with the usage line", unchecked)

	if err := execute(t, "budget", "set"); err == nil || !strings.HasPrefix(err.Error(), "missing ACCOUNT and AMOUNT\n") {
		t.Errorf("mica budget set: %v", err)
	}
}

func TestNamesWorkWhereIDsDo(t *testing.T) {
	onlyID := regexp.MustCompile(`^\[?(\w+[-_])?(ID|AMI)\b`)
	var found []string
	for _, c := range allCommands(root()) {
		if slices.ContainsFunc(argumentsOf(c), onlyID.MatchString) {
			found = append(found, pathOf(c))
		}
		c.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if value, _ := pflag.UnquoteUsage(f); onlyID.MatchString(value) && restrictions[pathOf(c)].Local == "" {
				found = append(found, pathOf(c)+" --"+f.Name)
			}
		})
	}
	exceptions{
		"account end-key": "an access key has no name", "image alias --owner": "the account is at AWS",
		"lan add --vlan": "a VLAN's ID is its number", "lan set --vlan": "a VLAN's ID is its number",
		"sso set --client-id": "the provider chooses it", "image alias --id": "the image is at AWS",
		"self-test --job": "a job has no name",
		"problem mute":    "a problem has no name", "problem show": "a problem has no name", "problem unmute": "a problem has no name",
	}.check(t, "accept a name too", found)
}

func TestConfirmations(t *testing.T) {
	const old = "it worked like this before there was a rule, and scripts rely on that"
	var unattended, ownFlag, silent []string
	for _, c := range allCommands(root()) {
		switch behavior, asks := cli.UnattendedOf(c); {
		case behavior != cli.Refuses:
			unattended = append(unattended, pathOf(c)+": "+string(behavior))
		case !asks && answersTo(c, "delete"):
			silent = append(silent, pathOf(c))
			if c.ParseFlags([]string{"--yes"}) != nil {
				t.Errorf("%s refuses --yes", c.CommandPath())
			}
		case !asks && c.Flags().Lookup("yes") != nil:
			ownFlag = append(ownFlag, pathOf(c))
		}
	}

	const reads = ": " + string(cli.ReadsAnswer)
	exceptions{
		"rm: proceeds": old, "vpn delete: proceeds": old,
		"host delete" + reads: old, "host failover" + reads: old, "host restore" + reads: old, "image delete" + reads: old,
	}.check(t, "refuse without a terminal", unattended)
	exceptions{
		"budget delete": old, "cluster address delete": old, "cluster delete": old, "host device delete": old, "image alias delete": old,
		"lan delete": old, "offering delete": old, "storage delete": old, "token delete": old,
		"problem notify delete": "it deletes no data, and `mica problem notify add` undoes it",
		"tag delete":            "it deletes no data, and `mica tag set` undoes it",
		"sso group delete":      "it deletes no data, and `mica sso group add` undoes it",
	}.check(t, "ask with cli.WithYes and cli.AskToProceed", silent)
	exceptions{
		"cluster begin-anew": "an answer is too easy to give for losing a cloud, so only --yes confirms",
		"cluster recover":    "an answer is too easy to give for losing committed changes, so only --yes confirms",
		"init":               "its questions are about settings",
	}.check(t, "use cli.WithYes", ownFlag)
}

func TestFractionsAcceptADecimalComma(t *testing.T) {
	fractions := 0
	for _, c := range allCommands(root()) {
		c.Flags().VisitAll(func(f *pflag.Flag) {
			if strings.HasPrefix(f.Value.Type(), "float") {
				fractions++
				if f.Value.Set("1,5") != nil || f.Value.String() != "1.5" {
					t.Errorf("%s --%s reads 1,5 as %s", c.CommandPath(), f.Name, f.Value)
				}
			}
		})
	}
	if fractions == 0 {
		t.Error("found no flag with a fraction")
	}
}
