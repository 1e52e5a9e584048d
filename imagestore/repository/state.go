package repository

import (
	"context"
	"slices"
	"strings"
)

// states is the folder of what is kept beside snapshots, such as the state of the servers that know their keys.
const states = "mica-state"

// PutState seals something, and keeps it beside the snapshots. Names that sort later are newer: of those before the last
// keep are deleted.
func (l *Line) PutState(ctx context.Context, name string, b []byte, keep int) error {
	if err := valid(name); err != nil {
		return err
	}
	if _, err := l.put(ctx, states+"/"+name, b); err != nil {
		return err
	}
	if err := l.blobs.Sync(ctx); err != nil {
		return err
	}
	all, err := l.States(ctx)
	if err != nil {
		return err
	}
	for _, old := range all[:max(0, len(all)-keep)] {
		if err := l.blobs.Delete(ctx, states+"/"+old); err != nil {
			return err
		}
	}
	return nil
}

// States returns the names of what PutState kept, the newest last.
func (r *Repository) States(ctx context.Context) (out []string, err error) {
	for name, err := range r.blobs.List(ctx, states) {
		if err != nil {
			return nil, err
		}
		if name = strings.TrimPrefix(name, states+"/"); !strings.HasPrefix(name, temporary) {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out, nil
}

// State returns what PutState kept under a name.
func (l *Line) State(ctx context.Context, name string) ([]byte, error) {
	return l.get(ctx, states+"/"+name)
}
