package sitecopy

import "errors"

// The errors that keep their meaning on the way between hosts, servers and sites.
var (
	// ErrInvalid says that a copy breaks the format.
	ErrInvalid = errors.New("the copy cannot be read")
	// ErrNotFound says that a blob or a copy does not exist.
	ErrNotFound = errors.New("not found")
	// ErrFull says that a store has reached its quota, or that its disk is full.
	ErrFull = errors.New("no room for the copy")
	// ErrIncomplete says that a store lacks a blob of a copy.
	ErrIncomplete = errors.New("the copy is incomplete")
	// ErrChanged says that the sender's files have changed since they were listed. A new list is needed.
	ErrChanged = errors.New("the data has changed since it was listed")
)

var codes = map[string]error{
	"invalid": ErrInvalid, "not-found": ErrNotFound, "full": ErrFull, "incomplete": ErrIncomplete, "changed": ErrChanged,
}

// Failure is an error in a form that can be sent.
type Failure struct {
	Code    string `json:"code,omitempty"`
	Message string `json:"message"`
}

// FailureOf converts an error. It returns nil for nil.
func FailureOf(err error) *Failure {
	if err == nil {
		return nil
	}
	f := &Failure{Message: err.Error()}
	for code, known := range codes {
		if errors.Is(err, known) {
			f.Code = code
		}
	}
	return f
}

// Error implements error.
func (f *Failure) Error() string { return f.Message }

// Unwrap returns the error of this package that the code stands for, or nil.
func (f *Failure) Unwrap() error { return codes[f.Code] }
