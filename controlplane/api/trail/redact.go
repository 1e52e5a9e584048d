package trail

import (
	"encoding/base64"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
)

// piece is the length from which a part of a message that also occurs in a sensitive value is removed.
const piece = 8

// Redact removes the pieces of a request's sensitive values from a message, for a log.
func Redact(message string, r *protocol.Request, sensitive []string) string {
	tree, err := r.Tree()
	if err != nil {
		return message
	}
	return redact(message, tree, sensitive)
}

// redact looks for pieces and not for whole values, because an error quotes the beginning of a value, or one of its lines.
func redact(message string, tree *query.Node, sensitive []string) string {
	if message == "" {
		return ""
	}
	var r *redaction
	var walk func(n *query.Node, secret bool)
	walk = func(n *query.Node, secret bool) {
		if secret = secret || protocol.IsSensitive(n.Name, sensitive); secret && n.Value != "" && n.Kind != query.Bool {
			if r == nil {
				r = newRedaction(message)
			}
			r.cover(n.Value)
			if plain, err := base64.StdEncoding.DecodeString(n.Value); err == nil {
				r.cover(string(plain))
			}
		}
		for _, k := range n.Kids() {
			walk(k, secret)
		}
	}
	walk(tree, false)
	if r == nil {
		return message
	}
	return r.String()
}

type redaction struct {
	message string
	places  map[string][]int // of each piece of the message
	covered []bool
}

func newRedaction(message string) *redaction {
	r := &redaction{message, map[string][]int{}, make([]bool, len(message))}
	for i := 0; i+piece <= len(message); i++ {
		r.places[message[i:i+piece]] = append(r.places[message[i:i+piece]], i)
	}
	return r
}

func (r *redaction) cover(value string) {
	if at := strings.Index(r.message, value); at >= 0 && len(value) >= piece/2 {
		r.mark(at, len(value))
	}
	for i := 0; i+piece <= len(value); i++ {
		for _, at := range r.places[value[i:i+piece]] {
			r.mark(at, piece)
		}
		delete(r.places, value[i:i+piece])
	}
}

func (r *redaction) mark(at, n int) {
	for i := range n {
		r.covered[at+i] = true
	}
}

// String returns the message with *** for each covered run.
func (r *redaction) String() string {
	var out strings.Builder
	for i, covered := range r.covered {
		if !covered {
			out.WriteByte(r.message[i])
		} else if i == 0 || !r.covered[i-1] {
			out.WriteString("***")
		}
	}
	return strings.ToValidUTF8(out.String(), "")
}
