package console

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
)

// operate passes a request of a page or of a command on to the operator's API, if operator.Routes allows that. The code of an
// error is in operator.CodeHeader.
func (c *Console) operate(w http.ResponseWriter, r *http.Request) {
	path := r.PathValue("path")
	route, ids, known := operator.FindRoute(r.Method, path)
	query := r.URL.Query()
	teacher := !c.isOperator(of(r))
	if teacher {
		if err := c.confineToClass(of(r), route, ids, query); err != nil {
			operator.Refuse(w, http.StatusForbidden, err)
			return
		}
		if route.Pattern == "POST accounts/*/reset" {
			query.Set("keep-locks", "true")
		}
	}
	switch {
	case !known:
		operator.Refuse(w, http.StatusNotFound, errors.New("page not found"))
		return
	case route.SocketOnly != "":
		operator.Refuse(w, http.StatusForbidden, route.Refusal())
		return
	case route.Machines != "" && !c.hasMachineAccess(of(r)):
		c.refuseMachines(w, r, route)
		return
	}

	// Only what was checked is passed on. A header could make the API read parameters from the body, or upgrade the connection.
	ctx, cancel := c.whileSigned(r)
	defer cancel()
	next := r.Clone(ctx)
	next.URL, next.Header = &url.URL{Path: "/v1/" + path, RawQuery: query.Encode()}, http.Header{"User-Agent": {r.UserAgent()}}
	w.Header().Set("Cache-Control", "no-store")
	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{}) // a backup, a restore or a stream of events can take hours

	if route.Pattern == "GET backups/download" {
		w = &attachment{ResponseWriter: w, name: cmp.Or(query.Get("name"), "download")}
	}
	if route.Streams {
		c.forwardFile(w, next)
		return
	}
	if route.Audit != "" {
		c.forwardChange(w, next, route, teacher)
		return
	}
	next.Body, next.ContentLength = http.NoBody, 0
	c.operator.ServeHTTP(w, next)
}

// returnsBackupKey reports whether the operator's API answers a request with the status of the backups.
func returnsBackupKey(r *http.Request) bool {
	route, _ := routeOf(r)
	return slices.Contains([]string{"GET backups", "PUT backups", "PUT backups/copy"}, route.Pattern)
}

// reviseResponse changes what the operator's API has answered, before a page or a command gets it.
func reviseResponse(resp *http.Response) error {
	const routerText = "404 page not found\n"
	missing := resp.StatusCode == http.StatusNotFound || resp.StatusCode == http.StatusMethodNotAllowed
	hasKey := resp.StatusCode == http.StatusOK && returnsBackupKey(resp.Request)
	if !missing && !hasKey {
		return nil
	}
	body, err := io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		return err
	}

	switch {
	case hasKey: // it opens every backup
		var status map[string]json.RawMessage
		if err := json.Unmarshal(body, &status); err != nil {
			return fmt.Errorf("read the status of the backups: %w", err)
		}
		delete(status, "key")
		body, _ = json.Marshal(status) // the values came from JSON
	case resp.StatusCode == http.StatusMethodNotAllowed || string(body) == routerText:
		// This version has the route, so the leader is older. It sends no error codes, and only the text tells its router's
		// answer from a missing resource.
		body = []byte("The cluster's leader runs an older version of Mica that does not support this. Upgrade the remaining servers.\n")
		resp.Header.Set(operator.CodeHeader, "UnknownRoute")
	}
	resp.Header.Del("Content-Length")
	resp.Body, resp.ContentLength = io.NopCloser(bytes.NewReader(body)), -1
	return nil
}
