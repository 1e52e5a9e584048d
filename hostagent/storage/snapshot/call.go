package snapshot

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Caller performs the operations that backups and restores need on a repository. Agents run it for the servers, and
// `mica backup restore` runs it directly.
type Caller struct {
	// ImageFile returns the path of an imported image's file. Only StoreImage needs it.
	ImageFile func(ctx context.Context, digest string) (string, error)
}

// Call performs one operation.
func (c Caller) Call(ctx context.Context, call *agentpb.RepositoryCall) (*agentpb.RepositoryResult, error) {
	brief := repository.WithShortRetries(ctx) // the caller reports an unavailable repository, and retries
	r, err := openAt(brief, call.Place, call.Login, call.Id, call.GetInspect().GetCreate())
	if err != nil {
		return nil, err
	}
	out := &agentpb.RepositoryResult{Id: r.ID}
	switch op := call.Operation.(type) {
	case *agentpb.RepositoryCall_Inspect_:
		err = inspect(brief, r, op.Inspect, out)
	case *agentpb.RepositoryCall_Claim_:
		err = r.SetOwner(ctx, call.Owner, op.Claim.Previous)
	case *agentpb.RepositoryCall_GetState:
		if out.Sealed, err = r.SealedState(ctx, op.GetState); errors.Is(err, repository.ErrNotFound) {
			out.Damage, err = "its file is missing", r.Reach(ctx)
		}
	case *agentpb.RepositoryCall_GetBlob:
		out.Sealed, err = r.ArchiveBlob(ctx, op.GetBlob.Folder, op.GetBlob.Name)
		if damaged, ok := errors.AsType[*repository.DamagedError](err); ok {
			out.Damage, err = damaged.Error(), nil
		}
	case *agentpb.RepositoryCall_ListBlobs:
		if op.ListBlobs.Folder == "" {
			out.Names, err = r.ArchiveFolders(ctx)
		} else {
			out.Names, err = r.ArchiveBlobs(ctx, op.ListBlobs.Folder)
		}
	case *agentpb.RepositoryCall_Check_:
		err = check(ctx, r, call.Owner, op.Check, out)
	case *agentpb.RepositoryCall_Mirror_:
		err = mirror(ctx, r, call.Owner, op.Mirror)
	default:
		if err = r.CheckOwner(ctx, call.Owner); err == nil {
			err = c.change(ctx, r, call, out)
		}
	}
	return out, err
}

// change performs the operations that only the repository's owner may ask for.
func (c Caller) change(ctx context.Context, r *repository.Repository, call *agentpb.RepositoryCall, out *agentpb.RepositoryResult) error {
	switch op := call.Operation.(type) {
	case *agentpb.RepositoryCall_PutState_:
		return r.PutSealedState(ctx, op.PutState.Name, op.PutState.Sealed)
	case *agentpb.RepositoryCall_PutBlob:
		return r.PutArchiveBlob(ctx, op.PutBlob.Folder, op.PutBlob.Name, op.PutBlob.Sealed)
	case *agentpb.RepositoryCall_DeleteBlobs:
		return r.DeleteArchiveBlobs(ctx, op.DeleteBlobs.Folder, op.DeleteBlobs.Names)
	case *agentpb.RepositoryCall_StoreImage_:
		return c.storeImage(ctx, r, op.StoreImage, out)
	case *agentpb.RepositoryCall_Delete_:
		var errs []error
		for _, name := range op.Delete.States {
			errs = append(errs, r.DeleteState(ctx, name))
		}
		for _, name := range op.Delete.Folders {
			errs = append(errs, r.Remove(ctx, name))
		}
		return errors.Join(errs...)
	}
	return errors.New("unknown operation: this agent is older than the server")
}

// stores has the Blobs of each place and login, so that the calls of a backup share the connections to a bucket.
var stores sync.Map

// openAt opens a repository, which also checks that it still exists.
func openAt(ctx context.Context, place string, login []byte, id string, create bool) (_ *repository.Repository, err error) {
	blobs, err := repository.AtWith(place, login)
	if err != nil {
		return nil, err
	}
	key := [2]string{place, string(login)}
	shared, _ := stores.LoadOrStore(key, blobs)
	blobs = shared.(repository.Blobs)
	defer func() {
		if err != nil { // the next call reads the credentials again
			stores.Delete(key)
		}
	}()
	if id != "" || create {
		return repository.Open(ctx, blobs, id)
	}
	r, err := repository.OpenExisting(ctx, blobs)
	if _, damaged := errors.AsType[*repository.DamagedError](err); !damaged && !errors.Is(err, repository.ErrNotFound) {
		return r, err
	}
	for _, err := range blobs.List(ctx, "mica-state") {
		if err == nil { // a restore accepts any id
			return nil, fmt.Errorf(`%s has backups, but its file mica-repository.json is missing or damaged; write {"format": 1, "id": "repo-repaired"} into that file`, place)
		}
	}
	return nil, fmt.Errorf("%s has no backups; is the disk mounted?", place)
}

func inspect(ctx context.Context, r *repository.Repository, in *agentpb.RepositoryCall_Inspect, out *agentpb.RepositoryResult) (err error) {
	if out.Owner, err = r.Owner(ctx); err != nil {
		return err
	}
	if out.States, err = r.States(ctx); err == nil && in.Snapshots {
		out.HasSnapshots, err = r.HasSnapshots(ctx)
	}
	return err
}

func check(ctx context.Context, r *repository.Repository, owner string, in *agentpb.RepositoryCall_Check, out *agentpb.RepositoryResult) error {
	key := in.Key
	if len(key) == 0 {
		key = make([]byte, 32)
	}
	line, err := r.Lineage(key)
	if err != nil {
		return err
	}
	checked, err := line.Check(ctx, repository.CheckOptions{Snapshot: in.Folder, Base: in.Base, Quick: in.Quick})
	out.Read, out.Skipped = checked.Read, checked.Skipped > 0
	damaged, ok := errors.AsType[*repository.DamagedError](err)
	switch {
	case !ok:
		return err
	case len(in.Key) == 0 && !errors.Is(err, repository.ErrNotFound): // the manifest exists, and cannot be opened
		out.Skipped = true
		return nil
	}
	out.Damage = damaged.Error()
	if in.Discard && r.CheckOwner(ctx, owner) == nil {
		return r.Discard(ctx, damaged)
	}
	return nil
}

func mirror(ctx context.Context, from *repository.Repository, owner string, in *agentpb.RepositoryCall_Mirror) error {
	to, err := openAt(ctx, in.Place, in.Login, in.Id, false)
	if err == nil {
		err = to.CheckOwner(ctx, owner)
	}
	if err != nil {
		return err
	}
	return from.MirrorTo(ctx, to, in.Folders, in.Keep)
}

// storeImage stores an image's file byte for byte, as if it were a disk, so that it comes back with the same digest.
func (c Caller) storeImage(ctx context.Context, r *repository.Repository, in *agentpb.RepositoryCall_StoreImage, out *agentpb.RepositoryResult) error {
	line, err := r.Lineage(in.Key)
	if err != nil {
		return err
	}
	if in.Reuse {
		_, err := line.Check(ctx, repository.CheckOptions{Snapshot: in.Folder, Quick: true})
		if _, damaged := errors.AsType[*repository.DamagedError](err); !damaged {
			out.Skipped = true
			return err
		}
	}
	path, err := c.ImageFile(ctx, in.Digest)
	if err != nil {
		return err
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	stat, err := f.Stat()
	if err == nil {
		err = r.Remove(ctx, in.Folder)
	}
	if err == nil {
		_, err = line.Write(ctx, repository.WriteOptions{Snapshot: in.Folder, Size: stat.Size()}, wholeFile{f})
	}
	if err == nil {
		err = hasDigest(ctx, line, in.Folder, in.Digest)
	}
	if err != nil {
		return errors.Join(err, r.Remove(ctx, in.Folder))
	}
	return nil
}

// hasDigest reads a stored image back. It also catches a file that had rotted on the host.
func hasDigest(ctx context.Context, line *repository.Lineage, folder, digest string) error {
	stored, err := readImage(ctx, line, folder)
	if err != nil {
		return err
	}
	sum := sha256.New()
	if _, err := io.Copy(sum, stored); err != nil {
		return err
	}
	if got := hex.EncodeToString(sum.Sum(nil)); got != digest {
		return fmt.Errorf("the image file has digest %s, expected %s: import the image again", got, digest)
	}
	return nil
}

// OpenImage returns the file of an image that StoreImage stored.
func OpenImage(ctx context.Context, place string, login []byte, id, folder string, key []byte) (io.Reader, error) {
	r, err := openAt(ctx, place, login, id, false)
	if err != nil {
		return nil, err
	}
	line, err := r.Lineage(key)
	if err != nil {
		return nil, err
	}
	return readImage(ctx, line, folder)
}

func readImage(ctx context.Context, line *repository.Lineage, folder string) (io.Reader, error) {
	disk, err := line.Disk(ctx, folder, repository.NewCache(copyCache))
	if err != nil {
		return nil, err
	}
	return io.NewSectionReader(disk, 0, disk.Size()), nil
}

// wholeFile presents a file as a disk in which every block has changed.
type wholeFile struct{ io.ReaderAt }

func (wholeFile) Changes(_ context.Context, off, length int64) ([]repository.Extent, error) {
	return []repository.Extent{{Off: off, Len: length}}, nil
}
