// Package image has the commands that create, copy and export images. Those that use the image store's sandbox need Linux. Package ami
// finds, lists and deletes images.
package image

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// Command returns `mica image`.
func Command() *cobra.Command {
	return cli.Group(&cobra.Command{Use: "image", Short: "Download, build, import, export, copy, list and delete images"},
		imageGetCommand(), imageCatalogCommand(), ami.ListCommand(), ami.ShowCommand(),
		imageAliasCommand(), imageCopyCommand(), ami.DeleteCommand())
}

func imageFlags(c *cobra.Command, in *adminapi.Image) {
	c.Flags().StringVar(&in.Name, "name", "", "`name` of the AMI (default: derived from the source)")
	c.Flags().StringVar(&in.Description, "description", "", "description of the AMI")
	c.Flags().StringVar(&in.Region, "region", "", "`region` of the AMI (default: the first region)")
	ami.ArchFlag(c, &in.Arch)
	c.Flags().StringVar(&in.BootMode, "boot-mode", "",
		"boot `mode`: legacy-bios, uefi or uefi-preferred (default: detected from the disk)")
	c.Flags().BoolVar(&in.SecureBoot, "secure-boot", false,
		"enable UEFI Secure Boot for instances; requires --boot-mode uefi")
	c.Flags().StringVar(&in.TPM, "tpm", "",
		"give instances a TPM of this `version`, which must be v2.0; requires --boot-mode uefi")
	c.Flags().BoolVar(&in.Public, "public", true, "let every account launch the AMI")
	c.Flags().IntVar(&in.RootGiB, "root-size", 0,
		"default size of the root volume in `GiB`; a larger disk keeps its size (default 8, or 20 for an ISO)")
	c.Flags().StringVar(&in.Requirements, "requirements", "",
		"`list` of what launches must provide, such as cpu=x86-64-v3,memory=2G,disk=20G")
	importAliasFlags(c)
}

// checkImage asks the server to validate an image's description before the file is sent. It returns the AMI if the same
// file is already registered under the name. It clears the fields that a server of an older release does not support.
func checkImage(cmd *cobra.Command, in *adminapi.Image) (ami string, err error) {
	in.Check = true
	out, err := cli.Post[registeredImage](cmd, "/v1/images", in)

	// Only servers of older releases lack these fields. They send no codes, so their texts are the fallback.
	if operator.OlderServerSays(err, `unknown field "source"`) {
		in.Source = ""
		out, err = cli.Post[registeredImage](cmd, "/v1/images", in)
	}
	if operator.OlderServerSays(err, `unknown field "requirements"`) {
		in.Requirements = ""
		out, err = cli.Post[registeredImage](cmd, "/v1/images", in)
	}
	if operator.OlderServerSays(err, `unknown field "check"`) {
		return "", nil // it reports any problem at the import
	}
	return out.ID, err
}

type registeredImage struct {
	ID    string         `json:"image_id"`
	Image adminapi.Image `json:"image"`
}

// registerImage creates an AMI from a file that the server can read, or has in its store.
func registerImage(cmd *cobra.Command, source string, in adminapi.Image) error {
	out, err := cli.Post[registeredImage](cmd, "/v1/images", in)
	if err != nil {
		return fmt.Errorf("import %s: %w", source, err)
	}
	if out.Image.Note != "" {
		cmd.PrintErrln("warning:", out.Image.Note)
	}
	if out.Image.ISO {
		cmd.PrintErrf("The file is an ISO. Install from it with `mica launch %[1]s`, "+
			"or insert it with `mica cd insert INSTANCE %[1]s`.\n", out.ID)
	}
	cli.Println(cmd, out.ID)
	if o := out.Image.OVA; o != nil && len(o.Data) > 0 {
		if err := awaitImage(cmd, out.ID); err != nil {
			return err
		}
	}
	notePublic(cmd, out.ID)
	if err := aliasImported(cmd, out.ID); err != nil {
		return err
	}

	if err := enableFastLaunch(cmd, out.ID); err != nil {
		return fmt.Errorf("%s was imported, but enabling fast launch failed: %w", out.ID, err)
	}
	return nil
}

const fastLaunchFlag = "fast-launch"

// enableFastLaunch does what that flag asks for, if the command has it.
func enableFastLaunch(cmd *cobra.Command, id string) error {
	if wanted, _ := cmd.Flags().GetBool(fastLaunchFlag); !wanted {
		return nil
	}

	api, err := cli.NewAPI(cmd)
	if err != nil {
		return err
	}
	return client.Call(cmd.Context(), api.Client, &gen.EnableFastLaunchRequest{ImageId: &id})
}

// notePublic prints a note if every account can launch an image, which is the default for imports. An existing image
// with the same name and content may be private.
func notePublic(cmd *cobra.Command, id string) {
	all, _ := cli.Get[[]*model.Image](cmd, "/v1/images") // the import has succeeded, and the note is optional
	if slices.ContainsFunc(all, func(i *model.Image) bool { return i.ID == id && i.Public }) {
		cmd.PrintErrf("%s is public, so every account in this cloud can launch it. "+
			"To keep an image private, import it with --public=false\n", id)
	}
}

func mib(n int64) string { return fmt.Sprintf("%d MiB", n>>20) }

// completeArch sets a missing architecture to that of the region's hosts. If the hosts have both architectures, or
// cannot be listed, it uses this machine's.
func completeArch(cmd *cobra.Command, in *adminapi.Image) {
	if in.Arch != "" {
		return
	}
	in.Arch = string(cpuarch.Native())
	type host struct{ Region, Arch string }
	hosts, _ := cli.Get[[]host](cmd, "/v1/hosts")
	hosts = slices.DeleteFunc(hosts, func(h host) bool {
		return h.Arch == "" || (in.Region != "" && h.Region != in.Region)
	})
	if len(hosts) > 0 && !slices.ContainsFunc(hosts, func(h host) bool { return h.Arch == in.Arch }) {
		in.Arch = hosts[0].Arch
	}
}

// platformValue is the flag --platform.
type platformValue string

func platformFlag(c *cobra.Command, platform *string) {
	c.Flags().Var((*platformValue)(platform), "platform",
		"operating `system`: linux or windows (default: as an OVA says, or else linux)")
}

func (p *platformValue) String() string { return string(*p) }

func (p *platformValue) Type() string { return "string" }

func (p *platformValue) Set(value string) error {
	if value = strings.ToLower(value); value != "linux" && value != model.PlatformWindows {
		return errors.New("expected linux or windows")
	}
	*p = platformValue(value)
	return nil
}

// awaitImage waits while hosts make snapshots of the other disks of an imported OVA.
func awaitImage(cmd *cobra.Command, id string) error {
	show := cli.Changes(cmd.ErrOrStderr())
	return cli.Watch(cmd, "Waiting for the other disks of "+id, "/v1/images", func(all []*model.Image) (bool, error) {
		at := slices.IndexFunc(all, func(i *model.Image) bool { return i.ID == id })
		switch {
		case at >= 0 && all[at].State == lifecycle.ImageAvailable:
			return true, nil
		case at < 0 || all[at].State != lifecycle.ImagePending:
			return false, fmt.Errorf("the data disks of %s were not imported; `aws ec2 describe-snapshots` has the "+
				"reason. Delete the image with `mica image delete %[1]s` before you try again", id)
		}
		show("storing the data disks of " + id + " as snapshots, which continues if you interrupt this command")
		return false, nil
	})
}
