package snapshot

import (
	"context"
	"errors"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hold performs a HoldSnapshots command on a repository. The other host's repository may be nil.
func Hold(ctx context.Context, own, other *repository.Repository, in *agentpb.HoldSnapshots) (*agentpb.HeldSnapshots, error) {
	line, err := own.Lineage(in.Key)
	if err == nil && len(in.Copy) > 0 && other != nil {
		err = other.CopyMissing(ctx, own, in.Copy)
	}
	if err != nil {
		return nil, err
	}

	out := &agentpb.HeldSnapshots{Damage: map[string]string{}}
	for _, c := range in.Check {
		check := repository.CheckOptions{Snapshot: c.Folder, Spare: other}
		if out.Damage[c.Base] == "" {
			check.Base = c.Base
		}
		checked, err := line.Check(ctx, check)
		if checked.Repaired {
			out.Repaired = append(out.Repaired, c.Folder)
		}
		if damaged, ok := errors.AsType[*repository.DamagedError](err); ok {
			out.Damage[c.Folder] = damaged.Error()
		} else if err != nil {
			return nil, err
		}
	}

	for _, folder := range in.Deleted {
		gone, err := line.Collect(ctx, folder, in.Heirs)
		if err != nil {
			return nil, err
		}
		if gone {
			out.Gone = append(out.Gone, folder)
		}
	}
	return out, nil
}
