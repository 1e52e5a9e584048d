package wire

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// What a service is and how it speaks is package protocol's; these are its words for those
// who register and call actions.
type (
	// Service describes an AWS service.
	Service = protocol.Service
	// Request is a call before its action's type has read it.
	Request = protocol.Request
	// Output is what a handler answers.
	Output = protocol.Output
)

// EC2 and STS are what most programs and tests need by name. The others are known by their
// generated packages alone.
var (
	EC2 = gen.Service
	STS = sts.Service
)

// validToken reports whether a client token is one that EC2 takes: up to 64
// printable ASCII characters.
func validToken(s string) bool {
	return len(s) <= 64 && !strings.ContainsFunc(s, func(r rune) bool { return r < ' ' || r > '~' })
}
