package settings

import (
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/base/units/unitflag"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
)

func writeSettings(t *testing.T, path, text string) string {
	t.Helper()
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

// commandFlags returns the flags of up, server or agent. Doctor stands for a tool that has its own flags besides the settings.
func commandFlags(command string) *pflag.FlagSet {
	f := pflag.NewFlagSet(command, pflag.ContinueOnError)
	f.SetOutput(io.Discard)
	GlobalFlags(f)
	map[string]func(*pflag.FlagSet){"up": UpFlags, "server": ServerFlags, "agent": AgentFlags, "doctor": UpFlags}[command](f)
	if command == "doctor" {
		f.Bool("json", false, "")
	}
	unitflag.Extend(f) // as the command tree does
	return f
}

// parseCommand parses the arguments of a command, with an empty data directory unless they name another.
func parseCommand(t *testing.T, args ...string) (*pflag.FlagSet, error) {
	t.Helper()
	f := commandFlags(args[0])
	require.NoError(t, f.Lookup("data-dir").Value.Set("/nonexistent/mica"))
	return f, f.Parse(args[1:])
}

// settingsOf returns the settings of a command by their names, before they are checked.
func settingsOf(t *testing.T, args ...string) (map[string]any, error) {
	t.Helper()
	c, err := parseCommand(t, args...)
	if err != nil {
		return nil, err
	}
	cfg, err := Load(c)
	if err != nil {
		return nil, err
	}
	out := map[string]any{}
	for name, field := range cfg.Fields() {
		out[name] = field.Interface()
	}
	return out, nil
}

// samples has texts for each type of flag, and their values. Nil means that the text is refused.
var samples = map[string]map[string]any{
	"string":      {"000000000001": "000000000001", "no": "no", "1.10": "1.10", "2026-01-02": "2026-01-02", "": ""},
	"bool":        {"true": true, "false": false, "2": nil},
	"int":         {"12": 12, "0x10": 16, "2.5": nil, "true": nil},
	"float64":     {"1.5": 1.5, "2": 2.0, "1,5": 1.5, "1,500": nil, "true": nil},
	"duration":    {"1h30m": 90 * time.Minute, "0": time.Duration(0), "90": nil, "1.5": nil, "90d": 2160 * time.Hour},
	"stringSlice": {"a, b": []string{"a", "b"}, "010": []string{"010"}, `a,"b,c"`: []string{"a", "b,c"}, `a"b`: nil, "": []string(nil)},
}

// Every setting, including a future one, has the same value whether its text is a flag's argument, a variable,
// or a value in a file. A text that the flag refuses is refused everywhere, with its origin and the setting's name.
func TestEverySourceIsParsedLikeTheFlag(t *testing.T) {
	// The test runner passes this one setting on, and it would win over the file.
	t.Setenv("MICA_GUEST_RESOLVERS", "")
	require.NoError(t, os.Unsetenv("MICA_GUEST_RESOLVERS"))

	file := filepath.Join(t.TempDir(), "mica.yaml")
	settingFlags().VisitAll(func(f *pflag.Flag) {
		command, field := "up", f.Name
		if f.Name == "zone" {
			field = "host-zone"
		}
		for _, c := range []string{"agent", "server", "up"} {
			if commandFlags(c).Lookup(f.Name) != nil {
				command = c
			}
		}
		if samples[f.Value.Type()] == nil || (f.Value.Type() != "string" && flagFormats[f.Value.Type()] == "") {
			t.Errorf("--%s: add the type %s to samples and flagFormats", f.Name, f.Value.Type())
		}
		for text, want := range samples[f.Value.Type()] {
			check := func(origin string, args ...string) {
				got, err := settingsOf(t, append([]string{command}, args...)...)
				if want == nil && (err == nil || !strings.Contains(err.Error(), origin) || !strings.Contains(err.Error(), f.Name)) {
					t.Errorf("%s %q from %s: got %v, %v; want an error that names both", f.Name, text, origin, got[field], err)
				} else if want != nil && (err != nil || !reflect.DeepEqual(got[field], want)) {
					t.Errorf("%s %q from %s: got %#v, %v; want %#v", f.Name, text, origin, got[field], err, want)
				}
			}
			check("--"+f.Name, "--"+f.Name+"="+text)
			check(file, "--config", writeSettings(t, file, f.Name+": "+text+"\n"))
			t.Setenv(envName(f.Name), text)
			check(envName(f.Name))
			os.Unsetenv(envName(f.Name))
		}
	})
}

func TestEveryFieldHasAFlag(t *testing.T) {
	all := settingFlags()
	for _, field := range reflect.VisibleFields(reflect.TypeFor[Config]()) {
		name := field.Tag.Get("flag")
		if field.IsExported() && !field.Anonymous && name != "-" && all.Lookup(name) == nil {
			t.Errorf("Config.%s has no flag", field.Name)
		}
	}
}

// A setting is in Common if both commands have its flag, and otherwise in the part of the command that has the flag.
func TestPartsMatchTheCommands(t *testing.T) {
	server, agent := commandFlags("server"), commandFlags("agent")
	for part, want := range map[reflect.Type]struct{ server, agent bool }{
		reflect.TypeFor[Common](): {true, true},
		reflect.TypeFor[Server](): {true, false},
		reflect.TypeFor[Agent]():  {false, true},
	} {
		for field := range part.Fields() {
			name := field.Tag.Get("flag")
			inServer, inAgent := server.Lookup(name) != nil, agent.Lookup(name) != nil
			if name != "-" && (inServer != want.server || inAgent != want.agent) {
				t.Errorf("--%s is in %s, but mica server has it: %t, and mica agent has it: %t", name, part.Name(), inServer, inAgent)
			}
		}
	}
}

func utf16Text(text string, order binary.AppendByteOrder) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + text)) {
		b = order.AppendUint16(b, unit)
	}
	return string(b)
}

// Each file means the same as its flags.
func TestOrdinaryYAML(t *testing.T) {
	const plain, plainFlags = "# Zürich\nthrottle: no\nzones:\n  - a\n  - b\nhost-name: h\n", "--throttle=false --zones=a,b --host-name=h"
	file := filepath.Join(t.TempDir(), "mica.yaml")
	for text, flags := range map[string]string{
		"":                                      "",
		"---\n# nothing\n":                      "",
		"---\n" + plain + "...\n---\n":          plainFlags,
		"\ufeff" + plain:                        plainFlags,
		strings.ReplaceAll(plain, "\n", "\r\n"): plainFlags,
		strings.ReplaceAll(plain, "\n", "\r"):   plainFlags,
		strings.ReplaceAll(plain, "ü", "\xfc"):  plainFlags,
		utf16Text(plain, binary.LittleEndian):   plainFlags,
		utf16Text(plain, binary.BigEndian):      plainFlags,

		"{\n\t\"mtu\": 1400,\n\t\"zones\": [\"a\", \"b\"]\n}":   "--mtu=1400 --zones=a,b",
		"throttle: Off\npprof: yes\nguest-metrics: 'false'":     "--throttle=false --pprof --guest-metrics=false",
		"cpu-overcommit: 8.0\nmtu: '1400'\naudit-keep: '48h'":   "--cpu-overcommit=8 --mtu=1400 --audit-keep=48h",
		"listen:\nlisten-http: ~\nmtu:\npprof:\nquota:":         "--listen= --listen-http=",
		"quota: {}\naudit: []":                                  "--audit=",
		"quota:\n  vpcs-per-region: 50\n  x: 0":                 "--quota=vpcs-per-region=50,x=0",
		"quota:\n- vpcs-per-region: 50\n- x=0":                  "--quota=vpcs-per-region=50,x=0",
		"region:\n  z: [a, b]\n  y: a+b\n  x: a, b\n  w:":       "--region=z=a+b,y=a+b,x=a+b,w",
		"image-bucket: {000000000002/b: /b}":                    "--image-bucket=000000000002/b=/b",
		"event-command: {page: /bin/page}":                      "--event-command=page=/bin/page",
		"event-command: ['page=/a,b']":                          `--event-command="page=/a,b"`,
		"server-name: |\n  a\n  b,c\nroot-secret-key: >\n  s\n": "--server-name=a,b,c --root-secret-key=s",
		"guest-reach: &lan [10.0.0.0/8]\nevent-reach: *lan":     "--guest-reach=10.0.0.0/8 --event-reach=10.0.0.0/8",
		"<<: {mtu: 1400, placement: spread}\nplacement: pack\n": "--mtu=1400 --placement=pack",
	} {
		want, err := settingsOf(t, append([]string{"up"}, strings.Fields(flags)...)...)
		require.NoError(t, err)
		got, err := settingsOf(t, "up", "--config", writeSettings(t, file, text))
		if err != nil {
			t.Errorf("%q: %v", text, err)
		} else if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%q (-flags +file):\n%s", text, diff)
		}
	}
}

// An error names the file, the line, the setting and the cause, and never a secret.
func TestSettingsFileErrors(t *testing.T) {
	file := filepath.Join(t.TempDir(), "mica.yaml")
	for text, want := range map[string][]string{
		"audit-keep: 90":                {`line 2: audit-keep "90": must be a duration with a unit`},
		"audit-keep:":                   {`line 2: audit-keep "": must be a duration`},
		"throttle:":                     {`line 2: throttle "": must be true or false`},
		"audit_keep: 9h":                {`line 2: unknown setting "audit_keep"; did you mean "audit-keep"?`},
		"listen: [a, b]":                {"line 2: listen: must be a single value"},
		"listen: 8443":                  {`line 2: listen "8443": must be HOST:PORT`},
		"listen: [::]:8443":             {"line 2: listen: ", "in quotes"},
		"server-name: {a: b}":           {"line 2: server-name: must be a list"},
		"zones: [[a]]":                  {"line 2: zones: must be a single value"},
		"zones: [aa]":                   {`line 2: zones: zone "aa"`},
		"zones:\n\t- a":                 {"line 3: zones: ", "not tabs"},
		"zones: [a,\n  b]\nmtu: 1":      {"line 4: mtu: ", "already defined at line 1"},
		"quota: {a: 1, a: 2}":           {`line 2: quota: the key "a" is repeated`},
		"quota: {vpcs-per-region: 1.5}": {`line 2: quota "vpcs-per-region=1.5"`},
		"memory-overcommit: NaN":        {`line 2: memory-overcommit "NaN": must be from 0.1 to 10`},
		"log-level: loud":               {`line 2: log-level "loud"`},
		"smtp: @/etc/s3cret":            {"line 2: smtp: ", "in quotes"},
		"smtp: smtp://a:s3cret@":        {"line 2: smtp: must be smtp://"},
		"smtp: smtp://h\nsmtp-from: x":  {"line 3: smtp-from: must be an address"},
		"root-secret-key=s3cret":        {"line 2: root-secret-key: ", "a space after the colon"},
		"root-secret-key: s3cret\xfc":   {"line 2: root-secret-key: ", "UTF-8"},
		"root-secret-key: “s3cret”":     {"line 2: root-secret-key: ", "straight quotes"},
		"---\npprof: true":              {"line 3: pprof: a second YAML document"},
	} {
		_, err := load(t, "--data-dir", "/nonexistent/mica", "--config", writeSettings(t, file, "mtu: 1400\n"+text+"\n"))
		got := fmt.Sprint(err)
		if !strings.HasPrefix(got, file+": "+want[0]) || !strings.Contains(got, want[len(want)-1]) || strings.Contains(got, "s3cret") {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
	t.Setenv("MICA_PLACEMENT", "maybe")
	if _, err := load(t); !strings.HasPrefix(fmt.Sprint(err), `MICA_PLACEMENT: placement "maybe"`) {
		t.Errorf("a wrong variable: %v", err)
	}
}

// A server and a host can share one file, although each lacks some of its flags.
func TestOneFileForAllCommands(t *testing.T) {
	text := "hypervisor: libvirt\nlisten-metrics: :9180\nbootstrap: true\nregion: us-east-1=a+b\nzone: b\nlisten: :8443\n"
	file := writeSettings(t, filepath.Join(t.TempDir(), "mica.yaml"), text)
	for _, command := range []string{"up", "server", "agent", "doctor"} {
		c, err := parseCommand(t, command, "--config", file)
		require.NoError(t, err)
		cfg, err := Load(c)
		if err != nil {
			t.Fatalf("%s: %v", command, err)
		}
		cfg.HostOnly = command == "agent"
		if err := cfg.Check(); err != nil || cfg.HostZone != "us-east-1b" {
			t.Errorf("%s: zone %s, %v", command, cfg.HostZone, err)
		}
	}
}

// storedByEarlierRelease is a settings.json in the form that earlier releases gave to joining servers and put into backups.
const storedByEarlierRelease = `{"account-id":"000000000010","audit":["changes","reads"],"audit-keep":"48h0m0s","certificate-life":"720h0m0s",` +
	`"cpu-overcommit":8,"disk-overcommit":10,"event-reach":["10.0.0.0/8"],"host-lease":"30s",` +
	`"image-bucket":["b1=s3://b/x,y?endpoint=https://s3.example.org\u0026region=r"],"memory-overcommit":1.5,"metadata-tokens":"required",` +
	`"nested-virtualization":false,"placement":"pack","public-pool":"10.9.0.0/16","public-pool-on-lan":true,"quota":["vpcs-per-region=50"],` +
	`"region":["eu-west-1=eu-west-1a+eu-west-1b"],"remove-dead-after":"0s","root-access-key":"AKIA","root-secret-key":"1e3","trails":"/trails"}`

func TestStoredSettings(t *testing.T) {
	dir := t.TempDir()
	path := writeSettings(t, filepath.Join(dir, "settings.json"), storedByEarlierRelease)
	cfg, err := load(t, "--data-dir", dir)
	require.NoError(t, err)
	if again, err := cfg.Shared(pki.RoleServer); err != nil || string(again) != storedByEarlierRelease {
		t.Errorf("the settings changed when they were read and written:\n%s, %v", again, err)
	}

	writeSettings(t, path, `{"audit-keep":"90ns","remove-dead-after":"24ns","host-lease":"5s","of-a-later-release":{"a":[1]}}`)
	if cfg, err = load(t, "--data-dir", dir); err != nil {
		t.Fatal(err)
	}
	got, want := []time.Duration{cfg.AuditKeep, cfg.RemoveDeadAfter, cfg.HostLease}, []time.Duration{usualAuditKeep, 24 * time.Hour, 5 * time.Second}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("durations that were stored as nanoseconds must fall back to the defaults:\n%s", diff)
	}
}

func TestSecretFileAsEditorsSaveIt(t *testing.T) {
	for _, text := range []string{"\ufeffs3cret\r\n", utf16Text("s3cret\r\n", binary.LittleEndian)} {
		if got, err := SecretText("token", "@"+writeSettings(t, filepath.Join(t.TempDir(), "secret"), text)); got != "s3cret" || err != nil {
			t.Errorf("%q: got %q, %v", text, got, err)
		}
	}
}
