package e2e

import (
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/internal/test/geotest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// profileCommands returns the commands that work with a profile, from the reference that is generated from the command tree.
func profileCommands(t *testing.T) map[string]bool {
	page, err := os.ReadFile("../../../docs/reference/commands.md")
	require.NoError(t, err)
	commands := map[string]bool{}
	for _, section := range regexp.MustCompile(`(?m)^###? mica `).Split(string(page), -1)[1:] {
		name, _, _ := strings.Cut(section, "\n")
		restricted := regexp.MustCompile(`(?m)^This command .*cannot use a profile`).MatchString(section)
		if !restricted && !strings.Contains(section, "Usage: mica "+name+" COMMAND\n") {
			commands[name] = true
		}
	}
	return commands
}

// scriptLine matches a line of testdata/remote-commands.txt.
var scriptLine = regexp.MustCompile(`^(?:(\w+): )?(! )?(.+?)(?: +=> (.+))?$`)

// A commandScript runs the lines of testdata/remote-commands.txt.
type commandScript struct {
	t         *testing.T
	terminals map[string]*terminal // the operator's laptop has the empty name
	values    map[string]string
}

// run returns the line's arguments.
func (s *commandScript) run(line string) []string {
	m := scriptLine.FindStringSubmatch(os.Expand(line, func(name string) string { return s.values[name] }))
	who, fails, args, want := m[1], m[2] != "", strings.Fields(m[3]), regexp.MustCompile("(?s)"+m[4])
	out, said, err := s.terminals[who].try(args...)

	found := want.FindStringSubmatch(out + said)
	if (err != nil) != fails || found == nil || (fails && m[4] == "") {
		s.t.Errorf("%s: %v\n%s%s", line, err, out, said)
	}
	for n, value := range found {
		s.values[want.SubexpNames()[n]] = value
	}

	if args[len(args)-1] == "--json" && err == nil {
		var value any
		require.NoError(s.t, json.Unmarshal([]byte(out), &value))
		if key := oddKey(value); key != "" {
			s.t.Errorf("%s: the key %q is not written like those of mica ls --json", line, key)
		}
	}
	return args
}

// oddKey returns a key of a JSON value that is not in lower case with underscores, or "". The keys of some maps are data.
func oddKey(value any) string {
	items, _ := value.([]any)
	object, _ := value.(map[string]any)
	for key, item := range object {
		if !regexp.MustCompile(`^[a-z0-9_]+$`).MatchString(key) {
			return key
		}
		if key != "tags" && key != "resources" && key != "group" {
			items = append(items, item)
		}
	}
	for _, item := range items {
		if key := oddKey(item); key != "" {
			return key
		}
	}
	return ""
}

// studentTerminal returns a terminal on another machine, with the profile of an account that is not the operator's.
func studentTerminal(t *testing.T, m *Mica, k Keys) *terminal {
	exported := serverTerminal(t, m).run("aws-config", "--export")
	laptop := newTerminal(t, m)
	laptop.stdin = strings.NewReplacer(AccessKey, k.Access, SecretKey, k.Secret).Replace(exported)
	laptop.run("aws-config", "--import", "-")
	laptop.stdin = ""
	return laptop
}

// TestCommandsFromAnotherMachine runs every command that takes a profile, in a home directory that has only a profile.
func TestCommandsFromAnotherMachine(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	t.Parallel()
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "2"}})
	m.ImportTiny()
	amy, dir := m.NewAccount("amy").Keys, t.TempDir()
	writePrivateFile(t, filepath.Join(dir, "roster.csv"), []byte("name,email\nBo Li,bo@example.edu\n"))
	writePrivateFile(t, filepath.Join(dir, "disk.raw"), append(make([]byte, 510), append([]byte{0x55, 0xaa}, make([]byte, 1<<20-512)...)...))
	seattle := geotest.City(geo.Place{Continent: "NA", Country: "US", Subdivision: "WA"})
	writePrivateFile(t, filepath.Join(dir, "world.mmdb"), geotest.Database(t, map[string]geotest.Record{"10.0.0.0/8": seattle}))
	writePrivateFile(t, filepath.Join(dir, "offices.csv"), []byte("10.1.0.0/16,DE\nregion:office-1,DE,BY,48.1,11.6\n"))
	writePrivateFile(t, filepath.Join(dir, "jp.zone"), []byte("10.2.0.0/16\n"))
	owner := *m
	owner.Keys = amy
	owner.MustAWS(nil, "s3api", "create-bucket", "--bucket", "photos", "--create-bucket-configuration", "LocationConstraint="+Region)

	s := commandScript{t: t, values: map[string]string{"dir": dir, "amy": amy.Account, "port": testkit.FreeAddress(t)}}
	s.terminals = map[string]*terminal{"": laptopTerminal(t, m), "amy": studentTerminal(t, m, amy)}
	s.terminals["ssh"] = s.terminals["amy"].withEchoSSH()
	s.values["advisories"] = advisoryArchive(t, time.Now(), advisory{"CVE-2000-1", "high", "zlib", "2"})
	s.values["mirror"] = serveArchive(t, s.values["advisories"])

	script, err := os.ReadFile("testdata/remote-commands.txt")
	require.NoError(t, err)
	untested := profileCommands(t)
	all := maps.Clone(untested)
	for line := range strings.Lines(string(script)) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		args := s.run(line)
		for n := len(args); n > 0; n-- {
			if name := strings.Join(args[:n], " "); all[name] {
				delete(untested, name)
				break
			}
		}
	}
	if len(untested) > 0 || len(all) < 150 {
		t.Errorf("of %d commands, add these to testdata/remote-commands.txt: %s", len(all), strings.Join(slices.Sorted(maps.Keys(untested)), ", "))
	}
}

// TestAStudentUsesARealGuest covers what a simulated guest cannot show: its serial console, and what it sees of a resize.
//
//testrun:covers cmd/mica/cli/instance cmd/mica/cli/volume
func TestAStudentUsesARealGuest(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	m := real(t)
	m.ImportTiny()
	amy := studentTerminal(t, m, m.NewAccount("amy").Keys)
	amy.run("launch", "tiny", "web", "--memory", "256M")
	amy.run("volume", "create", "data", "--size", "1G", "--attach", "web")
	amy.run("resize", "web", "--memory", "512M", "--yes")

	console := amy.start("console", "web")
	console.Expect("instance-type=custom.1cpu-512mib(?s).*built-in shell") // the console also has the first boot
	amy.run("volume", "resize", "data", "3G")
	console.Type("until [ $(cat /sys/block/vdb/size) = 6291456 ]; do sleep 1; done; grep MemTotal /proc/meminfo\n")
	console.Expect(`MemTotal: +4\d{5} kB`)

	amy.run("stop", "web", "--force")
	amy.start("console", "web").Expect("mica: cannot use the console")
}

// start runs a command that does not end by itself.
func (s *terminal) start(args ...string) *testkit.Interactive {
	cmd := exec.Command(s.bin, args...)
	cmd.Env = s.env
	return testkit.Interact(s.t, cmd)
}
