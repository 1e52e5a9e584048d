package daemon

import (
	"context"
	"errors"
	"io"
	"os"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/monitor/gauge"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// newBackups connects the backups to this server.
func (s *serverProcess) newBackups() *backup.Service {
	b := &backup.Service{
		DB: s.bus, Hosts: s.dispatch, Log: s.log, Keys: s.keys, Placement: s.cfg.Policy(), Services: s.services,
		Operator:   model.Owned{Account: s.cfg.AccountID, Region: s.cfg.Regions[0].Name},
		WriteState: s.writeState, FetchImage: s.fetchBackedUpImage,
		Objects: s.objects, Images: imageFiles{s},
		ReadState: func(saved []byte) (store.View, error) {
			_, replica, err := cluster.ReadState(saved, func(cluster.BackupInfo) (*seal.Keyring, error) { return s.keys, nil })
			if err != nil {
				return store.View{}, err
			}
			return replica.View(), nil
		},
	}
	s.metrics.MustRegister(gauge.Collector(b.Gauges))
	return b
}

// backupInfo waits until this server has all acknowledged changes, and describes its state.
func (s *serverProcess) backupInfo(ctx context.Context) (info cluster.BackupInfo, err error) {
	v, err := s.node.Read(ctx)
	if err != nil {
		return info, err
	}
	info = cluster.BackupInfo{
		Server: s.id, Authority: s.ca.Digest(), Program: Version, Schema: v.Schema(), Epoch: v.Version().Epoch, Rev: v.Version().Rev, At: v.Now(),
	}
	info.Settings, err = s.cfg.Shared(pki.RoleServer)
	return info, err
}

// writeState writes the state from which `mica backup restore` creates a server.
func (s *serverProcess) writeState(ctx context.Context, w io.Writer) error {
	info, err := s.backupInfo(ctx)
	if err != nil {
		return err
	}
	if store.BackupPlans.Len(s.node.Stale()) > 0 { // the policy of earlier releases shows the state to a host
		info.Secrets = &cluster.BackupSecrets{KeyFile: s.keys.Text(), Authority: s.ca.PEM()}
		if info.Secrets.AuthorityKey, err = s.ca.ExportKey(); err != nil {
			return err
		}
	}
	return cluster.WriteBackup(w, info, s.node)
}

// fetchBackedUpImage imports an image from the repository into this server's store. Other machines fetch it from here.
func (s *serverProcess) fetchBackedUpImage(ctx context.Context, p *model.BackupPlan, key backupkey.Key, digest string) error {
	if have, err := (imageFiles{s}).Open(ctx, digest); err == nil {
		return have.Close()
	} else if !errors.Is(err, imagestore.ErrNotFound) {
		return err
	}
	file, err := snapshot.OpenImage(ctx, p.Place, p.Login, p.Repository, key.ImageFolder(digest), key.ImageKey())
	if err != nil {
		return err
	}
	return imageFiles{s}.Import(ctx, digest, file)
}

// imageFiles implements backup.ImageFiles.
type imageFiles struct{ s *serverProcess }

func (f imageFiles) store(ctx context.Context) (*imagestore.Store, error) {
	err := wait(ctx, func() bool { return f.s.imagesReady.Load() != nil })
	return f.s.imagesReady.Load(), err
}

func (f imageFiles) Open(ctx context.Context, digest string) (io.ReadCloser, error) {
	images, err := f.store(ctx)
	if err != nil {
		return nil, err
	}
	image, err := images.Get(digest)
	if err != nil {
		return nil, err
	}
	return os.Open(image.Path)
}

func (f imageFiles) Import(ctx context.Context, digest string, file io.Reader) error {
	images, err := f.store(ctx)
	if err == nil {
		_, err = images.Import(ctx, file, imagestore.Options{SHA256: digest, Format: imagestore.FormatQcow2})
	}
	return err
}
