// Package image has the commands that create and export images. They need the operator's socket or the image store's
// sandbox, and so Linux. Package ami has what works from any machine.
package image

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/deploy"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/cli"
	"github.com/micacloud/mica/internal/cli/ami"
	"github.com/micacloud/mica/internal/client/operator"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/net/download"
)

// Command returns `mica image`.
func Command() *cobra.Command {
	return cli.Group(&cobra.Command{Use: "image", Short: "Download, build, import, export, list and delete images"},
		imageGetCommand(), imageCatalogCommand(), imageImportCommand(), ami.ListCommand(), ami.ShowCommand(), imageBuildCommand(),
		imageUploadCommand(), imageExportCommand(), imageAliasCommand(), ami.DeleteCommand())
}

func imageImportCommand() *cobra.Command {
	var in adminapi.Image
	var sha512 string
	c := &cobra.Command{
		Use:   "import PATH-or-URL",
		Short: "Import a disk image or an ISO as an AMI",
		Long: "Validate a disk image, store it, and register it as an AMI. The supported formats are qcow2, raw, VMDK, VHD,\n" +
			"VHDX, VDI and OVA, optionally compressed as .gz, .xz, .zst, .bz2, .zip or .tar.gz. The format is detected from\n" +
			"the content, not from the file name. An OVA can have several disks, and its descriptor selects the boot mode,\n" +
			"the platform and the hardware set. For a machine that was exported as a folder, name the folder or its .ovf file.\n\n" +
			"An ISO becomes an AMI with an empty root volume and a CD. To use a hybrid ISO as a disk, add --format raw.",
		Args: cobra.ExactArgs(1),
		Example: "  mica image import disk.qcow2 --name web\n" +
			"  mica image import https://example.org/disk.qcow2.xz --sha256 CHECKSUM",
		RunE: func(cmd *cobra.Command, args []string) error {
			source, isURL, err := imageSource(args[0])
			if err != nil {
				return err
			}
			if isURL && in.SHA256 == "" && sha512 == "" {
				return errors.New("importing from a URL requires --sha256 or --sha512 to verify the download")
			}
			digest, err := givenDigest(in.SHA256, sha512)
			if err != nil {
				return err
			}
			if in.Format != "" && !slices.Contains(imagestore.Formats, imagestore.Format(in.Format)) {
				return fmt.Errorf("invalid --format %q: expected one of %v; omit it to detect the format",
					in.Format, imagestore.Formats)
			}

			in.Name = cmp.Or(in.Name, ami.NameOfFile(source))
			if !isURL && sha512 != "" {
				return fmt.Errorf("--sha512 is supported only for URLs; "+
					"compare the checksum with the output of sha512sum %s", source)
			}
			if !isURL {
				return importImage(cmd, source, in)
			}
			return importURL(cmd, args[0], digest, in)
		},
	}
	imageFlags(c, &in)
	platformFlag(c, &in.Platform)
	c.Flags().StringVar(&in.SHA256, "sha256", "",
		"expected SHA-256 `checksum` of the file; a URL requires this flag or --sha512")
	c.Flags().StringVar(&sha512, "sha512", "", "expected SHA-512 `checksum` of the file; only for URLs")
	c.Flags().StringVar(&in.Format, "format", "",
		"expected disk `format`, one of: "+strings.Trim(fmt.Sprint(imagestore.Formats), "[]")+" (default: detected)")
	return c
}

// givenDigest returns the digest that a flag has, if any.
func givenDigest(sha256, sha512 string) (download.Digest, error) {
	switch {
	case sha256 != "" && sha512 != "":
		return "", errors.New("specify either --sha256 or --sha512, not both")
	case sha256 == "" && sha512 == "":
		return "", nil
	}
	d, err := download.ParseDigest(sha256 + sha512)
	if err == nil && (d.SHA256() == "") != (sha256 == "") {
		err = errors.New("--sha256 requires 64 hexadecimal digits, and --sha512 requires 128")
	}
	return d, err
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

// imageSource returns what an argument names: a file, or the path within a URL.
func imageSource(arg string) (source string, isURL bool, err error) {
	scheme, _, found := strings.Cut(arg, "://")
	if _, err := os.Stat(arg); err == nil || !found {
		return arg, false, nil
	}
	u, err := url.Parse(arg)
	if err != nil {
		return "", false, err
	}
	if u.Scheme != "http" && u.Scheme != "https" {
		return "", false, fmt.Errorf("%s: unsupported URL scheme %s; use a file path, http or https", arg, scheme)
	}
	return u.Path, true, nil
}

func importImage(cmd *cobra.Command, path string, in adminapi.Image) (err error) {
	completeArch(cmd, &in)
	if in.Path, err = filepath.Abs(path); err != nil {
		return err
	}
	check := in
	if _, err := checkImage(cmd, &check); err != nil {
		return fmt.Errorf("import %s: %w", path, err)
	}
	in.Requirements = check.Requirements
	return registerImage(cmd, path, in)
}

// checkImage has the server say what is wrong with a description before the file comes. It returns the AMI if the same
// file has the name already. It removes from the description what a server of an older release does not know.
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

// registerImage makes an AMI of a file that the server can read, or has in its store.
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
	return aliasImported(cmd, out.ID)
}

// notePublic says so if every account can launch an image: that is what an import does
// unless told otherwise. The image that has the name and the contents already may be private.
func notePublic(cmd *cobra.Command, id string) {
	all, _ := cli.Get[[]*model.Image](cmd, "/v1/images") // the import is done, and this is a remark
	if slices.ContainsFunc(all, func(i *model.Image) bool { return i.ID == id && i.Public }) {
		cmd.PrintErrf("%s is public, so every account in this cloud can launch it. "+
			"To keep an image private, import it with --public=false\n", id)
	}
}

// cloudKernel describes Debian's cloud kernel, which the built images have. It has neither USB nor DRM.
const cloudKernel = "usb-drivers=none gpu-drivers=none"

func imageBuildCommand() *cobra.Command {
	var in adminapi.Image
	var only, suite string
	c := &cobra.Command{
		Use: "build debian|tiny", Short: "Build an image from this machine's package sources and import it",
		Args: cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs), ValidArgs: []string{"debian", "tiny"},
		Example: "  mica image build debian\n" +
			"  mica image build debian --suite trixie --output trixie.qcow2",
		RunE: func(cmd *cobra.Command, args []string) error {
			if suite != "" && args[0] != "debian" {
				return fmt.Errorf("--suite applies only to debian, not to %s", args[0])
			}
			image := deploy.Image{Name: args[0], Suite: suite, Arch: cpuarch.Arch(in.Arch)}
			if only != "" {
				return cli.Report(cmd, deploy.BuildImage(cmd.Context(), image, only, cmd.ErrOrStderr()), "%s\n", only)
			}

			in.Name = cmp.Or(in.Name, strings.TrimSuffix(args[0]+"-"+suite, "-"))
			in.Format = "qcow2"
			in.Requirements = strings.TrimSpace(cloudKernel + " " + in.Requirements)
			completeArch(cmd, &in)
			check := in
			check.SHA256 = strings.Repeat("0", 64) // no file is built twice, so a name that is taken stays so
			if _, err := checkImage(cmd, &check); err != nil {
				return err
			}

			dir, err := workDir()
			if err != nil {
				return err
			}
			defer os.RemoveAll(dir)
			out := filepath.Join(dir, args[0]+".qcow2")
			image.Arch = cpuarch.Arch(in.Arch)
			if err := deploy.BuildImage(cmd.Context(), image, out, cmd.ErrOrStderr()); err != nil {
				return err
			}
			return importImage(cmd, out, in)
		},
	}
	imageFlags(c, &in)
	c.Flags().StringVar(&only, "output", "", "write the image to this `file` instead of importing it")
	c.Flags().StringVar(&suite, "suite", "",
		"Debian `release`: bookworm, trixie or sid (default: the release of this machine)")
	return c
}

// workDir creates a directory for an image's files. /tmp is often in memory, and a disk takes gigabytes.
func workDir() (string, error) {
	return os.MkdirTemp(cmp.Or(os.Getenv("TMPDIR"), "/var/tmp"), "mica-image-")
}

func mib(n int64) string { return fmt.Sprintf("%d MiB", n>>20) }

// completeArch gives an image without an architecture that of its region's hosts. If they have both, or cannot be
// listed, the image gets this machine's.
func completeArch(cmd *cobra.Command, in *adminapi.Image) {
	if in.Arch != "" {
		return
	}
	in.Arch = string(cpuarch.Native())
	type host struct{ Region, Arch string }
	hosts, _ := cli.Get[[]host](cmd, "/v1/hosts")
	hosts = slices.DeleteFunc(hosts, func(h host) bool {
		return h.Arch == "" || in.Region != "" && h.Region != in.Region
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
	return cli.Watch(cmd, "/v1/images", func(all []*model.Image) (bool, error) {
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
