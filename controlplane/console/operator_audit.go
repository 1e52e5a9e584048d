package console

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/internal/client/useragent"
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

// operatorActions has the audit trail's name for each route that changes something or reveals an account's data.
// "*" stands for an ID.
var operatorActions = map[string]string{
	"POST joining":                "OpenClusterPort",
	"POST tokens":                 "CreateJoinToken",
	"POST classes":                "CreateClass",
	"PUT classes/*/settings":      "ModifyClass",
	"POST classes/*/import":       "ImportRoster",
	"POST classes/*/links":        "CreateSignInLinks",
	"POST classes/*/stop":         "StopClass",
	"POST classes/*/delete":       "DeleteClass",
	"POST hosts/*/cordon":         "CordonHost",
	"POST hosts/*/uncordon":       "UncordonHost",
	"POST hosts/*/drain":          "DrainHost",
	"POST hosts/*/start-drained":  "StartDrainedInstances",
	"POST maintenance":            "MaintainHosts",
	"POST upgrade/job":            "UpgradeCluster",
	"POST jobs/*/cancel":          "CancelOperatorJob",
	"POST instances/*/migrate":    "MigrateInstance",
	"POST accounts/*/suspend":     "SuspendAccount",
	"POST accounts/*/resume":      "ResumeAccount",
	"POST accounts/*/stop":        "StopAccountInstances",
	"POST accounts/*/reset":       "ResetAccount",
	"POST accounts/*/delete":      "DeleteAccount",
	"POST lans":                   "CreateLAN",
	"POST lans/*/change":          "ModifyLAN",
	"POST lans/*/remove":          "DeleteLAN",
	"PUT prices":                  "SetPrices",
	"POST offerings":              "CreateOffering",
	"POST offerings/*/remove":     "DeleteOffering",
	"POST commitments/*/end":      "EndCommitment",
	"PUT cpu-models":              "SetCPUModel",
	"PUT encryption":              "SetTunnelEncryption",
	"PUT api-address":             "SetAPIAddress",
	"DELETE api-address":          "RemoveAPIAddress",
	"PUT rebalancing":             "SetRebalancing",
	"PUT accounts/*/run-limits":   "SetRunLimits",
	"POST quotas":                 "GrantQuota",
	"PUT accounts/*/budget":       "SetBudget",
	"DELETE accounts/*/budget":    "RemoveBudget",
	"PUT backups":                 "ScheduleBackups",
	"POST accounts":               "CreateAccount",
	"PUT accounts/*/quotas":       "SetQuotas",
	"PUT backups/schedule":        "ScheduleBackups",
	"DELETE backups":              "TurnOffBackups",
	"POST backups/now":            "CreateBackup",
	"POST backups/verify":         "VerifyBackup",
	"POST backups/restore":        "RestoreFromBackup",
	"GET backups/download":        "DownloadFromBackup",
	"POST hosts/*/add-device":     "AddDevice",
	"POST hosts/*/remove-device":  "RemoveDevice",
	"POST hosts/*/disable-device": "DisableDevice",
	"POST hosts/*/enable-device":  "EnableDevice",
}

// routeOf returns a request's method and path with "*" in place of the ID, and the ID.
func routeOf(method, path string) (route, id string) {
	parts := strings.Split(path, "/")
	if len(parts) == 3 {
		id, parts[1] = parts[1], "*"
	}
	return method + " " + strings.Join(parts, "/"), id
}

// maxOperatorBody is the operator API's limit for a request body.
const maxOperatorBody = 1 << 16

// forwardChange passes a change on to the operator's API, and records it with its outcome.
func (c *Console) forwardChange(w http.ResponseWriter, r *http.Request, path string) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, bodyLimit(r.Method, path)))
	if err != nil {
		http.Error(w, err.Error(), http.StatusRequestEntityTooLarge)
		return
	}
	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{}) // a backup or a restore can take hours
	out := &outcome{ResponseWriter: w}
	s := of(r)
	from, _, _ := net.SplitHostPort(r.RemoteAddr)
	who := action.Identity{Account: s.Account, User: s.User, AccessKey: s.AccessKey, From: from, Agent: strings.TrimSpace(useragent.Console + " " + r.UserAgent())}
	defer c.audit(who, r, path, body, out) // the proxy panics if the browser leaves during the response
	if body, err = restrictBackupRequest(path, body); err != nil {
		http.Error(out, err.Error(), http.StatusBadRequest)
		return
	}
	r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
	r.Header.Del("Connection") // the proxy removes the headers that it names
	r.Header.Set(audited, "1")
	c.operator.ServeHTTP(out, r)
}

// audited is the header of a request that the console records itself.
const audited = "X-Mica-Audited"

// AuditCommands wraps the handler of the operator's socket. It records the console's actions when a command such as
// `mica host drain` requests them.
func (c *Console) AuditCommands(socket http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path := strings.TrimPrefix(r.URL.Path, "/v1/")
		if route, _ := routeOf(r.Method, path); operatorActions[route] == "" || r.Header.Get(audited) != "" {
			socket.ServeHTTP(w, r)
			return
		}
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, bodyLimit(r.Method, path)))
		if err != nil {
			http.Error(w, err.Error(), http.StatusRequestEntityTooLarge)
			return
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		out := &outcome{ResponseWriter: w}
		if parametersOf(r, body)["dry_run"] != true {
			defer c.audit(action.Identity{Account: c.cfg.Account, User: "root", Agent: "mica"}, r, path, body, out)
		}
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
		return strings.EqualFold(name, "password") || strings.EqualFold(name, "secret_key")
	})
	return fields
}

func (c *Console) audit(who action.Identity, r *http.Request, path string, body []byte, out *outcome) {
	if c.cfg.Audit == nil {
		return
	}
	route, id := routeOf(r.Method, path)
	fields := parametersOf(r, body)
	if route == rosterRoute && !redactRoster(fields, out) {
		return
	}
	if id != "" {
		fields["id"] = id
	}
	who.Region = c.cfg.Regions[0]
	call := OperatorCall{Action: operatorActions[route], Who: who}
	if call.Action == "" {
		call.Action, fields["route"] = "OperatorRequest", route
	}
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
