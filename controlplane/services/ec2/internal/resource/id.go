package resource

import (
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// IDKind describes the ids of one resource type, and EC2's errors for wrong ids. The codes are listed in the EC2 API
// reference, "Error codes for the Amazon EC2 API". Their spelling follows no rule.
type IDKind struct {
	Prefix        string
	MalformedCode string // equal to NotFoundCode if EC2 has only one code
	NotFoundCode  string
	noun          string // of the message: "vpc ID"
	ByPrefix      bool   // an id with the prefix is never reported as malformed
}

// IDs returns the kind of IDs whose error codes are stem.Malformed and stem.NotFound.
func IDs(prefix, noun, stem string) IDKind {
	return IDsWithCodes(prefix, noun, stem+".Malformed", stem+".NotFound")
}

// IDsWithCodes returns the kind of IDs whose error codes follow no rule.
func IDsWithCodes(prefix, noun, malformed, notFound string) IDKind {
	return IDKind{Prefix: prefix, MalformedCode: malformed, NotFoundCode: notFound, noun: noun}
}

func (k IDKind) neverMalformed() IDKind {
	k.ByPrefix = true
	return k
}

var uuid = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// Valid reports whether an id is well formed.
func (k IDKind) Valid(id string) bool {
	if k.Prefix == "" {
		return uuid.MatchString(id)
	}
	return ids.Valid(k.Prefix, id)
}

// Check returns an error for the first id that is malformed.
func (k IDKind) Check(wanted ...string) error {
	for _, id := range wanted {
		switch {
		case k.Valid(id):
		case k.MalformedCode == k.NotFoundCode, k.ByPrefix && strings.HasPrefix(id, k.Prefix+"-"):
			return k.NotFound(id)
		default:
			return apierr.New(k.MalformedCode, "Invalid id: \"%s\" (expecting \"%s-...\")", apierr.Clip(id), k.Prefix)
		}
	}
	return nil
}

// NotFound returns the error for ids that do not exist. Ids of other accounts get the same error.
func (k IDKind) NotFound(wanted ...string) error {
	if len(wanted) == 1 {
		return apierr.New(k.NotFoundCode, "The %s '%s' does not exist", k.noun, apierr.Clip(wanted[0]))
	}
	return apierr.New(k.NotFoundCode, "The %ss '%s' do not exist", k.noun, strings.Join(wanted, ", "))
}

// Require returns the caller's row with the given id, or EC2's error.
func Require[P OwnedRow](c *action.Call, k IDKind, t *store.Table[P], id string) (none P, _ error) {
	if err := k.Check(id); err != nil {
		return none, err
	}
	p, ok := OwnedByID(t)(c, id)
	if !ok {
		return none, k.NotFound(id)
	}
	return p, nil
}
