package archtest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// ownConnections lists the servers' files that may connect without internet.Dialer. Each entry says why no account
// chooses the destination.
var ownConnections = map[string]string{
	"controlplane/objects/engine/external_gateways.go": "the gateways of the operator's Ceph",
	"controlplane/api/server/admin.go":                 "the admin socket",
	"controlplane/cluster/cluster.go":                  "other servers",
	"controlplane/cluster/next_address.go":             "other servers",
	"controlplane/cluster/relay.go":                    "the leader",
	"controlplane/cluster/replace.go":                  "other servers",
	"controlplane/site/link/transport.go":              "the site that the operator has added",
	"controlplane/console/console.go":                  "the admin socket",
	"controlplane/console/sessions.go":                 "the admin socket",
	"controlplane/monitor/eventbus/mail.go":            "the operator's --smtp",
	"controlplane/monitor/telemetry/remote.go":         "the operator's --remote-write",
	"controlplane/objects/engine/external.go":          "the operator's --buckets",
	"controlplane/services/inspector/osv/feed.go":      "the operator's advisory feeds",
	"controlplane/importrun/ssh.go":                    "the source of an import, which only an operator with machine access chooses",
	"controlplane/objects/process.go":                  "the object engine's socket",
	"controlplane/tenancy/sso/provider.go":             "the provider that root on a server has set",
	"cmd/mica/daemon/agent_process.go":                 "the agent socket",
	"cmd/mica/daemon/certificate_acme.go":              "the operator's --acme-directory",
	"cmd/mica/daemon/instance_connect.go":              "the admin socket",
	"cmd/mica/daemon/web_console.go":                   "the admin socket",
	"controlplane/client/operator/client.go":           "the server that the user of the client has chosen",
}

// connectors matches, by import path, the names that open a connection or make a client or dialer.
var connectors = map[string]*regexp.Regexp{
	"net":                             regexp.MustCompile(`^Dial`),
	"crypto/tls":                      regexp.MustCompile(`^Dial`),
	"net/http":                        regexp.MustCompile(`^(Client|Transport|DefaultClient|DefaultTransport|Get|Head|Post|PostForm)$`),
	"net/http/httputil":               regexp.MustCompile(`ReverseProxy$`),
	"net/smtp":                        regexp.MustCompile(`^(Dial|SendMail)$`),
	"google.golang.org/grpc":          regexp.MustCompile(`^(NewClient|Dial|DialContext)$`),
	Module + "/internal/net/download": regexp.MustCompile(`^New$`),
}

// connections returns the uses of connectors in a file. A pointer type such as *http.Client is not a use, because it
// only holds a client that was made elsewhere.
func connections(file *ast.File) (found []*ast.SelectorExpr) {
	imported := map[string]*regexp.Regexp{}
	for _, spec := range file.Imports {
		importPath, _ := strconv.Unquote(spec.Path.Value)
		name := path.Base(importPath)
		if spec.Name != nil {
			name = spec.Name.Name
		}
		imported[name] = connectors[importPath]
	}
	pointedTo := map[ast.Node]bool{}
	for node := range ast.Preorder(file) {
		switch n := node.(type) {
		case *ast.StarExpr:
			pointedTo[n.X] = true
		case *ast.SelectorExpr:
			if x, ok := n.X.(*ast.Ident); ok && !pointedTo[n] && imported[x.Name] != nil && imported[x.Name].MatchString(n.Sel.Name) {
				found = append(found, n)
			}
		}
	}
	return found
}

// TestOutboundConnections: a server connects through internet.Dialer, unless the file is listed in ownConnections.
func TestOutboundConnections(t *testing.T) {
	files, used := token.NewFileSet(), map[string]bool{}
	for _, p := range packages(t) {
		if !anyMatch([]string{"controlplane/...", "cmd/mica/daemon", "cmd/mica/settings"}, Relative(p.ImportPath)) {
			continue
		}
		for _, base := range p.GoFiles {
			file, err := parser.ParseFile(files, filepath.Join(p.Dir, base), nil, parser.SkipObjectResolution)
			require.NoError(t, err)
			name := path.Join(Relative(p.ImportPath), base)
			for _, use := range connections(file) {
				used[name] = true
				if ownConnections[name] == "" {
					t.Errorf("%s:%d uses %s.%s: use internet.Dialer, or list the file in ownConnections if no account chooses the destination",
						name, files.Position(use.Pos()).Line, use.X, use.Sel)
				}
			}
		}
	}
	for name := range ownConnections {
		if !used[name] {
			t.Errorf("%s opens no connections: remove it from ownConnections", name)
		}
	}
}

func TestConnectionsAreFound(t *testing.T) {
	for body, want := range map[string]int{
		`c := &http.Client{Transport: &http.Transport{}}`: 2,
		`http.DefaultClient.Do(r)`:                        1,
		`http.Get(url)`:                                   1,
		`var d network.Dialer`:                            1,
		`network.DialTimeout("tcp", a, 0)`:                1,
		`var c *http.Client`:                              0,
		`r.Header.Get(http.MethodGet)`:                    0,
	} {
		source := `package p; import (network "net"; "net/http"); func f() { ` + body + ` }`
		file, err := parser.ParseFile(token.NewFileSet(), "", source, 0)
		require.NoError(t, err)
		if got := len(connections(file)); got != want {
			t.Errorf("%s: %d found, want %d", body, got, want)
		}
	}
}
