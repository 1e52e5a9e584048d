package e2e

import (
	"crypto/sha512"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// publishAs serves a disk on loopback, and returns a catalog file that has it under a name, with the login user and the
// requirements of Debian's entry.
func publishAs(t *testing.T, name, disk string) string {
	f, err := os.Open(disk)
	require.NoError(t, err)
	defer f.Close()
	sum := sha512.New()
	_, err = io.Copy(sum, f)
	require.NoError(t, err)

	mux := http.NewServeMux()
	mux.HandleFunc("/disk.qcow2", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, disk) })
	mux.HandleFunc("/SHA512SUMS", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, "%x  disk.qcow2\n", sum.Sum(nil)) })
	web := httptest.NewServer(mux)
	t.Cleanup(web.Close)

	builtin, err := catalog.Load()
	require.NoError(t, err)
	debian, err := builtin.Find("debian")
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "images.yaml")
	require.NoError(t, os.WriteFile(file, fmt.Appendf(nil,
		"replace: true\nimages:\n- {name: %s, title: Official, user: %s, url: '%s/disk.qcow2', checksums: SHA512SUMS, requirements: %s}\n",
		name, debian.User, web.URL, debian.Requirements), 0o600))
	return file
}

// quickstartCommands returns the arguments of the quickstart's first commands: a launch, and a login.
func quickstartCommands(t *testing.T) (launch, login []string) {
	file, err := testkit.RepositoryFile("docs/quickstart.md")
	require.NoError(t, err)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	found := regexp.MustCompile("(?s)\nmica (launch [^\n]+)\n.*?`mica (ssh \\w+)`").FindStringSubmatch(string(text))
	if found == nil {
		t.Fatal("the quickstart no longer has `mica launch`, then `mica ssh`")
	}
	return strings.Fields(found[1]), strings.Fields(found[2])
}

// TestOfficialImage uses a guest that knows nothing of Mica, as the images of the catalog do. Nothing waits between the
// commands, and no command has a flag that a new user would not type, except for the time that emulation needs.
//
//testrun:covers deploy/guests/build-debian-official.sh cmd/mica/cli/instance internal/guest/catalog
//testrun:covers internal/guest/requirements
func TestOfficialImage(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	launch, login := quickstartCommands(t)
	images := publishAs(t, launch[1], guestimg.OfficialDebian(t))
	m := real(t)
	user, name := serverTerminal(t, m).with("MICA_CATALOG="+images), launch[2]

	user.run(launch...)
	web := user.instances()[name]
	if web.Type != "custom.1cpu-1gib" {
		t.Errorf("the default type is %s", web.Type)
	}
	user.prints("root\n", "exec", name, "--wait", "15m", "--", "id", "-un")
	user.stdin = "whoami\n"
	user.prints("debian\n", login...)
	user.stdin = ""

	const official = `set -e; cloud-init status --wait >/dev/null; test -z "$(command -v qemu-ga || command -v ifup)"
test -s /etc/netplan/50-cloud-init.yaml; systemctl is-active systemd-networkd systemd-resolved >/dev/null
test "$(df --output=size -BG / | tr -dc 0-9)" -ge 7; modinfo amdgpu i915 >/dev/null
resolvectl query -4 --synthesize=no --legend=no "$(curl -sf -H "X-aws-ec2-metadata-token: $(curl -sf -X PUT \
  -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' 169.254.169.254/latest/api/token)" 169.254.169.254/latest/meta-data/local-hostname)"`
	user.prints(m.Guest(web.ID).PrivateIP, "exec", name, "--", official)

	checkExec(t, m, user, name)
	checkUSBStick(t, m, user, web)

	// The connection breaks while the command runs, and the command neither ends nor starts again.
	user.prints("ran\nend\n", "exec", name, "--", "echo ran >>/runs; pkill -f '^sshd.*: debian'; sleep 5; echo end >>/runs; cat /runs")
	user.run("stop", name)

	// The catalog's least memory is enough, and cloud-init runs user data.
	image := m.MustAWS(nil, "--output", "text", "--query", "Images[0].ImageId", "ec2", "describe-images")
	small := m.Run("--image-id", image, "--instance-type", "t3.nano", "--user-data", UserData("echo user-data-$((6*7)) >/dev/ttyS0"))
	m.WaitConsole(small, "user-data-42", 3*patience)
	m.must("TerminateInstances", "InstanceId.1", small)

	user.run("start", name)
	user.prints("ran\nend\n", "exec", name, "--wait", "15m", "--", "cat /runs")
	user.prints("Deleted security group", "rm", name)
}

// checkExec checks what must be the same through the guest agent and through SSH.
func checkExec(t *testing.T, m *Mica, user *terminal, name string) {
	t.Helper()
	m.ssm("Version", "put-parameter", "--name", "greeting", "--type", "String", "--value", "hello", "--overwrite")
	user.prints("hello / /root 0022 "+user.instances()[name].ID+"\n",
		"exec", name, "--", "echo {{ssm:greeting}} $PWD $HOME $(umask) $AWS_SSM_INSTANCE_ID $(cat)")

	out, said, err := user.try("exec", name, "--", "sh", "-c", `echo "$1"; echo complaint >&2; exit 255`, "sh", "it's {{ssm:text}}")
	if exit, _ := errors.AsType[*exec.ExitError](err); exit == nil || exit.ExitCode() != 255 || out != "it's {{ssm:text}}\n" || said != "complaint\n" {
		t.Errorf("mica exec: %v, with the output %q and the error output %q", err, out, said)
	}
	user.fails("ExecutionTimedOut", "exec", name, "--timeout", "2s", "--", "sleep 9999")
}

// checkUSBStick plugs an emulated serial adapter, like a Zigbee stick, into a guest.
func checkUSBStick(t *testing.T, m *Mica, user *terminal, i listedInstance) {
	for _, command := range []string{"chardev-add null,id=stick", "device_add usb-serial,chardev=stick,always-plugged=on"} {
		out, err := exec.Command("virsh", "-c", "qemu:///system", "qemu-monitor-command", m.Prefix+"-"+i.ID, "--hmp", command).CombinedOutput()
		if err != nil || strings.TrimSpace(string(out)) != "" {
			t.Fatalf("%s: %v, %s", command, err, out)
		}
	}
	user.run("exec", i.Name, "--timeout", "5m", "--", "until [ -c /dev/ttyUSB0 ]; do sleep 1; done")
}

// checkConfinedAgent runs commands through a guest agent, and then through SSH when the agent can no longer write its
// directory. That is how SELinux confines the agent in Red Hat's family.
func checkConfinedAgent(t *testing.T, m *Mica, user *terminal, name string) {
	testkit.Wait(t, patience, "the guest to be online", func() bool {
		return m.ssm("InstanceInformationList[].PingStatus", "describe-instance-information") == "Online"
	})
	const via = `echo "via ${SUDO_USER:-agent}"`
	user.prints("via agent\n", "exec", name, "--", via)
	checkExec(t, m, user, name)

	user.run("ssh", name, "--", `sudo mkdir -p /run/systemd/system/qemu-guest-agent.service.d && `+
		`printf '[Service]\nReadOnlyPaths=/var/lib\n' | sudo tee /run/systemd/system/qemu-guest-agent.service.d/confined.conf && `+
		`sudo systemctl daemon-reload && sudo systemctl restart qemu-guest-agent`)
	user.prints("via debian\n", "exec", name, "--", via)
}
