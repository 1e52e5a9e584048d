package cephcluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ceph"
)

// makeKeys has Ceph on a host generate shared keys. They have no effect until the layout that has them is stored.
func (e *editor) makeKeys(ctx context.Context, host string, keys ceph.Keys) (ceph.Keys, error) {
	request := ceph.Request{Step: ceph.Step{Op: ceph.MakeKeys}, Layout: ceph.Layout{NextKeys: keys}}

	out, err := send(ctx, e.hosts, host, questionLimit, request)
	if err != nil {
		return ceph.Keys{}, fmt.Errorf("generate Ceph's keys: %w", err)
	}
	if !out.Keys.AreStored() {
		return ceph.Keys{}, errors.New("generate Ceph's keys: the host has returned none")
	}

	return out.Keys, nil
}

// firstKeys returns the keys of a new cluster, of the best type that its first host has.
func (e *editor) firstKeys(ctx context.Context, host string, node ceph.Node) (ceph.Keys, error) {
	canStore := e.view.Knows(schema.CephKeyRotation) && len(node.Keys.Types) > 0

	switch {
	case canStore && slices.Contains(node.Keys.Types, ceph.AES256K):
		return e.makeKeys(ctx, host, ceph.Keys{Type: ceph.AES256K})
	case canStore:
		return e.makeKeys(ctx, host, ceph.Keys{Type: ceph.AES})
	case ceph.MayRefuseAES(node.Version):
		return ceph.Keys{}, fmt.Errorf("to set up Ceph %s, finish the upgrade of Mica on all servers and hosts first", node.Version)
	}

	// An earlier release is still running, and knows only derived keys.
	return ceph.Keys{}, nil
}

// checkKeysFit fails if a host could not use the layout's keys.
func (e *editor) checkKeysFit(name string, node ceph.Node) error {
	for _, keys := range []ceph.Keys{e.layout.Keys, e.layout.NextKeys} {
		switch {
		case !keys.AreStored():
		case len(node.Keys.Types) == 0:
			return fmt.Errorf("%s runs an earlier release of Mica, which cannot use this cluster's keys; upgrade Mica there", name)
		case !slices.Contains(node.Keys.Types, keys.Type):
			return fmt.Errorf("%s has Ceph %s, which lacks this cluster's key type %s; upgrade Ceph there", name, node.Version, keys.Type)
		}
	}

	return nil
}

// rotateKeys begins a rotation, unless one is in progress.
func (e *editor) rotateKeys(ctx context.Context) (err error) {
	l := &e.layout
	if l.Rotating || l.NextKeys.AreStored() {
		e.preview.Notes = append(e.preview.Notes, "a rotation is in progress, and continues")
		return nil
	}

	if err := e.checkRotation(); err != nil {
		return err
	}

	next := ceph.Keys{Generation: l.Keys.Generation + 1, Type: ceph.AES256K}
	switch lacking := e.LackingAES256K(*l); {
	case len(lacking) > 0 && l.Keys.Type == ceph.AES256K:
		return fmt.Errorf("this cluster has keys of the type aes256k, which Ceph lacks on %s; upgrade Ceph there", strings.Join(lacking, ", "))
	case len(lacking) > 0:
		next.Type = ceph.AES
		e.preview.Notes = append(e.preview.Notes, fmt.Sprintf(
			"the new keys have the type aes, and the monitors keep their own key, because Ceph lacks the type aes256k on %s", strings.Join(lacking, ", ")))
	case l.Keys.Type != ceph.AES256K:
		if err := e.checkOSDsRestarted(); err != nil {
			return err
		}
	}

	e.preview.Notes = append(e.preview.Notes, "running guests keep their disks, because their old key stays valid until each has migrated or stopped")
	l.NextKeys, err = e.makeKeys(ctx, l.Member(e.Via).Host, next)

	return err
}

func (e *editor) checkRotation() error {
	switch {
	case !e.view.Knows(schema.CephKeyRotation):
		return store.ErrUpgrading
	case !e.layout.Buckets:
		return errors.New("the setup of Ceph is not complete; see `mica storage ceph status`")
	case e.Report == nil:
		return errors.New("the monitors of Ceph do not answer; see `mica storage ceph status`")
	}

	for _, m := range e.layout.Members {
		switch node, answers := e.Nodes[m.Name]; {
		case m.Lost:
		case !answers:
			return fmt.Errorf("%s does not answer; start it, or run `mica storage ceph remove %[1]s --lost`", m.Name)
		case len(node.Keys.Types) == 0:
			return fmt.Errorf("%s runs an earlier release of Mica, which would write the old keys back; upgrade Mica there", m.Name)
		}
	}

	return nil
}

// checkOSDsRestarted fails if an OSD still runs the program from before an upgrade, and so may lack the newer key type.
func (e *editor) checkOSDsRestarted() error {
	for _, m := range e.layout.Members {
		installed := e.Nodes[m.Name].Version

		for _, d := range m.Disks {
			osd := e.osd(d)
			if running := e.Report.OSDVersions[osd.ID]; osd.Up && running != "" && running != installed {
				return fmt.Errorf("osd.%d runs Ceph %s, but %s has %s; finish the upgrade of Ceph, which restarts all daemons", osd.ID, running, m.Name, installed)
			}
		}
	}

	return nil
}
