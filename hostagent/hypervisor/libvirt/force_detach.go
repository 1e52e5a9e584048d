package libvirt

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"
)

// forceDetach returns a call that closes the file of a disk that the guest refuses to release, so that another guest
// can use the file. The guest still sees the disk, but every read and write fails. libvirt cannot do this, so the call
// talks to QEMU directly. It replaces the disk's block node, which is QEMU's object for the storage behind a device.
func forceDetach(have libvirtxml.DomainDisk) (plugCall, error) {
	if have.Alias == nil {
		return nil, errors.New("the disk has no name in QEMU")
	}

	alias := have.Alias.Name
	return func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		q := qmp{l, dom}
		node, err := q.nodeOf(alias)
		blank := "cut-" + alias
		if err != nil || node == blank {
			return err
		}
		if ioThreadOf(have) == nil {
			return q.replaceNode(alias, node, blank)
		}

		// This disk has an I/O thread. QEMU can only replace a node with another node in the same thread, and creates
		// new nodes in its main thread. The disk moves between the two threads whenever the guest resets the device. So
		// pause the guest, which keeps all disks in the main thread.
		return whilePaused(l, dom, func() error { return q.replaceNode(alias, node, blank) })
	}, nil
}

// whilePaused calls do with the guest paused. A guest that was paused before stays paused.
func whilePaused(l *golibvirt.Libvirt, dom golibvirt.Domain, do func() error) error {
	state, _, err := l.DomainGetState(dom, 0)
	if err != nil {
		return err
	}
	if golibvirt.DomainState(state) != golibvirt.DomainRunning {
		return do()
	}

	if err := l.DomainSuspend(dom); err != nil {
		return err
	}
	return errors.Join(do(), l.DomainResume(dom))
}

// replaceNode connects the disk whose device ID is alias to a new block node that fails all requests, and closes its
// old node. blank is the name for the new node, which is QEMU's error injector, blkdebug, on top of a null-co node,
// which stores nothing. Error number 5 is EIO.
func (q qmp) replaceNode(alias, node, blank string) error {
	type step struct {
		command string
		args    map[string]any
	}

	size := 1 << 30 // arbitrary, because every request fails
	steps := []step{
		{"blockdev-add", map[string]any{"driver": "null-co", "node-name": blank + "-null", "size": size, "read-zeroes": true}},
		{"blockdev-add", map[string]any{"driver": "blkdebug", "node-name": blank, "image": blank + "-null",
			"inject-error": []any{map[string]any{"event": "none", "errno": 5, "once": false, "immediately": true}}}},
		{"qom-set", map[string]any{"path": "/machine/peripheral/" + alias, "property": "drive", "value": blank}},
		{"blockdev-del", map[string]any{"node-name": node}},
	}
	// libvirt gives a disk a format node, such as qcow2, on top of a storage node for the file.
	if name, ok := strings.CutSuffix(node, "-format"); ok { // newer libvirt gives raw disks only a storage node
		steps = append(steps, step{"blockdev-del", map[string]any{"node-name": name + "-storage"}})
	}

	for _, s := range steps {
		// "Duplicate nodes" is harmless: it means that an earlier attempt has already added the node.
		if err := q.execute(s.command, s.args, nil); err != nil && !strings.Contains(err.Error(), "Duplicate nodes") {
			return err
		}
	}
	return nil
}

// qmp sends commands to a guest's QEMU in QMP, QEMU's JSON control protocol. libvirt forwards them.
type qmp struct {
	l   *golibvirt.Libvirt
	dom golibvirt.Domain // libvirt's handle of the guest
}

// execute runs a QMP command, and decodes its result into out unless out is nil.
func (q qmp) execute(command string, args map[string]any, out any) error {
	text, err := json.Marshal(map[string]any{"execute": command, "arguments": args})
	if err != nil {
		return err
	}

	said, err := q.l.QEMUDomainMonitorCommand(q.dom, string(text), 0)
	if err != nil {
		return err
	}

	var answer struct {
		Return json.RawMessage `json:"return"`
		Error  *struct {
			Desc string `json:"desc"`
		} `json:"error"`
	}
	if err := json.Unmarshal([]byte(said), &answer); err != nil {
		return fmt.Errorf("QEMU's response to %s: %w", command, err)
	}
	if answer.Error != nil {
		return fmt.Errorf("QEMU's %s: %s", command, answer.Error.Desc)
	}

	if out == nil {
		return nil
	}
	return json.Unmarshal(answer.Return, out)
}

// nodeOf returns the name of a disk's block node. alias is the disk's device ID in QEMU.
func (q qmp) nodeOf(alias string) (string, error) {
	var all []struct {
		QDev     string `json:"qdev"`
		Inserted struct {
			Node string `json:"node-name"`
		} `json:"inserted"`
	}
	if err := q.execute("query-block", map[string]any{}, &all); err != nil {
		return "", err
	}

	for _, b := range all {
		if b.QDev == alias || strings.HasPrefix(b.QDev, "/machine/peripheral/"+alias+"/") {
			return b.Inserted.Node, nil
		}
	}
	return "", fmt.Errorf("QEMU has no disk %s", alias)
}
