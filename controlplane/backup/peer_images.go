package backup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
)

// peerImage is the original for the file of an imported image. Its manifest has the name of one blob on each line.
type peerImage struct {
	serverData
	digest string
}

const imageBlobSize = 8 << 20

func imageDigests(v store.View) []string { return slices.Collect(maps.Keys(importedImages(v))) }

func (s *Service) imageOriginal(v store.View, digest string) original {
	return peerImage{serverData{s, v}, digest}
}

func (i peerImage) need(ctx context.Context) (peerNeed, error) {
	if importedImages(i.v)[i.digest] == "" {
		return peerNeed{}, nil
	}
	need := i.unlessShared(1, func(s *model.Server) bool { return !s.Witness }) // every such server fetches all images
	if p := active(i.v); p != nil && !p.Images[i.digest].Verified.IsZero() && p.Images[i.digest].Damage == "" {
		need = peerNeed{}
	}
	if need.copies == 0 && store.PeerCopiesOf.First(i.v, model.PeerImage.Key(i.digest)) == nil {
		return need, nil
	}

	file, err := i.Images.Open(ctx, i.digest)
	if err != nil {
		return need, err
	}
	return need, file.Close()
}

func (i peerImage) refresh(ctx context.Context, c *model.PeerCopy, on *model.Host) error {
	began := i.now()
	f, err := i.peerFolder(c, on)
	if err != nil || !i.isUnverified(c) {
		return err
	}

	if err = f.readImage(ctx, io.Discard); archive.IsDamage(err) {
		unusable := func(c *model.PeerCopy) { c.Saved = time.Time{} }
		if err = errors.Join(i.noteRepair(ctx, c, on), i.editCopy(ctx, c, unusable)); err != nil {
			return err
		}
		if err = i.save(ctx, f); err != nil {
			err = errors.Join(err, f.keepOnly(ctx, nil))
		}
	}
	if err != nil {
		return err
	}
	return i.editCopy(ctx, c, func(c *model.PeerCopy) { noteCopied(c, began, true) })
}

func (i peerImage) save(ctx context.Context, f peerFolder) error {
	file, err := i.Images.Open(ctx, i.digest)
	if err != nil {
		return err
	}
	defer file.Close()

	var blobs []string
	sum := sha256.New()
	for {
		part, err := io.ReadAll(io.LimitReader(io.TeeReader(file, sum), imageBlobSize))
		if err != nil {
			return err
		} else if len(part) == 0 {
			break
		}
		name, err := f.Put(ctx, part)
		blobs = append(blobs, name)
		if err != nil {
			return err
		}
	}
	if hex.EncodeToString(sum.Sum(nil)) != i.digest {
		return errors.New("the server's file of the image is damaged: import the image again")
	}

	manifest, err := f.Put(ctx, []byte(strings.Join(blobs, "\n")))
	if err != nil {
		return err
	}
	return f.publish(ctx, head{manifest, i.now()}, blobs)
}

// readImage writes the file to w. A missing copy counts as damage.
func (f peerFolder) readImage(ctx context.Context, w io.Writer) error {
	h, err := f.newest(ctx)
	if err != nil {
		return err
	} else if h.manifest == "" {
		return archive.Damage("the host has no complete copy")
	}

	manifest, err := f.Get(ctx, h.manifest)
	for name := range strings.FieldsSeq(string(manifest)) {
		part, err := f.Get(ctx, name)
		if err == nil {
			_, err = w.Write(part)
		}
		if err != nil {
			return err
		}
	}
	return err
}

// fetchImage gives this server an image from its peer copy, or else from the backups. It returns why neither has it.
func (s *Service) fetchImage(ctx context.Context, p *model.BackupPlan, key backupkey.Key, digest string) (lost string, err error) {
	c, on := copies.OnPeer(s.DB.Stale(), model.PeerImage, digest)
	if stored, ok := p.Images[digest]; ok && (c == nil || stored.Damage == "") {
		return "", s.FetchImage(ctx, p, key, digest)
	}
	if c == nil {
		if p.Repository != "" && s.FetchImage(ctx, p, key, digest) == nil { // a backup has stored it after the state was saved
			return "", nil
		}
		return "neither a backup nor a host has it", nil
	}

	f, err := s.peerFolder(c, on)
	if err != nil {
		return "", err
	}
	file, w := io.Pipe()
	defer file.Close()
	go func() { w.CloseWithError(f.readImage(ctx, w)) }()
	if err = s.Images.Import(ctx, digest, file); archive.IsDamage(err) {
		return err.Error(), nil
	}
	return "", err
}
