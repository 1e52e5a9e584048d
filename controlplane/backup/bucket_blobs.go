package backup

import (
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/proto/agentpb"
)

var errOldAgents = errors.New("the agents of all hosts that are up are too old for backups of buckets: upgrade an agent")

// isForBuckets reports whether an operation needs model.FeatureBucketBackups.
func isForBuckets(c *agentpb.RepositoryCall) bool {
	return c.GetPutBlob() != nil || c.GetGetBlob() != nil || c.GetListBlobs() != nil || c.GetDeleteBlobs() != nil
}

// bucketFolder implements archive.Blobs. Hosts see only sealed blobs.
type bucketFolder struct {
	repository
	key  backupkey.Key
	name string
	// discard deletes a damaged blob, so that it is copied again.
	discard bool
	stored  int64 // the bytes that Put has added
}

func (r repository) folder(key backupkey.Key, name string) *bucketFolder {
	return &bucketFolder{repository: r, key: key, name: name}
}

func (f *bucketFolder) Put(ctx context.Context, content []byte) (name string, err error) {
	name = strings.ToLower(rand.Text())
	return name, f.putAs(ctx, name, content)
}

// putAs stores a blob, and reads it back.
func (f *bucketFolder) putAs(ctx context.Context, name string, content []byte) (err error) {
	blob := &agentpb.RepositoryCall_Blob{Folder: f.name, Name: name}
	if blob.Sealed, err = f.key.Seal(f.name+"/"+blob.Name, content); err != nil {
		return err
	}
	if _, err := f.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_PutBlob{PutBlob: blob}}); err != nil {
		return err
	}
	f.stored += int64(len(blob.Sealed))
	_, err = f.Get(ctx, blob.Name)
	return err
}

func (f *bucketFolder) Get(ctx context.Context, name string) ([]byte, error) {
	blob := &agentpb.RepositoryCall_Blob{Folder: f.name, Name: name}
	out, err := f.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_GetBlob{GetBlob: blob}})
	if err != nil {
		return nil, err
	}
	if out.Damage == "" {
		content, err := f.key.Open(f.name+"/"+name, out.Sealed)
		if err == nil {
			return content, nil
		}
		out.Damage = f.name + "/" + name + ": " + err.Error()
	}
	if f.discard {
		err = f.deleteBlobs(ctx, map[string]bool{name: true})
	}
	return nil, errors.Join(archive.Damage(out.Damage), err)
}

// List returns the folder's blobs. The folder "" lists the folders of all buckets.
func (f *bucketFolder) List(ctx context.Context) (map[string]bool, error) {
	in := &agentpb.RepositoryCall_Blobs{Folder: f.name}
	out, err := f.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_ListBlobs{ListBlobs: in}})
	names := map[string]bool{}
	for _, name := range out.GetNames() {
		names[name] = true
	}
	return names, err
}

func (f *bucketFolder) deleteBlobs(ctx context.Context, names map[string]bool) error {
	if len(names) == 0 {
		return nil
	}
	in := &agentpb.RepositoryCall_Blobs{Folder: f.name, Names: slices.Collect(maps.Keys(names))}
	_, err := f.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_DeleteBlobs{DeleteBlobs: in}})
	return err
}
