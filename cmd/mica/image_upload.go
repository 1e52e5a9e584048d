package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

const (
	blockSize = repository.BlockSize
	// atOnce is how many blocks are on their way.
	atOnce = 8
)

func imageUploadCommand() *cobra.Command {
	var name, description, architecture, mode, format, user, platform string
	c := &cobra.Command{
		Use: "upload FILE", Short: "Upload a local disk image as an AMI through the API", Args: cobra.ExactArgs(1),
		Long: "Validate a disk image as `mica image import` does, upload it with the EBS direct APIs, and register it as an\n" +
			"AMI. The command uses an account's access key, so it works from any machine. It requires qemu-img on this\n" +
			"machine.\n\n" +
			"If the upload is interrupted, run the same command again to resume it.",
		Example: "  mica image upload disk.vmdk --name web --profile research",
		RunE: func(cmd *cobra.Command, args []string) error {
			client, err := newAWSClient(cmd)
			if err != nil {
				return err
			}
			if name == "" {
				name = nameOfFile(args[0])
			}
			tags, err := loginUserTag(user)
			if err != nil {
				return err
			}
			u := &imageUpload{client: client, say: cmd.ErrOrStderr(), name: name}
			disk, raw, done, err := openDisk(cmd.Context(), args[0], imagestore.Format(format))
			if err != nil {
				return err
			}
			defer done()
			if architecture == "" {
				architecture = cmp.Or(client.onlyArch(cmd.Context()), string(cpuarch.Native()))
			}
			if architecture == string(cpuarch.ARM64) {
				disk.Appliance = nil // arm64 has neither Windows nor compatible hardware
			}
			tags = withMachine(tags, platform, disk.Appliance, mode != "")
			if mode == "" && architecture != string(cpuarch.ARM64) { // arm64 has only UEFI, whatever the disk looks like
				mode = disk.BootMode
			}
			if err := u.send(cmd.Context(), disk, raw); err != nil {
				return err
			}
			mappings, resumeFiles, err := u.sendData(cmd.Context(), disk)
			if err != nil {
				return err
			}
			tags = append(tags, mappings...)
			var made struct {
				ID string `xml:"imageId"`
			}
			if err := client.ec2(cmd.Context(), "RegisterImage", &made, append(append(tags, uploadedMapping(disk, raw.Size, u.Snapshot)...),
				"Name", name, "Description", description, "Architecture", architecture, "BootMode", mode, "VirtualizationType", "hvm",
				"EnaSupport", "true", "RootDeviceName", "/dev/xvda")...); err != nil {
				return fmt.Errorf("the disk was uploaded to snapshot %s, but registering the AMI failed: %w", u.Snapshot, err)
			}
			for _, file := range append(resumeFiles, u.file) {
				_ = os.Remove(file)
			}
			fmt.Fprintln(cmd.OutOrStdout(), made.ID)
			return nil
		},
	}
	clientFlags(c)
	c.Flags().StringVar(&name, "name", "", "`name` of the AMI (default: derived from the file name)")
	c.Flags().StringVar(&description, "description", "", "description of the AMI")
	archFlag(c, &architecture)
	c.Flags().StringVar(&mode, "boot-mode", "", "boot `mode`: legacy-bios, uefi or uefi-preferred (default: detected from the disk)")
	c.Flags().StringVar(&format, "format", "", "expected disk `format` (default: detected)")
	platformFlag(c, &platform)
	c.Flags().StringVar(&user, "user", "", userHelp)
	return c
}

// uploadedMapping returns the parameters of RegisterImage that make a snapshot the root volume, or the CD of an ISO.
func uploadedMapping(disk *imagestore.Disk, size int64, snapshot string) []string {
	const at = "BlockDeviceMapping.1."
	if disk.ISO {
		return []string{at + "DeviceName", model.CDDevices[0], at + "Ebs.SnapshotId", snapshot}
	}
	gib := max((size+1<<30-1)>>30, adminapi.DefaultRootGiB)
	return []string{at + "DeviceName", "/dev/xvda", at + "Ebs.SnapshotId", snapshot, at + "Ebs.VolumeSize", strconv.FormatInt(gib, 10)}
}

// loginUserTag returns the parameters of RegisterImage that record a login user, if there is one.
func loginUserTag(user string) ([]string, error) {
	if user == "" {
		return nil, nil
	}
	if !publisher.ValidUser(user) {
		return nil, fmt.Errorf("invalid --user %q: a login user has up to 32 letters, digits, dots, dashes and underscores", user)
	}
	return []string{"TagSpecification.1.ResourceType", "image", "TagSpecification.1.Tag.1.Key", model.TagLoginUser, "TagSpecification.1.Tag.1.Value", user}, nil
}

// openDisk checks a disk in a file as an import does, and returns its content too.
func openDisk(ctx context.Context, path string, format imagestore.Format) (disk *imagestore.Disk, raw *imagestore.Exported, done func(), err error) {
	dir, err := os.MkdirTemp(buildDir(), "mica-image-")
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
	file, err := os.Open(path)
	if err != nil {
		return nil, nil, nil, err
	}
	defer file.Close()
	if disk, err = images.Examine(ctx, file, imagestore.Options{Format: format, Bootable: true, AllDisks: true}); err != nil {
		return nil, nil, nil, fmt.Errorf("%s: %w", path, err)
	}
	raw, err = disk.Raw(ctx)
	return disk, raw, func() { disk.Close(); _ = raw.Close(); _ = images.Close(); clean() }, err
}

// imageUpload is a disk on its way into a snapshot. What is exported is kept in a file, so that it goes on after a break.
type imageUpload struct {
	Snapshot string
	Next     int64 // all blocks before this one were sent

	client *awsClient
	say    io.Writer
	name   string
	file   string
}

// send makes a snapshot of a disk.
func (u *imageUpload) send(ctx context.Context, disk *imagestore.Disk, raw *imagestore.Exported) error {
	cache, err := os.UserCacheDir()
	if err != nil {
		return err
	}
	of := sha256.Sum256([]byte(u.client.endpoint + " " + u.client.region + " " + u.client.key + " " + disk.Source))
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
	_, _, err = u.client.do(ctx, "ebs", http.MethodPost, "/snapshots/completion/"+u.Snapshot, map[string]string{
		"X-Amz-ChangedBlocksCount": strconv.FormatInt(count, 10), "X-Amz-Checksum": sum, "X-Amz-Checksum-Algorithm": "SHA256", "X-Amz-Checksum-Aggregation-Method": "LINEAR",
	}, nil)
	if err != nil {
		if state, _ := u.state(ctx); state != "pending" && state != "completed" { // it was sent before, perhaps
			return err
		}
	}
	for {
		switch state, err := u.state(ctx); {
		case err != nil:
			return err
		case state == "completed":
			return nil
		case state != "pending":
			_ = os.Remove(u.file)
			return fmt.Errorf("snapshot %s is in state %s; run the command again", u.Snapshot, state)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(time.Second):
		}
	}
}

// state is that of the snapshot; empty: there is none any more.
func (u *imageUpload) state(ctx context.Context) (string, error) {
	var out struct {
		State []string `xml:"snapshotSet>item>status"`
	}
	err := u.client.ec2(ctx, "DescribeSnapshots", &out, "Filter.1.Name", "snapshot-id", "Filter.1.Value.1", u.Snapshot)
	if err != nil || len(out.State) == 0 {
		return "", err
	}
	return out.State[0], nil
}

func (u *imageUpload) begin(ctx context.Context, size int64) error {
	body, err := json.Marshal(map[string]any{"VolumeSize": (size + 1<<30 - 1) >> 30, "Description": "Uploaded for image " + u.name, "Timeout": 24 * 60})
	if err != nil {
		return err
	}
	out, _, err := u.client.do(ctx, "ebs", http.MethodPost, "/snapshots", map[string]string{"Content-Type": "application/json"}, body)
	if err != nil {
		return err
	}
	var made struct{ SnapshotId string }
	if err := json.Unmarshal(out, &made); err != nil {
		return err
	}
	u.Snapshot, u.Next = made.SnapshotId, 0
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

// blocks sends all blocks that have something and were not sent before. It returns how many have something, and the checksum
// of their checksums.
func (u *imageUpload) blocks(ctx context.Context, raw *imagestore.Exported) (count int64, sum string, err error) {
	all, told := sha256.New(), time.Now()
	for first := int64(0); first*blockSize < raw.Size; first += atOnce {
		var sums [atOnce][]byte
		var failed atomic.Pointer[error]
		var wg sync.WaitGroup
		for n := range int64(atOnce) {
			wg.Go(func() {
				if err := u.block(ctx, raw, first+n, &sums[n]); err != nil {
					failed.Store(&err)
				}
			})
		}
		wg.Wait()
		if err := failed.Load(); err != nil {
			return 0, "", *err
		}
		for _, s := range sums {
			if s != nil {
				count++
				all.Write(s)
			}
		}
		if next := first + atOnce; next > u.Next {
			if u.Next = next; next%(8*atOnce) == 0 {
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

// block sends one block, if there is something in it, and returns its checksum.
func (u *imageUpload) block(ctx context.Context, raw *imagestore.Exported, index int64, sum *[]byte) error {
	b := make([]byte, blockSize)
	if n, err := raw.ReadAt(b, index*blockSize); err != nil && !errors.Is(err, io.EOF) {
		return err
	} else if n == 0 || isZero(b) {
		return nil
	}
	s := sha256.Sum256(b)
	*sum = s[:]
	if index < u.Next {
		return nil
	}
	_, _, err := u.client.do(ctx, "ebs", http.MethodPut, fmt.Sprintf("/snapshots/%s/blocks/%d", u.Snapshot, index), map[string]string{
		"Content-Type": "application/octet-stream", "X-Amz-Data-Length": strconv.Itoa(blockSize), "X-Amz-Checksum": base64.StdEncoding.EncodeToString(s[:]), "X-Amz-Checksum-Algorithm": "SHA256",
	}, b)
	return err
}

func isZero(b []byte) bool {
	for _, x := range b {
		if x != 0 {
			return false
		}
	}
	return true
}
