package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"time"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/net/download"
	"github.com/micacloud/mica/proto/agentpb"
)

// checksumListTimeout is how long a web site may take to send its list of checksums.
const checksumListTimeout = time.Minute

// simulateImport performs an import on a simulated host, which keeps no disk. It reads the file only if it was uploaded
// or has a checksum to verify, so that scripts with invented URLs still work in a simulated cloud.
func (t *transfers) simulateImport(ctx context.Context, from *agentpb.Import, status *agentpb.SnapshotStatus) error {
	status.SizeGib, status.Iso = 1, from.Format == string(imagestore.FormatISO)
	if t.a.cfg.Scratch == nil || cmp.Or(from.Checksum, from.ChecksumList, from.Upload) == "" {
		return nil
	}
	disk, err := t.examineDisk(ctx, t.a.cfg.Scratch, from, status)
	if err != nil {
		return err
	}
	disk.Close()
	status.SizeGib = (disk.VirtualSize + 1<<30 - 1) >> 30
	return nil
}

// fetchAndValidate downloads an import's file into an image store, and validates it. The caller must close the disk.
func (t *transfers) fetchAndValidate(ctx context.Context, images *imagestore.Store, from *agentpb.Import, status *agentpb.SnapshotStatus) (*imagestore.Disk, error) {
	t.reportProgress(status, "pending", 0)
	digest, err := t.checksum(ctx, from)
	if err != nil {
		return nil, err
	}

	file, length, err := t.openSource(ctx, status.Id, from, digest != "")
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()

	status.Bytes = max(length, 0)
	read := &progressReader{ctx: ctx, r: file, onProgress: func(n int64) {
		if length > 0 {
			t.reportProgress(status, "downloading", int(n*49/length))
		}
	}}
	if digest != "" {
		read.r = digest.Verify(file)
	}

	disk, err := images.PrepareDisk(ctx, read, imagestore.Options{
		Format: imagestore.Format(from.Format), Size: max(length, 0), Bootable: from.Bootable, AllDisks: from.AllDisks || from.Disk > 0,
	})
	switch {
	case errors.Is(read.err, download.ErrDigest):
		return nil, read.err
	case read.err != nil:
		return nil, fmt.Errorf("%w: %w", errSource, read.err)
	case err != nil:
		return nil, err
	}

	status.Bytes, status.BootMode, status.Checksum, status.Iso = read.n, disk.BootMode, string(digest), disk.ISO
	return disk, nil
}

// checksum returns the digest that an import's file must have, or "" if the file is not verified.
func (t *transfers) checksum(ctx context.Context, from *agentpb.Import) (download.Digest, error) {
	if from.Checksum != "" || from.ChecksumList == "" {
		return download.Digest(from.Checksum), nil
	}

	getter, err := t.downloader(from)
	if err != nil {
		return "", err
	}
	list, err := getter.Small(ctx, from.ChecksumList, checksumListTimeout)
	if err != nil {
		return "", fmt.Errorf("%w: downloading its checksums failed: %w", errSource, err)
	}

	digest, err := catalog.Source{URL: from.Url, Checksums: from.ChecksumList}.Digest(list)
	if err != nil {
		return "", fmt.Errorf("%w: %w", errSource, err)
	}
	return digest, nil
}

// openSource opens the file that is to be imported as the snapshot id, and returns its length, or -1 if that is
// unknown. verified means that the caller compares the file with a checksum, so the file may safely come from a mirror
// without TLS.
func (t *transfers) openSource(ctx context.Context, id string, from *agentpb.Import, verified bool) (file io.ReadCloser, length int64, err error) {
	switch {
	case from.Upload != "" && t.a.cfg.OpenUpload == nil:
		return nil, 0, errors.New("this host cannot read uploaded files")
	case from.Upload != "":
		if file, err = t.a.cfg.OpenUpload(ctx, from.Upload); err != nil {
			t.a.cfg.Log.Warn("cannot read an uploaded file", "err", err)
			return nil, 0, fmt.Errorf("%w: no server that is up has the uploaded file; upload it again", errSource)
		}
		return file, -1, nil
	case from.FromServer:
		return t.readFromServer(ctx, id)
	case from.Url == "":
		return openBucketObject(ctx, from)
	}

	getter, err := t.downloader(from)
	if err != nil {
		return nil, 0, err
	}
	if verified {
		getter = getter.AllowHTTPMirrors()
	}
	f, err := getter.Open(ctx, from.Url)
	if err != nil {
		return nil, 0, fmt.Errorf("%w: %w", errSource, err)
	}
	return f, f.Size, nil
}

// openBucketObject opens a disk's file in a bucket.
func openBucketObject(ctx context.Context, from *agentpb.Import) (file io.ReadCloser, length int64, err error) {
	at, err := repository.ObjectsAt(from.Place)
	if err != nil {
		return nil, 0, err
	}
	file, length, err = at.OpenObject(ctx, from.Object)
	if errors.Is(err, repository.ErrNotFound) {
		err = fmt.Errorf("%w: %s does not exist in the bucket", errSource, from.Object)
	}
	return file, length, err
}

// downloader returns an HTTP client that can reach only the internet and the private networks that the operator allows
// for imports.
func (t *transfers) downloader(from *agentpb.Import) (*download.Getter, error) {
	var reach []netip.Prefix
	for _, s := range from.Reach {
		p, err := netip.ParsePrefix(s)
		if err != nil {
			return nil, err
		}
		reach = append(reach, p)
	}
	return download.Public(reach, func(s string) { t.a.cfg.Log.Info("downloading a disk for import", "event", s) }), nil
}
