package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/client"
)

// platformValue is the flag --platform.
type platformValue string

func platformFlag(c *cobra.Command, platform *string) {
	c.Flags().Var((*platformValue)(platform), "platform", "operating `system`: linux or windows (default: as an OVA says, or else linux)")
}

func (p *platformValue) String() string { return string(*p) }
func (p *platformValue) Type() string   { return "string" }

func (p *platformValue) Set(value string) error {
	if value = strings.ToLower(value); value != "linux" && value != platformWindows {
		return errors.New("expected linux or windows")
	}
	*p = platformValue(value)
	return nil
}

// awaitImage waits while hosts make snapshots of the other disks of an imported OVA.
func (c *adminClient) awaitImage(cmd *cobra.Command, id string) error {
	for told := false; ; told = true {
		var all []*model.Image
		if err := c.do(cmd.Context(), http.MethodGet, "/v1/images", nil, &all); err != nil {
			return err
		}
		at := slices.IndexFunc(all, func(i *model.Image) bool { return i.ID == id })
		switch {
		case at >= 0 && all[at].State == lifecycle.ImageAvailable:
			return nil
		case at < 0 || all[at].State != lifecycle.ImagePending:
			return fmt.Errorf("the data disks of %s were not imported; `aws ec2 describe-snapshots` has the reason. "+
				"Delete the image with `mica image delete %[1]s` before you try again", id)
		case !told:
			fmt.Fprintf(cmd.ErrOrStderr(), "storing the data disks of %s as snapshots, which continues if you interrupt this command\n", id)
		}
		select {
		case <-cmd.Context().Done():
			return cmd.Context().Err()
		case <-time.After(time.Second):
		}
	}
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
	case platform == platformWindows, platform == "" && a != nil && a.Windows:
		tags[model.TagPlatform] = platformWindows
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
