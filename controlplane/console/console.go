package console

import (
	"context"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/services/sts/issuer"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/net/upload"
)

// Config has the console's dependencies.
type Config struct {
	API http.Handler
	// Gate applies the API's limits to signed-in users. Nil sets no limits.
	Gate    Gate
	DB      store.DB
	Regions []string
	// Account is the operator's account, whose root user can see hosts. Operator dials the operator's socket.
	Account  string
	Operator func(ctx context.Context) (net.Conn, error)
	// Audit records a change that was requested through the operator's API. Nil records nothing.
	Audit func(OperatorCall)
	// TakeLinkElsewhere calls TakeLink on the other servers. It may be nil.
	TakeLinkElsewhere func(ctx context.Context, code string) bool
	// SignIn checks a password, and returns the user's identity. Its errors are *apierr.Error.
	SignIn  func(ctx context.Context, in Login) (*action.Identity, error)
	Preview Preview
	// Selectors says what the tags in a form match.
	Selectors Selectors
	// Catalog reads the images that can be imported by name. Uploads holds uploaded disks until a host has imported them.
	Catalog func() (catalog.Catalog, error)
	Uploads *upload.Spool
	// IssuerReach lists the networks that OpenID Connect issuers may be in besides the internet.
	IssuerReach []netip.Prefix
	// EventReach lists the networks that webhooks may be in besides the internet.
	EventReach []netip.Prefix
	// RuleWarning says why a rule with an event pattern never fires, or returns "".
	RuleWarning func(eventPattern string) string
	// Allows reports whether a user's policies allow an action on a resource, without a record in the audit trail.
	Allows func(ctx context.Context, v store.View, who action.Identity, permission, resource string) bool
	// CA returns Mica's own CA in PEM.
	CA func() ([]byte, error)
	// Manual has the files of the folder docs. It may be nil.
	Manual fs.FS
	// Until cancels long-running requests, such as streams, so that the server can shut down.
	Until context.Context
	Now   func() time.Time // the cloud's time; nil reads it from DB
	Wall  func() time.Time // the wall clock, for signatures; nil is time.Now
	Log   *slog.Logger
}

// Console serves the pages, and forwards all other requests to the API.
type Console struct {
	cfg        Config
	sessions   auth.Sessions
	own        http.Handler
	commands   http.Handler
	signatures *auth.Verifier
	codes      codes
	providers  providers
	exchanges  chan struct{} // a semaphore for requests to the identity provider
	recipes    runningRecipes
	issuers    issuer.Verifier
	operator   *httputil.ReverseProxy
	socket     *http.Client // a client of the operator's socket
}

// prefix begins the paths of the console's own endpoints. All other paths are pages.
const prefix = "/console/"

// New returns a Console.
func New(cfg Config) *Console {
	if cfg.Now == nil {
		cfg.Now = func() time.Time { return cfg.DB.Stale().Now() }
	}
	if cfg.Wall == nil {
		cfg.Wall = time.Now
	}
	c := &Console{cfg: cfg, sessions: auth.SessionsFrom(cfg.DB), socket: operatorSocket(cfg.Operator), exchanges: make(chan struct{}, mostExchanges)}
	c.recipes.count = map[string]int{}
	c.issuers.Reach, c.issuers.Log = cfg.IssuerReach, cfg.Log
	c.operator = &httputil.ReverseProxy{
		Rewrite:   func(r *httputil.ProxyRequest) { r.Out.URL.Scheme, r.Out.URL.Host, r.Out.Host = "http", "mica", "mica" },
		Transport: &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return cfg.Operator(ctx) }, MaxIdleConnsPerHost: 8},
		ErrorLog:  slog.NewLogLogger(cfg.Log.Handler(), slog.LevelDebug),
	}
	c.operator.ModifyResponse = reviseResponse
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+prefix+"{file}", c.asset)
	mux.HandleFunc("GET "+prefix+"session", c.who)
	mux.HandleFunc("POST "+prefix+"session", c.signIn)
	mux.HandleFunc("DELETE "+prefix+"session", c.signOut)
	mux.HandleFunc("POST "+prefix+"api/{region}/{service}/{path...}", c.signed(c.call))
	mux.HandleFunc("GET "+prefix+"s3/{region}", c.signed(c.callS3))
	mux.HandleFunc("POST "+prefix+"s3/{region}", c.signed(c.callS3))
	mux.HandleFunc("GET "+prefix+"bucket-size/{region}", c.signed(c.bucketSize))
	mux.HandleFunc("POST "+prefix+"share/{region}", c.signed(c.shareObject))
	mux.HandleFunc("POST "+prefix+"equivalent", c.signed(c.computing(c.equivalentOf)))
	mux.HandleFunc("POST "+prefix+"plan/{region}", c.signed(c.computing(c.planLaunch)))
	mux.HandleFunc("POST "+prefix+"matches/{region}", c.signed(c.computing(c.previewSelector)))
	mux.HandleFunc("GET "+prefix+"most-cpus/{region}/{arch}", c.signed(c.mostCPUs))
	mux.HandleFunc("GET "+prefix+"catalog", c.signed(c.listCatalog))
	mux.HandleFunc("POST "+prefix+"upload/{region}", c.signed(c.uploadImage))
	mux.HandleFunc("POST "+prefix+"user-data", c.signed(c.computing(checkUserData)))
	mux.HandleFunc("POST "+prefix+"user-data/password", c.signed(c.computing(addPassword)))
	mux.HandleFunc("GET "+prefix+"issuer", c.issuerOf)
	mux.HandleFunc("GET "+prefix+"sso", c.describeSignOn)
	mux.HandleFunc("POST "+prefix+"sso/begin", c.beginSignOn)
	mux.HandleFunc("GET "+operator.SSOCallback, c.finishSignOn)
	mux.HandleFunc("POST "+prefix+"sso/enter", c.enterBySignOn)
	mux.HandleFunc("POST "+prefix+"approve-login", c.signed(c.approveLogin))
	mux.HandleFunc("GET "+prefix+"sessions", c.signed(c.listSessions))
	mux.HandleFunc("DELETE "+prefix+"sessions/{id}", c.signed(c.endSession))
	mux.HandleFunc("GET "+prefix+"quotas/{region}", c.signed(c.quotas))
	mux.HandleFunc("GET "+prefix+"webhook/{region}", c.signed(c.checkWebhook))
	mux.HandleFunc("GET "+prefix+"event-rule-warnings/{region}", c.signed(c.ruleWarnings))
	mux.HandleFunc("GET "+prefix+"problems", c.signed(c.listProblems))
	mux.HandleFunc("GET "+prefix+"manual/{path...}", c.signed(c.manual))
	mux.HandleFunc("GET "+prefix+"downloads", c.signed(c.describeDownloads))
	mux.HandleFunc("GET "+prefix+"downloads/mica", c.signed(downloadProgram))
	mux.HandleFunc("GET "+prefix+"downloads/licenses.txt", c.signed(downloadLicenses))
	mux.HandleFunc("GET "+prefix+"downloads/ca.pem", c.signed(c.serveCA))
	mux.HandleFunc("GET "+prefix+"live", c.signed(c.live))
	c.handleInstanceSnapshots(mux)
	for name, run := range c.allRecipes() {
		mux.HandleFunc("POST "+prefix+"recipes/"+name+"/{region}", c.signed(c.serveRecipe(run)))
	}
	mux.HandleFunc("POST "+prefix+"vpc-plan", c.signed(c.computing(planVPC)))
	mux.HandleFunc("GET "+prefix+"reach/{region}", c.signed(c.computing(c.whoReaches)))
	mux.HandleFunc("GET "+prefix+"starts/{id}", c.signed(c.lastStart))
	mux.HandleFunc("GET "+prefix+"serial/{id}", c.signed(c.join(partSerial)))
	mux.HandleFunc("GET "+prefix+"screen/{id}", c.signed(c.join(partScreen)))
	mux.HandleFunc(prefix+"operator/{path...}", c.signed(c.operate))
	mux.HandleFunc("POST "+prefix+"invitation", c.invitation)
	mux.HandleFunc("POST "+prefix+"visit/{account}", c.signed(c.beginVisit))
	mux.HandleFunc("DELETE "+prefix+"visit", c.who) // withVisits has ended the visit
	c.own, c.commands = c.withVisits(mux), c.commandRoutes()
	c.signatures = &auth.Verifier{Lookup: auth.FromStore(cfg.DB), Sessions: c.sessions, Services: []string{operator.RemoteService}, Now: cfg.Wall, CloudNow: cfg.Now}
	return c
}

// ServeHTTP implements http.Handler.
func (c *Console) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case strings.HasPrefix(r.URL.Path, operator.RemotePrefix+"/"):
		protect(w.Header())
		c.commands.ServeHTTP(w, r)
	case strings.HasPrefix(r.URL.Path, prefix):
		if !sameSite(r) && r.URL.Path != operator.SSOCallback {
			http.Error(w, "this endpoint accepts requests only from the web console", http.StatusForbidden)
			return
		}
		protect(w.Header())
		c.own.ServeHTTP(w, r)
	case isPage(r):
		protect(w.Header())
		c.page(w, r)
	default:
		c.cfg.API.ServeHTTP(w, r)
	}
}

// isPage distinguishes a browser's request for a page from an API request. Only a browser asks for HTML, and only an
// API client signs its requests.
func isPage(r *http.Request) bool {
	if (r.Method != http.MethodGet && r.Method != http.MethodHead) || r.Header.Get("Authorization") != "" || strings.HasPrefix(r.URL.Path, "/debug/") ||
		strings.HasPrefix(r.URL.Path, "/.well-known/") || slices.Contains([]string{"/healthz", "/readyz", "/metrics"}, r.URL.Path) {
		return false
	}
	q := r.URL.Query()
	return strings.Contains(r.Header.Get("Accept"), "text/html") && !q.Has("X-Amz-Credential") && !q.Has("AWSAccessKeyId") && !q.Has("Action")
}

// sameSite guards against cross-site requests, which do not carry the cookie either. A browser that is too old to
// report a request's origin must still send a header that forms cannot set.
func sameSite(r *http.Request) bool {
	from := r.Header.Get("Sec-Fetch-Site")
	if r.Method == http.MethodGet || r.Method == http.MethodHead {
		return from == "" || from == "same-origin" || from == "none"
	}
	return (from == "" || from == "same-origin") && r.Header.Get("X-Mica-Console") != ""
}

// protect sets the security headers, which restrict a page to resources from its own origin.
func protect(h http.Header) {
	h.Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; font-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
}
