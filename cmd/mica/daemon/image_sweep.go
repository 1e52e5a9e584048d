package daemon

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/imagestore"
)

const (
	sweepEvery = time.Hour
	// sweepAfter is the minimum age of a file that is deleted, because an import stores its file before it registers
	// the image.
	sweepAfter = time.Hour
)

// neededFiles returns the digests of the images that can be launched or restored from the recycle bin, and of the
// images that back volumes.
func neededFiles(r store.Reader) map[string]bool {
	needed := map[string]bool{}
	for i := range store.Images.List(r) {
		if i.State != "deregistered" || i.Bin.Holds() {
			needed[i.Digest] = true
		}
	}
	for h := range store.Hosts.List(r) {
		for s := range store.SnapshotsByBusy.All(r, h.ID) { // such as the other disks of an OVA
			needed[s.Import.Digest] = true
		}
	}
	for v := range store.Volumes.List(r) {
		needed[v.ImageDigest] = true
	}
	return needed
}

// sweepFiles deletes the files of images that nothing needs any more, and returns their digests.
func sweepFiles(images *imagestore.Store, r store.Reader, now time.Time) (gone []string, err error) {
	needed := neededFiles(r)
	return sweep(images, func(digest string, age time.Duration) bool { return needed[digest] || age < sweepAfter }, now)
}

// sweep deletes the images for which keep returns false. An image that backs a local volume always stays, even if the
// state does not know the volume.
func sweep(images *imagestore.Store, keep func(digest string, age time.Duration) bool, now time.Time) (gone []string, err error) {
	all, err := images.List()
	if err != nil {
		return nil, err
	}
	for _, i := range all {
		stat, err := os.Stat(i.Path)
		if err != nil || keep(i.Digest, now.Sub(stat.ModTime())) {
			continue
		}
		switch err := images.Delete(i.Digest); {
		case err == nil:
			gone = append(gone, i.Digest)
		case !errors.Is(err, imagestore.ErrInUse):
			return gone, err
		}
	}
	return gone, nil
}

// sweepImages periodically deletes the files of deregistered images.
func (s *serverProcess) sweepImages(ctx context.Context) {
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		v, err := s.node.Read(ctx) // a stale view would lack recently imported images
		if err != nil {
			continue
		}
		if gone, err := sweepFiles(s.images, v, time.Now()); err != nil || len(gone) > 0 {
			s.log.Info("deleted the files of deregistered images", "digests", gone, "err", err)
		}
	}
}

// copiesStay is how long a host without a server keeps an image that backs none of its volumes. The servers have all
// images.
const copiesStay = 24 * time.Hour

// sweepCopies deletes a host's unused copies of images.
func sweepCopies(ctx context.Context, images *imagestore.Store, log *slog.Logger) {
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		if gone, err := dropCopies(images, time.Now()); err != nil || len(gone) > 0 {
			log.Info("deleted cached images that no volume on this host uses", "digests", gone, "err", err)
		}
	}
}

func dropCopies(images *imagestore.Store, now time.Time) ([]string, error) {
	return sweep(images, func(_ string, age time.Duration) bool { return age < copiesStay }, now)
}
