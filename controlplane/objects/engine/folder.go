package engine

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/versity/versitygw/backend/posix"
	"github.com/versity/versitygw/s3err"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/objects"
)

// All paths are relative to currentDir, which versitygw makes the working directory.
const (
	currentDir    = "current"
	versionsDir   = "../versions"
	locksDir      = "../locks"
	stagingPrefix = "staging-"
	stagingLock   = "in-use"

	maxCopy = 5 << 30 // S3's limit
)

// folder is versitygw's posix back end with atomic and durable writes. versitygw writes each new version into a staging
// bucket, and publish moves it to its key.
type folder struct {
	*posix.Posix
	staging string
	inUse   *os.File // keeps the lock on staging

	keys keyLocks
	// uploads makes the completion and the abortion of an upload wait for each other.
	uploads nameLocks
	// dirs is held for writing to remove a directory, and for reading from the creation of a directory until it has an entry.
	dirs sync.RWMutex
}

func openFolder(at objects.Location) (store, error) {
	current := filepath.Join(at.Dir, currentDir)
	for _, dir := range []string{".", versionsDir, locksDir} {
		if err := os.MkdirAll(filepath.Join(current, dir), 0o700); err != nil {
			return nil, err
		}
	}
	if err := errors.Join(syncPath(at.Dir), syncPath(filepath.Dir(at.Dir))); err != nil {
		return nil, err
	}
	opts := posix.PosixOpts{
		VersioningDir: filepath.Join(current, versionsDir), ForceNoObjLockFile: true, CopyObjectThreshold: maxCopy, IOBufferSize: 256 << 10,
	}
	opts.SetNewDirPerm(0o700)
	opts.SetNewFilePerm(0o600)
	p, err := posix.New(current, attributes{}, opts)
	if err != nil {
		return nil, err
	}
	f := &folder{Posix: p, staging: stagingPrefix + strings.ToLower(rand.Text())}
	removeAbandonedStaging()
	if err := os.MkdirAll(filepath.Join(f.staging, posix.MetaTmpMultipartDir), 0o700); err != nil {
		return nil, err
	}
	if f.inUse, err = lockFile(filepath.Join(f.staging, stagingLock), unix.LOCK_EX); err != nil {
		return nil, err
	}
	if err := setAttribute(f.inUse.Name(), attrETag, "test"); err != nil {
		return nil, fmt.Errorf("the file system of %s must support extended attributes: %w", at.Dir, err)
	}
	return f, nil
}

// removeAbandonedStaging deletes what killed engines left. Other servers' engines may share the directory.
func removeAbandonedStaging() {
	all, _ := filepath.Glob(stagingPrefix + "*") // the pattern is valid
	for _, dir := range all {
		name := filepath.Join(dir, stagingLock)
		if info, err := os.Stat(dir); err != nil || attribute(name, attrETag) == "" && time.Since(info.ModTime()) < time.Minute {
			continue // its engine may be starting
		}
		if lock, err := lockFile(name, unix.LOCK_EX|unix.LOCK_NB); err == nil {
			lock.Close()
			_ = os.RemoveAll(dir) // the next engine tries again
		}
	}
}

// stage returns an unused key of the staging bucket, and its path.
func (f *folder) stage() (key, path string) {
	key = rand.Text()
	return key, filepath.Join(f.staging, key)
}

func (f *folder) CreateBucket(_ context.Context, in *s3.CreateBucketInput, _ []byte) error {
	for _, dir := range []string{filepath.Join(versionsDir, *in.Bucket), *in.Bucket} {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return err
		}
	}
	// versitygw lists this owner with each object.
	parts := strings.Split(*in.Bucket, "-")
	if err := setAttribute(*in.Bucket, "acl", `{"Owner":"`+parts[max(len(parts)-2, 0)]+`"}`); err != nil {
		return err
	}
	return errors.Join(syncPath(versionsDir), syncPath(*in.Bucket), syncPath("."))
}

func (f *folder) DeleteBucket(ctx context.Context, bucket string) error {
	if err := checkEmpty(ctx, bucket); err != nil { // first without the lock, because a full directory is slow to read
		return err
	}
	_, trash := f.stage()
	f.dirs.Lock()
	err := checkEmpty(ctx, bucket)
	if err == nil {
		err = os.Rename(bucket, trash)
	}
	f.dirs.Unlock()
	if err != nil {
		return err
	}
	return errors.Join(os.RemoveAll(trash), os.RemoveAll(filepath.Join(versionsDir, bucket)), syncPath("."))
}

func checkEmpty(ctx context.Context, bucket string) error {
	keys, err := walkKeys(ctx, bucket, "", "", "", 1)
	if err == nil && len(keys.Objects) > 0 {
		if ticketOf(ctx).Versioning != "" {
			return s3err.GetBucketErr(s3err.ErrVersionedBucketNotEmpty, bucket)
		}
		return s3err.GetBucketErr(s3err.ErrBucketNotEmpty, bucket)
	}
	return err
}

func checkBucket(bucket string) error {
	_, err := os.Stat(bucket)
	if isAbsent(err) {
		return s3err.GetBucketErr(s3err.ErrNoSuchBucket, bucket)
	}
	return err
}

// PutBucketVersioning stores nothing, because each ticket has the state.
func (f *folder) PutBucketVersioning(_ context.Context, bucket string, _ types.BucketVersioningStatus) error {
	return checkBucket(bucket)
}

func (f *folder) usage(_ context.Context, prefix string) (total int64, err error) {
	current, _ := filepath.Glob(prefix + "*") // an ID has no special characters
	older, _ := filepath.Glob(filepath.Join(versionsDir, prefix+"*"))
	for _, dir := range append(current, older...) {
		err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
			var info fs.FileInfo
			if err == nil {
				info, err = d.Info()
			}
			switch {
			case isAbsent(err):
				return nil
			case err != nil:
				return err
			case !d.IsDir():
				total += charge(info.Size())
			case path != dir && !strings.HasPrefix(dir, versionsDir):
				total += minCharge
			}
			return nil
		})
		if err != nil {
			return 0, err
		}
	}
	return total, nil
}

// checkSpace keeps 5% of the disk free, and at most 2 GiB, because the Raft log and volumes may be on the same disk.
func checkSpace(size int64) error {
	var s unix.Statfs_t
	if err := unix.Statfs(".", &s); err != nil {
		return err
	}
	if s.Blocks > 0 && int64(s.Bavail)*s.Bsize-size < min(int64(s.Blocks)*s.Bsize/20, 2<<30) {
		return errDiskFull
	}
	return nil
}
