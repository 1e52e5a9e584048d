package instance

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/test/require"
)

func TestLaunchSizes(t *testing.T) {
	for text, want := range map[string]int{
		"6G": 6144, "6GiB": 6144, " 6 gb ": 6144, "6Gi": 6144, "1.5G": 1536, "512M": 512, "1T": 1 << 20, "2048": 0,
		"0G": 0, "-1G": 0, "G": 0, "6X": 0,
	} {
		if got, err := parseMiB(text); got != want || (err != nil) != (want == 0) {
			t.Errorf("memory %q: got %d, %v; want %d", text, got, err, want)
		}
	}
	for text, want := range map[string]int{"40": 40, "40G": 40, "1500M": 2, "0": 0} {
		if got, err := cli.ParseGiB(text); got != want || (err != nil) != (want == 0) {
			t.Errorf("disk %q: got %d, %v; want %d", text, got, err, want)
		}
	}
}

func TestLaunchPorts(t *testing.T) {
	got, err := parsePorts("22, 53/UDP,8000-8010,22/tcp,icmp,")
	if want := "[{tcp 22 22} {udp 53 53} {tcp 8000 8010} {icmp -1 -1}]"; err != nil || fmt.Sprint(got) != want {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
	for _, bad := range []string{"0", "65536", "90-80", "http", "22/sctp", "-1"} {
		if _, err := parsePorts(bad); err == nil || !strings.Contains(err.Error(), bad) {
			t.Errorf("%q: %v", bad, err)
		}
	}
}

func TestUserDataFromWindows(t *testing.T) {
	for in, want := range map[string]string{
		"\ufeff#cloud-config\r\na: b\r\n": "#cloud-config\na: b\n",
		"#!/bin/sh\necho '\r\n'":          "#!/bin/sh\necho '\r\n'",
		"\xff\xfe#\x00!\x00\r\x00\n\x00":  "#!\n",
		"\x1f\x8b\r\n":                    "\x1f\x8b\r\n",
	} {
		if got := string(normalizeUserData([]byte(in))); got != want {
			t.Errorf("%q: got %q", in, got)
		}
	}
}

func TestSSHWaitsOnlyForABoot(t *testing.T) {
	for output, want := range map[string]bool{
		"ssh: connect to host 198.19.0.2 port 22: Connection refused":                                    true,
		"mica: cannot open the tunnel: 502 Bad Gateway: ConnectionFailed: refused\nConnection closed by": true,
		"mica: cannot open the tunnel: 403 Forbidden: AccessDenied\nConnection closed by":                false,
		"debian@198.19.0.2: Permission denied (publickey).":                                              false,
		"Host key verification failed.":                                                                  false,
	} {
		if isBooting(output) != want {
			t.Errorf("%q: want %t", output, want)
		}
	}
}

func TestKeyIsCreatedOnlyInTheUsersDirectory(t *testing.T) {
	other, link := t.TempDir(), filepath.Join(t.TempDir(), ".ssh")
	require.NoError(t, os.Symlink(other, link))
	err := createKey(filepath.Join(link, "id_ed25519"),
		&user.User{Username: "amy", Uid: strconv.Itoa(os.Geteuid() + 1), Gid: "1"})
	if written, _ := os.ReadDir(other); err == nil || !strings.Contains(err.Error(), "does not belong to amy") ||
		len(written) > 0 {
		t.Errorf("got %v, and the files %v", err, written)
	}
}

// TestLaunchSurvivesLostResponses: each call is applied although it fails, so the retry finds a duplicate.
func TestLaunchSurvivesLostResponses(t *testing.T) {
	retried := func(code string) []string {
		return []string{"<Errors><Error><Code>InternalError</Code></Error></Errors>",
			"<Errors><Error><Code>" + code + "</Code></Error></Errors>"}
	}
	const running = "<instancesSet><item><instanceId>i-0000000000000000a</instanceId><instanceState><name>running</name></instanceState></item></instancesSet>"
	ec2 := &scriptedEC2{responses: map[string][]string{
		"DescribeImages":                {"<imagesSet><item><imageId>ami-1</imageId><imageState>available</imageState></item></imagesSet>"},
		"CreateSecurityGroup":           retried("InvalidGroup.Duplicate"),
		"AuthorizeSecurityGroupIngress": retried("InvalidPermission.Duplicate"),
		"DescribeSecurityGroups":        {"<securityGroupInfo><item><groupId>sg-1</groupId></item></securityGroupInfo>"},
		"RunInstances":                  {running},
		"DescribeInstances":             {"", "<reservationSet><item>" + running + "</item></reservationSet>"},
	}}
	if err := runAgainst(t, ec2, "launch", "ami-1", "web"); err != nil ||
		ec2.launch.Get("SecurityGroupId.1") != "sg-1" {
		t.Errorf("got %v, and the launch %v", err, ec2.launch)
	}
}

// scriptedEC2 answers each action with the next of its responses, and repeats the last response.
type scriptedEC2 struct {
	sync.Mutex
	responses map[string][]string
	changes   []string // the actions other than Describe, in order
	launch    url.Values
	rules     url.Values
}

func (s *scriptedEC2) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.Lock()
	defer s.Unlock()
	action, body := r.FormValue("Action"), ""
	if !strings.HasPrefix(action, "Describe") {
		s.changes = append(s.changes, action)
	}
	if action == "RunInstances" {
		s.launch = r.Form
	}
	if action == "AuthorizeSecurityGroupIngress" {
		s.rules = r.Form
	}
	if left := s.responses[action]; len(left) > 0 {
		body, s.responses[action] = left[0], left[min(1, len(left)-1):]
	}
	if strings.Contains(body, ".Duplicate<") {
		w.WriteHeader(http.StatusBadRequest)
	} else if strings.Contains(body, "<Errors>") {
		w.WriteHeader(http.StatusInternalServerError)
	}
	fmt.Fprintf(w, "<Response>%s</Response>", body)
}

// TestFailedLaunchIsUndone covers failures that a simulated cloud does not produce on demand.
func TestFailedLaunchIsUndone(t *testing.T) {
	const own, other = "i-0000000000000000a", "i-0000000000000000b"
	described := func(id, state string) string {
		return "<reservationSet><item><instancesSet><item><instanceId>" + id + "</instanceId><instanceState><name>" +
			state +
			"</name></instanceState><stateReason><message>the disk is " +
			"full</message></stateReason></item></instancesSet></item></reservationSet>"
	}
	const image = "<imageId>ami-1</imageId><name>tiny</name><architecture>arm64</architecture><imageState>available</imageState>"
	const launched = "<instancesSet><item><instanceId>" + own + "</instanceId></item></instancesSet>"
	const full = "<Errors><Error><Code>InsufficientInstanceCapacity</Code><Message>no " +
		"capacity</Message></Error></Errors>"
	for _, c := range []struct {
		reason, run string
		describe    []string
		undo        string
	}{
		{"no capacity", full, nil, ""},
		{"the disk is full", launched, []string{"", "", described(own, "terminated")}, "TerminateInstances "},
		{"in use by " + other, launched, []string{"", described(other, "pending"), described(own, "terminated")},
			"TerminateInstances "},
	} {
		ec2 := &scriptedEC2{responses: map[string][]string{
			"DescribeImages":      {"<imagesSet><item>" + image + "</item></imagesSet>"},
			"CreateSecurityGroup": {"<groupId>sg-1</groupId>"}, "RunInstances": {c.run},
			"DescribeInstances": c.describe,
		}}
		err := runAgainst(t, ec2, "launch", "ami-1", "web", "--cpus", "3", "--memory", "6GiB")
		if err == nil || !strings.Contains(err.Error(), c.reason) {
			t.Errorf("got %v, want %q", err, c.reason)
		}
		want := "ImportKeyPair CreateSecurityGroup AuthorizeSecurityGroupIngress RunInstances " + c.undo +
			"DeleteSecurityGroup DeleteKeyPair"
		if got := strings.Join(ec2.changes, " "); got != want {
			t.Errorf("%s: called %s, want %s", c.reason, got, want)
		}
		if got := ec2.launch.Get("InstanceType"); got != "customg.3cpu-6gib" {
			t.Errorf("the instance type is %q", got)
		}
	}
}

func TestLaunchOpensIPv6OnlyWithAnAssociatedBlock(t *testing.T) {
	for state, want := range map[string]bool{"associated": true, "disassociated": false} {
		ec2 := &scriptedEC2{responses: map[string][]string{
			"DescribeImages": {"<imagesSet><item><imageId>ami-1</imageId><name>tiny</name><architecture>x86_64</architecture>" +
				"<imageState>available</imageState></item></imagesSet>"},
			"DescribeSubnets": {"<subnetSet><item><vpcId>vpc-1</vpcId><ipv6CidrBlockAssociationSet><item><ipv6CidrBlockState><state>" +
				state + "</state></ipv6CidrBlockState></item></ipv6CidrBlockAssociationSet></item></subnetSet>"},
			"CreateSecurityGroup": {"<groupId>sg-1</groupId>"},
			"RunInstances":        {"<Errors><Error><Code>InsufficientInstanceCapacity</Code></Error></Errors>"}, // ends the command
		}}
		err := runAgainst(t, ec2, "launch", "ami-1", "web", "--subnet", "subnet-00000001")

		if rules := ec2.rules.Encode(); rules == "" || strings.Contains(rules, "CidrIpv6") != want {
			t.Errorf("with a block that is %s, the rules are %q (%v)", state, rules, err)
		}
	}
}

// runAgainst runs a command with a new home directory against a loopback server.
func runAgainst(t *testing.T, api http.Handler, args ...string) error {
	t.Helper()
	return runUntil(t.Context(), t, api, args...)
}

// runUntil is runAgainst for a command that is interrupted when a context ends.
func runUntil(ctx context.Context, t *testing.T, api http.Handler, args ...string) error {
	t.Helper()
	server := httptest.NewServer(api)
	defer server.Close()
	home := t.TempDir()
	for name, value := range map[string]string{
		"HOME": home, "SUDO_USER": "", "MICA_RUN_DIR": filepath.Join(home, "run"), "AWS_PROFILE": "",
		"AWS_CA_BUNDLE":    "",
		"AWS_ENDPOINT_URL": server.URL, "AWS_REGION": "eu-central-1", "AWS_ACCESS_KEY_ID": "AKIA",
		"AWS_SECRET_ACCESS_KEY": "secret",
	} {
		t.Setenv(name, value)
	}
	r := cli.Group(new(cobra.Command), Commands(Machine{})...)
	r.SetOut(new(bytes.Buffer))
	r.SetErr(new(bytes.Buffer))
	r.SetArgs(args)
	return r.ExecuteContext(ctx)
}

func TestEscapeLeavesTheConsole(t *testing.T) {
	var out bytes.Buffer
	if err := copyUntilEscape(&out, strings.NewReader("ls\r\x1drm -rf")); err != nil || out.String() != "ls\r" {
		t.Errorf("%q %v", out.String(), err)
	}
}

// SSH accepts a new guest at a known address, but refuses a host key that differs from the key on the console.
func TestSSHKnowsInstances(t *testing.T) {
	path := filepath.Join(t.TempDir(), "known_hosts_mica")
	for _, step := range []struct {
		instance string
		keys     []string
		want     string
		differs  bool
	}{
		{"i-1", nil, "", false}, // ssh learns it
		{"i-1", []string{"ssh-ed25519 AAAA1", "ssh-rsa AAAA2"}, "i-1 ssh-ed25519 AAAA1\ni-1 ssh-rsa AAAA2\n", false},
		{"i-2", []string{"ssh-ed25519 AAAA3"},
			"i-1 ssh-ed25519 AAAA1\ni-1 ssh-rsa AAAA2\ni-2 ssh-ed25519 AAAA3\n", false},
		{"i-1", []string{"ssh-rsa AAAA2", "ssh-ed25519 AAAA1"},
			"i-1 ssh-ed25519 AAAA1\ni-1 ssh-rsa AAAA2\ni-2 ssh-ed25519 AAAA3\n", false},
		{"i-1", []string{"ssh-ed25519 AAAA9"},
			"i-1 ssh-ed25519 AAAA1\ni-1 ssh-rsa AAAA2\ni-2 ssh-ed25519 AAAA3\n", true},
	} {
		if differs, err := learnKeys(path, step.instance, step.keys); err != nil || differs != step.differs {
			t.Errorf("%+v: differs %v, %v", step, differs, err)
		}
		if b, _ := os.ReadFile(path); string(b) != step.want {
			t.Errorf("after %+v:\n%s", step, b)
		}
	}
}

func TestLastFreeBlock(t *testing.T) {
	prefixes := func(list string) (out []netip.Prefix) {
		for _, s := range strings.Fields(list) {
			out = append(out, netip.MustParsePrefix(s))
		}
		return out
	}
	for _, c := range []struct{ blocks, used, want string }{
		{"172.31.0.0/16", "172.31.0.0/20", "172.31.255.0/24"},
		{"172.31.0.0/16", "172.31.255.16/28", "172.31.254.0/24"},
		{"10.0.0.0/24 10.1.0.0/23", "10.0.0.0/25", "10.1.1.0/24"},
		{"10.0.0.0/24", "10.0.0.128/25", "10.0.0.112/28"},
		{"10.0.0.0/28", "10.0.0.0/28", ""},
	} {
		if got, found := cli.LastFreeBlock(prefixes(c.blocks), prefixes(c.used)); found != (c.want != "") ||
			(found && got.String() != c.want) {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func FuzzFlagValues(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		_, _ = parseMiB(text)
		_, _ = cli.ParseGiB(text)
		_, _ = parsePorts(text)
	}, "1.5G", "22,8000-8080,53/udp")
}
