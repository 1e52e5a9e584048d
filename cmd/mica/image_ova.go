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

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/imagestore"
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

// sendData uploads the disks after an OVA's root. It returns their parameters of RegisterImage, and the files from which an
// interrupted upload resumes.
func (u *imageUpload) sendData(ctx context.Context, root *imagestore.Disk) (params, files []string, err error) {
	for n, disk := range root.Data {
		fmt.Fprintf(u.say, "uploading disk %d of %d\n", n+2, len(root.Data)+1)
		raw, err := disk.Raw(ctx)
		if err != nil {
			return nil, nil, err
		}
		disk.Source = root.Source + " " + strconv.Itoa(n+1) // names the file to resume from
		data := &imageUpload{client: u.client, say: u.say, name: u.name}
		if err := errors.Join(data.send(ctx, disk, raw), raw.Close()); err != nil {
			return nil, nil, err
		}
		mapping := fmt.Sprintf("BlockDeviceMapping.%d.", n+2)
		params = append(params, mapping+"DeviceName", lifecycle.DataDevice("/dev/xvda", n+1),
			mapping+"Ebs.SnapshotId", data.Snapshot, mapping+"Ebs.DeleteOnTermination", "true")
		files = append(files, data.file)
	}
	return params, files, nil
}

// withMachine adds to the parameters of RegisterImage, which so far are only tags, the platform and what an OVA says about its
// machine. a may be nil. RegisterImage cannot enable Secure Boot by itself.
func withMachine(tags []string, platform string, a *imagestore.Appliance, ownBootMode bool) []string {
	count := 0
	for n := 0; n < len(tags); n += 2 {
		if strings.HasSuffix(tags[n], ".Key") {
			count++
		}
	}
	add := func(key, value string) {
		if count++; count == 1 {
			tags = append(tags, "TagSpecification.1.ResourceType", "image")
		}
		tag := fmt.Sprintf("TagSpecification.1.Tag.%d.", count)
		tags = append(tags, tag+"Key", key, tag+"Value", value)
	}
	switch {
	case platform == platformWindows, platform == "" && a != nil && a.Windows:
		add(model.TagPlatform, platformWindows)
	case a != nil && !a.Virtio:
		add(model.TagHardware, model.HardwareCompatible)
	}
	if a != nil && a.TPM && !ownBootMode {
		tags = append(tags, "TpmSupport", "v2.0")
	}
	return tags
}
