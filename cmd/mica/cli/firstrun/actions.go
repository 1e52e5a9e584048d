package firstrun

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/setup"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/client"
	iamservice "github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/deploy/installer"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// create makes a new cloud. host is the name by which the browser has reached the page.
func (p *page) create(ctx context.Context, t *task, host string) error {
	f := t.form
	if err := iamservice.CheckNewPassword(f.raw("password")); err != nil {
		return errors.New("the password needs at least 8 characters, of at least three kinds: small letters, capitals, digits and symbols")
	}
	cfg, err := p.settings()
	if err != nil {
		return err
	}

	var flags []string
	for _, name := range []string{"region", "zones", "account-id"} {
		if value := strings.Join(strings.Fields(strings.ReplaceAll(f.Text(name), ",", " ")), ","); value != "" {
			flags = append(flags, "--"+name+"="+value)
		}
	}
	if pool := f.Text("pool"); pool != "" {
		if err := setup.CheckLANRange(pool, daemon.LocalAddresses(cfg)); err != nil {
			return err
		}
		flags = append(flags, "--public-pool="+pool, "--public-pool-on-lan")
	}
	if p.certificate.Load().Leaf.VerifyHostname(host) != nil && len(cfg.ServerName) == 0 {
		flags = append(flags, "--server-name="+host)
	}
	if err := p.init(ctx, t, true, flags...); err != nil {
		return err
	}

	if err := handOverCA(p.path(installer.FirstRunDir, "pki"), cfg.PKIDir()); err != nil {
		return err
	}
	if err := p.startMica(ctx, t, true); err != nil {
		return err
	}

	api, err := cli.NewAPI(p.cmd)
	if err == nil {
		err = client.Call(ctx, api.Client, &iam.CreateLoginProfileRequest{UserName: new("root"), Password: new(f.raw("password"))})
	}
	if err != nil {
		return fmt.Errorf("the cloud runs, but its password was not set; set it in the console, under Password and MFA: %w", err)
	}
	return nil
}

// handOverCA copies the page's CA and certificate into the data directory.
func handOverCA(from, to string) error {
	files, err := os.ReadDir(from)
	if err == nil {
		err = errors.Join(os.MkdirAll(filepath.Dir(to), 0o711), os.MkdirAll(to, 0o700))
	}
	for _, file := range files {
		name := cli.Either(file.Name() == pki.ServerFile, pki.HandedOverFile, file.Name())
		err = errors.Join(err, copyFile(filepath.Join(from, file.Name()), filepath.Join(to, name)))
	}
	return err
}

func copyFile(from, to string) error {
	info, err := os.Stat(from)
	if err != nil {
		return err
	}
	text, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return atomicfile.Write(to, text, info.Mode().Perm())
}

func (p *page) join(ctx context.Context, t *task, in installer.JoinRequest) error {
	if len(in.Servers) == 0 || in.Token == "" {
		return errors.New("enter the server's address and the token")
	}
	token, err := p.secretFile("token", in.Token)
	if err != nil {
		return err
	}

	flags := []string{"--join=" + strings.Join(in.Servers, ","), "--token=@" + token}
	switch in.Role {
	case installer.RoleServer:
		flags = append(flags, "--server")
	case installer.RoleWitness:
		flags = append(flags, "--witness")
	}
	serves := in.Role == installer.RoleServer || in.Role == installer.RoleWitness
	if err := p.init(ctx, t, serves, flags...); err != nil {
		return err
	}
	return p.startMica(ctx, t, serves)
}

func (p *page) restore(ctx context.Context, t *task) error {
	f := t.form
	key, err := p.secretFile("backup.key", f.Text("key"))
	if err != nil {
		return err
	}
	if err := p.init(ctx, t, true); err != nil {
		return err
	}

	var env []string
	if f.Text("access-key") != "" {
		env = []string{"AWS_ACCESS_KEY_ID=" + f.Text("access-key"), "AWS_SECRET_ACCESS_KEY=" + f.Text("secret-key")}
	}
	args := []string{"backup", "restore", "--key=@" + key, fmt.Sprint("--trial=", f.Text("trial") != ""), fmt.Sprint("--stopped=", f.Text("trial") != "")}
	if err := p.mica(ctx, t, env, append(args, "--", f.Text("place"))...); err != nil {
		return err
	}
	if err := p.startMica(ctx, t, true); err != nil {
		return err
	}
	return p.mica(ctx, t, nil, "backup", "progress", "--wait")
}

// secretFile keeps a secret off the command line, which all users can read.
func (p *page) secretFile(name, text string) (string, error) {
	path := p.path(runDir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", err
	}
	return path, atomicfile.Write(path, []byte(text+"\n"), 0o600)
}

// init runs `mica init`. A server gets the page's address, unless the installer's answer file has chosen another.
func (p *page) init(ctx context.Context, t *task, serves bool, flags ...string) error {
	cfg, err := p.settings()
	if err != nil {
		return err
	}
	if serves && cfg.Listen == cfg.Flags.Lookup("listen").DefValue {
		flags = append(flags, "--listen="+p.address)
	}

	if err := copyFile(p.config, p.path(installer.FirstRunDir, "mica.yaml")); err != nil {
		return err
	}

	// The command's advice on how to start the service does not apply here.
	t.say("Checking the settings")
	return p.mica(ctx, new(task), nil, append([]string{"init", "--yes", "--unit-dir=" + p.path(unitDir)}, flags...)...)
}

// startMica starts the service. A server listens only on loopback until the page ends.
func (p *page) startMica(ctx context.Context, t *task, serves bool) error {
	environment := ""
	if serves {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return err
		}
		environment = "MICA_LISTEN=" + l.Addr().String() + "\n"
		if err := errors.Join(l.Close(), atomicfile.Write(p.path(installer.FirstRunDir, movedMark), nil, 0o600)); err != nil {
			return err
		}
	}
	if err := errors.Join(p.setMicaEnvironment(environment), systemctl(ctx, "daemon-reload")); err != nil {
		return err
	}

	t.say("Starting Mica")
	if err := systemctl(ctx, "enable", "--now", "mica.service"); err != nil {
		// Mica's last line says why it has ended.
		log, _ := exec.CommandContext(ctx, "journalctl", "--unit=mica.service", "--boot", "--output=cat", "--grep=^mica: ", "--lines=1").Output()
		if reason, ok := strings.CutPrefix(strings.TrimSpace(string(log)), "mica: "); ok {
			return errors.New(reason)
		}
		return err
	}
	return nil
}

// settle decides what the machine has become after an attempt. An attempt that has changed nothing lasting is undone.
func (p *page) settle(ctx context.Context, wanted outcome, failure error) (outcome, error) {
	if failure == nil {
		return wanted, nil
	}

	// The service keeps trying after a failed start, and must not succeed just after the check.
	if p.isUnused() {
		_ = systemctl(ctx, "disable", "--now", "mica.service") // it may never have been enabled
	}
	if !p.isUnused() {
		return wanted, errors.Join(failure, systemctl(ctx, "enable", "--now", "--no-block", "mica.service"))
	}
	return "", errors.Join(failure, p.resetSettings())
}

func (p *page) isUnused() bool {
	cfg, err := p.settings()
	return err == nil && daemon.IsUnused(cfg)
}

// resetSettings undoes an attempt on a machine that is still unused.
func (p *page) resetSettings() error {
	saved := p.path(installer.FirstRunDir, "mica.yaml")
	if _, err := os.Stat(saved); errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	cfg, err := p.settings()
	if err != nil {
		return err
	}
	return errors.Join(
		copyFile(saved, p.config),
		os.RemoveAll(cfg.PKIDir()),
		os.RemoveAll(p.path(unitDir, "mica.service.d/agent.conf")),
		os.RemoveAll(p.path(unitDir, "mica.service.d/server.conf")),
		os.RemoveAll(p.path(runDir, "mica.env")),
		os.RemoveAll(p.path(installer.FirstRunDir, movedMark)),
		os.Remove(saved),
	)
}

// testGuest is the image of the package mica-test-guest, which needs no download.
func (p *page) testGuest() string {
	return p.path("/usr/share/mica/test-guest-" + runtime.GOARCH + ".qcow2")
}

// firstInstance is the name of the instance that the page launches.
const firstInstance = "first"

func (p *page) launch(ctx context.Context, t *task) error {
	if t.form.Text("image") != "test" {
		if err := p.mica(ctx, t, nil, "image", "get", "debian/13"); err != nil {
			return errors.New("cannot download Debian. Check this machine's gateway and name server, or launch the test guest. The details are below")
		}
		return p.mica(ctx, t, nil, "launch", "debian/13", firstInstance)
	}

	const image = "test-guest"
	if err := p.mica(ctx, t, nil, "image", "import", p.testGuest(), "--name="+image, "--user=root", "--root-size=1", "--public=false"); err != nil {
		return err
	}
	return p.mica(ctx, t, nil, "launch", image, firstInstance, "--memory=512M", "--open=none")
}
