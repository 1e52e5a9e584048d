package resource

import (
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// The resource types of traffic mirroring.
var (
	MirrorTargets  = NewType("traffic-mirror-target", mirrorKind(ids.MirrorTarget, "Target", "target"), store.MirrorTargets)
	MirrorFilters  = NewType("traffic-mirror-filter", mirrorKind(ids.MirrorFilter, "Filter", "filter"), store.MirrorFilters)
	MirrorRules    = NewType("traffic-mirror-filter-rule", mirrorKind(ids.MirrorRule, "FilterRule", "filter rule"), store.MirrorRules)
	MirrorSessions = NewType("traffic-mirror-session", mirrorKind(ids.MirrorSession, "Session", "session"), store.MirrorSessions)
)

func mirrorKind(prefix, inCode, noun string) IDKind {
	code := "InvalidTrafficMirror" + inCode + "Id"
	return IDKind{prefix, code + ".Malformed", code + ".NotFound", "traffic mirror " + noun, false}
}
