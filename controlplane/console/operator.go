package console

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/client/operator"
)

// operate passes on what only the operator may see and do. The page gets the code of an error in operator.CodeHeader.
func (c *Console) operate(w http.ResponseWriter, r *http.Request) {
	path := r.PathValue("path")
	if !c.isOperator(of(r)) {
		operator.Refuse(w, http.StatusForbidden,
			errors.New("this request requires the root user of the operator account"))
		return
	}
	if !operatorMay(r.Method, path) {
		operator.Refuse(w, http.StatusNotFound, errors.New("page not found"))
		return
	}
	if path == "tokens" { // for one host and one hour, whatever the page asks: a server's would bring the cluster's keys
		const token = `{"role": "host", "ttl": 3600000000000}`
		r.Body, r.ContentLength = io.NopCloser(strings.NewReader(token)), int64(len(token))
	}
	r.URL.Path = "/v1/" + path
	r.Header.Del("Cookie")
	w.Header().Set("Cache-Control", "no-store")
	if r.Method != http.MethodGet {
		c.forwardChange(w, r, path)
		return
	}
	if path == backupFilesRoute || path == backupDownloadRoute {
		c.forwardBackupFiles(w, r, path)
		return
	}
	c.operator.ServeHTTP(w, r)
}

// explainMissingRoute replaces the router's answer to an unknown route. The console requests only routes that this version
// has, so an unknown route means that the leader runs an older version. Such a leader sends no error codes, so only the
// text tells its router's answer from a missing resource.
func explainMissingRoute(resp *http.Response) error {
	const routerText = "404 page not found\n"
	if resp.StatusCode != http.StatusNotFound && resp.StatusCode != http.StatusMethodNotAllowed {
		return nil
	}
	body, err := io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		return err
	}
	if resp.StatusCode == http.StatusMethodNotAllowed || string(body) == routerText {
		body = []byte("The cluster's leader runs an older version of Mica that does not support this. Upgrade the remaining servers.\n")
		resp.Header.Set(operator.CodeHeader, "UnknownRoute")
		resp.Header.Del("Content-Length")
		resp.ContentLength = -1
	}
	resp.Body = io.NopCloser(bytes.NewReader(body))
	return nil
}

// operatorRoutes lists what the pages need of the operator's API, as routeOf names it. No route shows stored secrets.
var operatorRoutes = []string{
	"GET cluster", "GET log/recent", "GET access/explain", "GET joining", "POST joining", "POST tokens",
	"GET outlook", "GET ceph", "GET hosts", "GET hosts/*/doctor", "POST hosts/*/cordon", "POST hosts/*/uncordon", "POST hosts/*/drain", "POST hosts/*/start-drained",
	"GET hosts/*/drain", "GET maintenance/plan", "POST maintenance", "GET jobs", "POST jobs/*/cancel",
	"GET classes", "POST classes", "GET classes/*/students", "GET classes/*/contents", "PUT classes/*/settings",
	"POST classes/*/import", "POST classes/*/links", "POST classes/*/stop", "POST classes/*/delete",
	"GET devices", "POST hosts/*/add-device", "POST hosts/*/remove-device", "POST hosts/*/disable-device", "POST hosts/*/enable-device",
	"GET cpu-models", "PUT cpu-models", "GET rebalancing", "PUT rebalancing", "GET rebalancing/plan",
	"GET usage", "GET budgets", "PUT accounts/*/budget", "DELETE accounts/*/budget",
	"GET course",
	"GET prices", "PUT prices", "GET offerings", "POST offerings", "POST offerings/*/remove", "GET commitments", "POST commitments/*/end",
	"GET advice", "PUT accounts/*/run-limits",
	"GET encryption", "PUT encryption",
	"GET instances", "GET instances/*/outside-ipv6", "GET fleet", "GET replication", "POST instances/*/migrate",
	"GET accounts/*/contents", "POST accounts/*/suspend", "POST accounts/*/resume", "POST accounts/*/stop",
	"POST accounts/*/reset", "POST accounts/*/delete",
	"GET lans", "POST lans", "POST lans/*/change", "POST lans/*/remove",
	"GET accounts/usage", "POST accounts", "GET quotas", "PUT accounts/*/quotas",
	"GET backups/summary", "GET backups/*/contents", "PUT backups/schedule", "DELETE backups",
	"POST backups/now", "POST backups/verify", "POST backups/restore", "GET backups/files", "GET backups/download",
}

// operatorMay reports whether the console passes a request on to the operator's API.
func operatorMay(method, path string) bool {
	parts := strings.Split(path, "/")
	if slices.ContainsFunc(parts, func(part string) bool { return part == "" || part == "." || part == ".." }) {
		return false // the cleaned path would be another route
	}
	showsOne := method == http.MethodGet && len(parts) == 2 && (parts[0] == "hosts" || parts[0] == "instances")
	route, _ := routeOf(method, path)
	return showsOne || slices.Contains(operatorRoutes, route)
}
