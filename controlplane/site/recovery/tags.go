package recovery

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// carried are the tags of Mica that describe a guest. All others ask something of the cloud, such as a device, a pool or a
// replica, and the sender must not decide that for the receiver.
var carried = []string{
	model.TagHardware, model.TagUUID, model.TagEC2Identity, model.TagWatchdog, model.TagStartOrder, model.TagLoginUser,
	model.TagRequirements,
}

// carriedTags returns the tags that come along. Both the sender and the receiver apply it.
func carriedTags(tags model.Tags) model.Tags {
	out := model.Tags{}
	for key, value := range tags {
		lower := strings.ToLower(key)
		reserved := strings.HasPrefix(lower, "aws:") || strings.HasPrefix(lower, "mica:")
		if !reserved || slices.Contains(carried, key) {
			out[key] = value
		}
	}
	return out
}

// isRunLimit reports whether a tag stops or terminates its instance. Such a tag could end a recovered instance at once.
func isRunLimit(key string) bool {
	return slices.Contains([]string{model.TagExpiresAt, model.TagMaxRunTime, model.TagExpiryAction, model.TagIdleStop}, key)
}
