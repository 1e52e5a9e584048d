package console

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/client/operator"
)

// OperatorCall is a change that the operator requested from the console or with a command, for the audit trail.
type OperatorCall struct {
	Who    action.Identity
	Action string
	// Parameters is a JSON object. Responses can contain secrets, so they are not recorded.
	Parameters []byte
	// Code and Message are empty if the call succeeded.
	Code, Message string
}

// maxOperatorBody is the operator API's limit for a request body.
const maxOperatorBody = 1 << 16

// The routes whose requests contain large data.
const (
	advisoryRoute    = "PUT advisories/*"
	geolocationRoute = "PUT geolocation"
)

// forwardChange passes a change on to the operator's API, and records it with its outcome.
func (c *Console) forwardChange(w http.ResponseWriter, r *http.Request, route operator.Route, teacher bool) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, bodyLimit(route)))
	if err != nil {
		http.Error(w, err.Error(), http.StatusRequestEntityTooLarge)
		return
	}
	out := &outcome{ResponseWriter: w}
	defer c.audit(of(r).identity(r), r, body, out) // the proxy panics if the browser leaves during the response
	if body, err = restrictRequest(route.Pattern, body, teacher); err != nil {
		http.Error(out, err.Error(), http.StatusBadRequest)
		return
	}
	r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
	r.Header.Set(audited, "1")
	c.operator.ServeHTTP(out, r)
}

// forwardFile is forwardChange for a request whose body is a file of any size.
func (c *Console) forwardFile(w http.ResponseWriter, r *http.Request) {
	out := &outcome{ResponseWriter: w}
	defer c.audit(of(r).identity(r), r, nil, out)

	r.Body = io.NopCloser(patientReader{r.Body, http.NewResponseController(w)})
	r.Header.Set(audited, "1")
	c.operator.ServeHTTP(out, r)
}

func routeOf(r *http.Request) (operator.Route, []string) {
	route, ids, _ := operator.FindRoute(r.Method, strings.TrimPrefix(r.URL.Path, "/v1/"))
	return route, ids
}

// audited is the header of a request that the console records itself.
const audited = "X-Mica-Audited"

// AuditCommands wraps the handler of the operator's socket. It records the changes that commands on this server request.
func (c *Console) AuditCommands(socket http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		route, _ := routeOf(r)
		if route.Audit == "" || r.Header.Get(audited) != "" {
			socket.ServeHTTP(w, r)
			return
		}

		var body []byte
		if !route.Streams {
			var err error
			body, err = io.ReadAll(http.MaxBytesReader(w, r.Body, bodyLimit(route)))
			if err != nil {
				http.Error(w, err.Error(), http.StatusRequestEntityTooLarge)
				return
			}
			r.Body = io.NopCloser(bytes.NewReader(body))
		}

		out := &outcome{ResponseWriter: w}
		defer c.audit(action.Identity{Account: c.cfg.Account, User: "root", Agent: "mica"}, r, body, out)
		socket.ServeHTTP(out, r)
	})
}

// parametersOf returns the fields of a request's body and query, without secrets.
func parametersOf(r *http.Request, body []byte) map[string]any {
	var fields map[string]any
	if json.NewDecoder(bytes.NewReader(body)).Decode(&fields) != nil || fields == nil { // like the API, it ignores trailing text
		fields = map[string]any{}
	}
	for name, values := range r.URL.Query() {
		if _, both := fields[name]; both { // neither may hide the other
			name = "query." + name
		}
		fields[name] = values[0]
	}
	maps.DeleteFunc(fields, func(name string, _ any) bool {
		return slices.Contains([]string{"password", "secret_key", "client_secret"}, strings.ToLower(name))
	})
	return fields
}

func (c *Console) audit(who action.Identity, r *http.Request, body []byte, out *outcome) {
	if c.cfg.Audit == nil {
		return
	}
	route, ids := routeOf(r)
	fields := parametersOf(r, body)
	if isPreview(route, body) {
		return
	}
	if route.Pattern == rosterRoute {
		redactRoster(fields, out)
	}
	if route.Pattern == advisoryRoute { // the data is large, and a URL may have a password
		clear(fields)
	}
	if route.Pattern == geolocationRoute {
		maps.DeleteFunc(fields, func(name string, _ any) bool { return name != "sources" })
	}
	if strings.HasPrefix(route.Pattern, "POST problems/targets") {
		redactURL(fields, "target")
	}
	if strings.Contains(route.Pattern, " sites/") {
		maps.DeleteFunc(fields, func(name string, _ any) bool {
			return strings.EqualFold(name, "token") || strings.EqualFold(name, "key")
		})
		redactURL(fields, "url")
	}
	if strings.HasPrefix(route.Pattern, "POST imports") {
		redactURL(fields, "address")
	}
	if len(ids) > 0 {
		fields["id"] = strings.Join(ids, "/")
	}
	who.Region = c.cfg.Regions[0]
	call := OperatorCall{Action: route.Audit, Who: who}
	message := strings.TrimSpace(out.message.String())
	if place, _ := fields["place"].(string); strings.Contains(place, "://") && out.status >= http.StatusBadRequest {
		fields["place"], message = "(hidden)", "The request with a bucket URL failed." // it may have been refused for containing credentials
	}
	call.Parameters, _ = json.Marshal(fields) // the values came from JSON
	switch {
	case out.status == http.StatusBadGateway && out.message.Len() == 0:
		call.Code, call.Message = "Interrupted", "The connection ended before the result was known."
	case out.status >= http.StatusBadRequest:
		call.Code, call.Message = strings.ReplaceAll(http.StatusText(out.status), " ", ""), message
	}
	c.cfg.Audit(call)
}

// redactURL keeps only the scheme and the host of a field's URL. A webhook's path is its secret, and a refused address may have
// a password. A mail address and a file's path stay.
func redactURL(fields map[string]any, field string) {
	for name, value := range fields {
		text, _ := value.(string)
		if !strings.EqualFold(name, field) || !strings.Contains(text, "/") || strings.HasPrefix(text, "/") { // the API ignores case too
			continue
		}

		fields[name] = "(hidden)"
		if u, err := url.Parse(text); err == nil && u.Host != "" {
			fields[name] = u.Scheme + "://" + u.Host
		}
	}
}

// isPreview reports whether a request changes nothing. Only some routes read dry_run, so it must not hide the others.
func isPreview(route operator.Route, body []byte) bool {
	var in struct {
		DryRun bool `json:"dry_run"`
	}
	return route.Previews && json.NewDecoder(bytes.NewReader(body)).Decode(&in) == nil && in.DryRun
}

// outcome keeps the status of a response, and the beginning of an error's text.
type outcome struct {
	http.ResponseWriter
	status  int
	message bytes.Buffer
}

func (o *outcome) WriteHeader(status int) {
	o.status = status
	o.ResponseWriter.WriteHeader(status)
}

func (o *outcome) Write(b []byte) (int, error) {
	const most = 1 << 10
	if o.status >= http.StatusBadRequest {
		o.message.Write(b[:min(len(b), most-o.message.Len())])
	}
	return o.ResponseWriter.Write(b)
}

// Unwrap lets the proxy flush the response.
func (o *outcome) Unwrap() http.ResponseWriter { return o.ResponseWriter }
