package fileserver

import (
	"context"
	"os"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/blocks"
)

// The names of a backup's parts in QEMU.
const (
	view          = "view"    // the node, job and export of the point-in-time view
	changedBitmap = "changed" // the changes between the previous backup and this backup
	nextBitmap    = "next"    // the changes since this backup; gets the backup's name if the backup is used

	queryNodes = "query-named-block-nodes"
)

// BeginBackup implements hypervisor.Backuper, with a volume in place of the instance. It replaces a backup that is under way.
func (s Servers) BeginBackup(ctx context.Context, volume string, _ int64, b hypervisor.Backup) (string, []hypervisor.BackupExport, error) {
	disk := b.Disks[0]
	v := hypervisor.BackupExport{Socket: s.daemon(volume).Path(nbdSocket), Export: view}

	err := s.withMonitor(ctx, volume, func(m *monitor) {
		m.endBackup()
		if m.err == nil {
			m.err = createScratch(ctx, v.Socket, disk)
		}

		node := object{"driver": "qcow2", "node-name": view, "backing": volumeNode, "file": object{"driver": "file", "filename": disk.Scratch}}
		if disk.Passphrase != "" {
			node["encrypt"] = object{"format": "luks", "key-secret": "volume"}
		}
		m.run("blockdev-add", node)

		actions := []object{{"type": "block-dirty-bitmap-add", "data": object{"node": volumeNode, "name": nextBitmap}}}
		export := object{"type": "nbd", "id": view, "node-name": view}
		if disk.Since != "" && m.has(queryNodes, disk.Since) {
			actions = append(actions, copyBitmap(disk.Since, changedBitmap, true)...)
			v.Bitmap, export["bitmaps"] = changedBitmap, []string{changedBitmap}
		}
		job := object{"type": "blockdev-backup", "data": object{"job-id": view, "device": volumeNode, "target": view, "sync": "none"}}
		m.run("transaction", object{"actions": append(actions, job)})
		m.run("block-export-add", export)
	})

	// QEMU keeps the file open. The snapshot of a raw volume also reads it by its name, and then removes it.
	if err != nil || !disk.Raw {
		_ = os.Remove(disk.Scratch)
	}
	return b.Name, []hypervisor.BackupExport{v}, err
}

// EndBackup implements hypervisor.Backuper. Bitmaps are only in memory, so the first backup after a restart compares all data.
func (s Servers) EndBackup(ctx context.Context, volume string, _ int64, name string, use bool, earlier []string) (string, error) {
	return name, s.withMonitor(ctx, volume, func(m *monitor) {
		if use {
			m.removeBitmaps(append(earlier, name)...)
			m.run("transaction", object{"actions": copyBitmap(nextBitmap, name, false)})
		}
		m.endBackup()
	})
}

func (m *monitor) endBackup() {
	m.remove("query-block-exports", view, "block-export-del", object{"id": view, "mode": "hard"})
	m.remove("query-jobs", view, "job-cancel", object{"id": view})
	m.remove(queryNodes, view, "blockdev-del", object{"node-name": view})
	m.removeBitmaps(changedBitmap, nextBitmap)
}

func (m *monitor) removeBitmaps(names ...string) {
	for _, name := range names {
		m.remove(queryNodes, name, "block-dirty-bitmap-remove", object{"node": volumeNode, "name": name})
	}
}

// copyBitmap returns the actions of a transaction.
func copyBitmap(from, to string, frozen bool) []object {
	return []object{
		{"type": "block-dirty-bitmap-add", "data": object{"node": volumeNode, "name": to, "disabled": frozen}},
		{"type": "block-dirty-bitmap-merge", "data": object{"node": volumeNode, "target": to, "bitmaps": []string{from}}},
	}
}

// createScratch creates the file for the data that is overwritten during a backup. It has the size of the volume at a socket.
func createScratch(ctx context.Context, socket string, disk hypervisor.BackupDisk) error {
	volume, err := blocks.Dial(ctx, socket, volumeNode, "")
	if err != nil {
		return err
	}
	defer volume.Close()
	return imagestore.CreateScratch(ctx, disk.Scratch, volume.Size(), string(disk.Passphrase))
}
