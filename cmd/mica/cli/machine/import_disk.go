package machine

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/internal/guest/machine"
	"github.com/micacloud/mica/internal/guest/uefivars"
)

// imageName returns the name by which QEMU opens a disk with the backing files of its configuration.
func imageName(d machine.Disk) string {
	if d.Backing == nil {
		return d.Path
	}
	text, _ := json.Marshal(imageOptions(d)) // it has only strings
	return "json:" + string(text)
}

func imageOptions(d machine.Disk) map[string]any {
	options := map[string]any{"driver": d.Format, "file": map[string]string{"filename": d.Path}}
	if d.Backing != nil {
		options["backing"] = imageOptions(*d.Backing)
	}
	return options
}

// imageInfo is the output of qemu-img info for one image.
type imageInfo struct {
	Filename  string
	Format    string
	Bytes     int64 `json:"virtual-size"`
	Encrypted bool
	Snapshots []struct{}
	Specific  struct {
		Data struct {
			File    string `json:"data-file"`
			Extents []struct{ Filename string }
		}
	} `json:"format-specific"`
}

// chain describes a disk and its backing files. It works while a guest runs, for the sake of a dry run.
func (h *sourceHost) chain(ctx context.Context, d machine.Disk) (all []imageInfo, _ error) {
	words := []string{"qemu-img", "info", "--force-share", "--output=json", "-f", d.Format}
	if d.Backing == nil {
		words = append(words, "--backing-chain")
	}
	out, err := h.run(ctx, append(words, "--", d.Path)...)
	if err != nil && strings.HasPrefix(d.Path, "/dev/") && !strings.HasPrefix(d.Path, "/dev/disk/") {
		return nil, fmt.Errorf("%w; if it is an inactive LVM volume, run `lvchange -ay -K %s`", err, d.Path)
	} else if err != nil {
		return nil, err
	}
	if err := json.Unmarshal([]byte(cli.Either(d.Backing == nil, out, "["+out+"]")), &all); err != nil || len(all) == 0 {
		return nil, fmt.Errorf("cannot understand the output of qemu-img info: %.200q", out)
	}

	if d.Backing == nil {
		return all, nil
	}
	rest, err := h.chain(ctx, *d.Backing)
	return append(all, rest...), err
}

// head returns the beginning of a disk.
func (h *sourceHost) head(ctx context.Context, d machine.Disk, most int64) ([]byte, error) {
	socket, release, err := h.serve(ctx, d)
	if err != nil {
		return nil, err
	}
	defer release()
	disk, err := blocks.Dial(ctx, socket, "", "")
	if err != nil {
		return nil, fmt.Errorf("%w%s", err, h.forwardingAdvice())
	}
	defer disk.Close()

	b := make([]byte, min(most, disk.Size()))
	_, err = disk.ReadAt(b, 0)
	return b, err
}

func (h *sourceHost) forwardingAdvice() string {
	return cli.Either(h.target == "", "", "; check that sshd on the source has AllowStreamLocalForwarding and AllowTcpForwarding on")
}

// inspect completes the machine with what only its disks can tell.
func (i *machineImport) inspect(ctx context.Context) error {
	m := i.Machine
	for _, cd := range m.CDs {
		if err := i.keepSeed(ctx, cd); err != nil {
			return fmt.Errorf("cannot read the cloud-init drive, without which the guest may replace its SSH host keys: %w; "+
				"to go without it, pass --skip-disk %s", err, cd.Name)
		}
	}
	for n := range m.Disks {
		if err := i.inspectDisk(ctx, &m.Disks[n]); err != nil {
			return fmt.Errorf("cannot read the disk %s: %w", m.Disks[n].Name, err)
		}
	}
	if err := i.readVariables(ctx); err != nil {
		return fmt.Errorf("cannot read the UEFI variables: %w; to use the defaults, pass --skip-disk %s", err, m.Variables.Name)
	}
	return nil
}

func (i *machineImport) inspectDisk(ctx context.Context, d *machine.Disk) error {
	if err := i.source.locate(ctx, d); err != nil {
		return err
	}
	chain, err := i.host.chain(ctx, *d)
	if err != nil {
		return err
	}

	d.Bytes, i.chains = chain[0].Bytes, append(i.chains, chain)
	for _, image := range chain {
		if image.Encrypted {
			return errors.New("the host encrypts it; decrypt it with qemu-img convert")
		}
		if len(image.Snapshots) > 0 {
			i.Machine.Lose(machine.LostSnapshots)
		}
		i.files = append(i.files, image.Filename)
		if file := image.Specific.Data.File; file != "" {
			i.files = append(i.files, file)
		}
		for _, extent := range image.Specific.Data.Extents {
			i.files = append(i.files, extent.Filename)
		}
	}
	return nil
}

// keepSeed makes a CD with cloud-init's configuration the last disk, where cloud-init finds it by its label. Without it, a guest
// with a fixed list of data sources would take itself for a new instance, and replace its SSH host keys.
func (i *machineImport) keepSeed(ctx context.Context, cd machine.Disk) error {
	const labelAt, labelEnd = 16*2048 + 40, 16*2048 + 72 // ECMA-119, 8.4.6
	var start []byte
	err := i.source.locate(ctx, &cd)
	if err == nil {
		_, err = i.host.chain(ctx, cd)
	}
	if err == nil {
		start, err = i.host.head(ctx, cd, labelEnd)
	}
	if err != nil && strings.Contains(cd.Path, "-cloudinit") { // other CDs are often installers that were deleted long ago
		return err
	}

	label := strings.ToLower(strings.Trim(string(start[min(labelAt, len(start)):]), " \x00"))
	m := i.Machine
	if label == "cidata" || label == "config-2" {
		cd.Bus = m.RootBus()
		m.Disks = append(m.Disks, cd)
		m.Lose("The cloud-init drive %s becomes the last disk, so that the guest keeps its identity.", cd.Name)
	} else {
		m.Lose("The CD %s is not copied.", cd.Path)
	}
	return nil
}

// readVariables converts the machine's UEFI variables. They, and not the configuration, decide whether Secure Boot is on.
func (i *machineImport) readVariables(ctx context.Context) error {
	const maxStore, maxUefiData = 4 << 20, 64000
	m := i.Machine
	if m.Variables == nil {
		if m.UEFI {
			m.Lose("The UEFI variables start from the defaults, without the machine's boot entries and enrolled keys.")
		}
		return nil
	}
	if err := i.source.locate(ctx, m.Variables); err != nil {
		return err
	}
	if _, err := i.host.chain(ctx, *m.Variables); err != nil {
		return err
	}
	flash, err := i.host.head(ctx, *m.Variables, maxStore)
	if err != nil {
		return err
	}
	all, err := uefivars.ReadFlash(flash)
	if err != nil || len(all) == 0 {
		return err
	}

	turnedOff := func(v uefivars.Variable) bool { return v.Name == "SecureBootEnable" && bytes.Equal(v.Data, []byte{0}) }
	m.SecureBoot = uefivars.HasPlatformKey(all) && !slices.ContainsFunc(all, turnedOff)
	packed, err := uefivars.Pack(all)
	if i.uefiData = base64.StdEncoding.EncodeToString(packed); len(i.uefiData) > maxUefiData {
		return fmt.Errorf("they take %d bytes, and the limit is %d", len(i.uefiData), maxUefiData)
	}
	return err
}

// Formats of stat for stamp.
const (
	writeTimes = "%i %s %y"
	// A change time also reveals a write whose time was reset. It is no proof of a write, because libvirt changes the owner of a
	// backing file that another machine shares.
	changeTimes = "%z"
)

// stamp returns a text that changes when one of the disks' files is written. It is not complete if a disk is on a block device
// or in Ceph, where no time records a write.
func (i *machineImport) stamp(ctx context.Context, format string) (stamp string, complete bool, err error) {
	files := slices.DeleteFunc(slices.Clone(i.files), func(name string) bool { return !filepath.IsAbs(name) })
	if _, converted := i.source.(converter); converted || len(files) == 0 { // converted files are new in each run
		return "", false, nil
	}
	out, err := i.host.run(ctx, append([]string{"stat", "-L", "-c", "%F " + format, "--"}, files...)...)
	regular := slices.DeleteFunc(strings.Split(out, "\n"), func(line string) bool { return !strings.HasPrefix(line, "regular") })
	return strings.Join(regular, "\n"), len(regular) == len(i.files), err
}
