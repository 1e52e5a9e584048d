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
	// sweepAfter is how old a file is at least that is deleted: an import's comes before its image.
	sweepAfter = time.Hour
)

// neededFiles are the digests of images that can be launched, or restored from the recycle bin, and of those that volumes are
// made of.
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

// sweep deletes the images that are not to be kept. Those that volumes here are made of stay, whoever knows of these.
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

// sweepImages deletes files of deregistered images now and then.
func (s *serverProcess) sweepImages(ctx context.Context) {
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		v, err := s.node.Read(ctx) // an old view would lack what was imported since
		if err != nil {
			continue
		}
		if gone, err := sweepFiles(s.images, v, time.Now()); err != nil || len(gone) > 0 {
			s.log.Info("deleted the files of deregistered images", "digests", gone, "err", err)
		}
	}
}

// copiesStay is how long a host that is no server keeps an image that none of its volumes is made of. The servers have all.
const copiesStay = 24 * time.Hour

// sweepCopies deletes a host's copies of images that it has no use for.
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
