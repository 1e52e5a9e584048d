// Package apierr has the errors that API clients may see. Each has EC2's code, and a message that says what failed,
// why, and what to do.
package apierr

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
)

// Error is an error response. Code is EC2's error code, and Status is the HTTP status that EC2 sends with it.
type Error struct {
	Code    string
	Message string
	Status  int
	// Cause has details for the operator's log that clients must not see, such as other accounts' resources. An error
	// with a Cause is logged.
	Cause string
	// Denied says that a permission was missing, where AWS reports that with the code of an invalid value.
	Denied bool `json:"-"`
}

// Error implements error. It is for logs: clients get Code and Message.
func (e *Error) Error() string {
	if e.Cause != "" {
		return e.Code + ": " + e.Message + " Cause: " + e.Cause
	}
	return e.Code + ": " + e.Message
}

// Because returns the error with a cause for the operator's log.
func (e *Error) Because(cause string) *Error {
	out := *e
	out.Cause = cause
	return &out
}

// New returns a client error (HTTP 400) with a formatted message.
func New(code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...), Status: http.StatusBadRequest}
}

// WithStatus returns a client error with another HTTP status.
func WithStatus(status int, code, format string, args ...any) *Error {
	e := New(code, format, args...)
	e.Status = status
	return e
}

// From returns the client error within err; any other error is the server's own
// fault (InternalError, 500) and its text is not for clients.
func From(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	return &Error{Code: "InternalError", Message: "An internal error has occurred. For details, search the server's log for this request ID.",
		Status: http.StatusInternalServerError}
}

// Is reports whether err carries code.
func Is(err error, code string) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == code
}

// maxEcho is how many characters of a client's input a message repeats. Most ARNs are shorter.
const maxEcho = 160

// Clip shortens a client's input for a message. The result is valid UTF-8.
func Clip(s string) string {
	n := 0
	for i := range s {
		n++
		if n > maxEcho {
			s = s[:i] + "..."
			break
		}
	}
	return strings.ToValidUTF8(s, "?")
}
