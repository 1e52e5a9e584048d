package daemon

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/backoff"
)

// imagePath returns the file of an image, if this server has it.
func (s *serverProcess) imagePath(digest string) (string, bool) {
	if s.images == nil {
		return "", false
	}
	info, err := s.images.Get(digest)
	return info.Path, err == nil
}

// library copies all image files to this server, so that the loss of a server loses no image.
func (s *serverProcess) library(ctx context.Context) {
	for {
		changed := s.node.Changed()
		for i := range store.Images.List(s.node.Stale()) {
			if ctx.Err() != nil {
				return
			}
			if i.State != "available" {
				continue
			}
			if _, err := s.images.Get(i.Digest); !errors.Is(err, imagestore.ErrNotFound) {
				continue
			}
			body, err := s.cluster.Find(ctx, pathImages+i.Digest)
			if err != nil {
				s.log.Debug("cannot fetch an image from any other server yet", "image_id", i.ID, "err", err)
				continue
			}
			_, err = s.images.Import(ctx, body, imagestore.Options{SHA256: i.Digest, Format: imagestore.FormatQcow2})
			body.Close()
			s.log.Info("fetched an image from another server", "image_id", i.ID, "err", err)
		}
		if !backoff.Sleep(ctx, 10*time.Second) {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-time.After(time.Minute):
		}
	}
}

// fetcher returns a function that reads images from other servers, or nil without a cluster.
func (s *serverProcess) fetcher() func(context.Context, string) (io.ReadCloser, error) {
	if s.cluster == nil {
		return nil
	}
	return func(ctx context.Context, digest string) (io.ReadCloser, error) {
		return s.cluster.Find(ctx, pathImages+digest)
	}
}

// keepImages sets this server's image store, and starts its background work.
func (s *serverProcess) keepImages(images *imagestore.Store) {
	s.images = images
	s.imagesReady.Store(images)
	if s.cfg.Witness {
		s.refuseImages()
		return
	}

	blank := s.cfg.Hypervisor == "sim"
	s.operator.Import, s.operator.Receive = importFile(images, blank), receiveFile(images, blank)
	ctx, bg := newGroup(context.Background())
	s.copying = bg
	bg.wg.Go(func() { s.sweepImages(ctx) })
	if s.cluster != nil {
		bg.wg.Go(func() { s.library(ctx) })
	}
}

// importFile returns a function that validates an image file and adds it to a store.
func importFile(images *imagestore.Store, blank bool) func(context.Context, adminapi.Image) (adminapi.Image, error) {
	return func(ctx context.Context, in adminapi.Image) (adminapi.Image, error) {
		if in.Digest != "" { // another server has already imported the file
			return in, nil
		}
		info, err := images.ImportFile(ctx, in.Path, importOptions(in, blank))
		return stored(in, info), err
	}
}

// receiveFile is importFile for a stream.
func receiveFile(images *imagestore.Store, blank bool) func(context.Context, adminapi.Image, io.Reader) (adminapi.Image, error) {
	return func(ctx context.Context, in adminapi.Image, file io.Reader) (adminapi.Image, error) {
		info, err := images.Import(ctx, file, importOptions(in, blank))
		return stored(in, info), err
	}
}

func importOptions(in adminapi.Image, blank bool) imagestore.Options {
	return imagestore.Options{SHA256: in.SHA256, Format: imagestore.Format(in.Format), Size: in.SizeBytes, Bootable: true, AllowBlank: blank, AllDisks: true}
}

// stored adds the store's information about the file to an image's description.
func stored(in adminapi.Image, info imagestore.Info) adminapi.Image {
	in.Digest, in.SizeBytes, in.VirtualBytes = info.Digest, info.FileSize, info.VirtualSize
	if in.ISO = info.ISO; in.ISO && info.BootMode == imagestore.BootEither && (in.SecureBoot || in.TPM != "") {
		info.BootMode = imagestore.BootUEFI
	}
	if in.Source == "" && info.Source != "" {
		in.Source = "sha256:" + info.Source
	}
	in.TakeOVA(describeOVA(info.Appliance))
	// BIOS is the default, and leaders of earlier versions do not know the field.
	if in.BootMode == "" && info.BootMode != imagestore.BootBIOS {
		in.BootMode = info.BootMode
	}
	return in
}
