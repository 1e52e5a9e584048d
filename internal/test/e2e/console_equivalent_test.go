package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// argumentsOf returns the words of a command line as bash reads them.
func argumentsOf(t *testing.T, line string) []string {
	out, err := exec.Command("bash", "-c", `printf '%s\0' `+line).Output()
	require.NoError(t, err)
	return strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00")
}

// TestShownCommandsExist passes the examples of the console's equivalent commands to the real programs, which must accept
// their names and flags. Nothing is carried out: mica only prints its help, and the AWS CLI finds no server.
func TestShownCommandsExist(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	text, err := os.ReadFile("../../../controlplane/console/equivalent/testdata/commands.txt")
	require.NoError(t, err)
	m := Start(t, Options{Sim: true})
	m.Stop()

	for line := range strings.SplitSeq(string(text), "\n") {
		switch program, _, _ := strings.Cut(line, " "); {
		case program == "mica":
			words, _, _ := strings.Cut(line, " -- ")
			out, err := exec.Command(m.Bin, append(argumentsOf(t, words)[1:], "--help")...).CombinedOutput()
			if err != nil || strings.Contains(string(out), " COMMAND") { // the help of a group answers for a command that it lacks
				t.Errorf("%s: %v\n%s", line, err, out)
			}
		case program == "aws" && !strings.HasPrefix(line, "aws s3 cp"):
			if _, err := m.AWS(argumentsOf(t, line)[1:]...); !strings.Contains(fmt.Sprint(err), "Could not connect") {
				t.Errorf("%s: %v", line, err)
			}
		}
	}
}

// shownCommand waits until the page's command contains a text, and returns its last step.
func (b *Browser) shownCommand(text string) (command string) {
	b.m.t.Helper()
	b.until("a command with "+text, `(text) => document.querySelector("footer code")?.textContent.includes(text)`, text)
	b.Do(browserkit.Evaluate(`document.querySelector("footer code").textContent.split(/; (?=aws |mica )/).at(-1)`, &command))
	return command
}

// TestShownCommandRepeatsTheAction runs the commands that the console shows after actions of several protocols.
func TestShownCommandRepeatsTheAction(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	o := newOwner(t, m)
	repeat := func(text string) string {
		t.Helper()
		return m.MustAWS(nil, argumentsOf(t, o.shownCommand(text))[1:]...)
	}

	const name = `it's $(a) "b"`
	o.open("Experiments")
	o.Click("Create template…")
	o.Submit("Name", name, "Tag value", "web")
	if got := repeat("aws fis create-experiment-template"); !strings.Contains(got, `it's $(a) \"b\"`) {
		t.Errorf("the command created %s", got)
	}

	zone := strings.TrimSpace(m.query("HostedZone.Id", "route53", "create-hosted-zone", "--name", "mail.example", "--caller-reference", "a"))
	o.open("DNS")
	o.Click("mail.example")
	if got := repeat("list-resource-record-sets"); !strings.Contains(got, `"SOA"`) {
		t.Errorf("the page's command printed %s", got)
	}
	key := "v=DKIM1; p=" + strings.Repeat("A", 392)
	o.Click("Create record…")
	o.Submit("Type", "TXT", "Values", key)
	create := argumentsOf(t, o.shownCommand("change-resource-record-sets"))
	o.ClickInRow("DKIM1", "Delete")
	o.Submit()
	o.shownCommand("DELETE")
	m.MustAWS(nil, create[1:]...)
	got := m.query("ResourceRecordSets[?Type=='TXT'].ResourceRecords[0].Value", "route53", "list-resource-record-sets", "--hosted-zone-id", zone)
	if want := `"` + key[:255] + `" "` + key[255:] + `"`; strings.TrimSpace(got) != want {
		t.Errorf("the record is %s, want %s", got, want)
	}

	o.open("Hosts")
	o.Click("Cordon")
	cordon := argumentsOf(t, o.shownCommand("mica host cordon"))
	o.Click("Uncordon")
	o.shownCommand("mica host uncordon")
	o.lacks("cordoned")
	m.CLI(cordon[1:]...)
	o.Sees("cordoned")
}
