// Package firstrun has `mica first-run`, the page on which the owner of a newly installed machine creates a cloud, joins one,
// or restores a backup. The page runs the ordinary commands, so it has their checks. See deploy/installer/DESIGN.md.
package firstrun

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/deploy/installer"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// Command returns `mica first-run`.
func Command() *cobra.Command {
	c := &cobra.Command{
		Use: "first-run", Short: "Serve the page that sets up a newly installed machine", Args: cobra.NoArgs, Hidden: true,
		Long: "Serve the page that creates a cloud, joins one or restores a backup. mica-first-run.service runs this command\n" +
			"on a machine from the installer image, until the machine belongs to a cloud.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cli.String(cmd, "config") == "" {
				return errors.New("--config is required")
			}
			p := &page{cmd: cmd, config: cli.String(cmd, "config"), root: cli.String(cmd, "root"), done: make(chan struct{})}
			return p.run(cmd.Context(), cli.String(cmd, "address"))
		},
	}
	c.Flags().String("address", "0.0.0.0:8443", "`HOST:PORT` of the page, and of the cloud's API afterwards")
	c.Flags().String("root", "", "`directory` that stands for / in the paths of the page's own files, for tests")
	return c
}

// The page's files. systemd deletes runDir when the page ends.
const (
	runDir    = "/run/mica-first-run"
	issueFile = "/etc/issue.d/mica.issue" // agetty shows it above the login prompt
	// consoleIssueFile stays when the page has ended.
	consoleIssueFile = "/etc/issue.d/mica-console.issue"
	unitDir          = "/etc/systemd/system"
	// movedMark, in installer.FirstRunDir, says that Mica may be running on another port.
	movedMark = "moved"
)

// idleLimit is how long the page stays after the cloud has started, if nobody uses it. The console has its port afterwards.
const idleLimit = 30 * time.Minute

// page is the running first run.
type page struct {
	cmd          *cobra.Command
	config, root string
	address      string
	listener     net.Listener
	certificate  atomic.Pointer[tls.Certificate]
	gate         gate

	mu       sync.Mutex
	outcome  outcome
	task     *task // the running or the last one
	lastUsed time.Time
	keySent  bool
	launched bool
	ending   bool

	finishing sync.Once
	done      chan struct{}
}

func (p *page) path(elements ...string) string { return p.root + filepath.Join(elements...) }

func (p *page) settings() (*settings.Config, error) {
	file, err := settings.OpenFile(p.config)
	if err != nil {
		return nil, err
	}
	return file.Load(nil)
}

func (p *page) run(ctx context.Context, address string) (err error) {
	cfg, err := p.settings()
	if err != nil {
		return err
	}
	if !daemon.IsUnused(cfg) {
		return p.end(ctx) // after a reinstall, `mica init` in a shell, or a crash of the page
	}
	if err := p.resetSettings(); err != nil {
		return err
	}

	p.address = address
	p.gate.renew()
	if p.listener, err = net.Listen("tcp", address); err != nil {
		return err
	}
	if err := p.refresh(); err != nil {
		return errors.Join(err, p.listener.Close())
	}
	defer p.show("")

	// Each request has its own connection, so that none stays with the page when the console takes the port.
	server := &http.Server{Handler: p.handler(ctx), ReadHeaderTimeout: 30 * time.Second, ReadTimeout: time.Minute, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0)}
	server.SetKeepAlivesEnabled(false)
	secure := &tls.Config{GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return p.certificate.Load(), nil }}
	go server.Serve(tls.NewListener(p.listener, secure)) //nolint:errcheck // it ends when finish closes the listener
	go p.joinFromAnswerFile(ctx)

	for tick := time.Tick(3 * time.Second); ; {
		select {
		case <-ctx.Done():
			return server.Close()
		case <-p.done:
			last, cancel := context.WithTimeout(ctx, 10*time.Second)
			defer cancel()
			_ = server.Shutdown(last) // it reports the closed listener
			return nil
		case <-tick:
		}

		if p.isAbandoned() {
			if err := p.finish(ctx); err != nil {
				return err
			}
		} else if err := p.refresh(); err != nil {
			slog.Warn("cannot update the certificate or the screen", "err", err)
		}
	}
}

func (p *page) isAbandoned() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.outcome != "" && !p.task.running() && time.Since(p.lastUsed) > idleLimit
}

// refresh follows the machine's address, which DHCP may assign late.
func (p *page) refresh() error {
	p.mu.Lock()
	defer p.mu.Unlock()

	cfg, err := p.settings()
	if err != nil || p.ending {
		return err
	}
	if p.outcome == "" && !p.task.running() {
		// A new cloud takes this CA and this certificate over, so the browser warns only once.
		ca, err := pki.Open(p.path(installer.FirstRunDir, "pki"))
		if err != nil {
			return err
		}
		cfg.Listen = p.address
		source, err := ca.Server(daemon.CertificateNames(cfg)...)
		if err != nil {
			return err
		}
		certificate, err := source.GetCertificate(nil)
		if err != nil {
			return err
		}
		p.certificate.Store(certificate)
	}

	text := "This machine has no network address yet. Check its cable and your DHCP server.\n"
	if url, ok := p.url(cfg); ok {
		sum := fmt.Sprintf("% X", sha256.Sum256(p.certificate.Load().Certificate[0]))
		text = fmt.Sprintf("To set up Mica, open   %s\nand enter the code     %s\n\nYour browser warns about the certificate. Its SHA-256 fingerprint is\n  %s\n  %s\n",
			url, p.gate.currentCode(), sum[:47], sum[48:])
	}
	if failure := p.task.failure(); failure != "" && p.task.unattended {
		text = "This machine cannot join the cloud yet, and keeps trying:\n  " + cli.Printable(strings.Join(strings.Fields(failure), " ")) + "\n\n" + text
	}
	p.show(text)
	return nil
}

// url returns the address at which other machines reach the page.
func (p *page) url(cfg *settings.Config) (string, bool) {
	host, port, _ := net.SplitHostPort(p.address)
	if settings.IsWildcard(host) {
		main, ok := daemon.MainAddress(cfg)
		if !ok {
			return "", false
		}
		host = main.Address.String()
	}
	return "https://" + net.JoinHostPort(host, port), true
}

// show puts a text on the machine's screen and its serial consoles. Only root may read the file, because it has the code.
func (p *page) show(text string) {
	path := p.path(issueFile)
	if text = strings.ReplaceAll(text, `\`, `\\`); text != "" {
		text += "\n"
	}
	if old, _ := os.ReadFile(path); string(old) == text {
		return
	}

	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), atomicfile.Write(path, []byte(text), 0o600)); err != nil {
		slog.Warn("cannot write to the screen", "err", err)
	}
	if p.root == "" {
		_ = exec.Command("agetty", "--reload").Run() // otherwise the text appears when somebody presses Enter
	}
}

// joinFromAnswerFile joins the cloud that the installer's answer file has named. The cloud may be unreachable at first.
func (p *page) joinFromAnswerFile(ctx context.Context) {
	text, err := os.ReadFile(p.path(installer.FirstRunDir, installer.JoinFile))
	var request installer.JoinRequest
	if err != nil || json.Unmarshal(text, &request) != nil {
		return
	}

	// Somebody who has entered the code decides instead.
	for !p.gate.wasOpened() {
		t := &task{title: "Joining the cloud", unattended: true}
		if p.begin(ctx, t, joined, func(ctx context.Context, t *task) error { return p.join(ctx, t, request) }) && <-t.ended {
			if err := p.finish(ctx); err != nil {
				slog.Error("cannot end the first run", "err", err)
			}
			return
		}
		if !backoff.Sleep(ctx, 20*time.Second) {
			return
		}
	}
}

// finish gives the port to Mica, and ends the page.
func (p *page) finish(ctx context.Context) (err error) {
	p.finishing.Do(func() {
		defer close(p.done)
		p.mu.Lock()
		p.ending = true
		hasConsole := p.outcome != joined
		p.mu.Unlock()

		if hasConsole {
			p.showConsoleAddress()
		}
		_ = p.listener.Close() // it is closed only here
		err = p.end(ctx)
	})
	return err
}

// showConsoleAddress leaves a line on the screen. agetty replaces \4 with the machine's current address.
func (p *page) showConsoleAddress() {
	cfg, err := p.settings()
	if err != nil {
		return
	}
	if host, port, _ := net.SplitHostPort(cfg.Listen); port != "" && settings.IsWildcard(host) {
		_ = atomicfile.Write(p.path(consoleIssueFile), []byte("Mica's console is at https://\\4:"+port+"\n\n"), 0o644) // it is only a hint
	}
}

// end deletes the page's files, and restarts Mica if it has been moved to another port.
func (p *page) end(ctx context.Context) error {
	p.show("")

	// The empty file still tells mica.service not to stop the page.
	if err := p.setMicaEnvironment(""); err != nil {
		return err
	}
	if _, err := os.Stat(p.path(installer.FirstRunDir, movedMark)); err == nil {
		if err := systemctl(ctx, "try-restart", "mica.service"); err != nil {
			return err
		}
	}
	return os.RemoveAll(p.path(installer.FirstRunDir))
}

func (p *page) setMicaEnvironment(text string) error {
	if err := os.MkdirAll(p.path(runDir), 0o700); err != nil {
		return err
	}
	return atomicfile.Write(p.path(runDir, "mica.env"), []byte(text), 0o600)
}

func systemctl(ctx context.Context, args ...string) error {
	if out, err := exec.CommandContext(ctx, "systemctl", args...).CombinedOutput(); err != nil {
		return fmt.Errorf("systemctl %s: %w: %s", strings.Join(args, " "), err, strings.TrimSpace(string(out)))
	}
	return nil
}
