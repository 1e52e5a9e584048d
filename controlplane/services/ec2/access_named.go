package ec2

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/internal/ids"
)

// ResourceNamed returns something of the caller's account as policies see it, by its id or ARN. It is false for
// what is not there.
func ResourceNamed(c *action.Call, name string) (wire.Resource, bool) {
	id := name[strings.LastIndexByte(name, '/')+1:]
	for _, t := range taggables {
		if !ids.Valid(t.Kind.Prefix, id) {
			continue
		}
		if _, ok := t.Get(c, id); ok {
			r := &accessOf{Call: c}
			r.existing(t, id)
			return r.out[0], true
		}
	}
	return wire.Resource{}, false
}
