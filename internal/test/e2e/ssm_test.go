package e2e

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// securityRepository installs version 1 of a package, and replaces apt's sources with a folder that has version 2 as a
// security update.
const securityRepository = `set -e
mkdir -p /srv/repo /tmp/p/DEBIAN && cd /srv/repo
for v in 1 2; do
    printf 'Package: leaky\nVersion: %s\nArchitecture: all\nMaintainer: test\nDescription: test\n' $v >/tmp/p/DEBIAN/control
    dpkg-deb -Znone -b /tmp/p $v.deb
done
dpkg -i 1.deb
sum() { sha256sum $1 | cut -c-64; }
{ cat /tmp/p/DEBIAN/control; printf 'Filename: ./2.deb\nSize: %s\nSHA256: %s\n' $(wc -c <2.deb) $(sum 2.deb); } >Packages
printf 'Label: Debian-Security\nSuite: stable-security\nDate: %s\nSHA256:\n %s %s Packages\n' "$(date -Ru)" $(sum Packages) $(wc -c <Packages) >Release
rm -f /etc/apt/sources.list.d/*
echo 'deb [trusted=yes] file:/srv/repo ./' >/etc/apt/sources.list`

// ssm runs a command of aws ssm, and returns the result of a query as text.
func (m *Mica) ssm(query string, args ...string) string {
	m.t.Helper()
	return m.MustAWS(nil, append([]string{"--output", "text", "--query", query, "ssm"}, args...)...)
}

// managedProfile creates an instance profile that allows Systems Manager, and returns it as an argument of run-instances.
func (m *Mica) managedProfile() string {
	const trust = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"ec2.amazonaws.com"}}}`
	m.MustAWS(nil, "iam", "create-role", "--role-name", "managed", "--assume-role-policy-document", trust)
	m.MustAWS(nil, "iam", "attach-role-policy", "--role-name", "managed", "--policy-arn", "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore")
	m.MustAWS(nil, "iam", "create-instance-profile", "--instance-profile-name", "managed")
	m.MustAWS(nil, "iam", "add-role-to-instance-profile", "--instance-profile-name", "managed", "--role-name", "managed")
	return "--iam-instance-profile=Name=managed"
}

// TestSystemsManager manages a Debian guest that has no key pair, no open port and no route out of its VPC.
//
//testrun:covers controlplane/services/ssm internal/aws/datachannel cmd/mica/cli/instance internal/guest/guestexec
func TestSystemsManager(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	plugin := testkit.SessionPlugin(t)
	debian := withSavedDebian(t)
	m := debian.Mica
	launch := []string{m.managedProfile(), "--subnet-id", m.segment("10.9.0.0/16", "10.9.0.0/24").subnet}
	id := debian.run(launch...)
	tiny := m.Run(append(launch, "--image-id", m.ImportTiny(), "--instance-type", "t3.micro")...)
	testkit.Wait(t, patience, "the advice for a guest without the agent", func() bool {
		out, _ := m.tryCLI("exec", tiny, "--", "true")
		return strings.Contains(out, "Install the package qemu-guest-agent")
	})
	m.must("TerminateInstances", "InstanceId.1", tiny)
	m.WaitConsole(id, `Cloud-init v\. .* finished`, 5*patience)
	testkit.Wait(t, patience, "the guest to be online", func() bool {
		return m.ssm("InstanceInformationList[].[PingStatus,PlatformName]", "describe-instance-information") == "Online\tDebian GNU/Linux"
	})

	out, err := m.tryCLI("exec", id, "--", "sh", "-c", `echo "$(id -un) $1"; exit 7`, "sh", "it's {{ssm:text}}")
	if exit, _ := errors.AsType[*exec.ExitError](err); exit == nil || exit.ExitCode() != 7 || out != "root it's {{ssm:text}}\n" {
		t.Fatalf("mica exec: %v\n%s", err, out)
	}
	checkSessions(t, m, id, plugin)
	checkExactlyOnce(t, m, id)
	checkPatching(t, m, id)
}

// awaitCommand returns the output of a command that must succeed.
func (m *Mica) awaitCommand(command, instance string) string {
	m.t.Helper()
	var got struct{ Status, StandardOutputContent, StandardErrorContent string }
	testkit.Wait(m.t, 3*patience, "the command to end", func() bool {
		m.MustAWS(&got, "ssm", "get-command-invocation", "--command-id", command, "--instance-id", instance)
		return got.Status != "InProgress" && got.Status != "Delayed"
	})
	if _, err := m.AWS("ssm", "wait", "command-executed", "--command-id", command, "--instance-id", instance); err != nil {
		m.t.Fatalf("%v\n%+v", err, got)
	}
	return got.StandardOutputContent
}

// checkExactlyOnce kills Mica after the guest has started a command but before the host has reported that. It kills Mica
// again while the command runs, and restarts the guest's agent too.
func checkExactlyOnce(t *testing.T, m *Mica, id string) {
	testkit.Wait(t, 3*patience, "a recent ping, so that the next ping does not reach the failpoint first", func() bool {
		at, err := time.Parse(time.RFC3339, m.ssm("CaptureTime", "list-inventory-entries", "--instance-id", id, "--type-name", "AWS:InstanceInformation"))
		return err == nil && time.Since(at) < 4*time.Minute
	})
	m.Kill()
	m.arm(t, "guestexec.ran")
	_, _ = m.AWS("ssm", "send-command", "--instance-ids", id, "--document-name", "AWS-RunShellScript", "--comment", "once", "--parameters",
		`{"commands":["echo ran >>/runs","until [ -e /go ]; do sleep 1; done","cat /runs"]}`) // Mica may die before it responds
	m.WaitDeath()
	m.disarm(t)
	command := m.ssm("Commands[?Comment=='once'].CommandId", "list-commands")
	testkit.Wait(t, patience, "the start to be confirmed", func() bool {
		return m.ssm("ExecutionStartDateTime", "get-command-invocation", "--command-id", command, "--instance-id", id) != ""
	})
	m.Kill()
	m.Up()
	m.CLI("exec", id, "--", "systemctl restart qemu-guest-agent && touch /go")
	if got := m.awaitCommand(command, id) + m.CLI("exec", id, "--", "cat", "/runs"); strings.TrimSpace(got) != "ran\nran" {
		t.Errorf("the command's output and its file are %q, want one line in each", got)
	}
}

func checkSessions(t *testing.T, m *Mica, id, plugin string) {
	ca := filepath.Join(m.Dir, "data", "pki", "ca.pem")
	start := func(args ...string) *testkit.Interactive {
		cmd := exec.Command("/usr/bin/aws", append([]string{"--endpoint-url", "https://" + m.HTTPS, "ssm", "start-session", "--target", id}, args...)...)
		cmd.Env = append(m.Env(), "PATH="+filepath.Dir(plugin)+":"+os.Getenv("PATH"), "TMPDIR="+m.Dir, "AWS_CA_BUNDLE="+ca, "SSL_CERT_FILE="+ca)
		return testkit.Interact(t, cmd)
	}
	shell := start()
	shell.Expect(`ssm-user@.*\$ `)
	shell.Type("echo $(id -un):$(sudo id -un):$(tty); sh -c 'echo asleep-$((6*7)); exec sleep 9999'\n")
	shell.Expect(`(?s)ssm-user:root:/dev/pts/\d.*asleep-42`)
	shell.Type("\x03")
	shell.Expect(`ssm-user@.*\$ `)
	shell.Type("exit\n")
	shell.Expect("Exiting session")

	forward := start("--document-name", "AWS-StartPortForwardingSession", "--parameters", "portNumber=22")
	opened := forward.Expect(`Port (\d+) opened for sessionId (\S+)\.`)
	for range 2 { // both connections are open at once
		conn, err := net.Dial("tcp", "localhost:"+opened[1])
		require.NoError(t, err)
		defer conn.Close()
		_ = conn.SetDeadline(time.Now().Add(patience))
		fmt.Fprint(conn, "SSH-2.0-test\r\n")
		// sshd sends its algorithms only after it has read the client's line.
		if got, err := io.ReadAll(io.LimitReader(conn, 400)); !bytes.HasPrefix(got, []byte("SSH-2.0-OpenSSH")) || !bytes.Contains(got, []byte("curve25519")) {
			t.Fatalf("the forwarded port answers %q, %v", got, err)
		}
	}
	m.ssm("SessionId", "terminate-session", "--session-id", opened[2])
	forward.Expect("terminated by")
	if token := m.ssm("TokenValue", "resume-session", "--session-id", opened[2]); token != "None" {
		t.Errorf("a terminated session has the token %q", token)
	}
	if got := m.ssm("length(Sessions)", "describe-sessions", "--state", "History"); got != "2" {
		t.Errorf("%s sessions have ended, want 2", got)
	}
}

func checkPatching(t *testing.T, m *Mica, id string) {
	run := func(args ...string) string {
		return m.awaitCommand(m.ssm("Command.CommandId", append([]string{"send-command", "--instance-ids", id, "--document-name"}, args...)...), id)
	}
	m.CLI("exec", id, "--", securityRepository)
	for _, step := range [][2]string{{"Scan", "MISSING"}, {"Install", "INSTALLED_PENDING_REBOOT"}} {
		output := run("AWS-RunPatchBaseline", "--parameters", "RebootOption=NoReboot,Operation="+step[0])
		if got := m.ssm("Patches[].[Title,State]", "describe-instance-patches", "--instance-id", id); got != "leaky:2\t"+step[1] {
			t.Errorf("after %s, the patches are %q\n%s", step[0], got, output)
		}
	}
	run("AWS-GatherSoftwareInventory")
	got := m.ssm("Entries[].Version", "list-inventory-entries", "--instance-id", id, "--type-name", "AWS:Application", "--filters", "Key=Name,Values=leaky")
	if got != "2" {
		t.Errorf("the inventory has version %q of the package, want 2", got)
	}
}
