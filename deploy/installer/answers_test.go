package installer

import (
	"errors"
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/micacloud/mica/internal/test/require"
)

const testKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f owner@laptop"

func anySettings(string, bool) error { return nil }

func parse(t *testing.T, text string) *File {
	t.Helper()
	f, err := Parse([]byte(text), anySettings)
	require.NoError(t, err)
	return f
}

func TestMistakesNameTheirLine(t *testing.T) {
	const start = "# A comment.\nhostname: h1\n"
	for text, want := range map[string]string{
		"disk: [{serial: A}]":                            "line 3: ",
		"hostname: h2":                                   "line 3",
		"disks: [/dev/sda]":                              "line 3: name disks as in",
		"disks:\n- serial: A\n- {}":                      "line 5: name a disk by either",
		"disks:\n- serial: A\n- serial: B\n- serial: C":  "line 6: name one disk, or two",
		"erase: true":                                    "line 3: erase applies only",
		"erase: maybe":                                   "line 3: ",
		"disks: [{serial: A}]\nerase: yes\nkeep-data: y": "line 5: ",
		"disks: [{wwn: A}]\nerase: yes\nkeep-data: yes":  "line 5: keep-data and erase",
		"disks: [{serial: A}]\nerase-mica: true":         "line 4: erase-mica also needs",
		"without-keys: true":                             "line 3: without-keys also needs",

		"network:\n  address: 10.0.0.2":                            "line 4: the address must be",
		"network:\n  address: 10.0.0.255/24":                       "line 4: the first and the last",
		"network:\n  gateway: 10.0.0.1":                            "line 3: the address must be",
		"network:\n  address: 10.0.0.2/24\n  gateway: 10.0.1.1":    "line 5: the gateway must be",
		"network:\n  address: dhcp\n  dns: [ns.example.org]":       "line 5: a name server",
		"network:\n  address: dhcp\n  mac: eth0":                   "line 5: expected a MAC",
		"network:\n  address: dhcp\n  vlan: 4095":                  "line 5: a VLAN",
		"network:\n  address: dhcp\n  bond-mode: 802.3ad":          "line 5: bond-mode needs",
		"network:\n  bond: [52:54:00:00:00:0A, 52-54-00-00-00-0a]": "line 4: a bond needs",

		"ssh-keys:\n- " + testKey + "\n- ssh-ed25519 AAAA": "line 5: expected one public SSH key",
		"root-password-hash: hunter2-hunter2":              "line 3: expected a hash",
		"kernel-arguments: a=$(reboot)":                    "line 3: kernel arguments",
		"min-version: newest":                              "line 3: expected a version",
		"role: server":                                     "line 3: role applies only",
		"mica:\n  join: https://10.0.0.1:7443":             "line 4: join also needs",
		"mica:\n  join: a\n  token: '@file'":               "line 5: write the token itself",
		"mica:\n  zones: [a]\n  data-dir: /srv":            "line 5: the installer chooses",
	} {
		_, err := Parse([]byte(start+text+"\n"), anySettings)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}

	if _, err := Parse(make([]byte, MaxFileSize+1), anySettings); err == nil || !strings.Contains(err.Error(), "larger") {
		t.Errorf("a large file: %v", err)
	}
}

func TestSettingsThatConflictNameTheirLine(t *testing.T) {
	check := func(_ string, whole bool) error {
		if whole {
			return errors.New("tls-key needs tls-cert")
		}
		return nil
	}
	_, err := Parse([]byte("mica:\n  zones: [a]\n  tls-key: /key\n"), check)
	if err == nil || err.Error() != "line 3: tls-key needs tls-cert" {
		t.Errorf("got %v", err)
	}
}

func TestFilesAsEditorsSaveThem(t *testing.T) {
	const text = "hostname: H1\r\ndisks: [{serial: 0012}]\r\nerase: Yes\r\nnetwork: {address: DHCP, mac: 52-54-00-AB-00-01}\r\n"
	wide := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(text)) {
		wide = append(wide, byte(unit), byte(unit>>8))
	}

	for _, saved := range []string{text, "\ufeff" + text, string(wide)} {
		f := parse(t, saved)
		if f.Disks[0].Serial != "0012" || !f.Erase || f.Network.Address != DHCP || f.Network.MAC != "52:54:00:ab:00:01" {
			t.Errorf("%q: got %+v and %+v", saved, f.Answers, f.Network)
		}
	}
	if f := parse(t, "# nothing yet\n"); f.HasLogin() {
		t.Errorf("an empty file has %+v", f.Answers)
	}

	for name, want := range map[string]bool{
		"mica-install.yaml": true, "MICA-INSTALL.YML": true, "mica-install (1).yaml": true, "mica-install.yaml.txt": true,
		"example.yaml": false, "._mica-install.yaml": false, "mica-install.yaml~": false,
	} {
		if IsAnswerFile(name) != want {
			t.Errorf("%s counts as an answer file: %t", name, !want)
		}
	}
}

func TestTheExampleIsValid(t *testing.T) {
	text, err := os.ReadFile("example.yaml")
	require.NoError(t, err)
	if f := parse(t, string(text)); len(f.Disks) != 2 {
		t.Errorf("got %+v", f.Answers)
	}
}

func TestAnOldImageIsRefused(t *testing.T) {
	f := parse(t, "\nmin-version: 1.10.0")
	for version, accepted := range map[string]bool{"1.9.0+20270101000000.5.gabc": false, "1.10.0": true, "1.10.0+dev": true, "2.0.0": true} {
		if err := f.CheckVersion(version); (err == nil) != accepted || (err != nil && !strings.HasPrefix(err.Error(), "line 2: ")) {
			t.Errorf("%s: %v", version, err)
		}
	}
}

func TestPortsAreFoundByAddress(t *testing.T) {
	ports := []Port{{Name: "eno1", MAC: "52:54:00:00:00:01"}, {Name: "eno2", MAC: "52:54:00:00:00:02", Connected: true}}
	f := parse(t, "network: {address: dhcp}")
	if err := f.FindPorts(ports); err != nil || f.Network.MAC != ports[1].MAC {
		t.Errorf("with one connected port: %q, %v", f.Network.MAC, err)
	}

	ports[0].Connected = true
	if f = parse(t, "network: {address: dhcp}"); f.FindPorts(ports) != nil || f.Network.HasPort() {
		t.Errorf("one of two connected ports was guessed: %q", f.Network.MAC)
	}

	f = parse(t, "network:\n  address: dhcp\n  mac: 52:54:00:00:00:03")
	if err := f.FindPorts(ports); err == nil || !strings.HasPrefix(err.Error(), "line 3: this machine has no port") {
		t.Errorf("a missing port: %v", err)
	}
}
