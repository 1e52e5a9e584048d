package operator

import (
	"errors"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// CodeHeader has the code of an error response, whose body is plain text for people.
const CodeHeader = "X-Mica-Error-Code"

// The codes that only the operator's API has.
const (
	NotLeader    = "NotLeader"    // nothing was changed, and the next leader may accept the request
	NotInCluster = "NotInCluster" // the server has no cluster port
	NoSerialPort = "NoSerialPort" // the guest is not running, or was started without a serial port

	NoMachineAccess = "NoMachineAccess" // the browser session may not use the machines' packages, disks and files
)

// Error is a refusal. apierr.Is recognizes its code.
type Error struct {
	Code    string // empty from a server of an older release, and for an unknown route
	Status  int
	Message string // the whole text of the response
}

// Error implements error.
func (e *Error) Error() string { return e.Message }

// Unwrap returns the refusal as an *apierr.Error.
func (e *Error) Unwrap() error { return apierr.WithStatus(e.Status, e.Code, "%s", e.Message) }

// Refuse answers with an error's text and code. An error without a code gets its status's name, such as BadRequest.
func Refuse(w http.ResponseWriter, status int, err error) {
	code := strings.ReplaceAll(http.StatusText(status), " ", "")
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		code = e.Code
	} else if errors.Is(err, store.ErrNotLeader) {
		code = NotLeader
	}

	w.Header().Set(CodeHeader, code)
	http.Error(w, err.Error(), status)
}

// IsUnknownRoute reports whether the router refused a request, because the server is too old to have its route.
func IsUnknownRoute(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == "" && (e.Status == http.StatusNotFound || e.Status == http.StatusMethodNotAllowed)
}

// OlderServerSays reports whether a refusal has no code and contains a text. It is only the fallback for a server of an
// older release, which sends no codes.
func OlderServerSays(err error, text string) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == "" && strings.Contains(e.Message, text)
}
