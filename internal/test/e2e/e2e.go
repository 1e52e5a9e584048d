// Package e2e runs the mica binary as a user would and drives it with real clients:
// the AWS CLI and boto3. Its tests are the outermost ring.
package e2e

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The operator's keys and the cloud's location in tests.
const (
	AccessKey = "AKIAMICATESTMICATEST"
	SecretKey = "mica/test/secret/mica/test/secret/mica00"
	Account   = "123456789012"
	Region    = "eu-central-1"
)

// Options choose what kind of Mica a test wants.
type Options struct {
	Sim    bool
	Socket string   // of libvirtd; empty is the machine's own
	Flags  []string // additional flags
	// Binary is the program that starts first. Empty means today's.
	Binary string
	// BeforeUp can create the data directory before the first start.
	BeforeUp func(dataDir string)
}

// Mica is a running `mica up` with its own directories, ports and names.
type Mica struct {
	t       testing.TB
	opt     Options
	Dir     string // contains data, run and log
	Bin     string
	Prefix  string // of its names on the host
	pool    string // of public addresses; empty for simulated hosts
	HTTP    string // address
	HTTPS   string
	Extra   map[string]string // further environment of `mica up`
	Keys    Keys              // the caller's credentials
	process *harness.Process  // nil while it is not started
}

// Keys are an account's root access key.
type Keys struct {
	Account string `json:"id"`
	Access  string `json:"access_key"`
	Secret  string `json:"secret_key"`
}

// NewAccount creates an account, and returns a copy of the Mica with that account's keys. Use the copy only for API
// calls, not to start or stop the process.
func (m *Mica) NewAccount(name string) *Mica {
	m.t.Helper()
	other := *m
	require.NoError(m.t, json.Unmarshal([]byte(m.CLI("account", "create", name, "--json")), &other.Keys))
	return &other
}

// Main runs a package's tests and removes the binary that they shared.
func Main(m *testing.M) {
	code := m.Run()
	harness.RemoveShared()
	os.Exit(code)
}

// Start runs a Mica until the test ends, and then removes everything that it created on the host.
func Start(t testing.TB, opt Options) *Mica {
	t.Helper()
	bin, err := harness.Shared()
	require.NoError(t, err)
	// Not t.TempDir: QEMU's user must be able to enter, and socket paths are short.
	dir, err := os.MkdirTemp("", "me")
	require.NoError(t, err)
	require.NoError(t, os.Chmod(dir, 0o711))
	m := &Mica{t: t, opt: opt, Dir: dir, Bin: cmp.Or(opt.Binary, bin), HTTP: testkit.FreeAddress(t), HTTPS: testkit.FreeAddress(t), Extra: map[string]string{}, Keys: Keys{Account, AccessKey, SecretKey}}
	m.claimHost()
	t.Cleanup(func() {
		m.Stop()
		if !opt.Sim {
			if out, err := m.command(context.Background(), "down", m.libvirt()...).CombinedOutput(); err != nil {
				t.Errorf("mica down: %v\n%s", err, out)
			}
		}
		if t.Failed() {
			t.Logf("the end of mica's log:\n%s", m.LogTail(12000))
		}
		os.RemoveAll(dir)
	})
	if opt.BeforeUp != nil {
		opt.BeforeUp(filepath.Join(dir, "data"))
	}
	m.Up()
	require.NoError(t, m.process.HostsReady(patience))
	return m
}

// common are the flags that every subcommand takes.
func (m *Mica) common() []string {
	return []string{"--data-dir", filepath.Join(m.Dir, "data"), "--run-dir", filepath.Join(m.Dir, "run"), "--name-prefix", m.Prefix}
}

// libvirt returns the flags for libvirtd's socket.
func (m *Mica) libvirt() []string {
	if m.opt.Socket == "" {
		return nil
	}
	return []string{"--libvirt-socket", m.opt.Socket}
}

// command returns a command that runs the mica binary for this Mica.
func (m *Mica) command(ctx context.Context, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, m.Bin, append(append([]string{name}, m.common()...), args...)...)
	cmd.Env = append(os.Environ(), "HOME="+m.Dir)
	return cmd
}

// Up starts the process again, after Kill or Stop, and waits until it is ready.
func (m *Mica) Up(flags ...string) {
	m.t.Helper()
	flags = slices.Concat(m.opt.Flags, flags)
	m.refuseHarnessSettings(flags)

	args := append([]string{"--region", Region, "--zones", "a,b", "--account-id", Account, "--root-access-key", AccessKey, "--root-secret-key", SecretKey,
		"--listen", m.HTTPS, "--listen-http", m.HTTP, "--throttle=false"}, flags...)
	if m.opt.Sim {
		args = append(args, "--hypervisor", "sim")
	} else {
		args = append(args, "--public-pool", m.pool)
	}
	cmd := m.command(context.Background(), "up", append(args, m.libvirt()...)...)
	for k, v := range m.Extra {
		cmd.Env = append(cmd.Env, k+"="+v)
	}
	var err error
	if m.process, err = harness.Start(cmd, filepath.Join(m.Dir, "mica.log")); err != nil {
		m.t.Fatal(err)
	}
	require.NoError(m.t, m.process.Ready(m.HTTP, patience))
}

// Kill ends the process as a power cut would.
func (m *Mica) Kill() { m.end(syscall.SIGKILL) }

// Stop ends the process with SIGTERM.
func (m *Mica) Stop() { m.end(syscall.SIGTERM) }

func (m *Mica) end(sig syscall.Signal) {
	if m.process == nil {
		return
	}
	if err := m.process.End(sig, patience); err != nil {
		m.t.Errorf("%v of %v", err, sig)
	}
	m.process = nil
}

// WaitDeath waits until the process has ended by itself.
func (m *Mica) WaitDeath() {
	m.t.Helper()
	require.NoError(m.t, m.process.Wait(patience))
	m.process = nil
}

// API returns a client with m's keys. Each request has its own connection, which cannot outlive a killed process.
func (m *Mica) API() *client.Client {
	web := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: time.Minute}
	return harness.Client(web, "http://"+m.HTTP, Region, m.Keys.Access, m.Keys.Secret)
}

// Call calls an action as harness.Call does, without the AWS CLI's start-up time.
func (m *Mica) Call(action string, params ...string) ([]byte, error) {
	response, err := harness.Call(context.Background(), m.API(), action, params...)
	return []byte(response), err
}

// Post sends a signed request for any service's action, and returns the response whatever its status is.
func (m *Mica) Post(service, version, action string, form url.Values) (status int, body []byte, err error) {
	form = maps.Clone(form)
	form.Set("Action", action)
	form.Set("Version", version)
	return harness.Query(service, form).Send(context.Background(), m.API())
}

// Admin sends a request to the admin socket, as the mica command does.
func (m *Mica) Admin(path string) ([]byte, error) {
	client := &http.Client{Timeout: time.Minute, Transport: &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", filepath.Join(m.Dir, "run", "mica.sock"))
	}}}
	resp, err := client.Get("http://mica" + path)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", path, resp.Status)
	}
	return io.ReadAll(resp.Body)
}

// LogTail returns the end of the log.
func (m *Mica) LogTail(n int) string {
	return harness.Tail(filepath.Join(m.Dir, "mica.log"), n)
}

// CLI runs a mica subcommand and returns what it printed.
func (m *Mica) CLI(args ...string) string {
	m.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	var stderr bytes.Buffer
	cmd := m.command(ctx, args[0], args[1:]...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		m.t.Fatalf("mica %s: %v\n%s%s", strings.Join(args, " "), err, out, stderr.String())
	}
	return string(out)
}

// tryCLI runs a mica subcommand that may fail, and returns all that it printed.
func (m *Mica) tryCLI(args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	out, err := m.command(ctx, args[0], args[1:]...).CombinedOutput()
	return string(out), err
}

// Env is the environment of an AWS client of this cloud.
func (m *Mica) Env() []string {
	return append(os.Environ(), "AWS_ACCESS_KEY_ID="+m.Keys.Access, "AWS_SECRET_ACCESS_KEY="+m.Keys.Secret, "AWS_DEFAULT_REGION="+Region, "AWS_REGION="+Region,
		"AWS_PAGER=", "AWS_CONFIG_FILE=/dev/null", "AWS_SHARED_CREDENTIALS_FILE=/dev/null", "AWS_EC2_METADATA_DISABLED=true", "AWS_MAX_ATTEMPTS=1",
		"AWS_ENDPOINT_URL=http://"+m.HTTP, "MICA_ENDPOINT=http://"+m.HTTP)
}

// AWS runs the AWS CLI against this cloud, and returns what it printed and its error.
func (m *Mica) AWS(args ...string) (string, error) {
	out, err := testkit.DebianAWS(m.Env(), append([]string{"--endpoint-url", "http://" + m.HTTP, "--output", "json"}, args...)...)
	return strings.TrimSpace(out), err
}

// MustAWS is AWS for calls that must succeed; its output is decoded into out unless
// that is nil.
func (m *Mica) MustAWS(out any, args ...string) string {
	m.t.Helper()
	s, err := m.AWS(args...)
	require.NoError(m.t, err)
	if out != nil {
		if err := json.Unmarshal([]byte(s), out); err != nil {
			m.t.Fatalf("aws %s: %v\n%s", strings.Join(args, " "), err, s)
		}
	}
	return s
}

// Python runs a boto3 script against this cloud. `ec2` and `boto3` are predefined.
func (m *Mica) Python(script string) string {
	m.t.Helper()
	testkit.NeedProgram(m.t, "/usr/bin/python3")
	const prelude = `
import gc; gc.set_threshold(1000000)  # collections would slow the loading of the models
import boto3, botocore, os, json, sys, time
from botocore.exceptions import ClientError, WaiterError
from botocore.config import Config
import functools
boto3.client = functools.partial(boto3.client, endpoint_url=os.environ["MICA_ENDPOINT"])  # Debian's boto3 ignores AWS_ENDPOINT_URL
ec2 = boto3.client("ec2", config=Config(retries={"max_attempts": 0}))
sts = boto3.client("sts")
def fails(code, fn, **kw):
    try:
        fn(**kw)
    except ClientError as e:
        assert e.response["Error"]["Code"] == code, (code, e.response["Error"])
        return e.response["Error"]["Message"]
    raise AssertionError("no error; wanted " + code)
`
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "/usr/bin/python3", "-")
	cmd.Stdin = strings.NewReader(prelude + script)
	cmd.Env = m.Env()
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		m.t.Fatalf("boto3 script: %v\n%s\n%s", err, stdout.String(), stderr.String())
	}
	return strings.TrimSpace(stdout.String())
}

// ImportTiny imports the tiny guest and returns its AMI.
// Its root volume has 1 GiB, so that many instances fit on a small disk.
func (m *Mica) ImportTiny() string {
	m.t.Helper()
	return strings.TrimSpace(m.CLI("image", "import", guestimg.Tiny(m.t), "--name", "tiny", "--root-size", "1"))
}

// ImportDebian imports the Debian guest and returns its AMI.
func (m *Mica) ImportDebian() string {
	m.t.Helper()
	return strings.TrimSpace(m.CLI("image", "import", guestimg.Debian(m.t), "--name", "debian-12"))
}
