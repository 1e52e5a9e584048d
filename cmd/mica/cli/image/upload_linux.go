package image

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

const (
	blockSize = repository.BlockSize
	// atOnce is how many blocks are uploaded concurrently.
	atOnce = 8
)

func imageUploadCommand() *cobra.Command {
	var name, description, architecture, mode, format, user, platform string
	c := cli.OnAPI(&cobra.Command{
		Use: "upload FILE", Short: "Upload a local disk image as an AMI through the API", Args: cobra.ExactArgs(1),
		Long: "Validate a disk image as `mica image import` does, upload it with the EBS direct APIs, and register it as an\n" +
			"AMI. The command uses an account's access key, so it works from another machine. It requires qemu-img on this\n" +
			"machine.\n\n" +
			"If the upload is interrupted, run the same command again to resume it.",
		Example: "  mica image upload disk.vmdk --name web --profile research",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		name = cmp.Or(name, ami.NameOfFile(args[0]))
		if user != "" && !publisher.ValidUser(user) {
			return fmt.Errorf("invalid --user %q: "+
				"a login user has up to 32 letters, digits, dots, dashes and underscores", user)
		}

		u := &imageUpload{api: api, say: cmd.ErrOrStderr(), name: name}
		cli.SetActivity("Checking and converting %s", args[0])
		disk, raw, done, err := openDisk(cmd.Context(), args[0], imagestore.Format(format))
		if err != nil {
			return err
		}
		defer done()

		if architecture == "" {
			architecture = cmp.Or(ami.OnlyArch(cmd.Context(), api), string(cpuarch.Native()))
		}
		if architecture == string(cpuarch.ARM64) {
			disk.Appliance = nil // arm64 has neither Windows nor compatible hardware
		}
		request := machineRequest(user, platform, disk.Appliance, mode != "")
		if mode == "" && architecture != string(cpuarch.ARM64) { // arm64 has only UEFI, whatever the disk looks like
			mode = disk.BootMode
		}

		cli.SetActivity("Uploading %s", args[0])
		if err := u.send(cmd.Context(), disk, raw); err != nil {
			return err
		}
		mappings, resumeFiles, err := u.sendData(cmd.Context(), disk)
		if err != nil {
			return err
		}

		request.Name, request.Description = &name, ptr.NonZero(description)
		request.Architecture, request.BootMode = &architecture, ptr.NonZero(mode)
		request.BlockDeviceMappings = slices.Insert(mappings, 0, uploadedMapping(disk, raw.Size, u.Snapshot))
		made, err := client.Do(cmd.Context(), api.Client, request)
		if err != nil {
			return fmt.Errorf("the disk was uploaded to snapshot %s, but registering the AMI failed: %w",
				u.Snapshot, err)
		}
		for _, file := range append(resumeFiles, u.file) {
			_ = os.Remove(file)
		}
		cli.Println(cmd, *made.ImageId)
		return nil
	})
	c.Flags().StringVar(&name, "name", "", "`name` of the AMI (default: derived from the file name)")
	c.Flags().StringVar(&description, "description", "", "description of the AMI")
	ami.ArchFlag(c, &architecture)
	c.Flags().StringVar(&mode, "boot-mode", "",
		"boot `mode`: legacy-bios, uefi or uefi-preferred (default: detected from the disk)")
	c.Flags().StringVar(&format, "format", "", "expected disk `format` (default: detected)")
	platformFlag(c, &platform)
	c.Flags().StringVar(&user, "user", "", userHelp)
	return c
}

// uploadedMapping makes a snapshot the root volume, or the CD of an ISO.
func uploadedMapping(disk *imagestore.Disk, size int64, snapshot string) *gen.BlockDeviceMapping {
	m := &gen.BlockDeviceMapping{DeviceName: new(model.CDDevices[0]), Ebs: &gen.EbsBlockDevice{SnapshotId: &snapshot}}
	if !disk.ISO {
		m.DeviceName, m.Ebs.VolumeSize = new("/dev/xvda"), new(max((size+1<<30-1)>>30, adminapi.DefaultRootGiB))
	}
	return m
}

// openDisk checks a disk in a file as an import does, and returns its content too.
func openDisk(
	ctx context.Context, path string, format imagestore.Format,
) (disk *imagestore.Disk, raw *imagestore.Exported, done func(), err error) {
	dir, err := workDir()
	if err != nil {
		return nil, nil, nil, err
	}
	clean := func() { _ = os.RemoveAll(dir) }
	defer func() {
		if err != nil {
			clean()
		}
	}()
	images, err := imagestore.Open(dir)
	if err != nil {
		return nil, nil, nil, err
	}
	file, _, err := imagestore.OpenSource(path)
	if err != nil {
		return nil, nil, nil, err
	}
	defer file.Close()
	if disk, err = images.PrepareDisk(ctx, file,
		imagestore.Options{Format: format, Bootable: true, AllDisks: true}); err != nil {
		return nil, nil, nil, fmt.Errorf("%s: %w", path, err)
	}
	raw, err = disk.Raw(ctx)
	return disk, raw, func() { disk.Close(); _ = raw.Close(); _ = images.Close(); clean() }, err
}

// imageUpload is the upload of a disk to a snapshot. Its exported fields are saved in a file, so that an interrupted
// upload can resume.
type imageUpload struct {
	Snapshot string
	Next     int64 // all blocks before this one were sent

	api  *cli.API
	say  io.Writer
	name string
	file string
}

// send uploads a disk as a snapshot.
func (u *imageUpload) send(ctx context.Context, disk *imagestore.Disk, raw *imagestore.Exported) error {
	cache, err := os.UserCacheDir()
	if err != nil {
		return err
	}
	of := sha256.Sum256([]byte(u.api.Endpoint + " " + u.api.Region + " " + u.api.Keys.AccessKey + " " + disk.Source))
	u.file = filepath.Join(cache, "mica", "uploads", hex.EncodeToString(of[:])+".json")
	if b, err := os.ReadFile(u.file); err == nil && json.Unmarshal(b, u) == nil && u.Snapshot != "" {
		state, err := u.state(ctx)
		if err != nil {
			return err
		}
		switch state {
		case "completed":
			return nil
		case "pending":
			fmt.Fprintf(u.say, "resuming at %d of %d MiB\n", u.Next*blockSize>>20, raw.Size>>20)
		default:
			u.Snapshot, u.Next = "", 0
		}
	} else if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if u.Snapshot == "" {
		if err := u.begin(ctx, raw.Size); err != nil {
			return err
		}
	}
	count, sum, err := u.blocks(ctx, raw)
	if err != nil {
		return fmt.Errorf("%w; run the same command again to resume", err)
	}
	err = client.Call(ctx, u.api.Client, &ebs.CompleteSnapshotRequest{
		SnapshotId: &u.Snapshot, ChangedBlocksCount: &count,
		Checksum: &sum, ChecksumAlgorithm: new("SHA256"), ChecksumAggregationMethod: new("LINEAR"),
	})
	if err != nil {
		// An earlier attempt may have completed the snapshot.
		if state, _ := u.state(ctx); state != "pending" && state != "completed" {
			return err
		}
	}

	defer cli.BeginActivity("Waiting for the cloud to check the snapshot " + u.Snapshot)()
	return backoff.Quick.Poll(ctx, func() (bool, error) {
		state, err := u.state(ctx)
		if err == nil && state != "pending" && state != "completed" {
			_ = os.Remove(u.file)
			err = fmt.Errorf("snapshot %s is in state %s; run the command again", u.Snapshot, state)
		}
		return state == "completed", err
	})
}

// state returns the snapshot's state, or "" if the snapshot does not exist anymore.
func (u *imageUpload) state(ctx context.Context) (string, error) {
	filters := []*gen.Filter{client.Filter("snapshot-id", u.Snapshot)}
	out, err := client.Do(ctx, u.api.Client, &gen.DescribeSnapshotsRequest{Filters: filters})
	if len(out.Snapshots) == 0 {
		return "", err
	}
	return *out.Snapshots[0].State, nil
}

func (u *imageUpload) begin(ctx context.Context, size int64) error {
	made, err := client.Do(ctx, u.api.Client, &ebs.StartSnapshotRequest{
		VolumeSize: new((size + 1<<30 - 1) >> 30), Description: new("Uploaded for image " + u.name),
		Timeout: new(int64(24 * 60)),
	})
	if err != nil {
		return err
	}
	u.Snapshot, u.Next = *made.SnapshotId, 0
	return u.save()
}

func (u *imageUpload) save() error {
	b, err := json.Marshal(u)
	if err == nil {
		err = os.MkdirAll(filepath.Dir(u.file), 0o700)
	}
	if err != nil {
		return err
	}
	return atomicfile.Write(u.file, b, 0o600)
}

// blocks uploads the non-empty blocks that were not sent before. It returns the number of all non-empty blocks, and the
// checksum of their checksums.
func (u *imageUpload) blocks(ctx context.Context, raw *imagestore.Exported) (count int64, sum string, err error) {
	all, told := sha256.New(), time.Now()
	for first := int64(0); first*blockSize < raw.Size; first += atOnce {
		var sums [atOnce][]byte
		var errs [atOnce]error
		var wg sync.WaitGroup
		for n := range int64(atOnce) {
			wg.Go(func() { errs[n] = u.block(ctx, raw, first+n, &sums[n]) })
		}
		wg.Wait()
		if err := cmp.Or(errs[:]...); err != nil {
			return 0, "", err
		}

		for _, s := range sums {
			if s != nil {
				count++
				all.Write(s)
			}
		}
		if next := first + atOnce; next > u.Next {
			u.Next = next
			if next%(8*atOnce) == 0 {
				if err := u.save(); err != nil {
					return 0, "", err
				}
			}
			if time.Since(told) > 10*time.Second {
				told = time.Now()
				fmt.Fprintf(u.say, "%d of %d MiB\n", min(next*blockSize, raw.Size)>>20, raw.Size>>20)
			}
		}
	}
	return count, base64.StdEncoding.EncodeToString(all.Sum(nil)), u.save()
}

// block uploads one block unless it is empty, and returns its checksum.
func (u *imageUpload) block(ctx context.Context, raw *imagestore.Exported, index int64, sum *[]byte) error {
	b := make([]byte, blockSize)
	if n, err := raw.ReadAt(b, index*blockSize); err != nil && !errors.Is(err, io.EOF) {
		return err
	} else if n == 0 || bytes.Count(b, []byte{0}) == len(b) {
		return nil
	}
	s := sha256.Sum256(b)
	*sum = s[:]
	if index < u.Next {
		return nil
	}
	return client.Call(ctx, u.api.Client, &ebs.PutSnapshotBlockRequest{
		SnapshotId: &u.Snapshot, BlockIndex: &index, BlockData: b, DataLength: new(int64(blockSize)),
		Checksum: new(base64.StdEncoding.EncodeToString(s[:])), ChecksumAlgorithm: new("SHA256"),
	})
}

// sendData uploads the disks after an OVA's root. It returns their mappings for RegisterImage, and the files from
// which an interrupted upload resumes.
func (u *imageUpload) sendData(
	ctx context.Context, root *imagestore.Disk,
) (mappings []*gen.BlockDeviceMapping, files []string, err error) {
	for n, disk := range root.Data {
		fmt.Fprintf(u.say, "uploading disk %d of %d\n", n+2, len(root.Data)+1)
		raw, err := disk.Raw(ctx)
		if err != nil {
			return nil, nil, err
		}
		disk.Source = root.Source + " " + strconv.Itoa(n+1) // names the file to resume from
		data := &imageUpload{api: u.api, say: u.say, name: u.name}
		if err := errors.Join(data.send(ctx, disk, raw), raw.Close()); err != nil {
			return nil, nil, err
		}
		mappings = append(mappings, &gen.BlockDeviceMapping{
			DeviceName: new(lifecycle.DataDevice("/dev/xvda", n+1)),
			Ebs:        &gen.EbsBlockDevice{SnapshotId: &data.Snapshot, DeleteOnTermination: new(true)},
		})
		files = append(files, data.file)
	}
	return mappings, files, nil
}

// machineRequest begins a request with the login user, the platform, and what an OVA says about its machine. a may be
// nil. RegisterImage cannot enable Secure Boot by itself.
func machineRequest(user, platform string, a *imagestore.Appliance, ownBootMode bool) *gen.RegisterImageRequest {
	tags := map[string]string{model.TagLoginUser: user}
	switch {
	case platform == model.PlatformWindows, platform == "" && a != nil && a.Windows:
		tags[model.TagPlatform] = model.PlatformWindows
	case a != nil && !a.Virtio:
		tags[model.TagHardware] = model.HardwareCompatible
	}

	request := &gen.RegisterImageRequest{
		VirtualizationType: new("hvm"), EnaSupport: new(true), RootDeviceName: new("/dev/xvda"),
		TagSpecifications: client.TagSpecs("image", tags),
	}
	if a != nil && a.TPM && !ownBootMode {
		request.TpmSupport = new("v2.0")
	}
	return request
}
