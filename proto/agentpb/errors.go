package agentpb

import (
	"errors"
	"slices"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// The codes of the errors that the other side of the protocol must recognize.
const (
	CodeRepositoryFull    = "RepositoryFull"
	CodeRepositoryForeign = "RepositoryForeign" // another cloud owns the repository
	CodeHostRemoved       = "HostRemoved"
	CodeNoSerialPort      = "NoSerialPort" // no guest is connected to the console
)

// CodeHostOutOfMemory is the reason code of a boot whose guest the kernel has killed for lack of memory.
const CodeHostOutOfMemory = "Server.HostOutOfMemory"

// formerTexts recognize those errors where no code comes with them: from a release that sends none, and in the stored
// message of a failed snapshot.
var formerTexts = map[string]string{
	CodeRepositoryFull:    "the repository is full",
	CodeRepositoryForeign: "another cloud owns the repository",
	CodeHostRemoved:       "removed from the cluster",
	CodeNoSerialPort:      "because the guest is not running",
}

// Error is an error of the other side. Its Code may be empty.
type Error struct{ Code, Message string }

// Error implements error.
func (e *Error) Error() string { return e.Message }

// Denial returns the error as the refusal of a call, with its code as a detail.
func (e *Error) Denial() error {
	s, _ := status.New(codes.PermissionDenied, e.Message).WithDetails(&Reply{Code: e.Code}) // a Reply always marshals
	return s.Err()
}

// HasCode reports whether an error, or a Denial that was received, has one of the codes.
func HasCode(err error, wanted ...string) bool {
	if err == nil {
		return false
	}
	if e, ok := errors.AsType[*Error](err); ok && e.Code != "" {
		return slices.Contains(wanted, e.Code)
	}
	for _, detail := range status.Convert(err).Details() {
		if r, ok := detail.(*Reply); ok {
			return slices.Contains(wanted, r.Code)
		}
	}
	return slices.ContainsFunc(wanted, func(code string) bool { return strings.Contains(err.Error(), formerTexts[code]) })
}
