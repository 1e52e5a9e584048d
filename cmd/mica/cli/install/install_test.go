package install

import (
	"bufio"
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/crypto/bcrypt"

	"github.com/micacloud/mica/deploy/installer"
	"github.com/micacloud/mica/internal/test/require"
)

var (
	onePort  = []installer.Port{{Name: "eno1", MAC: "52:54:00:00:00:01", Connected: true}}
	twoPorts = append(onePort, installer.Port{Name: "eno2", MAC: "52:54:00:00:00:02", Connected: true})
)

// interviewed answers the questions on a machine with the disks of a file in the installer's testdata.
func interviewed(t *testing.T, disks string, ports []installer.Port, file, typed string) (in *installer.Install, screen string, asked int, err error) {
	t.Helper()
	text, err := os.ReadFile("../../../../deploy/installer/testdata/" + disks + ".json")
	require.NoError(t, err)

	var out bytes.Buffer
	cmd, input := Command(), strings.NewReader(typed)
	cmd.SetContext(t.Context())
	cmd.SetOut(&out)
	cmd.SetIn(input)
	s := &session{cmd: cmd, input: bufio.NewReader(input), hasKVM: true, readPorts: func() []installer.Port { return ports }}
	s.disks, err = installer.ParseDisks(text)
	require.NoError(t, err)

	in = &installer.Install{Version: "1.0.0"}
	in.File, err = installer.Parse([]byte(file), checkSettings)
	require.NoError(t, err)
	require.NoError(t, s.useFile(in, "mica-install.yaml"))
	err = s.interview(in)
	return in, out.String(), s.asked, err
}

// The page in the browser then takes three more answers: the code, a password and the first guest.
func TestSevenAnswersInstallAMirrorWithAStaticAddress(t *testing.T) {
	in, screen, asked, err := interviewed(t, "empty", onePort, "", "1 2\nh1\n192.168.1.10/24\n\n pass word\n pass word\nerase\n")
	require.NoError(t, err)
	const network = "192.168.1.10/24, gateway 192.168.1.1, name server 192.168.1.1, on 52:54:00:00:00:01"
	if asked != 7 || len(in.Chosen) != 2 || in.Hostname != "h1" || in.Network.String() != network {
		t.Errorf("after %d answers:\n%s", asked, screen)
	}
	require.NoError(t, bcrypt.CompareHashAndPassword([]byte(in.RootPasswordHash), []byte(" pass word")))
}

func TestWrongAnswersAreAskedAgain(t *testing.T) {
	typed := "\n3\n1 1\n/dev/vda\n2\n" + "my host\nh1\n" + "1,2\nround-robin\n802.3AD\n" + "10.1.0.5\nmore\n1 2\n\nten\n10\n10.1.0.5/16\n" +
		"10.2.0.1\n10.1.0.1, 10.9.9.9\n" + "short\nlong enough\nanother one\nlong enough\nlong enough\n" + "\nyes\nERASE\n"
	in, screen, _, err := interviewed(t, "empty", twoPorts, "", typed)
	const network = "10.1.0.5/16, gateway 10.1.0.1, name server 10.9.9.9, VLAN 10, on 52:54:00:00:00:01 + 52:54:00:00:00:02"
	if err != nil || len(in.Chosen) != 1 || in.Chosen[0].Serial != "DISK-B" || in.Network.String() != network {
		t.Errorf("%v after:\n%s", err, screen)
	}
}

func TestOnlyAConfirmationErases(t *testing.T) {
	const rest = "hostname: h1\nnetwork: {address: dhcp}\nroot-password-hash: $6$salt$0123456789abcdefghijkl\n"
	const named = "disks: [{serial: DISK-A}, {serial: DISK-B}]\n"
	for _, c := range []struct {
		name, disks, file, typed string
		proceeds, keeps          bool
	}{
		{"the file confirms", "empty", named + "erase: true", "", true, false},
		{"the file only names the disks", "empty", named, "", false, false},
		{"Enter and yes are not the word", "empty", named, "\ny\nyes\n", false, false},
		{"no", "empty", named, "no\nerase\n", false, false},
		{"erase does not cover Mica", "installed", named + "erase: true", "", false, false},
		{"erase-mica does", "installed", named + "erase: true\nerase-mica: true", "", true, false},
		{"keep-data", "installed", named + "keep-data: true", "", true, true},
		{"keeping is the default", "installed", "", "1 2\n\nreinstall\n", true, true},
		{"a reinstall has its own word", "installed", "", "1 2\n\nerase\n", false, true},
		{"erasing Mica by hand", "installed", "", "1 2\nno\nerase\n", true, false},
	} {
		in, screen, _, err := interviewed(t, c.disks, onePort, rest+c.file, c.typed)
		if (err == nil) != c.proceeds || (c.proceeds && in.KeepData != c.keeps) {
			t.Errorf("%s: %v, keeps the data: %t\n%s", c.name, err, in.KeepData, screen)
		}
	}
}

func TestCheckUsesMicasOwnSettings(t *testing.T) {
	for text, want := range map[string]string{
		"hostname: h1\nmica:\n  zones: [a, b]\n  quota: {buckets: 8}\n": "will ask for: the disks, the network, root's password, a confirmation.",
		"mica:\n  zones: [a]\n  regoin: eu-central-1\n":                 "line 3: ",
		"mica:\n  zones: [a]\n  host-lease: 90\n":                       "line 3: ",
		"mica:\n  zones: [a]\n  public-pool: everything\n":              "line 3: ",
		"mica:\n  join: 10.0.0.1\n  token: cut-off\n":                   "line 3: ",
	} {
		path := filepath.Join(t.TempDir(), "answers.yaml")
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))

		var out bytes.Buffer
		cmd := Command()
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs([]string{"--check", path})
		cmd.SilenceUsage = true
		_ = cmd.Execute() // it prints the error
		if !strings.Contains(out.String(), want) || strings.Contains(out.String(), "mica-answers-") {
			t.Errorf("%q: got %q, want %q", text, out.String(), want)
		}
	}
}
