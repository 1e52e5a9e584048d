package e2e

import (
	"crypto/tls"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// systemctlForFirstRun runs Mica as its unit would. Like Type=notify, a start returns when Mica is ready or has ended.
const systemctlForFirstRun = `#!/bin/bash
cd "$ROOT" || exit
runs() { [ -s pid ] && grep -qs mica /proc/$(cat pid)/cmdline; }
stop() { if runs; then kill $(cat pid); while runs; do sleep 0.05; done; fi; }
start() {
    if runs; then return; fi
    command=up
    for role in agent server; do
        if [ -e etc/systemd/system/mica.service.d/$role.conf ]; then command=$role; fi
    done
    rm -f service.log
    env $(cat run/mica-first-run/mica.env) "$MICA" $command --config "$ROOT/mica.yaml" > service.log 2>&1 < /dev/null &
    echo $! > pid
    until grep -qsE 'mica is up|agent is up' service.log; do
        kill -0 $! 2> /dev/null || { cat service.log; exit 1; }
        sleep 0.05
    done
}
case "$1" in
    enable) start ;;
    disable) stop ;;
    try-restart) if runs; then stop; start; fi ;;
esac
`

// newMachine is a machine that the installer has just left, with a browser that has no scripts.
type newMachine struct {
	t                  *testing.T
	root, address, bin string
	web                *http.Client
	ended              chan error
	certificate        string // of the last response
}

// installMachine writes the machine's files. settings are lines of mica.yaml.
func installMachine(t *testing.T, settings string) *newMachine {
	bin, err := harness.Shared()
	require.NoError(t, err)
	root, err := os.MkdirTemp("", "mf") // socket paths are short
	require.NoError(t, err)
	require.NoError(t, os.Chmod(root, 0o711))

	jar, _ := cookiejar.New(nil)                                                        // it cannot fail
	insecure := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}} //nolint:gosec // tests compare the certificate
	m := &newMachine{t: t, root: root, address: testkit.FreeAddress(t), bin: bin, web: &http.Client{Jar: jar, Transport: insecure}}
	m.write("tools/systemctl", systemctlForFirstRun)
	m.write("tools/journalctl", "#!/bin/sh\ngrep '^mica: ' \"$ROOT/service.log\"\n")
	m.write("var/lib/mica-first-run/present", "")
	m.write("mica.yaml", fmt.Sprintf("data-dir: %[1]s/data\nrun-dir: %[1]s/r\nlisten-http: ''\n%s\n", root, settings))

	t.Cleanup(func() {
		require.NoError(t, m.command(root+"/tools/systemctl", "disable").Run())
		if t.Failed() {
			t.Logf("the page:\n%s\nMica:\n%s", m.read("page.log"), harness.Tail(root+"/service.log", 4000))
		}
		os.RemoveAll(root)
	})
	return m
}

func (m *newMachine) write(name, text string) {
	require.NoError(m.t, os.MkdirAll(filepath.Dir(filepath.Join(m.root, name)), 0o755))
	require.NoError(m.t, os.WriteFile(filepath.Join(m.root, name), []byte(text), 0o755))
}

func (m *newMachine) read(name string) string {
	text, _ := os.ReadFile(filepath.Join(m.root, name))
	return string(text)
}

func (m *newMachine) command(program string, args ...string) *exec.Cmd {
	c := exec.Command(program, args...)
	c.Env = []string{"ROOT=" + m.root, "HOME=" + m.root, "MICA=" + m.bin, "PATH=" + m.root + "/tools:" + os.Getenv("PATH"), "MICA_GUEST_RESOLVERS=127.0.0.1"}
	return c
}

func (m *newMachine) mica(args ...string) string {
	m.t.Helper()
	out, err := m.command(m.bin, append(args, "--config", m.root+"/mica.yaml")...).Output()
	if exit, ok := err.(*exec.ExitError); ok {
		m.t.Fatalf("mica %s: %v\n%s", args, err, exit.Stderr)
	}
	return string(out)
}

func (m *newMachine) boot() {
	log, err := os.Create(m.root + "/page.log")
	require.NoError(m.t, err)
	defer log.Close()

	page := m.command(m.bin, "first-run", "--config", m.root+"/mica.yaml", "--root", m.root, "--address", m.address)
	page.Stdout, page.Stderr = log, log
	require.NoError(m.t, page.Start())
	m.ended = make(chan error, 1)
	go func() { m.ended <- page.Wait() }()
	m.t.Cleanup(func() { _ = page.Process.Signal(syscall.SIGKILL) })
}

// screen waits until the screen shows a pattern, and returns its last group.
func (m *newMachine) screen(pattern string) string {
	m.t.Helper()
	var found []string
	testkit.Wait(m.t, patience, "the screen to show "+pattern, func() bool {
		found = regexp.MustCompile(pattern).FindStringSubmatch(m.read("etc/issue.d/mica.issue"))
		return found != nil
	})
	return found[len(found)-1]
}

// send returns the status and the text of the page that the browser ends on. Without fields, it is a GET.
func (m *newMachine) send(path string, fields ...string) (int, string) {
	m.t.Helper()
	form := url.Values{}
	for n := 0; n < len(fields); n += 2 {
		form.Set(fields[n], fields[n+1])
	}
	method := http.MethodGet
	if len(fields) > 0 {
		method = http.MethodPost
	}
	request, err := http.NewRequest(method, "https://"+m.address+path, strings.NewReader(form.Encode()))
	require.NoError(m.t, err)
	request.Header = http.Header{"Accept": {"text/html"}, "Content-Type": {"application/x-www-form-urlencoded"}}

	r, err := m.web.Do(request)
	require.NoError(m.t, err)
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	require.NoError(m.t, err)
	m.certificate = string(r.TLS.PeerCertificates[0].Raw)
	return r.StatusCode, string(text)
}

// submit sends a form, waits for its task, and requires a text on the page.
func (m *newMachine) submit(want, action string, fields ...string) string {
	m.t.Helper()
	_, page := m.send("/"+action, fields...)
	testkit.Wait(m.t, patience, action, func() bool {
		if strings.Contains(page, `http-equiv="refresh"`) {
			_, page = m.send("/?" + action)
			return false
		}
		return true
	})
	if !strings.Contains(html.UnescapeString(page), want) {
		m.t.Fatalf("after %s, the page lacks %q:\n%s", action, want, page)
	}
	return page
}

const codeOnScreen = `code +(\S+)`

func (m *newMachine) enter() {
	m.t.Helper()
	m.submit("Create the cloud", "code", "code", " "+strings.ToLower(m.screen(codeOnScreen)))
}

func (m *newMachine) awaitEnd() {
	m.t.Helper()
	testkit.Wait(m.t, patience, "the page to end", func() bool { return len(m.ended) > 0 })
	require.NoError(m.t, <-m.ended)
	if left := m.read("etc/issue.d/mica.issue"); left != "" {
		m.t.Errorf("the screen still shows %q", left)
	}
	if _, err := os.Stat(m.root + "/var/lib/mica-first-run"); err == nil {
		m.t.Error("the page would start again at the next boot")
	}
}

const goodPassword = "Granite-and-Mica-7"

func TestFirstRunCreatesACloud(t *testing.T) {
	t.Parallel()
	m := installMachine(t, "hypervisor: sim")
	before := m.read("mica.yaml")
	m.boot()
	code := m.screen(codeOnScreen)

	for _, request := range [][]string{{"/key"}, {"/create", "password", goodPassword}, {"/code", "code", ""}, {"/code", "code", "AAAAA-AAAAA"}} {
		if status, _ := m.send(request[0], request[1:]...); status != http.StatusForbidden {
			t.Errorf("%q without the code: status %d", request, status)
		}
	}
	m.enter()
	first := m.certificate
	if status, _ := m.send("/code", "code", code); status != http.StatusForbidden {
		t.Errorf("the code works twice: status %d", status)
	}

	m.submit("at least 8 characters, of", "create", "password", "password")
	m.submit("not part of any network", "create", "password", goodPassword, "pool", "203.0.113.0/28")
	page := m.submit("has failed", "create", "password", goodPassword, "region", `"><b>`)
	if !strings.Contains(page, `value="&#34;&gt;&lt;b&gt;"`) || strings.Contains(page, goodPassword) || m.read("mica.yaml") != before {
		t.Errorf("a refused form has lost its text, shows the password, or has changed the settings:\n%s", page)
	}

	m.submit("Your cloud is running", "create", "password", goodPassword, "region", "eu-central-1", "zones", "a, b")
	if _, key := m.send("/key"); key == "" || key != m.read("data.key") {
		t.Error("the download is not the key file")
	}
	m.submit("Your cloud is running", "create", "password", goodPassword, "region", "us-west-2") // the browser's Back button
	m.submit(`id="console"`, "finish", "", "")
	m.awaitEnd()
	if m.certificate != first {
		t.Error("the console has another certificate than the page")
	}

	if hosts := m.mica("host", "list"); !strings.Contains(hosts, "eu-central-1a") {
		t.Errorf("the hosts are:\n%s", hosts)
	}
	signIn, err := http.NewRequest(http.MethodPost, "https://"+m.address+"/console/session",
		strings.NewReader(fmt.Sprintf(`{"Account": "000000000001", "User": "root", "Password": %q}`, goodPassword)))
	require.NoError(t, err)
	signIn.Header.Set("X-Mica-Console", "1")
	r, err := m.web.Do(signIn)
	require.NoError(t, err)
	defer r.Body.Close()
	if r.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(r.Body)
		t.Errorf("the password does not sign in: %s %s", r.Status, text)
	}

	// After a reinstall, the page finds the cloud and ends.
	m.write("var/lib/mica-first-run/present", "")
	m.boot()
	m.awaitEnd()
}

func TestFirstRunJoins(t *testing.T) {
	t.Parallel()
	port := testkit.FreeAddress(t)
	cloud := Start(t, Options{Sim: true, Flags: []string{"--cluster-listen", port}})
	token := func() string {
		return regexp.MustCompile(`(?m)^\S+$`).FindString(cloud.CLI("token", "create", "--role", "agent"))
	}
	withAnswerFile := func(name, token string) *newMachine {
		m := installMachine(t, "hypervisor: sim\nhost-name: "+name)
		m.write("var/lib/mica-first-run/join.json", fmt.Sprintf(`{"servers": ["https://%s"], "token": %q, "role": "host"}`, port, token))
		m.boot()
		return m
	}

	used := token()
	withAnswerFile("unattended", used).awaitEnd()

	m := withAnswerFile("late", used)
	m.screen(`cannot join the cloud yet.*\n.*token`)
	m.enter()
	m.submit("has joined the cloud", "join", "server", port, "token", token()+"\r\n", "role", "host")
	m.submit("This machine is set up", "finish", "", "")
	m.awaitEnd()

	testkit.Wait(t, patience, "both hosts", func() bool {
		hosts := cloud.CLI("host", "list")
		return strings.Contains(hosts, "unattended") && strings.Contains(hosts, "late")
	})
}

func TestFirstRunRestoresABackup(t *testing.T) {
	testkit.NeedRoot(t)
	t.Parallel()
	old := Start(t, Options{Flags: []string{"--accel", "tcg"}})
	backups := filepath.Join(old.Dir, "backups")
	old.CLI("account", "create", "from-the-backup")
	old.CLI("backup", "on", backups)
	old.CLI("backup", "now")
	key := old.CLI("backup", "key")
	old.Stop()
	old.CLI("down")

	m := installMachine(t, "accel: tcg\nname-prefix: "+old.Prefix)
	t.Cleanup(func() {
		require.NoError(t, m.command(m.root+"/tools/systemctl", "disable").Run())
		m.mica("down")
	})
	m.boot()
	m.enter()
	m.submit("has failed", "restore", "place", backups, "key", "not the key")
	m.submit("The cloud is restored", "restore", "place", backups, "key", key)
	m.submit(`id="console"`, "finish", "", "")
	m.awaitEnd()
	if accounts := m.mica("account", "list"); !strings.Contains(accounts, "from-the-backup") {
		t.Errorf("the accounts are:\n%s", accounts)
	}
}
