// Package rows compares rows by address in four ways.
package rows

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

func same(a, b *model.Host, list []*model.Host, set map[*model.Host]bool) bool {
	switch a {
	case b:
		return true
	}
	return a == nil || a == b || slices.Contains(list, a) || set[a]
}
