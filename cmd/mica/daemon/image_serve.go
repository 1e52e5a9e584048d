package daemon

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/backoff"
)

// serveImage gives a member the file of an image, an upload or a package, if it is here.
func (s *serverProcess) serveImage(w http.ResponseWriter, r *http.Request) {
	if f, err := s.upkeep.OpenPackage(r.PathValue("digest")); err == nil {
		defer f.Close()
		http.ServeContent(w, r, "", time.Time{}, f)
		return
	}
	if f, err := s.uploads.Open(r.PathValue("digest")); err == nil {
		defer f.Close()
		w.Header().Set("Content-Type", "application/octet-stream")
		http.ServeContent(w, r, "", time.Time{}, f)
		return
	}
	if s.images == nil {
		http.NotFound(w, r)
		return
	}
	info, err := s.images.Get(r.PathValue("digest"))
	if err != nil {
		http.NotFound(w, r)
		return
	}
	f, err := os.Open(info.Path)
	if err != nil {
		http.Error(w, "cannot read the image", http.StatusInternalServerError)
		return
	}
	defer f.Close()
	w.Header().Set("Content-Type", "application/octet-stream")
	http.ServeContent(w, r, "", time.Time{}, f)
}

// importHere keeps an image's file where the operator has it, on this server, whoever
// leads: the others come for it.
func (s *serverProcess) importHere(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost || r.URL.Path != "/v1/images" || s.cluster.Leads() {
			next.ServeHTTP(w, r)
			return
		}
		in, err := s.operator.Received(r)
		if err == nil && !in.Check {
			in, err = s.operator.Import(r.Context(), in)
		}
		if err == nil && !s.node.Stale().Knows(schema.Peripherals) {
			err = forOlderLeader(&in)
		}
		if err != nil {
			operator.Refuse(w, http.StatusBadRequest, err)
			return
		}
		if !s.node.Stale().Knows(schema.ImageOptions) {
			in.Source = "" // a leader of an earlier version refuses what it does not know
		}
		if !s.node.Stale().Knows(schema.ImportOptions) {
			in.Note = ""
		}
		b, err := json.Marshal(in)
		if err != nil {
			operator.Refuse(w, http.StatusInternalServerError, err)
			return
		}
		out := r.Clone(r.Context())
		out.Body, out.ContentLength = io.NopCloser(bytes.NewReader(b)), int64(len(b))
		next.ServeHTTP(w, out)
	})
}

// library keeps the files of all images on this server, so that losing one loses none.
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

// fetcher reads images that other servers have; nil without others.
func (s *serverProcess) fetcher() func(context.Context, string) (io.ReadCloser, error) {
	if s.cluster == nil {
		return nil
	}
	return func(ctx context.Context, digest string) (io.ReadCloser, error) {
		return s.cluster.Find(ctx, pathImages+digest)
	}
}

// keepImages says where this server keeps images.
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

// importFile checks an image and keeps it in a store.
func importFile(images *imagestore.Store, blank bool) func(context.Context, adminapi.Image) (adminapi.Image, error) {
	return func(ctx context.Context, in adminapi.Image) (adminapi.Image, error) {
		if in.Digest != "" { // another server did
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
	return imagestore.Options{SHA256: in.SHA256, Format: imagestore.Format(in.Format), Size: in.SizeBytes, Bootable: true, Blank: blank, AllDisks: true}
}

// stored returns the description with what the store knows of the file.
func stored(in adminapi.Image, info imagestore.Info) adminapi.Image {
	in.Digest, in.SizeBytes, in.VirtualBytes = info.Digest, info.FileSize, info.VirtualSize
	if in.ISO = info.ISO; in.ISO && info.BootMode == imagestore.BootEither && (in.SecureBoot || in.TPM != "") {
		info.BootMode = imagestore.BootUEFI
	}
	if in.Source == "" && info.Source != "" {
		in.Source = "sha256:" + info.Source
	}
	in.TakeOVA(describeOVA(info.Appliance))
	if in.BootMode == "" && info.BootMode != imagestore.BootBIOS { // which is the default: leaders of earlier versions know no other
		in.BootMode = info.BootMode
	}
	return in
}
