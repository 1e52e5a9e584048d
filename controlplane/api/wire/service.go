package wire

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// Package protocol defines services and their protocols. These aliases are for code that registers and calls actions.
type (
	// Service describes an AWS service.
	Service = protocol.Service
	// Request is a call that has not yet been decoded into its action's type.
	Request = protocol.Request
	// Output is a handler's response.
	Output = protocol.Output
)

// Most programs and tests need EC2 and STS by name. The other services are available only from their generated
// packages.
var (
	EC2 = gen.Service
	STS = sts.Service
)

// validToken reports whether a client token is one that EC2 takes: up to 64
// printable ASCII characters.
func validToken(s string) bool {
	return len(s) <= 64 && !strings.ContainsFunc(s, func(r rune) bool { return r < ' ' || r > '~' })
}
