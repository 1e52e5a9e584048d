package firstrun

import (
	"context"
	"embed"
	"html/template"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/deploy/installer"
)

//go:embed page.html page.css
var files embed.FS

const sessionCookie = "__Host-mica-first-run"

// form has the values that a browser has sent.
type form url.Values

// Text returns a value without surrounding spaces.
func (f form) Text(name string) string { return strings.TrimSpace(f.raw(name)) }

func (f form) raw(name string) string { return url.Values(f).Get(name) }

// view is what page.html shows.
type view struct {
	Step            string // code, create, join, restore, working, ready or ended
	Host, Version   string
	Form            form
	Title, Output   string // of the task
	Error           string
	Outcome         outcome
	Network         string // the LAN, for the help on public addresses
	Region, Zones   string // the settings so far
	Account         string
	HasTestGuest    bool
	KeyWasRequested bool
	Launched        bool
}

// The ways to set a machine up.
var choices = []string{"create", "join", "restore"}

func (p *page) handler(ctx context.Context) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /page.css", func(w http.ResponseWriter, r *http.Request) { http.ServeFileFS(w, r, files, "page.css") })
	mux.HandleFunc("POST /code", p.enterCode)
	mux.Handle("GET /{$}", p.admitted(p.showStep))
	mux.Handle("GET /key", p.admitted(p.sendKey))
	mux.Handle("POST /finish", p.admitted(func(w http.ResponseWriter, r *http.Request) { p.leave(ctx, w, r) }))

	action := func(name, title string, result outcome, do func(context.Context, *task, *http.Request) error) {
		mux.Handle("POST /"+name, p.admitted(func(w http.ResponseWriter, r *http.Request) {
			t := &task{title: title, form: form(r.PostForm)}
			if p.begin(ctx, t, result, func(ctx context.Context, t *task) error { return do(ctx, t, r) }) {
				// A refused value is shown at once, without a page of progress before it.
				select {
				case <-t.ended:
				case <-time.After(time.Second):
				}
			}
			http.Redirect(w, r, "/?"+name, http.StatusSeeOther)
		}))
	}
	action("create", "Creating the cloud", created, func(ctx context.Context, t *task, r *http.Request) error {
		return p.create(ctx, t, (&url.URL{Host: r.Host}).Hostname())
	})
	action("join", "Joining the cloud", joined, func(ctx context.Context, t *task, _ *http.Request) error {
		servers := strings.Fields(strings.ReplaceAll(t.form.Text("server"), ",", " "))
		return p.join(ctx, t, installer.JoinRequest{Servers: servers, Token: t.form.Text("token"), Role: t.form.Text("role")})
	})
	action("restore", "Restoring the backup", restored, func(ctx context.Context, t *task, _ *http.Request) error { return p.restore(ctx, t) })
	action("launch", "Launching the first instance", "", func(ctx context.Context, t *task, _ *http.Request) error {
		err := p.launch(ctx, t)
		p.mu.Lock()
		defer p.mu.Unlock()
		p.launched = err == nil
		return err
	})
	action("self-test", "Testing this machine", "", func(ctx context.Context, t *task, _ *http.Request) error {
		return p.mica(ctx, t, nil, "self-test")
	})

	guarded := http.NewCrossOriginProtection().Handler(mux)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'self'; img-src data:; form-action 'self'; frame-ancestors 'none'")
		w.Header().Set("Cache-Control", "no-store")
		r.Body = http.MaxBytesReader(w, r.Body, 64<<10)
		if err := r.ParseForm(); err != nil {
			http.Error(w, "The form is too large or malformed.", http.StatusBadRequest)
			return
		}
		guarded.ServeHTTP(w, r)
	})
}

// admitted asks for the code instead, unless the browser has the session.
func (p *page) admitted(next http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if cookie, err := r.Cookie(sessionCookie); err != nil || !p.gate.admits(cookie.Value) {
			p.render(w, cli.Either(r.Method == http.MethodGet && r.URL.Path == "/", http.StatusOK, http.StatusForbidden), view{Step: "code"})
			return
		}

		p.mu.Lock()
		p.lastUsed = time.Now()
		p.mu.Unlock()
		next(w, r)
	})
}

func (p *page) enterCode(w http.ResponseWriter, r *http.Request) {
	session, ok := p.gate.open(r.PostForm.Get("code"))
	if !ok {
		p.render(w, http.StatusForbidden, view{Step: "code", Error: "That is not the code on the screen. Each code works only once."})
		return
	}
	http.SetCookie(w, &http.Cookie{Name: sessionCookie, Value: session, Path: "/", Secure: true, HttpOnly: true, SameSite: http.SameSiteStrictMode})
	http.Redirect(w, r, "/", http.StatusSeeOther)
}

func (p *page) showStep(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	v := view{Outcome: p.outcome, KeyWasRequested: p.keySent, Launched: p.launched}
	t, running := p.task, p.task.running()
	p.mu.Unlock()

	if t != nil {
		v.Title, v.Output, v.Error, v.Form = t.title, t.text(), t.failure(), t.form
	}
	switch {
	case running:
		v.Step = "working"
	case v.Outcome != "":
		v.Step = "ready"
	case slices.Contains(choices, r.URL.RawQuery):
		v.Step = r.URL.RawQuery
	default:
		v.Step = choices[0]
	}

	if cfg, err := p.settings(); err == nil {
		v.Region, v.Zones, v.Account = strings.Join(cfg.Region, ", "), strings.Join(cfg.Zones, ", "), cfg.AccountID
		if main, ok := daemon.MainAddress(cfg); ok {
			v.Network = main.Network.String()
		}
	}
	_, err := os.Stat(p.testGuest())
	v.HasTestGuest = err == nil
	p.render(w, http.StatusOK, v)
}

func (p *page) render(w http.ResponseWriter, status int, v view) {
	v.Host, _ = os.Hostname()
	v.Version = cli.Version
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)

	// The template is parsed here, so that other commands do not pay for it at their start.
	if err := template.Must(template.ParseFS(files, "page.html")).Execute(w, v); err != nil {
		slog.Warn("cannot send the page", "err", err)
	}
}

// sendKey hands the key file of a new cloud over.
func (p *page) sendKey(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()

	cfg, err := p.settings()
	if err != nil || p.outcome != created {
		http.NotFound(w, r)
		return
	}
	key, err := os.ReadFile(cfg.KeyPath())
	if err != nil {
		http.Error(w, "Cannot read the key file: "+err.Error(), http.StatusInternalServerError)
		return
	}

	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Disposition", `attachment; filename="mica.key"`)
	_, err = w.Write(key)
	p.keySent = err == nil
}

// leave ends the page. The answer waits until the console has the port, and then signs the browser in there.
func (p *page) leave(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	result, busy := p.outcome, p.task.running()
	p.mu.Unlock()
	if result == "" || busy {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}

	if err := p.finish(ctx); err != nil {
		p.render(w, http.StatusInternalServerError, view{Step: "ended", Error: err.Error()})
		return
	}
	cfg, err := p.settings()
	if err != nil || result == joined {
		p.render(w, http.StatusOK, view{Step: "ended"})
		return
	}

	_, own, _ := net.SplitHostPort(p.address)
	if _, port, _ := net.SplitHostPort(cfg.Listen); port != own {
		p.render(w, http.StatusOK, view{Step: "ended", Output: "The console listens on " + cfg.Listen + "."})
		return
	}
	link, _ := cli.Post[struct{ Code string }](p.cmd, daemon.PathLogin, nil) // without a code, the console asks for the password
	http.Redirect(w, r, strings.TrimSuffix("/#code="+link.Code, "#code="), http.StatusSeeOther)
}
