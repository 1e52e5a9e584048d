package e2e

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// terminal runs mica commands as one person on one machine, with only the environment that the test gives it.
type terminal struct {
	t     *testing.T
	bin   string
	home  string
	env   []string
	stdin string
}

// newTerminal returns a terminal on a machine without a server.
func newTerminal(t *testing.T, m *Mica) *terminal {
	home := t.TempDir()
	return &terminal{t: t, bin: m.Bin, home: home, env: []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + home, "MICA_RUN_DIR=" + filepath.Join(home, "run"), "MICA_DATA_DIR=" + filepath.Join(home, "data"),
	}}
}

// serverTerminal returns root's terminal on the server. It has no profile.
func serverTerminal(t *testing.T, m *Mica) *terminal {
	s := newTerminal(t, m).with("MICA_RUN_DIR="+filepath.Join(m.Dir, "run"), "MICA_DATA_DIR="+filepath.Join(m.Dir, "data"))
	return s.with("MICA_NAME_PREFIX=" + m.Prefix)
}

// laptopTerminal returns a terminal on another machine, with the profile that the server exported.
func laptopTerminal(t *testing.T, m *Mica) *terminal {
	laptop := newTerminal(t, m)
	laptop.fails("aws-config --export", "ls")
	laptop.stdin = serverTerminal(t, m).run("aws-config", "--export")
	laptop.run("aws-config", "--import", "-")
	laptop.stdin = ""
	return laptop
}

func (s *terminal) with(env ...string) *terminal {
	other := *s
	other.env = slices.Concat(s.env, env)
	return &other
}

func (s *terminal) as(k Keys) *terminal {
	return s.with("AWS_ACCESS_KEY_ID="+k.Access, "AWS_SECRET_ACCESS_KEY="+k.Secret)
}

// withEchoSSH replaces ssh by a program that prints its arguments. Simulated instances have no network.
func (s *terminal) withEchoSSH() *terminal {
	dir := s.t.TempDir()
	for _, program := range []string{"ssh", "scp"} {
		require.NoError(s.t, os.WriteFile(filepath.Join(dir, program), []byte("#!/bin/sh\necho \"$@\"\n"), 0o755))
	}
	return s.with("PATH=" + dir)
}

func (s *terminal) try(args ...string) (stdout, stderr string, err error) {
	var out, said bytes.Buffer
	cmd := exec.CommandContext(s.t.Context(), s.bin, args...)
	cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = s.env, strings.NewReader(s.stdin), &out, &said
	err = cmd.Run()
	if !slices.Contains(args, "--json") && !slices.Contains(args, "--export") {
		s.t.Logf("$ mica %s\n%s%s", strings.Join(args, " "), &said, &out)
	}
	return out.String(), said.String(), err
}

func (s *terminal) run(args ...string) string {
	s.t.Helper()
	out, said, err := s.try(args...)
	if err != nil {
		s.t.Fatalf("mica %v: %v\n%s", args, err, said)
	}
	return out
}

func (s *terminal) prints(want string, args ...string) {
	s.t.Helper()
	if out := s.run(args...); !strings.Contains(out, want) {
		s.t.Errorf("mica %v printed %q, want %q in it", args, out, want)
	}
}

func (s *terminal) fails(reason string, args ...string) string {
	s.t.Helper()
	_, said, err := s.try(args...)
	if err == nil || !strings.Contains(said, reason) {
		s.t.Errorf("mica %v: %v, %q; want a failure with %q", args, err, said, reason)
	}
	return said
}

type listedInstance struct {
	Name, ID, State, Type string
	PublicIP              string `json:"public_ip"`
}

// instances returns the output of mica ls by name.
func (s *terminal) instances() map[string]listedInstance {
	s.t.Helper()
	var all []listedInstance
	if err := json.Unmarshal([]byte(s.run("ls", "--json")), &all); err != nil || all == nil {
		s.t.Fatalf("mica ls --json is not a list: %v", err)
	}
	byName := map[string]listedInstance{}
	for _, i := range all {
		byName[i.Name] = i
	}
	return byName
}

// countIn checks how often a text occurs in the response to an EC2 call, and returns the response.
func countIn(t *testing.T, m *Mica, want int, text, action string, params ...string) string {
	t.Helper()
	body, err := m.Call(action, params...)
	if got := strings.Count(string(body), text); err != nil || got != want {
		t.Errorf("%s has %q %d times, want %d (%v):\n%s", action, text, got, want, err, body)
	}
	return string(body)
}

// TestEverydayCommands runs the instance commands in a simulated cloud. Each step uses the results of earlier steps.
func TestEverydayCommands(t *testing.T) {
	site := newImageSite(t)
	m := Start(t, Options{Sim: true, Flags: append(site.Flags, "--sim-hosts", "2", "--sim-memory", "12G", "--cluster-listen", testkit.FreeAddress(t))})
	m.CLI("image", "alias", m.ImportTiny(), "--user", "alpine")
	server := serverTerminal(t, m).withEchoSSH()
	launchFromServer(t, m, server)
	useFromLaptop(t, m, server)
	useAsOthers(t, m, server)
	listsAndCompletion(t, server)
	removeFromServer(t, m, server)
	launchFromCatalog(t, m, site)
}

// launchFromCatalog launches images that must be downloaded first: by the command on a server, and by the cloud for a laptop.
func launchFromCatalog(t *testing.T, m *Mica, site *imageSite) {
	server, laptop := serverTerminal(t, m).with("MICA_CATALOG="+site.catalog), laptopTerminal(t, m)
	for image, from := range map[string]*terminal{"demo/1": server.withEchoSSH(), "demo/2": laptop.withEchoSSH()} {
		before := site.downloads.Load()
		var first listedInstance
		if out := from.run("launch", image, "--json"); json.Unmarshal([]byte(out), &first) != nil || first.State != "running" {
			t.Fatalf("mica launch %s --json printed %q", image, out)
		}
		from.prints("-l demo ", "ssh", first.Name)
		from.run("launch", image, "second")
		if got := site.downloads.Load() - before; got != 1 {
			t.Errorf("%s was downloaded %d times", image, got)
		}
		from.run("rm", first.Name, "second")
		from.fails("checksum", "launch", "damaged")
		from.fails("mica image catalog", "launch", "unlisted")
	}
	countIn(t, m, 0, "Created by mica launch", "DescribeSecurityGroups")
}

func launchFromServer(t *testing.T, m *Mica, server *terminal) {
	server.fails("insufficient memory", "launch", "tiny", "big", "--cpus", "4", "--memory", "32G")
	countIn(t, m, 0, "Created by mica launch", "DescribeSecurityGroups")
	countIn(t, m, 0, "<keyName>", "DescribeKeyPairs")

	server.stdin = "#!/bin/sh\r\n"
	server.prints("  mica ssh web\n", "launch", "tiny", "web", "--cpus", "2", "--memory", "4GiB", "--disk", "3G",
		"--open", "22,53/udp,8000-8010", "--cloud-init", "-")
	server.stdin = ""
	server.fails("in use", "launch", "tiny", "web")
	server.prints(`"name": "tiny"`, "run", "tiny", "--json")
	server.prints("Port 22 is closed", "launch", "tiny", "--open", "none")
	all := server.instances()
	web := all["web"]
	if len(all) != 3 || web.State != "running" || web.Type != "c7a.large" || all["tiny-2"].Type != "custom.1cpu-1gib" {
		t.Fatalf("the instances are %+v", all)
	}
	countIn(t, m, 1, "<keyName>", "DescribeKeyPairs")
	countIn(t, m, 3, "Created by mica launch", "DescribeSecurityGroups")
	countIn(t, m, 1, "<toPort>8010<", "DescribeSecurityGroups")
	countIn(t, m, 2, "<toPort>22<", "DescribeSecurityGroups")
	countIn(t, m, 1, "<size>3<", "DescribeVolumes")
	countIn(t, m, 1, ">IyEvYmluL3NoCg==<", "DescribeInstanceAttribute", "InstanceId", web.ID, "Attribute", "userData")
	server.prints("-l alpine ", "ssh", "web")
	server.prints("-i "+server.home+"/.ssh/id_ed25519 "+web.PublicIP+" uptime", "ssh", "web", "--", "uptime")

	server.fails(`"nope"`, "stop", "web", "nope")
	server.prints("Requested a reboot", "restart", "web") // so the failed command stopped nothing
	server.run("stop", "web", "tiny")
	server.run("stop", "--force", "tiny-2")
	countIn(t, m, 3, "<name>stopped<", "DescribeInstances")
	server.fails("stopped, not running", "ssh", "web")
	server.run("start", "web")
	countIn(t, m, 1, "<name>running<", "DescribeInstances")
}

func useFromLaptop(t *testing.T, m *Mica, server *terminal) {
	laptop := laptopTerminal(t, m).withEchoSSH()
	laptop.prints(server.instances()["web"].PublicIP, "ls")
	laptop.prints("-l alpine ", "ssh", "web")
	stranger := laptop.as(Keys{Access: "AKIAOFANOTHERCLOUD00", Secret: "secret"})
	stranger.fails("may not be meant for", "rm", "web")
	stranger.prints("web", "ls", "--profile", "mica")
	stranger.with("AWS_PROFILE=mica").fails("AuthFailure", "ssh", "web")
	stranger.with("AWS_PROFILE=mica").fails("AuthFailure", "tunnel", "web")
	stranger.with("AWS_PROFILE=work", "AWS_REGION="+Region).fails("missing endpoint_url", "rm", "web")
	server.with("AWS_PROFILE=work").fails("missing endpoint_url", "rm", "web")
	server.with("AWS_PROFILE=work").prints("-l alpine ", "ssh", "web")

	vpc := member(countIn(t, m, 1, "<vpc>", "CreateVpc", "CidrBlock", "10.9.0.0/16"), "vpcId")
	subnet := member(countIn(t, m, 1, "<subnet>", "CreateSubnet", "VpcId", vpc, "CidrBlock", "10.9.0.0/24"), "subnetId")
	laptop.prints("mica ssh 'my db' --profile mica\n", "launch", "tiny", "my db", "--subnet", subnet, "--profile", "mica")
	laptop.fails("has no Instance Connect Endpoint", "ssh", "my db")
	countIn(t, m, 1, "<instanceConnectEndpointId>", "CreateInstanceConnectEndpoint", "SubnetId", subnet)
	testkit.Wait(t, patience, "the endpoint", func() bool {
		body, _ := m.Call("DescribeInstanceConnectEndpoints") // an error is tried again
		return bytes.Contains(body, []byte("create-complete"))
	})
	laptop.prints(" tunnel "+laptop.instances()["my db"].ID+" --profile mica 10.9.0.", "ssh", "my db", "--profile", "mica")
	laptop.run("rm", "my db")
}

func useAsOthers(t *testing.T, m *Mica, server *terminal) {
	var key struct {
		AccessKey struct{ AccessKeyId, SecretAccessKey string }
	}
	m.MustAWS(nil, "iam", "create-user", "--user-name", "amy")
	m.MustAWS(&key, "iam", "create-access-key", "--user-name", "amy")
	amy := server.as(Keys{Access: key.AccessKey.AccessKeyId, Secret: key.AccessKey.SecretAccessKey})
	amy.fails("UnauthorizedOperation", "ls")
	amy.prints("-l alpine ", "ssh", "web") // root on a server logs in with any keys in the environment
	amy.with("AWS_REGION="+Region).fails("UnauthorizedOperation", "ssh", "web", "--endpoint-url", "http://"+m.HTTP)
	m.MustAWS(nil, "iam", "put-user-policy", "--user-name", "amy", "--policy-name", "p", "--policy-document",
		`{"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": ["ec2:Describe*", "ec2:*SecurityGroup*"], "Resource": "*"}}`)
	amy.prints("web", "ls")
	amy.fails("UnauthorizedOperation", "stop", "web")
	amy.fails("UnauthorizedOperation", "rm", "web")
	amy.fails("ec2:RunInstances", "launch", "tiny", "amys")
	countIn(t, m, 3, "Created by mica launch", "DescribeSecurityGroups")

	for _, name := range []string{"red", "blue"} {
		team := server.as(m.NewAccount(name).Keys)
		team.run("launch", "tiny", "lab")
		if name == "red" {
			team.run("launch", "tiny", "web")
			said := team.fails("InsufficientInstanceCapacity", "launch", "tiny", "--type", "r5.xlarge")
			if strings.Contains(said, "insufficient memory") {
				t.Errorf("another account learns how full the hosts are: %s", said)
			}
		}
	}
	server.fails("(account blue)", "ssh", "lab")
	server.prints("HostKeyAlias="+server.instances()["web"].ID, "ssh", "web") // the operator's own instance comes first
}

func listsAndCompletion(t *testing.T, server *terminal) {
	for _, list := range []string{
		"host list", "host show sim-001", "image list", "image catalog", "image alias list", "token list", "cluster members", "cluster keys",
	} {
		if out := server.run(append(strings.Fields(list), "--json")...); !json.Valid([]byte(out)) || strings.HasPrefix(out, "null") {
			t.Errorf("mica %s --json printed %q", list, out)
		}
	}
	for command, want := range map[string]string{
		"ssh": "web", "stop tiny": "web", "console": "web", "host drain": "sim-001", "instance migrate web --to": "sim-002",
		"quota list": "red", "launch": "tiny", "image get": "debian/12", "launch tiny --type": "t3.micro", "instance resize web --type": "t3.micro",
	} {
		server.prints(want+"\n", slices.Concat([]string{"__complete"}, strings.Fields(command), []string{""})...)
	}
}

func removeFromServer(t *testing.T, m *Mica, server *terminal) {
	group := func(name, description string) string {
		return member(countIn(t, m, 1, "<groupId>", "CreateSecurityGroup", "GroupName", name, "GroupDescription", description), "groupId")
	}
	form, own := group("form", "Created by the launch form"), group("own", "created by hand")
	inTemplate, onInterface := group("template", "Created by the launch form"), group("interface", "Created by the launch form")
	countIn(t, m, 1, "<launchTemplateId>", "CreateLaunchTemplate", "LaunchTemplateName", "one", "LaunchTemplateData.SecurityGroupId.1", inTemplate)
	countIn(t, m, 1, "<launchTemplateId>", "CreateLaunchTemplate", "LaunchTemplateName", "two",
		"LaunchTemplateData.NetworkInterface.1.DeviceIndex", "0", "LaunchTemplateData.NetworkInterface.1.SecurityGroupId.1", onInterface)
	image := member(countIn(t, m, 1, "<imageId>", "DescribeImages"), "imageId")
	var ids []string
	for range 2 {
		ids = append(ids, member(countIn(t, m, 1, "<instanceId>", "RunInstances", "ImageId", image, "MinCount", "1", "MaxCount", "1",
			"InstanceType", "t3.nano", "SecurityGroupId.1", form, "SecurityGroupId.2", own,
			"SecurityGroupId.3", inTemplate, "SecurityGroupId.4", onInterface), "instanceId"))
	}
	server.prints("Kept security group form", "rm", ids[0])
	server.prints("Deleted security group form", "delete", ids[1], "web", "tiny", "tiny-2", "--yes")
	countIn(t, m, 2, "Created by", "DescribeSecurityGroups") // the groups of the two templates
	countIn(t, m, 1, "<groupName>own<", "DescribeSecurityGroups")
	if left := server.instances(); len(left) != 0 {
		t.Errorf("instances are left: %+v", left)
	}
}

// TestLaunchAndLogIn uses the Debian guest, so that cloud-init installs the key. Nothing waits between the commands.
//
//testrun:covers cmd/mica cmd/mica/cli controlplane/client
func TestLaunchAndLogIn(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	m := real(t)
	m.ImportDebian()
	server := serverTerminal(t, m)
	logIn := func(from *terminal, want string, args ...string) {
		t.Helper()
		address := server.instances()["web"].PublicIP
		if route, err := exec.Command("ip", "route", "get", address).Output(); err != nil || !bytes.Contains(route, []byte(" dev "+m.Prefix)) {
			t.Fatalf("%s is not routed to the test's cloud: %s, %v", address, route, err)
		}
		from.prints(want, append([]string{"ssh", "web", "--wait", "15m"}, args...)...)
	}
	server.run("launch", "debian-12", "web", "--disk", "3G", "--role", "mica-managed")
	logIn(server, "debian\n", "--", "echo kept > note && sync && whoami")
	checkConfinedAgent(t, m, server, "web")
	subnet := m.Guest(server.instances()["web"].ID).Subnet
	countIn(t, m, 1, "<instanceConnectEndpointId>", "CreateInstanceConnectEndpoint", "SubnetId", subnet)
	server.run("stop", "web")
	server.run("start", "web")
	laptop, key := laptopTerminal(t, m), filepath.Join(server.home, ".ssh", "id_ed25519")
	logIn(laptop, "kept\n", "-i", key, "--tunnel", "--", "cat note")
	logIn(laptop, "kept\n", "-i", key, "--", "cat note")

	// A file travels to the guest directly, and back through the tunnel.
	sent := filepath.Join(server.home, "a file")
	received := filepath.Join(laptop.home, "received")
	require.NoError(t, os.WriteFile(sent, []byte("copied\n"), 0o600))
	server.run("cp", sent, "web:")
	laptop.run("cp", "-i", key, "--tunnel", "web:a file", received)
	content, err := os.ReadFile(received)
	require.NoError(t, err)
	if string(content) != "copied\n" {
		t.Errorf("the file came back as %q", content)
	}

	laptop.prints("Deleted security group", "rm", "web")
}
