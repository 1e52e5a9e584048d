package efs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Restore creates a file system from a snapshot within the caller's quotas, and returns its ID. The token may be empty.
func Restore(c *action.Call, quotas map[string]int, from *model.Snapshot, zone, token string, tags model.Tags) (string, error) {
	s := &service{cloud: ec2.Deps{Quotas: quotas}, limits: quota.Limits{Cloud: quotas}}
	others := slices.Collect(owned(c))
	_, err := s.checkTags(c, model.Tags{model.TagSize: fmt.Sprint(from.SizeGiB, "GiB")}, 0)
	if err = cmp.Or(err, s.within(c, quotaCount, len(others)+1)); err != nil {
		return "", err
	}
	if len(token) > 64 || slices.ContainsFunc(others, func(f *model.FileSystem) bool { return f.Token == token }) {
		return "", badRequest("The creation token must be new, and have at most 64 characters.")
	}

	id, err := lifecycle.RestoreFileSystem(c.Tx, from, zone, tags)
	if err != nil {
		return "", err
	}
	f := *store.FileSystems.Get(c, id)
	f.Token = cmp.Or(token, id)
	return id, store.FileSystems.Put(c.Tx, &f)
}
